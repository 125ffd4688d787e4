/**
 * A gate decides whether a change may pass: it repeats plans, checks their expectations, and compares the values with a
 * baseline.
 *
 * Most of the planned runs decide, by the rule in `evidence.ts`.
 */
import type { Text } from '../../languages/text'
import { conditionOf } from '../../plan/expectations/condition'
import { metrics } from '../../plan/expectations/metrics'
import type { Metric } from '../../plan/plan'
import { RESOLUTION } from '../../plan/variants/run-comparison'
import { pairedDifferenceOf, pairedNotAboveP, PAIRS_MIN, type Samples } from '../../stats/pairs'
import { ascending, finite, median } from '../../stats/quantiles'
import { fewestValues, holm, minus, valuesNeeded } from '../../stats/ranks'
import type { GateAnswer } from '../../vocabulary/studies'
import type { MetricUnit } from '../../yaml/condition'
import { joinBlindSpots } from '../blind-spots'
import { isDisturbed, isProof, verdictOfMost } from '../evidence'
import type { Host, Verdict } from '../report'
import { type FailedPercentile, guardOf, type Repeat, type RepeatedExpectation } from './repeat'

/** The values of a plan's expectations on the version to compare with. `baseline save` writes them to a file. */
export interface GateBaseline {
  title: string
  /** ISO 8601 */
  saved: string
  host: Pick<Host, 'os' | 'cpu' | 'cores' | 'system'>
  planText: string
  expectations: Pick<
    RepeatedExpectation,
    | 'metric'
    | 'fault'
    | 'during'
    | 'phase'
    | 'op'
    | 'group'
    | 'slo'
    | 'check'
    | 'link'
    | 'values'
    | 'seeds'
    | 'failures'
  >[]
}

/** What `gate --json` prints. */
export interface Gate {
  answer: GateAnswer
  /** the outcome in one sentence */
  summary: Text
  seconds: number
  plans: GatedPlan[]
}

export interface GatedPlan extends Pick<
  Repeat,
  'repeat' | 'title' | 'end' | 'valid' | 'held' | 'not_held' | 'of' | 'planned' | 'usable' | 'blind_spots'
> {
  /** as on the command line */
  plan: string
  answer: GateAnswer
  /** whether most runs held as a whole, with all expectations at once */
  runs: GateAnswer
  /** why runs are missing, from the first one that is not usable; null = none is */
  problem: Text | null
  /** how many undisturbed runs a guard stopped, and the condition of the first; null = none */
  guard: { runs: number; when: string } | null
  /** why only the limits decided: the gate had no baseline, or the baseline lacks this plan; null = it has a baseline */
  not_compared: NoBaseline | null
  expectations: GatedExpectation[]
}

export type NoBaseline = 'no baseline' | 'not in baseline'

export interface GatedExpectation extends Omit<RepeatedExpectation, 'values' | 'seeds'> {
  answer: GateAnswer
  /** whether the limit of the plan is met */
  limit: GateAnswer
  /** null = there is none for this expectation, or no number to compare */
  baseline: Change | null
  /** only if it can be compared, but the baseline of its plan has no value for it */
  not_compared?: true
}

/** How the value differs from the baseline: in ms, as a ratio 0…1 or a count. Null = not reached. */
export interface Change {
  median: number | null
  /** of the baseline, as in a repeat */
  failures?: FailedPercentile
  /** new − baseline, with its 95 % interval */
  difference: number | null
  low: number | null
  high: number | null
  /** a smaller difference doesn't count */
  margin: number
  p_adjusted: number
  answer: 'worse' | 'not worse' | 'unclear'
  /** runs that would probably decide; null = unknown, or it is decided */
  runs_needed: number | null
}

const ALPHA = 0.05
/** A value is worse if it differs by this share of the baseline, unless the user chooses another. */
export const WORSE_BY = 0.5

/** How much worse than the baseline a value may be. */
export interface Tolerance {
  /** share of the baseline's value */
  worseBy: number
  /** the least difference that counts, for a metric or for all with a unit; by default, the baseline's spread */
  least: Partial<Record<Metric | MetricUnit, number>>
}

