/** What each kind of store implements. `store.ts` adds the time limit, and connects again after a failure. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Tables } from '@shared/call-by-call/data/snapshot'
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
  /** Whether an error of `connect` means that another account may work. */
  isRefusal(error: unknown): boolean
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
