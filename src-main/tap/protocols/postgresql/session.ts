/** What the two directions of one PostgreSQL connection know together. */
import type { Request } from '../protocol'
import type { Statement } from '../sql/statement'
import type { Dialect } from '../sql/tokens'
import { Transactions } from '../transactions'

export type PostgresRequest = Request | Statement

/** Something that the caller has sent, and that the server will answer. */
export interface Step {
  /** A `sync` is no call. It is answered with ReadyForQuery, which also ends the answer to a `query` or a `login`. */
  type: 'login' | 'query' | 'execute' | 'sync'
  /** the caller has ended the data of a COPY after this step */
  endsCopy?: true
  /** the tap has put a ROLLBACK before it, whose answer has a ReadyForQuery of its own */
  followsRollback?: true
}

export class Session {
  /** oldest first */
  readonly steps: Step[] = []
  readonly transactions = new Transactions()
  readonly dialect: Dialect = { name: 'postgresql', hasBackslashEscapes: false }
  /** the text of the Query that is being reported; it is there only within `requestBegan` */
  text: Buffer | undefined
  /** the caller has asked for TLS or GSSAPI, and the server answers with a single byte */
  isNegotiating = false
  isEncrypted = false
  /** the server reads the data of a COPY, and ignores every Sync until its end */
  isCopying = false
  /** after an error, the server ignores all up to the next Sync */
  isSkipping = false
  /** as in the last ReadyForQuery: idle, in a transaction, or in one that has failed */
  transaction: 'I' | 'T' | 'E' = 'I'
}
