/** Reads from a trace what a system has done when each attempt of a call failed, and whether it has finished. */
import { traitsOf } from '@shared/protocols/protocols'
import { isWrongAnswer } from '@shared/run/figures/wrong-answer'
import type { SeenAnswer } from '@shared/run/records/attempt'
import type { Reaction, UserOutcome } from '@shared/timeouts/timeouts'
import { showsReaction } from '@shared/vocabulary/timeouts'
import type { Answered } from './survey'
import {
  ancestorsOf,
  awaitsAnswer,
  endOf,
  keyOf,
  LATE_WITHIN_MS,
  lastEventMs,
  type Trace,
  type TracedCall,
} from './traces'
import { AT_ONCE_MS, isUnawaited, outerLeftMs, wentOnAfterMs } from './waits'

/** A caller that is still trying after this many attempts is stopped. The AWS SDKs try DynamoDB 10 times. */
export const ATTEMPTS_MAX = 30
/** The silence after which a request that has its answer is over. Calls in a row follow each other much faster. */
export const QUIET_MS = 30
/** limits the hits of all layers together */
const HITS_MAX = 250
/** All attempts together may take this many times as long as a single wait. */
const WAITS_MAX = 3
/** how long a brief measurement awaits the first retry of a call for which nobody waits */
const BRIEFLY_LATE_MS = 500

/** Returns the attempts that the caller has made for the first call that it got. Outer retries begin further chains. */
export function firstChain({ hits, sending }: Trace): TracedCall[] {
  const { hasLookalikes, isLate, call } = sending.question!.target
  const chains: TracedCall[][] = []
  for (const hit of hits) {
    const isAnswered = (parent: TracedCall | null): boolean =>
      !isLate && parent?.ending === 'answered' && endOf(parent) < hit.atMs
    const own = chains.find(([first]) => first!.parent === hit.parent)
    // Without names, a reconnection in the background looks like a retry.
    if (own && (hasLookalikes || call === null) && isAnswered(hit.parent)) continue
    const free = chains.filter((chain) => endOf(chain.at(-1)!) <= hit.atMs && !isAnswered(chain[0]!.parent))
    const [due = hasLookalikes ? undefined : own] = free.toSorted((a, b) => endOf(a.at(-1)!) - endOf(b.at(-1)!))
    if (own) due?.push(hit)
    else chains.push([hit])
  }
  return chains[0] ?? []
}

/** Whether nothing more is to be learned from a trace that has a hit. @param patienceMs for a single wait */
export function isOver(trace: Trace, patienceMs: number): boolean {
  const { sending, hits, root, calls, untilMs } = trace
  const { kind, target } = sending.question!
  const [first, last] = [hits[0]!, hits.at(-1)!]
  const hasGoneOn = wentOnAfterMs(trace) !== null
  const silenceMs = untilMs - lastEventMs(trace)
  const isSkipped = isUnawaited(trace) && (kind === 'stall' || kind === 'trickle' || target.call === null)
  if (!showsReaction(kind) || root === null) {
    const hasEnded = first.ending !== 'open' || ((hasGoneOn || isSkipped) && silenceMs > AT_ONCE_MS)
    return hasEnded || untilMs - first.atMs >= patienceMs
  }
  if (isCapped(trace) || untilMs - first.atMs >= patienceMs * (kind === 'silence' && !sending.isBrief ? WAITS_MAX : 1))
    return true
  if (last.ending === 'open' && !hasGoneOn && !isSkipped) return untilMs - last.atMs >= patienceMs
  const isWaiting = (call: TracedCall): boolean => awaitsAnswer(call) && !call.isWithheld && !hits.includes(call)
  if ([root, ...calls].some(isWaiting)) return silenceMs >= patienceMs
  return silenceMs >= quietMs(trace)
}

const isCapped = (trace: Trace): boolean => trace.hits.length >= HITS_MAX || firstChain(trace).length >= ATTEMPTS_MAX

/** Returns the silence after which no retry is expected. That is short if the caller has answered for its failure. */
function quietMs(trace: Trace): number {
  const last = trace.hits.at(-1)!
  const isDetached = trace.sending.question!.target.isLate || ancestorsOf(last).some((one) => one.ending === 'given-up')
  if (isDetached) return lateRetryMs(trace)
  return last.ending === 'open' ? 2 * AT_ONCE_MS : QUIET_MS
}

const lateRetryMs = (trace: Trace): number =>
  Math.max(trace.sending.isBrief ? BRIEFLY_LATE_MS : LATE_WITHIN_MS, 2.5 * (pausesOf(trace).at(-1) ?? 0))

/** Whether each attempt was hit, and all of them were this request's own. */
export function isWhole(trace: Trace): boolean {
  const { hits, calls, isMixed, sending } = trace
  const hasEscaped = (call: TracedCall): boolean =>
    keyOf(call) === keyOf(hits[0]!) && call.atMs > hits[0]!.atMs && !hits.includes(call)
  // A request that is still waiting for its first attempt has made no other, whatever the requests around it have done.
  if (sending.isBrief && hits.length === 1 && isAwaitedToTheEnd(hits[0]!, trace)) return true
  return hits.length > 0 && !isMixed && (sending.isAlone === true || !calls.some(hasEscaped))
}

