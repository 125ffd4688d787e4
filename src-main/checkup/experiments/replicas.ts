/** The experiments on the replicas of a service that is no cluster, and on workers: they die, freeze, or are slow. */
import { callerOf } from '@shared/call-by-call/settings'
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import { linkTraits } from '@shared/run/figures/impact'
import type { Report } from '@shared/run/report'
import { promisesOf } from '../base-plan'
import { FAILOVER, RESTART, RETURN, type Terms } from './demands'
import { always, requestScopes } from './expectations'
import type { Written } from './metrics'
import { type ExperimentFault, type Experiment, type Family, single, type Subject } from './experiment'
import { wholeSeconds } from './lengths'

const say = message.lifeCycle.experiments

/** It misses the usual limit for a good answer, and stays below the common timeout of 1 s. */
const SLOW_REPLICA_MS = 800
/** A balancer may send a bad replica this much of its share, so it has somewhat longer than the promised outage to react. */
const SHARE_KEPT = 0.6
/** A worker is held in its job for this long before it is killed. */
const HELD_MS = 500

export const onReplicas: Family = (subject, { control, runs }) => {
  const { service, nodes, inbound, ofNodes, isEntry, plan } = subject
  const { name } = service
  // The user's own stop command runs only in a plan that the user has written for it.
  if (service.hasPeers || service.control !== 'signals') return []
  const dies = (target: string, terms: Terms): Experiment => ({
    ...single(`${target}-dies`, { fault: 'crash', target }),
    name: message.checkups.experiments.dies(target),
    kind: 'replica-dies',
    service: name,
    ...terms,
    ...ofNodes,
  })
  // The only replica of a dependency dies when that is down.
  const all = inbound.length > 0 ? [] : [atWork(dies(name, RETURN), subject, control)]
  const group = isEntry && has(plan, 'named-requests') ? { id: 'all-restart' as const, links: [] } : undefined
  if (nodes.length === 1) return all.map((one) => ({ ...one, onlyReplica: name, group }))
  // Replicas are alike. The next one dies only if the crash of the one before it has told nothing, as when nobody calls it.
  const each = nodes.map(({ id }, at) => ({
    ...dies(id, FAILOVER),
    onlyIfNamed: at > 0 && runs.get(`${nodes[at - 1]!.id}-dies`)?.length !== 0,
  }))
  return [...each, ...(isChecked(subject) ? all : []), ...unwell(subject)]
}

/** Only a check shows what becomes of the job of a worker. */
const isChecked = ({ service, plan }: Subject): boolean =>
  service.isWorker === true && (plan.workload.checks ?? []).length > 0

/** A quick worker is idle most of the time. If one of its calls is lost just before the crash, it dies with a job. */
function atWork(dies: Experiment, subject: Subject, control: Report | null): Experiment {
  const { id, entries } = dies
  const { name } = subject.service
  const used = (control?.links ?? []).filter(
    ({ link, periods }) => callerOf(link) === name && periods[0]?.sent_bytes && !control!.unused_links?.includes(link),
  )
  // Its jobs come over one of the others, or from the same database.
  const link = (
    used.find((one) => linkTraits(one).callsApplication) ?? used.find((one) => linkTraits(one).dataIn === 'tables')
  )?.link
  if (!isChecked(subject) || link === undefined || used.length < 2) return dies
  const held: ExperimentFault = {
    id: `${id}-held`,
    keys: { fault: 'partition', target: link, mode: 'drop' },
    forMs: 2 * HELD_MS,
  }
  return { ...dies, name: say.killedAtWork(name), entries: [held, { ...entries[0]!, atMs: HELD_MS }] }
}

/**
 * One replica freezes, or is slow. The lab's own balancing goes on using it, so that only a balancer of the system has
 * to avoid it. Otherwise the question is what a frozen replica does with its locks and leases when it wakes up.
 */
function unwell(subject: Subject): Experiment[] {
  const { service, nodes, inbound, ofNodes, plan } = subject
  const { id } = nodes[0]!
  const terms = service.isBalanced ? avoided(nodes.length) : RESTART
  const frozen: Experiment = {
    ...single(`${id}-frozen`, { fault: 'pause', target: id }),
    name: say.frozen(id),
    kind: 'replica-frozen',
    service: service.name,
    ...terms,
    ...ofNodes,
  }
  const slow: Experiment = {
    ...single(`${id}-slow`, { fault: 'latency', target: `*->${id}`, latency: `${SLOW_REPLICA_MS}ms` }),
    name: say.slow(id, SLOW_REPLICA_MS),
    kind: 'replica-slow',
    service: service.name,
    ...terms,
    links: inbound,
  }
  if (service.isBalanced) return [frozen, slow]
  return (plan.workload.checks ?? []).length > 0 ? [frozen] : []
}

const avoided = (replicas: number): Terms => ({
  demand: { kind: 'failover' },
  lengthMs: ({ description }) => wholeSeconds(3 * promisesOf(description).outageMs),
  expect: (trial) => [
    ...always(trial),
    ...requestScopes(trial).map((one): Written => ({
      metric: 'availability',
      fault: trial.fault,
      during: 'fault',
      ...one,
      is: `>= ${Math.floor(100 * (1 - SHARE_KEPT / replicas))}%`,
    })),
  ],
})
