/** A deployment under load: the replicas of a service restart gracefully, one by one. */
import { message } from '@shared/languages/message'
import { formatDuration } from '@shared/yaml/units'
import { endsOf } from '@shared/vocabulary/links'
import { MARGIN_MS } from '../base-plan'
import { isOwn } from './dependencies'
import { inUse } from './earlier'
import { always, strayLimit, withoutMeasured } from './expectations'
import type { Written } from './metrics'
import type { ExperimentFault, Experiment, Family, EarlierResults, Subject, TimedExperiment } from './experiment'
import { startMsOf, wholeSeconds } from './lengths'
import { timeoutMsOn } from './measured'

const say = message.lifeCycle.experiments

/** Docker's grace period is 10 s, and so is a common limit for draining. A container has its own. */
const GRACE_MS = 12_000
/** A run has to outlast the grace period to show that a process doesn't end. */
const GRACE_MS_MAX = 30_000
/** What a replica gets to stop, to stay down, and to take requests before the next one stops. */
const TURN_MS = 2_000
/** The delay that keeps requests in flight begins this long before the first stop, and ends this long after it. */
const LEAD_MS = 600
const DELAY_MS = { least: 20, most: 250 }
/** A timeout that was not measured may be as short as this. */
const UNSEEN_TIMEOUT_MS = 300
const WAITING_PER_REPLICA = 3

export const deployment: Family = (subject, seen) => {
  const { service, nodes, ofNodes, plan } = subject
  const { name, isWorker, isBalanced, isContainer } = service
  // Only a check shows what becomes of a worker's job. Databases and brokers are not deployed with an application.
  if (!isOwn(subject) || (isWorker && (plan.workload.checks ?? []).length === 0)) return []
  // The lab can't tell when a balancer of the system has taken a replica back, so it must not stop the next one.
  const stopped = isBalanced ? nodes.slice(0, 1) : nodes
  const isRolling = stopped.length > 1
  const id = `${name}-deploy`
  const target = isRolling ? name : stopped[0]!.id
  const keys = {
    fault: 'rolling-restart',
    target,
    down: isRolling ? '500ms' : '100ms',
    ...(isRolling && { pause: '300ms' }),
    ...(!isContainer && { grace: formatDuration(GRACE_MS) }),
  }
  const delay = delayOf(id, subject, seen)
  const experiment: Experiment = {
    id,
    name: isRolling ? say.deployment(name) : say.restart(target),
    kind: 'deployment',
    service: name,
    entries: delay ? [delay, { id, keys, atMs: LEAD_MS }] : [{ id, keys }],
    onlyIfNamed: ofNodes.links !== undefined && inUse(ofNodes.links, seen).length === 0,
    demand: { kind: 'restart' },
    lengthMs: (basis) => wholeSeconds((stopped.length - 1) * (startMsOf(name, basis.control) + TURN_MS) + MARGIN_MS),
    expect: (trial) => [...withoutMeasured(always(trial), null, trial), ...gracefully(subject, trial)],
    values: ({ returnMs }) => ({
      'phases.recovery': `until recovered or ${formatDuration((isContainer ? GRACE_MS_MAX : GRACE_MS) + returnMs)}`,
    }),
    ...ofNodes,
  }
  return [experiment]
}

/**
 * Only a balancer of the system can keep every request from failing. The lab's own also uses a replica that is draining
 * or not ready yet, and an only replica is away for a moment.
 */
function gracefully({ service, nodes }: Subject, { fault, control }: TimedExperiment): Written[] {
  const killed: Written = { metric: 'shutdown.killed', fault, is: '== 0' }
  if (service.isWorker) return [killed]
  const { ok = 1, total = 1 } = control?.requests ?? {}
  const is = ok === total ? '== 0' : `<= ${Math.floor(strayLimit(total, ok / total))}`
  return [
    { metric: 'shutdown.dropped', fault, is },
    killed,
    { metric: 'startup.errors', fault, is },
    ...(service.isBalanced && nodes.length > 1 ? [{ metric: 'failures', fault, is } as const] : []),
  ]
}

/** A quick service is idle most of the time. A short delay on its busiest link has it at work when it has to stop. */
function delayOf(id: string, { service, nodes }: Subject, seen: EarlierResults): ExperimentFault | null {
  const { control } = seen
  const [busiest] = (control?.links ?? [])
    .filter(({ link }) => endsOf(link)[0] === service.name && !control!.unused_links?.includes(link))
    .flatMap(({ link, periods: [usual] }) =>
      usual?.sent_bytes ? { link, perMs: (usual.calls ?? usual.requests) / (usual.to_ms - usual.from_ms) } : [],
    )
    .filter(({ perMs }) => perMs * LEAD_MS >= WAITING_PER_REPLICA)
    .toSorted((a, b) => b.perMs - a.perMs)
  if (busiest === undefined) return null
  const { link, perMs } = busiest
  const mostMs = Math.min(DELAY_MS.most, (timeoutMsOn(link, seen) ?? UNSEEN_TIMEOUT_MS) / 3)
  // Little's law
  const ms = Math.max(DELAY_MS.least, Math.min(mostMs, (WAITING_PER_REPLICA * nodes.length) / perMs))
  const keys = { fault: 'latency', target: link, latency: `${Math.round(ms)}ms` }
  return { id: `${id}-busy`, keys, forMs: 2 * LEAD_MS }
}
