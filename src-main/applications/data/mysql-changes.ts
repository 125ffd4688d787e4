/** Turns the events of a row binlog into committed writes, and names the changes of which it has no rows. */
import type { AnyBinlogEvent, DeleteRowsEvent, UpdateRowsEvent, WriteRowsEvent } from '@vlasky/zongji'
import { message } from '@shared/languages/message'
import type { Row, Write } from '@shared/call-by-call/data/writes'
import { type Commits, Unreadable } from './reader'
import { rowKey, updateWrites } from './sql-writes'

const say = message.stores

const WRITES_MAX = 100_000
/** the ids of types */
const [FLOAT, BIT] = [4, 16]

const COMMENTS = /\/\*(?!M?!)[^]*?\*\/|^\s*(?:--\s|#).*/g
/** Statements that change no rows. The rows of `CREATE TABLE … SELECT` follow it as events. */
const WITHOUT_ROWS =
  /^(?:begin|savepoint|xa start|grant|revoke|flush|analyze|optimize|set password|(?:alter|rename) user|create (?!or replace table)|drop (?!table|database|schema))/i
const NAME = '(`(?:[^`]|``)+`|[^\\s.`;]+)'
const TRUNCATE = new RegExp(`^truncate\\s+(?:table\\s+)?(?:${NAME}\\.)?${NAME}`, 'i')
const XA = /^xa (end|commit|rollback) (\S+)/i

type RowsEvent = WriteRowsEvent | UpdateRowsEvent | DeleteRowsEvent

export class BinlogChanges {
  /** how many statements may have changed the definition of a table */
  definitions = 0
  private readonly keyColumns = new Map<number, number[]>()
  private transaction = 0
  /** the writes of the transaction that is being read */
  private open: Write[] = []
  /** An XA transaction is logged when it is prepared. These wait for their commit, by their id. */
  private readonly prepared = new Map<string, Write[]>()
  private writes: Write[] = []
  private unseen = new Map<string | null, Commits['unseen'][number]>()

  constructor(private readonly nameOf: (database: string, table: string) => string) {}

  /** @throws Unreadable */
  add(event: AnyBinlogEvent): void {
    if ('columnTypes' in event) this.keyColumns.set(event.tableId, event.primaryKey ?? [])
    else if ('rows' in event) this.addRows(event)
    else if ('query' in event) this.addStatement(event.query.replace(COMMENTS, ' ').trim(), event.schema)
    else if ('xid' in event) this.commit()
    else if ('onePhase' in event && event.onePhase)
      this.addStatement(`XA COMMIT ${[...this.prepared.keys()].at(-1)}`, '')
  }

  /** Returns what was committed since the last call. */
  take(): Commits {
    const commits = { writes: this.writes, tables: [], unseen: [...this.unseen.values()] }
    this.writes = []
    this.unseen = new Map()
    return commits
  }

  private addRows(event: RowsEvent): void {
    const { parentSchema, tableName, columns = [] } = event.tableMap[event.tableId]!
    const table = this.nameOf(parentSchema, tableName)
    const keyNames = this.keyColumns.get(event.tableId)!.map((at) => columns[at]!.name)
    const rowOf = (values: unknown): Row =>
      Object.fromEntries(columns.map(({ name, type }) => [name, printed((values as Row)[name], type)]))
    const keyOf = (row: Row): string | null => rowKey(keyNames.map((name) => row[name]!))
    const add = (before: Row | null, after: Row | null): void => {
      const key = keyOf((before ?? after)!)
      const writes = before && after ? updateWrites([key, before], [keyOf(after), after]) : [{ key, before, after }]
      for (const write of writes) this.open.push({ table, ...write })
    }
    for (const row of event.rows)
      if (event.getTypeName() === 'UpdateRows') add(rowOf(row.before), rowOf(row.after))
      else if (event.getTypeName() === 'WriteRows') add(null, rowOf(row))
      else add(rowOf(row), null)
    if (this.writes.length + this.open.length > WRITES_MAX) throw new Unreadable(say.store.manyWrites(WRITES_MAX))
  }

  private addStatement(sql: string, database: string): void {
    const [, step, id] = XA.exec(sql) ?? []
    if (step !== undefined) return this.addXaStep(step.toLowerCase(), id!)
    if (/^commit$/i.test(sql)) return this.commit()
    if (!/^begin$/i.test(sql)) this.definitions++
    if (WITHOUT_ROWS.test(sql)) return
    // Only tables without transactions have rows before a rollback, and those stay.
    if (/^rollback$/i.test(sql)) this.commit()
    const [, inDatabase, truncated] = TRUNCATE.exec(sql) ?? []
    const table = truncated ? this.nameOf(inDatabase ? unquoted(inDatabase) : database, unquoted(truncated)) : null
    this.miss(table)
  }

  private addXaStep(step: string, id: string): void {
    if (step === 'end') return void this.prepared.set(id, this.open.splice(0))
    if (step === 'commit') {
      if (!this.prepared.has(id)) this.miss(null)
      this.open = this.prepared.get(id) ?? []
      this.commit()
    }
    this.prepared.delete(id)
  }

  /** @param table the one that was truncated; null = a statement may have changed any */
  private miss(table: string | null): void {
    this.unseen.set(table, { table, extent: 'all', why: table === null ? say.table.statement : say.table.truncated })
  }

  private commit(): void {
    const transaction = ++this.transaction
    for (const write of this.open.splice(0)) this.writes.push({ ...write, transaction })
  }
}

const unquoted = (name: string): string => (name.startsWith('`') ? name.slice(1, -1).replaceAll('``', '`') : name)

/** The driver has exact texts for decimals, large integers, dates and JSON. Bytes become a hexadecimal literal. */
function printed(value: unknown, type: number): string | null {
  if (value === null) return null
  if (Buffer.isBuffer(value))
    return type === BIT ? String(BigInt(`0x${value.toString('hex')}`)) : `0x${value.toString('hex')}`
  if (type === FLOAT) return shortestFloat(value as number)
  // An invalid member of an `enum` has no text, and a geometry is an object.
  return typeof value === 'object' ? JSON.stringify(value) : String(value ?? '')
}

/** Returns 0.1 for the `float` 0.10000000149. */
function shortestFloat(value: number): string {
  const rounded = [6, 7, 8, 9].map((digits) => Number(value.toPrecision(digits)))
  return String(rounded.find((one) => Math.fround(one) === value) ?? value)
}
