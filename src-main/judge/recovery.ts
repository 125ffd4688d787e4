/**
 * Finds when a fault began to hurt the service, and when the service had recovered.
 *
 * Service fails in an outage or in two consecutive bad bins. An outage is a run of consecutive bad requests that chance
 * doesn't explain (see `outageRequestsMin`), however short it is. Bins of requests show what an outage doesn't: that a
 * share of the requests fails, and that service holds again. All moments are those of real requests.
 *
 *   bad bin    its share of good requests is clearly below the baseline (see `Baseline`)
 *   onset      due time of the first bad request, of an outage or of the first of two consecutive bad bins, whichever is
 *              earlier; but not before the fault took effect
 *   held       first bin after the onset from which no bin is bad or touched by an outage for
 *              hold = max(`phases.hold`, 3 × maximum election timeout); 5 s by default
 *   restored   first moment at which both a read and a write had a good answer. This considers the requests that were due
 *              after the last bad one before `held`, up to the end of that bin. It ignores a kind without such
 *              requests. It is never before the onset.
 *   recovered  the same with slow requests counted as bad, for the first such bin from which P99 is normal as well:
 *              over every sliding window of max(1 s, 300/λ) inside max(hold, window), it is at most
 *              max(1.5·P99₀, P99₀ + 5 ms)
 *   strays     a few bad requests after the service was back (see `ignoredStrays`). The three moments above are
 *              found as if these requests had not been made.
 *
 * Empty bins are neither good nor bad. If the records or the fault's window end during the hold, nothing is proven: the
 * result is censored there. Without an onset, the same applies if the window is shorter than two bins, or has less than
 * half of the planned requests.
 *
 * `request-recovery.ts` and `chance-return.ts` can make these moments later. A fault has no recovery if the service was bad before it (see `badBefore`).
 */
import { OUTAGE_REQUESTS_MIN } from '@shared/run/figures/impact'
import { totalRatePerS } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import { holdMsOf } from '@shared/plan/time/phases'
import { objectiveOf } from '@shared/run/figures/slo'
import { median, medianAbsoluteDeviation, quantile } from '@shared/stats/quantiles'
import { binService, goodRatio, goodRatios, recoveryBinMs, type ServiceBins } from './bins'
import { DueRequests, type BadStreak } from './due-requests'
import { type Interval, lengthMs, roundToUs } from './intervals'
import { type Good, latenciesMs, type Request, requestsIn } from './requests'
import type { TimedRun } from './timed-run'

/** All times in ms since load start. */
export interface Recovery {
  /** null = no impact, or too little was observed to tell (then `censoredAtMs` is set) */
  onsetMs: number | null
  restoredMs: number | null
  recoveredMs: number | null
  /** set when the records up to here show neither "no impact" nor a restored service */
  censoredAtMs: number | null
  /** Only when censored after an onset: a lower bound for the time of restoration. */
  restoredNotBeforeMs: number | null
  /** bad requests after the service was back, until it failed again; null = none */
  strays: readonly Request[] | null
}

/** The requests of a run, prepared once for all its faults. */
export interface ObservedService {
  bins: ServiceBins
  baseline: Baseline
  /** ascending */
  outages: readonly BadStreak[]
  requests: DueRequests
  ratePerS: number
  holdMs: number
  p99WindowMs: number
}

/** Returns null when the baseline has no requests: recovery then has no definition. */
export function observeService(
  plan: Plan,
  { requests, phases, measured, horizonMs }: TimedRun,
  good: Good,
): ObservedService | null {
  const binMs = recoveryBinMs(totalRatePerS(plan))
  const baseline = measureBaseline(requests, good, phases.baseline, binMs, objectiveOf(plan))
  return baseline && serviceWith(baseline, plan, requests, good, requestsIn(requests, measured).length, horizonMs)
}

