/**
 * Finds out which request has caused each call of a round, and through which outer call. With one request under way,
 * all calls are its own. With several, all but one usually wait for a held call, so they can't have made a new one.
 * A message carries its request to a consumer: a delivery belongs to the request that has published it.
 */
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import type { Round, RoundCall, Sending } from '@shared/run/records/round'
import type { CallOnLink } from '@shared/timeouts/timeouts'

/** Work for which nobody waits counts as a request's own for this long after the last thing that it did. */
export const LATE_WITHIN_MS = 2_000

/** A caller connects within this time of the call or the answer that makes it do so. */
const CAUSE_WITHIN_MS = 100

export interface TracedCall extends RoundCall {
  /** the call or request that its caller had got; null = none, as for a worker */
  parent: TracedCall | null
  /** only for an attempt to connect: by how much its time may be off */
  blurMs?: number
}

/** What one sending has caused, for as long as the lab has watched it. */
export interface Trace {
  sending: Sending
  /** the user's request, as a call to its service; null = none was sent */
  root: TracedCall | null
  calls: TracedCall[]
  /** the calls that the fault of its question has kept from being answered */
  hits: TracedCall[]
  /** the end of the time that it covers. Calls that end later are `open` */
  untilMs: number
  /** another request may have made one of its hits, or a retry that it lacks */
  isMixed: boolean
}

/** A trace while it is being built. */
interface OpenTrace extends Trace {
  /** by service: the latest call or request that has reached it, and earlier ones that still wait */
  received: Map<string, TracedCall[]>
  /** by service: the latest of its messages that the service has got. No call waits for that work, so it is no parent */
  consumed: Map<string, TracedCall>
}

export const keyOf = ({ link, call }: CallOnLink): string => `${link} ${call ?? ''}`

export const endOf = ({ atMs, tookMs, ending }: RoundCall): number => (ending === 'open' ? Infinity : atMs + tookMs)

/** Whether a call is open, and its answer is due. A blocking pop and a subscription may stay open for good. */
export const awaitsAnswer = ({ ending, kind, isStreaming }: RoundCall): boolean =>
  ending === 'open' && kind !== 'delivery' && !isStreaming

/** The times of a call and of the one around it may come from different processes. */
const SKEW_MS = 10

/** Whether a call has ended before the call or request that caused it. */
export const endsWithin = (call: TracedCall, outer: TracedCall | null): boolean =>
  outer !== null && endOf(call) <= endOf(outer) + SKEW_MS

/** Returns the calls and the request that have led to a call, the innermost first. */
export const ancestorsOf = ({ parent }: TracedCall): TracedCall[] => (parent ? [parent, ...ancestorsOf(parent)] : [])

/** Returns when a call of a trace last began or ended, up to a moment. */
export function lastEventMs({ sending, root, calls }: Trace, atMs = Infinity): number {
  const times = [...(root ? [root] : []), ...calls].flatMap((call) => [call.atMs, endOf(call)])
  return times.reduce((last, ms) => (ms <= atMs && ms < Infinity ? Math.max(last, ms) : last), sending.atMs)
}

/**
 * @param background the keys of the calls that the system makes by itself
 * @returns a trace for each sending, and the calls that none has caused
 */
export function traceRound(
  round: Pick<Round, 'sendings' | 'calls' | 'tookMs'>,
  background: ReadonlySet<string>,
): { traces: Trace[]; unowned: RoundCall[] } {
  const traces = round.sendings.map((sending) => emptyTrace(sending, round.tookMs))
  const unowned: RoundCall[] = []
  for (const call of round.calls) {
    const begun = traces.filter(({ sending }) => sending.atMs <= call.atMs && sending.request !== null)
    const working = begun.filter((trace) => isWorkingAt(trace, call))
    const candidates = working.length > 0 || background.has(keyOf(call)) ? working : begun
    const owner =
      call.hitFor === undefined
        ? (publisherOf(call, begun) ?? latestOf(candidates, call, working.length > 0))
        : traces[call.hitFor]
    if (!owner) unowned.push(call)
    else add(owner, call)
    markMixed([...new Set([...working, ...(owner ? [owner] : [])])], call)
  }
  const closed = traces.map(({ received: _received, consumed: _consumed, ...trace }) => trace)
  return { traces: closed.map((trace) => withRefusal(clipped(dated(trace)))), unowned }
}

