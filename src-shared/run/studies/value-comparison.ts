/** The public result of comparing values for the timeout of a link, as in `comparison.json`. */
import type { Text } from '../../languages/text'
import type { TimeoutRange } from '../../timeouts/advice'
import type { NamedSetting, UserOutcome } from '../../timeouts/timeouts'
import type { MeasuredVariant } from './run-comparison'
import type { StudyHeader } from './study'

/** The share of good answers that a recommended value may lose. */
export const LOST_MAX = 0.001

/** What is compared. It follows from a measurement of timeouts, and from what the user has stated. */
export interface ValuesQuestion {
  link: string
  call: string
  request: string
  /** the run that has measured the timeouts */
  measured_in: string
  /** with today's value */
  setting: NamedSetting
  /** the other links whose timeouts it sets too */
  also_sets: string[]
  latency_ms: number
  /** the user has not stated it */
  is_latency_assumed?: true
  range: TimeoutRange
  /** in ascending order. `value` is in the setting's own form */
  values: { value: string; value_ms: number }[]
}

export interface ComparedValue extends MeasuredVariant {
  value: string
  value_ms: number
  /** absent = its run has not measured both sides */
  costs?: ValueCosts
}

export interface ValueCosts {
  /** the timeout that was measured with this value; null = none, as when an outer caller leaves first */
  timeout_ms: number | null
  /** false = the timeout is not the value, so the service limits or ignores it */
  is_applied: boolean
  /** while the dependency is slow: the share of its good answers that were lost, and the part of that which users didn't notice */
  lost: number
  hidden: number
  /** while it hangs: how long the user waits, or the caller if no user does */
  waited_ms: number
  /** absent = no user waits. `none`: the wait is even longer */
  user_got?: UserOutcome['got']
  attempts: number | null
}

export interface ValuesResult extends StudyHeader, ValuesQuestion {
  valid: boolean
  configurations: ComparedValue[]
  recommendation: {
    /** `open`: runs are missing, or have no figures */
    answer: 'change' | 'keep' | 'none-fits' | 'no-difference' | 'open'
    /** of the configuration to take; null = none */
    name: string | null
    provisional: boolean
    sentence: Text
  }
}
