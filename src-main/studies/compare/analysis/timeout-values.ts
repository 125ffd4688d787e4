/**
 * The study that compares values for a timeout. Each value gets one run, which measures both of its costs. The answer
 * times are fixed, so a second run would show the same losses.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { RunConfiguration } from '@shared/plan/variants/run-comparison'
import { isUsable } from '@shared/run/evidence'
import type { Report } from '@shared/run/report'
import { type Design, lackingSlots, roundsOf, type StudyHeader, type StudyRuns } from '@shared/run/studies/study'
import {
  type ComparedValue,
  LOST_MAX,
  type ValueCosts,
  type ValuesQuestion,
  type ValuesResult,
} from '@shared/run/studies/value-comparison'
import { sideOf } from '@shared/timeouts/range'
import { lossPrecision, slowAnswers } from '@shared/timeouts/slow-answers'
import { figuresOf, wholeWaitMs } from '@shared/timeouts/timeouts'
import { isLonger } from '../../../timeouts/analysis/waits'
import { countedIn, measuredOf } from './measured'

const say = message.timeoutValues.answers

/** for starting a small system, and for learning the request */
const START_MS = 8_000

type Measured = ComparedValue & { costs: ValueCosts }
type Answer = Pick<ValuesResult['recommendation'], 'answer' | 'name'> & { sentences: Message[] }

/** @param configurations one for each value of the question */
export function valuesDesign(question: ValuesQuestion, configurations: RunConfiguration[]): Design<ValuesResult> {
  return {
    kind: 'figures',
    plans: configurations.map(({ plan }) => plan),
    variant: (name) => configurations.find((one) => one.name === name)!,
    agenda(soFar) {
      const lacking = configurations.flatMap(({ name }) => lackingSlots(name, roundsOf(name, soFar)))
      const estimateMs = (variant: string): number =>
        expectedMs(question, question.values[configurations.findIndex(({ name }) => name === variant)]!.value_ms)
      // Retries, restarts and containers take time that only a run shows.
      const last = soFar.runs.findLast(({ report }) => isUsable(report))
      const extraMs = last ? Math.max(0, START_MS + last.timeline.toMs - estimateMs(last.variant)) : 0
      const leftMs = lacking.reduce((sum, { variant }) => sum + estimateMs(variant) + extraMs, 0)
      return { next: lacking[0] ?? null, done: configurations.length - lacking.length, left: lacking.length, leftMs }
    },
    combine: (soFar, header) => resultOf(question, configurations, soFar, header),
  }
}

/** Estimates the time of a run, for a caller without retries. */
export const expectedMs = ({ latency_ms }: Pick<ValuesQuestion, 'latency_ms'>, valueMs: number): number =>
  slowAnswers(latency_ms).reduce((sum, { delayMs }) => sum + Math.min(delayMs, valueMs), START_MS + valueMs)

/** Returns null if the run has not measured both sides. */
function costsIn(report: Report, question: ValuesQuestion, valueMs: number): ValueCosts | null {
  const call = report.timeouts && isUsable(report) ? figuresOf(report.timeouts, question) : undefined
  const [wait, silence] = [call?.waits.answer, call?.after.silence]
  if (!call?.slow || !wait || !silence) return null
  const user = call.is_late ? undefined : silence.user
  return {
    timeout_ms: wait.ms,
    is_applied: !isLonger(wait.watched_ms, valueMs) && (wait.ms === null || !isLonger(valueMs, wait.ms)),
    lost: call.slow.lost,
    hidden: call.slow.hidden,
    waited_ms: user?.after_ms ?? wholeWaitMs(call) ?? wait.watched_ms,
    ...(user && { user_got: user.got }),
    attempts: silence.attempts,
  }
}

