/**
 * A lock between processes, so that only one at a time installs or builds something. The lock is a file that names its
 * owner. If the owner has died, exactly one waiting process takes over: it first takes the lock "after-<owner>", checks
 * again that the dead process still owns the file, and then replaces it.
 */
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'

/** @typedef {{ id: string, pid: number, startTime: string | null }} Owner */

const checkEveryMs = 50

/**
 * Runs `make` while it holds the lock.
 * @template T
 * @param {string} lockFile its folder is created if missing
 * @param {() => Promise<T>} make
 * @param {object} options
 * @param {number} options.timeoutMs how long to wait for another process
 * @param {(owner: Owner) => void} [options.onWait] called once, when another process holds the lock
 * @returns {Promise<T>}
 */
export async function exclusively(lockFile, make, { timeoutMs, onWait }) {
  fs.mkdirSync(path.dirname(lockFile), { recursive: true })
  const owner = { id: randomUUID(), pid: process.pid, startTime: startTimeOf(process.pid) }
  const untilMs = Date.now() + timeoutMs
  let isReported = false
  for (;;) {
    const held = take(lockFile, owner)
    if (held === null) break
    if (!isReported) onWait?.(held)
    isReported = true
    if (Date.now() > untilMs)
      throw new Error(`waited ${timeoutMs / 1000} s for process ${held.pid}, which holds ${lockFile}`)
    await pause(checkEveryMs)
  }
  try {
    return await make()
  } finally {
    fs.rmSync(lockFile, { force: true })
  }
}

/**
 * Tries to take the lock.
 * @param {string} lockFile
 * @param {Owner} owner the new owner
 * @returns {Owner | null} null = taken; otherwise the current owner
 */
export function take(lockFile, owner) {
  if (place(lockFile, owner)) return null
  const held = read(lockFile)
  if (held === null) return take(lockFile, owner) // released in the meantime
  if (isAlive(held)) return held
  const succession = `${lockFile}.after-${held.id}`
  const successor = take(succession, owner)
  if (successor !== null) return successor
  try {
    if (read(lockFile)?.id !== held.id) return take(lockFile, owner) // another process has taken over meanwhile
    replace(lockFile, owner)
    return null
  } finally {
    fs.rmSync(succession, { force: true })
  }
}

/** @param {Owner} owner */
export function isAlive(owner) {
  try {
    process.kill(owner.pid, 0)
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code === 'EPERM' // it is running and belongs to another user
  }
  return owner.startTime === startTimeOf(owner.pid)
}

/**
 * Returns the start time of a process. It identifies the process, because the system may reuse its pid.
 * @param {number} pid
 * @returns {string | null} null = unknown on this system, or the process has ended
 */
function startTimeOf(pid) {
  if (process.platform !== 'linux') return null
  try {
    const stat = fs.readFileSync(`/proc/${pid}/stat`, 'utf8')
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    return fields[0] === 'Z' ? null : (fields[19] ?? null)
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'ENOENT') return null
    throw error
  }
}

/**
 * Creates the file together with its content. Returns false if it exists.
 * @param {string} lockFile
 * @param {Owner} owner
 */
function place(lockFile, owner) {
  const draft = write(lockFile, owner)
  try {
    fs.linkSync(draft, lockFile)
    return true
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'EEXIST') return false
    throw error
  } finally {
    fs.rmSync(draft, { force: true })
  }
}

/** @param {string} lockFile @param {Owner} owner */
const replace = (lockFile, owner) => fs.renameSync(write(lockFile, owner), lockFile)

/** @param {string} lockFile @param {Owner} owner */
function write(lockFile, owner) {
  const draft = `${lockFile}.${randomUUID()}`
  fs.writeFileSync(draft, JSON.stringify(owner))
  return draft
}

/** @param {string} lockFile @returns {Owner | null} */
function read(lockFile) {
  try {
    return JSON.parse(fs.readFileSync(lockFile, 'utf8'))
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'ENOENT') return null
    throw error
  }
}
