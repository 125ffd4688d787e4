/** Reads from a trace how long a caller has waited for a held call, and how that was seen. */
import { callerOf } from '@shared/call-by-call/settings'
import type { Round } from '@shared/run/records/round'
import type { Wait } from '@shared/timeouts/timeouts'
import type { QuestionKind } from '@shared/vocabulary/timeouts'
import { ancestorsOf, endOf, lastEventMs, type Trace, type TracedCall } from './traces'

/** A busy computer can put this much time between two things that a program does at once. */
export const AT_ONCE_MS = 150
/** The lab learns of an exit some time after the connections of the process have closed. */
const EXIT_WITHIN_MS = 500
/** Two times count as the same within this share. */
export const TOLERANCE = 0.05

/** Whether a time is longer than another one by more than measuring can explain. */
export const isLonger = (ms: number, thanMs: number): boolean => ms > thanMs * (1 + TOLERANCE) + AT_ONCE_MS

/** Returns null if no call was held, the lab has closed it or can't date it, or the caller didn't wait for what was held. */
export function readWait(trace: Trace, exits: Round['exits'] = []): Wait | null {
  const [held] = trace.hits
  if (!held || held.ending === 'cut') return null
  const { kind, target } = trace.sending.question!
  const { patienceMs = Infinity } = trace.sending
  const closedMs = endOf(held) - held.atMs
  const wentOnMs = kind === 'refused' ? null : wentOnAfterMs(trace)
  const isNeeded = kind === 'stall' || kind === 'trickle' || target.call === null
  if (isNeeded && isUnawaited(trace)) return null
  const wait = (ms: number | null, seen: Wait['seen']): Wait => ({
    ms: ms && Math.round(ms),
    watched_ms: Math.round(ms ?? Math.min(trace.untilMs - held.atMs, patienceMs)),
    seen,
  })
  if (wentOnMs !== null) return wait(wentOnMs, 'went-on')
  if (closedMs === Infinity) return wait(null, 'still-waiting')
  if (isUndated(trace)) return null
  const hasExited = exits.some(({ service, atMs }) => service === callerOf(held.link) && isJustBefore(held, atMs))
  return wait(closedMs, hasExited ? 'exited' : (ENDS[kind] ?? (held.stream === undefined ? 'closed' : 'ended-stream')))
}

/** how these waits show their end */
const ENDS: Partial<Record<QuestionKind, Wait['seen']>> = {
  connect: 'stopped-connecting',
  dead: 'closed',
  refused: 'answered',
}

/** Whether the lab has looked too rarely to tell how long an attempt to connect has lasted. */
export const isUndated = ({ hits: [held] }: Trace): boolean =>
  held !== undefined && (held.blurMs ?? 0) > Math.max(AT_ONCE_MS, TOLERANCE * (endOf(held) - held.atMs))

/**
 * Whether a pool may have decided when a caller went on from an attempt to connect: it had no room for a new connection
 * at first, or it handed out one that the lab had closed.
 */
export function mayBeDueToPool(trace: Trace): boolean {
  const { kind, target } = trace.sending.question!
  const wentOnMs = kind === 'connect' ? wentOnAfterMs(trace) : null
  if (wentOnMs === null) return false
  return wentOnMs < 2 * AT_ONCE_MS || isLonger(trace.hits[0]!.atMs - trace.sending.atMs, target.atMs)
}

const isJustBefore = (call: TracedCall, exitMs: number): boolean => Math.abs(exitMs - endOf(call)) <= EXIT_WITHIN_MS

/** Whether a process has exited before a question among several had its answer, so that another one may have caused it. */
export function isSpoiled(trace: Trace, exits: Round['exits']): boolean {
  const endMs = trace.hits.some(({ ending }) => ending === 'open') ? trace.untilMs : lastEventMs(trace)
  return !trace.sending.isAlone && exits.some(({ atMs }) => endMs >= atMs - EXIT_WITHIN_MS)
}

