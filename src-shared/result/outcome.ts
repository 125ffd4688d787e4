/**
 * Summarizes a run in one word, one sentence and three figures. Window, terminal, reports and the list of runs use the
 * same ones.
 */
import { texts, words } from '../languages'
import { message } from '../languages/message'
import type { Message, Text } from '../languages/text'
import { translated } from '../languages/translated'
import { type Metric, metrics } from '../plan/expectations/metrics'
import { faultKinds } from '../plan/faults'
import { PLAYGROUND_TITLE } from '../plan/templates/playground'
import { tellWithBlindSpots } from '../run/blind-spots'
import type { Effects } from '../call-by-call/effects'
import { GOOD_ANSWER, type SloResult } from '../run/figures/slo'
import { hasViolation } from '../run/evidence'
import {
  type ExpectationResult,
  type FaultResult,
  hadLoad,
  type LoadReport,
  type Report,
  type RunEnd,
  type RunSummary,
  type Verdict,
} from '../run/report'
import { type Figure, type Tone, toneSigns } from './document'
import { faultName } from './words/fault-name'
import { searchFigures } from './sections/call-by-call'
import { count, duration, factor, rate } from './words/numbers'
import { observedTime, responseFigure } from './words/times'
import { endOfWarmUp, loweredLoad } from './words/warm-up'

const say = words.outcome
/** The reasons for a verdict are stored, so they are messages. */
const tell = message.results.outcome

export type Headline = 'INVALID' | 'HELD' | 'NOT HELD' | 'INCONCLUSIVE' | 'CANCELED' | 'PLAYGROUND'

export const headlineSigns: Record<Headline, string> = {
  INVALID: toneSigns.invalid,
  HELD: toneSigns.good,
  'NOT HELD': toneSigns.bad,
  INCONCLUSIVE: toneSigns.open,
  CANCELED: '–',
  PLAYGROUND: '○',
}
export const headlineTones: Record<Headline, Tone> = {
  INVALID: 'invalid',
  HELD: 'good',
  'NOT HELD': 'bad',
  INCONCLUSIVE: 'open',
  CANCELED: 'open',
  PLAYGROUND: 'open',
}

/** What the headline of a run depends on, as reports and lists have it. */
export interface Judged {
  verdict: Verdict
  valid: boolean | null
  end?: RunEnd | 'RUNNING'
  stopped_by?: Text | null
  /** of the plan; a report has it in `plan` */
  title?: string
  plan?: { title: string }
  /** only a repeat has it */
  repeat?: unknown
}

/** Returns the verdict, or why a run has none that says something about the cluster. */
export function headlineOf({ verdict, valid, end, stopped_by, repeat, plan, title = plan?.title }: Judged): Headline {
  // The verdict of a repeat already leaves out what a disturbance can cause.
  if (valid === false && !(repeat !== undefined && verdict === 'NOT_HELD')) return 'INVALID'
  if (isPlayground(title) && verdict === 'INCONCLUSIVE') return 'PLAYGROUND'
  if (end === 'CANCELED' && stopped_by === 'person') return 'CANCELED'
  return verdict === 'NOT_HELD' ? 'NOT HELD' : verdict
}

/** Windows and lists show its title in their language. */
export const isPlayground = (title: string | undefined): boolean =>
  title === PLAYGROUND_TITLE || title === translated(PLAYGROUND_TITLE)

/** Returns the `summary` in `report.json`, which is also the first line on the terminal. */
export const summaryOf = (report: Report): Message =>
  tell.summary(message.results.headlines[headlineOf(report)], reasonOf(report))

/** Returns the reason for the verdict, and the objectives that were missed although no expectation says so. */
export function reasonOf(report: Report): Message {
  if (report.valid) {
    const news = [decisionOf(report), ...missedObjectives(report), ...remarksOn(report)]
    return tellWithBlindSpots(report, news, report.verdict === 'HELD')
  }
  const violations = report.expectations.filter((one) => hasViolation([one])).map((one) => missedText(one, report))
  return message.grammar.sentences([
    tell.asSentences(report.invalid),
    ...(violations.length > 0 ? [tell.despiteDisturbance(violations)] : []),
  ])
}

/** Returns what limits every statement about a valid run. */
export const remarksOn = (report: Report): Message[] => [...loweredLoad(report.warm_up), ...uncheckedSettings(report)]

const uncheckedSettings = ({ unchecked_settings: settings }: Report): Message[] =>
  settings
    ? [message.journals.settingsUnchecked(Object.entries(settings).map(([name, value]) => `${name}: ${value}`))]
    : []

/** Returns the objectives that a person has set. That of a check-up only says what a good answer is. */
export const objectivesOf = ({ slos = [], expectations }: Report): SloResult[] =>
  slos.filter(({ name }) => name !== GOOD_ANSWER || expectations.some(({ slo }) => slo === name))

