/** Counts the requests of a drill by the second. The bins of its timeline are too wide for that in a long game day. */
import type { Plan } from '@shared/plan/plan'
import type { Debrief } from '@shared/run/drills/drill'
import type { RequestCounts } from '@shared/run/figures/request-counts'
import type { Report } from '@shared/run/report'
import { binService } from '../bins'
import type { Good } from '../requests'
import type { TimedRun } from '../timed-run'
import { harmOf } from './harm'

const SECOND_MS = 1_000

/** One of the seconds begins with the first fault, as for the damage. A harmed request is bad from when that began. */
export function drillSecondsOf(
  run: TimedRun,
  plan: Plan,
  answered: Good,
  { checks }: Report,
  { onsetMs, overMs }: Debrief,
): RequestCounts {
  const harm = harmOf(run, plan, answered, checks, overMs)
  const harmed = new Set([...harm].map(([request, { sinceMs }]) => ({ ...request, dueMs: sinceMs })))
  const good: Good = (request) => answered(request) && !harmed.has(request)
  const all = [...run.requests.filter((request) => !harm.has(request)), ...harmed]
  const interval = { fromMs: (onsetMs ?? run.phases.faults.fromMs) % SECOND_MS, toMs: run.horizonMs }
  const requests = [...Map.groupBy(all, ({ op }) => op)].map(([name, own]) => {
    const bins = binService(own, good, SECOND_MS, interval)
    return { name, due: Array.from(bins.due), bad: Array.from(bins.due, (due, i) => due - bins.good[i]!) }
  })
  return { fromMs: interval.fromMs, widthMs: SECOND_MS, requests }
}
