/**
 * Copies of the database from before an update. With one, a person can return to the earlier version of Faultline,
 * which refuses an updated database.
 */
import { spawnSync } from 'node:child_process'
import {
  closeSync,
  constants,
  fsyncSync,
  openSync,
  readdirSync,
  renameSync,
  rmSync,
  statfsSync,
  statSync,
} from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import Database from 'better-sqlite3'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'

/** A copy is deleted when Faultline was used on this many days after the update. */
export const COPY_DAYS = 30
/** Runs need some space too. */
const RESERVE_BYTES = 500e6
const LOCK_MS_MAX = 5_000
/** A partial copy is older than this only if its process was killed. */
const PARTIAL_MS_MAX = 24 * 3600_000

export interface DatabaseCopy {
  path: string
  bytes: number
}

/** `copy`: its path, or null if there is none, and then why. */
export type Update = { copy: string } | { copy: null; why: Text }

/**
 * Copies the database before its schema changes. The copy appears under its name when it is complete and on disk. Other
 * processes can write meanwhile.
 *
 * @param version schema of the database. Another process may update it during the copy, which is then discarded.
 * @param onSlow called before a copy that may take long, with its size. File systems that share blocks between files
 *   copy at once.
 */
export function copyBeforeUpdate(
  path: string,
  database: Database.Database,
  version: number,
  onSlow: (bytes: number) => void = () => undefined,
): Update {
  const copy = copyPath(path, version)
  const partial = `${copy}.partial-${process.pid}`
  try {
    rmSync(partial, { force: true })
    const isCloned = whileUnchanged(path, database, () => copyFile(path, partial, constants.COPYFILE_FICLONE_FORCE))
    if (!isCloned) {
      const bytes = contentBytes(database)
      const { bavail, bsize } = statfsSync(dirname(path))
      if (bavail * bsize < bytes + RESERVE_BYTES) return { copy: null, why: message.database.noSpaceForCopy }
      onSlow(bytes)
      rmSync(partial, { force: true })
      const isCopied = whileUnchanged(path, database, () => copyFile(path, partial, 0))
      if (!isCopied) database.prepare('VACUUM INTO ?').run(partial) // several times slower
    }
    if (completeAlone(partial) === version) {
      sync(partial)
      renameSync(partial, copy)
    }
    return { copy }
  } catch (error) {
    return { copy: null, why: (error as Error).message } // the update itself may still succeed
  } finally {
    rmSync(partial, { force: true })
  }
}

/**
 * Runs `copy` while the database file contains all changes and stays as it is. Other processes write to the WAL only:
 * SQLite does not transfer the WAL to the file while somebody reads from the file alone ("WAL-mode file format",
 * WAL_READ_LOCK(0)).
 *
 * @returns what `copy` returns; false if another process reads an older state, which keeps the file incomplete
 */
export function whileUnchanged(path: string, database: Database.Database, copy: () => boolean): boolean {
  const writer = new Database(path, { timeout: LOCK_MS_MAX })
  try {
    const transferWal = () =>
      (database.pragma('wal_checkpoint(PASSIVE)') as { busy: number; log: number; checkpointed: number }[])[0]!
    transferWal() // most of it, while others can still write
    writer.exec('BEGIN IMMEDIATE') // nobody else writes until the file is complete and being read
    const { busy, log, checkpointed } = transferWal()
    if (busy !== 0 || log !== checkpointed) return false
    database.exec('BEGIN')
    database.prepare('SELECT count(*) FROM sqlite_schema').get()
    writer.exec('ROLLBACK')
    return copy()
  } finally {
    if (database.inTransaction) database.exec('ROLLBACK')
    writer.close()
  }
}

/**
 * Copies a file in another process. If this process opened and closed the database file itself, the system would
 * release SQLite's locks on it.
 *
 * @param mode see `copyFileSync`
 */
function copyFile(from: string, to: string, mode: number): boolean {
  const script = `require('node:fs').copyFileSync(${JSON.stringify(from)}, ${JSON.stringify(to)}, ${mode})`
  return spawnSync(process.execPath, ['-e', script], { stdio: 'ignore' }).status === 0
}

/** Returns where the copy of a database with this schema is. */
export const copyPath = (path: string, version: number): string =>
  join(dirname(path), `${prefixOf(path)}${version}${extname(path)}`)

/** Returns the copies beside a database. */
export function copiesOf(path: string): DatabaseCopy[] {
  return namesOf(path)
    .filter((name) => extname(name) === extname(path))
    .map((name) => join(dirname(path), name))
    .map((copy) => ({ path: copy, bytes: statSync(copy).size }))
}

/** Counts today as a day of use, and deletes copies after `COPY_DAYS` of them. */
export function deleteOldCopies(path: string, database: Database.Database, now: Date): void {
  const names = namesOf(path)
  if (names.length === 0) return
  const today = dayOf(now)
  if (!database.prepare('SELECT 1 FROM day_used WHERE day = ?').get(today))
    database.prepare('INSERT OR IGNORE INTO day_used (day) VALUES (?)').run(today)
  for (const name of names) {
    const file = join(dirname(path), name)
    const madeAt = statSync(file, { throwIfNoEntry: false })?.mtime
    if (madeAt === undefined) continue // another process was faster
    const daysUsed = database
      .prepare<[string], number>('SELECT count(*) FROM day_used WHERE day > ?')
      .pluck()
      .get(dayOf(madeAt))!
    const isOver =
      extname(name) === extname(path) ? daysUsed >= COPY_DAYS : now.getTime() - madeAt.getTime() > PARTIAL_MS_MAX
    if (isOver) rmSync(file, { force: true })
  }
}

const prefixOf = (path: string): string => `${basename(path, extname(path))}-before-update-`
const namesOf = (path: string): string[] => readdirSync(dirname(path)).filter((name) => name.startsWith(prefixOf(path)))
const dayOf = (date: Date): string => date.toISOString().slice(0, 10)

function contentBytes(database: Database.Database): number {
  const [pages, free, size] = ['page_count', 'freelist_count', 'page_size'].map(
    (name) => database.pragma(name, { simple: true }) as number,
  )
  return (pages! - free!) * size!
}

/** Makes a copy independent of a WAL, and returns the version of its schema. */
function completeAlone(path: string): number {
  const copy = new Database(path)
  try {
    copy.pragma('journal_mode = DELETE')
    return copy.pragma('user_version', { simple: true }) as number
  } finally {
    copy.close()
  }
}

function sync(path: string): void {
  const file = openSync(path, 'r+')
  try {
    fsyncSync(file)
  } finally {
    closeSync(file)
  }
}
