/** Whether a request needs a service, can do without it, or fails without it although it needn't. */
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { roughMs } from '@shared/result/words/waits'
import type { NestedCall } from '@shared/timeouts/timeouts'
import type { Subject } from '../../timeouts/analysis/flags'
import { TOLERANCE } from '../../timeouts/analysis/waits'
import { needsOf, promisesOf } from '../base-plan'
import {
  entryOf,
  experimentsFor,
  type Fact,
  type Facts,
  hasGotBy,
  isRead,
  type Outcome,
  outcomesOn,
  outerLinks,
  PLAIN_KINDS,
  reactionsOf,
  subjectsOn,
  tellOutcome,
  traitsOn,
  unique,
} from './fact'
import { stormOf } from './retries'
import { waitsTooLong } from './waits'

const { title, seen, advice } = message.weaknesses
const say = message.checkupFacts

/** How a request fares while the calls on one link fail. */
export type Dependence = { request: string; link: string } & (
  | { kind: 'needless'; failures: Outcome[]; reason: Reason }
  | { kind: 'needed'; failures: Outcome[] }
  | { kind: 'optional' | 'not-seen' }
)

/** What shows that a request could do without a link. */
interface Reason {
  sentence: Message
  /** the link whose caller lacks the fallback */
  link: string
  /** the request has got by itself; otherwise, only its owners know for sure */
  isCertain: boolean
  evidence?: Fact['evidence']
}

/** Returns one for each request and each link that it uses. No request depends on the service that it is sent to. */
export function findDependences(facts: Facts): Dependence[] {
  const { basis, timeouts } = facts
  return basis.plan.workload.requests.flatMap(({ name }) => {
    // Only `uses` has the requests that prepare others, such as a login.
    const used = [...usualCalls(facts, name), ...(timeouts.uses ?? []).filter(({ request }) => request === name)]
    return unique(used.map(({ link }) => link))
      .filter((link) => calleeOf(link) !== entryOf(facts, name))
      .map((link) => dependenceOf(facts, name, link))
  })
}

function dependenceOf(facts: Facts, request: string, link: string): Dependence {
  const outcomes = outcomesOf(facts, request, link)
  const failures = outcomes.filter((one) => isFailure(facts, one))
  const isDeclared = needsOf(request, facts.basis.description).includes(calleeOf(link))
  const reason = failures.length > 0 && !isDeclared ? whyNeedless(facts, failures) : undefined
  if (reason) return { request, link, kind: 'needless', failures, reason }
  if (failures.some(isPlain)) return { request, link, kind: 'needed', failures: failures.filter(isPlain) }
  return { request, link, kind: outcomes.some(isSurvival) ? 'optional' : 'not-seen' }
}

const usualCalls = ({ timeouts }: Facts, request: string): NestedCall[] =>
  timeouts.requests.find(({ name }) => name === request)?.calls.filter((one) => !one.is_fallback) ?? []

const outcomesOf = (facts: Facts, request: string, link: string): Outcome[] =>
  outcomesOn(facts, link).filter((one) => one.request === request)

const isPlain = ({ kind }: Outcome): boolean => PLAIN_KINDS.some((one) => one === kind)

/** A caller may leave a bad answer unread, so getting by with one shows no fallback. */
const isSurvival = (outcome: Outcome): boolean => isPlain(outcome) && hasGotBy(outcome.user)

/** A 429 may be passed on. A wrong answer, a wait without an end and endless retries are weaknesses of their own. */
function isFailure(facts: Facts, { link, kind, user, subject }: Outcome): boolean {
  if (kind === 'throttled' || user.is_wrong || hasGotBy(user)) return false
  if (kind !== 'silence') return true
  const hit = subject ? [subject] : subjectsOn(facts, link)
  return user.got === 'error' && !hit.some((one) => waitsTooLong(one) || stormOf(one))
}

function whyNeedless(facts: Facts, failures: Outcome[]): Reason | undefined {
  const { request, link } = failures[0]!
  const own = survivesOtherFault(facts, failures)
  if (own || !failures.some(isPlain)) return own
  // If an outer caller had its fallback for every fault, it would cover this failure too.
  const outer = outerLinks(facts, request, link).map((one) => dependenceOf(facts, request, one))
  const inherited = outer.flatMap((one) => (one.kind === 'needless' ? one.reason : [])).at(0)
  return inherited ?? REASONS.map((find) => find(facts, request, link)).find(Boolean)
}