/** @param measuredCount requests in the measured time, also those that are not among `requests` */
export function serviceWith(
  baseline: Baseline,
  plan: Plan,
  requests: readonly Request[],
  good: Good,
  measuredCount: number,
  horizonMs: number,
): ObservedService {
  const ratePerS = totalRatePerS(plan)
  const binMs = recoveryBinMs(ratePerS)
  const dueRequests = new DueRequests(
    requests.toSorted((a, b) => a.dueMs - b.dueMs),
    good,
  )
  return {
    bins: binService(requests, good, binMs, { fromMs: 0, toMs: horizonMs }),
    baseline,
    outages: dueRequests.outages(outageRequestsMin(baseline.badRatio, measuredCount), horizonMs),
    requests: dueRequests,
    ratePerS,
    holdMs: holdMsOf(plan),
    p99WindowMs: Math.max(1_000, 300_000 / ratePerS),
  }
}

/**
 * Returns the ratio of good requests, 0…1, if the service was bad before a fault took effect, so that nothing shows
 * what the fault did to it. There are two cases: the baseline was bad, or the last two bins before the effect failed,
 * for example because the outage of an earlier fault lasted, and the service was not back since.
 *
 * @returns null when the service was normal
 */
export function badBefore(service: ObservedService, effectiveMs: number): number | null {
  const { bins, baseline, requests } = service
  if (baseline.isBad) return baseline.goodRatio
  // A fault also hits the requests in flight. These were due at most about a P90 before it.
  const toMs = effectiveMs - baseline.p90Ms
  if (requests.countIn({ fromMs: requests.goodSinceMs(toMs), toMs }) >= BACK_REQUESTS) return null
  let [due, good, failing] = [0, 0, 0]
  for (let bin = Math.floor(toMs / bins.widthMs) - 1; bin >= 0 && failing < 2; bin--) {
    const isBad = isFailing(service, bin)
    if (isBad === false) return null
    if (isBad === null) continue
    failing++
    due += bins.due[bin]!
    good += bins.good[bin]!
  }
  return failing < 2 ? null : good / due
}

/** Whether a new outage begins within the hold after `atMs`. */
export function beginsToFail(service: ObservedService, atMs: number): boolean {
  return (
    badBefore(service, atMs) === null && onsetsIn(service, { fromMs: atMs, toMs: atMs + service.holdMs }).length > 0
  )
}

/**
 * @param window the time that is attributed to the fault, in which an outage has to begin
 * @param observedUntilMs end of the observation, in which service has to hold
 */
export function findRecovery(observed: ObservedService, window: Interval, observedUntilMs = window.toMs): Recovery {
  const nothing: Recovery = {
    onsetMs: null,
    restoredMs: null,
    recoveredMs: null,
    censoredAtMs: null,
    restoredNotBeforeMs: null,
    strays: null,
  }
  const onset = onsetsIn(observed, window)[0]
  if (onset === undefined) return { ...nothing, censoredAtMs: canShowNoImpact(observed, window) ? null : window.toMs }

  const onsetMs = onset.atMs
  const service = without(observed, ignoredStrays(observed, onsetMs, observedUntilMs))
  const { bins, baseline, requests } = service
  const straysFrom = (bin: number | null) =>
    bin === null ? null : straysAfter(observed, service, bin, observedUntilMs)
  const found = findHold(service, onset.bin + 1, observedUntilMs)
  const backMs = (bin: number): number =>
    Math.max(onsetMs, requests.backMs(binAt(bin, bins.widthMs)) ?? bin * bins.widthMs)
  if (found.heldFrom === null) {
    const sinceMs =
      found.streakFrom === null
        ? requests.backMs({ fromMs: observedUntilMs, toMs: observedUntilMs })
        : backMs(found.streakFrom)
    return {
      ...nothing,
      onsetMs,
      censoredAtMs: observedUntilMs,
      restoredNotBeforeMs: Math.min(observedUntilMs, Math.max(onsetMs, sinceMs ?? observedUntilMs)),
      strays: straysFrom(found.streakFrom),
    }
  }
  const restoredMs = backMs(found.heldFrom)
  const normalFrom = findNormalLatency(service, found.heldFrom, observedUntilMs)
  const isFast: Good = ({ latencyMs }) => latencyMs <= baseline.p99LimitMs
  const fastMs =
    normalFrom === null ? null : (requests.backMs(binAt(normalFrom, bins.widthMs), isFast) ?? normalFrom * bins.widthMs)
  const recoveredMs = fastMs === null ? null : Math.max(restoredMs, fastMs)
  return { ...nothing, onsetMs, restoredMs, recoveredMs, strays: straysFrom(found.heldFrom) }
}