/** @param given the baseline of this plan, or why there is none; null = the gate has no baseline at all */
export function gatePlan(
  plan: string,
  result: Repeat,
  given: GateBaseline | 'not in baseline' | null,
  { worseBy = WORSE_BY, least = {} }: Partial<Tolerance> = {},
): GatedPlan {
  const { repeat, title, end, valid, held, not_held, of, planned, usable } = result
  const baseline = given === 'not in baseline' ? null : given
  const changes = changesOf(result.expectations, baseline, { worseBy, least })
  const expectations = result.expectations.map(({ values: _v, seeds: _s, ...one }, i): GatedExpectation => {
    const [change, limit] = [changes[i]!, limitAnswer(one, planned)]
    const isNew = baseline !== null && signOf(one) !== 0 && !savedIn(baseline, one)?.values.length
    return {
      ...one,
      answer: worst([limit, ...(change === null ? [] : [answers[change.answer]])]),
      limit,
      baseline: change,
      ...(isNew && { not_compared: true }),
    }
  })
  const counted = result.runs.filter(({ counts }) => counts)
  // A guard is a limit of the plan too. A run that it stops never reaches the values that would fail the gate.
  const stopped = counted.filter((run) => guardOf(run.stopped_by) !== null && !isDisturbed(run))
  const failed = not_held + stopped.filter(({ verdict }) => verdict !== 'NOT_HELD').length
  const runs = gateAnswers[verdictOfMost({ held, not_held: failed, planned })]
  return {
    plan,
    repeat,
    title,
    end,
    valid,
    held,
    not_held,
    of,
    planned,
    usable,
    runs,
    problem: result.problem,
    ...joinBlindSpots([result]),
    guard: stopped[0] ? { runs: stopped.length, when: guardOf(stopped[0].stopped_by)! } : null,
    not_compared: given === null ? 'no baseline' : given === 'not in baseline' ? given : null,
    answer: worst([
      runs,
      end === 'COMPLETED' && expectations.length > 0 ? 'passed' : 'open',
      ...expectations.map(({ answer }) => answer),
    ]),
    expectations,
  }
}

const gateAnswers: Record<Verdict, GateAnswer> = { HELD: 'passed', NOT_HELD: 'failed', INCONCLUSIVE: 'open' }
const answers = { worse: 'failed', 'not worse': 'passed', unclear: 'open' } as const

export const worst = (found: readonly GateAnswer[]): GateAnswer =>
  (['failed', 'open'] as const).find((answer) => found.includes(answer)) ?? 'passed'

/** Whether more runs could lead to another answer. */
export const canChange = ({ answer, expectations }: GatedPlan): boolean =>
  answer !== 'passed' && !expectations.some((one) => one.missed > 0 && isProof(one))

function limitAnswer(one: Pick<RepeatedExpectation, 'metric' | 'held' | 'missed'>, planned: number): GateAnswer {
  if (one.missed > 0 && isProof(one)) return 'failed'
  return gateAnswers[verdictOfMost({ held: one.held, not_held: one.missed, planned })]
}

