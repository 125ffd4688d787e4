/** What people wrote in the postmortem of a drill. It is deleted with its run, and stays when only the records are. */
import type Database from 'better-sqlite3'
import { type Postmortem, postmortem, unwritten } from '@shared/run/drills/postmortem'

export function loadPostmortem(database: Database.Database, id: number): Postmortem {
  const body = database.prepare<[number], string>('SELECT body FROM postmortem WHERE run_id = ?').pluck().get(id)
  return body === undefined ? unwritten() : postmortem.parse(JSON.parse(body))
}

export function savePostmortem(database: Database.Database, id: number, written: Postmortem): void {
  database.prepare('INSERT OR REPLACE INTO postmortem (run_id, body) VALUES (?, ?)').run(id, JSON.stringify(written))
}