const isAwaitedToTheEnd = (call: TracedCall, { root }: Trace): boolean =>
  ancestorsOf(call).at(-1) === root && [call, ...ancestorsOf(call)].every(({ ending }) => ending === 'open')

/** @param isCanceling the caller is known to stop when its own caller leaves */
export function readReaction(trace: Answered, usual: SeenAnswer | null, isCanceling: boolean): Reaction {
  const { hits, sending, fallbacks } = trace
  const chain = firstChain(trace)
  const isCounted = !sending.question!.target.hasLookalikes || chain.length === 1
  const outermost = fallbacks.filter(({ parent }) => !parent || !fallbacks.includes(parent))
  const cutShort = isCounted ? whyCutShort(trace, chain, isCanceling) : null
  return {
    attempts: isCounted ? chain.length : null,
    ...(cutShort && { cut_short: cutShort }),
    ...(hits[0]!.status !== undefined && hits[0]!.error !== undefined && { error: hits[0]!.error }),
    pauses_ms: isCounted ? pausesOf(trace) : [],
    total: sending.question!.target.hasLookalikes ? null : hits.length,
    repeated_on: repeatedLinks(hits),
    ...(isCounted && mayActTwice(chain) && { may_act_twice: true }),
    fallbacks: [...new Map(outermost.map(({ link, call }) => [keyOf({ link, call }), { link, call }])).values()],
    ...readEffects(trace, usual),
  }
}

/** Returns what a failure has done to the user and to the services. */
export function readEffects(
  trace: Trace & Pick<Answered, 'exits' | 'period'>,
  usual: SeenAnswer | null,
): Partial<Reaction> {
  const { sending, root, exits, period } = trace
  return {
    ...(root && { user: userOutcome(trace, usual, sending.isBrief) }),
    ...(exits.length > 0 && { exited: [...new Set(exits.map(({ service }) => service))] }),
    ...(sending.opensBreaker && { opens_breaker: true }),
    ...(sending.lasts && exits.length === 0 && { lasts: sending.lasts }),
    ...(period && { period }),
  }
}

function whyCutShort(trace: Trace, chain: readonly TracedCall[], isCanceling: boolean): Reaction['cut_short'] | null {
  const last = chain.at(-1)!
  const { parent } = chain[0]!
  if (chain.length >= ATTEMPTS_MAX) return 'still-trying'
  const hasAnswered = parent !== null && (parent.ending === 'answered' || parent.ending === 'cut')
  if (hasAnswered && !trace.sending.question!.target.isLate) return null
  if (isCanceling && ancestorsOf(chain[0]!).some(({ ending }) => ending === 'given-up')) return 'canceled'
  if (last.ending === 'open') return wentOnAfterMs(trace) === null ? 'still-waiting' : null
  const isRecent = trace.untilMs - endOf(last) < lateRetryMs(trace)
  return chain.length > 1 && isRecent && outerLeftMs(last) === null ? 'still-trying' : null
}

function pausesOf(trace: Trace): number[] {
  const chain = firstChain(trace)
  const wentOnMs = wentOnAfterMs(trace)
  const stopOf = (call: TracedCall): number => Math.min(endOf(call), call.atMs + (wentOnMs ?? Infinity))
  return chain.slice(1).map((call, at) => Math.max(0, Math.round(call.atMs - stopOf(chain[at]!))))
}

/** Returns the outer links on which more than one call of a name has led to a hit. */
function repeatedLinks(hits: readonly TracedCall[]): string[] {
  const outer = [...new Set(hits.flatMap(ancestorsOf))]
  const repeated = [...Map.groupBy(outer, keyOf).values()].filter((same) => same.length > 1)
  return [...new Set(repeated.map(([first]) => first!.link))]
}

/** A statement in a transaction is undone with its connection. Other writes are safe by their kind, or by their key. An opaque call may be a read. */
function mayActTwice([first, second]: readonly TracedCall[]): boolean {
  if (
    !first?.isChanging ||
    first.kind === 'opaque' ||
    !second ||
    first.call === null ||
    first.transaction !== undefined
  )
    return false
  const hasSameKey = first.keyHash !== undefined && first.keyHash === second.keyHash
  return !hasSameKey && !traitsOf(first.protocol).idempotent?.test(first.call)
}

/** @param isCompared the answer was compared with the usual ones, so that a wrong one is known */
export function userOutcome(
  { root, sending, untilMs }: Trace,
  usual: SeenAnswer | null,
  isCompared = false,
): UserOutcome {
  const { answer, atMs } = sending
  if (!answer || root?.ending !== 'answered') return { got: 'none', after_ms: Math.round(untilMs - atMs) }
  const { outcome, status, shape, tookMs } = answer
  const isUsual = status === usual?.status && shape === usual?.shape
  const got = outcome !== 'ok' ? 'error' : isUsual ? 'usual' : 'other'
  const isWrong = isCompared && got === 'error' && isWrongAnswer(answer)
  return {
    got,
    ...(status !== undefined && { status }),
    after_ms: Math.round(tookMs),
    ...(isWrong && { is_wrong: true }),
  }
}
