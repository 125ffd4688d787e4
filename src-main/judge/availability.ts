/**
 * Availability in three ways: the share of good requests, of good seconds, and of the time in which users were served.
 */
import { isOfGroup } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import type { TotalAndLongest, UptimeWindow } from '@shared/run/figures/slo'
import { ascending, quantile } from '@shared/stats/quantiles'
import { binService, goodRatios, lowestWindow } from './bins'
import { type Interval, lengthMs, roundToUs } from './intervals'
import { type Good, type Request, requestsIn } from './requests'

const SLICE_MS = 1_000
/** what a slice has to reach if the plan has no objective */
const DEFAULT_OBJECTIVE = 0.99

/** Returns good requests / all requests (SRE workbook ch. 2); null without requests. */
export function requestAvailability(requests: readonly Request[], good: Good): number | null {
  return requests.length === 0 ? null : requests.filter(good).length / requests.length
}

/**
 * Returns good seconds / valid seconds. A second is good when its share of good requests reaches the objective. A
 * second without requests isn't valid. Seconds are counted from the start of each interval.
 *
 * @param intervals disjoint
 * @param objective 0…1; null = 0.99
 * @returns null when no second is valid
 */
export function sliceAvailability(
  requests: readonly Request[],
  good: Good,
  intervals: readonly Interval[],
  objective: number | null,
): number | null {
  const ratios = intervals.flatMap((interval) => goodRatios(binService(requests, good, SLICE_MS, interval)))
  const needed = objective ?? DEFAULT_OBJECTIVE
  return ratios.length === 0 ? null : ratios.filter((ratio) => ratio >= needed).length / ratios.length
}

/**
 * Measures the gaps between the due times of consecutive good requests, in ms. The edges of the interval count as good
 * requests: otherwise a service that never answered would have no gap.
 *
 * @returns the longest gap, and the total of the gaps that contain a bad request; null without requests
 */
export function unavailability(requests: readonly Request[], good: Good, interval: Interval): TotalAndLongest | null {
  if (requests.length === 0 || lengthMs(interval) === 0) return null
  let [longest, total, previousMs, hasBad] = [0, 0, interval.fromMs, false]
  const close = (atMs: number): void => {
    longest = Math.max(longest, atMs - previousMs)
    if (hasBad) total += atMs - previousMs
    previousMs = atMs
    hasBad = false
  }
  for (const request of requestsIn(requests, interval).sort((a, b) => a.dueMs - b.dueMs)) {
    if (good(request)) close(request.dueMs)
    else hasBad = true
  }
  close(interval.toMs)
  return { total: roundToUs(total), longest: roundToUs(longest) }
}

/**
 * The time between two consecutive requests of one user (Hauer et al., "Meaningful Availability", NSDI'20).
 *
 * A segment is up or down by the first of the two requests: the service is taken to stay as the user last saw it.
 *
 *   user-uptime = Σ up(user) / Σ (up(user) + down(user)), over all users
 *
 * A user is a client group. The recorded client ids don't work as users: consecutive requests share them, and a client
 * whose write ended unknown never returns, so it would be down for a moment only.
 */
export interface Segment extends Interval {
  isUp: boolean
}

/** Returns the active segments, in no order. A segment longer than the 99th percentile is inactive and left out. */
export function userSegments(requests: readonly Request[], good: Good, plan: Pick<Plan, 'loads'>): Segment[] {
  const segments = plan.loads.flatMap(({ name }) => {
    const own = requests.filter(({ client }) => isOfGroup(client, name, plan)).toSorted((a, b) => a.dueMs - b.dueMs)
    return own.slice(1).map((next, index): Segment => {
      const first = own[index]!
      return { fromMs: first.dueMs, toMs: next.dueMs, isUp: good(first) }
    })
  })
  const cutoffMs = quantile(ascending(segments.map(lengthMs)), 0.99) ?? 0
  return segments.filter((segment) => lengthMs(segment) <= cutoffMs)
}

/** Returns 0…1; null when no user sent two requests. */
export function userUptime(segments: readonly Segment[]): number | null {
  let [upMs, activeMs] = [0, 0]
  for (const segment of segments) {
    activeMs += lengthMs(segment)
    if (segment.isUp) upMs += lengthMs(segment)
  }
  return activeMs === 0 ? null : upMs / activeMs
}

/** @param intervals disjoint */
export function userUptimeIn(
  intervals: readonly Interval[],
  requests: readonly Request[],
  good: Good,
  plan: Pick<Plan, 'loads'>,
): number | null {
  return userUptime(intervals.flatMap((interval) => userSegments(requestsIn(requests, interval), good, plan)))
}

const STEP_MS = 100
const WINDOWS_MS = [1_000, 5_000, 10_000, 30_000, 60_000, 300_000]

/**
 * Returns, for each window length, the window with the lowest user-uptime (the paper's minimal cumulative ratio), in
 * steps of 100 ms. Short outages show in short windows only, long ones in all.
 */
export function uptimeWindows(segments: readonly Segment[], interval: Interval): UptimeWindow[] {
  const steps = Math.floor(lengthMs(interval) / STEP_MS)
  const [up, active] = [new Float64Array(steps), new Float64Array(steps)]
  for (const { fromMs, toMs, isUp } of segments) {
    for (let step = Math.max(0, Math.floor((fromMs - interval.fromMs) / STEP_MS)); step < steps; step++) {
      const startMs = interval.fromMs + step * STEP_MS
      if (startMs >= toMs) break
      const sharedMs = Math.min(toMs, startMs + STEP_MS) - Math.max(fromMs, startMs)
      active[step]! += sharedMs
      if (isUp) up[step]! += sharedMs
    }
  }
  return WINDOWS_MS.flatMap((length): UptimeWindow[] => {
    const worst = lowestWindow(up, active, length / STEP_MS)
    return worst === null
      ? []
      : [{ length_ms: length, from_ms: interval.fromMs + worst.first * STEP_MS, uptime: worst.ratio }]
  })
}
