/** What the runs of one experiment show. The rule of evidence (`evidence.ts`) decides which expectations count. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { reasonOf } from '@shared/result/outcome'
import { type FindingKind, FINDINGS } from '@shared/run/checkup'
import { countedAnswer, isProof, isUsable } from '@shared/run/evidence'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { StudyRun } from '@shared/run/study'
import { type CheckedMetric, findingOf } from './plans'

/** A finding is confirmed when two runs show it. It gets three. */
export const CONFIRMATIONS = 2
export const ROUNDS = 3

/** What one run says about a kind of finding: it is there (true) or not (false); null = the run doesn't tell. */
export function shows(run: StudyRun, finding: FindingKind): boolean | null {
  const answers = run.report.expectations.filter((one) => findingOf(one) === finding).map((one) => answerOf(run, one))
  return answers.includes(false) ? true : answers.includes(null) ? null : false
}

/** Returns the missed expectations that show this finding in a run, unless they follow from a worse one. */
export const missedFor = (run: StudyRun, finding: FindingKind): ExpectationResult[] =>
  run.report.expectations
    .filter((one) => findingOf(one) === finding && answerOf(run, one) === false)
    .filter(({ metric }) => !CAUSES[metric as CheckedMetric]?.some((cause) => shows(run, cause)))

/** A lost write makes reads stale, and an outage also lowers the availability. */
const CAUSES: Partial<Record<CheckedMetric, FindingKind[]>> = {
  linearizable: ['lost-writes'],
  'unavailability.longest': ['no-recovery'],
  'availability.slices': ['no-recovery', 'outage'],
  availability: ['no-recovery', 'outage'],
}

/** A missed limit says nothing about a fault that was not seen to act, or that met a service which was failing. */
function answerOf(run: StudyRun, expectation: ExpectationResult): boolean | null {
  const { report } = run
  if (isProof(expectation) && expectation.held === false) return false
  if (!isUsable(report)) return null
  const answer = isUnseenLink(expectation, report) ? true : countedAnswer(report, expectation)
  return answer === true && missedNodes(run).length > 0 ? null : answer
}

/** Attempts on a link to a service that has died of the fault can't be counted. Other findings tell of that. */
const isUnseenLink = ({ metric, held, link }: ExpectationResult, { links = [] }: Report): boolean =>
  metric === 'calls' &&
  held === null &&
  links.some((one) => one.link === link && one.periods.some(({ unseen }) => unseen !== undefined))

/** Returns the nodes that a rolling restart had not reached when its time was over. */
export function missedNodes({ report, timeline }: StudyRun): string[] {
  const rolling = report.faults.find(({ fault }) => fault === 'rolling-restart')
  if (!rolling) return []
  const wasDown = (node: string): boolean =>
    timeline.nodes.some(({ id, spans }) => id === node && spans.some(({ state }) => state === 'down'))
  return rolling.targets.filter((node) => !wasDown(node))
}

export interface Count {
  finding: FindingKind
  /** the runs that showed it */
  seen: StudyRun[]
  /** the number of runs that could have */
  of: number
}

/** Returns the findings of any run, the worst first. One that always follows from a worse one is left out. */
export function countsOf(runs: readonly StudyRun[]): Count[] {
  return FINDINGS.flatMap((finding) => {
    const own = runs.filter((run) => missedFor(run, finding).length > 0)
    const seen = [...own, ...runs.filter((run) => !own.includes(run) && shows(run, finding))]
    return own.length === 0 ? [] : { finding, seen, of: runs.filter((run) => shows(run, finding) !== null).length }
  })
}

export const isConfirmed = ({ seen }: Count): boolean => seen.length >= CONFIRMATIONS

/** Whether a run shows that there is no finding of any kind. */
export const isClean = (run: StudyRun): boolean => FINDINGS.every((finding) => shows(run, finding) === false)

/** Whether an experiment needs another run: to confirm a finding, or because its first run told nothing. */
export function needsAnother(runs: readonly StudyRun[]): boolean {
  const counts = countsOf(runs)
  if (counts.length > 0) return runs.length < ROUNDS && !counts.every(isConfirmed)
  // A system that was bad for a whole warm-up would only use up another one.
  const hasStayedBad = runs.some(({ report }) => report.valid && report.warm_up?.end === 'bad')
  return runs.length < CONFIRMATIONS && !runs.some(isClean) && !hasStayedBad
}

/** Says why a run allows no conclusion. */
export function doubtOf(run: StudyRun): Text {
  const { report } = run
  const missed = missedNodes(run)
  if (isUsable(report) && missed.length > 0) return message.checkups.rows.notReached(missed)
  const notShown = report.faults.find(({ not_shown }) => not_shown !== undefined)?.not_shown
  return report.valid && notShown !== undefined ? message.checkups.rows.notShown(notShown) : reasonOf(report)
}
