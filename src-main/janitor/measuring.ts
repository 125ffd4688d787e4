/**
 * Allows one measuring run at a time per user and machine, whatever the data folder: two runs on one host would distort
 * both results. Each measuring run holds its own lock file in the runtime folder, which the kernel releases if the
 * process dies.
 */
import { accessSync, constants, existsSync, lstatSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { isFileLocked, lockFile, type Lock } from './lock'

const say = message.janitor

export interface Measuring extends Lock {
  /** false once another run was allowed to measure at the same time; both runs are then invalid */
  wasAlone(): boolean
}

const GATE = 'measuring.gate'
const SUFFIX = '.measuring'
const CROWDED = '.crowded'
let taken = 0

/**
 * @param allowConcurrent measure even if other runs do; `wasAlone` then returns false for all of them
 * @returns null while another run is measuring
 * @throws FaultlineError if the runtime folder can't be used; the message says why
 */
export function acquireMeasuring({ allowConcurrent = false, folder = runtimeFolder() } = {}): Measuring | null {
  const gate = lockFile(join(folder, GATE)) // makes the check and the new lock one atomic step
  if (!gate) return null
  try {
    const others = measuringNow(folder)
    if (others.length > 0 && !allowConcurrent) return null
    const path = join(folder, `${process.pid}-${Date.now()}-${taken++}${SUFFIX}`)
    const lock = lockFile(path)
    if (!lock) return null
    for (const crowded of others.length > 0 ? [...others, path] : []) writeFileSync(crowded + CROWDED, '')
    return {
      wasAlone: () => !existsSync(path + CROWDED),
      release() {
        rmSync(path + CROWDED, { force: true })
        rmSync(path, { force: true })
        lock.release()
      },
    }
  } finally {
    gate.release()
  }
}

/**
 * The same for a caller that needs it now.
 *
 * @param alternative what the user can do instead of waiting
 * @throws FaultlineError 'busy' while another run is measuring
 */
export function reserveMeasuring({
  allowConcurrent = false,
  alternative,
}: { allowConcurrent?: boolean; alternative?: Text } = {}): Measuring {
  const measuring = acquireMeasuring({ allowConcurrent })
  if (measuring) return measuring
  const remedy = message.grammar.sentences(alternative ? [say.wait, alternative] : [say.wait])
  throw new FaultlineError('busy', say.busy(otherMeasuringPids()), remedy)
}

/** @returns pids of the other engines whose runs are measuring now */
export function otherMeasuringPids(): number[] {
  const pids = measuringNow(runtimeFolder()).map((path) => Number.parseInt(basename(path), 10))
  return pids.filter((pid) => pid !== process.pid && !Number.isNaN(pid))
}

/** Returns the lock files of the runs that are measuring, and removes those of dead processes. */
function measuringNow(folder: string): string[] {
  const paths = readdirSync(folder)
    .filter((name) => name.endsWith(SUFFIX))
    .map((name) => join(folder, name))
  return paths.filter((path) => {
    if (isFileLocked(path)) return true
    rmSync(path + CROWDED, { force: true })
    rmSync(path, { force: true })
    return false
  })
}

/**
 * Returns the user's folder for files that last until the machine shuts down. It creates the folder, and rejects one
 * that belongs to another user.
 */
export function runtimeFolder(env: NodeJS.ProcessEnv = process.env): string {
  const uid = process.getuid?.() ?? -1
  // The system's folder is tried even if the variable is missing (cron, sudo) or names another user's folder (su): two
  // folders would mean two locks.
  const candidates = [env['XDG_RUNTIME_DIR'], `/run/user/${uid}`, tmpdir(), '/tmp']
  const base = candidates.find((candidate) => candidate !== undefined && isUsable(candidate)) ?? tmpdir()
  const folder = join(base, `faultline-${uid}`)
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  const found = lstatSync(folder)
  if (!found.isDirectory() || (uid >= 0 && found.uid !== uid)) {
    throw new FaultlineError('missing', say.foreignFolder(folder), say.setRuntimeFolder)
  }
  return folder
}

function isUsable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK | constants.X_OK)
    return true
  } catch {
    return false
  }
}
