/** Combines the answers to all questions about one call. */
import type { Target } from '@shared/run/records/round'
import type { CallTimeouts, NamedSetting, Reaction, Wait } from '@shared/timeouts/timeouts'
import { BAD_ANSWER_KINDS, FAILURE_KINDS, type QuestionKind } from '@shared/vocabulary/timeouts'
import { measureDeadline } from './deadlines'
import { isWhole, readReaction } from './reactions'
import { measureSlow } from './slow'
import type { Answered, Survey } from './survey'
import { ancestorsOf, endOf, keyOf, type Trace } from './traces'
import { AT_ONCE_MS, hasReachedDeadline, isLonger, mayBeCanceled, mayBeDueToPool, outerLeftMs, readWait } from './waits'

/** Returns the traces that answer a question about a call, the latest first. */
export const answersTo = ({ asked }: Survey, target: Target, wanted: QuestionKind): Answered[] =>
  asked
    .filter(({ sending: { question } }) => question!.kind === wanted && keyOf(question!.target) === keyOf(target))
    .filter((trace) => trace.hits.length > 0 && !trace.isVoid)
    .toReversed()

export function measureCall(survey: Survey, target: Target): CallTimeouts {
  const latest = (kind: QuestionKind): Answered | undefined => answersTo(survey, target, kind)[0]
  const waitIn = (trace: Answered | undefined): Wait | null => (trace ? readWait(trace, trace.exits) : null)
  const silence = latest('silence')
  const shielded = latest('own-timeout')
  // A deadline ends the outer call in its service too, and the lab can't hide that.
  const isShielded = shielded && !(mayBeCanceled(shielded) && hasOuterDeadline(shielded))
  const answer = ownWait(silence, waitIn(silence), isShielded ? waitIn(shielded) : null)
  const waits = {
    connect: waitIn(answersTo(survey, target, 'connect').find(isOwnConnect)),
    answer,
    stall: bodyWait(waitIn(latest('stall')), answer),
    trickle: bodyWait(waitIn(latest('trickle')), answer),
    dead: waitIn(latest('dead')),
    refused: waitIn(latest('refused')),
  }
  const goesOn = present({
    after_user: answer && goesOnAfterUser(latest('leave'), answer),
    after_caller: answer && (goesOnAfterCaller(silence!, answer) ?? goesOnAfterCancel(latest('leave'), answer)),
  })
  const isCanceling = Object.values(goesOn).includes(false)
  const usual = target.request === null ? undefined : survey.requests.get(target.request)
  const reactionTo = (kind: QuestionKind): Reaction | null => {
    const whole = answersTo(survey, target, kind).filter(isWhole)
    const reactions =
      usual && !target.noWait ? whole.map((trace) => readReaction(trace, usual.answer, isCanceling)) : []
    // A breaker that remembers earlier faults can open before the last attempt.
    const [last, before] = reactions
    return before?.opens_breaker && before.attempts! > last!.attempts! ? before : (last ?? null)
  }
  const afterBadAnswer = present(Object.fromEntries(BAD_ANSWER_KINDS.map((kind) => [kind, reactionTo(kind)])))
  const failed = target.behind.at(-1)
  const isBlocking = survey.asked.some(
    ({ sending }) => sending.blocksOthers && keyOf(sending.question!.target) === keyOf(target),
  )
  const setting = answer && provenSetting(latest('proof'), waitIn(latest('proof')))
  const slow = measureSlow(survey, target)
  const deadline = measureDeadline(survey, target)
  const reconnect = latest('reset')?.sending.reconnect
  return {
    link: target.link,
    call: target.call,
    request: target.request,
    ...(failed && { fallback_of: { link: failed.link, call: failed.call } }),
    kind: target.kind ?? null,
    ...(target.isLate && { is_late: true }),
    ...(target.isCached && { is_cached: true }),
    ...(target.isUnrefusable && { is_unrefusable: true }),
    usual_ms: Math.round(target.usualMs * 10) / 10,
    ...(target.noWait && { no_wait: target.noWait }),
    ...(deadline && { deadline }),
    ...(reconnect && { reconnect: { is_seen: reconnect.isSeen, watched_ms: reconnect.watchedMs } }),
    waits: present(waits),
    after: present(Object.fromEntries(FAILURE_KINDS.map((kind) => [kind, reactionTo(kind)]))),
    ...(Object.keys(afterBadAnswer).length > 0 && { after_bad_answer: afterBadAnswer }),
    goes_on: goesOn,
    ...(isBlocking && { blocks_others: true }),
    ...(setting && { setting }),
    ...(slow && { slow }),
  }
}

