/**
 * The proxies and ports of a cluster: one proxy per directed link, and one per client group and node. The sender opens
 * the connection of a link.
 */
import type { Path } from '@shared/plan/faults/proxy-calls'
import { type Link, linksBetween } from '@shared/plan/faults/shapes'
import type { Speaks } from '@shared/protocols/protocols'
import type { RelayedPorts } from '../tap/relay/protocol'
import type { RoutePorts } from '../tap/messages'
import { proxyName } from '../tap/relay/proxy-name'

export interface NodePorts {
  id: string
  http: number
  peer: number
  /** further ports that the system needs */
  extra: number[]
}

/** One proxy, in the form that Toxiproxy's `populate` needs. */
export interface Proxy {
  /** `n1-n2` carries n1's connection to n2, `client-n1` connects the client group `client` to n1 */
  name: string
  listen: string
  upstream: string
  /** a tap is on both sides of it */
  hasTap?: true
}

export interface Mesh {
  nodes: NodePorts[]
  /** none in a cluster whose nodes and clients connect directly */
  proxies: Proxy[]
  /** the address of each client path and each link between members, by the name of its proxy */
  proxyPorts: Map<string, number>
  /** the links whose address belongs to the relay, not to the proxy */
  relayed: RelayedPorts
  /** by name: the proxies that a tap is in front of and behind. Those are all that lead to a service */
  tapped: Map<string, RoutePorts>
  /** links between services, and their client paths; empty in a cluster. Without proxies, a service's own port */
  addresses: LinkAddress[]
  /** by node: the port of its HTTPS proxy */
  httpsProxies: Map<string, number>
  direct: boolean
}

/** What connects to what in a system of services. */
export interface Wiring {
  /** links between the members of a service that is a cluster. They end at `peer`, like those of any cluster */
  members: readonly Link[]
  /** from each node of a caller to each node that it calls */
  calls: readonly Link[]
  /** the steps that run once. They have ports and links as nodes do, but none that the run records */
  steps: readonly string[]
  /** the nodes that have client paths */
  entries: readonly string[]
  addresses: readonly WantedAddress[]
  /** the nodes whose HTTPS calls pass a proxy of the lab */
  proxied: readonly string[]
  /** by node: where it listens, if the user has said that. `isOutside`: the lab didn't start it */
  fixed: Readonly<Record<string, { host: string; port: number; isOutside: boolean }>>
}

/** An address at which one node reaches a service that it calls. */
export interface WantedAddress {
  name: string
  /** the link between the services, such as `web->db`; null = it isn't recorded: a client path, or the link of a step */
  link: string | null
  /** `routed`: the router passes connections to this address, and gets them back at the node's `peer` port */
  speaks: Speaks | 'routed'
  from: string
  /** the nodes behind it. Connections take turns among those that listen */
  nodes: readonly string[]
  /** only the node that leads gets connections, and those to a former leader are closed */
  followsLeader: boolean
  /** the port of the nodes that it leads to; absent = the one that clients use */
  portName?: string
  /** null = any free one */
  port: number | null
}

export type LinkAddress = WantedAddress & { port: number }

export interface MeshShape {
  ids: readonly string[]
  groups: readonly string[]
  direct: boolean
  /** ports of each node in addition to its HTTP port and its peer port */
  extra: number
  relayed: readonly Path[]
  /** absent = a cluster, in which every node has a link to every other one */
  wiring?: Wiring | undefined
}

/** Whether each caller can be given the port of the service that it calls, so that no tap is needed. */
export const canRunDirectly = ({ addresses, fixed }: Wiring): boolean =>
  addresses.every(({ nodes, port, portName }) => nodes.length === 1 && port === null && portName === undefined) &&
  Object.values(fixed).every(({ isOutside }) => !isOutside)

/** Returns the number of ports for the nodes, their proxies and the relay. */
export function portsNeeded(shape: MeshShape): number {
  let count = 0
  meshWith(shape, () => ++count)
  return count
}

