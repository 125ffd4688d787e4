/** Opens the database file and updates its schema, after copying it. Several engines may do this at the same time. */
import { existsSync, mkdirSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import Database from 'better-sqlite3'
import { message } from '@shared/languages/message'
import { copyBeforeUpdate, copyPath, deleteOldCopies, type Update } from './copies'
import { explained, StoreFailure } from './failure'
import { migrations } from './migrations'

const BUSY_TIMEOUT_MS = 5000
const RETRY_MS = 10

export interface OpenOptions {
  /** called before the database is copied for an update, if that may take long */
  onSlowCopy?: (bytes: number) => void
  /** called after the schema was updated */
  onUpdate?: (update: Update) => void
  /** wall clock */
  now?: Date
}

/** @throws StoreFailure when the file can't be used; the file is then unchanged */
export function openDatabase(
  path: string,
  { onSlowCopy, onUpdate, now = new Date() }: OpenOptions = {},
): Database.Database {
  return explained(path, message.database.doing.opening, () => {
    makeFolder(path)
    const database = new Database(path, { timeout: BUSY_TIMEOUT_MS })
    try {
      database.pragma('foreign_keys = ON')
      refuseNewer(path, versionOf(database))
      if (versionOf(database) === 0) database.pragma('auto_vacuum = INCREMENTAL') // only possible before the first table exists
      enterWal(database)
      // With NORMAL, a killed process loses nothing. A power cut may lose the last transactions, but it also ends the
      // run.
      // Fewer fsyncs here also disturb the nodes less, whose fsyncs are measured.
      database.pragma('synchronous = NORMAL')
      const version = versionOf(database)
      const update =
        version > 0 && version < migrations.length ? copyBeforeUpdate(path, database, version, onSlowCopy) : null
      migrate(path, database)
      if (update) onUpdate?.(update)
      deleteOldCopies(path, database, now)
      return database
    } catch (error) {
      database.close()
      throw error
    }
  })
}

/**
 * Switches to WAL mode and retries while the database is busy. SQLite ignores the busy timeout for this switch, because
 * two processes could block each other. This happens when two engines create the database at the same time.
 */
function enterWal(database: Database.Database): void {
  const deadlineMs = performance.now() + BUSY_TIMEOUT_MS
  for (;;) {
    try {
      if (database.pragma('journal_mode', { simple: true }) !== 'wal') database.pragma('journal_mode = WAL')
      return
    } catch (error) {
      const isBusy = error instanceof Database.SqliteError && error.code.startsWith('SQLITE_BUSY')
      if (!isBusy || performance.now() > deadlineMs) throw error
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS)
    }
  }
}

function makeFolder(path: string): void {
  try {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
  } catch (error) {
    const what = message.database.noFolder(path, (error as Error).message)
    throw new StoreFailure('database-unusable', what, message.database.setFolder)
  }
}

/**
 * Runs all missing migrations in one transaction. It checks the version again under the write lock, in case another
 * engine was faster.
 */
function migrate(path: string, database: Database.Database): void {
  if (versionOf(database) === migrations.length) return
  database
    .transaction(() => {
      const version = versionOf(database)
      refuseNewer(path, version)
      for (const sql of migrations.slice(version)) database.exec(sql)
      database.pragma(`user_version = ${migrations.length}`)
    })
    .immediate()
}

function versionOf(database: Database.Database): number {
  return database.pragma('user_version', { simple: true }) as number
}

function refuseNewer(path: string, version: number): void {
  if (version <= migrations.length) return
  const copy = copyPath(path, migrations.length)
  throw new StoreFailure(
    'database-newer',
    message.database.newer(path, version, migrations.length),
    existsSync(copy) ? message.database.useNewerOrCopy(path, copy, basename(path)) : message.database.useNewer,
  )
}
