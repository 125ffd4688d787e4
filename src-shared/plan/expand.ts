/** Expands a plan and a seed into the calls that a run will make. This is the dry run; it injects nothing. */
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import type { Failpoint } from './faults/failpoint'
import { seededRandom } from '../stats/random'
import { capabilitiesOf } from './capabilities'
import { faultOf } from './faults'
import { clientProxy } from './faults/proxy-calls'
import { groupNames } from './load/loads'
import type { FaultSpec, Plan } from './plan'
import {
  type Call,
  type DrawnTarget,
  isOnNode,
  isOnProxy,
  type RoleView,
  type Schedule,
  type ScheduledFault,
} from './schedule'
import { drawTarget, symbolicView, targetStream } from './targets/draw'
import { membersAfter, membersAtStart, type Members } from './targets/members'
import { supportOf } from './targets/outage'
import { faultDurationMs, faultTimes, planDurationMs, warmUpDelayMsMax } from './time/phases'
import { unfold } from './time/unfold'
import { earliestEndMs } from './time/until-recovered'
import { peerLinks } from './topology/base-network'
import { callsOn } from './topology/links'
import { carriesData, dials, entryNodes, hasClientPath, independentNodes, serviceOf } from './topology/services'

/** Returns the schedule in order of time, then of the plan. Targets by role stay symbolic. */
export function expand(plan: Plan, seed: number): Schedule {
  return {
    seed,
    duration_ms: planDurationMs(plan),
    ...(plan.phases.untilRecovered && { earliest_end_ms: earliestEndMs(plan) }),
    ...(warmUpDelayMsMax(plan) > 0 && { warm_up_delay_ms_max: warmUpDelayMsMax(plan) }),
    schedule: inOrder(plan, seed).map(({ spec, drawn, calls, undo }) => ({
      id: spec.id,
      fault: spec.fault,
      ...momentOf(spec, plan),
      target: targetText(spec, drawn),
      calls,
      undo,
    })),
    cleanup: cleanupSteps(plan),
  }
}

export interface PreparedFault {
  drawn: DrawnTarget
  calls: Call[]
  undo: Call[]
}

/**
 * Returns all faults in order of time, then of the plan, each prepared for the members that the cluster has by then.
 */
export function inOrder(plan: Plan, seed: number): (PreparedFault & { spec: FaultSpec; members: Members })[] {
  const { nodes } = plan.cluster
  let members = membersAtStart(nodes)
  const earlier: Record<string, readonly string[]> = {}
  return unfold(plan, seed)
    .toSorted((a, b) => faultTimes(a, plan).atMs - faultTimes(b, plan).atMs)
    .map((spec) => {
      const met = members
      const ids = nodes.map(({ id }) => id).filter((id) => met.voters.includes(id) || met.learners.includes(id))
      const prepared = prepareFault(spec, plan, seed, { ...symbolicView(ids, met.learners, supportOf(nodes)), earlier })
      earlier[spec.entry] = prepared.drawn.nodes
      members = membersAfter(met, spec, prepared.drawn.nodes, nodes)
      return { spec, members: met, ...prepared }
    })
}

/**
 * Draws the target of a fault and returns its calls. A run does this with the actual roles, a dry run with symbolic
 * ones.
 */
export function prepareFault(spec: FaultSpec, plan: Plan, seed: number, view: RoleView): PreparedFault {
  const random = seededRandom(seed, targetStream(spec.id))
  const drawn = drawExisting(spec, plan, view, random)
  const context = {
    id: spec.id,
    fault: spec.fault,
    values: spec.values,
    drawn,
    nodes: plan.cluster.nodes,
    services: plan.cluster.services,
    clientGroups: groupNames(plan),
    durationMs: faultDurationMs(spec, plan),
    seed,
    capabilities: capabilitiesOf(plan),
  }
  const { calls, undo } = faultOf(spec.fault).calls(context)
  return { drawn, calls: callsOn(plan, calls), undo: callsOn(plan, undo) }
}

/**
 * Draws a target, and leaves out the links and client paths that don't exist. The links of replicas that start later
 * count too, unless these first have to join a cluster.
 */
