/** The kinds of things that `faultline timeouts` tries, measures and marks. */

/**
 * What a caller waits for.
 * - `connect`: a new connection, whose SYN gets no reply.
 * - `answer`: the start of an answer.
 * - `stall`: the rest of an answer that has stopped after its head.
 * - `trickle`: the end of an answer that arrives byte by byte. Only a limit on the whole call ends this wait.
 * - `dead`: an answer on a connection that carries nothing any more, not even pings. Keepalive ends this wait.
 * - `refused`: a service that refuses connections. Most callers fail at once, but some wait for it to come back.
 */
export const WAIT_KINDS = ['connect', 'answer', 'stall', 'trickle', 'dead', 'refused'] as const
export type WaitKind = (typeof WAIT_KINDS)[number]

/** The waits that belong to the connections of a link. Each is measured with one call, and disturbs the others. */
export const LINK_WAIT_KINDS = ['connect', 'dead', 'refused'] as const
export type LinkWaitKind = (typeof LINK_WAIT_KINDS)[number]

export const isLinkWait = (kind: QuestionKind | WaitKind): kind is LinkWaitKind =>
  LINK_WAIT_KINDS.some((one) => one === kind)

/**
 * How each attempt of a call fails. `error` is a 503 or a store's transient error, `throttled` a 429 with `Retry-After`.
 * gRPC gets the codes that stand for these.
 */
export const FAILURE_KINDS = ['reset', 'error', 'throttled', 'silence'] as const
export type FailureKind = (typeof FAILURE_KINDS)[number]

/** `cut`: the connection closes after the head. `garbled`: the status is 200, and the body is an error message. */
export const BAD_ANSWER_KINDS = ['cut', 'garbled'] as const
export type BadAnswerKind = (typeof BAD_ANSWER_KINDS)[number]

/** After these, the caller can't know whether its call has acted. */
export const UNANSWERED_KINDS: readonly FailureKind[] = ['silence', 'reset']

/**
 * What the lab finds out with one request.
 * - A kind of failure: what happens if each attempt fails so. `silence` also shows the wait for an answer.
 * - A kind of bad answer: what happens if each attempt gets it.
 * - Another kind of wait: that wait. `refused` also shows the fallbacks that only a service which is down leads to.
 * - `own-timeout`: the wait for an answer, if the caller doesn't learn that its own caller has left.
 * - `awaited`: whether anybody waits for the call.
 * - `leave`: whether the call goes on after the user has left.
 * - `proof`: the wait for an answer, after a restart with other values.
 * - `slow`: whether the caller takes a good answer that comes after a certain time.
 */
export type QuestionKind =
  | FailureKind
  | BadAnswerKind
  | Exclude<WaitKind, 'answer'>
  | 'own-timeout'
  | 'awaited'
  | 'leave'
  | 'proof'
  | 'slow'

export const isFailure = (kind: QuestionKind): kind is FailureKind => FAILURE_KINDS.some((one) => one === kind)

/** Whether a question hits each attempt of a call, and follows the request to its end. */
export const showsReaction = (kind: QuestionKind): kind is FailureKind | BadAnswerKind =>
  isFailure(kind) || BAD_ANSWER_KINDS.some((one) => one === kind)

/** What can be wrong with the timeouts and retries of a link, the gravest first. */
export const TIMEOUT_FLAG_KINDS = [
  'no-timeout',
  'repeated-write',
  'no-reconnect',
  'deadline-not-passed',
  'inner-timeout',
  'retry-cannot-fit',
  'layered-retries',
  'partial-timeout',
  'no-cap',
  'no-pause',
  'idle-race',
] as const
export type TimeoutFlagKind = (typeof TIMEOUT_FLAG_KINDS)[number]
