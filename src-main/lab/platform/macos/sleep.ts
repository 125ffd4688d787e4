/**
 * Notices that a Mac has slept. Its monotonic clock goes on during sleep (libuv uses `mach_continuous_time`), so sleep
 * looks like a stall of this process. The time at which the kernel last woke tells the two apart.
 */

const TICK_MS = 250
/** Shorter gaps are stalls: falling asleep and waking takes longer. */
const SLEEP_MS_MIN = 1_000

export class SleepWatch {
  private tickedMs = Date.now()
  private tickedMonotonicMs = performance.now()
  private sleptMs = 0

  /** @param wokeMs returns the wall time of the last wake. It is called only after a gap */
  constructor(private readonly wokeMs: () => number) {
    setInterval(() => this.totalMs(), TICK_MS).unref()
  }

  /** Returns the sum of the gaps in which the computer woke. */
  totalMs(): number {
    const gapMs = performance.now() - this.tickedMonotonicMs
    if (gapMs >= SLEEP_MS_MIN && this.wokeMs() > this.tickedMs) this.sleptMs += gapMs
    this.tickedMs = Date.now()
    this.tickedMonotonicMs = performance.now()
    return this.sleptMs
  }
}
