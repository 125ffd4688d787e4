/**
 * The facts about a Mac, from `sysctl` and `ipcs`.
 *
 * Options and formats were checked in Apple's system_cmds (sysctl.c), ipcs(1) and file_cmds (ipcs.c). xnu defines the
 * variables, `kern.waketime` in IOPMrootDomain.cpp.
 */
import { freemem, totalmem } from 'node:os'
import type { Machine } from '../platform'
import { search } from '../tools'
import { SleepWatch } from './sleep'

let bootId: string | undefined
let ephemeralStart: number | undefined
let sleep: SleepWatch | undefined

export const macosMachine: Machine = {
  bootId: () => (bootId ??= sysctl('kern.bootsessionuuid')),
  countedSleepMs: () => (sleep ??= new SleepWatch(() => timeIn(sysctl('kern.waketime')))).totalMs(),
  // `freemem` has only the pages that hold nothing, and macOS leaves few of them.
  availableBytes: () => Math.max(freemem(), (totalmem() * Number(sysctl('kern.memorystatus_level'))) / 100),
  ephemeralStart: () => (ephemeralStart ??= Number(sysctl('net.inet.ip.portrange.first'))) || null,
  unusedSharedMemory: () => unusedIn(search(['ipcs', '-m', '-o', '-p'])),
  mountPoints: () => [],
  canHangConnections: false,
  canShadowListeners: true, // BSD allows it with SO_REUSEADDR, which Node.js always sets
}

/** Returns '' for a variable that this kernel lacks. */
const sysctl = (name: string): string => search(['sysctl', '-n', name]).trim()

/** Reads `{ sec = 1772529302, usec = 250000 } Tue Mar  3 09:15:02 2026` as ms since the epoch. */
export function timeIn(text: string): number {
  const [, seconds = 0, microseconds = 0] = /sec = (\d+), usec = (\d+)/.exec(text) ?? []
  return 1000 * Number(seconds) + Number(microseconds) / 1000
}

/** Reads lines with T, ID, KEY, MODE, OWNER, GROUP, NATTCH, CPID and LPID. */
export const unusedIn = (text: string): { id: string; creator: number }[] =>
  [...text.matchAll(/^m +(\d+) .* 0 +(\d+) +\d+ *$/gm)].map(([, id = '', creator]) => ({
    id,
    creator: Number(creator),
  }))
