/**
 * Reads the tables of an SQL database within bounds. One statement takes a fingerprint of each table, and a second one
 * fetches the row hashes of those whose fingerprint has changed.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { RowHash, Tables, TableSnapshot } from '@shared/call-by-call/data/snapshot'
import { type Rows, Unreadable } from './reader'

const say = message.stores

const TABLES_MAX = 1_000
/** Up to these sizes, all rows of a table are hashed. It may then grow to twice the rows. */
export const HASHED = { rows: 10_000, bytes: 16e6, rowsOfAll: 50_000 }
const COUNTED = { rows: 100_000, rowsOfAll: 300_000 }
/** How many rows are first read of a large table with an auto-increment key. Later rows are added. */
const NEWEST_ROWS = 100

/** A table, with the SQL that reads it. Its expressions call it `t`. */
export interface SqlTable {
  name: string
  from: string
  /** expressions for the hashes of a row */
  identity: string
  content: string
  /** an integer that changes with each write to a row */
  version: string
  /** an expression for its size in bytes */
  bytes: string
  /** the table's auto-increment column with an index; null = it has none */
  serial: string | null
  /** why it can't be read now; null = it can */
  obstacle: Message | null
}

/** Runs a statement in the transaction of this snapshot. @param isRepeated its text rarely changes */
export type Select = (sql: string, isRepeated?: boolean) => Promise<Rows>

/** How much of a table is read. It is kept, also across sessions, so that snapshots can be compared. */
type Scope =
  | { kind: 'hashed' | 'counted'; rows: number }
  | { kind: 'newest'; rows: number; from: string }
  | { kind: 'unread'; rows: 0 }

interface Known {
  fingerprint: string
  snapshot: TableSnapshot
}

export class SqlTables {
  private readonly scopes = new Map<string, Scope>()
  private known = new Map<string, Known>()

  /** After a crash, a server can give other rows the versions of lost ones. */
  forgetRows(): void {
    this.known = new Map()
  }

  /** @throws Unreadable */
  async read(all: readonly SqlTable[], select: Select): Promise<Tables> {
    if (all.length > TABLES_MAX) throw new Unreadable(say.store.manyTables(TABLES_MAX))
    const names = new Set(all.map(({ name }) => name))
    for (const name of this.scopes.keys()) if (!names.has(name)) this.scopes.delete(name)
    const free = all.filter(({ obstacle }) => obstacle === null)
    let prints = await this.fingerprints(free, select)
    const outgrown = [...prints].filter(([table, { count }]) => !fits(this.scopeOf(table), count))
    for (const [{ name }] of outgrown) for (const map of [this.scopes, this.known]) map.delete(name)
    if (outgrown.length > 0) prints = await this.fingerprints(free, select)

    const stale = [...prints.keys()].filter(
      (table) =>
        this.scopeOf(table).kind !== 'counted' &&
        prints.get(table)!.count > 0 &&
        prints.get(table)!.text !== this.known.get(table.name)?.fingerprint,
    )
    const hashes = await ofEach(stale, select, (table, at) => {
      return `select ${at}, ${table.identity}, ${table.content} ${this.rowsOf(table)}`
    })
    const known = new Map<string, Known>()
    for (const [table, { count, text }] of prints) {
      const old = this.known.get(table.name)
      const rows = (hashes.get(table) ?? []) as unknown as RowHash[]
      const snapshot = old?.fingerprint === text ? old.snapshot : snapshotOf(this.scopeOf(table), count, rows)
      known.set(table.name, { fingerprint: text, snapshot })
    }
    this.known = known
    return Object.fromEntries(
      all.map(({ name, obstacle }) => [
        name,
        known.get(name)?.snapshot ?? { kind: 'unread', why: obstacle ?? say.table.tooLarge },
      ]),
    )
  }

  private scopeOf({ name }: SqlTable): Scope {
    return this.scopes.get(name)!
  }

