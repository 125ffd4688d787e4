/**
 * Simulates clients that are slow themselves: they send and read only a limited number of bytes per second. The network
 * is not slowed. The connection stays busy for longer, and the node waits for the rest of a value.
 */
import { setTimeout as delay } from 'node:timers/promises'
import type { LoadChange } from '@shared/plan/load/load-change'

export type PaceLimit = Omit<Extract<LoadChange, { kind: 'pace' }>, 'kind'>

/** Time between two pieces. */
const STEP_MS = 50

export class Pace {
  /** null if clients are not limited */
  limit: PaceLimit | null = null
  /** bytes transferred under a limit so far, and how long that took */
  readonly moved = { pacedBytes: 0, pacedMs: 0 }

  /** @param now ns, monotonic */
  constructor(private readonly now: () => number) {}

  isLimited(way: 'up' | 'down'): boolean {
    return this.limitFor(way) !== null
  }

  /**
   * Transfers in pieces while a limit applies. When the limit ends, the rest continues at full speed.
   * @returns bytes transferred
   */
  async transfer(
    way: 'up' | 'down',
    bytes: number,
    isOver: () => boolean,
    piece?: (from: number, to: number) => void,
  ): Promise<number> {
    let moved = 0
    for (
      let bytesPerS = this.limitFor(way);
      bytesPerS !== null && moved < bytes && !isOver();
      bytesPerS = this.limitFor(way)
    ) {
      const to = Math.min(bytes, moved + Math.max(1, Math.round((bytesPerS * STEP_MS) / 1_000)))
      piece?.(moved, to)
      await this.waitFor(to - moved, bytesPerS)
      moved = to
    }
    return moved
  }

  private limitFor(way: 'up' | 'down'): number | null {
    return this.limit && this.limit.stream !== (way === 'up' ? 'down' : 'up') ? this.limit.bytesPerS : null
  }

  private async waitFor(bytes: number, perS: number): Promise<void> {
    const fromNs = this.now()
    await delay((bytes * 1_000) / perS)
    this.moved.pacedBytes += bytes
    this.moved.pacedMs += (this.now() - fromNs) / 1e6
  }
}
