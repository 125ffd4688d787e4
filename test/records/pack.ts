/** Turns the database of a data folder into that of a record: small, and without the paths of this computer. */
import { createHash } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import { brotliCompressSync, constants, deflateRawSync, inflateRawSync } from 'node:zlib'
import Database from 'better-sqlite3'
import { REPOSITORY, REPOSITORY_IN_RECORDS } from './records.ts'

/**
 * Returns the compressed database. The results of runs are left out, since tests judge the runs anew.
 * @param id of the run or study to keep; absent = all are kept
 */
export function packDatabase(data: string, id?: string): Buffer {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-pack-'))
  try {
    const path = join(folder, 'faultline.db')
    const source = new Database(join(data, 'faultline.db'), { readonly: true })
    source.prepare('VACUUM INTO ?').run(path)
    source.close()

    const database = new Database(path)
    if (id !== undefined) keepOnly(database, id)
    database.exec("UPDATE run SET lab = '', model = NULL; DELETE FROM judged_again; DELETE FROM day_used")
    replaceTexts(database, (text) => withoutOwnPaths(text, data))
    database.function('sha256', (text: string) => createHash('sha256').update(text).digest('hex'))
    database.exec('UPDATE run SET plan_sha256 = sha256(plan_text); VACUUM')
    database.close()
    const params = { [constants.BROTLI_PARAM_QUALITY]: 10, [constants.BROTLI_PARAM_LGWIN]: 24 }
    return brotliCompressSync(readFileSync(path), { params })
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

function keepOnly(database: Database.Database, id: string): void {
  database.pragma('foreign_keys = ON')
  database.prepare('DELETE FROM study WHERE study != ?').run(id)
  database.prepare('DELETE FROM run WHERE run != ? AND id NOT IN (SELECT run_id FROM study_run)').run(id)
  if (!database.prepare('SELECT 1 FROM run UNION SELECT 1 FROM study').get()) throw new Error(`no run or study ${id}`)
}

/** Changes every text, also those in compressed rows. These are stored uncompressed, so that Brotli can do better. */
function replaceTexts(database: Database.Database, change: (text: string) => string): void {
  database.function('changed', (value: string | Buffer | null) =>
    Buffer.isBuffer(value)
      ? deflateRawSync(change(inflateRawSync(value).toString()), { level: 0 })
      : value && change(value),
  )
  const columns = database.prepare<[], { owner: string; name: string }>(
    `SELECT t.name AS owner, c.name FROM sqlite_schema AS t, pragma_table_info(t.name) AS c
      WHERE t.type = 'table' AND (c.type = 'TEXT' OR c.name = 'body')`,
  )
  for (const { owner, name } of columns.all()) database.exec(`UPDATE "${owner}" SET "${name}" = changed("${name}")`)
}

const withoutOwnPaths = (text: string, data: string): string =>
  text
    .replaceAll(data, '/data')
    .replaceAll(REPOSITORY, REPOSITORY_IN_RECORDS)
    .replaceAll(`${homedir()}/`, '/home/user/')
