/** Writes the result of a check-up from its runs so far. */
import { withAccepted } from '@shared/checkup/accepted'
import { type Checkup, type CheckupRow, isAmong, isWeakness } from '@shared/checkup/checkup'
import { byHarm } from '@shared/checkup/harm'
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import { callGraphOf } from '@shared/result/maps/call-graph'
import { blindSpotsField } from '@shared/run/blind-spots'
import { isUsable } from '@shared/run/evidence'
import type { StudyHeader } from '@shared/run/studies/study'
import { timeLimitOf } from '@shared/run/figures/slo'
import { promisesOf } from './base-plan'
import { blindSpotsIn } from './blind-spots'
import { resultOfSearch } from './call-by-call'
import { coverageOf } from './coverage'
import { expectedChecks } from './experiments/expectations'
import { type ExperimentKind, TIMEOUTS_ID } from './experiments/experiment'
import { isOneAtATime } from './experiments/one-at-a-time'
import { withLaterRuns } from './facts/later-runs'
import { resultOfTimeouts } from './facts/timeouts-run'
import type { Wanted } from './order'
import { type Examined, notTried, type RowsProgress } from './progress'
import { remedyOf } from './remedies'
import { conclusionOf, type ExperimentRuns, rowOf } from './rows'
import type { CheckupSchedule } from './schedule'
import type { PlanWriter, RowProgress } from './variants'
import { diagnosisOf } from './weaknesses/weaknesses'

export interface CheckupState extends RowsProgress {
  wanted: Wanted[]
  schedule: CheckupSchedule
}

/** @param forPeople returns the text of a plan as people get it */
export function resultOf(
  state: CheckupState,
  { subject, isStrict }: Examined,
  header: StudyHeader,
  forPeople: PlanWriter['forPeople'],
): Checkup {
  const { basis, hasLoad, isBroken, schedule } = state
  const cut = cutByBudget(state)
  const attempts = state.rows.map((one): ExperimentRuns => {
    const isLeftOut = cut?.leftOut.includes(one.id)
    return isLeftOut ? { ...one, skipped: notTried(message.checkupAgenda.leftOut(cut!.budgetMs)) } : one
  })
  const ofKind = (kind: ExperimentKind): ExperimentRuns[] => attempts.filter((one) => one.experiment.kind === kind)
  const [measured] = ofKind('timeouts').map((one) => resultOfTimeouts(one, forPeople))
  const single = [measured ?? [], ofKind('call-by-call').map((one) => resultOfSearch(one, forPeople))].flat()
  const underLoad = attempts.filter(({ experiment }) => !isOneAtATime(experiment))
  const [control, ...loaded] = underLoad.map((one) => rowWithRemedies(one, state, forPeople))
  const rows = [...(hasLoad ? [control!] : []), ...single.flatMap((one) => one.rows), ...loaded]
  const known = single.flatMap((one) => one.weaknesses)
  const diagnosis = diagnosisOf(underLoad, rows, basis, known)
  const searchSpots = single.flatMap((one) => one.blindSpots)
  const judged = {
    ...withAccepted(rows, diagnosis.weaknesses ?? [], basis.description?.accepted ?? [], searchSpots),
    ...(isStrict && { strict: true as const }),
    ...blindSpotsField([...attempts.flatMap(({ runs }) => blindSpotsIn(runs, basis)), ...searchSpots]),
  }
  // Timeouts that were measured only for a chosen experiment don't make up for it if that tells nothing.
  const isAsked = ({ id, experiment = id }: CheckupRow): boolean =>
    experiment !== TIMEOUTS_ID || isAmong(TIMEOUTS_ID, subject.only)
  const counted = [...(hasLoad ? [] : [control!]), ...judged.rows.filter((row) => isAsked(row) || isWeakness(row))]
  const isComplete = schedule.next === null
  const effects = ofKind('call-by-call')[0]?.runs[0]?.report.effects
  const graph = callGraphOf(basis.plan)
  const unused = basis.control?.unused_links ?? []
  return {
    checkup: header.comparison,
    title: header.title,
    system: header.system,
    subject,
    started: header.started,
    end: header.end,
    seconds: header.seconds,
    ...conclusionOf({ ...judged, rows: counted }, isBroken, isComplete, cut, triedWithoutLoad(attempts), isAsked),
    ...(cut && { left_out: rows.map(({ id }) => id).filter((id) => cut.leftOut.includes(id)) }),
    promises: promisesIn(state.rows[0]!, basis),
    reaction_ms: state.reactionMs,
    fault_ms: basis.faultMs,
    warm_up: basis.control?.warm_up,
    ...(unused.length > 0 && { unused_links: unused }),
    ...(graph && { graph }),
    ...diagnosis,
    ...(measured?.matrix && { matrix: withLaterRuns(measured.matrix, judged, effects) }),
    ...(measured?.needs && { likely_needs: measured.needs }),
    not_examined: [...single.flatMap((one) => one.notExamined), ...diagnosis.not_examined!],
    coverage: coverageOf(basis, state.rows),
    ...judged,
    weaknesses: judged.weaknesses.toSorted(byHarm),
  }
}

/** Counts the links whose calls have failed in turn, and the faults that have hit single calls. */
function triedWithoutLoad(attempts: readonly ExperimentRuns[]): { links: number; faults: number } {
  const reports = attempts.flatMap(({ runs }) => runs[0]?.report ?? []).filter(isUsable)
  return {
    links: reports.reduce((sum, { timeouts }) => sum + (timeouts?.links.length ?? 0), 0),
    faults: reports.reduce((sum, { effects }) => sum + (effects?.faults_hit ?? 0), 0),
  }
}

/** Returns the budget that has ended the check-up, and the ids of the rows that it left out; null = none has. */
function cutByBudget({
  basis: { budgetMs },
  rows,
  wanted,
  schedule,
}: CheckupState): Parameters<typeof conclusionOf>[3] {
  if (schedule.next !== null || budgetMs === undefined || wanted.length === 0) return null
  // An experiment that only lacks its last try, its confirmation or a longer search has run.
  const isUntried = ({ id, need, experiment, runs }: RowProgress): boolean =>
    need === 'first' && wanted.some(({ row }) => row === id) && !(isOneAtATime(experiment) && runs.length > 0)
  return { budgetMs, leftOut: rows.filter(isUntried).map(({ id }) => id) }
}

const rowWithRemedies = (
  attempt: ExperimentRuns,
  { remedies }: RowsProgress,
  forPeople: PlanWriter['forPeople'],
): CheckupRow =>
  rowOf(attempt, forPeople, (finding) =>
    remedies
      .filter(({ row, count, runs }) => row === attempt.id && count.finding === finding && runs.length > 0)
      .map(remedyOf),
  )

/** Returns what the system was held to. */
function promisesIn(control: RowProgress, basis: RowsProgress['basis']): Checkup['promises'] {
  const { withinMs, outageMs, waitsMs } = promisesOf(basis.description)
  const expects = (metric: string): boolean => control.plan?.expect.some((one) => one.metric === metric) ?? false
  const checks = expectedChecks(basis)
  return {
    keeps_writes: expects('lost_writes'),
    fresh_reads: expects('linearizable'),
    within_ms: timeLimitOf(basis.plan) ?? withinMs,
    outage_ms: outageMs,
    ...(has(basis.plan, 'services') && { waits_ms: waitsMs }),
    ...(checks.length > 0 && { checks }),
  }
}