/** Returns since when the P99 is normal, in the bin of `atMs` or later; null = it never was for long enough. */
export function recoveredFrom(service: ObservedService, atMs: number, endMs: number): number | null {
  const bin = findNormalLatency(service, Math.floor(atMs / service.bins.widthMs), endMs)
  return bin === null ? null : bin * service.bins.widthMs
}

/**
 * Returns when requests began to fail during the measured time, in ms since load start and whatever the cause. A run
 * without faults should have no onset. Without a baseline the result is null.
 */
export function onsetsMs(plan: Plan, run: TimedRun, good: Good): number[] | null {
  const service = observeService(plan, run, good)
  if (service === null) return null
  const all = onsetsIn(service, run.measured)
  // Service that fails in adjacent bins began to fail once.
  const hasRecovered = (from: number, to: number): boolean => {
    for (let bin = from + 1; bin < to; bin++) if (isFailing(service, bin) === false) return true
    return false
  }
  return all
    .filter(({ bin }, index) => index === 0 || hasRecovered(all[index - 1]!.bin, bin))
    .map(({ atMs }) => roundToUs(atMs))
}

/** Two bins without an onset show that requests continued, unless most of them were never sent. */
function canShowNoImpact({ bins, requests, ratePerS }: ObservedService, window: Interval): boolean {
  const planned = (lengthMs(window) / 1_000) * ratePerS
  return lengthMs(window) >= 2 * bins.widthMs && requests.countIn(window) >= planned / 2
}

interface Onset {
  bin: number
  atMs: number
}

/** Returns the start of every outage and of every run of at least two bad bins, in ascending order. */
function onsetsIn({ bins, baseline, outages, requests }: ObservedService, window: Interval): Onset[] {
  const badBins: number[] = []
  let [firstBad, count] = [0, 0]
  for (let bin = Math.floor(window.fromMs / bins.widthMs); bin * bins.widthMs < window.toMs; bin++) {
    const ratio = goodRatio(bins, bin)
    if (ratio === null) continue
    count = ratio >= baseline.succeedsFrom ? 0 : count + 1
    if (count === 1) firstBad = bin
    if (count === 2) badBins.push(firstBad)
  }
  const partial = badBins.map((bin) => requests.firstBadMs(binAt(bin, bins.widthMs)) ?? bin * bins.widthMs)
  // A fault hits requests that were due shortly before it took effect. So an outage belongs to the window in which it
  // ends.
  const full = outages
    .filter(({ lastMs }) => lastMs >= window.fromMs && lastMs < window.toMs)
    .map(({ firstMs }) => firstMs)
  return [...partial, ...full]
    .sort((a, b) => a - b)
    .map((ms) => Math.max(ms, window.fromMs))
    .map((atMs) => ({ bin: Math.floor(atMs / bins.widthMs), atMs }))
}

/** Returns whether a bin is bad or touched by an outage; null for a bin without requests. */
export function isFailing({ bins, baseline, outages }: ObservedService, bin: number): boolean | null {
  const ratio = goodRatio(bins, bin)
  if (ratio === null) return null
  return ratio < baseline.succeedsFrom || isTouched(outages, binAt(bin, bins.widthMs))
}

const isTouched = (outages: readonly BadStreak[], { fromMs, toMs }: Interval): boolean =>
  outages.some(({ firstMs, lastMs }) => firstMs < toMs && lastMs >= fromMs)

const binAt = (bin: number, widthMs: number): Interval => ({ fromMs: bin * widthMs, toMs: (bin + 1) * widthMs })

/** Returns the outages without the one that begins with the next fault, at `endMs`. */
const outagesBefore = ({ bins, outages }: ObservedService, endMs: number): BadStreak[] =>
  outages.filter(({ firstMs, lastMs }) => lastMs < endMs || firstMs <= endMs - bins.widthMs)

