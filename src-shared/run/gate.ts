/**
 * A gate decides whether a change may pass: it repeats plans, checks their expectations, and compares the values with a
 * baseline.
 *
 * The median run decides whether an expectation is met, because single runs miss a limit by chance. A lost write or a
 * history that is not linearizable is never chance, so one such run is enough.
 */
import { conditionOf } from '../plan/condition'
import { metrics } from '../plan/metrics'
import type { Metric } from '../plan/plan'
import { finite, median } from '../stats/quantiles'
import { differenceOf, fewestValues, holm, notAboveP, valuesNeeded } from '../stats/ranks'
import type { Repeat, RepeatedExpectation } from './repeat'
import type { Host } from './report'

/** The values of a plan's expectations on the version to compare with. `baseline save` writes them to a file. */
export interface Baseline {
  title: string
  /** ISO 8601 */
  saved: string
  host: Pick<Host, 'os' | 'cpu' | 'cores' | 'system'>
  planText: string
  expectations: Pick<RepeatedExpectation, 'metric' | 'fault' | 'during' | 'phase' | 'op' | 'group' | 'slo' | 'values'>[]
}

export type GateAnswer = 'passed' | 'failed' | 'open'

/** What `gate --json` prints. */
export interface Gate {
  answer: GateAnswer
  /** the outcome in one sentence */
  summary: string
  seconds: number
  plans: GatedPlan[]
}

export interface GatedPlan extends Pick<Repeat, 'repeat' | 'title' | 'end' | 'valid' | 'held' | 'of'> {
  /** as on the command line */
  plan: string
  answer: GateAnswer
  /** why runs are missing, from the first one that did not count; null = none is */
  problem: string | null
  expectations: GatedExpectation[]
}

export interface GatedExpectation extends Omit<RepeatedExpectation, 'values'> {
  answer: GateAnswer
  /** whether the limit of the plan is met */
  limit: GateAnswer
  /** null = there is none for this expectation, or no number to compare */
  baseline: Change | null
}

/** How the value differs from the baseline: in ms, as a ratio 0…1 or a count. Null = not reached. */
export interface Change {
  median: number | null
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
/** Smaller differences never count: ms, ratio, count, requests a second. */
const LEAST = { duration: 50, ratio: 0.005, count: 1, rate: 1, word: 0 }

/** @param worseBy share of the baseline's value by which a new one has to be worse */
export function gatePlan(plan: string, result: Repeat, baseline: Baseline | null, worseBy = WORSE_BY): GatedPlan {
  const { repeat, title, end, valid, held, of } = result
  const changes = changesOf(result.expectations, baseline, worseBy)
  const expectations = result.expectations.map(({ values: _, ...one }, i): GatedExpectation => {
    const [change, limit] = [changes[i]!, limitAnswer(one)]
    return {
      ...one,
      answer: worst([limit, ...(change === null ? [] : [answers[change.answer]])]),
      limit,
      baseline: change,
    }
  })
  const isComplete = valid && end === 'COMPLETED' && expectations.length > 0
  const problem = isComplete ? null : (result.runs.find((run) => !run.valid || run.end === 'ERRORED')?.summary ?? null)
  return {
    plan,
    repeat,
    title,
    end,
    valid,
    held,
    of,
    problem,
    answer: worst([isComplete ? 'passed' : 'open', ...expectations.map(({ answer }) => answer)]),
    expectations,
  }
}

const answers = { worse: 'failed', 'not worse': 'passed', unclear: 'open' } as const

export const worst = (found: readonly GateAnswer[]): GateAnswer =>
  (['failed', 'open'] as const).find((answer) => found.includes(answer)) ?? 'passed'

/** Whether more runs could lead to another answer. */
export const canChange = ({ answer, expectations }: GatedPlan): boolean =>
  answer !== 'passed' && !expectations.some((one) => one.missed > 0 && isProof(one))

const isProof = ({ metric }: Pick<RepeatedExpectation, 'metric'>): boolean =>
  metrics[metric as Metric]?.isProof === true

function limitAnswer(one: Pick<RepeatedExpectation, 'metric' | 'held' | 'missed' | 'of'>): GateAnswer {
  if (one.missed > 0 && (isProof(one) || 2 * one.missed > one.of)) return 'failed'
  return 2 * one.held > one.of ? 'passed' : 'open'
}

function changesOf(
  expectations: readonly RepeatedExpectation[],
  baseline: Baseline | null,
  worseBy: number,
): (Change | null)[] {
  const compared = expectations.map((one) => {
    const before = baseline?.expectations.find((other) => identityOf(other) === identityOf(one))
    const sign = signOf(one)
    if (!before || sign === 0 || before.values.length === 0 || one.values.length === 0) return null
    const [now, then] = [one, before].map(({ values }) => values.map((value) => sign * (value ?? Infinity))) as [
      number[],
      number[],
    ]
    return { sign, now, then, margin: marginOf(one, sign * median(then)!, worseBy), ...differenceOf(now, then) }
  })
  const found = compared.filter((one) => one !== null)
  const adjusted = holm(found.map(({ p }) => p))
  return compared.map((one) => {
    if (one === null) return null
    const { sign, now, then, margin, value, low, high } = one
    const p = adjusted[found.indexOf(one)]!
    const answer =
      value > margin && p < ALPHA ? 'worse' : notAboveP(now, then, margin) < ALPHA ? 'not worse' : 'unclear'
    const needed =
      answer === 'unclear' ? valuesNeeded(now, then, Math.max(margin, Math.abs(value)), found.length) : null
    const ends = [low, high].map((end) => finite(sign * end))
    return {
      median: finite(sign * median(then)!),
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

/** Expectations are the same if they measure the same. Their limits may differ. */
const identityOf = ({ metric, fault, during, phase, op, group, slo }: Baseline['expectations'][number]): string =>
  JSON.stringify([metric, fault, during, phase, op, group, slo].map((part) => part ?? null))

/** Returns 1 if larger values are worse, −1 if smaller ones are, and 0 if the expectation doesn't say so. */
function signOf({ metric, expected }: Pick<RepeatedExpectation, 'metric' | 'expected'>): -1 | 0 | 1 {
  const condition = conditionOf({ metric, expected })
  if (condition === null || metrics[metric as Metric].unit === 'word') return 0
  return condition.relation.startsWith('<') ? 1 : condition.relation.startsWith('>') ? -1 : 0
}

/** Ratios such as availability are compared by what is missing to 1: from 99 % to 98 %, twice as many requests fail. */
function marginOf({ metric }: Pick<RepeatedExpectation, 'metric'>, before: number, worseBy: number): number {
  const { unit } = metrics[metric as Metric]
  const size = unit === 'ratio' ? 1 - before : before
  return Math.max(LEAST[unit], worseBy * (Number.isFinite(size) ? size : 0))
}
