/** What requests and links did while the damage of a fault outlasted it. */
import type { Plan } from '@shared/plan/plan'
import type { Aftermath } from '@shared/run/figures/impact'
import type { Report } from '@shared/run/report'
import type { FaultFinding } from './faults'
import { impactOn, namesSent, periodOf, type TimedPeriod } from './impact'
import { lengthMs } from './intervals'
import { judgeLinks } from './links/links'
import type { SeenLink } from './links/seen'
import { type Good, requestsIn } from './requests'
import type { TimedRun } from './timed-run'

/** Requests that were in flight, and a process that starts, explain a shorter time. */
const LENGTH_MS_MIN = 1_000

/** @param periods the baseline and the faults */
export function aftermathOf(
  plan: Plan,
  run: TimedRun,
  good: Good,
  links: readonly SeenLink[],
  faults: readonly FaultFinding[],
  periods: readonly TimedPeriod[],
): Pick<Report, 'aftermath'> {
  const times = faults.flatMap(({ result: { id, onset_ms, undone_ms: fromMs, restored_ms } }) => {
    if (onset_ms === null || fromMs === null) return []
    const others = periods.filter(({ fault, toMs }) => fault !== null && toMs > fromMs + LENGTH_MS_MIN)
    const toMs = Math.min(restored_ms ?? Infinity, run.measured.toMs, ...others.map((other) => other.fromMs))
    return lengthMs({ fromMs, toMs }) >= LENGTH_MS_MIN ? [{ fault: id, fromMs, toMs }] : []
  })
  if (times.length === 0) return {}
  const baseline = periods.filter(({ fault }) => fault === null)
  const results = judgeLinks(plan, run, links, faults, [...baseline, ...times])
  const names = namesSent(plan, run)
  const aftermath = times.map((time, index): Aftermath => ({
    ...periodOf(time),
    fault: time.fault,
    requests: names.map((name) => impactOn(name, requestsIn(run.requests, time), good)),
    links: results.map(({ link, periods: own }) => {
      const { fault: _fault, from_ms: _from, to_ms: _to, ...figures } = own[baseline.length + index]!
      return { link, ...figures }
    }),
  }))
  return { aftermath }
}