/**
 * The same call, or all calls together, have failed in another way, and the request got by. A write that gets by after an
 * error or a silence, but not after a reset, may only have overlooked that its own write has failed.
 */
function survivesOtherFault(facts: Facts, failures: Outcome[]): Reason | undefined {
  const { request, link } = failures[0]!
  // Behind a cache, a request may get by with an old copy, and fail for a key that has none.
  const use = facts.timeouts.uses?.find((one) => one.request === request && one.link === link)
  if (use?.cached_in !== undefined) return undefined
  const showsFallback = ({ kind, subject }: Outcome): boolean => {
    // The silence of a link is only that of some of its calls.
    if (subject ? !failures.some((one) => one.subject === subject) : kind === 'silence') return false
    const hit = subject ? [subject] : subjectsOn(facts, link)
    return kind === 'reset' || isRead(facts, request) || hit.every(({ call }) => call.kind === 'read')
  }
  const survival = outcomesOf(facts, request, link).find((one) => isSurvival(one) && showsFallback(one))
  return survival && { sentence: tellOutcome(survival), link, isCertain: true }
}

const REASONS: ((facts: Facts, request: string, link: string) => Reason | undefined)[] = [
  /** The request has a fallback that neither a reset nor an error leads to, so only a refused connection does. */
  (facts, request, link) => {
    const reactions = subjectsOn(facts, link).flatMap(reactionsOf)
    if (!subjectsOn(facts, link).some(({ call }) => call.waits.refused)) return undefined
    const fallback = facts.subjects.find(
      ({ call }) => call.request === request && call.fallback_of?.link === link,
    )?.call
    if (!fallback || reactions.some(({ fallbacks }) => fallbacks.length > 0)) return undefined
    const sentence = say.needless.onlyIfDown(calleeOf(link), calleeOf(fallback.link))
    return { sentence, link, isCertain: true, evidence: { links: [fallback.link] } }
  },

  /** A read gets by without looking into a cache, but not without filling it. Other stores may hold data of both kinds. */
  (facts, request, link) => {
    if (traitsOn(facts, link).dataIn !== 'keys' || !isRead(facts, request)) return undefined
    const survival = outcomesOf(facts, request, link).find(
      (one) => isSurvival(one) && one.subject?.call.kind === 'read',
    )
    return survival && { sentence: tellOutcome(survival), link, isCertain: true }
  },

  /** A read looks into a store of keys, and goes on to another service only after a miss. */
  (facts, request, link) => {
    if (traitsOn(facts, link).dataIn !== 'keys' || !isRead(facts, request)) return undefined
    const isCached = (one: string): boolean =>
      facts.timeouts.uses?.some((use) => use.request === request && use.link === one && use.is_cached) ?? false
    const calls = usualCalls(facts, request).filter((one) => callerOf(one.link) === callerOf(link))
    const next = calls.slice(calls.findIndex((one) => one.link === link) + 1).at(0)?.link
    const saved = facts.timeouts.uses?.find((use) => use.request === request && use.cached_in === link)?.link
    const origin = saved ?? (next !== undefined && isCached(next) ? next : undefined)
    if (origin === undefined) return undefined
    const sentence = say.needless.isCache(calleeOf(link), calleeOf(origin))
    return { sentence, link, isCertain: false, evidence: { links: [origin] } }
  },

  /** Nobody waits for the call. A publish without a confirmation is different: refusing the request then is honest. */
  (facts, request, link) => {
    const calls = usualCalls(facts, request).filter((one) => one.link === link)
    if (calls.length === 0 || calls.some(({ is_awaited, no_wait }) => is_awaited || no_wait)) return undefined
    return { sentence: say.needless.isLate(calleeOf(link)), link, isCertain: false }
  },

  /**
   * Another read makes the same calls, and gets by. A write may need what a page can leave out, and so may a request that
   * asks for nothing else.
   */
  (facts, request, link) => {
    const callsOf = (name: string): NestedCall[] => usualCalls(facts, name).filter((one) => one.link === link)
    const failsWithout = (other: string): boolean =>
      outcomesOf(facts, request, other).some((one) => isPlain(one) && isFailure(facts, one))
    const beside = usualCalls(facts, request).filter(
      (one) => callerOf(one.link) === callerOf(link) && one.link !== link,
    )
    if (!isRead(facts, request) || !traitsOn(facts, link).callsApplication) return undefined
    if (!beside.some((one) => failsWithout(one.link))) return undefined
    const survival = outcomesOn(facts, link).find(
      (one) =>
        isRead(facts, one.request) &&
        isSurvival(one) &&
        !outcomesOf(facts, one.request, link).some((other) => isFailure(facts, other)) &&
        outerLinks(facts, one.request, link).join() === outerLinks(facts, request, link).join() &&
        callsOf(request).every(({ call }) => callsOf(one.request).some((other) => other.call === call)),
    )
    const evidence = { links: beside.map((one) => one.link), requests: [survival?.request ?? request] }
    return survival && { sentence: tellOutcome(survival), link, isCertain: false, evidence }
  },
]

