/**
 * Objectives over the measured time, each with its own definition of good (handbook, `slos.md`; SRE workbook ch. 2 and
 * 5).
 *
 * - budget used: bad / ((1 − objective) × valid); 1 is the whole budget.
 * - worst window: the one with the smallest share of good requests, of all windows of max(1 s, 20/λ).
 */
import { goodRatio, isGood } from './requests.mjs'
import { intendedWithin, windowsOf } from './window.mjs'

export function sloResults({ plan }, asked, window) {
  return plan.slos.map((slo) => {
    const valid = asked.length
    const good = asked.filter((operation) => isGood(operation, slo)).length
    const isAllowed = slo.objective < 1 && valid > 0
    return {
      name: slo.name,
      objective: slo.objective,
      valid,
      good,
      achieved: goodRatio(asked, slo),
      budget_used: isAllowed ? (valid - good) / ((1 - slo.objective) * valid) : null,
      worst_window: worstWindow(asked, slo, window, Math.max(1000, 20_000 / plan.ratePerS)),
      met: valid === 0 ? null : good / valid >= slo.objective,
    }
  })
}

/** Returns the first of the worst windows. */
function worstWindow(asked, slo, window, lengthMs) {
  const windows = windowsOf(lengthMs, window).map((span) => ({
    from_ms: span.fromMs,
    length_ms: lengthMs,
    achieved: goodRatio(intendedWithin(asked, span), slo),
  }))
  return windows.reduce(
    (worst, one) => (one.achieved !== null && one.achieved < (worst?.achieved ?? Infinity) ? one : worst),
    null,
  )
}
