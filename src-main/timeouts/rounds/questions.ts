/** Chooses the calls that are asked about, and makes their questions from what earlier ones have shown. */
import { traitsOf } from '@shared/protocols/protocols'
import type { Target } from '@shared/run/records/round'
import type { CallTimeouts } from '@shared/timeouts/timeouts'
import type { QuestionKind } from '@shared/vocabulary/timeouts'
import { platform } from '../../lab/platform'
import { answersTo, measureCall } from '../analysis/calls'
import { refusedBefore } from '../analysis/targets'
import { keyOf } from '../analysis/traces'
import type { Bench } from './bench'
import { faultFor } from './faults'
import type { Pending } from './launcher'

/** A trickle lasts at least this many timeouts, and this long. */
const [TRICKLE_TIMES, TRICKLE_MS_MIN] = [1.5, 3_000]

/** A wait that needs a round of its own lasts this many timeouts, or this part of the longest wait. */
const ALONE_TIMES = 3

export type Measured = { target: Target; call: CallTimeouts }

export function isWanted(bench: Bench, { link, call }: Target): boolean {
  const { links, slow } = bench.section
  return (links?.includes(link) ?? true) && (slow === null || slow === call)
}

/**
 * Returns a call of a request whose key is not among these. A failure can reveal a fallback, which is then a target too.
 * So while a link that is wanted has no target, the calls on all links count.
 */
export function nextToFail(bench: Bench, done: ReadonlySet<string>): Target | undefined {
  const { targets } = bench.survey
  const isLacking = bench.section.links?.some((link) => !targets.some((one) => one.link === link && !one.isCached))
  const open = targets.filter(
    (one) => one.request !== null && !done.has(keyOf(one)) && (isLacking || isWanted(bench, one)),
  )
  return open.find(({ isCached }) => !isCached) ?? open[0]
}

/** Returns the calls that wait for an answer. */
export function measuredCalls(bench: Bench): Measured[] {
  const { survey } = bench
  const targets = survey.targets.filter((target) => isWanted(bench, target) && !target.noWait)
  return targets.map((target) => ({ target, call: measureCall(survey, target) }))
}

/** Returns the calls whose wait for an answer is known; of a store, one. */
export function timedCalls(bench: Bench): Measured[] {
  const timed = measuredCalls(bench).filter(({ call }) => call.waits.answer)
  return timed.filter(
    (one) => isByRoute(one.target) || one === timed.find(({ target }) => target.link === one.target.link),
  )
}

export function pendingOf(bench: Bench, { target, call }: Measured, kind: QuestionKind): Pending {
  const reactions = kind === 'silence' ? Object.values(call.after) : call.after.silence ? [call.after.silence] : []
  const isRetried = reactions.some(({ attempts, total }) => attempts! > 1 || total! > 1)
  const mayExit = Object.values(call.after).some(({ exited }) => exited)
  // A store blocks others through the connection that they share, which an attempt to connect doesn't have yet.
  const isBlocking = call.blocks_others === true && ((kind !== 'connect' && kind !== 'refused') || isByRoute(target))
  return {
    question: { kind, target, isRetried, links: linksOf(bench, target) },
    patienceMs: bench.section.longestMs,
    // If a caller leaves its connections open, only the time of its answer shows its timeout. No other fault may delay that.
    isAlone: isBlocking || mayExit || bench.usesProgram(target.request) || call.waits.answer?.seen === 'went-on',
    pauseMs: call.after.reset?.pauses_ms[0] ?? 0,
  }
}

/** Returns the links that the request of a call uses, also if the call fails. */
function linksOf(bench: Bench, target: Target): string[] {
  const { survey } = bench
  const usual = survey.requests.get(target.request!)?.traces.flatMap(({ calls }) => calls) ?? []
  const instead = answersTo(survey, target, 'reset').flatMap(({ fallbacks }) => fallbacks)
  return [...new Set([target, ...usual, ...instead].map(({ link }) => link))]
}

/** A call without a timeout is flagged already, so its other waits get no round of their own. Others get a short one. */
export function otherWait(bench: Bench, measured: Measured, kind: QuestionKind): Pending {
  const { ms, seen } = measured.call.waits.answer!
  const pending = pendingOf(bench, measured, kind)
  const shortMs = Math.max(ALONE_TIMES * (ms ?? Infinity), pending.patienceMs / ALONE_TIMES, TRICKLE_MS_MIN)
  const patienceMs = pending.isAlone ? Math.min(pending.patienceMs, shortMs) : pending.patienceMs
  return { ...pending, patienceMs, isOptional: seen === 'still-waiting' }
}

