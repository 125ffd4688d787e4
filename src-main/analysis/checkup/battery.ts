/** The experiments of a check-up. They follow from the services of a system, and from their nodes and links. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { httpLinks } from '@shared/plan/capabilities'
import { sendable } from '@shared/plan/load/workload'
import type { Plan, PlanNode, PlanService } from '@shared/plan/plan'
import { UNNAMED } from '@shared/plan/topology/service-names'
import { entryServices, linkNames } from '@shared/plan/topology/services'
import { endsOf } from '@shared/run/figures/impact'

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

/** The keys of an entry in a timeline. */
type Entry = { fault: string; target: string } & Partial<Record<string, string>>

export interface Experiment {
  id: string
  name: Message
  /** null = there is no fault */
  entry: Entry | null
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
  ...plan.cluster.services.flatMap((service) => experimentsOn(service, plan)),
]

/** Returns the experiment that shows how long the system needs to replace a dead node; undefined = it has no spare. */
export const probeOf = (battery: readonly Experiment[]): Experiment | undefined => {
  const crashes = battery.filter(({ entry, demand }) => entry?.fault === 'crash' && demand.kind === 'failover')
  return crashes.find(({ entry }) => entry!.target === 'leader') ?? crashes[0]
}

/** A service is broken as a whole for those that call it, and then node by node. */
function experimentsOn(service: PlanService, plan: Plan): Experiment[] {
  const { name, calls, hasPeers, isWorker } = service
  const inbound = linkNames(plan.cluster).filter((link) => endsOf(link)[1] === name)
  const isEntry = entryServices([service], sendable(plan.workload.requests, plan.loads)).length > 0
  // Only a run can tell whether requests depend on a worker, because no link leads to it.
  const ofNodes = isEntry || isWorker ? {} : { links: [...inbound, ...calls.map((called) => `${name}->${called}`)] }
  const nodes = plan.cluster.nodes.filter(({ id, spare }) => service.nodes.includes(id) && !spare)
  const asCalled = inbound.length > 0 ? asDependency(service, nodes, inbound, plan) : []
  const onNodes = hasPeers ? onPeers(service, nodes, inbound) : onReplicas(service, nodes, inbound)
  return [
    ...asCalled.map((one) => ({ ...one, ...(one.entry!.fault === 'crash' ? ofNodes : { links: inbound }) })),
    ...onNodes.map((one) => ({ ...one, ...ofNodes })),
  ]
}

/** @param inbound the links that lead to the service */
function asDependency({ name, control }: PlanService, nodes: PlanNode[], inbound: string[], plan: Plan): Experiment[] {
  const target = inbound.length === 1 ? inbound[0]! : `*->${name}`
  const speaksHttp = httpLinks(plan.cluster).some((link) => inbound.includes(link))
  const entries = {
    down: control === 'signals' ? { fault: 'crash', target: name } : { fault: 'partition', target, mode: 'refuse' },
    silent: { ...CUT, target },
    slow: { fault: 'latency', target, latency: `${SLOW_CALL_MS}ms` },
    failing: speaksHttp ? { fault: 'http-error', target, status: '503' } : { fault: 'reset', target },
  }
  return (Object.keys(entries) as (keyof typeof entries)[]).map((what) => {
    const text =
      what === 'slow'
        ? say.ofDependency.delayed(name, SLOW_CALL_MS)
        : say.ofDependency[what === 'failing' && !speaksHttp ? 'resetting' : what](name)
    const demand = { kind: 'dependency', service: name, isCut: what === 'down' || what === 'silent' } as const
    const isAlone = what === 'down' && control === 'signals' && nodes.length === 1
    return { ...experiment(`${name}-${what}`, text, entries[what], demand), ...(isAlone && { onlyReplica: name }) }
  })
}

/** Each replica dies. The only replica of a dependency has done so already. */
function onReplicas({ name, control }: PlanService, nodes: PlanNode[], inbound: string[]): Experiment[] {
  // The user's own stop command runs only in a plan that the user has written for it.
  if (control !== 'signals') return []
  const dies = (target: string, demand: Demand): Experiment =>
    experiment(`${target}-dies`, say.dies(target), { fault: 'crash', target }, demand)
  if (nodes.length > 1) return nodes.map(({ id }) => dies(id, FAILOVER))
  return inbound.length > 0 ? [] : [{ ...dies(name, RETURN), onlyReplica: name }]
}

