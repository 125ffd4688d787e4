/** The facts about how long a caller waits. Each is at the link whose timeout has to change, whoever waits further out. */
import { calleeOf } from '@shared/call-by-call/settings'
import { ownWaitMs } from '@shared/descriptions/sections/promises'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { traitsOf } from '@shared/protocols/protocols'
import { roughMs } from '@shared/result/words/waits'
import { endsOf } from '@shared/vocabulary/links'
import { inheritsDeadline, type UserOutcome, wholeWaitMs } from '@shared/timeouts/timeouts'
import { flagOf, type Subject } from '../../timeouts/analysis/flags'
import { isLonger } from '../../timeouts/analysis/waits'
import { needsOf, promisesOf } from '../base-plan'
import {
  type Fact,
  type Facts,
  faultClause,
  hasGotBy,
  type Outcome,
  outcomesOn,
  reactionsOf,
  requestsOf,
  tellOutcome,
  userClause,
} from './fact'
import { SENSIBLE_ATTEMPTS_MAX, stormOf } from './retries'
import { usersOfLink } from './uses'

const { title } = message.weaknesses
const say = message.checkupFacts

/** Teams choose timeouts of up to this length, and a few attempts with them take up to the second one. */
const [SENSIBLE_MS, SENSIBLE_WHOLE_MS] = [5_000, 20_000]

/** A caller has no timeout for an answer, or none that ended its wait. */
export function findMissingTimeouts(facts: Facts, subject: Subject): Fact[] {
  const flag = flagOf('no-timeout', subject)
  if (!flag || !holdsUpWork(subject) || mayGiveUpUnseen(subject)) return []
  const { link, request, waits, after, is_late: isLate } = subject.call
  const user = isLate ? undefined : after.silence?.user
  const { watched_ms: watchedMs } = waits.answer!
  const { spared } = aroundSilence(facts, subject)
  const noticed = user ? [say.meanwhile(userClause(request!, user)), ...(spared ? [tellOutcome(spared)] : [])] : []
  return [
    {
      ...waitOn(facts, subject, say.title.noTimeoutSeen(...endsOf(link), roughMs(watchedMs))),
      seen: [flag.sentence, ...ofFallback(subject), ...noticed],
      told: user && request!,
      isFlagged: true,
      undoesFallback: spared?.request,
      // A budget can end the watch before a sensible timeout would have.
      isExpected: !isLonger(watchedMs, Math.min(SENSIBLE_MS, ownWaitMs(facts.basis.description) ?? Infinity)),
      isAnsweredInTime: !user || !hasHung(facts, user),
    },
  ]
}

/**
 * Another call on the link was given up with its connection left open, so only the caller's answer showed that. The outer
 * caller of this one leaves before that time, and so gets no such answer.
 */
const mayGiveUpUnseen = ({ link, outer }: Subject): boolean =>
  outer !== null &&
  link.calls.some(({ waits: { answer } }) => answer?.seen === 'went-on' && !isLonger(outer.timeoutMs, answer.ms!))

const hasHung = ({ basis }: Facts, { after_ms }: UserOutcome): boolean =>
  isLonger(after_ms, promisesOf(basis.description).waitsMs)

/** A worker's connection to a store also carries its blocking reads, so a long limit there may be intended. */
const holdsUpWork = ({ call, link }: Subject): boolean =>
  call.request !== null && (!call.is_late || traitsOf(link.protocol).callsApplication)

/** A caller has a timeout, but that doesn't cover the body of an answer, or connecting. */
export function findPartialTimeouts(facts: Facts, subject: Subject): Fact[] {
  const flag = flagOf('partial-timeout', subject)
  if (!flag || !holdsUpWork(subject)) return []
  const { link } = subject.call
  const isOfBody = flag.wait === 'stall'
  return [
    {
      ...waitOn(facts, subject, (isOfBody ? title.headOnlyTimeout : say.title.noConnectTimeout)(...endsOf(link))),
      ...(isOfBody && { kind: 'head-only-timeout' }),
      seen: [flag.sentence, ...ofFallback(subject)],
      fault: { link, kind: isOfBody ? 'stall' : 'connect' },
      isFlagged: true,
    },
  ]
}