/** Returns the questions of the second long round. Unreachable links come last, because no other request can pass them. */
export async function otherWaitQuestions(bench: Bench): Promise<Pending[]> {
  const timed = timedCalls(bench)
  const isAsked = (target: Target): boolean =>
    bench.survey.asked.some(({ sending }) => keyOf(sending.question!.target) === keyOf(target))
  // The long waits may have shown polls that are too slow for the start.
  const slowPolls = measuredCalls(bench).filter(({ target }) => target.request === null && !isAsked(target))
  const canceled = timed.filter(({ call }) => call.waits.answer!.seen === 'canceled')
  // Keepalive matters only where no timeout ends the wait.
  const endless = timed.filter(
    ({ target, call }) => traitsOf(target.protocol).pingsBesideCalls && call.waits.answer!.seen === 'still-waiting',
  )
  const trickles = timed.filter(hasBody).flatMap((one) => {
    const { ms, seen } = one.call.waits.answer!
    const patienceMs = Math.min(bench.section.longestMs, Math.max(TRICKLE_MS_MIN, TRICKLE_TIMES * (ms ?? Infinity)))
    // A limit on the whole call would have ended the silence too.
    return seen === 'still-waiting' ? [] : { ...otherWait(bench, one, 'trickle'), patienceMs }
  })
  return [
    ...inSafeOrder([
      ...slowPolls.map((one) => pendingOf(bench, one, 'silence')),
      ...canceled.map((one) => pendingOf(bench, one, 'own-timeout')),
      ...timed.filter(hasBody).map((one) => otherWait(bench, one, 'stall')),
      ...trickles,
    ]),
    ...inSafeOrder(firstOfEachLink(endless).map((one) => pendingOf(bench, one, 'dead'))),
    ...inSafeOrder(await connectQuestions(bench, timed)),
  ]
}

export const hasBody = ({ target, call }: Measured): boolean =>
  faultFor('stall', target.protocol) !== null &&
  target.kind !== 'delivery' &&
  !target.isMessage &&
  // A stall without an end would keep the one connection from the questions about it.
  !(target.hasStream && call.waits.answer!.seen === 'still-waiting')

/** Returns the other links that the request of a call goes on to when that has failed. */
export function linksAfterFailure(bench: Bench, target: Target): string[] {
  const { calls = [], hits = [] } = answersTo(bench.survey, target, 'reset')[0] ?? {}
  return calls.flatMap(({ atMs, link }) => (atMs > hits[0]!.atMs && link !== target.link ? link : []))
}

export async function connectQuestions(bench: Bench, timed: readonly Measured[]): Promise<Pending[]> {
  const { cluster } = bench
  const questions: Pending[] = []
  if (!platform.canHangConnections) return questions
  for (const first of firstOfEachLink(timed)) {
    if ((await cluster.system.serviceLinks!.connecting(first.target.link)) === null) continue
    const links = linksAfterFailure(bench, first.target)
    const timeoutMs = first.call.waits.answer!.ms
    questions.push({
      ...otherWait(bench, first, 'connect'),
      ...(timeoutMs !== null && { afterwards: { timeoutMs, links } }),
    })
  }
  return questions
}

export const isByRoute = ({ protocol }: Target): boolean => traitsOf(protocol).callsApplication

/** Returns of each link the call that has the fewest other links before it. */
export const firstOfEachLink = (calls: readonly Measured[]): Measured[] =>
  Array.from(
    Map.groupBy(calls, ({ target }) => target.link).values(),
    (own) =>
      own.toSorted((a, b) => a.target.before.length - b.target.before.length || a.target.atMs - b.target.atMs)[0]!,
  )

/**
 * Later calls come first, so that no request has to pass a held one. Cached calls precede them, before a request fills
 * the cache. So do the fallbacks of a service that is down, because its connections are closed on the way to them.
 */
export const inSafeOrder = (questions: readonly Pending[]): Pending[] =>
  questions.toSorted(
    ({ question: { target: a } }, { question: { target: b } }) =>
      Number(b.isCached) - Number(a.isCached) ||
      refusedBefore(b).length - refusedBefore(a).length ||
      b.before.length - a.before.length ||
      b.atMs - a.atMs,
  )
