/** What the stores of a system have committed, row by row. It has the values of rows, so it stays in memory. */
import type { DataChanges } from './changes'

/** By column: the value as the server prints it; null = NULL. */
export type Row = Readonly<Record<string, string | null>>

/**
 * A committed change of one row. In Redis, the table is a pattern of keys, and a row is a string or one entry of a
 * collection. Its only column is `value`, `score`, or the pattern of a hash's field.
 */
export interface Write {
  table: string
  /** the same for each write to this row; null = the table has no key */
  key: string | null
  /** Writes to one store with the same number were committed together; absent = the store doesn't say. */
  transaction?: number
  /** null = the row is new */
  before: Row | null
  /** null = the row was removed */
  after: Row | null
  /** its key has a time to live */
  expires?: true
}

/**
 * What has happened in the stores between two readings. `tables` has only what was counted by comparing snapshots, so no
 * change is both there and in `writes`.
 */
export interface Committed extends DataChanges {
  /** By each store that reports what it commits: its writes in order, which may be none. */
  writes: Readonly<Record<string, readonly Write[]>>
  /** all stores that the lab has tried to read */
  stores: string[]
}
