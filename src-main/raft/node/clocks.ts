/**
 * The clocks of a node. `truth` is the clock of the whole run and dates every report. The node itself works with the
 * other clocks, which failpoints can make wrong.
 */
import type { Failpoints } from './failpoints'
import type { Clock } from './host'

export { type Clock, monotonicClock } from './host'

export interface Clocks {
  truth: Clock
  /** for round-trip times and ages */
  monotonic: AdjustableClock
  /** for elections, heartbeats, leases and request timeouts */
  timers: AdjustableClock
  /** wall clock, ms since 1970 */
  wallMs(): number
}

/** Creates the node's clocks, which follow the clock failpoints. */
export function clocksOf(truth: Clock, failpoints: Failpoints): Clocks {
  const monotonic = new AdjustableClock(truth)
  const timers = new AdjustableClock(truth)
  const driftedMs = (): number => (monotonic.nowNs() - truth.nowNs()) / 1e6
  // When the drift ends the wall clock is corrected, as NTP would do. A monotonic clock is never corrected.
  let correctedMs = 0
  const update = (): void => {
    const drift = 1 + failpoints.of('clock-drift').reduce((sum, { ppm }) => sum + ppm, 0) / 1e6
    monotonic.setRate(drift)
    timers.setRate(failpoints.of('timer-rate').reduce((rate, { factor }) => rate * factor, drift))
    if (drift === 1) correctedMs = driftedMs()
  }
  update()
  failpoints.onChange(update)
  const steppedMs = (): number => failpoints.of('clock-step').reduce((sum, { stepMs }) => sum + stepMs, 0)
  return { truth, monotonic, timers, wallMs: () => Date.now() + steppedMs() + driftedMs() - correctedMs }
}

interface RateSegment {
  /** its start on both clocks */
  trueNs: number
  ownNs: number
  rate: number
}

/**
 * A clock whose rate can change. Each change continues from the current reading, so the clock never jumps and never
 * runs backwards. Its readings can be converted to true time.
 */
export class AdjustableClock implements Clock {
  /** oldest first; each change of the rate adds one */
  private readonly segments: RateSegment[] = [{ trueNs: 0, ownNs: 0, rate: 1 }]
  private newest = this.segments[0]!

  constructor(private readonly truth: Clock) {}

  /** @param rate seconds of this clock per true second; above 0 */
  setRate(rate: number): void {
    if (rate === this.rate) return
    const trueNs = this.truth.nowNs()
    this.newest = { trueNs, ownNs: this.at(trueNs), rate }
    this.segments.push(this.newest)
  }

  get rate(): number {
    return this.newest.rate
  }

  nowNs = (): number => this.at(this.truth.nowNs())

  nowMs = (): number => this.nowNs() / 1e6

  realMs = (ms: number): number => ms / this.rate

  /** @returns this clock's reading, ns, at a true time that is not before the last change of the rate */
  at(trueNs: number): number {
    const { trueNs: fromNs, ownNs, rate } = this.newest
    return Math.round(ownNs + (trueNs - fromNs) * rate)
  }

  /** @returns the true time, ns, at which this clock showed `ownMs` */
  trueNs(ownMs: number): number {
    const readingNs = ownMs * 1e6
    const { trueNs, ownNs, rate } = this.segments.findLast((segment) => segment.ownNs <= readingNs) ?? this.segments[0]!
    return Math.round(trueNs + (readingNs - ownNs) / rate)
  }
}
