/**
 * The recovery of each named request. A request that is a small part of the load can fail entirely while the load as a
 * whole looks normal (`recovery.ts`), so each one is also judged alone, without bins:
 *
 *   hurt       while the fault was in force, a tenth more of its requests were bad than in the baseline, and chance
 *              doesn't explain it; or the same holds for those in flight while it was injected; or so many were bad
 *              in a row that it is an outage
 *   unclear    half of them were bad, but they are too few to rule out chance; or it was failing before the fault
 *   restored   its first good answer after which none is bad, for the hold and until the fault is undone. Once 20 in a
 *              row were good, a few strays don't count
 *
 * The service is restored when the load as a whole and each of its requests are.
 */
import { binomialTail } from '@shared/stats/binomial'
import { type Hit, waitOf, wasInFlight } from './in-flight'
import { type Interval, lengthMs } from './intervals'
import {
  BACK_REQUESTS,
  FALSE_OUTAGES_MAX,
  type ObservedService,
  outageRequestsMin,
  recoveredFrom,
  type Recovery,
} from './recovery'
import { type Good, type Request, requestsIn } from './requests'
import type { TimedRun } from './timed-run'

/** The requests of one name, prepared once for all faults. */
export interface RequestsOfName {
  /** ascending by `dueMs` */
  requests: Request[]
  good: Good
  /** ratio of bad ones in the baseline */
  usualBad: number
  /** estimated probability that one is bad without a fault */
  chance: number
}

export const MORE_BAD = 0.1
export const UNCLEAR_FROM = 0.5
/** Where the baseline has bad requests, long runs of good ones are rare even in a healthy service. */
export const BACK_REQUESTS_IF_NOISY = 3

export function observeRequests({ requests, phases }: TimedRun, good: Good): RequestsOfName[] {
  const isBad = (request: Request): boolean => !good(request)
  const byName = [...Map.groupBy(requests, ({ op }) => op).values()].map((own) => {
    const baseline = requestsIn(own, phases.baseline)
    return { own, all: baseline.length, bad: baseline.filter(isBad).length }
  })
  // A rare request has too short a baseline of its own, so those that never failed in it share theirs.
  const flawless = byName.reduce((sum, { all, bad }) => sum + (bad === 0 ? all : 0), 0)
  return byName.map(({ own, all, bad }) => ({
    requests: own.sort((a, b) => a.dueMs - b.dueMs),
    good,
    usualBad: bad === 0 ? 0 : bad / all,
    chance: (bad + 1) / ((bad === 0 ? flawless : all) + 2),
  }))
}

export interface HitSpan {
  hit: Hit
  /** from the effect to the undo */
  force: Interval
  /** the time in which a failure is attributed to the fault */
  window: Interval
  observedUntilMs: number
}

/** Returns the recovery of the whole load, corrected by that of each request. */
export function withEachRequest(
  whole: Recovery,
  service: ObservedService,
  all: readonly RequestsOfName[],
  span: HitSpan,
): Recovery {
  const { window, observedUntilMs } = span
  const found = all.map((named) => recoveryOf(named, service, span))
  const hurt = found.filter((one) => typeof one === 'object')
  if (hurt.length === 0)
    return whole.onsetMs === null && found.includes('unclear') ? { ...whole, censoredAtMs: window.toMs } : whole

  const wasHurt = whole.onsetMs !== null
  const onsetMs = Math.min(whole.onsetMs ?? Infinity, ...hurt.map((one) => one.onsetMs))
  const wholeBackMs = whole.restoredMs ?? whole.restoredNotBeforeMs ?? -Infinity
  const backMs = Math.max(wholeBackMs, ...hurt.map((one) => one.backMs))
  const strays = backMs === wholeBackMs ? whole.strays : null
  if (hurt.some(({ isHeld }) => !isHeld) || (wasHurt && whole.restoredMs === null)) {
    const censored = { censoredAtMs: observedUntilMs, restoredNotBeforeMs: Math.min(backMs, observedUntilMs) }
    return { onsetMs, restoredMs: null, recoveredMs: null, ...censored, strays }
  }
  const normalMs = wasHurt ? whole.recoveredMs : recoveredFrom(service, backMs, observedUntilMs)
  const recoveredMs = normalMs === null ? null : Math.max(backMs, normalMs)
  return { onsetMs, restoredMs: backMs, recoveredMs, censoredAtMs: null, restoredNotBeforeMs: null, strays }
}

