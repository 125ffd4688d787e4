/**
 * Onset, restored and recovered of a fault. Bins of requests, by the time at which they were due, show that service
 * failed and returned. The requests show when.
 *
 * - A bin is good if its good ratio is ≥ g₀ − max(0.1, 3·MAD). An empty bin is neither good nor bad.
 * - An outage is a run of k consecutive bad requests, by due time, or more. k is the smallest number from 3 on for
 *   which n·p^k ≤ 0.001, with n
 *   requests in the measured time, and p = (bad + 1) / (all + 2) in the baseline.
 * - onset: due time of the first bad request of an outage, or in the first of two consecutive bad bins. The earlier one
 *   counts, but not before the
 *   fault took effect. An outage counts for the fault in whose scope its last request was due.
 * - Success holds from the first bin after the onset from which no bin is bad or contains a part of an outage, for
 *   max(5 s, 3 × election timeout).
 * - restored: of the requests due after the last bad one before that bin, up to its end, both a read and a write had a
 *   good answer. If only
 *   one kind was requested, that one is enough.
 * - recovered: the same with slow requests counted as bad, for the first bin during whose hold P99 ≤ max(1.5·P99₀, P99₀
 *   + 5 ms) as well, over
 *   a sliding window of max(1 s, 300/λ).
 * - Stray failures: the service returns with 20 consecutive good requests after a bad one. Take the first return in
 *   whose hold, extended to whole bins, no outage separates two good requests by 100 ms, and the failing bins have at
 *   most 9 bad requests. These are left out of restored and recovered; so are all bad requests of that hold if there
 *   are at most 9. All bad requests from the end of the outage to the next onset, or to one bin before the end, are
 *   reported as strays.
 * - There is no recovery if the service was bad before the fault: in the baseline, less than 90 % of the requests were
 *   good, and less than the
 *   objective; or the last two bins before the effect failed. Requests in flight (those of the last P90) don't count.
 * - If the end of the run or the next fault interrupts a hold, the result is censored there. The same applies without
 *   an onset, if less than two
 *   bins were observed or more than half of the planned requests are missing.
 */
import { holdOf } from './plan.mjs'
import { goodRatio, isGood, latenciesMs, quantile } from './requests.mjs'
import { binWidthMs, intendedWithin } from './window.mjs'

/** The bins of a run and the values of its phase `baseline`, which are the same for all faults. */
export function yardstick({ plan, operations }, window, known = null) {
  const [slo] = plan.slos
  const widthMs = binWidthMs(plan)
  const p99WindowMs = Math.max(1000, 300_000 / plan.ratePerS)
  const bins = []
  for (let at = Math.floor(window.fromMs / widthMs); at * widthMs < window.toMs; at++) {
    const span = { fromMs: at * widthMs, toMs: (at + 1) * widthMs }
    const inside = intendedWithin(operations, span)
    if (inside.length === 0) continue
    const following = intendedWithin(operations, { fromMs: span.fromMs, toMs: span.fromMs + p99WindowMs })
    bins.push({ ...span, requests: inside.length, ratio: goodRatio(inside, slo), p99Ms: p99(following) })
  }
  const { fromMs, toMs } = plan.phases.baseline
  const ratios = bins.filter((bin) => bin.fromMs >= fromMs && bin.toMs <= toMs).map(({ ratio }) => ratio)
  const usual = median(ratios)
  const deviation = median(ratios.map((ratio) => Math.abs(ratio - usual)))
  const baseline = intendedWithin(operations, plan.phases.baseline)
  const usualP99Ms = p99(baseline)
  const requests = operations.map(({ intendedMs, settledMs, latencyMs, op, ...rest }) => ({
    intendedMs,
    settledMs,
    latencyMs,
    op,
    isRead: op === 'get',
    isGood: isGood({ latencyMs, ...rest }, slo),
  }))
  const badRatio = (baseline.filter((operation) => !isGood(operation, slo)).length + 1) / (baseline.length + 2)
  const length = known?.length ?? outageLength(badRatio, intendedWithin(operations, window).length)
  const outages = outagesOf(requests, window, length)
  return {
    /** Returns the yardstick of the run without the requests that were due at these times. */
    without: (timesMs) =>
      yardstick({ plan, operations: operations.filter(({ intendedMs }) => !timesMs.includes(intendedMs)) }, window, {
        length,
      }),
    widthMs,
    bins: bins.map((bin) => ({
      ...bin,
      isInOutage: outages.some(({ fromMs, toMs }) => toMs >= bin.fromMs && fromMs < bin.toMs),
    })),
    requests,
    outages,
    ratePerS: plan.ratePerS,
    leastRatio: usual - Math.max(0.1, 3 * deviation),
    baselineRatio: goodRatio(baseline, slo),
    leastBaselineRatio: Math.min(0.9, slo?.objective ?? 0.99),
    usualP90Ms: quantile(latenciesMs(baseline), 0.9),
    holdMs: holdOf(plan),
    mostP99Ms: Math.max(1.5 * usualP99Ms, usualP99Ms + 5),
    p99WindowMs,
  }
}

