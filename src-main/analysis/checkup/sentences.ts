/** Says what users would notice in an experiment. Every figure in it is one of a single run. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import { realEndSentences } from '@shared/result/words/real-ends'
import { isAboutTwice } from '@shared/run/figures/declared-checks'
import { isWrongAnswer } from '@shared/run/figures/wrong-answer'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { FindingKind } from '@shared/run/studies/checkup'
import type { StudyRun } from '@shared/run/studies/study'
import type { Experiment } from './battery'
import { duringFault, isIdleGap, isOpenImplied, missedFor, wasNoticed } from './findings'
import { type Basis, type CheckedMetric, checkOf, usualCalls } from './plans'

const say = message.checkups.noticed

type Context = Pick<Basis, 'plan' | 'control'>

/**
 * @param run one that shows the finding
 * @param longRun the same fault, long enough for hanging requests to end by themselves
 */
export function noticedIn(
  run: StudyRun,
  finding: FindingKind,
  { onlyReplica }: Experiment,
  basis: Context,
  longRun?: StudyRun,
): Message {
  const byMetric = Map.groupBy(missedFor(run, finding), ({ metric }) => metric)
  const hasEnds = longRun && duringFault(longRun.report).some(({ real_ends }) => real_ends)
  const reportFor = (metric: string): Report => (metric === 'response.p90' && hasEnds ? longRun : run).report
  return message.grammar.sentences([
    ...[...byMetric].map(([metric, alike]) => sentenceOf(alike, reportFor(metric), basis)),
    ...(finding === 'outage' && onlyReplica !== undefined ? [say.singlePoint(onlyReplica)] : []),
    ...(finding === 'outage' || finding === 'no-recovery' ? refusedAfterwards(run.report, basis) : []),
  ])
}

/** @param alike missed expectations with the same metric */
function sentenceOf(alike: ExpectationResult[], report: Report, basis: Context): Message {
  const requests = alike.flatMap(({ op }) => op ?? [])
  const values = alike.map(numberOf)
  const [fault] = report.faults
  switch (alike[0]!.metric as CheckedMetric) {
    case 'lost_writes':
      return say.lost(values[0]!, report.groups![0]!.requests.ok === report.groups![0]!.requests.total)
    case 'check':
      return message.grammar.sentences(alike.map((one) => ofCheck(one, report)))
    case 'linearizable':
      return say.stale
    case 'recovery.from_heal': {
      const untilMs = fault!.restored_ms ?? fault!.restored_not_before_ms!
      return (fault!.restored_ms === null ? say.notBack : say.backLate)(untilMs - fault!.undone_ms!)
    }
    case 'wrong_answers': {
      const errors = (report.by_request ?? [])
        .filter(({ name }) => requests.includes(name))
        .flatMap((one) => one.errors)
      const total = values.reduce((sum, value) => sum + value, 0)
      return say.wrong(requests, total, errors.find(isWrongAnswer)?.error ?? null)
    }
    case 'unavailability.longest': {
      const ms = Math.min(...values)
      if ((fault!.onset_ms ?? 0) >= (fault!.undone_ms ?? Infinity)) return say.outageAfter(requests, ms)
      const working = unaffected(report).filter((name) => !requests.includes(name))
      return say.outage(requests, ms, lastsUntilHealed(report, ms), working)
    }
    case 'availability.slices':
      return say.badSeconds(requests, 1 - Math.max(...values))
    case 'availability':
      return say.partly(requests, 1 - Math.max(...values))
    case 'response.p90': {
      const hanging = duringFault(report).filter(({ name }) => requests.includes(name))
      const others = requests.filter((name) => !hanging.some((one) => one.name === name && one.real_ends))
      const rest = others.length > 0 ? [say.hangs(others, Math.min(...values))] : []
      return message.grammar.sentences([...realEndSentences(hanging), ...rest])
    }
    case 'calls': {
      const usual = new Map(usualCalls(basis))
      const factors = alike.map((one) => ({ link: one.link!, factor: numberOf(one) / usual.get(one.link!)! }))
      const [{ link, factor }] = factors.toSorted((a, b) => b.factor - a.factor) as [(typeof factors)[number]]
      return say.storm(link, Math.floor(factor))
    }
  }
}

function ofCheck(expectation: ExpectationResult, report: Report): Message {
  const { name, summary } = checkOf(expectation, report)!
  return message.grammar.labelled(name, summary)
}

