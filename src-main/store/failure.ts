/** Errors of the database file, each with a message and a remedy. */
import { statfsSync } from 'node:fs'
import { dirname } from 'node:path'
import Database from 'better-sqlite3'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'

export type StoreFailureCode =
  | 'database-newer'
  | 'database-corrupt'
  | 'database-unusable'
  | 'database-busy'
  | 'database-full'

export class StoreFailure extends Error {
  constructor(
    readonly code: StoreFailureCode,
    readonly text: Message,
    readonly remedy: Message,
  ) {
    super(text.english)
    this.name = 'StoreFailure'
  }
}

/**
 * Runs a step on the database. Turns SQLite's errors about the file into a `StoreFailure`; other errors are bugs and
 * pass through.
 */
export function explained<T>(path: string, doing: Message, step: () => T): T {
  try {
    return step()
  } catch (error) {
    throw explain(path, doing, error)
  }
}

function explain(path: string, doing: Message, error: unknown): unknown {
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
        message.database.damaged(path, doing, error.message),
        message.database.moveAway(path),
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
      return new StoreFailure('database-busy', message.database.locked(path, doing), message.database.closeOthers)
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

const full = (path: string, doing: Message): StoreFailure =>
  new StoreFailure('database-full', message.database.full(path, doing), message.database.freeSpace)

function unusable(path: string, doing: Message, reason: string): StoreFailure {
  return new StoreFailure(
    'database-unusable',
    message.database.unusable(path, doing, reason),
    message.database.checkFolder,
  )
}
