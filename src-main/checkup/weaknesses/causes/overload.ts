/** The weaknesses in which calls, connections or requests multiply or queue up. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { linkNames } from '@shared/plan/topology/services'
import { traitsOf } from '@shared/protocols/protocols'
import { waitClause } from '@shared/result/words/waits'
import type { Aftermath } from '@shared/run/figures/impact'
import { endsOf } from '@shared/vocabulary/links'
import { callsPerRequest, linkIn } from '../../experiments/earlier'
import { placeIn } from '../../experiments/experiment'
import { isWorker, linksTowards } from '../../paths'
import { type Case, onEachLink, onEachService, unrecovered, withMetric } from '../cause'
import { aftermathIn, areWaiting, entryOf, stillFailing } from '../evidence'
import { describeAftermath, plainly, situationOf, sufferingOf } from '../wording'
import { deadServices, failuresWithoutDeath } from './exits'
import { afterFault } from './lasting'
import { areMostBad, isAnyBlamed, isLasting } from './link-damage'

const { title, seen: say } = message.weaknesses

/** As many calls as this, relative to the run without a fault, are more than chance explains. */
const CALLS_FACTOR_MIN = 2

/** `factor` is the calls relative to the run without a fault; 0 = that is not known. */
type Load = Aftermath['links'][number] & { factor: number }

function loadsAfter({ report, basis: { control } }: Case): Load[] {
  const after = aftermathIn(report)
  const sent = after?.requests.reduce((sum, { total }) => sum + total, 0) ?? 0
  return (after?.links ?? []).map((period) => {
    const usual = control && callsPerRequest(control, period.link, null)
    return { ...period, factor: usual && sent > 0 ? (period.calls ?? 0) / sent / usual : 0 }
  })
}

/** Whether requests go on failing although all processes run, and no link is stuck. */
const isCongested = (one: Case): boolean => isLasting(one) && deadServices(one).length === 0 && !isAnyBlamed(one)

/** Returns the link on which the misses of a restarted cache multiply, pile up, or take long. Each caller has one at most. */
function stampedeOn(link: string, one: Case): { cache: string; seen: Message[] } | null {
  const { report, basis, broken } = one
  const { cluster } = basis.plan
  const [caller] = endsOf(link)
  // A cache is empty after a restart, and its entries expire during an outage.
  const isEmptied = (name: string): boolean =>
    broken.faults.some(
      ({ links, keys }) =>
        links.includes(`${caller}->${name}`) && (broken.stopped.includes(name) || keys['mode'] === 'refuse'),
    ) && broken.startsWithout.length === 0
  const cache = cluster.services.find(({ name, speaks }) => traitsOf(speaks).dataIn === 'keys' && isEmptied(name))?.name
  // A worker that catches up with its queue also makes more calls.
  if (cache === undefined || isWorker(caller, basis.plan)) return null
  const above = linksTowards(cache, basis.plan)
  const [first] = loadsAfter(one).flatMap(({ link: name, factor, ...period }) => {
    if (endsOf(name)[0] !== caller || above.includes(name)) return []
    const more = factor >= CALLS_FACTOR_MIN ? [message.checkups.noticed.storm(name, Math.floor(factor))] : []
    const clause = waitClause(linkIn(report, name)!, period)
    // A link that was broken too may be slow for a reason of its own.
    const isSign = more.length > 0 || (clause !== null && !broken.links.includes(name))
    return isSign ? [{ name, seen: clause ? [...more, say.sentence(clause)] : more }] : []
  })
  return first?.name === link ? { cache, seen: first.seen } : null
}

export const stampede = onEachLink('stampede', (link, one) => {
  const found = stampedeOn(link, one)
  if (found === null) return null
  const { cache } = found
  const lasting = isCongested(one) ? unrecovered(one) : []
  // After a longer outage, the failures are those of the outage.
  const isBrief = one.broken.faults.some(({ keys, services }) => services.includes(cache) && 'restart' in keys)
  const symptoms = [...lasting, ...(isBrief ? failuresWithoutDeath(one) : [])]
  const [service, store] = endsOf(link)
  const outcome = (lasting.length > 0 ? describeAftermath : sufferingOf)(symptoms, one)
  const seen = [situationOf(one), ...found.seen, ...outcome]
  return { place: link, link, service, symptoms, title: title.stampede(cache, store), seen }
})

/** Returns the link that carries the most multiplied calls after the fault, if most of them fail and no cache is to blame. */
function retriedLink(one: Case): Load | undefined {
  if (linkNames(one.basis.plan.cluster).some((link) => stampedeOn(link, one))) return undefined
  const [busiest] = loadsAfter(one)
    .filter((load) => load.factor >= CALLS_FACTOR_MIN && areMostBad(load))
    .toSorted((a, b) => b.factor - a.factor)
  // Retries against a service that stays broken look the same, but fail at once.
  return busiest && (busiest.given_up > 0 || one.broken.isOverload) ? busiest : undefined
}

export const lastingRetries = onEachLink('lasting-overload', (link, one) => {
  const retried = retriedLink(one)
  if (retried?.link !== link || !isCongested(one)) return null
  const what = say.stillBusy(link, Math.floor(retried.factor))
  return { ...afterFault(link, what, one, stillFailing(one.report)), title: title.lastingRetries(endsOf(link)[1]) }
})

/** Requests to a service still wait when the load is normal again. After failed calls, a leak would look the same. */
export const lastingQueue = onEachService('lasting-overload', (service, one) => {
  const { broken, basis, report } = one
  const failing = stillFailing(report)
  const isOnlyLoad = broken.isOverload && broken.faults.every(({ keys }) => keys.fault === 'latency')
  if (!isOnlyLoad || !areWaiting(failing) || entryOf(failing[0]!.name, basis) !== service) return null
  if (!isCongested(one) || retriedLink(one) !== undefined) return null
  const symptoms = unrecovered(one)
  const seen = [situationOf(one), ...describeAftermath(symptoms, one)]
  return { place: placeIn(one.experiment), service, symptoms, title: title.lastingOverload, seen }
})

/** Too many connections also explain why their link carried too many calls. */
export const reconnectStorm = onEachLink('reconnect-storm', (link, one) => {
  const symptoms = withMetric(one, 'connections', 'calls').filter((symptom) => symptom.link === link)
  if (withMetric({ symptoms }, 'connections').length === 0) return null
  const [service, called] = endsOf(link)
  const seen = plainly(symptoms, one)
  return { place: link, link, service, symptoms, title: title.reconnectStorm(service, called), seen }
})
