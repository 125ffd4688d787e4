/** What the files of this folder find their facts in. */
import type { Plan } from '@shared/plan/plan'
import type { ProcessLogs } from '@shared/run/records/logs'
import type { FaultRecord, FaultResult } from '@shared/run/report'
import type { Timeline } from '@shared/run/timeline'
import type { Interval } from '../intervals'
import type { NodeSpan } from '../leadership'
import type { SeenLink } from '../links/seen'
import type { Request } from '../requests'
import type { TimedRun } from '../timed-run'
import type { HttpCalls } from './http-calls'

export interface ServicesContext {
  plan: Plan
  run: TimedRun
  links: readonly SeenLink[]
  /** by link; only for those that speak HTTP */
  calls: ReadonlyMap<string, HttpCalls>
  spans: readonly NodeSpan[]
  logs: ProcessLogs
  timeline: Timeline
  results: readonly FaultResult[]
  faults: readonly FaultRecord[]
  /** the phase, until the first fault */
  baseline: Interval
  /** from the start of each fault to that of the next one; ascending */
  windows: readonly Interval[]
}

/** Returns the requests of users by the service that they went to. */
export function requestsByService({ plan, run }: ServicesContext): Map<string, Request[]> {
  const targets = new Map(plan.workload.requests.map(({ name, to }) => [name, to ?? '']))
  const all = Map.groupBy(run.requests, ({ op }) => targets.get(op) ?? '')
  all.delete('')
  return all
}
