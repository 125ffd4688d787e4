/**
 * The sockets that are trying to connect. To list its TCP sockets, the kernel walks a hash table of all namespaces, which
 * takes milliseconds even if it is empty. So a list is reused while the namespace's counters show no change.
 */
// oxlint-disable-next-line no-restricted-imports -- it opens files only for reading
import { closeSync, openSync, readSync } from 'node:fs'
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { ContainerProcess, SocketRow } from '../platform'
import { rowsIn } from '../socket-tables'

const SYN_SENT = /02/
/** The counters miss a socket that connects while another one begins to close. */
const REUSED_FOR_MS = 1_000
/** Reading a table blocks this process for at most so long. */
const TURN_MS = 10
const COUNTERS = ['ActiveOpens', 'PassiveOpens', 'AttemptFails', 'CurrEstab']

/** by the folder of a process in /proc */
const lists = new Map<string, { counters: string; rows: SocketRow[] }>()

export async function connectingSockets(container?: ContainerProcess): Promise<SocketRow[] | null> {
  const folder = `/proc/${container?.pid ?? 'self'}`
  const read = (...names: string[]): Promise<string[]> =>
    Promise.all(names.map((name) => readInTurns(`${folder}/${name}`).catch(() => '')))
  const counters = countersIn(await read('net/snmp', 'net/sockstat', 'net/sockstat6'))
  const known = lists.get(folder)
  if (counters !== null && known?.counters === counters) return known.rows

  // The id of a container is in the name of its control group, and in the source of its /etc/hostname.
  if (container && !(await read('cgroup', 'mountinfo')).some((text) => text.includes(container.id))) return null
  const tables = await read('net/tcp', 'net/tcp6')
  if (tables[0] === '') return null
  const rows = tables.flatMap((table) => rowsIn(table, SYN_SENT))
  if (counters === null) return rows
  if (!lists.has(folder)) setTimeout(() => lists.delete(folder), REUSED_FOR_MS).unref()
  lists.set(folder, { counters, rows })
  return rows
}

/**
 * Reads a file of /proc on this thread. The kernel returns 27 sockets at a time, and lists closed ones for a minute. With
 * `readFile`, each piece would wait twice for the processor, and a table would take up to a second on a busy computer.
 */
async function readInTurns(file: string): Promise<string> {
  const [descriptor, piece] = [openSync(file, 'r'), Buffer.allocUnsafe(16_384)]
  try {
    let [text, turnEndMs] = ['', performance.now() + TURN_MS]
    for (let length; (length = readSync(descriptor, piece)) > 0;) {
      text += piece.toString('latin1', 0, length)
      if (performance.now() < turnEndMs) continue
      await nextTurn()
      turnEndMs = performance.now() + TURN_MS
    }
    return text
  } finally {
    closeSync(descriptor)
  }
}

/** Returns a text that changes when a TCP socket is opened, connected or closed; null = the kernel doesn't count that. */
function countersIn([snmp = '', ...sockstats]: readonly string[]): string | null {
  const [names = [], values = []] = (snmp.match(/^Tcp: .*/gm) ?? []).map((line) => line.split(' '))
  const inUse = sockstats.join('\n').match(/^TCP6?: inuse \d+/gm)
  const counts = COUNTERS.map((name) => values[names.indexOf(name)])
  return inUse && !counts.includes(undefined) ? [...counts, ...inUse].join() : null
}
