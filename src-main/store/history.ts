/** Writes a run's operations as `history.jsonl`, row by row, because a long run has millions. */
import { closeSync, openSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { formatOperation } from '@shared/run/records/history'
import type Database from 'better-sqlite3'
import { operationOf, SELECT_OPERATIONS, type OperationRow } from './operations'

const CHUNK_CHARS = 256 * 1024

/** Writes to a temporary file first, so that `path` never holds a partial history. */
export function writeHistoryFile(database: Database.Database, id: number, path: string): void {
  const partial = `${path}.partial`
  try {
    writeLines(database, id, partial)
    renameSync(partial, path)
  } catch (error) {
    rmSync(partial, { force: true })
    throw error
  }
}

function writeLines(database: Database.Database, id: number, path: string): void {
  const file = openSync(path, 'w')
  try {
    let chunk = ''
    for (const row of database.prepare<[number], OperationRow>(SELECT_OPERATIONS).iterate(id)) {
      chunk += `${formatOperation(operationOf(row))}\n`
      if (chunk.length < CHUNK_CHARS) continue
      writeFileSync(file, chunk)
      chunk = ''
    }
    writeFileSync(file, chunk)
  } finally {
    closeSync(file)
  }
}
