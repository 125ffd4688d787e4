/**
 * The router process of a described system: gives each directed link between nodes a proxy of its own.
 *
 * All nodes dial another one at the same public port. The router listens there, finds out from the kernel's tables
 * which node dials, and joins the connection to the proxy of that link. This costs some milliseconds for each new
 * connection, and nothing for each message.
 */
import type { Socket } from 'node:net'
import { NodeFinder } from '../../../janitor/node-finder'
import { firstLine, linkProcess, passOn, whenRefused } from '../links/link-end'
import type { LinkedNode } from '../links/protocol'
import { findLeaks } from './leaks'
import { PublicPort } from './public-port'
import { hasSocket, inodeOfPeer } from '../../processes/listeners'

export interface RoutedNode extends LinkedNode {
  /** by name: the node's own port, and the public one that the router listens on */
  ports: Record<string, { own: number; public: number }>
}

/** engine → router: processes of a node have just started or exited. `ports` names theirs; absent = all of the node */
export type RouterOrder = { node: string; ports?: string[] } & (
  { type: 'started'; pids: number[] } | { type: 'exited' }
)

const LEAKS_EVERY_MS = 1_000
/** the kinds that were reported */
const leaks = new Set<string>()
const { nodes, dial, token, nodesDir, ids, report, listenForLinks, begin } = linkProcess<RoutedNode>()
const finder = new NodeFinder(token, nodesDir)
/** by node and name */
const publicPorts = new Map(
  nodes.map(({ id, ports }) => [
    id,
    new Map(
      Object.entries(ports).map(([service, pair]) => [
        service,
        new PublicPort(pair, (socket) => void route(socket, id, service, pair.own)),
      ]),
    ),
  ]),
)
const refused = (node: string, service: string): void => void publicPorts.get(node)!.get(service)!.refused()

// A public port that can't be opened ends this process, and with it the run.
process.on('message', (message) => {
  const order = message as RouterOrder
  const ofNode = publicPorts.get(order.node)!
  const ports = (order.ports ?? [...ofNode.keys()]).map((name) => ofNode.get(name)!)
  if (order.type === 'exited') return ports.forEach((port) => port.close())
  for (const pid of order.pids) finder.add(order.node, pid)
  for (const port of ports) void port.follow()
})

await Promise.all(
  nodes.map((node) =>
    listenForLinks(node, (service) => node.ports[service]!.own, { refused: (service) => refused(node.id, service) }),
  ),
)
setTimeout(() => void lookForLeaks(), LEAKS_EVERY_MS)
begin()

/** Passes a connection on: through the link's proxy if a node dials, otherwise directly. */
async function route(socket: Socket, to: string, service: string, own: number): Promise<void> {
  socket.on('error', () => socket.destroy())
  const from = await dialler(socket)
  if (socket.destroyed) return
  const proxy = from === null || from === to ? undefined : dial[`${from}-${to}`]
  if (proxy === undefined) whenRefused(passOn(socket, own), () => refused(to, service))
  else passOn(socket, proxy, (onward) => onward.write(firstLine(from!, service)))
}

/** Returns the node whose process opened a connection; null for any other program. */
async function dialler({ localPort = 0, remotePort = 0 }: Socket): Promise<string | null> {
  const inode = await inodeOfPeer({ localPort, remotePort })
  if (inode === null) return null
  return (
    [...finder.look()].find(([node, pids]) => ids.includes(node) && pids.some((pid) => hasSocket(pid, inode)))?.[0] ??
    null
  )
}

/** Reports the first leak of each kind. */
async function lookForLeaks(): Promise<void> {
  for (const { kind, what, remedy } of await findLeaks(finder.look(), nodes)) {
    if (!leaks.has(kind)) report({ type: 'leak', what: `${what}. ${remedy}` })
    leaks.add(kind)
  }
  setTimeout(() => void lookForLeaks(), LEAKS_EVERY_MS)
}