/** Returns the needless failures, and the needs that the description doesn't list. */
export function findNeeds(facts: Facts, dependences: readonly Dependence[]): Fact[] {
  const { description } = facts.basis
  const hasDeclaredNeeds = Object.keys(promisesOf(description).needs).length > 0
  const requestsWith = (isAlike: (one: Dependence) => boolean): string[] =>
    unique(dependences.filter(isAlike).map(({ request }) => request))
  return dependences.flatMap((dependence): Fact[] => {
    if (dependence.kind !== 'needless' && dependence.kind !== 'needed') return []
    const { request, link, failures } = dependence
    const service = calleeOf(link)
    const shown = failures[0]!
    const isCached = facts.timeouts.uses?.some((use) => use.request === request && use.link === link && use.is_cached)
    const shared = {
      // Behind a cache, only the misses fail.
      finding: isCached ? 'degraded' : 'outage',
      told: request,
      requests: [request],
      link,
      fault: { link, kind: shown.kind },
    } satisfies Partial<Fact>
    const asNeed = [`hard-dependency:${service}`, `new-dependency:${request}->${service}`]
    if (dependence.kind === 'needless') {
      const { sentence, link: own, isCertain, evidence } = dependence.reason
      const names = requestsWith((one) => one.kind === 'needless' && one.reason.link === own)
      const gaps = failures.flatMap((one) => experimentsFor(facts, one)).map((id) => `fallback-gap:${id}`)
      const late = whoLeftFirst(facts, shown)
      const usual = late ? say.leaveTime : advice['fallback-gap']
      return [
        {
          ...{ ...shared, kind: 'fallback-gap', place: own, link: own, ...(evidence && { evidence }) },
          // A load breaks all calls at once, so it may never see the request get by.
          otherIds: [...gaps, ...asNeed],
          title: (isCertain ? title.fallbackGap : say.title.needless)(names, calleeOf(own)),
          seen: [tellOutcome(shown), ...(late ? [say.gaveUp(late.caller, roughMs(late.timeoutMs))] : []), sentence],
          advice: isCertain ? usual : message.grammar.sentences([usual, say.ifIntended(request, service)]),
        },
      ]
    }
    if (needsOf(request, description).includes(service)) return []
    if (hasDeclaredNeeds)
      return [
        {
          ...{ ...shared, kind: 'new-dependency', place: `${request}->${service}` },
          title: title.newDependency(request, service),
          seen: [tellOutcome(shown), seen.undeclared(request, service)],
        },
      ]
    const names = requestsWith((one) => one.kind === 'needed' && calleeOf(one.link) === service)
    return [
      {
        ...{ ...shared, kind: 'hard-dependency', place: service, isExpected: true },
        title: title.hardDependency(names, service),
        seen: [tellOutcome(shown)],
      },
    ]
  })
}

/** Returns the outer caller whose timeout has ended a request during a silence, so that no fallback had time to finish. */
function whoLeftFirst(facts: Facts, { link, kind, user, subject }: Outcome): Subject['outer'] {
  const outer = (subject ?? subjectsOn(facts, link)[0])?.outer
  return kind === 'silence' && outer && user.after_ms >= outer.timeoutMs * (1 - TOLERANCE) ? outer : null
}
