/** Turns what the log of a PostgreSQL database has said between two readings into writes. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Row, Write } from '@shared/call-by-call/data/writes'
import { type Catalog, type Relation, restructured } from './postgresql-catalog'
import { headOf, partsOf, type Tuple, tuplesOf } from './postgresql-changes'
import { count, type Counts, type Received } from './postgresql-stream'
import type { Commits } from './reader'
import { rowKey, updateWrites } from './sql-writes'

const say = message.stores.table

export interface Catalogs {
  /** at the previous reading, and now */
  before: Catalog
  after: Catalog
  nameOf(schema: string, table: string): string
}

export interface DatabaseCommits extends Omit<Commits, 'writes'> {
  transactions: { position: bigint; writes: Write[] }[]
}

/** `isOutdated`: a row has had other columns than the catalog says. */
export function commitsOf(received: Received, catalogs: Catalogs): DatabaseCommits & { isOutdated: boolean } {
  const reading = new Reading(catalogs)
  for (const table of restructured(catalogs.before, catalogs.after)) reading.miss(table, 'all', say.restructured)
  const transactions = received.transactions.map(({ id, position, lines }) => ({
    position,
    writes: lines.flatMap((line) => reading.writesOf(line, id)),
  }))
  reading.addCounts(received.counts, say.hugeTransaction)
  reading.addCounts(reading.withoutOldValues, say.noOldValues)
  const { tables, unseen, isOutdated } = reading
  return { transactions, tables: [...tables.values()], unseen: [...unseen.values()], isOutdated }
}

class Reading {
  readonly tables = new Map<string, Commits['tables'][number]>()
  readonly unseen = new Map<string, Commits['unseen'][number]>()
  readonly withoutOldValues: Counts = new Map()
  isOutdated = false
  /** A table gets old values only from the next reading on. Until then, they are those of its earlier writes. */
  private readonly written = new Map<string, Row | undefined>()

  constructor(private readonly catalogs: Catalogs) {}

  miss(table: string, extent: 'updates' | 'all', why: Message): void {
    if (this.unseen.get(table)?.extent !== 'all') this.unseen.set(table, { table, extent, why })
  }

  addCounts(counts: Counts, why: Message): void {
    for (const [sql, { INSERT = 0, DELETE = 0, UPDATE = 0, TRUNCATE }] of counts) {
      const { name: table, kind } = this.relationOf(sql)
      if (kind === 'view') continue
      const { gained = 0, lost = 0, changed = 0 } = this.tables.get(table) ?? {}
      if (INSERT + DELETE + UPDATE > 0)
        this.tables.set(table, { table, gained: gained + INSERT, lost: lost + DELETE, changed: changed + UPDATE })
      this.miss(table, TRUNCATE ? 'all' : 'updates', TRUNCATE ? say.truncated : why)
    }
  }

  writesOf(line: string, transaction: number): Write[] {
    const head = headOf(line)!
    const { operation, tables } = head
    if (operation === 'TRUNCATE') {
      for (const sql of tables) this.miss(this.relationOf(sql).name, 'all', say.truncated)
      return []
    }
    const sql = tables[0]!
    const relation = this.relationOf(sql)
    if (relation.kind === 'view') return []
    const tuples = tuplesOf(line, head)
    const earlier = this.catalogs.before.get(sql)
    const isFull = earlier?.hasOldValues === true && earlier.id === relation.id
    const keyOf = (tuple: Tuple | undefined): string | null => keyIn(tuple, relation)
    const [oldKey, newKey] = [keyOf(tuples.old ?? tuples.new), keyOf(tuples.new) ?? keyOf(tuples.old)]
    this.isOutdated ||= relation.columns.some((column) => tuples.new?.has(column) === false)
    const logged = tuples.old && rowOf(tuples.new?.keys() ?? relation.columns, tuples.old)
    const before = operation === 'INSERT' ? null : isFull ? logged : this.written.get(`${sql} ${oldKey}`)
    if (before === undefined) {
      count(this.withoutOldValues, sql, operation, 1)
      return []
    }
    const after = tuples.new ? rowOf(tuples.new.keys(), tuples.new, before) : null
    if (!isFull && oldKey !== null)
      this.written.set(`${sql} ${oldKey}`, undefined).set(`${sql} ${newKey}`, after ?? undefined)
    const common = { table: relation.name, transaction }
    if (before === null || after === null) return [{ ...common, key: oldKey, before, after }]
    const isSame = Object.entries(after).every(([column, value]) => before[column] === value)
    if (oldKey === newKey && isSame) return []
    return updateWrites([oldKey, before], [newKey, after]).map((write) => ({ ...common, ...write }))
  }

  /** A table may have come and gone between two readings. */
  private relationOf(sql: string): Pick<Relation, 'id' | 'name' | 'columns' | 'key' | 'kind'> {
    const { before, after, nameOf } = this.catalogs
    const known = after.get(sql) ?? before.get(sql)
    if (known) return known
    const [schema, table] = partsOf(sql)
    return { id: '', name: nameOf(schema!, table!), columns: [], key: [], kind: 'table' }
  }
}

function keyIn(tuple: Tuple | undefined, { key }: Pick<Relation, 'key'>): string | null {
  const values = key.map((column) => tuple?.get(column))
  return values.every((value) => value !== undefined) ? rowKey(values) : null
}

/** @param before has the large values that an update has left alone */
function rowOf(columns: Iterable<string>, tuple: Tuple, before: Row | null = null): Row {
  const valueOf = (column: string): string | null => {
    const value = tuple.get(column)
    return value === undefined ? (before?.[column] ?? null) : value
  }
  return Object.fromEntries([...new Set([...columns, ...tuple.keys()])].map((column) => [column, valueOf(column)]))
}