function changesOf(
  expectations: readonly RepeatedExpectation[],
  baseline: GateBaseline | null,
  tolerance: Tolerance,
): (Change | null)[] {
  const compared = expectations.map((one) => {
    const saved = savedIn(baseline, one)
    const sign = signOf(one)
    if (!saved || sign === 0 || saved.values.length === 0 || one.values.length === 0) return null
    return { sign, samples: costsOf(one, saved, sign), failures: saved.failures, margin: marginOf(saved, tolerance) }
  })
  const found = compared.filter((one) => one !== null)
  const tests = found.map(({ samples }) => pairedDifferenceOf(samples, found.length))
  const adjusted = holm(tests.map(({ p }) => p))
  return compared.map((one) => {
    if (one === null) return null
    const { sign, samples, failures, margin } = one
    const { a: now, b: then, differences } = samples
    const [{ value, low, high }, p] = [tests[found.indexOf(one)]!, adjusted[found.indexOf(one)]!]
    // The few seeds of a gate can be harder or easier than the many of its baseline, so the pairs have a veto.
    const inPairs = differences.length < PAIRS_MIN ? value : median(differences)!
    const isWorse = Math.min(value, inPairs) > margin && p < ALPHA
    const isWithin = inPairs <= margin && pairedNotAboveP(samples, margin) < ALPHA
    const answer = isWorse ? 'worse' : isWithin ? 'not worse' : 'unclear'
    const needed =
      answer === 'unclear' ? valuesNeeded(now, then, Math.max(margin, Math.abs(value)), found.length) : null
    const ends = [low, high].map((end) => finite(sign * end))
    return {
      median: finite(sign * median(then)!),
      ...(failures && { failures }),
      difference: finite(sign * value),
      low: ends[sign > 0 ? 0 : 1]!,
      high: ends[sign > 0 ? 1 : 0]!,
      margin,
      p_adjusted: p,
      answer,
      runs_needed: needed && Math.max(needed, fewestValues(found.length)),
    }
  })
}

type Saved = GateBaseline['expectations'][number]
type Measured = Omit<Saved, 'values'>

/** Returns the values of the gate and of its baseline, with the sign that makes less better. */
function costsOf(now: Saved, then: Saved, sign: number): Samples {
  const [a, b] = [now, then].map(({ values }) => values.map((value) => sign * (value ?? Infinity))) as [
    number[],
    number[],
  ]
  const differences = (now.seeds ?? []).flatMap((seed, i) => {
    const saved = b[then.seeds?.indexOf(seed) ?? -1]
    return saved === undefined ? [] : minus(a[i]!, saved)
  })
  return { a, b, differences }
}

const savedIn = (baseline: GateBaseline | null, one: Measured): Saved | undefined =>
  baseline?.expectations.find((other) => identityOf(other) === identityOf(one))

/** Expectations are the same if they measure the same. Their limits may differ. */
const identityOf = ({ metric, fault, during, phase, op, group, slo, check, link }: Measured): string =>
  JSON.stringify([metric, fault, during, phase, op, group, slo, check, link].map((part) => part ?? null))

/** Returns 1 if larger values are worse, −1 if smaller ones are, and 0 if the expectation doesn't say so. */
function signOf({ metric, expected }: Pick<RepeatedExpectation, 'metric' | 'expected'>): -1 | 0 | 1 {
  const condition = conditionOf({ metric, expected })
  if (condition === null || metrics[metric as Metric].unit === 'word') return 0
  return condition.relation.startsWith('<') ? 1 : condition.relation.startsWith('>') ? -1 : 0
}

/**
 * Returns the difference above which a value is worse: a share of the baseline's median, and no less than the least
 * difference. For ratios such as availability, the share applies to what is missing to 1: from 99 % to 98 %, twice as
 * many requests fail.
 */
function marginOf(saved: Saved, { worseBy, least }: Tolerance): number {
  const { metric, values } = saved
  const { unit } = metrics[metric as Metric]
  const middle = finite(median(values.map((value) => value ?? Infinity)))
  const size = middle === null ? 0 : Math.abs(unit === 'ratio' ? 1 - middle : middle)
  return Math.max(worseBy * size, least[metric as Metric] ?? least[unit] ?? Math.max(RESOLUTION[unit], spreadOf(saved)))
}

/**
 * Returns the range of the middle half of the measured values (the interquartile range), which single outliers don't
 * widen. Fewer than four values have no such half, and count as 0. A latency that fell on a failed request is left out.
 */
function spreadOf({ values, failures }: Saved): number {
  const sorted = ascending(
    values.filter((value) => value !== null).filter((value) => value <= (failures?.above_ms ?? Infinity)),
  )
  const quarter = Math.floor(sorted.length / 4)
  return quarter === 0 ? 0 : sorted.at(-1 - quarter)! - sorted[quarter]!
}
