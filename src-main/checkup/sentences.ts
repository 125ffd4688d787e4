/** Says what users would notice in an experiment. Every figure in it is one of a single run. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import { realEndSentences } from '@shared/result/words/real-ends'
import { waitClause } from '@shared/result/words/waits'
import { isAboutTwice } from '@shared/run/figures/declared-checks'
import { keptWorking } from '@shared/run/figures/impact'
import { endsOf } from '@shared/vocabulary/links'
import { isWrongAnswer } from '@shared/run/figures/wrong-answer'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { StudyRun } from '@shared/run/studies/study'
import type { FindingKind } from '@shared/vocabulary/checkup'
import { usualCalls } from './experiments/call-limits'
import { type CheckedMetric, checkOf } from './experiments/metrics'
import type { Basis, Experiment } from './experiments/experiment'
import { isIdleGap, isOpenImplied, missedFor, wasNoticed } from './findings'
import { lifeCycleSentence } from './life-cycle-sentences'
import { duringFault, judgedFault, judgedPeriod } from './judged'

const say = message.checkups.noticed
const ofLinks = message.linkExperiments

type Context = Pick<Basis, 'plan' | 'control'>

/** @param run one that shows the finding */
export function noticedIn(run: StudyRun, finding: FindingKind, basis: Context): Message {
  return message.grammar.sentences([
    noticedFor(missedFor(run, finding), run.report, basis),
    ...(finding === 'outage' || finding === 'no-recovery' ? refusedAfterwards(run.report, basis) : []),
  ])
}

/** Says the same for some of the expectations that a run has missed. */
export function noticedFor(missed: readonly ExpectationResult[], report: Report, basis: Context): Message {
  const byMetric = Map.groupBy(missed, ({ metric }) => metric)
  return message.grammar.sentences([...byMetric.values()].map((alike) => sentenceOf(alike, report, basis)))
}

/** @param alike missed expectations with the same metric */
function sentenceOf(alike: ExpectationResult[], report: Report, basis: Context): Message {
  const requests = alike.flatMap(({ op }) => op ?? [])
  const values = alike.map(numberOf)
  const fault = judgedFault(report)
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
      const [leastMs, ms] = [Math.min(...values), Math.max(...values)]
      if ((fault!.onset_ms ?? 0) >= (fault!.undone_ms ?? Infinity)) return say.outageAfter(requests, leastMs)
      const working = unaffected(report).filter((name) => !requests.includes(name))
      return say.outageOf(requests, leastMs, leastMs < ALIKE_SHARE * ms ? ms : null, beyondFaultMs(report, ms), working)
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
    case 'failures':
    case 'exits':
    case 'exits.final':
    case 'shutdown.dropped':
    case 'shutdown.killed':
    case 'startup.errors':
    case 'startup.time':
    case 'workers.resumed':
    case 'feeds.resumed':
      return lifeCycleSentence(alike[0]!, report, basis)
    case 'calls': {
      const usual = new Map(usualCalls(basis))
      const factors = alike.map((one) => ({ link: one.link!, factor: numberOf(one) / usual.get(one.link!)! }))
      const [{ link, factor }] = factors.toSorted((a, b) => b.factor - a.factor) as [(typeof factors)[number]]
      return say.storm(link, Math.floor(factor))
    }
    case 'connections':
      return forEachLink(alike, (link, each) => ofLinks.reconnects(link, Math.floor(each)))
    case 'early_retries':
      return forEachLink(alike, ofLinks.earlyRetries)
    case 'abandoned_calls':
      return forEachLink(alike, (link, calls) => ofLinks.abandoned(link, endsOf(link)[0], calls))
  }
}

const forEachLink = (alike: ExpectationResult[], sentence: (link: string, value: number) => Message): Message =>
  message.grammar.sentences(alike.map((one) => sentence(one.link!, numberOf(one))))

function ofCheck(expectation: ExpectationResult, report: Report): Message {
  const { name, summary } = checkOf(expectation, report)!
  return message.grammar.labelled(name, summary)
}

