/** The experiments in which a dependency runs, but its answers or its connections are bad. */
import { message } from '@shared/languages/message'
import { formatDuration } from '@shared/yaml/units'
import { type BrokerError, type DatabaseError, statusName, traitsOf } from '@shared/protocols/protocols'
import type { Report } from '@shared/run/report'
import { duringFault } from '../judged'
import { CALLS_MIN, noAbandonedCalls, noEarlyRetries, noStorms } from './call-limits'
import { callsTo, without } from './dependencies'
import { areOnlyFeeds, beyond, firstRuns, hasMissed, inUse, linkDuring, linkIn, protocolTo, refusable } from './earlier'
import { always } from './expectations'
import {
  type Experiment,
  type ExperimentKind,
  type Family,
  type FaultKeys,
  type EarlierResults,
  single,
  type Subject,
} from './experiment'

const say = message.linkExperiments.names

/** The shortest that HTTP can ask for. A caller that limits how long it waits still obeys it. */
const RETRY_AFTER_MS = 1_000
/** Outlasts the entries of a cache that lives for 10 s. */
const PROLONGED_MS = 12_000

export const withBadAnswers: Family = (subject, seen) => {
  if (inUse(subject.inbound, seen).length === 0) return []
  const onCalls = [throttled, stalled, cutShort, garbled, prolonged, refusedStatements]
  return [deadConnections, ...(areOnlyFeeds(subject.inbound, seen) ? [] : onCalls)].flatMap(
    (one) => one(subject, seen) ?? [],
  )
}

/** null = it can teach nothing on this service */
type Choice = (subject: Subject, seen: EarlierResults) => Experiment | null

/** Requests may fail on the dead connections, but not for good. */
const deadConnections: Choice = (subject, seen) => {
  const { service, inbound } = subject
  const after = traitsOf(service.speaks).callsApplication ? [`${service.name}-silent`] : []
  const [silent] = firstRuns(after, seen) ?? []
  const mayKeepOne = (link: string): boolean => {
    const usual = linkIn(seen.control, link)?.periods[0]
    const isPooled = usual === undefined || 2 * usual.connections <= (usual.calls ?? usual.requests)
    // An HTTP client that closes a connection when it gives up can't keep a dead one.
    const closes = Boolean(linkDuring(silent, link)?.given_up) && !traitsOf(protocolTo(subject, seen)).cancelsCalls
    return linkIn(seen.control, link)?.feed === true || (isPooled && !closes)
  }
  if (!inUse(inbound, seen).some(mayKeepOne)) return null
  return {
    ...on(subject, 'dead-connections', { fault: 'dead-connections' }, after),
    name: say.deadConnections(service.name),
    expect: always,
  }
}

/** A caller may pass the error on, or wait and try again. Waiting makes its users late, so their requests are not judged. */
const throttled: Choice = (subject, seen) => {
  const { service, inbound } = subject
  if (!traitsOf(service.speaks).hasStatuses) return null
  const keys = { fault: 'http-error', status: '429', retryAfter: formatDuration(RETRY_AFTER_MS) }
  return {
    ...on(subject, 'throttled', keys),
    name: (traitsOf(protocolTo(subject, seen)).namesStatuses ? say.pushesBack : say.throttled)(service.name),
    lengthMs: () => 2 * RETRY_AFTER_MS,
    expect: (trial) => [...always(trial), ...noEarlyRetries(inbound, trial), ...noStorms(service.name, false, trial)],
  }
}

/** Shows a timeout that covers only the head of an answer. The lab sees every wait here, so it also shows each timeout. */
export const stalled: Choice = (subject, seen) => {
  const { service, inbound } = subject
  const after = [`${service.name}-silent`]
  const earlier = firstRuns(after, seen) ?? []
  if (!traitsOf(service.speaks).callsApplication || earlier.some(haveAllHung)) return null
  const experiment = on(subject, 'stalled', { fault: 'stalled-answer' }, after)
  return beyond(earlier, {
    ...experiment,
    name: say.stalled(service.name),
    expect: (trial) => [...experiment.expect(trial), ...noAbandonedCalls(inbound, trial)],
  })
}

