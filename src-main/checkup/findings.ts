/** What the runs of one experiment show. The rule of evidence (`evidence.ts`) decides which expectations count. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { expectationName, reasonOf } from '@shared/result/outcome'
import { countedAnswer, isDisturbed, isProof, isUsable } from '@shared/run/evidence'
import { isOutage, type RequestImpact } from '@shared/run/figures/impact'
import { isWrongAnswer } from '@shared/run/figures/wrong-answer'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { StudyRun } from '@shared/run/studies/study'
import { type FindingKind, FINDINGS } from '@shared/vocabulary/checkup'
import { strayLimit } from './experiments/expectations'
import { type CheckedMetric, checkOf, findingOf } from './experiments/metrics'
import { duringFault, judgedFault } from './judged'
import { isOnlySlow } from './slowness'
import { symptomNames, stillFailing } from './weaknesses/evidence'

/** This many runs have to show a finding that chance can cause. */
export const CONFIRMATIONS = 2

/** Whether the system was started for this run. Otherwise it was warm, and earlier faults may have left their mark. */
export const isFresh = ({ report }: StudyRun): boolean => report.continues === undefined

export const freshFirst = (runs: readonly StudyRun[]): StudyRun[] =>
  runs.toSorted((a, b) => Number(isFresh(b)) - Number(isFresh(a)))

/** What one run says about a kind of finding: it is there (true) or not (false); null = the run doesn't tell. */
export function shows(run: StudyRun, finding: FindingKind): boolean | null {
  const answers = run.report.expectations
    .filter((one) => findingOf(one, run.report) === finding)
    .map((one) => answerOf(run, one))
  return answers.includes(false) ? true : answers.includes(null) ? null : false
}

const allMissed = (run: StudyRun, finding: FindingKind): ExpectationResult[] =>
  run.report.expectations.filter((one) => findingOf(one, run.report) === finding && answerOf(run, one) === false)

/** Returns the missed expectations that show this finding in a run, unless they follow from a worse one. */
export const missedFor = (run: StudyRun, finding: FindingKind): ExpectationResult[] =>
  allMissed(run, finding).filter(
    (one) => !run.report.expectations.some((other) => isCause(other, one, run) && answerOf(run, other) === false),
  )

/** Whether a missed limit on the share of good requests stands for an outage, although no gap was longer than promised. */
export function showsOutage(expectation: ExpectationResult, report: Report): boolean {
  const { metric, op, observed } = expectation
  if (metric === 'availability') return typeof observed === 'number' && isOutage(observed, badIn(expectation, report))
  const own = duringFault(report).find(({ name }) => name === op)
  return metric === 'availability.slices' && own !== undefined && isOutage(own.availability, own.total - own.good)
}

/** Counts the bad requests that an expectation is about: those during its fault, or else those of the whole run. */
function badIn({ op, during }: ExpectationResult, report: Report): number {
  const isOwn = ({ name }: { name: string }): boolean => op === undefined || name === op
  const inFault = during === 'fault' ? duringFault(report).filter(isOwn) : []
  if (inFault.length > 0) return inFault.reduce((sum, { total, good }) => sum + total - good, 0)
  const { requests, availability } = report.by_request?.find(({ name }) => name === op) ?? report
  return Math.round((requests?.total ?? 0) * (1 - (availability?.requests ?? 1)))
}

/** What has happened to one request explains nothing about another, and a few wrong answers explain no outage. */
function isCause(cause: ExpectationResult, { metric, op }: ExpectationResult, { report }: StudyRun): boolean {
  // While requests fail, a worker may have no jobs, and a feed no events.
  if (metric === 'workers.resumed' || metric === 'feeds.resumed') return cause.metric === 'recovery.from_heal'
  if (!CAUSES[metric as CheckedMetric]?.includes(findingOf(cause, report)) || (cause.op ?? op) !== op) return false
  if (cause.metric === 'recovery.from_heal') return op === undefined || !hasRecovered(op, report)
  const commonest = duringFault(report).find(({ name }) => name === op)?.error
  return cause.metric !== 'wrong_answers' || (commonest !== undefined && isWrongAnswer(commonest))
}

function hasRecovered(request: string, report: Report): boolean {
  const failing = stillFailing(report)
  return failing.length > 0 && !failing.some(({ name }) => name === request)
}

