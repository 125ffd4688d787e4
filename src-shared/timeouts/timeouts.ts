/**
 * The timeouts and retries of a system, as they were measured: `timeouts` in `report.json`. A figure that was not
 * measured is absent. A wait whose `ms` is null was measured, and no timeout was seen.
 */
import type { Text } from '../languages/text'
import { type CallKind, type ProtocolName, traitsOf } from '../protocols/protocols'
import type { UnreadFields } from '../protocols/unread'
import type { LoggedError } from '../logged-error'
import type { BadAnswerKind, FailureKind, TimeoutFlagKind, WaitKind } from '../vocabulary/timeouts'
import type { SlowOutcome, TimeoutAdvice, ValuePlace } from './advice'

export interface Timeouts {
  /** those whose wait for an answer was measured, or that have none; with `ask: failures`, those with any figure */
  links: LinkTimeouts[]
  /** the gravest first */
  flags: TimeoutFlag[]
  requests: RequestCalls[]
  not_measured: NotMeasured[]
  /** one for each request and each link that it uses. Only with `ask: failures` */
  uses?: LinkUse[]
  /** only with `ask: failures`: the idle system makes calls, such as polls */
  has_background?: true
  /** the services that have exited, and that their restart policy would have started again; absent = none */
  restarted_by_policy?: string[]
  /** the range of each timeout, and a value in it */
  advice?: TimeoutAdvice
  /** why the result is incomplete, as after the end of its budget; null = it isn't. What it has measured holds anyway */
  inconclusive: Text | null
  /** how long callers were left waiting at most: `--longest` */
  longest_ms: number
  /** the longest time for which the lab really had to wait */
  longest_wait_ms: number
  /** from the moment that the system was up */
  took_ms: number
}

export interface LinkTimeouts extends UnreadFields {
  /** such as `web->payments` */
  link: string
  /** null = the tap can't read it, so its only call has no name, and `attempts` count connections */
  protocol: ProtocolName | null
  /** the longest wait for an answer among its calls; null = one of them showed no timeout; absent = none of them waits */
  timeout_ms?: number | null
  /** the most among its calls; null = they could not be counted, or the protocol has no such failure */
  attempts: Record<FailureKind, number | null>
  idle?: IdleConnections
  /** only with `ask: failures`: the caller has exited when its idle connections were closed */
  exits_when_closed?: true
  /** each route of an application; for a store, a read and a write */
  calls: CallTimeouts[]
}

/** A call, named without values. */
export interface CallOnLink {
  link: string
  /** such as `POST /charges`; null = the tap can't read the link */
  call: string | null
}

export interface CallTimeouts extends CallOnLink {
  /** the request that was sent to cause it; null = the system makes it without any */
  request: string | null
  /** the call whose failure leads to this one; absent = it is no fallback */
  fallback_of?: CallOnLink
  /** a `delivery` waits for work, so neither a long usual time nor a missing timeout is wrong; null = it can't be read */
  kind: CallKind | null
  /** no outer call waits for it, as for the work of a queue. Its retries were awaited for only two seconds */
  is_late?: true
  /** a cache hides it, so its caller was restarted before each fault */
  is_cached?: true
  /** no fault can answer it with an error, as in AMQP 1.0, so `after.error` is absent */
  is_unrefusable?: true
  /** the median without a fault, on this computer */
  usual_ms: number
  /** why its caller doesn't wait for an answer, so that it has no waits and no attempts */
  no_wait?: NoWait
  /** absent = it states none, and its protocol has no way to */
  deadline?: Deadline
  /** after a reset of the one connection that its caller keeps to a broker; absent = the caller has exited, or a restart didn't help either */
  reconnect?: { is_seen: boolean; watched_ms: number }
  /** `connect`, `dead` and `refused` are measured with one call of each link */
  waits: Partial<Record<WaitKind, Wait>>
  /** what happens if each attempt fails in this way */
  after: Partial<Record<FailureKind, Reaction>>
  /** what happens if each attempt acts, but gets a bad answer. Only with `ask: failures`, and where the protocol has one */
  after_bad_answer?: Partial<Record<BadAnswerKind, Reaction>>
  /** whether the caller still waits for it after the user has left, and after its own caller has timed out */
  goes_on: { after_user?: boolean; after_caller?: boolean }
  /** while it waited, the same request without a fault got no answer either: one worker, or one shared connection */
  blocks_others?: true
  /** the variable or setting that has the value of `waits.answer` */
  setting?: NamedSetting
  /** only in a comparison of values */
  slow?: SlowOutcome
}

/** `unconfirmed`: no answer is due, as for a publish without confirms. `pushed`: the caller is the one that answers. */
export type NoWait = 'unconfirmed' | 'pushed'

/** How long a caller says that it will wait, as in `grpc-timeout`. */
export interface Deadline {
  /** null = the call states none */
  ms: number | null
  /** absent = no call that waits for this one states a deadline */
  outer?: OuterDeadline
}

