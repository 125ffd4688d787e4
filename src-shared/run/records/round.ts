/**
 * The records of a run that measures timeouts. A round sends one or more requests, each with at most one question, and
 * lasts until all are answered. Times are ms since the round began. No record has a value of a request or an answer.
 */
import type { SlowAnswer } from '../../timeouts/slow-answers'
import type { CallOnLink, LastingDamage, NoWait, TimeoutSetting } from '../../timeouts/timeouts'
import type { QuestionKind } from '../../vocabulary/timeouts'
import type { SeenAnswer } from './attempt'
import type { IdleConnection, LinkCall } from './calls'

export interface Round {
  kind: 'round'
  /**
   * - `idle`: no request is sent, to learn what the system does by itself.
   * - `usual`: a request is sent without a fault, to learn its calls.
   * - `aside`: it prepares a round, or checks that the system works again.
   * - `reuse`: requests are sent twice, the second time just before a server would close their idle connections.
   * - `link`: requests are sent one after the other, while every call on one link fails.
   * - `end`: nothing is sent. It shows that all questions were asked.
   */
  purpose: 'idle' | 'usual' | 'aside' | 'reuse' | 'questions' | 'link' | 'end'
  /** since the run's origin */
  atNs: number
  tookMs: number
  sendings: Sending[]
  /** in the order in which they began */
  calls: RoundCall[]
  /** the connections that were closed while idle, and those that were idle at the end */
  idle: RoundIdle[]
  /** only for `reuse`: the links that it is about */
  reused?: string[]
  /** the link whose idle connections the lab has closed, without sending a request */
  closed?: string
  /** from when on each request was sent once more, and the connections were then left idle; absent = they weren't */
  idleFromMs?: number
  /** the services of which a process has ended by itself */
  exits: { service: string; atMs: number }[]
}

/** One request. For a call in the background, it is only the time from which that call is hit. */
export interface Sending {
  /** null = nothing is sent */
  request: string | null
  /** the service that gets it */
  to: string | null
  atMs: number
  /** absent = none has come */
  answer?: SeenAnswer
  /** when the user closed the connection */
  leftMs?: number
  question?: Question
  /** no other request was under way, so the fault could hit all calls of its name */
  isAlone?: true
  /** for how long its call was to be held */
  patienceMs?: number
  /** all attempts together had only `patienceMs`, and late ones were awaited only briefly */
  isBrief?: true
  /** when the lab stopped watching it. What happens afterwards says nothing about the question */
  endMs?: number
  /** it is asked again: the lab has ended its fault early, or the request has failed without the fault too */
  isWithdrawn?: true
  /** while its call was held, the same request without a fault didn't pass */
  blocksOthers?: true
  /** afterwards, the same request without a fault left its call out */
  opensBreaker?: true
  /** whether its call came again without a restart, after the lab had reset the connection; absent = that wasn't watched */
  reconnect?: { isSeen: boolean; watchedMs: number }
  /** afterwards, the same request without a fault failed until a restart, or beyond it */
  lasts?: LastingDamage
}

export interface Question {
  kind: QuestionKind
  target: Target
  /** the fault hits every call on the link of the target */
  isOfLink?: true
  /** the call is known to be repeated after some failure */
  isRetried?: boolean
  /** the links that its request is known to use. Calls on others may be left over from earlier rounds; absent = all */
  links?: string[]
  /** only for `proof`: the settings whose value matches the timeout, each with its value since the restart */
  settings?: { usual: TimeoutSetting; trial: TimeoutSetting }[]
  /** only for `slow`: the time of each answer, and the P99 of the distribution that it is taken from */
  slow?: SlowAnswer & { latencyMs: number }
}

/** A call that is measured, with what is known about it from requests without a fault. */
export interface Target extends CallOnLink, Pick<LinkCall, 'protocol' | 'kind'> {
  /** the request that causes it; null = the system makes it by itself */
  request: string | null
  /** A request may make it several times. Only the last one is hit, so that all further ones are retries. */
  nth: number
  /** the calls that have to fail first, because it is their fallback */
  behind: (Pick<Target, 'link' | 'call' | 'nth' | 'protocol'> & { failure: 'reset' | 'error' | 'refused' })[]
  /** the calls that wait for it, the innermost first */
  outer: CallOnLink[]
  /** the other links that the request uses before it */
  before: string[]
  /** since the request was sent */
  atMs: number
  usualMs: number
  /** from its start to the next thing that its caller does after its end: a call, or its own answer */
  nextMs: number
  /** the usual time of the call or request that causes it */
  outerMs: number
  /** since the start of that call or request */
  sinceOuterMs?: number
  /** why its caller doesn't wait for an answer; absent = it does */
  noWait?: NoWait
  /** it has a stream of its own, on a connection that other calls may share */
  hasStream?: true
  /** it publishes or delivers a message, so its answer has no body */
  isMessage?: true
  /** no fault can answer it with an error */
  isUnrefusable?: true
  /** nobody waits for it, as for the work of a queue */
  isLate: boolean
  /** only the first request after a start makes it */
  isCached: boolean
  /** a poll has the same name, or the request makes it a varying number of times. These would look like retries */
  hasLookalikes: boolean
}

export interface RoundCall extends CallOnLink, Omit<LinkCall, 'atNs' | 'request' | 'fault'> {
  /** negative for one that was already waiting. An attempt to connect counts as a call, if the lab lets it hang */
  atMs: number
  /** the index of the sending whose fault has hit it */
  hitFor?: number
  /** that fault only leads to a fallback */
  isBefore?: true
  /** no request has caused it, or the system was known to make such calls by itself */
  isBackground?: true
  /** Attempts to connect are looked up now and then. This one began after `afterMs`, and lasted until `lastSeenMs` at least */
  polled?: { afterMs: number; lastSeenMs: number }
}

export interface RoundIdle extends Omit<IdleConnection, 'atNs'> {
  atMs: number
}
