/** The texts of a check-up's experiments on links and under load. */
import { listed, plural } from './grammar'
import { duration } from './numbers'

const load = (factor: number): string => `${factor} times the load`
const later = (ms: number | null): string => (ms === null ? '' : ` (${duration(ms)} later)`)

export const linkExperiments = {
  names: {
    deadConnections: (service: string) => `The connections to ${service} die silently`,
    throttled: (service: string) => `${service} answers 429 with Retry-After`,
    pushesBack: (service: string) => `${service} answers RESOURCE_EXHAUSTED with a retry pushback`,
    stalled: (service: string) => `${service} stalls in the middle of its answers`,
    cutShort: (service: string) => `${service} cuts its answers short`,
    garbled: (service: string) => `${service} answers 200 with an error in the body`,
    prolonged: (service: string, ms: number, status = '503') => `${service} answers ${status} for ${duration(ms)}`,
    deadlocks: (service: string) => `${service} reports deadlocks`,
    reportsTimeouts: (service: string) => `${service} reports timeouts`,
    refusesMessages: (service: string) => `${service} refuses messages`,
    loading: (service: string) => `${service} answers LOADING`,
    justInTime: (service: string, ms: number | null) => `${service} answers just before the timeout${later(ms)}`,
    tooLate: (service: string, ms: number | null) => `${service} answers after the timeout${later(ms)}`,
    fallback: (service: string, links: string[]) =>
      `${service} is down, and its fallback ${links.length > 0 ? `(${listed(links)}) ` : ''}doesn’t answer`,
    outage: (service: string, ms: number) => `${service} refuses connections for ${duration(ms)}`,
    allDeadConnections: (services: string[]) => `The connections to ${listed(services)} die silently`,
    allResetting: (services: string[]) => `${listed(services)} reset their connections`,
    allFailing: (services: string[]) => `${listed(services)} answer with errors`,
    allAway: (services: string[]) => `${listed(services)} have a long outage`,
    allRestart: (services: string[], areAlone: boolean) =>
      `A crash of ${listed(services)}${areAlone ? ', and a start while dependencies are down' : ''}`,
    spike: (factor: number) => load(factor),
    spikeWithDelays: (factor: number, services: string[]) =>
      `${load(factor)}, with slow answers from ${listed(services)}`,
    spikeWithErrors: (factor: number, services: string[]) =>
      `${load(factor)}, with some errors from ${listed(services)}`,
  },
  earlyRetries: (link: string, calls: number) =>
    `At least ${plural(calls, 'call')} on ${link} repeated a refused one before its Retry-After had passed.`,
  abandoned: (link: string, caller: string, calls: number) =>
    `${caller} went on waiting when its own callers had given up: at least ${plural(calls, 'call')} on ${link} were open for nobody at once.`,
  reconnects: (link: string, each: number) =>
    `${link} had ${plural(each, 'new connection')} for each request of a user.`,
  recovered: (ms: number) => `Service was back ${duration(ms)} after the fault had ended.`,
  keptUp: (perS: number) =>
    `The system kept up with ${plural(perS, 'request')} per second. It was not overloaded, so this doesn’t show whether it recovers from overload.`,
  notSent: 'This computer was too busy to send the additional load in time.',
  tooMany: 'This computer was too busy for so many faults at once, so each has an experiment of its own.',
  causeIn: (ids: string[]) => `The cause is named under ${listed(ids)}.`,
  causeOpen: (ids: string[]) => `The cause is not known until ${listed(ids)} ${ids.length === 1 ? 'has' : 'have'} run.`,
  /** only in stored check-ups */
  knownFrom: (ids: string[]) => `What ${listed(ids)} had already shown was not judged again.`,
}
