/** The experiments of a check-up. They follow from the capabilities, the nodes and the services of a system. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { has, httpLinks } from '@shared/plan/capabilities'
import type { Plan, PlanService } from '@shared/plan/plan'
import { linkNames } from '@shared/plan/services'
import { endsOf } from '@shared/run/impact'

const say = message.checkups.experiments

/** How much of the service users can expect while the fault lasts. */
export type Demand =
  /** all of it, because there is no fault */
  | { kind: 'steady' }
  /** all of it after a short outage, because other nodes can take over */
  | { kind: 'failover' }
  /** several short outages at most */
  | { kind: 'rolling' }
  /** the requests that don't need this service, and a quick error for the others. `isCut`: no call reaches it */
  | { kind: 'dependency'; service: string; isCut: boolean }
  /** nothing, because nothing is left that could serve */
  | { kind: 'return' }

export interface Experiment {
  id: string
  name: Message
  /** the keys of its entry in a timeline; null = there is no fault */
  entry: ({ fault: string; target: string } & Partial<Record<string, string>>) | null
  demand: Demand
  /** how long the fault lasts; absent = that follows from the demand */
  lengthMs?: number
  /** the service or node that the fault takes away, if it has no other replica */
  onlyReplica?: string
  /** the links without which no request can meet the fault; absent = that doesn't depend on links */
  links?: string[]
}

export const CONTROL: Experiment = { id: 'no-fault', name: say.control, entry: null, demand: { kind: 'steady' } }

/** Between nodes. It exceeds common heartbeat intervals, and a round trip misses the usual limit for a good answer. */
const SLOW_LINK_MS = 300
/** On the calls of a service. It stays below the common timeout of 1 s, so that calls pile up instead of failing. */
const SLOW_CALL_MS = 800

const FAILOVER = { kind: 'failover' } as const
const RETURN = { kind: 'return' } as const
const CUT = { fault: 'partition', mode: 'drop' }

/** Returns the experiments in their order. The first has no fault. */
export const batteryOf = (plan: Plan): Experiment[] => [
  CONTROL,
  ...(has(plan, 'services') ? plan.cluster.services.flatMap((one) => ofService(one, plan)) : ofCluster(plan)),
]

/** Returns the experiment that shows how long the system needs to replace a dead node; undefined = it has no spare. */
export const probeOf = (battery: readonly Experiment[]): Experiment | undefined => {
  const crashes = battery.filter(({ entry, demand }) => entry?.fault === 'crash' && demand.kind === 'failover')
  return crashes.find(({ entry }) => entry!.target === 'leader') ?? crashes[0]
}

function ofCluster(plan: Plan): Experiment[] {
  const members = plan.cluster.nodes.filter(({ support, spare }) => !support && !spare).map(({ id }) => id)
  const support = plan.cluster.nodes.filter((node) => node.support).map(({ id }) => id)
  const powerCut = experiment('power-cut', say.powerCut, { fault: 'power-cut', target: 'all' }, RETURN)
  const alone = (id: string): Experiment => ({
    ...experiment(`crash-${id}`, say.dies(id), { fault: 'crash', target: id }, RETURN),
    ...((support.includes(id) ? support : members).length === 1 && { onlyReplica: id }),
  })
  if (members.length === 1) return [...[...members, ...support].map(alone), powerCut]
  const roles = has(plan, 'leader')
    ? [...ofRole('leader', 'leader', 'follower#1'), ...ofRole('follower', 'follower#1', 'follower#2')]
    : ofRole('node', members[0]!, support.length > 0 ? null : members[1]!)
  const rolling = { fault: 'rolling-restart', target: 'all' }
  return [
    ...roles,
    ...support.map(alone),
    experiment('rolling-restart', say.rollingRestart, rolling, { kind: 'rolling' }),
    powerCut,
  ]
}

