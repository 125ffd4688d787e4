/** Estimates the time of the runs that a check-up still wants, and keeps them within its budget. */
import type { Agenda } from '@shared/run/studies/study'
import { CONFIRMATIONS } from './findings'
import type { Wanted } from './order'
import { longestMs, measuredMs, type TimeEstimate } from './pace'

export type CheckupSchedule = Pick<Agenda, 'next' | 'left'> & { leftMs: number }

/**
 * Returns the first run that fits the budget, and an estimate of all that will follow. An experiment begins only if it
 * fits when the system doesn't recover, and if there is time to confirm it otherwise. The first run of a check-up always
 * happens.
 *
 * @param wanted in order
 */
export function scheduleOf(wanted: readonly Wanted[], pace: TimeEstimate, budgetMs = Infinity): CheckupSchedule {
  const fits = (one: Wanted, afterMs: number): boolean =>
    (pace.spentMs === 0 && one === wanted[0]) || pace.spentMs + afterMs + neededMs(one, pace) <= budgetMs
  const next = wanted.find((one) => !one.isWaiting && fits(one, 0))
  if (!next) return { next: null, left: 0, leftMs: 0 }
  let [left, leftMs] = [0, 0]
  for (const one of wanted) {
    if (one !== next && !fits(one, leftMs)) continue
    const more = isExperiment(one) ? pace.moreRuns : reserveOf(one)
    left += 1 + more
    leftMs += ownMs(one, pace) + more * freshMs(one, { ...pace, slackMs: pace.laterSlackMs })
  }
  return { next: next.slot, left: Math.round(left), leftMs: Math.round(leftMs) }
}

/** Whether it is a run under load that may bring a new finding. */
const isExperiment = ({ purpose }: Wanted): boolean => ['probe', 'first', 'last-try'].includes(purpose)

/** An earlier run without a load was cut, so it doesn't tell how long the next one takes. */
function neededMs(one: Wanted, pace: TimeEstimate): number {
  const usualMs = ownMs(one, pace) + reserveOf(one) * freshMs(one, pace)
  const isNew = one.of.runs.length === 0 || one.purpose === 'facts'
  return isNew ? Math.max(usualMs, pace.aroundMs.fresh + longestMs(one.of.plan!)) : usualMs
}

/** Returns how many more runs must be possible for this one to be of use. */
const reserveOf = (one: Wanted): number =>
  isExperiment(one) ? 1 : one.purpose === 'remedy' ? CONFIRMATIONS - 1 - one.of.runs.length : 0

function ownMs(one: Wanted, pace: TimeEstimate): number {
  const { aroundMs, warmShare } = pace
  return freshMs(one, pace) - (one.slot.isWarm ? warmShare * Math.max(0, aroundMs.fresh - aroundMs.warm) : 0)
}

/** A plan that has run will probably take as long again, also if the system has not recovered. */
function freshMs({ of: { plan, runs }, purpose }: Wanted, { aroundMs, slackMs, plannedMs }: TimeEstimate): number {
  const last = runs.findLast(({ report }) => report.end === 'COMPLETED')
  return (
    aroundMs.fresh +
    (last ? measuredMs(last) : plannedMs(plan!) + (purpose === 'control' || purpose === 'facts' ? 0 : slackMs))
  )
}
