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

/** One of the seconds begins with the first fault, as for the damage. A harmed request is bad from when that began, if that is known. */
export function drillSecondsOf(
  run: TimedRun,
  plan: Plan,
  good: Good,
  { checks }: Report,
  { onsetMs, overMs }: Debrief,
): RequestCounts {
  const harm = harmOf(run, plan, good, checks, overMs)
  const all = run.requests.map((request) => ({
    op: request.op,
    dueMs: harm.get(request)?.sinceMs ?? request.dueMs,
    isGood: good(request) && (harm.get(request)?.sinceMs ?? null) === null,
  }))
  const interval = { fromMs: (onsetMs ?? run.phases.faults.fromMs) % SECOND_MS, toMs: run.horizonMs }
  const requests = [...Map.groupBy(all, ({ op }) => op)].map(([name, own]) => {
    const bins = binService(own, ({ isGood }) => isGood, SECOND_MS, interval)
    return { name, due: Array.from(bins.due), bad: Array.from(bins.due, (due, i) => due - bins.good[i]!) }
  })
  return { fromMs: interval.fromMs, widthMs: SECOND_MS, requests }
}
