/** Tells what is wrong with each link after a fault, and which requests fail for that reason and for no other. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { linkNames } from '@shared/plan/topology/services'
import { type Aftermath, type LinkPeriod, linkTraits, type RequestImpact } from '@shared/run/figures/impact'
import { endsOf } from '@shared/vocabulary/links'
import { linkDuring, linkIn } from '../../experiments/earlier'
import { linksTowards } from '../../paths'
import { only } from '../broken'
import { type Case, unrecovered } from '../cause'
import {
  aftermathIn,
  callOrder,
  factsOf,
  getsByWithout,
  stillFailing,
  usesLink,
  usesService,
  IN_FAILED_TRANSACTION,
} from '../evidence'
import { deadServices } from './exits'
import { forgetful } from './stops'

const say = message.weaknesses.seen

/**
 * - `aborted`: statements are refused, because their transaction has failed.
 * - `dead`: the caller keeps connections that give no answer.
 * - `silent`: the caller has work, but makes no call.
 */
export interface Damage {
  kind: 'aborted' | 'dead' | 'silent'
  /** a clause about the link, which follows "X was back after 3 s, but" */
  what: Message
}

/** Returns the damage of a link with the requests that fail of it; null = it has none, or that follows from another's. */
export function blameOn(link: string, one: Case): (Damage & { victims: RequestImpact[] }) | null {
  const damage = isLasting(one) ? damageOn(link, one) : null
  if (damage === null) return null
  const { report, basis } = one
  const dead = deadServices(one)
  if (dead.some((service) => endsOf(link)[0] === service || linksTowards(service, basis.plan).includes(link)))
    return null
  const others = linkNames(basis.plan.cluster).filter((other) => other !== link)
  const isDueTo = (request: string | undefined): boolean =>
    !dead.some((service) => request === undefined || usesService(request, service, basis)) &&
    !others.some((other) => usesLink(request, other, basis) && follows(link, damage, other, request, one))
  const failing = stillFailing(report)
  const victims = failing.filter(({ name }) => usesLink(name, link, basis) && isDueTo(name))
  return victims.length > 0 || (failing.length === 0 && isDueTo(undefined)) ? { ...damage, victims } : null
}

export const isAnyBlamed = (one: Case): boolean =>
  linkNames(one.basis.plan.cluster).some((link) => blameOn(link, one) !== null)

/** Whether requests go on failing, and not only because a restart has made a service forget them. */
export const isLasting = (one: Case): boolean => unrecovered(one).length > 0 && forgetful(one) === null

const BAD_CALLS_SHARE_MIN = 0.5

export const areMostBad = ({
  calls = 0,
  failed = 0,
  given_up,
}: Omit<LinkPeriod, 'fault' | 'from_ms' | 'to_ms'>): boolean =>
  calls > 0 && failed + given_up >= BAD_CALLS_SHARE_MIN * calls

/** Whether the damage of a link may only be the consequence of what happens to a request on another one. */
function follows(link: string, { kind }: Damage, other: string, request: string | undefined, one: Case): boolean {
  const { basis, broken } = one
  const isAbove = (upper: string, lower: string): boolean => linksTowards(endsOf(lower)[0], basis.plan).includes(upper)
  const after = linkAfter(other, one)
  const isTroubled = damageOn(other, one) !== null || (after !== undefined && areMostBad(after))
  if (kind === 'aborted' || !isTroubled || isAbove(other, link)) return false
  // A service that is stuck itself leaves its callers waiting, or opens their breakers.
  if (isAbove(link, other)) return true
  // Each caller of the same service is stuck by itself.
  if (kind === 'dead' || endsOf(link)[1] === endsOf(other)[1]) return false
  // The links that a request uses after its failing step fall silent too.
  const rankOf = (name: string): number =>
    2 * Number(broken.links.includes(name)) + Number(!getsByWithout(name, basis, request))
  if (rankOf(link) !== rankOf(other)) return rankOf(link) < rankOf(other)
  const order = callOrder(request, basis)
  return order === null || order.indexOf(other) < order.indexOf(link)
}

const linkAfter = (link: string, { report }: Case): Aftermath['links'][number] | undefined =>
  aftermathIn(report)?.links.find((one) => one.link === link)