/** @param run one without a finding */
export function noticedWithout(run: StudyRun, { demand, onlyReplica }: Experiment, basis: Context): Message {
  const { report } = run
  const {
    faults: [fault],
    onsets_ms: onsets = [],
  } = report
  if (!fault) return say.works(report.requests!.total, report.availability!.requests!)
  const sentence = ((): Message => {
    if (!wasNoticed(run)) return report.availability!.requests === 1 ? say.nothing : say.almostNothing
    const hurt = affected(report)
    if (hurt.length > 0 && (demand.kind === 'dependency' || fault.onset_ms === null))
      return say.during(hurt, unaffected(report))
    const restoredMs = fault.restored_ms!
    if (demand.kind === 'return' && restoredMs >= fault.undone_ms!)
      return say.away(restoredMs - fault.onset_ms!, restoredMs - fault.undone_ms!)
    const isOneOutage = demand.kind !== 'rolling' && restoredMs < fault.undone_ms! && onsets.length <= 1
    return isOneOutage ? say.back(restoredMs - fault.onset_ms!) : say.gaps(longestOutageMs(report))
  })()
  const isGone = demand.kind === 'return' ? wasNoticed(run) : affected(report).some(([, bad]) => bad > 0.5)
  return message.grammar.sentences([
    ...(onlyReplica !== undefined && isGone ? [say.singlePoint(onlyReplica)] : []),
    sentence,
    ...refusedAfterwards(report, basis),
    ...report.expectations.filter((one) => isOpenImplied(one, report)).map((one) => ofCheck(one, report)),
    ...(fault.fault === 'power-cut' ? limitsOfPowerCut(report, basis) : []),
  ])
}

/** Says what a power cut without a finding doesn't show. */
function limitsOfPowerCut(report: Report, { plan }: Context): Message[] {
  const {
    faults: [fault],
    expectations,
  } = report
  if (fault!.dropped_bytes === 0) return [message.powerCut.plainCrash(1)]
  const isChecked = expectations.some((one) => one.held && one.check && !isAboutTwice(checkOf(one, report)!))
  if (!has(plan, 'register')) return [isChecked ? say.checksHeld : say.lossNotChecked]
  return expectations.some(({ metric }) => metric === 'lost_writes') ? [say.noLossSeen] : []
}

/**
 * Tells of answers such as 404 and 401 that came only after the fault, and never without one. They show that a service
 * has forgotten something. The report has only the commonest error of each period, so their number is a lower bound.
 */
function refusedAfterwards({ by_request: all = [], impact = [] }: Report, { control }: Context): Message[] {
  return all.flatMap(({ name, errors }) => {
    const usual = control?.by_request?.find((one) => one.name === name)?.errors ?? []
    const found = errors.find(({ status = 0, error }) => isRefusal(status) && !usual.some((one) => one.error === error))
    if (found === undefined) return []
    const earlier = impact
      .flatMap(({ requests }) => requests.filter((one) => one.name === name))
      .map(({ total, good, error }) => total - good - (error && error.error !== found.error ? error.requests : 0))
    const later = earlier.reduce((rest, count) => rest - count, found.requests)
    return later > 0 ? say.refusedAfterwards(name, later, found.error, later < found.requests) : []
  })
}

const isRefusal = (status: number): boolean => status >= 400 && status < 500 && status !== 408 && status !== 429

const numberOf = ({ observed, at_least }: ExpectationResult): number => Number(observed ?? at_least)

function longestOutageMs(report: Report): number {
  const outages = report.expectations.filter(
    (one) => one.metric === 'unavailability.longest' && !isIdleGap(one, report),
  )
  return Math.max(0, ...outages.map(numberOf))
}

/** Whether an outage of this length reaches the end of the fault, even if it began with the first failure. */
function lastsUntilHealed({ faults: [fault] }: Report, ms: number): boolean {
  const { onset_ms, restored_ms, undone_ms, fault: kind } = fault!
  if (kind === 'rolling-restart' || onset_ms === null || undone_ms === null) return false
  return Math.min(onset_ms + ms + HEALING_MS, restored_ms ?? Infinity) >= undone_ms - HEALING_MS
}

/** Requests that were due this shortly before the start or the end of a fault can still get a good answer. */
const HEALING_MS = 500

const unaffected = (report: Report): string[] =>
  duringFault(report).flatMap(({ name, availability }) => (availability === 1 ? name : []))

/** Returns the requests with bad answers, and the ratio of those. */
const affected = (report: Report): [string, number][] =>
  duringFault(report)
    .filter(({ good, total }) => good < total)
    .map(({ name, good, total }) => [name, 1 - good / total])