/** Returns the flag which says that a call lasts longer than the one that waits for it; undefined = it doesn't. */
const outlastingFlag = (subject: Subject) =>
  (['deadline-not-passed', 'inner-timeout', 'retry-cannot-fit'] as const)
    .flatMap((kind) => {
      const flag = flagOf(kind, subject)
      return flag && wholeWaitMs(subject.call) !== null ? { ...flag, kind } : []
    })
    .at(0)

/** Whether a call has a weakness of its own that explains why its silence fails a request. */
export const waitsTooLong = (subject: Subject): boolean =>
  flagOf('no-timeout', subject) !== null || outlastingFlag(subject) !== undefined

/** A call that lasts this many times as long as its caller waits holds its resources mostly for nobody. */
const OUTLASTING_FACTOR = 1.5

/** A call outlasts its outer call by far, or so that a request fails which could do without it. */
export function findInnerTimeouts(facts: Facts, subject: Subject): Fact[] {
  const flag = outlastingFlag(subject)
  if (!flag || stormOf(subject)) return []
  const { link, deadline, goes_on: goesOn } = subject.call
  const outerMs = subject.outer?.timeoutMs ?? deadline!.outer!.left_ms
  const isWasteful = goesOn.after_caller !== false && isLonger(wholeWaitMs(subject.call)!, OUTLASTING_FACTOR * outerMs)
  const { failed, spared } = aroundSilence(facts, subject)
  if (!isWasteful && !spared) return []
  // One timeout serves all requests. It may be right for another outer call, which waits for longer.
  const suitsAnother = subject.longestOuterMs > outerMs && !isLonger(wholeWaitMs(subject.call)!, subject.longestOuterMs)
  return [
    {
      ...waitOn(facts, subject, title.innerTimeout(...endsOf(link))),
      kind: 'inner-timeout',
      seen: [flag.sentence, ...[failed, spared].flatMap((one) => (one ? tellOutcome(one) : []))],
      told: failed?.request,
      isExpected: suitsAnother && !spared,
      advice: message.timeouts.remedies[flag.kind],
      undoesFallback: spared?.request,
      isFlagged: true,
    },
  ]
}

/** Returns how a request has failed when a call got no answer, and then also how it has got by after an error. */
function aroundSilence(facts: Facts, subject: Subject): Partial<Record<'failed' | 'spared', Outcome | undefined>> {
  const outcomes = outcomesOn(facts, subject.call.link).filter((one) => one.subject === subject)
  const failed = outcomes.find(({ kind, user }) => kind === 'silence' && !hasGotBy(user))
  const spared = failed && outcomes.find(({ kind, user }) => (kind === 'error' || kind === 'reset') && hasGotBy(user))
  return { failed, spared }
}

/**
 * A caller gives up by itself, but users wait longer than promised. If the description promises nothing, only a wait
 * that nobody would choose is a discovery.
 */
