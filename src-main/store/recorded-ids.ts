import { existsSync } from 'node:fs'
import Database from 'better-sqlite3'

/**
 * Returns the ids of all runs or comparisons, newest first. It only reads: neither is a missing database created, nor
 * one of an earlier version updated.
 */
export function recordedIds(path: string, kind: 'run' | 'comparison'): string[] {
  if (!existsSync(path)) return []
  const database = new Database(path, { readonly: true })
  try {
    return database
      .prepare<[], string>(`SELECT ${kind} FROM ${kind} ORDER BY started_wall_ms DESC, id DESC`)
      .pluck()
      .all()
  } finally {
    database.close()
  }
}
