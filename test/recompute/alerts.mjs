/**
 * Burn-rate alerts (SRE workbook ch. 5, with a budget period of one hour; handbook, `slos.md`). Burn rate = bad ratio /
 * (1 − objective).
 * An alert fires when both windows of a rule burn faster than the rule allows, and ends when one no longer does.
 *
 * - Requests count when they settle. Rules are evaluated at the end of each step of 100 ms.
 * - Warm-up doesn't count, and a rule doesn't fire before its long window is full.
 * - With fewer than 20 requests in the short window, an alert keeps its state.
 */
import { isGood } from './requests.mjs'
import { STEP_MS } from './window.mjs'

const LEAST_REQUESTS = 20

/** Returns each time that an alert fired, in order. */
export function alertsOf({ plan, operations }, window) {
  const fired = plan.slos.flatMap((slo) => slo.alerts.flatMap((rule) => firings(operations, slo, rule, window)))
  return fired.sort((a, b) => a.fired_ms - b.fired_ms)
}

function firings(operations, slo, { burn, longMs, shortMs, severity, name }, { fromMs, toMs }) {
  const settled = operations.map((operation) => ({ atMs: operation.settledMs, isBad: !isGood(operation, slo) }))
  const found = []
  let firing = null
  for (let endMs = Math.ceil((fromMs + longMs) / STEP_MS) * STEP_MS; endMs <= toMs; endMs += STEP_MS) {
    const recent = settled.filter(({ atMs }) => atMs >= endMs - longMs && atMs < endMs)
    const latest = recent.filter(({ atMs }) => atMs >= endMs - shortMs)
    if (latest.length < LEAST_REQUESTS) continue
    const isBurning = [recent, latest].every((requests) => burnRate(requests, slo) > burn)
    if (isBurning && firing === null)
      found.push((firing = { slo: slo.name, rule: name, severity, fired_ms: endMs, resolved_ms: null }))
    if (!isBurning && firing !== null) {
      firing.resolved_ms = endMs
      firing = null
    }
  }
  return found
}

function burnRate(requests, { objective }) {
  return requests.filter(({ isBad }) => isBad).length / requests.length / (1 - objective)
}
