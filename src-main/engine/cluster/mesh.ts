/**
 * The proxies and ports of a cluster: one proxy per directed link, and one per client group and node. The sender opens
 * the connection of a link.
 */
import type { Path } from '@shared/plan/faults/proxy-calls'
import type { RelayConfig } from '../relay/protocol'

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
}

export interface Mesh {
  nodes: NodePorts[]
  /** none in a cluster whose nodes and clients connect directly */
  proxies: Proxy[]
  /** the address of each link and client path, by the name of its proxy */
  proxyPorts: Map<string, number>
  /** those whose address belongs to the relay, not to the proxy */
  relayed: RelayConfig
  direct: boolean
}

export function linkName(from: string, to: string): string {
  return `${from}-${to}`
}

export interface MeshShape {
  ids: readonly string[]
  groups: readonly string[]
  direct: boolean
  /** ports of each node in addition to its HTTP port and its peer port */
  extra: number
  relayed: readonly Path[]
}

/** Returns the number of ports for the nodes, their proxies and the relay. */
export function portsNeeded({ ids: { length: n }, groups, direct, extra, relayed }: MeshShape): number {
  const proxies: Record<Path, number> = { peer: n * (n - 1), client: groups.length * n }
  const onPaths = (['peer', 'client', ...relayed] as const).reduce((sum, path) => sum + proxies[path], 0)
  return (2 + extra) * n + (direct ? 0 : onPaths)
}

export function planMesh({ ids, groups, direct, extra, relayed: relayedPaths }: MeshShape, ports: number[]): Mesh {
  const pool = [...ports]
  const take = () => {
    const port = pool.shift()
    if (port === undefined) throw new Error(`${ports.length} ports are not enough for ${ids.length} nodes`)
    return port
  }
  const nodes = ids.map((id) => ({ id, http: take(), peer: take(), extra: Array.from({ length: extra }, take) }))
  const proxyPorts = new Map<string, number>()
  const relayed: RelayConfig = {}
  const proxied = (path: Path, from: string, to: string, upstream: number): Proxy => {
    const [name, port] = [linkName(from, to), take()]
    if (relayedPaths.includes(path)) relayed[name] = { port: take(), proxy: port }
    proxyPorts.set(name, relayed[name]?.port ?? port)
    return { name, listen: `127.0.0.1:${port}`, upstream: `127.0.0.1:${upstream}` }
  }
  const links = direct
    ? []
    : nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => proxied('peer', from.id, to.id, to.peer)))
  const clientPaths = direct
    ? []
    : groups.flatMap((group) => nodes.map((node) => proxied('client', group, node.id, node.http)))
  return { nodes, proxies: [...links, ...clientPaths], proxyPorts, relayed, direct }
}

/** Returns the port that `from` connects to in order to reach `to`. */
export function dialPort(mesh: Mesh, from: string, to: Pick<NodePorts, 'id' | 'peer'>): number {
  return mesh.direct ? to.peer : mesh.proxyPorts.get(linkName(from, to.id))!
}

/** Returns the port on which a client group reaches a node. */
export function clientPort(mesh: Mesh, group: string, node: Pick<NodePorts, 'id' | 'http'>): number {
  return mesh.direct ? node.http : mesh.proxyPorts.get(linkName(group, node.id))!
}
