/** Describes the result of a gate as a document: one line for each plan, with the reasons, then all values. */
import { configurationWords, gateWords as say, grammar, repeatWords, texts } from '../../languages'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { translated } from '../../languages/translated'
import { blindSpotAdvice, joinBlindSpots, tellWithBlindSpots, toneWithBlindSpots } from '../../run/blind-spots'
import { isMost } from '../../run/evidence'
import type { Gate, GatedExpectation, GatedPlan } from '../../run/studies/gate'
import type { FailedPercentile } from '../../run/studies/repeat'
import type { GateAnswer } from '../../vocabulary/studies'
import {
  advice,
  type Block,
  type Cell,
  type Document,
  partsOf,
  present,
  section,
  signed,
  table,
  type Tone,
  verdictBlock,
  warning,
} from '../document'
import { plainLimit, plainName } from '../opening/expectations'
import { expectationLabel, observedText } from '../outcome'
import { faultInWords, type NamedFault } from '../words/fault-name'
import { duration } from '../words/numbers'
import { failedPercentileText } from '../words/times'
import { exampleOf, type RepeatModel, runsPlot } from './repeat'

export const gateTones = { passed: 'good', failed: 'bad', open: 'open' } as const satisfies Record<GateAnswer, Tone>

export function gateSummary(plans: readonly GatedPlan[]): Message {
  const { summary, notCompared } = message.gates
  const unknown = plans.filter(({ not_compared }) => not_compared !== null).map(({ title }) => title)
  const added = plans.flatMap(({ expectations }) => expectations.filter(({ not_compared }) => not_compared)).length
  const news = [
    summary(titlesOf(plans, 'failed'), titlesOf(plans, 'open'), plans.length),
    ...(unknown.length === 0 ? [] : [notCompared.plans(unknown.length === plans.length ? null : unknown)]),
    ...(added === 0 ? [] : [notCompared.expectations(added)]),
  ]
  return tellWithBlindSpots(
    joinBlindSpots(plans),
    news,
    plans.every(({ answer }) => answer === 'passed'),
  )
}

const titlesOf = (plans: readonly GatedPlan[], wanted: GateAnswer): string[] =>
  plans.filter(({ answer }) => answer === wanted).map(({ title }) => title)

/** A sentence about a plan. */
export interface Remark {
  /** the place of its expectation; null = it is about the whole plan */
  expectation: number | null
  text: string
}

/** How a sentence calls an expectation and its limit. */
type Wording = (one: GatedExpectation) => [name: string, limit: string]

/** for annotations and test cases, which stand beside the plan */
const asWritten: Wording = (one) => [expectationLabel(one), one.expected]
const plainly =
  (faults: readonly NamedFault[]): Wording =>
  (one) => [
    texts.opening.expectations.heading(translated(plainName(one, one.fault && faultInWords(one.fault, faults)))),
    translated(plainLimit(one)),
  ]

/** Returns why a plan did not pass; empty if it did. */
export function reasonsOf(plan: GatedPlan, wording = asWritten): Remark[] {
  if (plan.answer === 'passed') return []
  const own = plan.expectations.flatMap((one, i) =>
    reasonsFor(one, plan, wording).map((text) => ({ expectation: i, text })),
  )
  const general = generalReason(plan)
  return general === null ? own : [{ expectation: null, text: general }, ...own]
}

/** Returns what was not compared with a baseline, also for a plan that passed. */
export function omissionsOf({ not_compared, expectations }: GatedPlan, faults?: readonly NamedFault[]): Remark[] {
  if (not_compared !== null) return [{ expectation: null, text: say.notCompared[not_compared] }]
  return expectations.flatMap((one, i) =>
    one.not_compared ? [{ expectation: i, text: say.notCompared.expectation(expectationLabel(one, faults)) }] : [],
  )
}

/** Returns what is wrong with the runs as a whole; null = nothing, or the expectations explain it. */
function generalReason({ runs, end, held, usable, planned, guard, problem, expectations }: GatedPlan): string | null {
  if (expectations.length === 0 && runs !== 'failed') return say.noExpectations
  if (guard !== null && runs !== 'passed') return say.guard(guard.runs, planned, guard.when)
  if (expectations.some(({ limit }) => limit === 'failed')) return null
  if (!isMost(usable, planned)) return say.tooFew(usable, planned, problem && translated(problem))
  if (end !== 'COMPLETED') return say.stopped(problem && translated(problem))
  const isExplained = runs === 'passed' || expectations.some(({ limit }) => limit === runs)
  return isExplained ? null : say.fewHeld(held, planned)
}

function reasonsFor(one: GatedExpectation, { usable, planned }: GatedPlan, wording: Wording): string[] {
  const { held, missed, of, median, baseline } = one
  const [name, expected] = wording(one)
  const [now, before, range] = [valueText(one, median, one.failures), baselineText(one)!, rangeText(one)]
  const isOnFailure = median !== null && failedPercentileText(one, one.failures, median) !== null
  const sayMissed = isOnFailure ? say.missedByFailures : say.missed
  const times = repeatWords.heldIn(missed, of)
  const miss =
    typeof one.worst === 'string'
      ? say.missedVerdict(name, times, expected, one.worst)
      : sayMissed(name, times, expected, median === null ? String(one.worst ?? now) : now)
  const hasEnough = isMost(usable, planned) // otherwise, the reason for the whole plan explains what is open
  return [
    ...(one.limit === 'failed' ? [miss] : []),
    ...(one.limit === 'open' && hasEnough ? [say.undecided(name, held, missed, planned)] : []),
    ...(baseline?.answer === 'worse' ? [say.worse(name, now, before, range)] : []),
    ...(baseline?.answer === 'unclear' && hasEnough ? [say.unclear(name, now, before, baseline.runs_needed)] : []),
  ]
}

