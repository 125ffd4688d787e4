/**
 * Tells a return of service during a fault from a lucky streak. If only some requests meet a fault, many in a row can
 * miss it, and the rest can pass for stray failures.
 *
 * Of the requests that were due while the fault was in force, only those count whose kind had a bad one. The *early* ones
 * run from the first bad one to the last bad one before the return, and the *later* ones follow. The return is shown if
 *
 *   - fewer than two early requests were bad, and of the later ones at most one, or 1 %; or
 *   - each bad early request followed or preceded another one, as in an outage, and two or more later ones were all good; or
 *   - neither part fits the share of bad requests in the other, which is estimated as (bad + 1) / (all + 2): each
 *     binomial tail is at most 0.01 / N. N is the number of all these requests, since the cut could lie at any of them.
 *
 * It is not shown if at least two later requests of one kind were bad, and they are half of that kind.
 * Without a shown return, service is back with the first good answer after the fault.
 */
import { binomialTail } from '@shared/stats/binomial'
import type { Interval } from './intervals'
import type { Recovery } from './recovery'
import type { HitSpan } from './request-recovery'
import { type Good, type Request, requestsIn } from './requests'

const BY_CHANCE_MAX = 0.01
const REQUESTS_MIN = 2
/** It takes a moment to undo a fault, so a return this close to its end came with that end. */
const ENDING_MS = 500

/**
 * Returns the recovery, moved to the end of the fault if chance explains an earlier return.
 * @param requests of the whole run, without the kinds that fail even without a fault
 */
export function withoutChanceReturn(
  found: Recovery,
  requests: readonly Request[],
  good: Good,
  { force, window, observedUntilMs }: HitSpan,
): Recovery {
  const { restoredMs, recoveredMs } = found
  if (restoredMs === null || restoredMs >= force.toMs - ENDING_MS) return found
  const inOrder = (time: Interval): Request[] => requestsIn(requests, time).toSorted((a, b) => a.dueMs - b.dueMs)
  const during = inOrder(force)
  if (isShown(restoredMs, during, good)) return found

  const back = force.toMs < window.toMs ? inOrder({ fromMs: force.toMs, toMs: observedUntilMs }).find(good) : undefined
  if (back === undefined) {
    const restoredNotBeforeMs = Math.max(restoredMs, during.findLast((request) => !good(request))!.dueMs)
    const censored = { censoredAtMs: observedUntilMs, restoredNotBeforeMs }
    return { ...found, restoredMs: null, recoveredMs: null, strays: null, ...censored }
  }
  const strays = found.strays?.filter(({ dueMs }) => dueMs > back.dueMs) ?? []
  return {
    ...found,
    restoredMs: back.settledMs,
    recoveredMs: recoveredMs === null ? null : Math.max(recoveredMs, back.settledMs),
    strays: strays.length > 0 ? strays : null,
  }
}

/** @param during ascending by `dueMs` */
function isShown(backMs: number, during: readonly Request[], good: Good): boolean {
  const isBad = (request: Request): boolean => !good(request)
  const badIn = (some: readonly Request[]): number => some.filter(isBad).length
  const kinds = new Set(during.filter(isBad).map(({ op }) => op))
  const own = during.filter(({ op }) => kinds.has(op))
  const end = own.findLastIndex((request) => isBad(request) && request.dueMs < backMs) + 1
  const [early, later] = [own.slice(own.findIndex(isBad), end), own.slice(end)]
  const stillFails = (kind: Request[]): boolean => badIn(kind) >= Math.max(REQUESTS_MIN, kind.length / 2)
  if ([...Map.groupBy(later, ({ op }) => op).values()].some(stillFails)) return false
  // The fault has hit hardly more than the requests in flight.
  if (badIn(early) < REQUESTS_MIN) return badIn(later) <= Math.max(1, BY_CHANCE_MAX * later.length)
  const isSingle = (request: Request, at: number): boolean =>
    isBad(request) && ![early[at - 1], early[at + 1]].some((other) => other && isBad(other))
  if (!early.some(isSingle) && later.length >= REQUESTS_MIN && later.every(good)) return true
  const shareOf = (some: readonly Request[]): number => (badIn(some) + 1) / (some.length + 2)
  const tooBad = binomialTail(badIn(early), early.length, shareOf(later))
  const tooGood = binomialTail(later.length - badIn(later), later.length, 1 - shareOf(early))
  return own.length * Math.max(tooBad, tooGood) <= BY_CHANCE_MAX
}
