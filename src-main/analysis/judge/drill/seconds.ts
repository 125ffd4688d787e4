/** Counts the requests of a drill by the second. The bins of its timeline are too wide for that in a long game day. */
import type { Debrief } from '@shared/run/drills/drill'
import type { RequestCounts } from '@shared/run/figures/request-counts'
import { binService } from '../bins'
import type { Good } from '../requests'
import type { TimedRun } from '../timed-run'

const SECOND_MS = 1_000

/** One of the seconds begins with the first fault, as for the damage. */
export function drillSecondsOf(run: TimedRun, good: Good, { onsetMs }: Debrief): RequestCounts {
  const interval = { fromMs: (onsetMs ?? run.phases.faults.fromMs) % SECOND_MS, toMs: run.horizonMs }
  const requests = [...Map.groupBy(run.requests, ({ op }) => op)].map(([name, own]) => {
    const bins = binService(own, good, SECOND_MS, interval)
    return { name, due: Array.from(bins.due), bad: Array.from(bins.due, (due, i) => due - bins.good[i]!) }
  })
  return { fromMs: interval.fromMs, widthMs: SECOND_MS, requests }
}
