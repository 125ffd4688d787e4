/** The parts of a result that say which run it was and how it ended, whatever it has measured. */
import type { Plan } from '@shared/plan/plan'
import type { Report, ReportModel } from '@shared/run/report'
import type { TimedEvent, TimedRun } from './timed-run'

export const isoOf = (wallMs: number): string => new Date(wallMs).toISOString()

export const originOf = ({ header, closing }: TimedRun, plan: Plan): Pick<Report, 'stopped_by' | 'plan' | 'host'> => ({
  stopped_by: closing?.stoppedBy ?? null,
  plan: { title: plan.title, sha256: header.planSha256, seed: header.seed },
  host: header.host,
})

export const aboutModel = (
  { header }: TimedRun,
  plan: Plan,
): Pick<ReportModel, 'hypothesis' | 'planText' | 'startedAt'> => ({
  hypothesis: plan.hypothesis,
  planText: header.planText,
  startedAt: isoOf(header.startedWallMs),
})

/** Counts each clean-up step once, by the result of its last attempt. */
export function countCleanup(events: readonly TimedEvent[]): Report['cleanup'] {
  const last = new Map<string, boolean>()
  for (const event of events) if (event.kind === 'cleanup') last.set(String(event.what), event.ok)
  return { done: [...last.values()].filter(Boolean).length, of: last.size }
}
