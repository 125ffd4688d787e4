/** The experiments on how a caller gets its connections back: after they have died silently, and after a long outage. */
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import { traitsOf } from '@shared/protocols/protocols'
import { onAllCalls } from './bad-answers'
import { inUse, isKnownToLast, linkIn, protocolTo } from './earlier'
import { always } from './expectations'
import type { EarlierResults, Experiment, Family, GroupId, Subject } from './experiment'
import { breaksDown, callsOn, isLast, neverReconnects } from './measured'

/**
 * A pause that doubles from 0.25, 0.5 or 1 s has its next attempt 15 s after this outage. It also outlasts ten retries
 * at intervals of a second, and the entries of a cache that lives for 10 s.
 */
const OUTAGE_MS = 16_000

export const onConnections: Family = (subject, seen) =>
  subject.inbound.length === 0 ? [] : [deadConnections(subject, seen), outage(subject, seen)]

/** Requests may fail on the dead connections, but not for good. */
function deadConnections(subject: Subject, seen: EarlierResults): Experiment {
  const { callsApplication, cancelsCalls } = traitsOf(protocolTo(subject, seen))
  const mayKeepOne = (link: string): boolean => {
    const usual = linkIn(seen.control, link)?.periods[0]
    const isPooled = usual === undefined || 2 * usual.connections <= (usual.calls ?? usual.requests)
    // An HTTP client that closes a connection when it gives up can't keep a dead one.
    const waits = callsOn(link, seen).flatMap((call) => call.waits.answer ?? [])
    const closes = callsApplication && !cancelsCalls && waits.some((wait) => wait.seen === 'closed')
    // A caller that replaces no connection after a reset replaces no dead one either.
    const isKnown = breaksDown(link, 'silence', seen) || neverReconnects(link, seen)
    return linkIn(seen.control, link)?.feed === true || (isPooled && !closes && !isKnown)
  }
  return {
    ...onAllCalls(subject, 'dead-connections', { fault: 'dead-connections' }),
    name: message.linkExperiments.names.deadConnections(subject.service.name),
    ...chosenFor(inUse(subject.inbound, seen).filter(mayKeepOne), 'all-dead-connections', subject),
  }
}

/**
 * The backoff of a reconnect grows, a limit on retries runs out, and breakers open. gRPC is left out: by its own
 * specification, the next attempt comes about as late as a system may recover.
 */
function outage(subject: Subject, seen: EarlierResults): Experiment {
  const { service, inbound, plan } = subject
  const isOpen =
    has(plan, 'named-requests') &&
    isLast(subject, seen) &&
    !traitsOf(protocolTo(subject, seen)).namesStatuses &&
    !isKnownToLast(service.name, ['down', 'restarts', 'failing', 'deploy'], seen)
  const links = inUse(inbound, seen).filter((link) => isOpen && !breaksDown(link, 'reset', seen))
  return {
    ...onAllCalls(subject, 'outage', { fault: 'partition', mode: 'refuse' }),
    name: message.linkExperiments.names.outage(service.name, OUTAGE_MS),
    demand: { kind: 'dependency', service: service.name, isCut: true },
    lengthMs: () => OUTAGE_MS,
    ...chosenFor(links, 'all-outage', subject),
  }
}

/** @param links those for which the experiment is worth a run */
const chosenFor = (
  links: string[],
  id: GroupId,
  { plan }: Subject,
): Pick<Experiment, 'onlyIfNamed' | 'group' | 'isMeasured' | 'expect'> => ({
  onlyIfNamed: links.length === 0,
  group: links.length > 0 && has(plan, 'named-requests') ? { id, links } : undefined,
  isMeasured: true,
  expect: always,
})
