/** How clients retry. The load generator needs this without the reader of plans. */

export const RETRY_DEFAULTS = {
  times: 2,
  backoff: 'exponential',
  waitMs: 100,
  maxWaitMs: 5_000,
  jitter: 'full',
  budget: null,
} as const

/** Most retries of a request that a plan or a fault can set. */
export const RETRIES_MAX = 20