/** A link has one kind of damage at most. A pool that is full of dead connections also falls silent. */
function damageOn(link: string, one: Case): Damage | null {
  const { links, suspects, isOverload } = one.broken
  const refused = linkAfter(link, one)?.errors?.[IN_FAILED_TRANSACTION] ?? 0
  if (refused > 1) return { kind: 'aborted', what: say.stillAborted(link, refused, IN_FAILED_TRANSACTION) }
  const dead = links.includes(link) && !isOverload ? deadOn(link, one) : null
  if (dead) return { kind: 'dead', what: dead }
  const silence = isOverload || suspects.includes(link) ? silenceOn(link, one) : null
  return silence && { kind: 'silent', what: silence }
}

const isOn = (link: string) => (fact: { service: string; called: string }) => `${fact.service}->${fact.called}` === link

function deadOn(link: string, one: Case): Message | null {
  const { report, broken, basis } = one
  const ends = endsOf(link)
  const sending = factsOf(report, 'kept-sending').filter(isOn(link))
  if (sending.some(({ until_ms }) => until_ms === null)) return say.keptSending(...ends)
  const silence = factsOf(report, 'stopped-calling').findLast(isOn(link))
  if (silence?.waiting && silence.again_ms === null) return say.keptWaiting(...ends, silence.waiting)
  const cut = broken.faults.flatMap(({ keys, links }) => (keys.fault === 'dead-connections' ? links : []))
  const kept = cut.filter((name) => !basis.control?.unused_links?.includes(name) && keepsConnections(name, one))
  // A link that has replaced its connections in time, or needs none, gives up nothing either.
  const isUnanswered = [linkDuring(report, link), linkAfter(link, one)].some((it) => it?.unanswered || it?.given_up)
  if (!kept.includes(link) || !(isUnanswered || only(kept))) return null
  return (cancelsCalls(link, one) ? say.keptChannel : say.keptOpen)(...ends)
}

function cancelsCalls(link: string, { report }: Case): boolean {
  const result = linkIn(report, link)
  return result !== undefined && linkTraits(result).cancelsCalls
}

/** A caller gives up a call by closing its connection. In gRPC it cancels only the stream, so a new connection must show. */
const keepsConnections = (link: string, one: Case): boolean =>
  [linkDuring(one.report, link), linkAfter(link, one)].every(
    (period) => period?.[cancelsCalls(link, one) ? 'connections' : 'given_up'] === 0,
  )

/** A call that comes this shortly before service is back has ended the silence. */
const ENDING_MS = 1_000

function silenceOn(link: string, one: Case): Message | null {
  const after = aftermathIn(one.report)
  if (after === undefined) return null
  const ends = endsOf(link)
  const facts = factsOf(one.report, 'stopped-calling').filter(isOn(link))
  const fact = facts.findLast(({ at_ms }) => at_ms < (after.from_ms + after.to_ms) / 2)
  if (fact === undefined) return isIdle(link, after, one) ? say.noCallArrived(...ends) : null
  const { again_ms: againMs, waiting, may_have_tried: mayHaveTried } = fact
  if (waiting || (againMs ?? Infinity) < after.to_ms - ENDING_MS) return null
  if (mayHaveTried) return say.noCallArrived(...ends)
  return say.neverCalled(...ends, againMs === null ? null : Math.round(againMs - after.from_ms))
}

/** With fewer calls in the run without a fault, a link may be idle by chance. */
const USUAL_CALLS_MIN = 8

/**
 * Whether a link in regular use carried no call after the fault, although its caller had work. The facts of a run miss
 * that if its own baseline had few calls.
 */
function isIdle(link: string, after: Aftermath, { basis: { plan, control } }: Case): boolean {
  const [caller] = endsOf(link)
  const own = after.links.find((one) => one.link === link)
  const hasWork =
    plan.workload.requests.some(({ to }) => to === caller) ||
    after.links.some((one) => endsOf(one.link)[1] === caller && (one.calls ?? 0) >= USUAL_CALLS_MIN)
  const isUsed = (linkIn(control, link)?.periods[0]?.calls ?? 0) >= USUAL_CALLS_MIN
  return hasWork && isUsed && own?.calls === 0 && !own.unseen
}
