/**
 * Tells runs which process holds a fixed port of a link, and how to reach it. Each port has a lock and a file in the
 * user's runtime folder, which only the user can read. The kernel releases the lock if the process dies.
 */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { isFileLocked, type Lock, lockFile } from './lock'
import { runtimeFolder } from './measuring'

/** `control`: the port at which the process takes orders, from those who know `token` */
const portHolder = z.object({ pid: z.number(), control: z.number(), token: z.string() })
export type PortHolder = z.infer<typeof portHolder>

export interface PortClaim extends Lock {
  publish(holder: PortHolder): void
}

/** @returns null while another process has claimed the port */
export function claimPort(port: number): PortClaim | null {
  const [file, locked] = [fileOf(port, 'json'), fileOf(port, 'lock')]
  const lock = lockFile(locked)
  if (!lock) return null
  rmSync(file, { force: true })
  return {
    publish: (holder) => writeFileSync(file, JSON.stringify(holder), { mode: 0o600 }),
    release() {
      for (const path of [file, locked]) rmSync(path, { force: true })
      lock.release()
    },
  }
}

/** Returns the process that holds a fixed port; null = there is none. */
export function holderOf(port: number): PortHolder | null {
  if (!isFileLocked(fileOf(port, 'lock'))) return null
  try {
    return portHolder.parse(JSON.parse(readFileSync(fileOf(port, 'json'), 'utf8')))
  } catch {
    return null // it is just starting or ending
  }
}

const fileOf = (port: number, ending: 'json' | 'lock'): string => join(runtimeFolder(), `port-${port}.${ending}`)