function outageLength(badRatio, count) {
  let length = 3
  while (count * badRatio ** length > 0.001) length++
  return length
}

/** Returns the due times of the first and last request of each outage. */
function outagesOf(requests, { toMs }, length) {
  const sorted = requests.filter(({ intendedMs }) => intendedMs < toMs).toSorted((a, b) => a.intendedMs - b.intendedMs)
  const good = [-1, ...sorted.keys().filter((at) => sorted[at].isGood), sorted.length]
  const between = good.slice(1).map((end, at) => sorted.slice(good[at] + 1, end))
  return between
    .filter((bad) => bad.length >= length)
    .map((bad) => ({ fromMs: bad[0].intendedMs, toMs: bad.at(-1).intendedMs }))
}

/** Returns when service began to fail, with or without an active fault. Adjacent failing bins are one failure. */
export function onsets(measure, window) {
  const { bins } = measure
  const isFailing = (bin) => isBad(measure, bin) || bin.isInOutage
  const sequences = []
  for (const [at, bin] of bins.entries()) {
    if (!isFailing(bin)) continue
    if (at > 0 && isFailing(bins[at - 1])) sequences.at(-1).push(bin)
    else sequences.push([bin])
  }
  return sequences.flatMap((sequence) => {
    const ms = startsOf(measure, window).filter((start) => start >= sequence[0].fromMs && start < sequence.at(-1).toMs)
    return ms.length === 0 ? [] : [Math.min(...ms)]
  })
}

/** Returns the ratio of good requests before `atMs` if the service was bad then, else null. */
export function badBefore(measure, atMs) {
  const { bins, baselineRatio, leastBaselineRatio, usualP90Ms } = measure
  if (baselineRatio < leastBaselineRatio) return baselineRatio
  const last = bins.filter(({ toMs }) => toMs <= atMs - usualP90Ms).slice(-2)
  if (last.length < 2 || !last.every((bin) => isBad(measure, bin) || bin.isInOutage)) return null
  const sum = (of) => last.reduce((total, bin) => total + of(bin), 0)
  return sum(({ ratio, requests }) => ratio * requests) / sum(({ requests }) => requests)
}

const isBad = ({ leastRatio }, { ratio }) => ratio < leastRatio

/** Returns when outages and pairs of bad bins began, in no order. */
function startsOf(measure, scope) {
  const { bins, outages } = measure
  const pairs = bins.filter((bin, at) => {
    const next = bins[at + 1]
    return (
      bin.toMs > scope.fromMs &&
      next !== undefined &&
      next.fromMs < scope.toMs &&
      isBad(measure, bin) &&
      isBad(measure, next)
    )
  })
  const ended = outages.filter(({ toMs }) => toMs >= scope.fromMs && toMs < scope.toMs)
  return [...pairs.map((bin) => firstBadMs(measure, bin)), ...ended.map(({ fromMs }) => fromMs)].map((ms) =>
    Math.max(ms, scope.fromMs),
  )
}

function firstBadMs({ requests }, { fromMs, toMs }) {
  return Math.min(
    ...requests
      .filter(({ isGood, intendedMs }) => !isGood && intendedMs >= fromMs && intendedMs < toMs)
      .map(({ intendedMs }) => intendedMs),
  )
}

/** Returns when both reads and writes had good answers again, if service was back by `fromMs`. Infinity: unknown. */
function backMs({ requests }, { fromMs, toMs }, isFine = ({ isGood }) => isGood) {
  const lastBadMs = Math.max(
    ...requests
      .filter((request) => !isFine(request) && request.intendedMs < fromMs)
      .map(({ intendedMs }) => intendedMs),
  )
  const after = requests.filter(
    (request) => isFine(request) && request.intendedMs > lastBadMs && request.intendedMs < toMs,
  )
  const kinds = Object.values(Object.groupBy(after, ({ isRead }) => (isRead ? 'read' : 'write')))
  return kinds.length === 0
    ? Infinity
    : Math.max(...kinds.map((kind) => Math.min(...kind.map(({ settledMs }) => settledMs))))
}

/** Whether a new outage begins within the hold after `atMs`. */
export function beginsToFail(measure, atMs) {
  return (
    badBefore(measure, atMs) === null && startsOf(measure, { fromMs: atMs, toMs: atMs + measure.holdMs }).length > 0
  )
}

/**
 * @param window from the fault's effect until a later fault takes effect
 * @param observedToMs end of the time in which success has to hold
 */
