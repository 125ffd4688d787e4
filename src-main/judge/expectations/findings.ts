/** Judges the expectations of a run that goes call by call. It has no load, so its metrics count findings. */
import type { Expectation, Metric } from '@shared/plan/plan'
import type { Effects } from '@shared/call-by-call/effects'
import type { ExpectationResult } from '@shared/run/report'
import type { FindingKind } from '@shared/vocabulary/call-by-call'
import { exactly, meetsExpectation, NO_VALUE, type MetricObservation } from './observation'

/** The kind of findings that each metric counts; null = all. */
const COUNTED = {
  'effects.findings': null,
  'effects.lost': 'lost',
  'effects.half_done': 'half-done',
  'effects.done_twice': 'done-twice',
  'effects.wrong_answers': 'wrong-answer',
} as const satisfies Partial<Record<Metric, FindingKind | null>>
export type FindingMetric = keyof typeof COUNTED

export const isAboutFindings = (metric: Metric): metric is FindingMetric => metric in COUNTED

export const judgeEffectExpectations = (expectations: readonly Expectation[], effects: Effects): ExpectationResult[] =>
  expectations.map((expectation) => {
    const { metric, is: expected } = expectation
    const observation = isAboutFindings(metric) ? countOfFindings(effects, COUNTED[metric]) : NO_VALUE
    const held = meetsExpectation(observation, expectation)
    return { metric, expected, observed: observation.value, held, ...observation.coverage }
  })

/** A run that is not conclusive may have missed findings, so it gives only a lower bound. */
function countOfFindings(effects: Effects, kind: FindingKind | null): MetricObservation {
  const count = effects.findings.filter((one) => !kind || one.kind === kind || one.also_kinds?.includes(kind)).length
  if (effects.inconclusive === null) return exactly(count)
  return count === 0 ? NO_VALUE : { value: null, atLeast: count, coverage: { at_least: count } }
}