/** Returns all ports on which nodes, proxies and taps can listen, without those of services that already run. */
export const portsOf = (mesh: Mesh, wiring: Wiring | undefined): number[] => [
  ...mesh.nodes.flatMap(({ id, http, peer, extra }) =>
    wiring?.fixed[id]?.isOutside ? [peer] : [http, peer, ...extra],
  ),
  ...mesh.proxyPorts.values(),
  ...mesh.httpsProxies.values(),
  ...Object.values(mesh.relayed).map(({ proxy }) => proxy),
  ...[...mesh.tapped.values()].flatMap(({ proxy, end, probe }) => [proxy, end, probe]),
]

export function planMesh(shape: MeshShape, ports: number[]): Mesh {
  const pool = [...ports]
  return meshWith(shape, () => {
    const port = pool.shift()
    if (port === undefined) throw new Error(`${ports.length} ports are not enough for ${shape.ids.length} nodes`)
    return port
  })
}

/** @param take returns the next free port */
function meshWith({ ids, groups, direct, extra, relayed: relayedPaths, wiring }: MeshShape, take: () => number): Mesh {
  const { members = linksBetween(ids, ids), calls = [], entries = ids, fixed = {} } = wiring ?? {}
  const nodes = ids.map((id) => ({
    id,
    http: fixed[id]?.port ?? take(),
    peer: take(),
    extra: Array.from({ length: extra }, take),
  }))
  const proxyPorts = new Map<string, number>()
  const relayed: RelayedPorts = {}
  const tapped = new Map<string, RoutePorts>()
  const proxied = (path: Path, { from, to }: Link): Proxy => {
    const [name, port] = [proxyName(from, to), take()]
    if (!wiring && relayedPaths.includes(path)) relayed[name] = { port: take(), proxy: port }
    proxyPorts.set(name, relayed[name]?.port ?? port)
    const { peer, http } = nodes.find(({ id }) => id === to)!
    return proxyOf(name, port, path === 'peer' ? peer : http)
  }
  const withTap = ({ from, to }: Link): Proxy => {
    const ports = { proxy: take(), end: take(), probe: take() }
    tapped.set(proxyName(from, to), ports)
    return { ...proxyOf(proxyName(from, to), ports.proxy, ports.end), hasTap: true }
  }
  const paths = linksBetween(groups, entries)
  const proxies = direct
    ? []
    : [
        ...members.map((link) => proxied('peer', link)),
        ...calls.map(withTap),
        ...paths.map((path) => (wiring ? withTap(path) : proxied('client', path))),
      ]
  const addresses = (wiring ? [...wiring.addresses, ...paths.map(clientAddress)] : []).map((wanted) => ({
    ...wanted,
    port: direct ? nodes.find(({ id }) => id === wanted.nodes[0])!.http : (wanted.port ?? take()),
  }))
  for (const { name, link, from, port } of addresses)
    if (link === null && groups.includes(from)) proxyPorts.set(name, port)
  const httpsProxies = new Map(wiring?.proxied.map((node) => [node, take()]))
  return { nodes, proxies, proxyPorts, relayed, tapped, addresses, httpsProxies, direct }
}

const proxyOf = (name: string, port: number, upstream: number): Proxy => ({
  name,
  listen: `127.0.0.1:${port}`,
  upstream: `127.0.0.1:${upstream}`,
})

const clientAddress = ({ from, to }: Link): WantedAddress => ({
  name: proxyName(from, to),
  link: null,
  speaks: 'tcp',
  from,
  nodes: [to],
  followsLeader: false,
  port: null,
})

/** Returns the port that `from` connects to in order to reach `to`. */
export function dialPort(mesh: Mesh, from: string, to: Pick<NodePorts, 'id' | 'peer'>): number {
  return mesh.direct ? to.peer : mesh.proxyPorts.get(proxyName(from, to.id))!
}

/** Returns the port on which a client group reaches a node: its own one if there is no client path to it. */
export function clientPort(mesh: Mesh, group: string, node: Pick<NodePorts, 'id' | 'http'>): number {
  return mesh.proxyPorts.get(proxyName(group, node.id)) ?? node.http
}
