/** The part of a run that belongs to each fault: what its story tells, and round which logs are kept. */
import type { ReportModel } from '../report'

export interface FaultSpan {
  fault: string
  fromMs: number
  toMs: number
}

/**
 * Returns the time of each fault that took effect, oldest first: from its injection until it has ended and service is
 * back. The wait for a recovery ends when the next fault begins.
 */
export function faultSpans({ report, timeline }: Pick<ReportModel, 'report' | 'timeline'>): FaultSpan[] {
  return timeline.faults
    .flatMap(({ id, effective }) => {
      const result = report.faults.find((one) => one.id === id)
      if (!effective || !result) return []
      const { requested_ms, onset_ms, restored_ms, censored_at_ms } = result
      const [beganMs, endedMs] = effective
      const backMs = onset_ms === null ? endedMs : (restored_ms ?? censored_at_ms ?? timeline.toMs)
      const later = report.faults.flatMap(({ requested_ms: ms }) => (ms !== null && ms >= endedMs ? ms : []))
      const fromMs = Math.min(beganMs, requested_ms ?? beganMs, onset_ms ?? beganMs)
      return [{ fault: id, fromMs, toMs: Math.max(endedMs, Math.min(backMs, ...later)) }]
    })
    .toSorted((a, b) => a.fromMs - b.fromMs)
}

export const isIn = ({ fromMs, toMs }: Pick<FaultSpan, 'fromMs' | 'toMs'>, atMs: number): boolean =>
  atMs >= fromMs && atMs < toMs