interface Hurt {
  onsetMs: number
  /** its first good answer; the end of the observation if there was none */
  backMs: number
  /** it was observed for the whole hold after that */
  isHeld: boolean
}

function recoveryOf(named: RequestsOfName, service: ObservedService, span: HitSpan): Hurt | 'unhurt' | 'unclear' {
  const { requests, good, usualBad, chance } = named
  const { hit, force, window, observedUntilMs } = span
  if (usualBad >= UNCLEAR_FROM) return 'unhurt' // it never worked, so no fault is to blame
  const before = requests.filter(({ settledMs }) => settledMs < hit.requestedMs).slice(-2)
  if (before.length === 2 && !before.some(good)) return 'unclear'

  // The next fault hits requests in flight.
  const isOfNext = (request: Request): boolean =>
    !good(request) && request.settledMs > observedUntilMs && request.dueMs > observedUntilMs - service.bins.widthMs
  const inFlight = requests.filter((request) => wasInFlight(waitOf(request), hit))
  const own = requestsIn(requests, { fromMs: window.fromMs, toMs: observedUntilMs }).filter((one) => !isOfNext(one))
  const attributed = requestsIn(own, window)
  const during = lengthMs(force) > 0 ? requestsIn(attributed, force) : []
  const badShare = (some: readonly Request[]): number => some.filter((one) => !good(one)).length / (some.length || 1)
  const firstOfMany = (some: readonly Request[]): Request | undefined => {
    const bad = some.filter((one) => !good(one))
    const isMore = badShare(some) >= usualBad + MORE_BAD
    return isMore && binomialTail(bad.length, some.length, chance) <= FALSE_OUTAGES_MAX ? bad[0] : undefined
  }
  const killed = firstOfMany(inFlight)
  const first =
    firstOfMany(during) ?? firstOutage(attributed, good, outageRequestsMin(chance, requests.length)) ?? killed
  if (first === undefined) return badShare(during) >= Math.max(UNCLEAR_FROM, usualBad + MORE_BAD) ? 'unclear' : 'unhurt'

  const exposed = [...inFlight, ...own]
  const back = firstBack(exposed.slice(exposed.indexOf(first)), named, service.holdMs, force.toMs)
  const onsetMs = killed ? window.fromMs : first.dueMs
  return {
    onsetMs,
    backMs: Math.max(onsetMs, back?.settledMs ?? observedUntilMs),
    isHeld: back !== undefined && back.dueMs + service.holdMs <= observedUntilMs,
  }
}

/** Returns the first of at least `length` bad requests in a row. */
export function firstOutage(requests: readonly Request[], good: Good, length: number): Request | undefined {
  let run = 0
  for (const [index, request] of requests.entries()) {
    run = good(request) ? 0 : run + 1
    if (run === length) return requests[index - length + 1]
  }
  return undefined
}

/** Returns the good request with which service was back. @param requests from the first bad one on */
function firstBack(
  requests: readonly Request[],
  { good, usualBad }: RequestsOfName,
  holdMs: number,
  undoneMs: number,
): Request | undefined {
  const inARow = usualBad === 0 ? BACK_REQUESTS : BACK_REQUESTS_IF_NOISY
  return requests.find((request, index) => {
    if (index === 0 || !good(request) || good(requests[index - 1]!)) return false
    const untilMs = Math.max(request.dueMs + holdMs, undoneMs)
    let [all, bad] = [0, 0]
    for (; index + all < requests.length && requests[index + all]!.dueMs < untilMs; all++) {
      if (good(requests[index + all]!)) continue
      if (all < inARow) return false
      bad++
    }
    return bad < (usualBad + MORE_BAD) * all
  })
}
