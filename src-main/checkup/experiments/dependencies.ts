/** The experiments that break a service as a whole for those that call it. */
import { message } from '@shared/languages/message'
import { httpLinks } from '@shared/plan/capabilities'
import { statusName, traitsOf } from '@shared/protocols/protocols'
import { needsOf, promisesOf } from '../base-plan'
import { linksTowards } from '../paths'
import { isRare, noStorms } from './call-limits'
import type { Terms } from './demands'
import { areOnlyFeeds, inUse, linkIn, protocolTo } from './earlier'
import { always, atMost, leastGood, shortOutages } from './expectations'
import type { Written } from './metrics'
import {
  type EarlierResults,
  type Experiment,
  type ExperimentKind,
  type Family,
  single,
  type Subject,
  type TimedExperiment,
} from './experiment'
import { shortestFaultMs, wholeSeconds } from './lengths'
import { afterFacts, breaksDown, isLast, isMeasured, neighboursOf, reconnectsOften } from './measured'

const say = message.checkups.experiments

/** On the calls of a service. It stays below the common timeout of 1 s, so that calls pile up instead of failing. */
export const SLOW_CALL_MS = 800

export const asDependency: Family = (subject, seen) => {
  const {
    service: { name, control },
    nodes,
    inbound,
    ofNodes,
    plan,
  } = subject
  if (inbound.length === 0) return []
  const target = callsTo(subject)
  const measured = isMeasured(subject, seen)
  // A fault on the calls alone would leave a feed flowing.
  const whole = inbound.some((link) => linkIn(seen.control, link)?.feed) ? target.replace('->', '<->') : target
  const speaksHttp = httpLinks(plan.cluster).some((link) => inbound.includes(link)) && !areOnlyFeeds(inbound, seen)
  const faults = {
    down: control === 'signals' ? { fault: 'crash', target: name } : { fault: 'partition', target, mode: 'refuse' },
    silent: { fault: 'partition', mode: 'drop', target: whole },
    slow: { fault: 'latency', target: areOnlyFeeds(inbound, seen) ? whole : target, latency: `${SLOW_CALL_MS}ms` },
    failing: speaksHttp ? { fault: 'http-error', target, status: '503' } : { fault: 'reset', target: whole },
  }
  return (Object.keys(faults) as (keyof typeof faults)[]).map((kind): Experiment => {
    const isCrash = faults[kind].fault === 'crash'
    return {
      ...single(`${name}-${kind}`, faults[kind]),
      name:
        kind === 'slow'
          ? say.ofDependency.delayed(name, SLOW_CALL_MS)
          : kind === 'failing' && speaksHttp
            ? say.ofDependency.failing(name, statusName(protocolTo(subject, seen), 503))
            : say.ofDependency[kind === 'failing' ? 'resetting' : kind](name),
      kind,
      service: name,
      ...without(name, kind === 'down' || kind === 'silent'),
      ...(isCrash ? ofNodes : { links: inbound }),
      ...(isCrash && nodes.length === 1 && { onlyReplica: name }),
      ...afterFacts(subject),
      isMeasured: measured,
      onlyIfNamed:
        inUse(inbound, seen).length === 0 || (measured && !(kind === 'down' && needsOwnCrash(subject, seen))),
      group: measured ? groupOf(kind, speaksHttp, subject, seen) : undefined,
    }
  })
}

/**
 * Returns the requests that would fail with a service if the health checks of its callers included it. That takes a
 * caller out of service only if somebody polls it.
 */
function exposedTo({ service, inbound, plan }: Subject, { control, timeouts }: EarlierResults): string[] {
  const above = linksTowards(service.name, plan).filter((link) => !inbound.includes(link))
  const isPolled = above.some((link) => linkIn(control, link)?.background)
  return isPolled && timeouts !== null ? neighboursOf(service.name, timeouts) : []
}

/** The last service of a chain fails in a group, which shows the same. */
const needsOwnCrash = (subject: Subject, seen: EarlierResults): boolean =>
  !isLast(subject, seen) && exposedTo(subject, seen).length > 0

/** A crowd of failures opens breakers, and makes drivers reconnect. A crash shows what a service has not saved. */
function groupOf(
  kind: ExperimentKind,
  speaksHttp: boolean,
  subject: Subject,
  seen: EarlierResults,
): Experiment['group'] {
  const { service, inbound } = subject
  if (kind === 'down')
    return isOwn(subject) && inUse(inbound, seen).length > 0 && !needsOwnCrash(subject, seen)
      ? { id: 'all-restart', links: [] }
      : undefined
  if (kind !== 'failing' || service.hasPeers || !isLast(subject, seen)) return undefined
  const links = inUse(inbound, seen).filter(
    (link) =>
      !breaksDown(link, speaksHttp ? 'error' : 'reset', seen) && !reconnectsOften(link, seen) && !isRare(link, seen),
  )
  const id = speaksHttp ? 'all-apis-failing' : 'all-stores-failing'
  return links.length > 0 ? { id, links, exposed: exposedTo(subject, seen) } : undefined
}

/** Whether a service is a part of the application that the lab can stop, and not a store or a stock server. */
export const isOwn = ({ service: { speaks, control, hasPeers, isStock, isWorker }, isEntry }: Subject): boolean =>
  control === 'signals' && !hasPeers && !isStock && (isWorker || isEntry || traitsOf(speaks).callsApplication)

/** Returns the target for the calls of all callers to a service. */
export const callsTo = ({ service, inbound }: Subject): string =>
  inbound.length === 1 ? inbound[0]! : `*->${service.name}`

/** Returns the terms for a system that has to do without a service. @param isCut no call reaches the service */
export const without = (service: string, isCut: boolean): Terms => ({
  demand: { kind: 'dependency', service, isCut },
  lengthMs: ({ description }) => {
    const promises = promisesOf(description)
    // Hanging requests end with the fault, so only its first third can show that users wait too long.
    return Math.max(shortestFaultMs(promises), wholeSeconds(1.5 * promises.waitsMs))
  },
  expect: (trial) => [...always(trial), ...ofDependency(service, isCut, trial)],
})

function ofDependency(service: string, isCut: boolean, trial: TimedExperiment): Written[] {
  const { fault, lengthMs } = trial
  const outages = shortOutages(trial)
  const { waitsMs } = promisesOf(trial.description)
  const mayFail = ({ op = '' }: Written): boolean => needsOf(op, trial.description).includes(service)
  const during = { fault, during: 'fault' }
  const kept = outages.filter((one) => !mayFail(one))
  return [
    ...kept,
    ...outages.map(({ op }): Written => ({ metric: 'response.p90', ...during, op, is: atMost(waitsMs) })),
    ...noStorms(service, isCut, trial),
    ...kept.map(({ op }): Written => ({ metric: 'availability', ...during, op, is: leastGood(op!, lengthMs, trial) })),
  ]
}
