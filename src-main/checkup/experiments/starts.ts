/** A service starts while one of its dependencies is down. */
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import { traitsOf } from '@shared/protocols/protocols'
import { endsOf } from '@shared/vocabulary/links'
import { MARGIN_MS, promisesOf } from '../base-plan'
import { isBystander } from '../facts/uses'
import { always, atMost, withoutMeasured } from './expectations'
import type { Written } from './metrics'
import type { Basis, EarlierResults, Experiment, ExperimentFault, Family, Subject } from './experiment'
import { afterFacts, callsOn, failsWithout } from './measured'
import { startMsOf, wholeSeconds } from './lengths'

const say = message.lifeCycle.experiments

/** The link refuses connections by then. */
const RESTART_MS = 300
/** A process that has exited is started again this long after its dependency has returned, as by a supervisor. */
export const SUPERVISOR_MS = 200

/** A link that the service didn't use in its first start needs no run. */
export const startsWithout: Family = (subject, seen) => {
  const { service, plan } = subject
  const { name, calls, hasPeers, isStock } = service
  const { control } = seen
  if (hasPeers || service.control !== 'signals' || isStock) return []
  const used = control?.starts?.find((start) => start.service === name)?.links
  return calls.map((called): Experiment => {
    const [id, link] = [`${name}-starts-without-${called}`, `${name}->${called}`]
    const isUsed = used?.includes(link) ?? true
    const isOptional = mayStartWithout(link, subject, seen)
    // A service may try for a while before it goes on without an optional dependency.
    const limitMs = ({ description }: Basis): number =>
      wholeSeconds(2 * startMsOf(name, control) + promisesOf(description).outageMs)
    return {
      id,
      name: say.startsWithout(name, called),
      kind: 'start-without',
      service: name,
      link,
      ...afterFacts(subject),
      onlyIfNamed: !isUsed,
      group:
        isUsed && has(plan, 'named-requests')
          ? { id: 'all-restart', links: [link], mustNotWait: isOptional }
          : undefined,
      entries: startEntries(id, name, [link]),
      demand: { kind: 'restart' },
      lengthMs: (basis) =>
        startLengthMs(isOptional ? limitMs(basis) + MARGIN_MS / 2 : wholeSeconds(startMsOf(name, control) + MARGIN_MS)),
      expect: (trial) => [
        ...withoutMeasured(always(trial), null, trial),
        { metric: 'exits', fault: id, is: '== 0' },
        ...(isOptional ? [{ metric: 'startup.time', fault: id, is: atMost(limitMs(trial)) } satisfies Written] : []),
      ],
    }
  })
}

/** Returns the timeline in which the services of a target crash, and start while these links refuse connections. */
export function startEntries(id: string, target: string, links: readonly string[]): ExperimentFault[] {
  const keys = { fault: 'partition', target: links.join(', '), mode: 'refuse' }
  return [
    ...(links.length > 0 ? [{ id: `${id}-link`, keys, endsEarlyMs: SUPERVISOR_MS }] : []),
    { id, keys: { fault: 'crash', target, restart: `${RESTART_MS}ms` } },
  ]
}

/** Returns the length of that crash. @param refusedMs how long the links still refuse after the start */
export const startLengthMs = (refusedMs: number): number => RESTART_MS + refusedMs + SUPERVISOR_MS

/**
 * Whether a running service does useful work without a link. It may wait for its database although a page or two work
 * without one, so all its requests must work, or one if the link leads to an application.
 */
function mayStartWithout(link: string, { service, plan }: Subject, seen: EarlierResults): boolean {
  const { timeouts } = seen
  if (timeouts === null || service.isWorker || callsOn(link, seen).length === 0) return false
  const served = timeouts.requests.filter(({ name }) => !isBystander(timeouts, name, service.name))
  const working = served.filter(({ name }) => !failsWithout(name, link, seen))
  const { speaks } = plan.cluster.services.find(({ name }) => name === endsOf(link)[1])!
  return working.length > 0 && (working.length === served.length || traitsOf(speaks).callsApplication)
}