/** Returns a sentence for each missed objective that decides nothing, because the plan doesn't expect it to be met. */
export function missedObjectives(report: Report): Message[] {
  const isExpected = (name: string): boolean => report.expectations.some(({ slo }) => slo === name)
  const missed = isPlayground(report.plan.title)
    ? []
    : objectivesOf(report).filter(({ name, met }) => met === false && !isExpected(name))
  return missed.map(({ name, achieved, objective, budget_used: used }) =>
    tell.missedObjective(name, achieved!, objective, used === null ? null : Math.round(used * 100)),
  )
}

function decisionOf(report: Report): Message {
  const { verdict, expectations, faults, end, stopped_by } = report
  const met = expectations.filter(({ held }) => held === true).length
  const all = expectations.length
  switch (verdict) {
    case 'HELD':
      return report.effects?.findings.length === 0 ? withoutFinding(report.effects) : tell.allMet(all)
    case 'NOT_HELD': {
      const [first, ...others] = report.effects?.findings ?? []
      if (first && others.length > 0) return message.callReport.verdict.several(others.length + 1)
      if (first) return message.callReport.verdict.one(first.headline, first.condition)
      const missed = expectations.filter(({ held }) => held === false).map((one) => missedText(one, report))
      const isLong = missed.length > 2 * NAMED_MAX
      return isLong ? tell.missedMany(all, missed.length, missed.slice(0, NAMED_MAX)) : tell.missed(all, missed)
    }
    case 'INCONCLUSIVE': {
      if (hasEndedInWarmUp(report)) return endOfWarmUp(report.warm_up!)
      if (all === 0) return headlineOf(report) === 'PLAYGROUND' ? tell.playground : tell.noExpectations
      const open = expectations.filter(({ held, unexercised }) => held === null && !unexercised).map(expectationName)
      const ended =
        end === 'ERRORED' && stopped_by ? message.grammar.noted(tell.endedEarly, stopped_by) : tell.endedEarly
      const why = [
        ...(open.length > 0 ? [tell.noValue(open)] : []),
        ...(report.effects?.inconclusive ? [report.effects.inconclusive] : []),
        ...withoutEffect(faults),
        ...alreadyBad(faults),
        ...(end === 'COMPLETED' ? [] : [ended]),
      ]
      return tell.inconclusive(met, all, why)
    }
  }
}

function withoutFinding({ faults_hit, intended, requests }: Effects): Message {
  const sawSomething = intended.length > 0 || requests.some(({ faults }) => faults.unconfirmed > 0)
  return message.callReport.verdict[sawSomething ? 'noneCounted' : 'none'](faults_hit)
}

/** A playground goes on, because a person ends it. */
const hasEndedInWarmUp = ({ warm_up, plan }: Report): boolean => warm_up?.end === 'bad' && !isPlayground(plan.title)

function missedText(one: ExpectationResult, report: Report): Message {
  const sentence = one.on_failure ? tell.missedByFailures : tell.missedOne
  return sentence(expectationName(one), observedValue(one, report), one.expected)
}

/** Returns the reasons why a run is invalid, as sentences. */
export const invalidText = ({ invalid }: Pick<RunSummary, 'invalid'>): string => translated(tell.asSentences(invalid))

/** Many faults often have the same reason, so only a few are listed. */
const NAMED_MAX = 3
/** An answer after this time is worth a word, even if the plan has no time limit. */
export const SLOW_MS = 1_000

export function withoutEffect(faults: readonly FaultResult[]): Message[] {
  const found = faults.filter(({ not_shown }) => not_shown !== undefined)
  const named = found
    .slice(0, NAMED_MAX)
    .map(({ id, fault, not_shown, unexercised }) =>
      (unexercised ? message.exercise.ofFault : tell.noEffect)(faultName(id, fault), not_shown!),
    )
  return found.length <= NAMED_MAX ? named : [...named, tell.noEffectEither(found.length - NAMED_MAX)]
}

function alreadyBad(faults: readonly FaultResult[]): Message[] {
  return faults
    .flatMap(({ id, good_before: good }) => (good === undefined ? [] : [tell.badBefore(id, good)]))
    .slice(0, NAMED_MAX)
}

type Expected = Omit<ExpectationResult, 'expected' | 'observed' | 'held'>

/** Returns the name of an expectation, e.g. `recovery of crash-1`. */
export function expectationName(expectation: Expected): Message {
  const { metric, fault, during, link, op } = expectation
  if (expectation.check !== undefined) return tell.named(metric, [message.grammar.verbatim(expectation.check)])
  const time = fault === undefined ? [] : [during === 'fault' ? tell.about.during(fault) : tell.about.fault(fault)]
  const about = (...keys: ('phase' | 'op' | 'group' | 'slo')[]): Message[] =>
    keys.flatMap((key) => (expectation[key] ? [tell.about[key](expectation[key])] : []))
  if (link === undefined) return tell.named(metric, [...time, ...about('phase', 'op', 'group', 'slo')])
  return tell.named(metric, [
    tell.about.link(link),
    tell.about.per(op ?? tell.about.request),
    ...time,
    ...about('phase'),
  ])
}