function emptyTrace(sending: Sending, tookMs: number): OpenTrace {
  const { to, atMs, answer, leftMs, endMs } = sending
  const ending = leftMs !== undefined ? 'given-up' : answer ? 'answered' : 'open'
  const rootMs = leftMs === undefined ? (answer?.tookMs ?? 0) : leftMs - atMs
  const root: TracedCall = { link: `->${to}`, call: null, atMs, tookMs: rootMs, ending, parent: null }
  return {
    sending,
    root: to === null ? null : root,
    received: new Map(to === null ? [] : [[to, [root]]]),
    consumed: new Map(),
    calls: [],
    hits: [],
    untilMs: endMs ?? tookMs,
    isMixed: false,
  }
}

/** Returns the call that the caller of this one had got last, preferably one that still waits. */
function parentOf({ received }: OpenTrace, { link, atMs }: RoundCall): TracedCall | null {
  const got = received.get(callerOf(link)) ?? []
  const open = got.filter((one) => endOf(one) > atMs)
  // A health check may arrive at the same moment.
  return open.findLast(({ isBackground }) => !isBackground) ?? open.at(-1) ?? got.at(-1) ?? null
}

/** Returns the trace that has published the message of a delivery. Equal messages arrive in the order of their publishes. */
function publisherOf({ isPushed, message, link }: RoundCall, traces: readonly OpenTrace[]): OpenTrace | undefined {
  if (!isPushed || !message) return undefined
  const counted = traces.flatMap((trace) => {
    const same = trace.calls.filter((one) => one.message?.hash === message.hash)
    const published = same.filter((one) => !one.isPushed && !one.isWithheld).length
    const delivered = same.filter((one) => one.isPushed && one.link === link).length
    return published > 0 ? { trace, isDue: delivered < published } : []
  })
  return (counted.find(({ isDue }) => isDue) ?? counted.at(-1))?.trace
}

/** Whether the caller of a call had a message of this trace that it had not acknowledged, and no held call for it. */
function isConsumingAt({ consumed, hits }: OpenTrace, { link, atMs }: RoundCall): boolean {
  const delivery = consumed.get(callerOf(link))
  if (!delivery) return false
  // With automatic acknowledgement, nothing shows when the work ends.
  const endMs = delivery.ending === 'sent' ? delivery.atMs + CAUSE_WITHIN_MS : endOf(delivery)
  return endMs > atMs && !hits.some((hit) => hit.atMs >= delivery.atMs && endOf(hit) > atMs)
}

/** Whether the caller of a call had an open request or message of this trace, which was not waiting for a held call. */
function isWorkingAt(trace: OpenTrace, call: RoundCall): boolean {
  if (call.isPushed) return false
  const parent = parentOf(trace, call)
  if (!parent || endOf(parent) <= call.atMs) return isConsumingAt(trace, call)
  const isWaiting = (hit: TracedCall): boolean =>
    [hit, ...ancestorsOf(hit)].some((one) => one.parent === parent && endOf(one) > call.atMs)
  return !trace.hits.some(isWaiting)
}

/** Returns the trace that has been active last. One that isn't working there must have been active lately. */
function latestOf(traces: readonly OpenTrace[], call: RoundCall, areWorking: boolean): OpenTrace | undefined {
  if (areWorking && traces.length === 1) return traces[0]
  const timed = traces.map((trace) => ({ trace, sinceMs: call.atMs - lastEventMs(trace, call.atMs) }))
  const latest = timed.toSorted((a, b) => a.sinceMs - b.sinceMs)[0]
  if (latest && (areWorking || latest.sinceMs <= LATE_WITHIN_MS)) return latest.trace
  // A caller that gives up without closing goes on long after the last thing that the tap has seen.
  const waiting = traces.filter((trace) => parentOf(trace, call) !== null)
  return waiting.findLast((trace) => hasGoneOnWith(trace, call))
}

/** Whether the caller answered just after this call, although its held call was still open. */
function hasGoneOnWith(trace: OpenTrace, call: RoundCall): boolean {
  const parent = parentOf(trace, call)!
  const afterMs = endOf(parent) - call.atMs
  const isAnswered = parent.ending === 'answered' && afterMs >= 0 && afterMs <= LATE_WITHIN_MS
  return isAnswered && trace.hits.some((hit) => hit.parent === parent && endOf(hit) > endOf(parent))
}

