/** What to change in the timeouts of a system: `advice` in a result. */

export interface TimeoutAdvice extends RangeBasis {
  /** as a plan names it */
  system: string
  /** one for each link and each timeout on it */
  changes: TimeoutChange[]
}

/** What a range needs, and no measurement can show. */
export interface RangeBasis {
  /** how long a user may wait for an error: `promises.waits` */
  promised_ms: number
  is_default_promise: boolean
  /** by link: the P99 or P99.9 in production, as the user has stated it */
  latencies_ms: Record<string, number>
}

export interface TimeoutChange {
  link: string
  /** of the calls that share this timeout, the one with the lowest upper end. It has the `setting`, if there is one */
  call: string | null
  /** the value of its setting, or else as measured; null = no timeout was seen */
  timeout_ms: number | null
  /** it holds for all calls that share the timeout, once the other changes are made */
  range: TimeoutRange
  /** absent = its setting sets the timeout of no other link */
  shared?: {
    links: string[]
    /** the links of the setting without a stated latency */
    unstated: string[]
    /** one of its calls waits for another, so no value fits both */
    is_nested: boolean
  }
  /** a value in the range; absent = the timeout is in it already, or there is none. `value` is in the setting's own form */
  proposed?: { ms: number; value?: string }
}

export interface TimeoutRange {
  /** the stated latency with its padding; null = none was stated */
  lower: { ms: number; latency_ms: number } | null
  /** the lowest first; empty = nobody waits for the call */
  upper: UpperEnd[]
  is_empty: boolean
  /** the outer links whose timeouts were not measured, and may be lower */
  unmeasured_outer: string[]
}

/** The longest timeout with which all attempts, their pauses, a fallback and the other work end within a limit. */
export interface UpperEnd {
  ms: number
  by: 'outer' | 'promise' | 'default-promise'
  /** the link whose timeout is the limit */
  outer?: string
  limit_ms: number
  attempts: number
  pauses_ms: number
  fallback_ms: number
  other_ms: number
  /** only for a fallback: the wait for the calls that have failed before it */
  before_ms?: number
}

/** Where the user has written a value. */
export interface ValuePlace {
  file: string
  /** from 1 */
  line: number
  /** what stands around the value, such as `TIMEOUT: "` and `"`. The rest of the line may have secrets */
  before: string
  after: string
}

/** What a call does if its dependency is slow but healthy. Shares are of all calls, 0…1. */
export interface SlowOutcome {
  /** the P99 of the answers */
  latency_ms: number
  /** good answers that were given up, or came too late for the caller */
  lost: number
  /** the part of `lost` in which the user got a good answer all the same, as from a fallback */
  hidden: number
  /** the requests that were sent */
  requests: number
}
