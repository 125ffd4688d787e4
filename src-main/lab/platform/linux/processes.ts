/** The processes of Linux, from /proc (proc(5)). */
import type { Processes, OsProcessState, ProcessTable, Usage } from '../platform'
import { canMark, marked, markOf, wasNotExecuted } from './marks'
import { allPids, privateFile, privateLink, procFile, unprivilegedUser } from './proc'

export const linuxProcesses: Processes = {
  statesOf: (pids) => byPid(pids, stateOf),
  usageOf: (pids) => byPid(pids, usageOf),
  variableOf,
  commandOf: (pid) => procFile(pid, 'cmdline')?.replaceAll('\0', ' ').trim() || null,
  table,
  tableSoon: async () => table(),
  unprivilegedUser,
  canMark,
  marked,
  wasNotExecuted,
}

/** It reads a process only when it is asked about it. */
function table(): ProcessTable {
  return { pids: allPids(), stateOf, variableOf, markOf, folderOf: (pid) => privateLink(pid, 'cwd') }
}

function byPid<T>(pids: readonly number[], read: (pid: number) => T | null): Map<number, T> {
  const found = new Map<number, T>()
  for (const pid of pids) {
    const value = read(pid)
    if (value !== null) found.set(pid, value)
  }
  return found
}

function stateOf(pid: number): OsProcessState | null {
  const stat = statOf(pid)
  if (!stat) return null
  const [letter, parent, , session, terminal] = stat.fields
  if (letter === 'Z' || letter === 'X') return null
  return {
    name: stat.name,
    isStopped: letter === 'T',
    startTime: stat.fields[19]!, // clock ticks since the boot
    parent: Number(parent),
    session: Number(session),
    hasTerminal: terminal !== '0',
  }
}

/** On every architecture, Linux reports CPU time to user space in units of 1/100 s (USER_HZ). */
const TICK_MS = 10

function usageOf(pid: number): Usage | null {
  const [stat, status] = [statOf(pid), procFile(pid, 'status')]
  if (!stat || status === null) return null
  return {
    cpuMs: (Number(stat.fields[11]) + Number(stat.fields[12])) * TICK_MS,
    rssBytes: Number(/^VmRSS:\s+(\d+) kB/m.exec(status)?.[1] ?? 0) * 1024,
  }
}

/** Returns the name in /proc/PID/stat, which may contain spaces and brackets, and the fields after it. */
function statOf(pid: number): { name: string; fields: string[] } | null {
  const stat = procFile(pid, 'stat')
  if (stat === null) return null
  const end = stat.lastIndexOf(')')
  return { name: stat.slice(stat.indexOf('(') + 1, end), fields: stat.slice(end + 2).split(' ') }
}

function variableOf(pid: number, name: string): { value: string | null } | null {
  const environment = privateFile(pid, 'environ') ?? ''
  if (!/^[^=\0]+=/.test(environment)) return null
  const entry = environment.split('\0').find((line) => line.startsWith(`${name}=`))
  return { value: entry?.slice(name.length + 1) ?? null }
}
