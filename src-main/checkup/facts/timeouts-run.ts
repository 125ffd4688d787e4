/** What a check-up makes of the run that measures its timeouts: the run's own row, and all that follows from its facts. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { reasonOf } from '@shared/result/outcome'
import { isUsable } from '@shared/run/evidence'
import type { RowState } from '@shared/vocabulary/checkup'
import { type ExperimentRuns, type OwnResult, rowWithoutFinding } from '../rows'
import type { PlanWriter } from '../variants'
import { resultOfFacts } from './result'

type TimeoutsResult = OwnResult & Pick<ReturnType<typeof resultOfFacts>, 'matrix' | 'needs'>

/** Returns a row for each weakness. The run has a row of its own if it shows none, or if it is incomplete. */
export function resultOfTimeouts(measuring: ExperimentRuns, forPeople: PlanWriter['forPeople']): TimeoutsResult {
  const report = measuring.runs[0]?.report
  const found = report?.timeouts && isUsable(report) ? resultOfFacts(report, measuring.basis) : null
  const { rows = [] } = found ?? {}
  const isTold = rows.length > 0 && report!.timeouts!.inconclusive === null
  const own = isTold ? [] : [rowWithoutFinding(measuring, ...stateOf(measuring), forPeople)]
  return { weaknesses: [], notExamined: [], blindSpots: [], ...found, rows: [...rows, ...own] }
}

function stateOf({ runs: [run], skipped }: ExperimentRuns): [RowState, Text] {
  if (run === undefined) return skipped ? [skipped.state, skipped.why] : ['waiting', '']
  const { report } = run
  if (!isUsable(report) || !report.timeouts) return ['unknown', reasonOf(report)]
  const { links, requests, uses = [], inconclusive: unfinished } = report.timeouts
  if (links.length === 0) return ['not-exercised', unfinished ?? reasonOf(report)]
  const measured = message.checkupCalls.measured(links.length, requests.length)
  if (unfinished !== null) return ['unverified', message.grammar.sentences([measured, unfinished])]
  const wasNoticed = uses.some(({ after }) => Object.values(after).some(({ got }) => got === 'error' || got === 'none'))
  return [wasNoticed ? 'promised' : 'survived', measured]
}
