/** The bad requests of a run by reason. */
import type { Outcome } from '../records/operation'

/** The reason of a request that succeeded with a value that no client wrote. */
export const WRONG_VALUE = 'wrong value'

/** Requests with the same name, outcome and reason. A request counts when it was due. Times are since load start. */
export interface BadRequests {
  op: string
  outcome: Outcome
  /** as `ErrorCount.error`, or `WRONG_VALUE`; null = all reasons that are too rare for a group of their own */
  reason: string | null
  /** index of a bin of the timeline, and the number of requests in it; only bins that have any */
  bins: [bin: number, requests: number][]
  /** those that were due or waiting in each of the `faultSpans`, and when the first of them ended */
  during: { fault: string; requests: number; firstEndMs: number }[]
  /** spread over their time, oldest first */
  examples: BadRequest[]
}

export interface BadRequest {
  atMs: number
  client: string
  /** that answered last */
  node: string | null
  attempts: number
  /** null = not recorded */
  waitedMs: number | null
}
