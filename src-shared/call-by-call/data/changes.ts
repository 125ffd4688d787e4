/** Compares two snapshots: the rows that each table has gained, lost and changed, and what could not be seen. */
import type { Text } from '../../languages/text'
import type { RowHash, Snapshot, StoreSnapshot, TableSnapshot } from './snapshot'

export interface DataChanges {
  /** only those with a change, ordered by store and table */
  tables: TableChange[]
  unseen: UnseenData[]
}

/** Of a table that was only counted, `gained` or `lost` is the difference of the counts. */
export interface TableChange {
  store: string
  table: string
  gained: number
  lost: number
  /** rows that have the same primary key as before, and other values */
  changed: number
  /** Redis: each key of this pattern has a time to live, as in a cache */
  expires?: true
  /** how the values have changed, also in new rows after their insert; absent = only the counts are known */
  cells?: CellChange[]
}

/** A number, `true` or `false` as a text, `SOME_TIME`, the hash of any other value, or null. */
export type CellValue = number | string | null

/** A column that is empty until something happens, such as `paid_at`, gets another time in each try. */
export const SOME_TIME = 'time'

/** How one column of one row has changed, or one place in the answer of a reading request. */
export interface CellChange {
  /** A member of JSON follows a dot, and `[]` stands for the length of a list or of a text that grows. */
  column: string
  /** a hash of its key */
  row: string
  /**
   * A `shifted` number has a secret offset, so only its steps are true. A `date` has moved by whole hours, and is given in
   * days. Of any other `time`, no value is kept.
   */
  sort: 'number' | 'shifted' | 'date' | 'text' | 'time'
  from: CellValue
  to: CellValue
  /** the writes that have changed it */
  writes: number
  /** of a number or a date: those that have raised it, less those that have lowered it */
  steps?: number
  /** the new value is one that the request has sent */
  isCopy?: true
  /** its first write has moved it by a number that the request has sent */
  isSentStep?: true
  /** Not each write was seen, so one may stand for several. */
  isMerged?: true
}

/** Data of which a comparison can't say that it is unchanged. */
export interface UnseenData {
  store: string
  /** null = all of the store */
  table: string | null
  /** `updates`: new rows are seen, but not each change of the others. `all`: nothing is known */
  extent: 'updates' | 'all'
  why: Text
}

type Readable = Exclude<TableSnapshot, { kind: 'unread' }>
type Counts = Pick<TableChange, 'gained' | 'lost' | 'changed'>

const EMPTY: Readable = { kind: 'hashed', rows: [] }
const NO_TABLES: StoreSnapshot = { kind: 'read', tables: {} }

export function changesBetween(before: Snapshot, after: Snapshot): DataChanges {
  const changes: DataChanges = { tables: [], unseen: [] }
  for (const [store, earlier, later] of paired(before, after, NO_TABLES)) {
    if (later.kind === 'unread') changes.unseen.push({ store, table: null, extent: 'all', why: later.why })
    else if (earlier.kind === 'unread') changes.unseen.push({ store, table: null, extent: 'all', why: earlier.why })
    else
      for (const [table, old, now] of paired(earlier.tables, later.tables, EMPTY))
        addTable(changes, store, table, withoutExpired(old, now, later.atMs ?? 0), now)
  }
  return changes
}

/** A row that has gone because its time to live has ended was not removed by a request. */
function withoutExpired(earlier: TableSnapshot, later: TableSnapshot, nowMs: number): TableSnapshot {
  const isDue = ([, , expiresMs = Infinity]: RowHash): boolean => expiresMs <= nowMs
  if (earlier.kind !== 'hashed' || later.kind !== 'hashed' || !earlier.rows.some(isDue)) return earlier
  const kept = new Set(later.rows.map(([identity]) => identity))
  return { ...earlier, rows: earlier.rows.filter((row) => !isDue(row) || kept.has(row[0])) }
}

function addTable(changes: DataChanges, store: string, table: string, earlier: TableSnapshot, later: TableSnapshot) {
  if (later.kind === 'unread') return void changes.unseen.push({ store, table, extent: 'all', why: later.why })
  if (earlier.kind === 'unread') return void changes.unseen.push({ store, table, extent: 'all', why: earlier.why })
  const why = later.why ?? earlier.why
  // The newest rows of a table can only be compared with those from the same key on.
  const isComparable = firstKeyOf(earlier) === firstKeyOf(later)
  if (why !== undefined) changes.unseen.push({ store, table, extent: isComparable ? 'updates' : 'all', why })
  if (!isComparable) return
  const counts =
    earlier.kind === 'hashed' && later.kind === 'hashed'
      ? rowChanges(earlier.rows, later.rows)
      : countChanges(countOf(later) - countOf(earlier))
  if (counts.gained + counts.lost + counts.changed === 0) return
  const expires = [earlier, later].every((one) => one === EMPTY || one.expires)
  changes.tables.push({ store, table, ...counts, ...(expires && { expires }) })
}

const firstKeyOf = (table: Readable): string | undefined => (table.kind === 'hashed' ? table.from : undefined)

const countOf = (table: Readable): number => (table.kind === 'hashed' ? table.rows.length : table.count)

const countChanges = (growth: number): Counts => ({
  gained: Math.max(growth, 0),
  lost: Math.max(-growth, 0),
  changed: 0,
})

/** A row that has gone and a row that has come are one changed row if they have the same identity. */
function rowChanges(earlier: readonly RowHash[], later: readonly RowHash[]): Counts {
  const counts = { gained: 0, lost: 0, changed: 0 }
  if (earlier === later) return counts
  const growth = new Map<string, Map<string, number>>()
  const add = ([identity, content]: RowHash, step: number): void => {
    const contents = growth.get(identity) ?? new Map<string, number>()
    growth.set(identity, contents.set(content, (contents.get(content) ?? 0) + step))
  }
  for (const row of earlier) add(row, -1)
  for (const row of later) add(row, 1)
  for (const contents of growth.values()) {
    let [come, gone] = [0, 0]
    for (const step of contents.values())
      if (step > 0) come += step
      else gone -= step
    const changed = Math.min(come, gone)
    counts.gained += come - changed
    counts.lost += gone - changed
    counts.changed += changed
  }
  return counts
}

/** Returns the names of both records in order, each with its two entries. */
function paired<T>(a: Readonly<Record<string, T>>, b: Readonly<Record<string, T>>, absent: T): [string, T, T][] {
  const entry = (record: Readonly<Record<string, T>>, name: string): T =>
    Object.hasOwn(record, name) ? record[name]! : absent
  const names = new Set([...Object.keys(a), ...Object.keys(b)])
  return [...names].sort().map((name) => [name, entry(a, name), entry(b, name)])
}
