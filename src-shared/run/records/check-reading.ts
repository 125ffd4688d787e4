/** What the engine has found after the load, for a check that a description declares. Times are ns since load start. */
import type { Text } from '../../languages/text'
import type { Outcome } from './operation'

/**
 * - `holds`: the answer was the expected one.
 * - `fails`: the system has answered, and the answer was another one.
 * - `unreadable`: there was no answer that says either, as after a timeout or a 500.
 * - `excused`: another request has deleted or replaced what this one had written.
 */
export const FOUND = ['holds', 'fails', 'unreadable', 'excused'] as const
export type Found = (typeof FOUND)[number]

/** The last reading for one request, or the only one of `finally`. It has no value of a row, and no credential. */
export interface CheckReading {
  /** of the check */
  name: string
  /** when the reading began */
  atNs: number
  /** the time from the end of the load until then */
  waitedMs: number
  /** present in a drill, which doesn't wait for the end of the load: `waitedMs` counts from the request's answer */
  isDuringLoad?: true
  /** present in a drill if the effect was there, and was read again at the end. If it then `fails`, it was lost */
  isRepeated?: true
  found: Found
  /** what was found instead, or why nothing was */
  why?: Text
  request?: CheckedRequest
  /** when the first reading that failed began */
  missedNs?: number
  /** for at most one row: how many there were */
  rows?: number
  /** a count that should be 1 was higher */
  isDoubled?: true
  /** when a later request got the same id, which makes it open whose effect was read */
  reissuedNs?: number
}

export interface CheckedRequest {
  /** the values by which it was looked up, such as `id=17` */
  label: string
  outcome: Outcome
  startNs: number
  settledNs: number
}
