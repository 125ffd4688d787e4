/**
 * How old the answer to a local read may be. An append tells which entries its leader had committed, and when a quorum
 * still followed that leader. This node's state is as current as that moment only once it includes these entries, which
 * takes long if the disk is slow.
 */

/** At `atMs`, the leader of `term` had committed the entries up to `index`. */
export interface Milestone {
  index: number
  term: number
  atMs: number
}

/** The last entry that is included in the state. */
interface Applied {
  readonly applied: number
  readonly appliedTerm: number
}

export class LocalAge {
  private currentAsOfMs: number | null = null
  /** Only one is kept. The next one is taken when the state has reached it, so the age is never understated. */
  private awaited: Milestone | null = null

  observe(milestone: Milestone, state: Applied): void {
    this.awaited ??= milestone
    this.onApplied(state)
  }

  /**
   * A new leader may not know how far its predecessors have committed. It begins with an entry of its own term, after
   * all of theirs. So the state must include an entry of that term, too.
   */
  onApplied({ applied, appliedTerm }: Applied): void {
    const { awaited } = this
    if (awaited === null || applied < awaited.index || appliedTerm < awaited.term) return
    this.currentAsOfMs = Math.max(this.currentAsOfMs ?? -Infinity, awaited.atMs)
    this.awaited = null
  }

  /** @returns null if this node has not been current since it started */
  ageMs(nowMs: number): number | null {
    return this.currentAsOfMs === null ? null : Math.max(0, nowMs - this.currentAsOfMs)
  }
}
