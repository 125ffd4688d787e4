/**
 * The proxies and ports of a cluster: one proxy per directed link, and one per client group and node. The sender opens
 * the connection of a link.
 */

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
  /** by the name of the proxy */
  proxyPorts: Map<string, number>
  direct: boolean
}

export function linkName(from: string, to: string): string {
  return `${from}-${to}`
}

/**
 * Returns the number of ports for `n` nodes and their proxies: each node has an HTTP port, a peer port and `extra`
 * others.
 */
export function portsNeeded(n: number, groups: number, direct: boolean, extra: number): number {
  return (2 + extra) * n + (direct ? 0 : n * (n - 1) + groups * n)
}

export function planMesh(
  ids: string[],
  ports: number[],
  groups: readonly string[],
  direct: boolean,
  extra: number,
): Mesh {
  const pool = [...ports]
  const take = () => {
    const port = pool.shift()
    if (port === undefined) throw new Error(`${ports.length} ports are not enough for ${ids.length} nodes`)
    return port
  }
  const nodes = ids.map((id) => ({ id, http: take(), peer: take(), extra: Array.from({ length: extra }, take) }))
  const proxyPorts = new Map<string, number>()
  const proxied = (from: string, to: string, upstream: number): Proxy => {
    const [name, port] = [linkName(from, to), take()]
    proxyPorts.set(name, port)
    return { name, listen: `127.0.0.1:${port}`, upstream: `127.0.0.1:${upstream}` }
  }
  const links = direct
    ? []
    : nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => proxied(from.id, to.id, to.peer)))
  const clientPaths = direct ? [] : groups.flatMap((group) => nodes.map((node) => proxied(group, node.id, node.http)))
  return { nodes, proxies: [...links, ...clientPaths], proxyPorts, direct }
}

/** Returns the port that `from` connects to in order to reach `to`. */
export function dialPort(mesh: Mesh, from: string, to: Pick<NodePorts, 'id' | 'peer'>): number {
  return mesh.direct ? to.peer : mesh.proxyPorts.get(linkName(from, to.id))!
}

/** Returns the port on which a client group reaches a node. */
export function clientPort(mesh: Mesh, group: string, node: Pick<NodePorts, 'id' | 'http'>): number {
  return mesh.direct ? node.http : mesh.proxyPorts.get(linkName(group, node.id))!
}