export const expectationLabel = (expectation: Expected): string => translated(expectationName(expectation))

/** Whether a fault is this entry of the timeline, or one of its repetitions. */
export const isOfEntry = (id: string, entry: string): boolean => id === entry || id.startsWith(`${entry}.`)

/** Formats the observed value in its unit. For latencies and response times it adds the share of failures. */
export function observedValue(expectation: ExpectationResult, report: Pick<Report, 'goodput' | 'faults'>): Text {
  const { metric, fault, observed, held } = expectation
  const own = report.faults.filter(({ id }) => fault === undefined || isOfEntry(id, fault))
  if (observed === null) {
    const unit = metrics[metric as Metric]?.unit
    const format = unit === 'count' ? count : unit === 'duration' ? message.numbers.duration : factor
    if (expectation.at_least !== undefined) return tell.atLeast(format(expectation.at_least))
    if (metric === 'caught_up') return held === false ? tell.notCaughtUp : tell.notMeasured
    const longest = metric.startsWith('recovery') ? longestRecovery({ ...report, faults: own }) : null
    if (longest?.kind !== 'not restored') return tell.notMeasured
    return metric === 'recovery' ? lowerBound(longest) : tell.notRestored
  }
  if (typeof observed === 'string') return observed
  if (expectation.early_ms !== undefined) return tell.backEarly(message.numbers.duration(expectation.early_ms))
  // Over several runs, 0 may mean that service was back before the fault ended.
  if (metric === 'recovery.from_heal' && observed === 0 && own.length === 0) return message.numbers.duration(0)
  if (metric.startsWith('recovery')) return recoveryTime(observed, report)
  switch (metrics[metric as Metric]?.unit) {
    case 'ratio':
      return message.numbers.share(observed)
    case 'rate':
      return rate(observed)
    case 'count':
    case 'factor':
      return Number.isInteger(observed) ? count(observed) : factor(observed)
    default:
      return observedTime(observed, expectation)
  }
}

export const observedText = (expectation: ExpectationResult, report: Pick<Report, 'goodput' | 'faults'>): string =>
  translated(observedValue(expectation, report))

/** How service recovered from a fault. `ms` counts from the fault's effect, or from `sinceMs`. */
export type Recovery =
  /** the fault never took effect, or too little was observed to show an impact */
  | { kind: 'not measured' }
  /** no outage began. Single requests may have failed all the same */
  | { kind: 'no impact' }
  /**
   * `atLeastMs`: service was back by then, but not for long enough until the observation ended; null = requests failed
   * until its end
   */
  | { kind: 'not restored'; observedMs: number | null; atLeastMs: number | null }
  | { kind: 'restored'; ms: number }

export function recoveryOf(
  { effective_ms, onset_ms, restored_ms, censored_at_ms, restored_not_before_ms: earliestMs, unexercised }: FaultResult,
  sinceMs = effective_ms,
): Recovery {
  if (effective_ms === null || sinceMs === null) return { kind: 'not measured' }
  if (onset_ms === null) return { kind: censored_at_ms == null && !unexercised ? 'no impact' : 'not measured' }
  if (restored_ms !== null) return { kind: 'restored', ms: Math.max(0, restored_ms - sinceMs) }
  if (censored_at_ms == null) return { kind: 'not restored', observedMs: null, atLeastMs: null }
  const isBack = earliestMs !== undefined && earliestMs < censored_at_ms
  return {
    kind: 'not restored',
    observedMs: Math.max(0, censored_at_ms - sinceMs),
    atLeastMs: isBack ? Math.max(0, earliestMs - sinceMs) : null,
  }
}

/** Formats the time of a recovery that was not confirmed. */
export const atLeastText = (recovery: { atLeastMs: number | null }): string => translated(lowerBound(recovery))

export const lowerBound = ({ atLeastMs }: { atLeastMs: number | null }): Message =>
  atLeastMs === null ? tell.notRestored : tell.atLeast(message.numbers.duration(atLeastMs))

/** Formats a recovery time; 0 = there was no outage. */
const recoveryTime = (ms: number, report: Pick<Report, 'goodput'>): Message =>
  ms === 0 ? tell.noImpact : message.numbers.duration(atPrecision(ms, report))

export const recoveryText = (ms: number, report: Pick<Report, 'goodput'>): string =>
  translated(recoveryTime(ms, report))

/**
 * Rounds a recovery time up to its precision: the power of ten in ms that is closest below the interval between
 * requests. Nothing is known about the time between two requests.
 */
