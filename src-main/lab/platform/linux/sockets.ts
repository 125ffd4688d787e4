/**
 * The sockets of Linux. The kernel's tables have the inode of each socket, and /proc/PID/fd those of a process. `ss`
 * searches the tables, which can have thousands of rows, without blocking this process. Without it, /proc/net is read.
 */
import { createReadStream, readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { OpenSocket, SocketProtocol, SocketRow, Sockets } from '../platform'
import { endIn, rowsIn } from '../socket-tables'
import { askSoon } from '../tools'
import { connectingSockets } from './connecting'
import { allPids, privateFolder, privateLink } from './proc'

export const linuxSockets: Sockets = {
  socketsOf: async (pids, protocol) => (pids.length === 0 ? [] : heldBy(pids, await openRows(protocol))),

  async isListening(pid, port) {
    const inodes = inodesOf(pid)
    return readTables('tcp').some((row) => row.port === port && row.remotePort === 0 && inodes.includes(row.inode))
  },

  async hasListener(port) {
    try {
      return (await listensIn('/proc/net/tcp', port)) || (await listensIn('/proc/net/tcp6', port))
    } catch {
      return null
    }
  },

  async listenersOn(ports) {
    const rows = ports.length === 0 ? [] : await openRows('tcp')
    const listening = rows.filter(({ port, remotePort }) => remotePort === 0 && ports.includes(port))
    return listening.length === 0 ? [] : heldBy(allPids(), listening)
  },

  async dialersOf(ends, candidates) {
    const dialed = [...new Set(ends.map(({ localPort = 0 }) => `dport = :${localPort}`))]
    const rows = (await ss('-tnHe', 'exclude', 'time-wait', dialed.join(' or '))) ?? readTables('tcp', /./)
    const held = rows.filter(({ inode }) => inode !== '0') // a socket that its process has closed has none
    const byPorts = new Map(held.map(({ port, remotePort, inode }) => [`${port} ${remotePort}`, inode]))
    const inodes = ends.map(({ localPort, remotePort }) => byPorts.get(`${remotePort} ${localPort}`))
    const owners = await ownersOf(new Set(inodes.filter((inode) => inode !== undefined)), candidates)
    return inodes.map((inode) => owners.get(inode ?? '') ?? null)
  },

  connectingSockets,
}

/** Stops as soon as all are found. @param unknown inodes; changed in place */
async function ownersOf(unknown: Set<string>, groups: AsyncIterable<readonly number[]>): Promise<Map<string, number>> {
  const owners = new Map<string, number>()
  if (unknown.size === 0) return owners
  for await (const pids of groups)
    for (const pid of pids) {
      for (const inode of inodesOf(pid)) if (unknown.delete(inode)) owners.set(inode, pid)
      if (unknown.size === 0) return owners
    }
  return owners
}

/** Lets other work run after each process: there can be thousands, and the caller may be carrying connections. */
async function heldBy(pids: readonly number[], rows: readonly SocketRow[]): Promise<OpenSocket[]> {
  const byInode = new Map(rows.map(({ inode, ...socket }) => [inode, socket]))
  const found: OpenSocket[] = []
  for (const pid of byInode.size === 0 ? [] : pids) {
    for (const inode of inodesOf(pid)) if (byInode.has(inode)) found.push({ pid, ...byInode.get(inode)! })
    await nextTurn()
  }
  return found
}

const inodesOf = (pid: number): string[] =>
  (privateFolder(pid, 'fd') ?? []).flatMap(
    (fd) => /^socket:\[(\d+)\]$/.exec(privateLink(pid, `fd/${fd}`) ?? '')?.[1] ?? [],
  )

async function openRows(protocol: SocketProtocol): Promise<SocketRow[]> {
  if (protocol === 'udp') return (await ss('-uanHe')) ?? readTables('udp', /./)
  return (await ss('-tnHe', 'state', 'established', 'state', 'listening')) ?? readTables('tcp')
}

/** Returns null if `ss` is missing or fails. */
async function ss(...args: string[]): Promise<SocketRow[] | null> {
  const { code, text } = await askSoon(['ss', ...args])
  if (code !== 0) return null
  return [...text.matchAll(/(\S+):(\d+)\s+(\S+):(\d+|\*)\s.*\bino:(\d+)/g)].map(
    ([, address = '', port, remoteAddress = '', remotePort, inode = '']) => ({
      address,
      port: Number(port),
      remoteAddress,
      remotePort: remotePort === '*' ? 0 : Number(remotePort),
      inode,
    }),
  )
}

const CONNECTED_OR_LISTENING = /01|0A/

function readTables(protocol: SocketProtocol, states = CONNECTED_OR_LISTENING): SocketRow[] {
  return [`/proc/net/${protocol}`, `/proc/net/${protocol}6`].flatMap((table) => rowsIn(textOf(table), states))
}

/** Reads only the start of a table, where the listeners are. */
async function listensIn(table: string, port: number): Promise<boolean> {
  const input = createReadStream(table)
  try {
    for await (const line of createInterface({ input })) {
      const [, local = '', , state] = line.trim().split(/\s+/)
      if (state === 'st') continue // the heading
      if (state !== '0A') break
      if (endIn(local)[1] === port) return true
    }
    return false
  } finally {
    input.destroy()
  }
}

function textOf(table: string): string {
  try {
    return readFileSync(table, 'latin1')
  } catch {
    return '' // a kernel without IPv6 has no second table
  }
}