/** @param other the node that it loses in a partial partition; null = the nodes don't talk to each other */
function ofRole(role: 'leader' | 'follower' | 'node', target: string, other: string | null): Experiment[] {
  const entries = {
    crash: { fault: 'crash', target },
    freeze: { fault: 'pause', target },
    isolate: { ...CUT, target },
    deaf: { ...CUT, target, shape: 'in' },
    mute: { ...CUT, target, shape: 'out' },
    partial: other === null ? null : { ...CUT, target: `${target}<->${other}` },
    slow: { fault: 'latency', target: `${target}<->*`, latency: `${SLOW_LINK_MS}ms` },
  }
  return (Object.keys(entries) as (keyof typeof entries)[]).flatMap((what) =>
    entries[what] === null
      ? []
      : experiment(
          `${what}-${role}`,
          what === 'slow' ? say.ofRole.delayed(role, SLOW_LINK_MS) : say.ofRole[what](role),
          entries[what],
          FAILOVER,
        ),
  )
}

/** Only a run can tell whether requests depend on a worker, because no link leads to it. */
function ofService(service: PlanService, plan: Plan): Experiment[] {
  const { name, calls } = service
  const links = linkNames(plan.cluster).filter((link) => endsOf(link)[1] === name)
  const isEntry = plan.workload.requests.some(({ to }) => to === name)
  const isWorker = links.length === 0 && calls.length > 0
  const ofProcess = isEntry || isWorker ? undefined : [...links, ...calls.map((called) => `${name}->${called}`)]
  return faultsOf(service, plan).map((one) => {
    const own = one.entry!.fault === 'crash' ? ofProcess : links
    return { ...one, ...(own && { links: own }) }
  })
}

function faultsOf({ name, nodes, control, isLed }: PlanService, plan: Plan): Experiment[] {
  const running = nodes.filter((id) => !plan.cluster.nodes.find((node) => node.id === id)!.spare)
  const callers = plan.cluster.services.filter(({ calls }) => calls.includes(name))
  // The user's own stop command runs only in a plan that the user has written for it.
  const replicas = control !== 'signals' || running.length === 1 ? [] : isLed ? ['leader', 'follower'] : running
  const deaths = replicas.map((target) => {
    const [id, what] = isLed ? [`${name}-${target}`, say.roleDies(name, target)] : [target, say.dies(target)]
    return experiment(`${id}-dies`, what, { fault: 'crash', target }, FAILOVER)
  })
  const crash = { fault: 'crash', target: name }
  const alone = control === 'signals' && running.length === 1 && { onlyReplica: name }
  if (callers.length === 0)
    return alone ? [{ ...experiment(`${name}-dies`, say.dies(name), crash, RETURN), ...alone }] : deaths
  const target = `${callers.length === 1 ? callers[0]!.name : '*'}->${name}`
  const speaksHttp = httpLinks(plan.cluster).some((link) => endsOf(link)[1] === name)
  const entries = {
    down: control === 'signals' ? crash : { fault: 'partition', target, mode: 'refuse' },
    silent: { ...CUT, target },
    slow: { fault: 'latency', target, latency: `${SLOW_CALL_MS}ms` },
    failing: speaksHttp ? { fault: 'http-error', target, status: '503' } : { fault: 'reset', target },
  }
  const asDependency = (Object.keys(entries) as (keyof typeof entries)[]).map((what) => {
    const text =
      what === 'slow'
        ? say.ofDependency.delayed(name, SLOW_CALL_MS)
        : say.ofDependency[what === 'failing' && !speaksHttp ? 'resetting' : what](name)
    const isCut = what === 'down' || what === 'silent'
    const demand = { kind: 'dependency', service: name, isCut } as const
    return { ...experiment(`${name}-${what}`, text, entries[what], demand), ...(what === 'down' && alone) }
  })
  return [...asDependency, ...deaths]
}

const experiment = (id: string, name: Message, entry: Experiment['entry'], demand: Demand): Experiment => ({
  id,
  name,
  entry,
  demand,
})