function add(trace: OpenTrace, call: RoundCall): void {
  const traced = { ...call, parent: call.isPushed ? null : parentOf(trace, call) }
  trace.calls.push(traced)
  // A retry on a connection that is silent already reaches no fault.
  const isBehindHit = call.isWithheld && trace.hits.some((hit) => keyOf(hit) === keyOf(call))
  if (call.hitFor === undefined ? isBehindHit : !call.isBefore) trace.hits.push(traced)
  else if (call.isPushed) trace.consumed.set(callerOf(call.link), traced)
  else if (!call.isWithheld)
    trace.received.set(calleeOf(call.link), [
      ...(trace.received.get(calleeOf(call.link)) ?? []).filter((one) => endOf(one) > call.atMs),
      traced,
    ])
}

/** Marks the traces that could each have made a call, if it looks like a retry of one of them. */
function markMixed(traces: readonly Trace[], call: RoundCall): void {
  if (traces.length < 2) return
  const isRetry = ({ hits: [first], untilMs }: Trace): boolean =>
    first !== undefined && first.atMs < call.atMs && call.atMs < untilMs && keyOf(first) === keyOf(call)
  for (const trace of traces) trace.isMixed ||= isRetry(trace) || call.hitFor !== undefined
}

/**
 * Adds the call that waits for a service which refuses connections. No tap sees it. It begins at its usual time, and ends
 * when its caller answers.
 */
function withRefusal(trace: Trace): Trace {
  const { sending, root, calls } = trace
  if (sending.question?.kind !== 'refused') return trace
  const { link, call, outer, sinceOuterMs = 0, usualMs, outerMs } = sending.question.target
  const parent = outer[0] ? calls.find((one) => keyOf(one) === keyOf(outer[0]!)) : root
  if (!parent || calls.some((one) => one.link === link && one.ending === 'answered')) return trace
  const workMs = sending.answer?.outcome === 'ok' ? outerMs - usualMs : sinceOuterMs
  const ending = parent.ending === 'answered' ? 'given-up' : parent.ending === 'open' ? 'open' : 'cut'
  const tookMs = Math.max(1, parent.tookMs - workMs)
  const atMs = parent.atMs + Math.min(sinceOuterMs, ending === 'open' ? Infinity : parent.tookMs)
  return { ...trace, hits: [{ link, call, atMs, tookMs, ending, parent }] }
}

/**
 * Dates the attempts to connect, which were only looked up now and then. A caller connects when it has got a call or an
 * answer, and goes on when it gives up. The taps know these times exactly.
 */
function dated(trace: Trace): Trace {
  for (const call of trace.calls.filter(({ polled }) => polled)) {
    const { parent, polled } = call
    const { afterMs, lastSeenMs } = polled!
    const siblings = trace.calls.filter((one) => one.parent === parent && !one.polled)
    const causesMs = [parent?.atMs ?? -Infinity, ...siblings.map(endOf)]
    const effectsMs = [parent?.ending === 'answered' ? endOf(parent) : Infinity, ...siblings.map(({ atMs }) => atMs)]
    const causeMs = Math.max(...causesMs.filter((ms) => ms >= afterMs - CAUSE_WITHIN_MS && ms <= call.atMs))
    const effectMs = Math.min(...effectsMs.filter((ms) => ms >= lastSeenMs && ms <= endOf(call)))
    const [startSpanMs, endSpanMs] = [call.atMs - afterMs, call.ending === 'open' ? 0 : endOf(call) - lastSeenMs]
    const atMs = causeMs > -Infinity ? Math.max(causeMs, afterMs) : afterMs + startSpanMs / 2
    const endMs = effectMs < Infinity ? effectMs : lastSeenMs + endSpanMs / 2
    const blurMs = blurOf(startSpanMs, causeMs) + blurOf(endSpanMs, effectMs)
    Object.assign(call, { atMs, tookMs: call.ending === 'open' ? 0 : Math.max(0, endMs - atMs), blurMs })
  }
  return trace
}

/** Returns by how much a moment between two looks may be off. In a long span, an event may be there by chance. */
const blurOf = (spanMs: number, eventMs: number): number =>
  Math.max(0, spanMs - (Number.isFinite(eventMs) ? 2 * CAUSE_WITHIN_MS : 0)) / 2

/** Removes what has happened since the lab stopped watching. */
function clipped(trace: Trace): Trace {
  const { root, untilMs } = trace
  const isSeen = ({ atMs }: TracedCall): boolean => atMs < untilMs
  const hasOutlasted = (call: TracedCall): boolean => (call.polled?.lastSeenMs ?? endOf(call)) > untilMs
  for (const call of [...(root ? [root] : []), ...trace.calls]) if (hasOutlasted(call)) call.ending = 'open'
  return { ...trace, calls: trace.calls.filter(isSeen), hits: trace.hits.filter(isSeen) }
}
