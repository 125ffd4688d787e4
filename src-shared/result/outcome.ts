/**
 * Summarizes a run in one word, one sentence and three figures. Window, terminal, reports and the list of runs use the
 * same ones.
 */
import { texts, words } from '../languages'
import { message } from '../languages/message'
import type { Message, Text } from '../languages/text'
import { translated } from '../languages/translated'
import { type Metric, metrics } from '../plan/expectations/metrics'
import { PLAYGROUND_TITLE } from '../plan/templates/playground'
import { tellWithBlindSpots, toneWithBlindSpots } from '../run/blind-spots'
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
  type Verdict,
} from '../run/report'
import type { RunSummary } from '../run/run-summary'
import { type Figure, type Tone, toneSigns } from './document'
import { countBad, findSlowestMs } from './facts/facts'
import { isOfEntry } from './facts/faults'
import { atPrecision, headlineRecovery, isFromEnd, longestRecovery } from './facts/recovery'
import { faultInSentence, faultInWords, faultTextInSentence, type NamedFault } from './words/fault-name'
import { searchFigures } from './sections/call-by-call'
import {
  conclusiveTimeouts,
  flaggedSoFar,
  flagsHeadline,
  hasOtherUnmet,
  measuredSentence,
  tallyFlags,
} from './timeouts/headline'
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

/** Returns how a result opens: with its headline, or with the count of its flags if it has measured timeouts. */
export function shownHeadline(report: Report): { text: Message; tone: Tone; sign: string } {
  const tally = tallyFlags(report)
  if (tally) return flagsHeadline(tally)
  const headline = headlineOf(report)
  const tone = toneWithBlindSpots(report, headlineTones[headline])
  return { text: message.results.headlines[headline], tone, sign: headlineSigns[headline] }
}

/** Returns the `summary` in `report.json`, which is also the first line on the terminal. */
export const summaryOf = (report: Report): Message => tell.summary(shownHeadline(report).text, reasonOf(report))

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
  const timeouts = conclusiveTimeouts(report)
  if (timeouts && !hasOtherUnmet(report)) return measuredSentence(timeouts)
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
      if (report.timeouts?.inconclusive) {
        const cause = end === 'ERRORED' && stopped_by ? [stopped_by] : []
        return message.grammar.sentences([...flaggedSoFar(report.timeouts), report.timeouts.inconclusive, ...cause])
      }
      const open = expectations.filter(({ held, unexercised }) => held === null && !unexercised)
      const ended =
        end === 'ERRORED' && stopped_by ? message.grammar.noted(tell.endedEarly, stopped_by) : tell.endedEarly
      const why = [
        ...(open.length > 0 ? [tell.noValue(open.map((one) => expectationName(one, faults)))] : []),
        ...(report.effects?.inconclusive ? [report.effects.inconclusive] : []),
        ...withoutEffect(faults),
        ...alreadyBad(faults),
        ...(end === 'COMPLETED' ? [] : [ended]),
      ]
      return tell.inconclusive(met, all, why)
    }
  }
}

/** The blind spots, which come before this sentence, have counted the questions. */
function withoutFinding({ faults_hit, intended, questions, requests }: Effects): Message {
  if (questions?.length) return message.openQuestions.noFinding(faults_hit)
  const sawSomething = intended.length > 0 || requests.some(({ faults }) => faults.unconfirmed > 0)
  return message.callReport.verdict[sawSomething ? 'noneCounted' : 'none'](faults_hit)
}

/** A playground goes on, because a person ends it. */
const hasEndedInWarmUp = ({ warm_up, plan }: Report): boolean => warm_up?.end === 'bad' && !isPlayground(plan.title)

function missedText(one: ExpectationResult, report: Report): Message {
  const sentence = one.on_failure ? tell.missedByFailures : tell.missedOne
  return sentence(expectationName(one, report.faults), observedValue(one, report), one.expected)
}

