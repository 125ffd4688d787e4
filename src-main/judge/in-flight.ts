/**
 * Decides at which time a request or a call counts when the faults of a run are compared. That is its start, unless it
 * was in flight when a fault began and was hurt by it: then it is the moment at which that fault took effect.
 */
import type { FaultResult } from '@shared/run/report'
import type { Interval } from './intervals'
import type { Good, Request } from './requests'

/** The beginning of a fault. A process dies a moment before the lab learns of it, so `requestedMs` matters too. */
export interface Hit {
  requestedMs: number
  effectiveMs: number
  /** twice the longest time of a good request in the 5 s before: a longer wait is not normal */
  normalMs: number
}

const LOOK_BACK_MS = 5_000

/** Returns the beginnings of the faults that took effect, in their order. */
export const hitsOf = (faults: readonly FaultResult[], requests: readonly Request[], good: Good): Hit[] =>
  faults
    .flatMap(({ requested_ms: requestedMs, effective_ms: effectiveMs }) =>
      requestedMs === null || effectiveMs === null ? [] : hitOf(requestedMs, effectiveMs, requests, good),
    )
    .sort((a, b) => a.effectiveMs - b.effectiveMs)

export function hitOf(requestedMs: number, effectiveMs: number, requests: readonly Request[], good: Good): Hit {
  let longestMs = 0
  for (const request of requests) {
    const { dueMs, settledMs } = request
    if (settledMs < requestedMs && settledMs >= requestedMs - LOOK_BACK_MS && good(request))
      longestMs = Math.max(longestMs, settledMs - dueMs)
  }
  return { requestedMs, effectiveMs, normalMs: 2 * longestMs }
}

/** Whether a wait went on when the fault began, and was normal until then. A longer one has an earlier cause. */
export const wasInFlight = ({ fromMs, toMs }: Interval, { requestedMs, effectiveMs, normalMs }: Hit): boolean =>
  fromMs < effectiveMs && toMs >= requestedMs && requestedMs - fromMs <= normalMs

export const waitOf = ({ dueMs, settledMs }: Request): Interval => ({ fromMs: dueMs, toMs: settledMs })

/** A fault has hurt a wait in flight if that ended badly or lasted much longer. */
export function countedAt(wait: Interval, isBad: boolean, hits: readonly Hit[]): number {
  const { fromMs, toMs } = wait
  const hit = hits.find(({ effectiveMs }) => effectiveMs > fromMs)
  if (hit === undefined || !wasInFlight(wait, hit)) return fromMs
  return isBad || toMs - hit.effectiveMs > hit.normalMs ? hit.effectiveMs : fromMs
}

/** Returns the requests that count in the time of a fault, or in the time before it. */
export function requestsCountedIn(
  requests: readonly Request[],
  { fromMs, toMs }: Interval,
  good: Good,
  hits: readonly Hit[],
): Request[] {
  return requests.filter((request) => {
    if (request.dueMs >= toMs) return false
    const atMs = countedAt(waitOf(request), !good(request), hits)
    return atMs >= fromMs && atMs < toMs
  })
}
