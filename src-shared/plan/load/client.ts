/**
 * Client settings: timeouts, connection pool and resilience policies. `sections/fields.ts` says what each setting
 * means.
 */
import type { ValuesOf } from '../../yaml/field'
import type { policyFields } from '../sections/fields'
import { RETRY_DEFAULTS } from './retries'

type PolicySettings = { [P in keyof typeof policyFields]: ValuesOf<(typeof policyFields)[P]> }
export type RetrySettings = PolicySettings['retry']
export type RateLimitSettings = PolicySettings['rateLimit']

/** An absent policy is not used. */
export interface ClientPolicies extends Partial<PolicySettings> {
  /** local: a read that no leader answers goes to any node, which may return stale data */
  fallback?: 'local'
}

export interface ClientSettings extends ClientPolicies {
  connectTimeoutMs: number
  readTimeoutMs: number
  /** maximum connections to each node; null = no limit */
  pool: number | null
  /** requests go to a new leader at once; otherwise they stay with a node until it fails */
  followLeader?: true
  /** with `followLeader`: requests go to a new leader only after one has failed */
  sticky?: true
}

/** Returns the settings with another number of retries. Clients that have no retry settings get the defaults. */
export function withRetries(client: ClientSettings, times: number): ClientSettings {
  const { retry = RETRY_DEFAULTS, ...others } = client
  return times === 0 ? others : { ...others, retry: { ...retry, times } }
}

/** Returns the longest wait before a retry, counted from 1. Jitter only shortens it. */
export function backoffMs({ backoff, waitMs, maxWaitMs }: RetrySettings, retry: number): number {
  return Math.min(maxWaitMs, backoff === 'fixed' ? waitMs : waitMs * 2 ** (retry - 1))
}

/**
 * Returns the longest time from the first byte sent, or the connection attempt, to the end of an operation with all its
 * retries.
 */
export function longestOperationMs(client: ClientSettings, nodes: number): number {
  const { connectTimeoutMs, readTimeoutMs, retry, fallback } = client
  const tryMs = connectTimeoutMs + readTimeoutMs
  const retries = Array.from(
    { length: retry?.times ?? 0 },
    (_, i) => backoffMs(retry!, i + 1) + longestWaitMs(client) + tryMs,
  )
  return retries.reduce((sum, ms) => sum + ms, tryMs) + (fallback ? nodes * 2 * connectTimeoutMs : 0)
}

/**
 * Returns the longest time that an attempt waits before anything is sent: for each policy, then for a connection of the
 * pool.
 */
export function longestWaitMs({
  connectTimeoutMs,
  readTimeoutMs,
  breaker,
  bulkhead,
  rateLimit,
}: ClientSettings): number {
  const forTheProbe = breaker ? 2 * connectTimeoutMs + readTimeoutMs : 0
  return connectTimeoutMs + (bulkhead ? connectTimeoutMs : 0) + (rateLimit?.waitMs ?? 0) + forTheProbe
}