/** A lost write makes reads stale, and an outage also lowers the availability. */
const CAUSES: Partial<Record<CheckedMetric, FindingKind[]>> = {
  linearizable: ['lost-writes'],
  exits: ['no-recovery'],
  failures: ['no-recovery'],
  'startup.time': ['no-recovery'],
  'unavailability.longest': ['no-recovery', 'wrong-answers'],
  'availability.slices': ['no-recovery', 'wrong-answers', 'outage'],
  availability: ['no-recovery', 'wrong-answers', 'outage'],
}

/** A missed limit says nothing about a fault that was not seen to act, or that met a service which was failing. */
function answerOf(run: StudyRun, expectation: ExpectationResult): boolean | null {
  const { report } = run
  if (isProof(expectation) && expectation.held === false) return false
  if (!isUsable(report) || isOnlySlow(expectation, report)) return null
  const isExcused = [isUnseenLink, isIdleGap, isOpenImplied, isHiccup].some((excuses) => excuses(expectation, report))
  const answer = isExcused ? true : countedAnswer(report, expectation)
  return answer === true && missedNodes(run).length > 0 ? null : answer
}

/** Too few requests have failed to time a recovery, as in a quick restart. But the run has seen steady service since. */
function isHiccup({ metric, held }: ExpectationResult, report: Report): boolean {
  if (metric !== 'recovery.from_heal' || held !== null || report.ended_early === undefined) return false
  const { onset_ms, not_shown, good_before } = judgedFault(report)!
  return onset_ms === null && not_shown === undefined && good_before === undefined
}

/** Nobody has asked for an implied check, so the row is judged without it. Its sentence says that it is unknown. */
export const isOpenImplied = (expectation: ExpectationResult, report: Report): boolean =>
  expectation.observed === 'unknown' && checkOf(expectation, report)?.implied === true

/** Attempts on a link to a service that has died of the fault can't be counted. Other findings tell of that. */
const isUnseenLink = ({ metric, held, link }: ExpectationResult, { links = [] }: Report): boolean =>
  (metric === 'calls' || metric === 'connections') &&
  held === null &&
  links.some((one) => one.link === link && one.periods.some(({ unseen }) => unseen !== undefined))

/**
 * With many requests and a low rate, seconds can pass between two of a name. That is no outage if all were good since the
 * baseline.
 */
export function isIdleGap({ metric, op, observed }: ExpectationResult, report: Report): boolean {
  const whole = report.by_request?.find(({ name }) => name === op)
  const ratio = whole?.availability?.requests ?? null
  if (metric !== 'unavailability.longest' || observed === null || ratio === null) return false
  const before = report.impact?.find(({ fault }) => fault === null)?.requests.find(({ name }) => name === op)
  return Math.round((1 - ratio) * whole!.requests.total) <= (before ? before.total - before.good : 0)
}

/** Returns the nodes that a rolling restart had not reached when its time was over. */
export function missedNodes({ report, timeline }: StudyRun): string[] {
  const rolling = report.faults.find(({ fault }) => fault === 'rolling-restart')
  // The replicas of a deployment are alike, so those that it has reached stand for the others.
  if (!rolling || report.expectations.some(({ metric }) => metric === 'shutdown.killed')) return []
  const wasDown = (node: string): boolean =>
    timeline.nodes.some(({ id, spans }) => id === node && spans.some(({ state }) => state === 'down'))
  return rolling.targets.filter((node) => !wasDown(node))
}

export interface Count {
  finding: FindingKind
  /** the runs that showed it; the first is the best one to quote */
  seen: StudyRun[]
  /** the number of runs that could have */
  of: number
}

/** Returns the findings of any run, the worst first. One that always follows from a worse one is left out. */
export function countsOf(runs: readonly StudyRun[]): Count[] {
  return FINDINGS.flatMap((finding) => {
    const own = freshFirst(runs.filter((run) => missedFor(run, finding).length > 0))
    const seen = [...own, ...runs.filter((run) => !own.includes(run) && shows(run, finding))]
    return own.length === 0 ? [] : { finding, seen, of: runs.filter((run) => shows(run, finding) !== null).length }
  })
}

/** A single request that fails at a stop may have met the end of an idle connection. */
const DROPPED_MIN = 2