export interface OuterDeadline {
  link: string
  /** what was left of it when the inner call began */
  left_ms: number
  /**
   * The inner deadline, compared with that. None counts as `longer`.
   * - `same`: it is passed on.
   * - `margin`: it is a little shorter, or shorter by the same time in requests with different deadlines.
   */
  inner: 'shorter' | 'margin' | 'same' | 'longer'
}

/** Whether a call has no timeout of its own, but the rest of its outer call's. A proven setting shows that a margin is none. */
export const inheritsDeadline = ({ deadline, setting }: CallTimeouts): boolean =>
  deadline?.outer?.inner === 'same' || (deadline?.outer?.inner === 'margin' && !setting)

export interface Wait {
  /** when the caller gave up; null = it didn't within `watched_ms` */
  ms: number | null
  /** for how long it was left waiting */
  watched_ms: number
  seen: WaitEvidence
}

/**
 * - `closed`: the caller closed the connection.
 * - `ended-stream`: it canceled the stream of the call, or closed the connection that carries it.
 * - `answered`: it answered its own caller. The time includes all attempts.
 * - `went-on`: it left the connection open, but called again or answered its own caller. The time may include a pause.
 * - `stopped-connecting`: its socket, which had got no reply, disappeared from the kernel's table.
 * - `exited`: its process ended.
 * - `still-waiting`: it was still waiting when the lab stopped watching. `ms` is null.
 * - `canceled`: it stopped only because its own caller had left, so `ms` is null.
 */
export type WaitEvidence =
  | 'closed'
  | 'ended-stream'
  | 'answered'
  | 'went-on'
  | 'stopped-connecting'
  | 'exited'
  | 'still-waiting'
  | 'canceled'

/** What a system does when each attempt of a call fails. */
export interface Reaction {
  /** the attempts of the caller for one call of its own caller; null = they can't be told from calls in the background */
  attempts: number | null
  /**
   * Why there may be more; absent = the caller gave up by itself.
   * - `still-trying`: it hadn't stopped when the lab did.
   * - `still-waiting`: its last attempt had not timed out by then.
   * - `canceled`: its own caller left.
   */
  cut_short?: 'still-trying' | 'still-waiting' | 'canceled'
  /** the code that each attempt got, such as `UNAVAILABLE`; absent = it has only a status, or got no answer */
  error?: string
  /** from the end of each attempt to the start of the next */
  pauses_ms: number[]
  /** all attempts for one request, with those that the retries of outer callers cause */
  total: number | null
  /** the links further out on which the call was repeated too, the innermost first */
  repeated_on: string[]
  /** it is a write that was sent again, and nothing was seen that would keep it from acting twice */
  may_act_twice?: true
  /** calls that the request doesn't make without the fault */
  fallbacks: CallOnLink[]
  /** absent = no user has sent a request */
  user?: UserOutcome
  /** services whose process ended */
  exited?: string[]
  /** afterwards, the caller left the call out for a while, as a circuit breaker does */
  opens_breaker?: true
  /** absent = the request worked again without a restart, or a process had exited */
  lasts?: LastingDamage
  /** when the question was asked, since the load start of the run. It finds the lines that services logged meanwhile */
  period?: { from_ms: number; to_ms: number }
  /** the stack trace that the caller, or a service that exited, logged in that time and never without a fault */
  logged?: LoggedError
}

/** The request went on failing after the fault, until the lab restarted a service. */
export interface LastingDamage {
  watched_ms: number
  /** what the last request before the restart got */
  user: UserOutcome
  /** whether that request still made a call on the link */
  calls_again: boolean
  /** the code with which that call failed, such as `25P02`; absent = it didn't fail, or has no code */
  error?: string
  /** the restart didn't help a read with the same values, so a store has kept the failure. `user` is from after it */
  outlasts_restart?: true
}

/** What the user of a request gets while every call on one link fails. */
export interface LinkUse {
  request: string
  link: string
  /** a kind that was not tried with this request is absent */
  after: Partial<Record<FailureKind, UserOutcome>>
  /** only the first request after a start, or the first one with a key, uses the link */
  is_cached?: true
  /** the link to a store of keys. The request uses this link only after a miss there, and then fills the store */
  cached_in?: string
  /** the answer to the user doesn't wait for the link, as with the work of a queue */
  is_late?: true
}

export interface UserOutcome {
  /**
   * - `usual`: a good answer, with the usual status and form.
   * - `other`: a good answer with another status or form, as from a fallback.
   * - `error`: an answer that fails the checks of the request, or a broken connection.
   * - `none`: no answer within `after_ms`.
   */
  got: 'usual' | 'other' | 'error' | 'none'
  /** absent = no answer, or the request is not HTTP */
  status?: number
  after_ms: number
  /** the answer claims success, but fails the checks of the request or shows a made-up value of the lab */
  is_wrong?: true
}