/** Whether every request that has noticed a fault has hung. */
function haveAllHung(report: Report): boolean {
  const hurt = duringFault(report).filter(({ good, total }) => 2 * good < total)
  return hurt.length > 0 && hurt.every(({ name }) => hasMissed([report], { metric: 'response.p90', op: name }))
}

const cutShort: Choice = (subject, seen) => {
  const { name, speaks } = subject.service
  if (!traitsOf(speaks).callsApplication) return null
  const after = [`${name}-failing`]
  const experiment = { ...on(subject, 'cut-short', { fault: 'cut-answer' }, after), name: say.cutShort(name) }
  return beyond(firstRuns(after, seen) ?? [], experiment)
}

/**
 * A provider changes its format, or a proxy serves a page of its own. The call still acts, so a caller that reads only
 * the status loses nothing. A gateway or a balancer passes answers on unread, so the services behind one are left out.
 */
const garbled: Choice = (subject, seen) => {
  const { name, speaks, calls, isBalanced } = subject.service
  const isProxied = subject.plan.cluster.services.some((one) => one.isStock && one.calls.includes(name))
  if (!traitsOf(speaks).hasStatuses || calls.length > 0 || isBalanced || isProxied) return null
  // No caller can tell the made-up success of gRPC, an empty message, from a real one.
  if (traitsOf(protocolTo(subject, seen)).namesStatuses) return null
  const after = [`${name}-failing`]
  const experiment = { ...on(subject, 'garbled', { fault: 'lost-answer', as: '200' }, after), name: say.garbled(name) }
  return beyond(firstRuns(after, seen) ?? [], experiment)
}

/** Behind a cache, few calls meet a short fault. A longer one shows whether the cache keeps an error or an empty answer. */
const prolonged: Choice = (subject, seen) => {
  const { service, inbound } = subject
  const after = [`${service.name}-failing`]
  const earlier = firstRuns(after, seen) ?? []
  const isRare = (link: string): boolean =>
    [linkIn(seen.control, link)?.periods[0], linkDuring(earlier[0], link)].every((one) => (one?.calls ?? 0) < CALLS_MIN)
  if (!traitsOf(service.speaks).hasStatuses || !inUse(inbound, seen).some(isRare)) return null
  return beyond(earlier, {
    ...on(subject, 'prolonged', { fault: 'http-error', status: '503' }, after),
    name: say.prolonged(service.name, PROLONGED_MS, statusName(protocolTo(subject, seen), 503)),
    lengthMs: () => PROLONGED_MS,
  })
}

const NAMES_OF_ERRORS: Partial<Record<DatabaseError | BrokerError, typeof say.deadlocks>> = {
  nack: say.refusesMessages,
  shutdown: say.loading,
  timeout: say.reportsTimeouts,
}

/**
 * The connection stays open, unlike under the other faults on a database. So it can return to its pool inside an aborted
 * transaction, or never return.
 */
const refusedStatements: Choice = (subject, seen) => {
  const { service, inbound } = subject
  const read = refusable(inUse(inbound, seen), seen).flatMap((link) => linkIn(seen.control, link)?.protocol ?? [])
  const { errorFault, transientError: error } = traitsOf(seen.control ? read[0] : service.speaks)
  if (error === null) return null
  const after = [`${service.name}-failing`]
  const name = (NAMES_OF_ERRORS[error] ?? say.deadlocks)(service.name)
  return beyond(firstRuns(after, seen) ?? [], {
    ...on(subject, 'errors', { fault: errorFault, error }, after),
    name,
  })
}

/** Returns an experiment with one fault on all calls to a service. */
const on = (
  subject: Subject,
  kind: ExperimentKind,
  { fault, ...values }: Omit<FaultKeys, 'target'>,
  after: string[] = [],
): Omit<Experiment, 'name'> => ({
  ...single(`${subject.service.name}-${kind}`, { fault: fault!, target: callsTo(subject), ...values }),
  kind,
  service: subject.service.name,
  ...without(subject.service.name, false),
  links: subject.inbound,
  after,
})
