/**
 * Finds ways between nodes that pass no proxy, so that no fault on a link cuts them: direct TCP connections, and UDP.
 * They are read from the kernel's tables. Connections that last less than the time between two looks can be missed.
 */
import { basename } from 'node:path'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { NodeLocation } from '@shared/descriptions/texts/placeholders'
import { platform } from '../../lab/platform'
import type { OpenSocket, SocketProtocol } from '../../lab/platform/platform'
import { ephemeralStart } from '../../lab/processes/ports'

export interface Leak {
  kind: 'tcp' | 'udp'
  /** which processes and ports, as a sentence without its end */
  what: Message
  remedy: Message
}

/** A node, and the own ports of nodes that the description gives to it (`givenPorts`). */
export type Addressed = Pick<NodeLocation, 'id' | 'ports'> & { given?: readonly number[] }

type Owned = OpenSocket & { node: string }

/**
 * Returns at most one leak of each kind.
 *
 * @param pids of the nodes' processes; other processes are ignored
 */
export async function findLeaks(
  pids: ReadonlyMap<string, readonly number[]>,
  nodes: readonly Addressed[],
): Promise<Leak[]> {
  const owners = new Map(nodes.flatMap(({ id }) => (pids.get(id) ?? []).map((pid) => [pid, id] as const)))
  const owned = async (protocol: SocketProtocol): Promise<Owned[]> =>
    (await platform.socketsOf([...owners.keys()], protocol)).map((row) => ({ ...row, node: owners.get(row.pid)! }))
  return [directConnection(await owned('tcp'), nodes), datagrams(await owned('udp'))].filter((leak) => leak !== null)
}

/** Finds connections of which both ends belong to nodes. Behind a proxy, the other end is the proxy. */
function directConnection(rows: readonly Owned[], nodes: readonly Addressed[]): Leak | null {
  const listening = new Set(rows.filter(({ remotePort }) => remotePort === 0).map(({ port }) => port))
  const byPorts = new Map(
    rows.filter(({ remotePort }) => remotePort !== 0).map((row) => [`${row.port} ${row.remotePort}`, row]),
  )
  const found = [...byPorts.values()].flatMap((to) => {
    const from = byPorts.get(`${to.remotePort} ${to.port}`)
    return from && from.node !== to.node && listening.has(to.port) ? [{ from, to }] : []
  })
  const [first] = found
  if (!first) return null
  const { from, to } = first
  const { ports } = nodes.find(({ id }) => id === to.node)!
  const [name = 'PORT'] = Object.keys(ports).filter((port) => ports[port]!.own === to.port)
  return {
    kind: 'tcp',
    what: message.systems.leaks.direct(processName(from), to.port, processName(to), found.length - 1),
    remedy: nodes.find(({ id }) => id === from.node)!.given?.includes(to.port)
      ? message.systems.leaks.usePublicAddress(from.node, name, to.node)
      : message.systems.leaks.advertisePublicAddress(from.node, name),
  }
}

/**
 * Finds sockets on which nodes wait for UDP. Clients' sockets have a port that the system chose, and no other node
 * knows it.
 */
function datagrams(rows: readonly Owned[]): Leak | null {
  const found = rows.filter(({ node, port, remotePort }) => {
    if (remotePort !== 0) return rows.some((other) => other.node !== node && other.port === remotePort)
    return port < ephemeralStart() || rows.some((other) => other.node !== node && other.port === port) // the same port: multicast
  })
  if (found.length === 0) return null
  const each = [
    ...new Map(
      found.map((row) => [`${row.node} ${row.port}`, message.systems.leaks.onPort(processName(row), row.port)]),
    ).values(),
  ].toSorted((a, b) => String(a).localeCompare(String(b), 'en'))
  return {
    kind: 'udp',
    what: message.systems.leaks.udp(each.slice(0, SHOWN_MAX), Math.max(0, each.length - SHOWN_MAX)),
    remedy: message.systems.leaks.avoidUdp,
  }
}

const SHOWN_MAX = 4

function processName({ node, pid }: Owned): Text {
  const [program] = platform.commandOf(pid)?.split(' ') ?? []
  return program === undefined ? node : message.systems.leaks.process(node, basename(program), pid)
}