/** What became of the connections of a link that were left idle. */
export interface IdleConnections {
  /**
   * - `caller`, `server`: that side closed one after `after_ms` without data.
   * - `neither`: one stayed open for `after_ms`.
   * - `not-kept`: each is closed when its call is over.
   * - `never-idle`: calls in the background keep using them.
   */
  closed_by: 'caller' | 'server' | 'neither' | 'not-kept' | 'never-idle'
  /** null for `not-kept` and `never-idle` */
  after_ms: number | null
  /** shortly before the server closes a connection, the caller no longer uses it, so there is no race */
  is_discarded?: true
}

/** A variable of a service, or a setting of its description, whose value may be a timeout. */
export interface TimeoutSetting {
  kind: 'variable' | 'setting'
  service: string
  name: string
  /** as the service gets it, such as `1500`, `1.5` or `1500ms` */
  value: string
  /** what that value stands for */
  value_ms: number
  /** absent = no single line of the user's files has the value */
  place?: ValuePlace
}

export interface NamedSetting extends TimeoutSetting {
  /** the restart at another value, and the timeout that followed it */
  proof: { value: string; measured_ms: number }
}

/** The calls of a request, for its waterfall. */
export interface RequestCalls {
  name: string
  /** the service that gets it */
  to: string
  usual_ms: number
  /** each directly after the call that causes it, or after that one's earlier calls. Not all of them are in `links` */
  calls: NestedCall[]
}

export interface NestedCall extends CallOnLink {
  /** 0 = made by the service that gets the request, or by a worker; 1 = made for a call of depth 0 */
  depth: number
  /** false = the outer call is answered without waiting for it, as with the work of a queue */
  is_awaited: boolean
  is_fallback?: true
  no_wait?: NoWait
  /** without a fault, since the request was sent */
  at_ms: number
  usual_ms: number
}

export interface TimeoutFlag {
  kind: TimeoutFlagKind
  link: string
  /** absent = it is about the whole link, or the link can't be read */
  call?: string
  /** the link further out that it conflicts with */
  outer?: string
  /** what was seen, with its figures */
  sentence: Text
  remedy: Text
}

/** A request, a link or one of its figures that the result lacks. */
export interface NotMeasured {
  /** absent = it is about a request */
  link?: string
  /** names it, and says why */
  sentence: Text
}

/** Returns the figures that hold for a call. One statement stands for all, unless clients set a timeout for each call. */
export function figuresOf(
  { links }: Pick<Timeouts, 'links'>,
  { link, call, no_wait }: CallOnLink & Pick<NestedCall, 'no_wait'>,
): CallTimeouts | undefined {
  const { calls = [], protocol } = links.find((one) => one.link === link) ?? {}
  if (no_wait) return calls.find((one) => one.call === call && one.no_wait)
  const timed = calls.filter(({ waits }) => waits.answer)
  const own = calls.find((one) => one.call === call && (one.waits.answer ?? one.no_wait))
  return own ?? (traitsOf(protocol).timesEachCall ? undefined : timed[0])
}

/** Returns `timeout_ms` of a link with these calls. */
export function longestTimeout(calls: readonly CallTimeouts[]): Pick<LinkTimeouts, 'timeout_ms'> {
  const timeoutsMs = calls.flatMap(({ waits }) => (waits.answer ? [waits.answer.ms] : []))
  if (timeoutsMs.length === 0) return {}
  return { timeout_ms: timeoutsMs.includes(null) ? null : Math.max(...(timeoutsMs as number[])) }
}

/** Whether one edit changes both. Services may share a line, as in an env file or an anchor. */
export function isSameSetting(a: TimeoutSetting | undefined, b: TimeoutSetting | undefined): boolean {
  if (!a || !b) return false
  if (a.kind === b.kind && a.name === b.name && (a.kind === 'setting' || a.service === b.service)) return true
  return !!a.place && (['file', 'line', 'before'] as const).every((key) => a.place![key] === b.place?.[key])
}

/** Returns the calls that wait for the one at this index, the innermost first. */
export function outerCalls(calls: readonly NestedCall[], index: number): NestedCall[] {
  const { depth, is_awaited } = calls[index]!
  const parent = is_awaited ? calls.findLastIndex((one, at) => at < index && one.depth === depth - 1) : -1
  return parent < 0 ? [] : [calls[parent]!, ...outerCalls(calls, parent)]
}

/** Returns how long all attempts of a call take if none is answered; null = no timeout was seen. */
export function wholeWaitMs({ waits, after: { silence } }: CallTimeouts): number | null {
  const timeoutMs = waits.answer?.ms ?? null
  const pausesMs = (silence?.pauses_ms ?? []).reduce((sum, ms) => sum + ms, 0)
  return timeoutMs === null ? null : timeoutMs * (silence?.attempts ?? 1) + pausesMs
}
