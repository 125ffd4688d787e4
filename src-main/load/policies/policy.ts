/**
 * The interface of a client policy. A policy wraps the function that sends a request. To add one, write it and list it
 * in `index.ts`.
 */
import type { ClientSettings } from '@shared/plan/load/client'
import type { AnyRequest, Settled } from '../outcome'

/** How an attempt differs from the default, which goes to the presumed leader. */
export interface AttemptOptions {
  /** Which of the group's clients sends it, from 0. Only matters if every node serves. */
  sender?: number
  /** Ask the node that follows the presumed leader by this many places. */
  skip?: number
  /** Ask for the node's local value, however old. */
  isLocal?: boolean
  /** Latest end of the attempt, if the operation has used some of its time before. */
  deadlineNs?: number
  /** Abort the attempt when its answer is no longer needed. */
  signal?: AbortSignal
}

/** Sends a request and returns its result. Never rejects. */
export type Send = (request: AnyRequest, way?: AttemptOptions) => Promise<Settled>

export interface PolicyContext {
  nodes: number
  /** one attempt, without any policy */
  send: Send
  /** monotonic time, ns */
  now(): number
  /** uniform in [0, 1) */
  random(): number
  /** whether a write that is sent again takes effect only once */
  hasSessions: boolean
  /** the number of retries that a fault has set; null = as planned */
  changedRetries(): number | null
}

/** @returns a wrapper for the next function; null if the plan does not use this policy */
export type Policy = (settings: ClientSettings, around: PolicyContext) => ((next: Send) => Send) | null

/** Statuses that mean the request itself was wrong: another attempt or another node would give the same answer. */
const REQUEST_ERRORS = new Set(['400', '409', '413'])

/** Error texts of requests that the client's own policies refused. */
export const REFUSALS = {
  breaker: 'circuit open',
  bulkhead: 'bulkhead full',
  rateLimit: 'over the rate limit',
} as const
const REFUSAL_TEXTS = new Set<string>(Object.values(REFUSALS))

export const isRefused = ({ error }: Settled): boolean => error !== undefined && REFUSAL_TEXTS.has(error)

/** Whether the service did not answer, or asked the client to try later. */
export function isServiceFailure(settled: Settled): boolean {
  if (settled.outcome === 'ok' || isRefused(settled)) return false
  return !(settled.isRequestError ?? REQUEST_ERRORS.has(settled.error ?? ''))
}

/** The result of a request that a policy refused. It counts as sent in time, since the plan demanded the refusal. */
export function refused(why: (typeof REFUSALS)[keyof typeof REFUSALS], begunNs: number, nowNs: number): Settled {
  return {
    outcome: 'fail',
    isTimedOut: false,
    error: why,
    begunNs,
    startNs: nowNs,
    settledNs: nowNs,
    node: null,
    attempts: 0,
  }
}
