/** Estimates the time of the runs that a check-up still wants, and keeps them within its budget. */
import type { Agenda } from '@shared/run/studies/study'
import { CONFIRMATIONS } from './findings'
import { LONG_FAULT_MS } from './long-runs'
import type { Wanted } from './order'
import { measuredMs, type TimeEstimate, plannedMs } from './pace'

export type CheckupSchedule = Pick<Agenda, 'next' | 'left'> & { leftMs: number }

/**
 * Returns the first run that fits the budget, and an estimate of all that will follow. An experiment begins only if
 * there is also time to confirm it. The run without a fault and the confirmation of a finding always happen, because
 * the time spent would be lost without them.
 *
 * @param wanted in order
 */
export function scheduleOf(wanted: readonly Wanted[], pace: TimeEstimate, budgetMs = Infinity): CheckupSchedule {
  const fits = (one: Wanted, afterMs: number): boolean =>
    one.purpose === 'control' ||
    one.purpose === 'confirmation' ||
    pace.spentMs + afterMs + ownMs(one, pace) + reserveOf(one) * freshMs(one, pace) <= budgetMs
  const next = wanted.find((one) => !one.isWaiting && fits(one, 0))
  if (!next) return { next: null, left: 0, leftMs: 0 }
  let [left, leftMs, longMs] = [0, 0, 0]
  for (const one of wanted) {
    if (one !== next && !fits(one, leftMs)) continue
    const more = isExperiment(one) ? pace.moreRuns : reserveOf(one)
    const chance = one.isDraft ? pace.keptShare : 1
    left += chance * (1 + more)
    leftMs += chance * (ownMs(one, pace) + more * freshMs(one, { ...pace, slackMs: pace.laterSlackMs }))
    if (one.mayHang) longMs += pace.longShare * (freshMs(one, pace) + LONG_FAULT_MS)
  }
  leftMs += Math.min(longMs, Math.max(0, budgetMs - pace.spentMs - leftMs))
  return { next: next.slot, left: Math.round(left), leftMs: Math.round(leftMs) }
}

/** Whether it is a run that may bring a new finding. */
export const isExperiment = ({ purpose }: Wanted): boolean => ['probe', 'first', 'last-try'].includes(purpose)

/** Returns how many more runs must be possible for this one to be of use. */
const reserveOf = (one: Wanted): number =>
  isExperiment(one) ? 1 : one.purpose === 'remedy' ? CONFIRMATIONS - 1 - one.of.runs.length : 0

function ownMs(one: Wanted, pace: TimeEstimate): number {
  const { aroundMs, warmShare } = pace
  return freshMs(one, pace) - (one.slot.isWarm ? warmShare * Math.max(0, aroundMs.fresh - aroundMs.warm) : 0)
}

/** A plan that has run will probably take as long again, also if the system has not recovered. */
function freshMs({ of: { plan, runs }, purpose }: Wanted, { aroundMs, slackMs }: TimeEstimate): number {
  const last = runs.findLast(({ report }) => report.end === 'COMPLETED')
  return aroundMs.fresh + (last ? measuredMs(last) : plannedMs(plan!) + (purpose === 'control' ? 0 : slackMs))
}
