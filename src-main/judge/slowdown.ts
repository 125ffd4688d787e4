/** Whether requests were slower under a fault. That shows that they have met it where no record of a call does. */
import type { FaultSpec } from '@shared/plan/plan'
import type { FaultResult } from '@shared/run/report'
import { binomialTail } from '@shared/stats/binomial'
import { ascending, quantile } from '@shared/stats/quantiles'
import { type FaultFinding, inForce } from './faults'
import { gapsBetween, type Interval } from './intervals'
import { FALSE_OUTAGES_MAX } from './recovery'
import { type Request, requestsIn } from './requests'
import type { TimedRun } from './timed-run'

/** Without a fault, this share of the requests is slower than the usual time. */
const SLOW_SHARE = 0.1

/** Returns when the other faults were in force. */
export const othersInForce = (own: FaultResult, faults: readonly FaultFinding[], run: TimedRun): Interval[] =>
  faults.flatMap(({ result }) => (result === own ? [] : (inForce(result, run.horizonMs) ?? [])))

/** Whether the requests of some name were slower while this fault alone was in force. */
export function wasSlower({ spec, result }: FaultFinding, faults: readonly FaultFinding[], run: TimedRun): boolean {
  const force = inForce(result, run.horizonMs)
  if (force === null) return false
  const others = othersInForce(result, faults, run)
  const alone = gapsBetween(others, force)
  const calm = gapsBetween([force, ...others], run.measured)
  return [...Map.groupBy(run.requests, ({ op }) => op).values()].some((own) =>
    isSlower(timesIn(own, alone), timesIn(own, calm), spec),
  )
}

const timesIn = (requests: readonly Request[], intervals: readonly Interval[]): Float64Array =>
  ascending(
    intervals.flatMap((interval) => requestsIn(requests, interval).flatMap(({ responseMs }) => responseMs ?? [])),
  )

/**
 * Whether more requests were clearly slow than chance explains: by half of the fault's delay, or twice as slow as usual
 * if it has none. A slow request that is still good causes no onset.
 */
function isSlower(duringMs: Float64Array, calmMs: Float64Array, { values: { latency } }: FaultSpec): boolean {
  const usualMs = quantile(calmMs, 1 - SLOW_SHARE)
  if (usualMs === null) return false
  const limitMs = usualMs + (typeof latency === 'number' ? latency / 2 : usualMs)
  const slow = duringMs.filter((ms) => ms > limitMs).length
  // Few calm requests say little about the usual time.
  const chance = Math.max(SLOW_SHARE, 1 / (calmMs.length + 1))
  return slow > 0 && binomialTail(slow, duringMs.length, chance) <= FALSE_OUTAGES_MAX
}
