/** Coverage: what a simulation has really exercised. A scheduled fault proves nothing if it had no effect. */
import type { CoreEvent, LogIndex, Term } from '../core/types'

/** All events that are counted, in the order of the report. They are keys of `sim --json`. */
export const COVERAGE_EVENTS = [
  '60 s of virtual time',
  '200 client operations',
  'crash that lost unsynced data',
  'two network faults',
  'snapshot installed or membership change finished',
  'leader elected',
  'leader lost its quorum',
  'log truncated',
  'crash',
  'torn write cut',
  'unsynced batch survived',
  'bit flipped and detected',
  'disk full',
  'disk slow',
  'node paused',
  'clock drifted',
  'partition',
  'one-way partition',
  'link cut',
  'path clogged',
  'link narrow',
  'storm of loss and replays',
  'message lost',
  'message cut off',
  'message replayed',
  'messages overtook',
  'write acknowledged',
  'write retried and acknowledged',
  'repeat answered from the session',
  'session expired',
  'write of unknown fate',
  'read served',
  'lease read served',
  'read failed',
  'cas swapped',
  'cas refused',
  'append',
  'delete',
  'snapshot made',
  'snapshot installed',
  'snapshot transfer failed',
  'crash between snapshot and log cut',
  'membership change finished',
  'membership change undone',
  'membership change refused',
  'leader crashed while it added a node',
  'node added',
  'node removed',
  'members forced',
  'leadership transferred',
  'leadership transfer given up',
  'timeout adapted',
  'leader suspected',
  'history undecided',
] as const

export type CoverageEvent = (typeof COVERAGE_EVENTS)[number]

export class Coverage {
  readonly #counts = new Map<CoverageEvent, number>()

  hit(event: CoverageEvent): void {
    this.#counts.set(event, (this.#counts.get(event) ?? 0) + 1)
  }

  count(event: CoverageEvent): number {
    return this.#counts.get(event) ?? 0
  }

  /** Returns the events that occurred at least once, in the order of the report. */
  events(): CoverageEvent[] {
    return COVERAGE_EVENTS.filter((event) => this.count(event) > 0)
  }
}

/**
 * The final step of a membership change, as the leader that appended it reported it. The change has finished only when
 * this entry is committed.
 */
interface LastStep {
  index: LogIndex
  term: Term
  voters: number
}

/** Covers the events that cores report: elections, membership changes, leadership transfers, timeouts. */
export class CoreEventCoverage {
  readonly #lastSteps: LastStep[] = []

  /** @param voters number of voters at the start */
  constructor(
    private readonly coverage: Coverage,
    private readonly voters: number,
  ) {}

  /**
   * Records an event of a core.
   *
   * @param isLeader whether the node leads. Followers repeat a leader's membership events, which count only once
   */
  record(isLeader: boolean, event: CoreEvent): void {
    const { coverage } = this
    switch (event.kind) {
      case 'suspected':
        return coverage.hit('leader suspected')
      case 'timeoutChanged':
        return coverage.hit('timeout adapted')
      case 'transfer':
        if (event.stage === 'done') coverage.hit('leadership transferred')
        else if (event.stage !== 'begun') coverage.hit('leadership transfer given up')
        return
      case 'membership':
        if (!isLeader) return
        if (event.stage === 'undone') coverage.hit('membership change undone')
        if (event.stage === 'final')
          this.#lastSteps.push({ index: event.index, term: event.term, voters: event.membership.voters.length })
    }
  }

  /**
   * Counts finished membership changes when the simulation is over.
   *
   * @param isCommitted returns whether this very entry was committed
   */
  finish(isCommitted: (index: LogIndex, term: Term) => boolean): void {
    const { coverage } = this
    let { voters } = this
    for (const step of this.#lastSteps.sort((a, b) => a.index - b.index)) {
      if (!isCommitted(step.index, step.term)) continue
      coverage.hit('membership change finished')
      if (step.voters !== voters) coverage.hit(voters < step.voters ? 'node added' : 'node removed')
      voters = step.voters
    }
  }
}
