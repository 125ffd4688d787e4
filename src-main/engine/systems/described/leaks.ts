/**
 * Finds ways between nodes that pass no proxy, so that no fault on a link cuts them: direct TCP connections, and UDP.
 * They are read from the kernel's tables. Connections that last less than the time between two looks can be missed.
 */
import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import type { Place } from '@shared/system/placeholders'
import { ephemeralStart } from '../../processes/ports'
import { openSockets, type SocketRow, socketsOf, STATE } from '../../processes/listeners'

export interface Leak {
  kind: 'tcp' | 'udp'
  /** which processes and ports, as a sentence without its end */
  what: string
  remedy: string
}

/** A node, and the own ports of nodes that the description gives to it (`givenPorts`). */
export type Addressed = Pick<Place, 'id' | 'ports'> & { given?: readonly number[] }

interface Owner {
  node: string
  pid: number
}

type Owned = SocketRow & Owner

/**
 * Returns at most one leak of each kind.
 *
 * @param pids of the nodes' processes; other processes are ignored
 */
export async function findLeaks(
  pids: ReadonlyMap<string, readonly number[]>,
  nodes: readonly Addressed[],
): Promise<Leak[]> {
  const owners = new Map<string, Owner>()
  for (const { id: node } of nodes)
    for (const pid of pids.get(node) ?? []) for (const inode of socketsOf(pid)) owners.set(inode, { node, pid })
  const owned = async (protocol: 'tcp' | 'udp'): Promise<Owned[]> =>
    (await openSockets(protocol)).flatMap((row) =>
      owners.has(row.inode) ? [{ ...row, ...owners.get(row.inode)! }] : [],
    )
  return [directConnection(await owned('tcp'), nodes), datagrams(await owned('udp'))].filter((leak) => leak !== null)
}

/** Finds connections of which both ends belong to nodes. Behind a proxy, the other end is the proxy. */
function directConnection(rows: readonly Owned[], nodes: readonly Addressed[]): Leak | null {
  const listening = new Set(rows.filter(({ state }) => state === STATE.listening).map(({ port }) => port))
  const byPorts = new Map(
    rows.filter(({ state }) => state === STATE.connected).map((row) => [`${row.port} ${row.remotePort}`, row]),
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
  const more = found.length === 1 ? '' : `; ${found.length - 1} more connections are like it`
  return {
    kind: 'tcp',
    what: `${nameOf(from)} is connected to port ${to.port} of ${nameOf(to)} without a proxy${more}`,
    remedy: nodes.find(({ id }) => id === from.node)!.given?.includes(to.port)
      ? `Faults on links can't reach this traffic. The description gives ${from.node} the address \${${name}} of ${to.node}: write \${${name}.public} there.`
      : `Faults on links can't reach this traffic. ${from.node} has learned the address while running, so set the address that the program advertises to \${${name}.public}. ZooKeeper has no such setting, but advertises nothing if its own server line has the host 0.0.0.0, which also opens these ports to other computers. For a program that can do neither, there is no remedy: use faults on processes only.`,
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
    ...new Map(found.map((row) => [`${row.node} ${row.port}`, `${nameOf(row)} on port ${row.port}`])).values(),
  ].toSorted()
  return {
    kind: 'udp',
    what: `Nodes listen for UDP: ${each.slice(0, SHOWN_MAX).join(', ')}${each.length > SHOWN_MAX ? `, and ${each.length - SHOWN_MAX} more` : ''}`,
    remedy: "Faults on links can't reach UDP. Switch it off in the system's settings, or let it use TCP.",
  }
}

const SHOWN_MAX = 4

function nameOf({ node, pid }: Owner): string {
  try {
    const [program = ''] = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split(/[\0 ]/)
    return `${node} (${basename(program)}, process ${pid})`
  } catch {
    return node // it has ended
  }
}
