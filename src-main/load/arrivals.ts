/**
 * Decides when requests should start. Arrivals are drawn at a rate of one and then placed on the time axis by the
 * current rate. A change of the rate therefore affects only later arrivals, and the same seed with the same changes
 * gives the same arrivals.
 */
import { seededRandom } from '@shared/stats/random'

export interface ArrivalSettings {
  seed: number
  /** client group; each has its own random stream */
  name: string
  ratePerS: number
  arrivals: 'poisson' | 'constant'
  /** arrivals from this time on are omitted */
  durationMs: number
}

/** A rate that changes linearly from one value to another and then stays constant. */
export interface RateCurve {
  startNs: number
  fromPerS: number
  toPerS: number
  /** duration of the change; 0 = immediate */
  overNs: number
}

export class Arrivals {
  private readonly random: () => number
  private curve: RateCurve
  /** when the current curve took effect, and the number of requests due by then, with a fraction */
  private sinceNs = 0
  private requestsBySince = 0
  /** position of the next arrival, in requests since the start of the load */
  private nextRequests = 0
  /** position of the arrival after the next one */
  private followingRequests: number

  constructor(private readonly settings: ArrivalSettings) {
    const { seed, name, ratePerS } = settings
    this.random = seededRandom(seed, `arrivals/${name}`)
    this.curve = { startNs: 0, fromPerS: ratePerS, toPerS: ratePerS, overNs: 0 }
    this.followingRequests = this.drawGap()
    if (settings.arrivals === 'poisson') this.advance()
  }

  /**
   * @returns the next arrival, integer ns since the start of the load, never before the previous one; null if there are
   *   no more
   */
  next(): number | null {
    return this.timeOf(this.nextRequests)
  }

  /** @returns the arrival after the next one, unless the rate changes before it */
  following(): number | null {
    return this.timeOf(this.followingRequests)
  }

  private timeOf(requests: number): number | null {
    const { startNs } = this.curve
    const offset = requestsIn(this.curve, this.sinceNs - startNs)
    const atNs = Math.max(
      this.sinceNs,
      Math.round(startNs + timeFor(this.curve, Math.max(0, offset + requests - this.requestsBySince))),
    )
    return atNs < this.settings.durationMs * 1e6 ? atNs : null
  }

  advance(): void {
    this.nextRequests = this.followingRequests
    this.followingRequests += this.drawGap()
  }

  private drawGap(): number {
    // Exponential gaps, drawn by inversion, give a Poisson process. Constant gaps are whole numbers, which do not
    // drift.
    return this.settings.arrivals === 'constant' ? 1 : -Math.log(1 - this.random())
  }

  /** @param nowNs time of the change; all requests due by then must have been taken */
  changeRate(curve: RateCurve, nowNs: number): void {
    const nextNs = this.next()
    if (nextNs !== null && nextNs < nowNs)
      throw new Error(`the rate changes at ${nowNs} ns, and a request due at ${nextNs} ns was not taken`)
    this.requestsBySince +=
      requestsIn(this.curve, nowNs - this.curve.startNs) - requestsIn(this.curve, this.sinceNs - this.curve.startNs)
    this.sinceNs = nowNs
    this.curve = curve
  }
}

/** Returns the integral of the rate over the first `ns` of the curve. */
function requestsIn({ fromPerS, toPerS, overNs }: RateCurve, ns: number): number {
  const bentNs = Math.min(ns, overNs)
  const bent = bentNs > 0 ? fromPerS * bentNs + ((toPerS - fromPerS) * bentNs ** 2) / (2 * overNs) : 0
  return (bent + toPerS * (ns - bentNs)) / 1e9
}

/** The inverse: returns how many ns of the curve it takes to reach this number of requests. */
function timeFor(curve: RateCurve, requests: number): number {
  const { fromPerS, toPerS, overNs } = curve
  const inBend = requestsIn(curve, overNs)
  if (requests >= inBend) return overNs + ((requests - inBend) / toPerS) * 1e9
  const slope = ((toPerS - fromPerS) / overNs) * 1e9
  return ((2 * requests) / (fromPerS + Math.sqrt(Math.max(0, fromPerS ** 2 + 2 * slope * requests)))) * 1e9
}
