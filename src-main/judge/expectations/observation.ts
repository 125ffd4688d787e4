/** The measured value of a metric, and whether it meets an expectation. */
import type { Expectation } from '@shared/plan/plan'
import type { ExpectationResult } from '@shared/run/report'
import { isMet } from '@shared/yaml/condition'

/** The measured value of one metric. */
export interface MetricObservation {
  /** null = no value */
  value: number | string | null
  /** a lower bound if there is no value, as for a censored recovery, or if the value is an upper one; null = none */
  atLeast: number | null
  /** only for a latency, a response time, calls or the life cycle */
  coverage?: Pick<ExpectationResult, 'unanswered' | 'failed' | 'failed_share' | 'on_failure' | 'at_least' | 'places'>
}

export const NO_VALUE: MetricObservation = { value: null, atLeast: null }

export function exactly(value: number | string | null): MetricObservation {
  return { value, atLeast: null }
}

/**
 * Whether a value meets an expectation; null = the value doesn't tell.
 *
 * A lower bound is enough to show that an upper limit is exceeded or that a lower limit is met. A recovery before the
 * fault's end counts as 0, unless the condition asks for an earlier one, as `< 0s` and `<= -500ms` do.
 */
export function meetsExpectation({ value, atLeast }: MetricObservation, expectation: Expectation): boolean | null {
  if (value === 'unknown') return null // the verdict of a check is shown, but decides nothing
  const { relation, value: limit } = expectation
  const isSigned = Number(limit) < 0 || (limit === 0 && relation === '<')
  const counted = (one: number | string) => (typeof one === 'number' && !isSigned ? Math.max(0, one) : one)
  if (value !== null) return isMet(expectation, counted(atLeast ?? value), counted(value))
  return atLeast === null ? null : isMet(expectation, counted(atLeast), Infinity)
}
