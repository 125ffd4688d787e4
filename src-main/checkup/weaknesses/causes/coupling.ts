/** The weaknesses in which a request suffers from a fault on calls that it doesn't make. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { linkNames } from '@shared/plan/topology/services'
import { waitMsOf } from '@shared/result/facts/blame'
import type { RequestImpact } from '@shared/run/figures/impact'
import { endsOf } from '@shared/vocabulary/links'
import { linkDuring } from '../../experiments/earlier'
import { placeIn } from '../../experiments/experiment'
import { isBystander, usersOfLink } from '../../facts/uses'
import { duringFault } from '../../judged'
import { linksTowards } from '../../paths'
import { type AimedFault, calleesOf, distinct, only } from '../broken'
import { type Case, hangs, onEachLink, onEachService, type Symptom } from '../cause'
import { badRequestShare, callOrder, factsOf, stillFailing, symptomNames, usesService } from '../evidence'
import { situationOf, sufferingOf } from '../wording'
import { failuresWithoutDeath } from './exits'
import { isAnyBlamed } from './link-damage'

const { title, seen: say } = message.weaknesses

const makesCallsWait = ({ keys: { fault, mode } }: AimedFault): boolean =>
  ['latency', 'stalled-answer', 'dead-connections', 'pause'].includes(fault) || mode === 'drop' || mode === 'stall'

/** Returns the broken links on which calls wait. If users hang, their callers retry what fails at once. */
const waitingLinks = (one: Case): string[] =>
  one.broken.away.filter(
    (link) => hangs(one).length > 0 || one.broken.faults.some((it) => it.links.includes(link) && makesCallsWait(it)),
  )

/** Returns the symptoms of the requests that single requests have shown to need nothing that is broken. */
function ofBystanders(one: Case): Symptom[] {
  const { broken, basis, report } = one
  const { timeouts } = basis
  if (timeouts === null || broken.isOverload || broken.away.length === 0) return []
  const hit = broken.faults.flatMap(({ services }) => services)
  const stuck = isAnyBlamed(one) ? stillFailing(report).map(({ name }) => name) : []
  const isSpared = (request: string): boolean =>
    callOrder(request, basis)?.every((link) => !broken.links.includes(link)) === true &&
    hit.every((service) => isBystander(timeouts, request, service)) &&
    !stuck.includes(request)
  return [...failuresWithoutDeath(one), ...hangs(one)].filter(({ op }) => op !== undefined && isSpared(op))
}

function seenOf(symptoms: Symptom[], links: string[], one: Case): Message[] {
  const users = distinct(links.flatMap((link) => usersOfLink(one.basis.timeouts!, link)))
  const callers = users.length > 0 ? [say.onlyCallers(users, message.grammar.or(calleesOf(links)))] : []
  return [situationOf(one), ...sufferingOf(symptoms, one), ...callers]
}

/** Calls to a service fail at once, and other requests fail with them. A health check that includes dependencies does this. */
export const spreads = onEachService('spreads', (service, one) => {
  const links = one.broken.away
  const causes = calleesOf(links)
  if (causes[0] !== service || waitingLinks(one).length > 0) return null
  const symptoms = ofBystanders(one)
  const names = symptomNames(symptoms)
  if (names.length === 0) return null
  const shared = links.filter((link) => names.some((name) => usesService(name, endsOf(link)[0], one.basis)))
  return {
    ...{ place: only(causes) ?? placeIn(one.experiment), otherPlaces: causes, symptoms, suspects: links },
    ...{ link: only(shared), service: only(distinct(shared.map((link) => endsOf(link)[0]))) },
    ...{ title: title.spreads(message.grammar.or(causes), names), seen: seenOf(symptoms, links, one) },
    weight: names.length,
  }
})

/** On a computer that stalls, fewer requests than this are late whatever they call. */
const BAD_SHARE_MIN = 0.2
/** A shorter wait on a link leaves no record. */
const SEEN_MS = 1_000

/** Returns the link whose waiting calls hold what a request needs; undefined = the run doesn't tell. */
function holderFor({ name, response_ms: times }: RequestImpact, one: Case): string | undefined {
  const { basis, report } = one
  const waiting = waitingLinks(one)
  const isShared = (link: string): boolean => usesService(name, endsOf(link)[0], basis)
  const direct = waiting.filter(isShared)
  const above = distinct(waiting.flatMap((link) => linksTowards(endsOf(link)[0], basis.plan)))
  const hasWaited = (link: string): boolean => {
    const period = linkDuring(report, link)
    return period !== undefined && (waitMsOf(period) > 0 || Boolean(period.failed))
  }
  // If its own calls wait, it is held up further down, as by a row that stays locked during the broken call.
  const isHeldAbove =
    (times.max ?? 0) >= SEEN_MS && !callOrder(name, basis)!.some((link) => !above.includes(link) && hasWaited(link))
  if (direct.length > 0) return fullest(direct, one)
  const shared = isHeldAbove ? above.filter(isShared) : []
  return fullest(shared.length > 0 ? shared.filter((link) => endsOf(link)[0] === endsOf(shared[0]!)[0]) : waiting, one)
}

/** Returns the only link, or the one with the most calls open at once. */
function fullest(links: string[], { report }: Case): string | undefined {
  const piles = factsOf(report, 'piled-up').filter(({ what }) => what === 'calls')
  const piled = piles.sort((a, b) => b.peak - a.peak).map(({ service, called }) => `${service}->${called}`)
  return only(links) ?? piled.find((link) => links.includes(link))
}

/** Calls on a link wait, and hold the workers or connections that other requests need. */
export const crowdsOut = onEachLink('crowds-out', (link, one) => {
  const { basis, report, broken } = one
  if (!broken.suspects.includes(link) || waitingLinks(one).length === 0) return null
  const all = ofBystanders(one)
  const starved = duringFault(report).filter(
    (impact) => symptomNames(all).includes(impact.name) && badRequestShare(impact) >= BAD_SHARE_MIN,
  )
  const holders = starved.flatMap((impact) => holderFor(impact, one) ?? [])
  // A service that has no worker left starves all its requests, also those that would have waited further down.
  const blamedFor = (impact: RequestImpact): string | undefined => {
    const own = holderFor(impact, one)
    const above = own ? linksTowards(endsOf(own)[0], basis.plan) : []
    return above.findLast((it) => holders.includes(it) && usesService(impact.name, endsOf(it)[0], basis)) ?? own
  }
  const names = starved.filter((impact) => blamedFor(impact) === link).map(({ name }) => name)
  if (names.length === 0) return null
  const symptoms = all.filter(({ op }) => names.includes(op!))
  const [service, called] = endsOf(link)
  const waiting = waitingLinks(one).filter(
    (it) => it === link || linksTowards(endsOf(it)[0], basis.plan).includes(link),
  )
  const hasOneCaller = linkNames(basis.plan.cluster).every((it) => it === link || endsOf(it)[1] !== called)
  return {
    ...{ place: hasOneCaller ? called : link, otherPlaces: [called, ...calleesOf(waiting)], suspects: waiting },
    ...{
      link,
      service,
      symptoms,
      title: title.holdsPool(service, called, names),
      seen: seenOf(symptoms, waiting, one),
    },
    weight: names.length,
  }
})