function resultOf(
  question: ValuesQuestion,
  planned: readonly RunConfiguration[],
  soFar: StudyRuns,
  header: StudyHeader,
): ValuesResult {
  const configurations = planned.map((configuration, index): ComparedValue => {
    const value = question.values[index]!
    const [run] = countedIn(configuration.name, soFar)
    const costs = run && costsIn(run.report, question, value.value_ms)
    const measured = measuredOf(configuration, soFar)
    const runs = measured.runs.map((one) => ({ ...one, value: one.counts ? (costs?.lost ?? null) : null }))
    return { ...measured, runs, ...value, ...(costs && { costs }) }
  })
  const isComplete = header.end === 'COMPLETED'
  const lacking = configurations.filter(({ costs }) => isComplete && !costs)
  const invalid = [
    ...header.invalid,
    ...lacking.map(({ value_ms, runs, usable }) => say.notMeasured(value_ms, usable > 0 ? null : runs.at(-1)!.reason)),
  ]
  const { sentences, ...answer } =
    isComplete && invalid.length === 0
      ? chooseValue(configurations as Measured[], question)
      : { answer: 'open' as const, name: null, sentences: [say.open] }
  if (isComplete && invalid.length === 0 && answer.answer === 'open') invalid.push(...sentences)
  return {
    ...question,
    ...header,
    valid: invalid.length === 0,
    invalid,
    configurations,
    recommendation: { ...answer, provisional: !isComplete, sentence: message.grammar.sentences(sentences) },
  }
}

/** Says where a longer value has lost more than a shorter one, which its timeout can't explain. */
function unevenLosses(all: readonly Measured[]): Message[] {
  return all.flatMap(({ value_ms, costs: { lost } }, index) => {
    const shorter = all.slice(0, index).find(({ costs }) => lost - costs.lost > lossPrecision(lost))
    return shorter ? [say.uneven(shorter.value_ms, shorter.costs.lost, value_ms, lost)] : []
  })
}

/** Of the values that keep the good answers and end in time, takes the shortest in the range, or else the longest below. */
export function chooseValue(all: readonly Measured[], { setting, range, link }: ValuesQuestion): Answer {
  const [uneven] = unevenLosses(all)
  if (uneven) return { answer: 'open', name: null, sentences: [uneven] }
  const waitsMs = all.map(({ costs }) => costs.waited_ms)
  const ignored = all
    .filter(({ costs }) => !costs.is_applied)
    .map(({ value_ms, costs }) => say.notApplied(setting.name, value_ms, costs.timeout_ms))
  const isSameLoss = all.every(({ costs }) => Math.abs(costs.lost - all[0]!.costs.lost) < LOST_MAX)
  const isOwnTimeout = ({ costs }: Measured): boolean => costs.is_applied && costs.timeout_ms !== null
  if (isSameLoss && !isLonger(Math.max(...waitsMs), Math.min(...waitsMs)) && !all.every(isOwnTimeout)) {
    const why = ignored.length > 0 ? ignored : [say.outerFirst(link)]
    return { answer: 'no-difference', name: null, sentences: [say.same(all[0]!.costs.lost, waitsMs[0]!), ...why] }
  }
  const promisedMs = range.upper.find(({ by }) => by !== 'outer')?.limit_ms ?? Infinity
  const isInTime = (one: Measured): boolean =>
    sideOf(one.value_ms, range) !== 'long' && one.costs.user_got !== 'none' && one.costs.waited_ms <= promisedMs
  const losing = all.filter(({ costs }) => costs.lost > LOST_MAX)
  const late = all.filter((one) => !isInTime(one))
  const fitting = all.filter((one) => isOwnTimeout(one) && !losing.includes(one) && !late.includes(one))
  const best = fitting.find(({ value_ms }) => sideOf(value_ms, range) === null) ?? fitting.at(-1)
  const others = [
    ...losing.slice(-1).map(({ value_ms, costs }) => say.loses(value_ms, costs.lost)),
    ...late.slice(0, 1).map(({ value_ms, costs }) => say.waits(value_ms, costs.waited_ms)),
    ...ignored,
  ]
  if (!best) return { answer: 'none-fits', name: null, sentences: others }
  const isToday = ({ value_ms }: Measured): boolean => value_ms === setting.value_ms
  const sentences = [
    say.best(best.value_ms, best.costs.lost, best.costs.waited_ms),
    ...(sideOf(best.value_ms, range) === 'short' ? [say.littlePadding(range.lower!.ms)] : []),
    ...others,
    ...(!isToday(best) && fitting.some(isToday) ? [say.todayFits(setting.value_ms)] : []),
  ]
  return { answer: isToday(best) ? 'keep' : 'change', name: best.name, sentences }
}
