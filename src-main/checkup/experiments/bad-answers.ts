/** The experiments in which a dependency runs, but its answers are bad. */
import { message } from '@shared/languages/message'
import { formatDuration } from '@shared/yaml/units'
import { type BrokerError, type DatabaseError, statusName, traitsOf } from '@shared/protocols/protocols'
import { isRare, noAbandonedCalls, noEarlyRetries, noStorms } from './call-limits'
import { callsTo, without } from './dependencies'
import { areOnlyFeeds, inUse, linkIn, protocolTo, refusable } from './earlier'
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
import { afterFacts, isMeasured } from './measured'

const say = message.linkExperiments.names

/** The shortest that HTTP can ask for. A caller that limits how long it waits still obeys it. */
const RETRY_AFTER_MS = 1_000
/** Outlasts the entries of a cache that lives for 10 s. */
const PROLONGED_MS = 12_000

/** Single requests show the same with each call, so these run only for the links that they have not measured. */
export const withBadAnswers: Family = (subject, seen) => {
  const { inbound } = subject
  if (inbound.length === 0) return []
  const isNeedless = inUse(inbound, seen).length === 0 || areOnlyFeeds(inbound, seen) || isMeasured(subject, seen)
  return [throttled, stalled, cutShort, garbled, prolonged, refusedStatements]
    .flatMap((choice) => choice(subject, seen) ?? [])
    .map((one) => ({ ...one, onlyIfNamed: isNeedless || one.onlyIfNamed === true }))
}

/** null = the protocol of the service has no such answer */
type Choice = (subject: Subject, seen: EarlierResults) => Experiment | null

/** A caller may pass the error on, or wait and try again. Waiting makes its users late, so their requests are not judged. */
const throttled: Choice = (subject, seen) => {
  const { service, inbound } = subject
  if (!traitsOf(service.speaks).hasStatuses) return null
  const keys = { fault: 'http-error', status: '429', retryAfter: formatDuration(RETRY_AFTER_MS) }
  return {
    ...onAllCalls(subject, 'throttled', keys),
    name: (traitsOf(protocolTo(subject, seen)).namesStatuses ? say.pushesBack : say.throttled)(service.name),
    lengthMs: () => 2 * RETRY_AFTER_MS,
    expect: (trial) => [...always(trial), ...noEarlyRetries(inbound, trial), ...noStorms(service.name, false, trial)],
  }
}

/** Shows a timeout that covers only the head of an answer. */
const stalled: Choice = (subject) => {
  const { service, inbound } = subject
  if (!traitsOf(service.speaks).callsApplication) return null
  const experiment = onAllCalls(subject, 'stalled', { fault: 'stalled-answer' })
  return {
    ...experiment,
    name: say.stalled(service.name),
    expect: (trial) => [...experiment.expect(trial), ...noAbandonedCalls(inbound, trial)],
  }
}

const cutShort: Choice = (subject) => {
  const { name, speaks } = subject.service
  if (!traitsOf(speaks).callsApplication) return null
  return { ...onAllCalls(subject, 'cut-short', { fault: 'cut-answer' }), name: say.cutShort(name) }
}

/**
 * A provider changes its format, or a proxy serves a page of its own. The call still acts, so a caller that reads only
 * the status loses nothing. A gateway or a balancer passes answers on unread, so the services behind one are left out.
 */
const garbled: Choice = (subject) => {
  const { name, speaks, calls, isBalanced } = subject.service
  const isProxied = subject.plan.cluster.services.some((one) => one.isStock && one.calls.includes(name))
  if (!traitsOf(speaks).hasStatuses || calls.length > 0 || isBalanced || isProxied) return null
  // No caller can tell the made-up success of gRPC, an empty message, from a real one.
  if (traitsOf(speaks).namesStatuses) return null
  return { ...onAllCalls(subject, 'garbled', { fault: 'lost-answer', as: '200' }), name: say.garbled(name) }
}

/** Behind a cache, few calls meet a short fault. A longer one shows whether the cache keeps an error or an empty answer. */
const prolonged: Choice = (subject, seen) => {
  const { service, inbound } = subject
  if (!traitsOf(service.speaks).hasStatuses) return null
  return {
    ...onAllCalls(subject, 'prolonged', { fault: 'http-error', status: '503' }),
    name: say.prolonged(service.name, PROLONGED_MS, statusName(protocolTo(subject, seen), 503)),
    lengthMs: () => PROLONGED_MS,
    onlyIfNamed: !inUse(inbound, seen).some((link) => isRare(link, seen)),
  }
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
  const { errorFault, transientError: error } = traitsOf(read[0] ?? service.speaks)
  if (error === null) return null
  return {
    ...onAllCalls(subject, 'errors', { fault: errorFault, error }),
    name: (NAMES_OF_ERRORS[error] ?? say.deadlocks)(service.name),
    onlyIfNamed: seen.control !== null && read.length === 0,
  }
}

/** Returns an experiment with one fault on all calls to a service. */
export const onAllCalls = (
  subject: Subject,
  kind: ExperimentKind,
  { fault, ...values }: Omit<FaultKeys, 'target'>,
): Omit<Experiment, 'name'> => ({
  ...single(`${subject.service.name}-${kind}`, { fault: fault!, target: callsTo(subject), ...values }),
  kind,
  service: subject.service.name,
  ...without(subject.service.name, false),
  links: subject.inbound,
  ...afterFacts(subject),
})