function valueText({ metric, expected }: GatedExpectation, value: number | null, failures?: FailedPercentile): string {
  if (value === null) return repeatWords.notReached
  return (
    failedPercentileText({ metric, expected }, failures, value) ??
    observedText({ metric, expected, observed: value, held: null }, { faults: [] })
  )
}

const baselineText = (one: GatedExpectation): string | null =>
  one.baseline && valueText(one, one.baseline.median, one.baseline.failures)

/** A difference of 0 between two recoveries is not "no outage". */
const differenceText = (one: GatedExpectation, value: number): string =>
  one.metric.startsWith('recovery') ? duration(value) : valueText(one, value)

/** A difference to a latency that fell on a failed request is no measured time, so it has no range. */
function rangeText(one: GatedExpectation): string | null {
  if (!one.baseline || one.failures || one.baseline.failures) return null
  const { low, high } = one.baseline
  return configurationWords.between(
    low === null ? '−∞' : differenceText(one, low),
    high === null ? '∞' : differenceText(one, high),
  )
}

const faultsOf = ({ repeat }: GatedPlan, models: readonly RepeatModel[]): NamedFault[] =>
  models.find(({ result }) => result.repeat === repeat)?.result.faults ?? []

const VERDICTS = { passed: 'HELD', failed: 'NOT_HELD', open: undefined } as const

/** Returns the sentences, the picture and the advice about the plan that decides a gate. */
function openingOf(
  { answer, summary, plans }: Gate,
  models: readonly RepeatModel[],
): { sentence: string; blocks: Block[] } {
  const { advice: next } = texts.opening
  const plan = plans.find((one) => one.answer === answer)
  const model = models.find(({ result }) => result.repeat === plan?.repeat)
  const isTold = model !== undefined && (answer !== 'passed' || plans.length === 1)
  const plot = isTold && runsPlot(model.result, model.tracks)
  // Runs that have held say nothing about a value that is only worse than before.
  const example = isTold && plan!.runs === answer ? exampleOf(model, VERDICTS[answer]) : null
  // The summary has the blind spots, which the account of a run would repeat.
  const account =
    (plan?.blind_spots && answer === 'passed' ? undefined : example?.account) ??
    (plan && reasonsOf(plan, plainly(faultsOf(plan, models)))[0]?.text)
  const isWorse = plan?.expectations.some(({ baseline }) => baseline?.answer === 'worse')
  const ifPassed = translated(blindSpotAdvice(joinBlindSpots(plans)) ?? next.gatePassed)
  const step = example?.advice ?? (answer === 'passed' ? ifPassed : isWorse ? next.regression : next.gateOpen)
  const named = account && (plans.length > 1 && example ? grammar.labelled(translated(plan!.title), account) : account)
  return {
    sentence: grammar.sentences([translated(summary), ...(named ? [named] : [])]),
    blocks: present<Block>([plot && { kind: 'plot', plot }, advice(step)]),
  }
}

/** @param models the runs of its plans */
export function describeGate(gate: Gate, models: readonly RepeatModel[] = []): Document {
  const { answer, seconds, plans } = gate
  const opening = openingOf(gate, models)
  const { columns } = say
  const colored = (one: GateAnswer): Cell => signed(gateTones[one], say.headline[one].toLowerCase())
  const runs = plans.reduce((sum, { of }) => sum + of, 0)
  const results = plans.map((plan): Cell[] => [
    colored(plan.answer),
    translated(plan.title),
    repeatWords.metIn(plan.held, plan.not_held, plan.of),
    grammar.sentences(reasonsOf(plan, plainly(faultsOf(plan, models))).map(({ text }) => text)) ||
      (plan.held === plan.of ? say.allMet : say.mostHeld),
  ])
  const omissions = plans.flatMap((plan) =>
    omissionsOf(plan, faultsOf(plan, models)).map(({ text }) =>
      warning(texts.grammar.labelled(translated(plan.title), text)),
    ),
  )
  const values = plans.flatMap(({ title, expectations }) =>
    expectations.map((one): Cell[] => [
      translated(title),
      expectationLabel(one),
      one.expected,
      repeatWords.metIn(one.held, one.missed, one.of),
      one.median === null ? String(one.worst ?? '–') : valueText(one, one.median, one.failures),
      baselineText(one),
      rangeText(one),
      one.baseline && !one.baseline.failures ? differenceText(one, one.baseline.margin) : null,
    ]),
  )
  return {
    title: say.title,
    facts: [],
    parts: partsOf([
      [
        'summary',
        null,
        [
          section('answer', say.title, [
            verdictBlock(
              toneWithBlindSpots(joinBlindSpots(plans), gateTones[answer]),
              say.headline[answer],
              opening.sentence,
              say.end(plans.length, runs, duration(1_000 * seconds)),
            ),
            ...opening.blocks,
            table('plans', [columns.answer, columns.plan, columns.held, columns.why], results),
            ...omissions,
          ]),
        ],
      ],
      [
        'records',
        repeatWords.questions.records,
        [
          section('values', repeatWords.sections.values, [
            table(
              'values',
              [
                columns.plan,
                columns.expectation,
                columns.expected,
                columns.met,
                columns.median,
                columns.baseline,
                columns.change,
                columns.tolerance,
              ],
              values,
            ),
          ]),
        ],
      ],
    ]),
  }
}