/**
 * Like `isFailing`, but without the failures of a next fault that begins at `endMs`: its outage, and the ratio of the
 * bin that contains `endMs`.
 */
function isFailingBefore(service: ObservedService, bin: number, endMs: number): boolean | null {
  const [outages, interval] = [outagesBefore(service, endMs), binAt(bin, service.bins.widthMs)]
  return interval.toMs <= endMs ? isFailing({ ...service, outages }, bin) : isTouched(outages, interval)
}

/** The service is back after this many consecutive good requests, as many as a bin holds. */
export const BACK_REQUESTS = 20
const STRAYS_MAX = 9
/** An outage that leaves clients without a good request for this long is real, however few requests it hit. */
const STRAY_GAP_MS = 100

/**
 * Returns the stray failures that would delay the recovery. They follow the first return of the service, 20 good
 * requests in a row, after which the failing bins of a whole hold have at most 9 bad requests, and no outage lasts
 * 100 ms. More failures, or a longer outage, mean that the service was not back yet.
 */
function ignoredStrays(service: ObservedService, onsetMs: number, endMs: number): Request[] {
  const { bins, requests, holdMs } = service
  const real = outagesBefore(service, endMs).filter((outage) => requests.gapMs(outage) >= STRAY_GAP_MS)
  for (const fromMs of requests.returnsMs({ fromMs: onsetMs, toMs: endMs }, BACK_REQUESTS)) {
    // The hold begins and ends with whole bins.
    const heldMs = Math.ceil(fromMs / bins.widthMs) * bins.widthMs + holdMs
    const hold = { fromMs, toMs: Math.min(endMs, Math.ceil(heldMs / bins.widthMs) * bins.widthMs) }
    if (isTouched(real, hold)) continue
    const bad = requests.badIn(hold)
    const failing = bad.filter(({ dueMs }) => isFailingBefore(service, Math.floor(dueMs / bins.widthMs), endMs))
    if (failing.length <= STRAYS_MAX) return bad.length <= STRAYS_MAX ? bad : failing
  }
  return []
}

/** Returns the service as if these bad requests had not been made. */
function without(service: ObservedService, ignored: readonly Request[]): ObservedService {
  if (ignored.length === 0) return service
  const bins = { ...service.bins, due: service.bins.due.slice() }
  for (const { dueMs } of ignored) bins.due[Math.floor(dueMs / bins.widthMs)]!--
  const isIgnored = (atMs: number): boolean => ignored.some(({ dueMs }) => dueMs === atMs)
  const outages = service.outages.filter(({ firstMs, lastMs }) => !isIgnored(firstMs) || !isIgnored(lastMs))
  return { ...service, bins, outages, requests: service.requests.without(ignored) }
}

/**
 * Returns the bad requests between the outage before `bin` and the next onset; null = none. The last bin before `endMs`
 * is left out, because the next fault hits requests in flight.
 *
 * @param cleared the service without the strays of the hold
 */
function straysAfter(
  observed: ObservedService,
  cleared: ObservedService,
  bin: number,
  endMs: number,
): Request[] | null {
  const { widthMs } = observed.bins
  const fromMs = cleared.requests.goodSinceMs(bin * widthMs)
  const next = onsetsIn(cleared, { fromMs: bin * widthMs, toMs: endMs })[0]
  const strays = observed.requests.badIn({ fromMs, toMs: Math.min(next?.atMs ?? Infinity, endMs - widthMs) })
  return strays.length === 0 ? null : strays
}

/**
 * Finds the first bin ≥ `from` from which success holds.
 *
 * @returns `heldFrom` null when there is none; `streakFrom` is then the first bin of a success that lasts until the end
 */
function findHold(
  service: ObservedService,
  from: number,
  endMs: number,
): { heldFrom: number | null; streakFrom: number | null } {
  const { widthMs } = service.bins
  let streakFrom: number | null = null
  for (let bin = from; bin * widthMs < endMs; bin++) {
    const isBad = isFailingBefore(service, bin, endMs)
    if (isBad === true) streakFrom = null
    else if (isBad === false && streakFrom === null) streakFrom = bin
    if (streakFrom === null) continue
    const heldUntilMs = streakFrom * widthMs + service.holdMs
    if (heldUntilMs <= Math.min((bin + 1) * widthMs, endMs)) return { heldFrom: streakFrom, streakFrom }
  }
  return { heldFrom: null, streakFrom }
}