  private rowsOf(table: SqlTable): string {
    const scope = this.scopeOf(table)
    // The order makes the server use the index, also while it has no statistics of the table.
    const newest = scope.kind === 'newest' ? ` where t.${table.serial} >= ${scope.from} order by t.${table.serial}` : ''
    return `from ${table.from} t${newest} limit ${limitOf(scope) + 1}`
  }

  private async fingerprints(tables: readonly SqlTable[], select: Select) {
    await this.chooseScopes(
      tables.filter(({ name }) => !this.scopes.has(name)),
      select,
    )
    const read = tables.filter((table) => this.scopeOf(table).kind !== 'unread')
    const found = await ofEach(
      read,
      (sql) => select(sql, true),
      (table, at) => {
        const version = this.scopeOf(table).kind === 'counted' ? '0' : table.version
        return `select ${at}, count(*), sum(v) from (select ${version} as v ${this.rowsOf(table)}) s`
      },
    )
    return new Map([...found].map(([table, [row]]) => [table, { count: Number(row![0]), text: row!.join(' ') }]))
  }

  /** The smallest tables come first, so that most tables are hashed if the rows of all are too many. */
  private async chooseScopes(tables: readonly SqlTable[], select: Select): Promise<void> {
    const found = await ofEach(tables, select, ({ from, bytes, serial }, at) => {
      const limit = serial === null ? COUNTED.rows : HASHED.rows
      const newest = `select t.${serial} as k from ${from} t order by 1 desc limit ${NEWEST_ROWS}`
      const first = serial === null ? '0' : `(select min(k) from (${newest}) n)`
      return `select ${at}, count(*), ${bytes}, ${first} from (select 1 as v from ${from} t limit ${limit + 1}) s`
    })
    const sizes = [...found].map(([table, [row]]) => ({ table, rows: Number(row![0]), row: row! }))
    const used = { hashed: 0, counted: 0, newest: 0, unread: 0 }
    for (const { kind, rows } of this.scopes.values()) used[kind] += rows
    for (const { table, rows, row } of sizes.sort((a, b) => a.rows - b.rows)) {
      const [, bytes, from] = row
      const isSmall = rows <= HASHED.rows && Number(bytes) <= HASHED.bytes && used.hashed + rows <= HASHED.rowsOfAll
      let scope: Scope = { kind: 'unread', rows: 0 }
      if (isSmall || rows <= NEWEST_ROWS) scope = { kind: 'hashed', rows }
      else if (table.serial !== null && /^-?\d+$/.test(from ?? '')) scope = { kind: 'newest', rows, from: from! }
      else if (rows <= COUNTED.rows && used.counted + rows <= COUNTED.rowsOfAll) scope = { kind: 'counted', rows }
      used[scope.kind] += rows
      this.scopes.set(table.name, scope)
    }
  }
}

const limitOf = ({ kind }: Scope): number => 2 * (kind === 'counted' ? COUNTED.rows : HASHED.rows)

/** A table without its newest rows may have been emptied, and may begin with lower keys again. */
const fits = (scope: Scope, count: number): boolean => count <= limitOf(scope) && (scope.kind !== 'newest' || count > 0)

function snapshotOf(scope: Scope, count: number, rows: readonly RowHash[]): TableSnapshot {
  if (scope.kind === 'counted') return { kind: 'counted', count, why: say.table.counted }
  return { kind: 'hashed', rows, ...(scope.kind === 'newest' && { from: scope.from, why: say.table.newest }) }
}

/** Runs a select for each table as one statement. Each has the number of its table as its first column. */
async function ofEach(
  tables: readonly SqlTable[],
  select: Select,
  sqlOf: (table: SqlTable, at: number) => string,
): Promise<Map<SqlTable, Rows>> {
  const found = new Map(tables.map((table) => [table, [] as Rows]))
  if (tables.length === 0) return found
  const sql = tables.map((table, at) => `(${sqlOf(table, at)})`).join(' union all ')
  for (const [at, ...row] of await select(sql)) found.get(tables[Number(at)]!)!.push(row)
  return found
}
