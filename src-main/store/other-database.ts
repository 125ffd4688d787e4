/** Takes a snapshot of an SQLite file that is not Faultline's: that of a service under test. */
import { hash } from 'node:crypto'
import Database from 'better-sqlite3'
import { message } from '@shared/languages/message'
import type { RowHash, Tables, TableSnapshot } from '@shared/call-by-call/data/snapshot'

/**
 * A virtual table keeps its rows in ordinary ones, which are read in its place.
 *
 * @param path a copy, since opening it may complete or undo its last transaction
 * @param most tables beyond these numbers of rows are only counted
 */
export function hashedTablesIn(path: string, most: { rows: number; rowsOfAll: number }): Tables {
  const database = new Database(path).defaultSafeIntegers()
  const all = (sql: string, ...values: string[]) => database.prepare(sql).raw().all(values) as unknown[][]
  let rowsLeft = most.rowsOfAll
  const tableOf = (name: string): TableSnapshot => {
    const from = `"${name.replaceAll('"', '""')}"`
    const count = Number(all(`select count(*) from ${from}`)[0]![0])
    if (count > Math.min(most.rows, rowsLeft)) return { kind: 'counted', count, why: message.stores.table.counted }
    rowsLeft -= count
    const key = all('select cid from pragma_table_xinfo(?) where pk > 0', name).flat().map(Number)
    const rowOf = (row: unknown[]): RowHash => [hashOf(key.map((at) => row[at])), hashOf(row)]
    return { kind: 'hashed', rows: all(`select * from ${from}`).map(rowOf) }
  }
  try {
    database.pragma('synchronous = off')
    const names = all(
      `select name from sqlite_schema where type = 'table' and rootpage > 0 and name not glob 'sqlite_*'`,
    )
    return Object.fromEntries(names.map(([name]) => [name, tableOf(name as string)]))
  } finally {
    database.close()
  }
}

/** Each value is preceded by its type, so that 1, 1.0 and '1' stay apart. */
function hashOf(values: readonly unknown[]): string {
  const texts = values.map((value) => `${typeof value} ${Buffer.isBuffer(value) ? hash('sha256', value) : value}`)
  return hash('sha256', JSON.stringify(texts)).slice(0, 16)
}