/** Whether the caller has answered in its usual time, and has left a call waiting for which it usually seems to wait. */
export function isUnawaited(trace: Trace): boolean {
  const { target } = trace.sending.question!
  const [held] = trace.hits
  if (!held?.parent || target.isLate || held.parent.ending !== 'answered' || wasStopped(trace)) return false
  const answeredMs = endOf(held.parent)
  return answeredMs - held.atMs <= withMargin(2 * target.outerMs) && endOf(held) > answeredMs + AT_ONCE_MS / 10
}

/** Returns the time until which a caller may only be a little slower than usual. */
const withMargin = (usualMs: number): number => usualMs + 60

/** Returns the calls that the caller of the held one has made for the same request. */
const siblingsOfHeld = ({ calls, hits: [held], sending }: Trace): TracedCall[] =>
  calls.filter(({ parent, link }) => parent === held!.parent && (sending.question!.links?.includes(link) ?? true))

/** Whether the caller has done nothing at the time at which it usually does the next thing. */
function wasStopped(trace: Trace): boolean {
  const [held] = trace.hits
  const { usualMs, nextMs } = trace.sending.question!.target
  const siblings = siblingsOfHeld(trace).filter((call) => call.atMs > held!.atMs + usualMs / 2)
  return Math.min(endOf(held!.parent!), siblings[0]?.atMs ?? Infinity) > held!.atMs + withMargin(1.3 * nextMs)
}

/**
 * Returns after what time the caller went on, if it left the connection of the held call open; null = it didn't. The
 * shortest time of all attempts counts, because that of the last one includes no pause.
 */
export function wentOnAfterMs(trace: Trace): number | null {
  const { kind, target, isRetried } = trace.sending.question!
  const [held] = trace.hits
  if (!held?.parent || held.parent.ending === 'open' || target.isLate || isUnawaited(trace)) return null
  const { parent } = held
  const answeredMs = parent.ending === 'given-up' ? Infinity : endOf(parent)
  // A caller that hedges a call, or does something else meanwhile, closes it when it answers.
  if (endOf(held) < Infinity && endOf(held) <= answeredMs + AT_ONCE_MS) return null
  // Other work of the caller may make calls of the same name, or connect to the same service.
  const areHitsOwn = kind === 'connect' ? isRetried === true : !target.hasLookalikes
  const own = siblingsOfHeld(trace).filter((call) => areHitsOwn || !trace.hits.includes(call))
  // Calls that a caller makes side by side go on, but only for their usual time.
  const [isStopped, isOk] = [wasStopped(trace), trace.sending.answer?.outcome === 'ok']
  const blindMs = withMargin(isStopped ? 0 : 2 * target.outerMs)
  const nextAfter = ({ atMs }: TracedCall): number =>
    Math.min(answeredMs, own.find((call) => call.atMs > atMs + blindMs)?.atMs ?? Infinity) - atMs
  const ms = Math.min(...[held, ...trace.hits.filter((hit) => own.includes(hit))].map(nextAfter))
  // A caller that carries on as usual does its own work before the next thing that shows.
  const workMs = isStopped && isOk ? Math.max(0, target.nextMs - target.usualMs) : 0
  return ms < Infinity ? Math.max(ms - workMs, 1) : null
}

/** Returns when the first of the calls that were waiting for this one was given up; null = none was before it ended. */
export function outerLeftMs(call: TracedCall): number | null {
  const left = ancestorsOf(call).filter(({ ending }) => ending === 'given-up')
  const leftMs = Math.min(...left.map(endOf))
  return leftMs < Infinity && leftMs <= endOf(call) + AT_ONCE_MS ? leftMs : null
}

/** Whether a call has lasted for as long as it has said that it would wait. */
export const hasReachedDeadline = ({ deadlineMs, tookMs }: TracedCall): boolean =>
  deadlineMs !== undefined && !isLonger(deadlineMs, tookMs)

/** Whether the held call has ended so soon after an outer one that it may have been canceled. */
export function mayBeCanceled({ hits: [held] }: Trace): boolean {
  if (held?.ending !== 'given-up' || hasReachedDeadline(held)) return false
  const left = ancestorsOf(held).filter(({ ending }) => ending === 'given-up')
  return left.some((outer) => endOf(held) - endOf(outer) >= -AT_ONCE_MS && endOf(held) - endOf(outer) <= 1_000)
}