function drawExisting(spec: FaultSpec, plan: Plan, view: RoleView, random: () => number): DrawnTarget {
  const independent = independentNodes(plan.cluster)
  const later = plan.cluster.nodes.flatMap(({ id, spare }) => (spare && independent.includes(id) ? id : []))
  const drawn = drawTarget(spec, { ...view, support: [...new Set([...(view.support ?? []), ...later])] }, random)
  return {
    ...drawn,
    links: drawn.links.filter((link) => carriesData(plan.cluster, link)),
    clients: drawn.clients.filter((node) => hasClientPath(plan, node)),
  }
}

/**
 * Replaces roles in a dry run's calls by the recorded nodes.
 *
 * @param roles symbolic name → node, as in `DrawnTarget.roles` and in the events of a run
 */
export function substitute(calls: readonly Call[], roles: Readonly<Record<string, string>>): Call[] {
  const actual = (name: string): string => (Object.hasOwn(roles, name) ? roles[name]! : name)
  return calls.map((call) => {
    if (isOnNode(call)) return { ...call, path: actual(call.path), body: namesPut(call, actual) }
    if (call.method === 'TAP') return { ...call, path: call.path.split('-').map(actual).join('-') }
    if (!isOnProxy(call)) return call
    // /proxies/<from>-<to>[/toxics/…]: names contain no dash. The name of the toxic is the fault's id and stays.
    const [root = '', proxies = '', proxy = '', ...rest] = call.path.split('/')
    return { ...call, path: [root, proxies, proxy.split('-').map(actual).join('-'), ...rest].join('/') }
  })
}

/** Replaces roles in the body of a call: in an operator's commands, and in the peers of a failpoint for frames. */
function namesPut({ method, body }: Call, actual: (name: string) => string): unknown {
  const order = body as { harm?: Failpoint | null } | string | null
  if (method === 'NODE' && order !== null && typeof order === 'object' && order.harm?.kind === 'frames') {
    return { ...order, harm: { ...order.harm, to: order.harm.to.map(actual) } }
  }
  if ((method !== 'ADMIN' && method !== 'START') || typeof body !== 'object' || body === null) return body
  const put = (value: unknown): unknown =>
    Array.isArray(value) ? value.map(put) : typeof value === 'string' ? actual(value) : value
  const names = ['to', 'add', 'remove', 'voters']
  return Object.fromEntries(Object.entries(body).map(([key, value]) => [key, names.includes(key) ? put(value) : value]))
}

function momentOf(spec: FaultSpec, plan: Plan): Pick<ScheduledFault, 'at_ms' | 'until_ms' | 'when' | 'for_ms'> {
  if (spec.when !== null)
    return { at_ms: null, until_ms: null, when: spec.when.text, for_ms: faultDurationMs(spec, plan) }
  const { atMs, untilMs } = faultTimes(spec, plan)
  return { at_ms: atMs, until_ms: untilMs }
}

/** Returns the nodes that were drawn, or the target as written if it has no nodes. */
function targetText(spec: FaultSpec, drawn: DrawnTarget): string {
  return spec.target.kind === 'link' || spec.target.kind === 'links' || drawn.nodes.length === 0
    ? spec.target.text
    : drawn.nodes.join(', ')
}

function cleanupSteps(plan: Plan): Message[] {
  const nodes = plan.cluster.nodes.map((node) => node.id)
  const clients = groupNames(plan).flatMap((group) => entryNodes(plan).map((node) => clientProxy(group, node)))
  const links = peerLinks(plan).filter(({ from, to }) => dials(plan.cluster, from, to))
  const own = nodes.filter((id) => (serviceOf(plan.cluster, id)?.control ?? 'signals') === 'signals')
  return [
    message.planning.cleanup.undoFaults,
    message.planning.cleanup.resume(own),
    message.planning.cleanup.resetProxies(links.length + clients.length, links.length, clients.length),
    message.planning.cleanup.endProcesses(own.length),
    message.planning.cleanup.removeFolder,
  ]
}