export function findLongWaits(facts: Facts, subject: Subject): Fact[] {
  const { call, caller, name } = subject
  const timeoutMs = call.waits.answer?.ms ?? null
  if (timeoutMs === null || call.is_late || inheritsDeadline(call) || waitsTooLong(subject) || stormOf(subject))
    return []
  const [worst] = waitsOfUsers(facts, subject)
    .map((outcome) => ({ outcome, limit: limitFor(facts, outcome) }))
    .filter(({ outcome, limit }) => isLonger(outcome.user.after_ms, limit.ms))
    .sort(
      (a, b) =>
        Number(b.limit.isStated) - Number(a.limit.isStated) || b.outcome.user.after_ms - a.outcome.user.after_ms,
    )
  if (!worst) return []
  const { outcome, limit } = worst
  const { attempts, repeated_on: repeated = [] } = reactionsOf(subject).find(({ kind }) => kind === outcome.kind) ?? {}
  const isSilent = outcome.kind === 'silence'
  const ownMs = isSilent ? wholeWaitMs(call)! : outcome.user.after_ms
  // The wait of this caller would have kept the promise, had an outer one not repeated it.
  const link = (isSilent && !isLonger(ownMs, limit.ms) && repeated[0]) || call.link
  const isSensible = !isLonger(ownMs, (attempts ?? 1) > SENSIBLE_ATTEMPTS_MAX ? SENSIBLE_MS : SENSIBLE_WHOLE_MS)
  const ends = endsOf(link)
  const isOfTimeout = link === call.link && isSilent && (isLonger(timeoutMs, limit.ms) || (attempts ?? 1) === 1)
  const ofWait = isOfTimeout ? title.longTimeout(...ends, roughMs(timeoutMs)) : title.longRetries(...ends)
  const hasUserHung = hasHung(facts, outcome.user)
  const waited = isSilent
    ? say.waited(caller, name, roughMs(timeoutMs), attempts ?? 1)
    : say.when(faultClause(outcome.kind, call.link), say.sent(caller, subject.sent, attempts ?? 1))
  const noticed = say.meanwhile(userClause(outcome.request, outcome.user))
  return [
    {
      ...waitOn(facts, subject, hasUserHung ? ofWait : title.waitsFor(ends[1], false)),
      place: link,
      link,
      seen: [waited, ...ofFallback(subject), noticed, say.promised(limit.key, limit.ms, limit.isStated)],
      told: outcome.request,
      fault: { link: call.link, kind: outcome.kind },
      isExpected: !limit.isStated && isSensible,
      isAnsweredInTime: !hasUserHung,
    },
  ]
}

/** Returns what users got while a call failed. Obeying a `Retry-After` makes them wait too, and is right. */
function waitsOfUsers(facts: Facts, subject: Subject): Outcome[] {
  const { link, request } = subject.call
  const own = reactionsOf(subject).flatMap((reaction) => {
    const { kind, user } = reaction
    const isOwnWait = kind === 'silence' || (kind !== 'throttled' && (reaction.attempts ?? 1) > 1)
    return user && isOwnWait && !reaction.exited ? { request: request!, link, kind, user, subject } : []
  })
  // The silence of a link can't be told from that of its only call. It shows the other requests too.
  const isOnlyCall = subject.link.calls.every((one) => one === subject.call || !one.waits.answer)
  const ofLink = outcomesOn(facts, link).filter((one) => !one.subject && one.kind === 'silence')
  return isOnlyCall ? [...own, ...ofLink] : own
}

/** A request that can do without a service has to be answered as quickly as ever. Others may take as long as an error. */
function limitFor({ basis: { description } }: Facts, { request, link, user }: Outcome) {
  const { withinMs, waitsMs, stated = [] } = promisesOf(description)
  const waits = { key: 'waits', ms: waitsMs, isStated: stated.includes('waits') }
  const within = { key: 'within', ms: withinMs, isStated: stated.includes('within') }
  const isSpared = hasGotBy(user) && !needsOf(request, description).includes(calleeOf(link))
  return isSpared && (within.isStated || !isLonger(user.after_ms, waitsMs)) ? within : waits
}

/** Returns what the facts about the wait for a call share. Under load, its silence had any of these ids. */
function waitOn(facts: Facts, subject: Subject, ownTitle: Message): Omit<Fact, 'seen'> {
  const { link, fallback_of: failed } = subject.call
  const called = calleeOf(link)
  const isOnlyFallback = failed !== undefined && usersOfLink(facts.timeouts, link).length === 0
  const kinds = ['long-wait', 'inner-timeout', ...(failed ? ['unprotected-fallback'] : [])]
  return {
    kind: isOnlyFallback ? 'unprotected-fallback' : 'long-wait',
    place: link,
    otherIds: [...kinds.map((kind) => `${kind}:${link}`), `long-wait:*->${called}`],
    finding: 'degraded',
    title: isOnlyFallback ? title.unprotectedFallback(...endsOf(link)) : ownTitle,
    requests: requestsOf(facts, subject),
    link,
    fault: { link, kind: 'silence' },
    ...(failed && { evidence: { links: [failed.link] }, underLoad: `${calleeOf(failed.link)}-fallback` }),
  }
}

const ofFallback = ({ call: { fallback_of: failed } }: Subject): Message[] =>
  failed ? [say.fallbackOf(calleeOf(failed.link))] : []
