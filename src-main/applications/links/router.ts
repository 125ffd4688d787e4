/**
 * The router process of a described system: gives each directed link between nodes a proxy of its own.
 *
 * All nodes dial another one at the same public port. The router listens there, finds out from the kernel's tables
 * which node dials, and joins the connection to the proxy of that link: see `../../cluster/peer-links/routes.ts`.
 */
import type { Socket } from 'node:net'
import { message } from '@shared/languages/message'
import { packed } from '@shared/languages/text'
import { NodeFinder } from '../../lab/janitor/node-finder'
import { platform } from '../../lab/platform'
import type { LinkOrder } from '../../tap/relay/protocol'
import { linkProcess } from '../../cluster/peer-links/link-end'
import type { LinkedNode } from '../../cluster/peer-links/protocol'
import { Routes } from '../../cluster/peer-links/routes'
import { proxyName } from '../../tap/relay/proxy-name'
import { findLeaks } from './leaks'
import { PublicPort } from './public-port'

export interface RoutedNode extends LinkedNode {
  /** by name: the node's own port, and the public one that the router listens on */
  ports: Record<string, { own: number; public: number }>
  /** the own ports of nodes that the description gives to it */
  given: number[]
}

/** engine → router: processes of a node have just started or exited. `ports` names theirs; absent = all of the node */
export type RouterOrder = { node: string; ports?: string[] } & (
  | { type: 'started'; pids: number[] }
  | { type: 'exited' }
)

const LEAKS_EVERY_MS = 1_000
/** the kinds that were reported */
const leaks = new Set<string>()
const { nodes, dial, callers, token, nodesDir, ids, report, onOrder, loops, listenForLinks, begin } =
  linkProcess<RoutedNode>()
const finder = new NodeFinder(token, nodesDir)
/** the node of each process at the last look */
let nodesByPid = new Map<number, string>()
/** The processes that have dialed before are searched first: of many processes, few ever dial. */
const dialers = new Set<number>()
const lostPort = (port: number): void => report({ type: 'lost-port', port })
/** by node and name */
const publicPorts = new Map(
  nodes.map(({ id, ports }) => [
    id,
    new Map(
      Object.entries(ports).map(([service, pair]) => [
        service,
        new PublicPort(pair, (socket) => routes.accept({ socket, to: id, service, own: pair.own }), lostPort),
      ]),
    ),
  ]),
)
const refused = (node: string, service: string): void => publicPorts.get(node)!.get(service)!.refused()
const ofCallers = Object.entries(callers).flatMap(([from, ports]) =>
  Object.entries(ports).map(([to, port]) => [proxyName(from, to), port] as const),
)
const routes = new Routes({ proxies: { ...dial, ...Object.fromEntries(ofCallers) }, loops, dialersOf, refused })

onOrder<RouterOrder | LinkOrder>((order) => {
  if (order.type === 'link') return routes.setAffected(order.proxy, order.state !== 'clear')
  const ofNode = publicPorts.get(order.node) ?? new Map<string, PublicPort>() // a caller has none
  const ports = (order.ports ?? [...ofNode.keys()]).flatMap((name) => ofNode.get(name) ?? [])
  if (order.type === 'exited') return Promise.all(ports.map((port) => port.close()))
  for (const pid of order.pids) finder.add(order.node, pid)
  return Promise.all(ports.map((port) => port.follow()))
})

await Promise.all(
  nodes.map((node) =>
    listenForLinks(node, (service) => node.ports[service]!.own, {
      refused: (service) => refused(node.id, service),
    }),
  ),
)
setTimeout(() => void lookForLeaks(), LEAKS_EVERY_MS)
begin(() => routes.takeWaitMs())

/** Returns the node whose process opened each connection; null for any other program. */
async function dialersOf(sockets: readonly Socket[]): Promise<(string | null)[]> {
  const searched = new Map(nodesByPid)
  async function* candidates(): AsyncGenerator<number[]> {
    yield [...searched.keys()].toSorted((a, b) => Number(dialers.has(b)) - Number(dialers.has(a)))
    await look()
    const started = [...nodesByPid].filter(([pid]) => !searched.has(pid))
    for (const [pid, node] of started) searched.set(pid, node)
    yield started.map(([pid]) => pid)
  }
  const owners = await platform.dialersOf(sockets, candidates())
  for (const pid of owners) if (pid !== null) dialers.add(pid)
  return owners.map((pid) => (pid === null ? null : searched.get(pid)!))
}

/** Returns the pids of each node, and forgets dialers that have ended. */
async function look(): Promise<Map<string, number[]>> {
  const found = [...(await finder.lookSoon())].filter(([node]) => ids.includes(node) || node in callers)
  nodesByPid = new Map(found.flatMap(([node, pids]) => pids.map((pid) => [pid, node] as const)))
  for (const pid of dialers) if (!nodesByPid.has(pid)) dialers.delete(pid)
  return new Map(found)
}

/** Reports the first leak of each kind. */
async function lookForLeaks(): Promise<void> {
  for (const { kind, what, remedy } of await findLeaks(await look(), nodes)) {
    if (!leaks.has(kind))
      report({ type: 'leak', what: packed(message.grammar.sentences([message.systems.sentence(what), remedy])) })
    leaks.add(kind)
  }
  setTimeout(() => void lookForLeaks(), LEAKS_EVERY_MS)
}
