/**
 * The services of a system and their links. A node has links to its peers, and to the nodes of the services that it
 * calls.
 */
import { type Link, linksBetween } from '../faults/shapes'
import type { Workload } from '../../workload/workload'
import { isRole } from '../targets/roles'
import { UNNAMED } from '../../services/names'
import type { PlanService } from '../../services/service'

/** The load that new plans begin with: light, since a request can cause many calls, but enough for the fastest alert. */
export const SERVICES_RATE_PER_S = 60

interface Cluster {
  services: readonly PlanService[]
}

interface System {
  cluster: Cluster
  workload: Workload
}

/** Returns the service of a node, or of a role such as `leader`. */
export const serviceOf = <S extends PlanService>(
  { services }: { services: readonly S[] },
  node: string,
): S | undefined => services.find(({ nodes, isLed }) => nodes.includes(node) || (isLed && isRole(node)))

/** Returns the links from each node of a service to each node of those that it calls. */
export const callLinks = ({ services }: Cluster): Link[] =>
  services.flatMap(({ nodes, calls }) =>
    linksBetween(
      nodes,
      services.flatMap((called) => (calls.includes(called.name) ? called.nodes : [])),
    ),
  )

/** Returns the links between peers. */
export const memberLinks = ({ services }: Cluster): Link[] =>
  services.flatMap(({ nodes, hasPeers }) => (hasPeers ? linksBetween(nodes, nodes) : []))

/** Returns the nodes of the services whose replicas know nothing of each other. */
export const independentNodes = ({ services }: Cluster): string[] =>
  services.flatMap(({ nodes, hasPeers }) => (hasPeers ? [] : nodes))

/**
 * Whether one node opens connections to another, so that there is a proxy for them. Names that a dry run can't assign
 * to a service, such as `same#1`, may have one.
 */
export function dials(cluster: Cluster, from: string, to: string): boolean {
  const [caller, called] = [serviceOf(cluster, from), serviceOf(cluster, to)]
  return !caller || !called || caller.calls.includes(called.name) || (caller === called && caller.hasPeers)
}

/** Whether data passes from one node to another: calls, or answers. */
export const carriesData = (cluster: Cluster, { from, to }: Link): boolean =>
  dials(cluster, from, to) || dials(cluster, to, from)

/** Returns every direction in which data passes between two nodes. */
export function allLinks(cluster: Cluster): Link[] {
  const ids = cluster.services.flatMap(({ nodes }) => nodes)
  return linksBetween(ids, ids).filter((link) => carriesData(cluster, link))
}

/** Returns the names of the links between services, such as `web->db`. */
export const linkNames = ({
  services,
}: {
  services: readonly { name: string; calls: readonly string[] }[]
}): string[] => services.flatMap(({ name, calls }) => calls.map((called) => `${name}->${called}`))

/** Returns the nodes that have client paths: those of the services that requests go to. */
export function entryNodes({ cluster: { services }, workload }: System): string[] {
  const entries = entryServices(services, workload.requests)
  return services.flatMap(({ name, nodes }) => (entries.includes(name) ? nodes : []))
}

/** Whether requests go to a node, or to a role. Names that a dry run can't assign to a service may get them. */
export function hasClientPath({ cluster, workload }: System, node: string): boolean {
  const service = serviceOf(cluster, node)
  return !service || entryServices([service], workload.requests).length > 0
}

/** Returns the names of the services that users' requests go to. */
export const entryServices = (
  services: readonly { name: string }[],
  requests: readonly { to: string | null }[],
): string[] => services.flatMap(({ name }) => (requests.some(({ to }) => (to ?? UNNAMED) === name) ? [name] : []))

/** Whether a node doesn't run from the start. */
export const isSpare = ({ nodes }: { nodes: readonly { id: string; spare: boolean }[] }, node: string): boolean =>
  nodes.some(({ id, spare }) => id === node && spare)
