/** What each kind of store implements. `store.ts` adds the time limit, and connects again after a failure. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { TableChange, UnseenData } from '@shared/call-by-call/data/changes'
import type { Tables } from '@shared/call-by-call/data/snapshot'
import type { Write } from '@shared/call-by-call/data/writes'
import type { Table } from '../../cluster/data'

/** The server ends a statement after this time. */
export const STATEMENT_WITHIN_MS = 5_000

/** SQLSTATE of errors in the statement itself, such as an unknown column, and of its limits. They quote no values. */
const OF_STATEMENT = /^(?:08|0A|21|25|3D|3F|42|5|70)/
/** SQLSTATE of errors that a stored function raises, with any text */
const OF_FUNCTION = /^(?:P0|45)/

/** There is one for each store, for the whole run. It loads its driver when it first connects. */
export interface Reader {
  /** @param signal ends all connections of the session, also those that are still being opened */
  connect(port: number, login: StoreLogin, signal: AbortSignal): Promise<StoreSession>
  /**
   * Begins to follow what the server commits from now on, with connections of its own. After a failure it is called
   * again. Resolves with null if this server can't be followed, and snapshots are then compared for the rest of the run.
   */
  follow?(port: number, login: StoreLogin, signal: AbortSignal): Promise<Feed | null>
  /** Whether an error of `connect` or `follow` means that another account may work. */
  isRefusal(error: unknown): boolean
}

/** It gets one call at a time, and none after it has thrown. `store.ts` then reports the gap. */
export interface Feed {
  /** Returns all that was committed before this call, and that no earlier call has returned. */
  next(): Promise<Commits>
}

/** One store's share of `Committed`. No change is both in `writes` and in `tables`. */
export interface Commits {
  writes: Write[]
  /** changes of which only the numbers are known */
  tables: Omit<TableChange, 'store'>[]
  unseen: Omit<UnseenData, 'store'>[]
}

/** It gets one call at a time, and none after it has thrown. */
export interface StoreSession {
  tables(): Promise<Tables>
  query(statement: string, valueOf: ValueOf): Promise<Table>
}

/** Returns the value of a placeholder in a statement; null = NULL. */
export type ValueOf = (name: string) => string | null

export type Rows = Table['rows']

/** An empty text stands for none. */
export interface StoreLogin {
  user: string
  password: string
  /** where the statements of checks run. Its tables are named without it */
  database: string
}

/** The server works, but can't give what was asked. */
export class Unreadable extends Error {
  constructor(readonly text: Message) {
    super(text.english)
  }
}

/** Returns the error of a check's SQL without the values of rows, which must not be stored. */
export function failedStatement(text: string, sqlState: string): Unreadable {
  if (OF_STATEMENT.test(sqlState)) return new Unreadable(message.stores.query.failed(text))
  const reason = OF_FUNCTION.test(sqlState) ? `SQLSTATE ${sqlState}` : text.replace(/["'«»„“].*["'«»“”]/s, '"…"')
  return new Unreadable(message.stores.query.failed(reason))
}