/** The members of a cluster fail role by role, and then all of them. */
function onPeers(service: PlanService, nodes: PlanNode[], inbound: string[]): Experiment[] {
  const support = nodes.filter((node) => node.support).map(({ id }) => id)
  const members = nodes.filter((node) => !node.support).map(({ id }) => id)
  const naming = namingOf(service)
  const withoutAny: Demand = inbound.length > 0 ? { kind: 'dependency', service: service.name, isCut: true } : RETURN
  const powerCut = { ...naming.ofAll('power-cut', 'powerCut'), demand: withoutAny }
  const alone = (id: string): Experiment => ({
    ...experiment(`crash-${id}`, say.dies(id), { fault: 'crash', target: id }, RETURN),
    ...((support.includes(id) ? support : members).length === 1 && { onlyReplica: id }),
  })
  if (members.length === 1) return [...[...members, ...support].map(alone), powerCut]
  const ofRole = (role: Role, target: string, other: string | null): Experiment[] =>
    faultsOn(target, other).map(([what, entry]) => ({ ...naming.ofRole(what, role, entry), demand: FAILOVER }))
  const roles = service.isLed
    ? [...ofRole('leader', 'leader', 'follower#1'), ...ofRole('follower', 'follower#1', 'follower#2')]
    : ofRole('node', members[0]!, support.length > 0 ? null : members[1]!)
  const rolling = { ...naming.ofAll('rolling-restart', 'rollingRestart'), demand: { kind: 'rolling' } as const }
  return [...roles, ...support.map(alone), rolling, powerCut]
}

type Role = 'leader' | 'follower' | 'node'
type RoleFault = 'crash' | 'freeze' | 'isolate' | 'deaf' | 'mute' | 'partial' | 'slow'

/** @param other the node that it loses in a partial partition; null = the nodes don't talk to each other */
function faultsOn(target: string, other: string | null): [RoleFault, Entry][] {
  const entries: Partial<Record<RoleFault, Entry>> = {
    crash: { fault: 'crash', target },
    freeze: { fault: 'pause', target },
    isolate: { ...CUT, target },
    deaf: { ...CUT, target, shape: 'in' },
    mute: { ...CUT, target, shape: 'out' },
    ...(other !== null && { partial: { ...CUT, target: `${target}<->${other}` } }),
    slow: { fault: 'latency', target: `${target}<->*`, latency: `${SLOW_LINK_MS}ms` },
  }
  return Object.entries(entries) as [RoleFault, Entry][]
}

/** Says how the experiments on a cluster are called: its name, if it has one, is in their ids, texts and targets. */
interface Naming {
  ofRole(what: RoleFault, role: Role, entry: Entry): Omit<Experiment, 'demand'>
  ofAll(fault: string, text: 'rollingRestart' | 'powerCut'): Omit<Experiment, 'demand'>
}

function namingOf({ name }: PlanService): Naming {
  if (name === UNNAMED)
    return {
      ofRole: (what, role, entry) => ({
        id: `${what}-${role}`,
        name: what === 'slow' ? say.ofRole.delayed(role, SLOW_LINK_MS) : say.ofRole[what](role),
        entry,
      }),
      ofAll: (fault, text) => ({ id: fault, name: say[text], entry: { fault, target: 'all' } }),
    }
  const { inService } = say
  return {
    ofRole: (what, role, entry) =>
      what === 'crash'
        ? { id: `${name}-${role}-dies`, name: say.roleDies(name, role), entry: { ...entry, target: role } }
        : {
            id: `${name}-${role}-${what}`,
            name: what === 'slow' ? inService.delayed(name, role, SLOW_LINK_MS) : inService[what](name, role),
            entry,
          },
    ofAll: (fault, text) => ({ id: `${name}-${fault}`, name: inService[text](name), entry: { fault, target: name } }),
  }
}

const experiment = (id: string, name: Message, entry: Entry, demand: Demand): Experiment => ({
  id,
  name,
  entry,
  demand,
})