/** Returns the first bin ≥ `from` from which both success and a normal P99 hold; null when there is none. */
function findNormalLatency(service: ObservedService, from: number, endMs: number): number | null {
  const { widthMs } = service.bins
  const { p99LimitMs } = service.baseline
  const neededMs = Math.max(service.holdMs, service.p99WindowMs)
  for (let start = from; start * widthMs + neededMs <= endMs;) {
    const untilMs = start * widthMs + neededMs
    let broken: number | null = isFailing(service, start) === null ? start : null
    for (let bin = start; broken === null && bin * widthMs < untilMs; bin++) {
      const windowEndMs = bin * widthMs + service.p99WindowMs
      const p99Ms = windowEndMs <= untilMs ? service.requests.p99Ms({ fromMs: bin * widthMs, toMs: windowEndMs }) : null
      const isSlow = p99Ms !== null && p99Ms > p99LimitMs
      if (isSlow || isFailing(service, bin) === true) broken = bin
    }
    if (broken === null) return start
    start = broken + 1
  }
  return null
}

/** Normal service, measured in the phase `baseline`. It is the same for every fault of the run. */
export interface Baseline {
  /**
   * a bin succeeds when its good ratio is at least g₀ − max(0.1, 3·MAD); g₀ is the median ratio of the baseline's bins
   */
  succeedsFrom: number
  /** P99 is normal up to max(1.5·P99₀, P99₀ + 5 ms) */
  p99LimitMs: number
  /**
   * Share of bad requests, estimated as (bad + 1) / (all + 2), because a short baseline without a bad one doesn't prove
   * 0.
   */
  badRatio: number
  goodRatio: number
  /** Fewer requests were good than in a failing bin of a healthy service, and fewer than the objective asks for. */
  isBad: boolean
  p90Ms: number
}

const HEALTHY_RATIO_MIN = 0.9

/** Returns null when the baseline has no requests: recovery then has no definition. */
export function measureBaseline(
  requests: readonly Request[],
  good: Good,
  phase: Interval,
  binMs: number,
  objective: number,
): Baseline | null {
  // These bins start with the phase, so that none of them reaches into warm-up or into the first fault.
  const own = requestsIn(requests, phase)
  const ratios = goodRatios(binService(own, good, binMs, phase))
  const middle = median(ratios)
  const deviation = medianAbsoluteDeviation(ratios)
  if (middle === null || deviation === null) return null
  const latencies = latenciesMs(own)
  const p99Ms = quantile(latencies, 0.99)!
  const goodCount = own.filter(good).length
  return {
    succeedsFrom: middle - Math.max(0.1, 3 * deviation),
    p99LimitMs: Math.max(1.5 * p99Ms, p99Ms + 5),
    badRatio: (own.length - goodCount + 1) / (own.length + 2),
    goodRatio: goodCount / own.length,
    isBad: goodCount / own.length < Math.min(HEALTHY_RATIO_MIN, objective),
    p90Ms: quantile(latencies, 0.9)!,
  }
}

export const FALSE_OUTAGES_MAX = 0.001

/**
 * Returns how many consecutive bad requests are an outage: the smallest k ≥ 3 with requests · badRatio^k ≤ 0.001.
 *
 * If requests failed independently and as often as in the baseline, at most one run in 1,000 would have k bad requests
 * in a row anywhere. The left side is an upper bound for the expected number of such sequences. Slow requests aren't
 * independent, because a busy host delays several at once. So a tight `within` has more false outages.
 *
 * @param requests in the measured time of the run
 */
export function outageRequestsMin(badRatio: number, requests: number): number {
  const byChance = Math.log(FALSE_OUTAGES_MAX / Math.max(1, requests)) / Math.log(badRatio)
  return Math.max(OUTAGE_REQUESTS_MIN, Math.ceil(byChance))
}
