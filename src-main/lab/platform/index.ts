/** The operating system that this process runs on. */
import { linuxMachine } from './linux/machine'
import { linuxProcesses } from './linux/processes'
import { linuxSockets } from './linux/sockets'
import { macosMachine } from './macos/machine'
import { macosProcesses } from './macos/processes'
import { macosSockets } from './macos/sockets'
import type { Platform, OsProcessState, Usage } from './platform'

export const linux: Platform = { ...linuxProcesses, ...linuxSockets, ...linuxMachine }
export const macos: Platform = { ...macosProcesses, ...macosSockets, ...macosMachine }

export const platform = process.platform === 'linux' ? linux : macos

/** Returns null if there is no such process, or if it is a zombie. */
export const stateOf = (pid: number): OsProcessState | null => platform.statesOf([pid]).get(pid) ?? null

/** Returns null if the process has ended. */
export const usageOf = (pid: number): Usage | null => platform.usageOf([pid]).get(pid) ?? null

/** Returns the pids of all processes that were started with this value. */
export function pidsWithVariable(name: string, value: string): number[] {
  const table = platform.table()
  return table.pids.filter((pid) => table.variableOf(pid, name)?.value === value)
}
