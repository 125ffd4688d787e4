/**
 * What the databases of a system hold at one moment, as counts and hashes. A snapshot stays in memory.
 * Records keep what has changed between two of them (`changes.ts`).
 */
import type { Text } from '../../languages/text'

/** By the name of the service that is the store. */
export type Snapshot = Readonly<Record<string, StoreSnapshot>>

/** `atMs` is the end of the reading, on the engine's monotonic clock. A store whose rows never expire may lack it. */
export type StoreSnapshot = { kind: 'read'; tables: Tables; atMs?: number } | Unread

/** By the name of a table, or for Redis by a pattern of keys, such as `order:*`. An absent table has no rows. */
export type Tables = Readonly<Record<string, TableSnapshot>>

export type TableSnapshot =
  | {
      kind: 'hashed'
      rows: readonly RowHash[]
      /** present if these are only the newest rows of a large table: the first key, which stays in memory */
      from?: string
      /** present with `from`: why the other rows were left out */
      why?: Text
      /** Redis: each key of this pattern has a time to live */
      expires?: true
    }
  /** too large for hashes, so updates are not seen */
  | { kind: 'counted'; count: number; why: Text; expires?: true }
  | Unread

export interface Unread {
  kind: 'unread'
  why: Text
}

/**
 * Hashes of what identifies a row, and of all that it holds. Rows without a primary key share one identity.
 * `expiresMs` is the earliest time at which the server removes the row by itself, on the clock of `atMs`.
 */
export type RowHash = readonly [identity: string, content: string, expiresMs?: number]
