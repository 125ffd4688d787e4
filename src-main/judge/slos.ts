/** Compares each objective of the plan with the measured requests: good / valid, error budget, worst window. */
import { totalRatePerS } from '@shared/plan/load/loads'
import type { Plan, Slo } from '@shared/plan/plan'
import type { SloResult } from '@shared/run/figures/slo'
import { binService, lowestWindow } from './bins'
import type { Interval } from './intervals'
import { goodBySlo, type Request } from './requests'

const STEP_MS = 100

/** @param requests those that were due in `interval` */
export function judgeSlos(plan: Plan, requests: readonly Request[], interval: Interval): SloResult[] {
  // At least a second and about 20 requests, so that one bad request doesn't make the worst window.
  const windowSteps = Math.ceil(Math.max(1_000, 20_000 / totalRatePerS(plan)) / STEP_MS)
  return plan.slos.map((slo) => {
    const good = goodBySlo(slo)
    const bins = binService(requests, good, STEP_MS, interval)
    const steps = Math.min(windowSteps, bins.due.length)
    const worst = lowestWindow(bins.good, bins.due, steps)
    return {
      ...reached(slo, requests.length, requests.filter(good).length),
      worst_window: worst && {
        from_ms: interval.fromMs + worst.first * STEP_MS,
        length_ms: steps * STEP_MS,
        achieved: worst.ratio,
      },
    }
  })
}

/** The error budget is the share of valid requests that may be bad (SRE workbook ch. 2). */
export function reached(
  { name, objective }: Pick<Slo, 'name' | 'objective'>,
  valid: number,
  good: number,
): Omit<SloResult, 'worst_window'> {
  const achieved = valid === 0 ? null : good / valid
  const budget = (1 - objective) * valid
  const used = budget === 0 ? null : Number(((valid - good) / budget).toPrecision(12))
  return {
    name,
    objective,
    valid,
    good,
    achieved,
    budget_used: used,
    met: achieved === null ? null : achieved >= objective,
  }
}
