/** Judges the expectations of a run that sends one request at a time. It has no load, so its metrics count findings. */
import type { Expectation, Metric } from '@shared/plan/plan'
import type { Effects } from '@shared/call-by-call/effects'
import type { ExpectationResult } from '@shared/run/report'
import type { Timeouts } from '@shared/timeouts/timeouts'
import type { FindingKind } from '@shared/vocabulary/call-by-call'
import { exactly, meetsExpectation, NO_VALUE, type MetricObservation } from './observation'

const findingsOf =
  (kind: FindingKind) =>
  ({ findings }: Effects): number =>
    findings.filter((one) => one.kind === kind || one.also_kinds?.includes(kind)).length

/** What each metric counts. */
const COUNTED = {
  'effects.findings': ({ findings }) => findings.length,
  'effects.lost': findingsOf('lost'),
  'effects.half_done': findingsOf('half-done'),
  'effects.done_twice': findingsOf('done-twice'),
  'effects.wrong_answers': findingsOf('wrong-answer'),
  'effects.questions': ({ questions = [] }) => questions.length,
} satisfies Partial<Record<Metric, (effects: Effects) => number>>
export type FindingMetric = keyof typeof COUNTED | 'timeouts.flags'

const isAboutEffects = (metric: Metric): metric is keyof typeof COUNTED => metric in COUNTED

export const isAboutFindings = (metric: Metric): metric is FindingMetric =>
  isAboutEffects(metric) || metric === 'timeouts.flags'

export const judgeEffectExpectations = (expectations: readonly Expectation[], effects: Effects): ExpectationResult[] =>
  judgeEach(expectations, (metric) => (isAboutEffects(metric) ? observed(COUNTED[metric](effects), effects) : NO_VALUE))

/** Such a plan can have no other metric than `timeouts.flags`. */
export const judgeTimeoutExpectations = (
  expectations: readonly Expectation[],
  { flags, inconclusive }: Timeouts,
): ExpectationResult[] => judgeEach(expectations, () => (inconclusive === null ? exactly(flags.length) : NO_VALUE))

const judgeEach = (
  expectations: readonly Expectation[],
  observe: (metric: Metric) => MetricObservation,
): ExpectationResult[] =>
  expectations.map((expectation) => {
    const { metric, is: expected } = expectation
    const observation = observe(metric)
    const held = meetsExpectation(observation, expectation)
    return { metric, expected, observed: observation.value, held, ...observation.coverage }
  })

/** A run that is not conclusive may have missed findings, so it gives only a lower bound. */
function observed(count: number, { inconclusive }: Effects): MetricObservation {
  if (inconclusive === null) return exactly(count)
  return count === 0 ? NO_VALUE : { value: null, atLeast: count, coverage: { at_least: count } }
}