/** Returns the reasons why a run is invalid, as sentences. */
export const invalidText = ({ invalid }: Pick<RunSummary, 'invalid'>): string => translated(tell.asSentences(invalid))

/** Many faults often have the same reason, so only a few are listed. */
const NAMED_MAX = 3

export function withoutEffect(faults: readonly FaultResult[]): Message[] {
  const found = faults.filter(({ not_shown }) => not_shown !== undefined)
  const named = found
    .slice(0, NAMED_MAX)
    .map(({ id, not_shown, unexercised }) =>
      (unexercised ? message.exercise.ofFault : tell.noEffect)(faultInWords(id, faults), not_shown!),
    )
  return found.length <= NAMED_MAX ? named : [...named, tell.noEffectEither(found.length - NAMED_MAX)]
}

function alreadyBad(faults: readonly FaultResult[]): Message[] {
  return faults
    .flatMap(({ id, good_before: good }) =>
      good === undefined ? [] : [tell.badBefore(faultInSentence(id, faults), good)],
    )
    .slice(0, NAMED_MAX)
}

type Expected = Omit<ExpectationResult, 'expected' | 'observed' | 'held'>

/**
 * Returns the name of an expectation, e.g. "recovery for the crash of n1".
 *
 * @param faults without them, the name has the id of its fault, and serves as a key: `recovery of crash-1`
 */
export function expectationName(expectation: Expected, faults?: readonly NamedFault[]): Message {
  const { metric, fault, during, link, op } = expectation
  if (expectation.check !== undefined) return tell.named(metric, [message.grammar.verbatim(expectation.check)])
  const when = tell.about[during === 'fault' ? 'during' : faults ? 'forFault' : 'fault']
  const time = fault === undefined ? [] : [when(faults ? faultInWords(fault, faults) : fault)]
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

export const expectationLabel = (expectation: Expected, faults?: readonly NamedFault[]): string =>
  translated(expectationName(expectation, faults))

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

/** Formats the time of a recovery that was not confirmed. */
export const atLeastText = (recovery: { atLeastMs: number | null }): string => translated(lowerBound(recovery))

export const lowerBound = ({ atLeastMs }: { atLeastMs: number | null }): Message =>
  atLeastMs === null ? tell.notRestored : tell.atLeast(message.numbers.duration(atLeastMs))

/** Formats a recovery time; 0 = there was no outage. */
const recoveryTime = (ms: number, report: Pick<Report, 'goodput'>): Message =>
  ms === 0 ? tell.noImpact : message.numbers.duration(atPrecision(ms, report))

export const recoveryText = (ms: number, report: Pick<Report, 'goodput'>): string =>
  translated(recoveryTime(ms, report))

/** Returns availability, P99 response time and recovery. A run that went call by call has the figures of its search. */
export function keyFigures(report: Report): Figure[] {
  if (!hadLoad(report)) return report.effects ? searchFigures(report.effects) : []
  const { requests, availability } = report
  const good = requests.total - countBad(report)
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

function noImpactNote(report: LoadReport): string {
  const bad = countBad(report)
  if (bad > 0) return say.scattered(bad)
  const slowestMs = findSlowestMs(report)
  return slowestMs === null ? say.continued : say.slow(duration(slowestMs))
}

function recoveryFigure(report: LoadReport): Pick<Figure, 'value' | 'note'> {
  const longest = headlineRecovery(report)
  const named = (id: string): string => faultTextInSentence(id, report.faults)
  switch (longest?.kind) {
    case undefined:
      return { value: null, note: say.noFaults }
    case 'not restored':
      return {
        value: atLeastText(longest),
        note:
          longest.observedMs === null
            ? say.after(named(longest.id))
            : say.observedFor(named(longest.id), duration(longest.observedMs)),
      }
    case 'restored': {
      const from = (isFromEnd(longest.id, report) ? say.fromEnd : say.fromEffect)(named(longest.id))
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
