/** The kinds of things that `faultline timeouts` tries, measures and marks. */

/**
 * What a caller waits for.
 * - `connect`: a new connection, whose SYN gets no reply.
 * - `answer`: the start of an answer.
 * - `stall`: the rest of an answer that has stopped after its head.
 * - `trickle`: the end of an answer that arrives byte by byte. Only a limit on the whole call ends this wait.
 */
export const WAIT_KINDS = ['connect', 'answer', 'stall', 'trickle'] as const
export type WaitKind = (typeof WAIT_KINDS)[number]

/** How each attempt of a call fails. `error` is a 503 or a store's transient error, `throttled` a 429 with `Retry-After`. */
export const FAILURE_KINDS = ['reset', 'error', 'throttled', 'silence'] as const
export type FailureKind = (typeof FAILURE_KINDS)[number]

/** What can be wrong with the timeouts and retries of a link, the gravest first. */
export const TIMEOUT_FLAG_KINDS = [
  'no-timeout',
  'repeated-write',
  'inner-timeout',
  'retry-cannot-fit',
  'layered-retries',
  'no-cap',
  'no-pause',
  'idle-race',
] as const
export type TimeoutFlagKind = (typeof TIMEOUT_FLAG_KINDS)[number]
