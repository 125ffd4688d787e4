/** What a result says about its logs and about the reasons of bad requests. */
import { texts, words } from '../../languages'
import { type BadRequests, WRONG_VALUE } from '../../run/figures/bad-requests'
import { LATE } from '../../run/figures/impact'
import type { ProcessLogs } from '../../run/records/logs'
import { ranElsewhere, type ReportModel } from '../../run/report'

const say = texts.course

/** Says why there are no lines; null = there are some. */
export function whyNoLogs({ report, logs }: Pick<ReportModel, 'report' | 'logs'>): string | null {
  if (logs?.lines.length) return null
  if (ranElsewhere(report)) return say.logs.elsewhere
  if (logs === undefined) return say.logs.earlier
  if (logs.recorded > 0) return say.logs.none
  return report.end === 'ERRORED' ? say.logs.errored : say.logs.silent
}

/** Says which lines are missing. */
export const omissionsOf = ({ lines, recorded, thinned }: ProcessLogs): string[] => [
  ...(lines.length < recorded ? [say.logs.selected(lines.length, recorded)] : []),
  ...(thinned.length > 0 ? [say.logs.thinned(thinned)] : []),
]

export function reasonText({ reason }: Pick<BadRequests, 'reason'>): string {
  if (reason === LATE) return words.times.late
  return reason === WRONG_VALUE ? say.reasons.wrongValue : (reason ?? say.reasons.other)
}
