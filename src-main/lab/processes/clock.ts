/**
 * The monotonic clock of a run: nanoseconds since its origin. The wall-clock time of the origin is known, to convert to
 * dates.
 */
import { platform } from '../platform'

export class RunClock {
  private readonly origin: bigint
  /** wall clock at the origin, ms since the epoch */
  readonly startedWallMs: number
  private readonly earlierSleepMs = platform.countedSleepMs()

  constructor() {
    this.origin = process.hrtime.bigint()
    this.startedWallMs = Date.now()
  }

  /** the origin on CLOCK_MONOTONIC, for child processes, which share this clock */
  get originNs(): string {
    return this.origin.toString()
  }

  nowNs(): number {
    return Number(process.hrtime.bigint() - this.origin)
  }

  /**
   * Returns how far the wall clock has moved against the monotonic clock since the origin. A large value means that the
   * machine was suspended. Where the monotonic clock counts sleep, that time is added.
   */
  skewMs(): number {
    const sleptMs = platform.countedSleepMs() - this.earlierSleepMs
    return Date.now() - this.startedWallMs - this.nowNs() / 1e6 + sleptMs
  }
}
