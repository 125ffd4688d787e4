/**
 * Locks that the kernel releases when their holder dies for any reason. A lock is a SQLite file with an exclusive
 * transaction that stays open for the engine's life (fcntl on Unix). Lock files hold no data.
 */
import { mkdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'

export const LOCK_FILE = 'lab.lock'

export interface Lock {
  release(): void
}

/** Long enough to outlast a concurrent check with `isHeld`, and too short to be noticed by the user. */
const WAIT_MS = 250

/**
 * Acquires the lock of a lab folder and creates the folder if necessary.
 *
 * @returns null while another process holds the lock
 */
export function acquireLock(dir: string): Lock | null {
  mkdirSync(dir, { recursive: true, mode: 0o700 })
  return lockFile(join(dir, LOCK_FILE))
}

/** @returns true while a process holds the lock of this lab folder: its engine, or a cleanup */
export function isHeld(dir: string): boolean {
  return isFileLocked(join(dir, LOCK_FILE))
}

/** @returns null while another process, or another lock of this process, holds the file */
export function lockFile(path: string): Lock | null {
  const before = inodeOf(path)
  const database = new Database(path, { timeout: WAIT_MS })
  try {
    database.pragma('locking_mode = EXCLUSIVE')
    database.exec('BEGIN EXCLUSIVE')
  } catch (error) {
    database.close()
    if (isBusy(error)) return null
    throw error
  }
  // The previous holder may have removed the file while we waited. A lock on a deleted file would exclude no other
  // process.
  const after = inodeOf(path)
  if (after === null || (before !== null && before !== after)) {
    database.close()
    return null
  }
  return { release: () => database.close() }
}

/** Checks with a shared lock, so that several processes can check at the same time. */
export function isFileLocked(path: string): boolean {
  if (inodeOf(path) === null) return false
  let database: Database.Database | undefined
  try {
    database = new Database(path, { readonly: true, fileMustExist: true, timeout: 0 })
    database.prepare('SELECT count(*) FROM sqlite_schema').get()
    return false
  } catch (error) {
    if (isBusy(error)) return true
    if (inodeOf(path) === null) return false // removed during the check
    if (error instanceof Database.SqliteError && error.code === 'SQLITE_NOTADB') return false // damaged, so no process can hold a lock on it
    throw error
  } finally {
    database?.close()
  }
}

function isBusy(error: unknown): boolean {
  return error instanceof Database.SqliteError && error.code.startsWith('SQLITE_BUSY')
}

function inodeOf(path: string): number | null {
  return statSync(path, { throwIfNoEntry: false })?.ino ?? null
}
