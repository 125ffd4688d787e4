/**
 * Requests, availability, latency and response times.
 *
 * good: ok, with a valid value, and answered within the objective's time (SLI, Google SRE workbook ch. 2). Without an
 * SLO: ok. All requests are valid events.
 */
import { totalAndLongest } from './window.mjs'

export function isGood({ outcome, isSound, latencyMs }, slo) {
  if (outcome !== 'ok') return false
  return slo === undefined || ((isSound || !slo.isValueChecked) && latencyMs <= slo.withinMs)
}

export function counted(operations) {
  const of = (outcome) => operations.filter((operation) => operation.outcome === outcome).length
  return { total: operations.length, ok: of('ok'), fail: of('fail'), unknown: of('unknown') }
}

/** Returns the share of good requests; null without requests. */
export function goodRatio(operations, slo) {
  return operations.length === 0
    ? null
    : operations.filter((operation) => isGood(operation, slo)).length / operations.length
}

/** Returns the share of seconds that met the objective, of those with requests. They count from `fromMs`. */
export function goodSlices(operations, slo, fromMs) {
  const seconds = Object.values(
    Object.groupBy(operations, ({ intendedMs }) => Math.floor((intendedMs - fromMs) / 1000)),
  )
  if (seconds.length === 0) return null
  return seconds.filter((second) => goodRatio(second, slo) >= (slo?.objective ?? 1)).length / seconds.length
}

/** Returns the latencies in ascending order. */
export function latenciesMs(operations) {
  return operations.map(({ latencyMs }) => latencyMs).sort((a, b) => a - b)
}

/** Returns the quantile by nearest rank. @param sorted ascending */
export function quantile(sorted, q) {
  return sorted.length === 0 ? null : sorted[Math.max(0, Math.ceil(q * sorted.length - 1e-9) - 1)]
}

function percentiles(sorted) {
  return {
    p50: quantile(sorted, 0.5),
    p90: quantile(sorted, 0.9),
    p95: quantile(sorted, 0.95),
    p99: sorted.length < 100 ? null : quantile(sorted, 0.99),
    p999: sorted.length < 1000 ? null : quantile(sorted, 0.999),
    max: quantile(sorted, 1),
    requests: sorted.length,
  }
}

export const failures = (operations) => operations.filter(({ outcome }) => outcome !== 'ok')

export function latency(operations) {
  return { ...percentiles(latenciesMs(operations)), unanswered: failures(operations).length, failed: 0 }
}

/** Returns how long clients waited: for all requests, for those that succeeded, and for the others. */
export function response(operations) {
  const waited = (some) => percentiles(some.map(({ waitedMs }) => waitedMs).sort((a, b) => a - b))
  return {
    all: waited(operations),
    ok: waited(operations.filter(({ outcome }) => outcome === 'ok')),
    failed: waited(failures(operations)),
  }
}

/** With several groups, clients are called `web/c1`, `batch/c1`, … */
export function ofGroup(operations, name, { groups }) {
  return groups.length === 1 ? operations : operations.filter(({ client }) => client.startsWith(`${name}/`))
}

/**
 * Returns the longest gap between the due times of consecutive good requests, including the window's edges, and the
 * total of the gaps that contain a bad request.
 */
export function unavailability(operations, slo, { fromMs, toMs }) {
  const sorted = operations.toSorted((a, b) => a.intendedMs - b.intendedMs)
  const good = sorted.filter((operation) => isGood(operation, slo)).map(({ intendedMs }) => intendedMs)
  const bad = sorted.filter((operation) => !isGood(operation, slo)).map(({ intendedMs }) => intendedMs)
  const edges = [fromMs, ...good, toMs]
  const gaps = edges.slice(1).map((end, at) => ({ fromMs: edges[at], toMs: end }))
  const inVain = gaps.filter((gap) => bad.some((ms) => ms >= gap.fromMs && ms < gap.toMs))
  return { longest: totalAndLongest(gaps).longest, total: totalAndLongest(inVain).total }
}
