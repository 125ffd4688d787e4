/** The facts about a computer with Linux, from /proc (proc(5)). */
import { existsSync, readFileSync } from 'node:fs'
import { freemem } from 'node:os'
import type { Machine } from '../platform'

let bootId: string | undefined

export const linuxMachine: Machine = {
  bootId: () => (bootId ??= readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()),
  countedSleepMs: () => 0, // CLOCK_MONOTONIC stands still during sleep
  availableBytes: freemem, // MemAvailable
  ephemeralStart: () => Number(rowsOf('/proc/sys/net/ipv4/ip_local_port_range')[0]?.[0]) || null,
  unusedSharedMemory: () =>
    rowsOf('/proc/sysvipc/shm').flatMap(([, id = '', , , creator, , users]) =>
      users === '0' ? [{ id, creator: Number(creator) }] : [],
    ),
  mountPoints: () => rowsOf('/proc/self/mountinfo').flatMap(([, , , , path]) => (path ? unescaped(path) : [])),
  canHangConnections: true,
  canShadowListeners: false,
}

/** Some sandboxes lack these tables. */
function rowsOf(path: string): string[][] {
  const lines = existsSync(path) ? readFileSync(path, 'utf8').split('\n') : []
  return lines.map((line) => line.trim().split(/[ \t]+/))
}

/** The kernel writes a space in a path as `\040`. */
const unescaped = (path: string): string =>
  path.replace(/\\([0-7]{3})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 8)))