export function atPrecision(ms: number, { goodput }: Pick<Report, 'goodput'>): number {
  const perS = goodput?.asked_per_s ?? 0
  const stepMs = perS > 0 ? Math.max(1, 10 ** Math.floor(Math.log10(1_000 / perS) + 1e-9)) : 1
  return Math.ceil(Number((ms / stepMs).toFixed(6))) * stepMs
}

/** Returns availability, P99 response time and recovery. A run that went call by call has the figures of its search. */
export function keyFigures(report: Report): Figure[] {
  if (!hadLoad(report)) return report.effects ? searchFigures(report.effects) : []
  const { requests, availability } = report
  const good = report.slos?.[0]?.good ?? requests.ok
  return [
    {
      name: say.availability,
      quantity: 'share',
      value: availability.requests,
      note: say.goodRequests(count(good), count(requests.total)),
    },
    responseFigure(report),
    { name: say.recovery, quantity: 'duration', ...recoveryFigure(report) },
  ]
}

/**
 * When a recovery begins in the headline: with the end of a load fault, because too much load is no time of recovery,
 * else with the effect.
 */
function startOf({ fault, effective_ms, undone_ms }: FaultResult): number | null {
  const isLoad = faultKinds.some(({ kind, family }) => kind === fault && family === 'traffic')
  return isLoad ? (undone_ms ?? effective_ms) : effective_ms
}

/** Returns the longest recovery as lists and headlines show it. */
export const headlineRecovery = (report: Pick<Report, 'faults' | 'goodput'>): ReturnType<typeof longestRecovery> =>
  longestRecovery(report, startOf)

/**
 * Returns the fault with the longest recovery, confirmed or not; null = the plan has no faults. Times have the
 * precision of the run.
 */
function longestRecovery(
  report: Pick<Report, 'faults' | 'goodput'>,
  since = (fault: FaultResult) => fault.effective_ms,
): (Recovery & { id: string }) | null {
  const all = report.faults.map((fault) => ({
    id: fault.id,
    ...withPrecision(recoveryOf(fault, since(fault)), report),
  }))
  const lengthOf = (one: Recovery): number =>
    one.kind === 'restored'
      ? one.ms
      : one.kind === 'not restored'
        ? (one.atLeastMs ?? Infinity)
        : one.kind === 'no impact'
          ? -1
          : -2
  return all.toSorted((a, b) => (lengthOf(a) === lengthOf(b) ? 0 : lengthOf(b) - lengthOf(a)))[0] ?? null
}

function withPrecision(recovery: Recovery, report: Pick<Report, 'goodput'>): Recovery {
  if (recovery.kind === 'restored') return { ...recovery, ms: atPrecision(recovery.ms, report) }
  return recovery.kind === 'not restored' && recovery.atLeastMs !== null
    ? { ...recovery, atLeastMs: atPrecision(recovery.atLeastMs, report) }
    : recovery
}

function isFromEnd(id: string, { faults }: Report): boolean {
  const fault = faults.find((one) => one.id === id)!
  return startOf(fault) !== fault.effective_ms
}

function noImpactNote({ requests, slos, response_ms: times }: LoadReport): string {
  const bad = requests.total - (slos?.[0]?.good ?? requests.ok)
  if (bad > 0) return say.scattered(bad)
  const slowestMs = times?.ok.max ?? 0
  return slowestMs >= SLOW_MS ? say.slow(duration(slowestMs)) : say.continued
}

function recoveryFigure(report: LoadReport): Pick<Figure, 'value' | 'note'> {
  const longest = headlineRecovery(report)
  switch (longest?.kind) {
    case undefined:
      return { value: null, note: say.noFaults }
    case 'not restored':
      return {
        value: atLeastText(longest),
        note: longest.observedMs === null ? longest.id : say.observedFor(longest.id, duration(longest.observedMs)),
      }
    case 'restored': {
      const from = isFromEnd(longest.id, report) ? say.fromEnd(longest.id) : say.fromEffect(longest.id)
      const strays = report.faults.find(({ id }) => id === longest.id)!.stray_failures
      return { value: longest.ms, note: strays ? texts.grammar.separate([from, say.strays(strays.requests)]) : from }
    }
    case 'no impact':
      return { value: say.noImpact, note: noImpactNote(report) }
    case 'not measured':
      if (report.faults.some(({ unexercised }) => unexercised))
        return { value: say.notMeasured, note: texts.exercise.state }
      if (report.faults.some(({ good_before }) => good_before !== undefined))
        return { value: say.notMeasured, note: say.badBeforeFault }
      return {
        value: say.notMeasured,
        note: report.faults.some(({ effective_ms }) => effective_ms !== null)
          ? say.impactUnclear
          : say.noFaultEffective,
      }
  }
}