/**
 * Whether a missed expectation stands for an event in the records: a process has exited or had to be killed, or its stop
 * has cut off requests. Neither chance nor an earlier fault explains that away.
 */
export const isOnRecord = ({ metric, observed }: ExpectationResult): boolean =>
  ['exits', 'exits.final', 'shutdown.killed'].includes(metric) ||
  (metric === 'shutdown.dropped' && Number(observed) >= DROPPED_MIN)

const hasRecord = ({ seen, finding }: Count): boolean => seen.some((run) => missedFor(run, finding).some(isOnRecord))

/** Whether no fresh system has shown the finding, so that an earlier fault may be its cause. */
export const isOnlyWarm = (count: Count): boolean => !count.seen.some(isFresh) && !hasRecord(count)

export const missedMetrics = (run: StudyRun): string[] =>
  FINDINGS.flatMap((finding) => allMissed(run, finding)).map(({ metric }) => metric)

/** The run of an experiment at which a group has pointed. What the group has missed has been seen once before. */
export type FollowingRun = StudyRun & { missedByGroup?: readonly string[] }

/**
 * Whether the finding has come again. Only then does its absence say something about a remedy. Runs that have missed
 * different limits, such as one on retries and one on waits, don't bear each other out.
 */
export function isRepeated({ seen, finding }: Count): boolean {
  const metricsOf = (run: StudyRun): string[] => allMissed(run, finding).map(({ metric }) => metric)
  const hasComeAgain = (metric: string, { missedByGroup = [] }: FollowingRun): boolean =>
    missedByGroup.includes(metric) || seen.filter((run) => metricsOf(run).includes(metric)).length >= CONFIRMATIONS
  return seen.filter(isFresh).some((run) => metricsOf(run).some((metric) => hasComeAgain(metric, run)))
}

/** One run is enough for what the records show, and one on a fresh system for a proof, such as a lost write. */
export const isConfirmed = (count: Count): boolean =>
  isRepeated(count) ||
  hasRecord(count) ||
  count.seen.some((run) => isFresh(run) && missedFor(run, count.finding).some(isProof))

/** Whether a run shows that there is no finding of any kind. */
export const isClean = (run: StudyRun): boolean => FINDINGS.every((finding) => shows(run, finding) === false)

/** Whether the run was valid, but no request has met its fault. */
export const isUnexercised = ({ report }: StudyRun): boolean =>
  !isDisturbed(report) && judgedFault(report)?.unexercised === true

/** Whether more than a single request of a name was bad during the fault, or it caused an outage. */
export function wasNoticed({ report }: StudyRun): boolean {
  const usual = report.impact?.find(({ fault }) => fault === null)
  const isHurt = ({ name, good, total }: RequestImpact): boolean =>
    total - good > strayLimit(total, usual?.requests.find((one) => one.name === name)?.availability ?? 1)
  return (judgedFault(report)?.onset_ms ?? null) !== null || duringFault(report).some(isHurt)
}

/** Says in one sentence why a run allows no conclusion: the first cause, not what has followed from it. */
export function doubtOf(run: StudyRun): Text {
  const { report } = run
  const { rows: say } = message.checkups
  const { asSentences } = message.results.outcome
  if (!report.valid) return asSentences(report.invalid.slice(0, 1))
  if (report.end !== 'COMPLETED' || report.warm_up?.end === 'bad') return reasonOf(report)
  const slow = report.expectations.filter((one) => isOnlySlow(one, report))
  if (slow.length > 0)
    return say.onlySlow(symptomNames(slow), 1 - Math.min(...slow.map(({ observed }) => Number(observed))))
  const fault = judgedFault(report)
  if (fault?.unexercised)
    return asSentences([message.exercise.ofFault(message.opening.expectations.theFault, fault.not_shown!)])
  if (fault?.not_shown !== undefined) return say.notShown(fault.not_shown)
  if (fault?.good_before !== undefined) return say.badBefore(fault.good_before)
  const missed = missedNodes(run)
  if (missed.length > 0) return say.notReached(missed)
  const open = report.expectations.find((one) => one.held === null && !isOpenImplied(one, report))
  const check = open && checkOf(open, report)
  if (check) return message.grammar.labelled(check.name, check.summary)
  return open ? say.noValue(expectationName(open, report.faults)) : reasonOf(report)
}