export function recoveryOf(whole, window, observedToMs) {
  const scope = { fromMs: window.fromMs, toMs: observedToMs }
  const onsetMs = Math.min(...startsOf(whole, window))
  const measure = whole.without(straysOf(whole, onsetMs, scope).map(({ intendedMs }) => intendedMs))
  const { bins, holdMs, mostP99Ms, widthMs, ratePerS, requests } = measure
  const failed = (bin) => failsIn(measure, bin, scope)
  if (onsetMs === Infinity) {
    const lengthMs = window.toMs - window.fromMs
    const isProven = lengthMs >= 2 * widthMs && intendedWithin(requests, window).length >= (ratePerS * lengthMs) / 2000
    return {
      onsetMs: null,
      restoredMs: null,
      recoveredMs: null,
      censoredAtMs: isProven ? null : window.toMs,
      earliestMs: null,
    }
  }
  const holding = bins.filter((bin, at) => {
    if (bin.fromMs <= onsetMs || bin.fromMs + holdMs > scope.toMs) return false
    return !bins.slice(at).some((later) => later.fromMs < bin.fromMs + holdMs && failed(later))
  })
  const restoredMs = holding.length === 0 ? null : Math.max(onsetMs, backMs(measure, holding[0]))
  const calm = holding.find((bin) => staysFast(measure, bin, scope))
  const isFine = ({ isGood, latencyMs }) => isGood && latencyMs <= mostP99Ms
  // If no hold was long enough, the success since the last failing bin may be the start of one.
  const lastFailed = bins.findLast((bin) => bin.fromMs < scope.toMs && failed(bin))
  const next = bins.find(({ fromMs }) => fromMs > lastFailed.fromMs && fromMs < scope.toMs) ?? {
    fromMs: scope.toMs,
    toMs: scope.toMs,
  }
  return {
    strays: reportedStrays(whole, measure, holding[0] ?? next, scope),
    onsetMs,
    restoredMs,
    recoveredMs: calm === undefined ? null : Math.max(restoredMs, backMs(measure, calm, isFine)),
    censoredAtMs: restoredMs === null ? scope.toMs : null,
    earliestMs: Math.min(scope.toMs, Math.max(onsetMs, backMs(measure, next))),
  }
}

/** What begins at the end of the scope is the next fault's: the bin there has its failures, and so may the request before. */
const outagesIn = ({ outages, widthMs }, { toMs }) =>
  outages.filter((outage) => outage.toMs < toMs || outage.fromMs <= toMs - widthMs)

const failsIn = (measure, bin, scope) =>
  (bin.toMs <= scope.toMs && isBad(measure, bin)) ||
  outagesIn(measure, scope).some((outage) => outage.fromMs < bin.toMs && outage.toMs >= bin.fromMs)

/** Returns the bad requests that are left out of the recovery. */
function straysOf(measure, onsetMs, scope) {
  const { bins, widthMs, holdMs } = measure
  const sorted = measure.requests.toSorted((a, b) => a.intendedMs - b.intendedMs)
  const isLong = (outage) =>
    (sorted.find(({ intendedMs }) => intendedMs > outage.toMs)?.intendedMs ?? Infinity) -
      sorted.findLast(({ intendedMs }) => intendedMs < outage.fromMs).intendedMs >=
    100
  const returns = sorted.filter(
    ({ intendedMs }, at) =>
      intendedMs >= onsetMs &&
      intendedMs < scope.toMs &&
      sorted[at - 1]?.isGood === false &&
      sorted.slice(at, at + 20).filter(({ isGood }) => isGood).length === 20,
  )
  for (const { intendedMs: fromMs } of returns) {
    const toMs = Math.min(scope.toMs, (Math.ceil(fromMs / widthMs) + Math.ceil(holdMs / widthMs)) * widthMs)
    if (outagesIn(measure, scope).some((outage) => outage.fromMs < toMs && outage.toMs >= fromMs && isLong(outage)))
      continue
    const bad = intendedWithin(sorted, { fromMs, toMs }).filter(({ isGood }) => !isGood)
    const failing = bins.filter((bin) => failsIn(measure, bin, scope)).flatMap((bin) => intendedWithin(bad, bin))
    if (failing.length < 10) return bad.length < 10 ? bad : failing
  }
  return []
}

/** @param first the first bin of the service that was back */
function reportedStrays(whole, measure, first, scope) {
  const badMs = ({ requests }) => requests.filter(({ isGood }) => !isGood).map(({ intendedMs }) => intendedMs)
  const afterMs = Math.max(...badMs(measure).filter((ms) => ms < first.fromMs))
  const toMs = Math.min(scope.toMs - whole.widthMs, ...startsOf(measure, { fromMs: first.fromMs, toMs: scope.toMs }))
  const timesMs = badMs(whole).filter((ms) => ms > afterMs && ms < toMs)
  if (timesMs.length === 0) return undefined
  return { requests: timesMs.length, first_ms: Math.min(...timesMs), last_ms: Math.max(...timesMs) }
}

/** Checks every window inside the hold, at least one. Requests before and after the hold don't count. */
function staysFast({ bins, holdMs, mostP99Ms, p99WindowMs }, first, { toMs }) {
  if (first.fromMs + p99WindowMs > toMs) return false
  const isInHold = ({ fromMs }) => fromMs > first.fromMs && fromMs + p99WindowMs <= first.fromMs + holdMs
  return [first, ...bins.filter(isInHold)].every(({ p99Ms }) => p99Ms === null || p99Ms <= mostP99Ms)
}

const p99 = (operations) => quantile(latenciesMs(operations), 0.99)

function median(values) {
  const sorted = values.toSorted((a, b) => a - b)
  const middle = Math.floor(sorted.length / 2)
  return sorted.length % 2 === 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2
}