/** @param run one without a finding */
export function noticedWithout(run: StudyRun, experiment: Experiment, basis: Context): Message {
  const { demand, onlyReplica, singlePoints = [] } = experiment
  const { report } = run
  const { onsets_ms: onsets = [] } = report
  const fault = judgedFault(report)
  if (!fault) return say.works(report.requests!.total, report.availability!.requests!)
  const sentence = ((): Message => {
    if (!wasNoticed(run)) return report.availability!.requests === 1 ? say.nothing : say.almostNothing
    const hurt = affected(report)
    if (hurt.length > 0 && (demand.kind === 'dependency' || fault.onset_ms === null))
      return say.during(hurt, unaffected(report))
    const restoredMs = fault.restored_ms!
    if (demand.kind === 'recovery')
      return message.grammar.sentences([
        ...(hurt.length > 0 ? [say.during(hurt, unaffected(report))] : []),
        ...(restoredMs > fault.undone_ms! ? [ofLinks.recovered(restoredMs - fault.undone_ms!)] : []),
      ])
    if (demand.kind === 'return' && restoredMs >= fault.undone_ms!)
      return say.away(restoredMs - fault.onset_ms!, restoredMs - fault.undone_ms!)
    const isOneOutage = demand.kind !== 'rolling' && restoredMs < fault.undone_ms! && onsets.length <= 1
    if (isOneOutage) return say.back(restoredMs - fault.onset_ms!)
    const outageMs = longestOutageMs(report)
    if (outageMs > 0) return say.gaps(outageMs)
    const back = say.back(restoredMs - fault.onset_ms!)
    if (hurt.length === 0) return back
    return message.grammar.sentences([
      say.during(hurt, unaffected(report)),
      ...(restoredMs > fault.undone_ms! ? [back] : []),
    ])
  })()
  const isGone = demand.kind === 'return' ? wasNoticed(run) : affected(report).some(([, bad]) => bad > 0.5)
  return message.grammar.sentences([
    ...(onlyReplica !== undefined && isGone ? [say.singlePoint(onlyReplica)] : []),
    ...(wasNoticed(run) ? singlePoints.map((service) => say.singlePoint(service)) : []),
    sentence,
    ...(demand.kind === 'dependency' ? slowerIn(report, demand.service) : []),
    ...refusedAfterwards(report, basis),
    ...report.expectations.filter((one) => isOpenImplied(one, report)).map((one) => ofCheck(one, report)),
    ...(fault.fault === 'power-cut' ? limitsOfPowerCut(report, basis) : []),
  ])
}

/** A busy computer delays requests by less. */
const [SLOWER_TIMES, SLOWER_MS] = [3, 50]

/** Tells of requests that stayed good but took much longer, as when a fallback waits for a timeout each time. */
function slowerIn(report: Report, service: string): Message[] {
  const before = report.impact?.find(({ fault }) => fault === null)?.requests ?? []
  const slower = duringFault(report).flatMap(({ name, availability, response_ms: times }) => {
    const [ms, usualMs] = [times.p50 ?? 0, before.find((one) => one.name === name)?.response_ms.p50 ?? Infinity]
    const isSlower = availability === 1 && ms >= Math.max(SLOWER_TIMES * usualMs, usualMs + SLOWER_MS)
    return isSlower ? [{ name, ms, usualMs }] : []
  })
  const [slowest] = slower.toSorted((a, b) => b.ms - a.ms)
  if (slowest === undefined) return []
  const clauses = (report.links ?? []).flatMap((link) => {
    const period = endsOf(link.link)[1] === service ? judgedPeriod(report, link.periods) : undefined
    return (period?.timeout && waitClause(link, period)) ?? []
  })
  return [
    say.slower(slowest.name, slowest.ms, slowest.usualMs),
    ...clauses.map((clause) => message.weaknesses.seen.sentence(clause)),
  ]
}

/** Says what a power cut without a finding doesn't show. */
function limitsOfPowerCut(report: Report, { plan }: Context): Message[] {
  const { expectations } = report
  if (judgedFault(report)!.dropped_bytes === 0) return [message.powerCut.plainCrash(1)]
  const isChecked = expectations.some((one) => one.held && one.check && !isAboutTwice(checkOf(one, report)!))
  if (!has(plan, 'register')) return [isChecked ? say.checksHeld : say.lossNotChecked]
  return expectations.some(({ metric }) => metric === 'lost_writes') ? [say.noLossSeen] : []
}

/**
 * Tells of answers such as 404 and 401 that came only after the fault, and never without one. They show that a service
 * has forgotten something. The report has only the commonest error of each period, so their number is a lower bound.
 */
export function refusedAfterwards({ by_request: all = [], impact = [] }: Report, { control }: Context): Message[] {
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

const limitsOutage = ({ metric }: ExpectationResult): boolean => metric === 'unavailability.longest'

function longestOutageMs(report: Report): number {
  const outages = report.expectations.filter((one) => limitsOutage(one) && !isIdleGap(one, report))
  return Math.max(0, ...outages.map(numberOf))
}

/** Outages of several requests that differ less are told as one. */
const ALIKE_SHARE = 0.8

/**
 * Returns how long an outage of this length went on after the fault, even if it began with the first failure: 0 = it
 * ended with the fault; null = it may have ended earlier.
 */
function beyondFaultMs(report: Report, ms: number): number | null {
  const { onset_ms, restored_ms, undone_ms, fault: kind } = judgedFault(report)!
  if (kind === 'rolling-restart' || onset_ms === null || undone_ms === null) return null
  if (Math.min(onset_ms + ms + HEALING_MS, restored_ms ?? Infinity) < undone_ms - HEALING_MS) return null
  const beyondMs = Math.min(onset_ms + ms, restored_ms ?? Infinity) - undone_ms
  return beyondMs > 2 * HEALING_MS ? beyondMs : 0
}

/** Requests that were due this shortly before the start or the end of a fault can still get a good answer. */
const HEALING_MS = 500

const unaffected = (report: Report): string[] =>
  duringFault(report).flatMap((one) => (keptWorking(one) ? one.name : []))

/** Returns the requests with bad answers, and the ratio of those. */
const affected = (report: Report): [string, number][] =>
  duringFault(report)
    .filter(({ good, total }) => good < total)
    .map(({ name, good, total }) => [name, 1 - good / total])
