/** Errors of the database file, each with a message and a remedy. */
import { statfsSync } from 'node:fs'
import { dirname } from 'node:path'
import Database from 'better-sqlite3'

export type StoreFailureCode =
  'database-newer' | 'database-corrupt' | 'database-unusable' | 'database-busy' | 'database-full'

export class StoreFailure extends Error {
  constructor(
    readonly code: StoreFailureCode,
    message: string,
    readonly remedy: string,
  ) {
    super(message)
    this.name = 'StoreFailure'
  }
}

/**
 * Runs a step on the database. Turns SQLite's errors about the file into a `StoreFailure`; other errors are bugs and
 * pass through.
 */
export function explained<T>(path: string, doing: string, step: () => T): T {
  try {
    return step()
  } catch (error) {
    throw explain(path, doing, error)
  }
}

function explain(path: string, doing: string, error: unknown): unknown {
  if (!(error instanceof Database.SqliteError)) {
    // better-sqlite3 reports a missing folder itself.
    const isFolderMissing = error instanceof TypeError && error.message.includes('directory does not exist')
    return isFolderMissing ? unusable(path, doing, error.message) : error
  }
  const kind = error.code.split('_')[1] // extended codes: SQLITE_IOERR_WRITE, SQLITE_READONLY_DIRECTORY …
  switch (kind) {
    case 'NOTADB':
    case 'CORRUPT':
      return new StoreFailure(
        'database-corrupt',
        `${path}: ${doing}: the file is damaged or not a database (${error.message})`,
        `Move ${path} and its -wal and -shm files to another folder. Faultline creates a new database at the next start. Saved reports are not affected.`,
      )
    case 'IOERR':
      return isDiskFull(path) ? full(path, doing) : unusable(path, doing, error.message)
    case 'CANTOPEN':
    case 'READONLY':
    case 'PERM':
    case 'AUTH':
      return unusable(path, doing, error.message)
    case 'BUSY':
    case 'LOCKED':
      return new StoreFailure(
        'database-busy',
        `${path}: ${doing}: another process kept the database locked for more than 5 s`,
        'Close other programs that use the file, then try again.',
      )
    case 'FULL':
      return full(path, doing)
    default:
      return error
  }
}

/** On a full disk, SQLite can't create its shared memory file, and reports an I/O error. */
function isDiskFull(path: string): boolean {
  try {
    return statfsSync(dirname(path)).bavail === 0
  } catch {
    return false // the folder is missing
  }
}

const full = (path: string, doing: string): StoreFailure =>
  new StoreFailure('database-full', `${path}: ${doing}: the disk is full`, 'Free some space, then try again.')

function unusable(path: string, doing: string, message: string): StoreFailure {
  return new StoreFailure(
    'database-unusable',
    `${path}: ${doing}: ${message}`,
    'Check that the folder exists and is writable, or set FAULTLINE_DATA to another folder.',
  )
}