/** A wait that a pool may have decided counts only once it was asked about alone, which may never happen. */
const isOwnConnect = (trace: Trace): boolean => trace.sending.isAlone === true || !mayBeDueToPool(trace)

function present<Key extends string, Value>(all: Record<Key, Value | null>): Partial<Record<Key, Value>> {
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== null)) as Partial<Record<Key, Value>>
}

/** A call that ends with an outer one has shown no timeout of its own. @param shielded the wait without cancellation */
function ownWait(silence: Trace | undefined, wait: Wait | null, shielded: Wait | null): Wait | null {
  if (!wait || wait.seen === 'went-on' || !mayBeCanceled(silence!)) return wait
  return shielded ?? { ...wait, ms: null, seen: 'canceled' }
}

const hasOuterDeadline = ({ hits: [held] }: Trace): boolean =>
  ancestorsOf(held!).some(({ deadlineMs }) => deadlineMs !== undefined)

/** A caller that doesn't want the body closes the connection at once. That is no timeout. */
const bodyWait = (wait: Wait | null, answer: Wait | null): Wait | null =>
  wait && wait.watched_ms < Math.min(2 * AT_ONCE_MS, (answer?.watched_ms ?? Infinity) / 2) ? null : wait

/** Returns null if no outer caller has left, or both have timed out at the same time. */
function goesOnAfterCaller({ hits: [held], untilMs }: Trace, own: Wait): boolean | null {
  const leftMs = outerLeftMs(held!)
  if (leftMs === null || own.seen === 'canceled') return null
  const tookMs = endOf(held!) - held!.atMs
  if (tookMs < Infinity && isLonger(own.watched_ms, tookMs)) return false
  return Math.min(endOf(held!), untilMs) > leftMs + AT_ONCE_MS || null
}

/** Returns null unless the user's leaving has canceled the stream of the outer call. */
function goesOnAfterCancel(trace: Trace | undefined, own: Wait): boolean | null {
  const outer = trace?.hits[0]!.parent
  const isCanceled = outer?.ending === 'given-up' && outer.stream !== undefined && !hasReachedDeadline(outer)
  return isCanceled ? goesOnAfterUser(trace, own) : null
}

/** Returns null if the call has timed out too soon after the user left. */
function goesOnAfterUser(trace: Trace | undefined, own: Wait): boolean | null {
  if (trace?.sending.leftMs === undefined) return null
  const held = trace.hits[0]!
  if (held.ending === 'open') return true
  if (held.ending !== 'given-up') return null
  return own.ms === null || isLonger(own.ms, held.tookMs)
    ? false
    : endOf(held) > trace.sending.leftMs + AT_ONCE_MS || null
}

/** Returns the setting whose other value the timeout has followed. */
function provenSetting(trace: Trace | undefined, wait: Wait | null): NamedSetting | null {
  const measuredMs = wait?.ms ?? null
  if (measuredMs === null) return null
  const distanceOf = (ms: number): number => Math.abs(ms - measuredMs)
  const settings = trace!.sending.question!.settings!
  const [nearest] = settings.toSorted((a, b) => distanceOf(a.trial.value_ms) - distanceOf(b.trial.value_ms))
  const { usual, trial } = nearest!
  const hasFollowed = distanceOf(trial.value_ms) < distanceOf(usual.value_ms)
  const isEqual = !isLonger(measuredMs, trial.value_ms) && !isLonger(trial.value_ms, measuredMs)
  return hasFollowed && isEqual ? { ...usual, proof: { value: trial.value, measured_ms: measuredMs } } : null
}
