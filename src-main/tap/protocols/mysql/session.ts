/** What the two directions of one MySQL connection know together. */
import type { Request } from '../protocol'
import type { Statement } from '../sql/statement'
import type { Dialect } from '../sql/tokens'
import { Transactions } from '../transactions'

export type MysqlRequest = Request | Statement

/** The capabilities that change the form of packets. One applies if both sides have it. */
export const CAN = {
  /** MariaDB clears this bit, and then sends four more bytes of capabilities */
  mysql: 1,
  compress: (1 << 5) | (1 << 26),
  protocol41: 1 << 9,
  tls: 1 << 11,
  omitEof: 1 << 24,
  omitColumns: 1 << 25,
  queryAttributes: 1 << 27,
}
/** among MariaDB's own: it omits the columns of a prepared statement if they have not changed */
export const CAN_CACHE_COLUMNS = 1 << 4

export const COMMAND = {
  quit: 0x01,
  initDb: 0x02,
  query: 0x03,
  fieldList: 0x04,
  processInfo: 0x0a,
  ping: 0x0e,
  changeUser: 0x11,
  binlogDump: 0x12,
  prepare: 0x16,
  execute: 0x17,
  sendLongData: 0x18,
  close: 0x19,
  reset: 0x1a,
  fetch: 0x1c,
  binlogDumpGtid: 0x1e,
  resetConnection: 0x1f,
  /** MariaDB only */
  bulkExecute: 0xfa,
}

export interface Prepared {
  statement: Statement
  /** 0 until the server has answered */
  parameterCount: number
  /** the caller has sent a value ahead of the next execution */
  hasLongData: boolean
  /** the types of its parameters, which the server lacks because a fault has taken the execution that had them */
  owedTypes: Buffer | null
}

/** A command that the server will answer. */
export interface Step {
  /** the form of the reply. `rows` have no columns before them, `packet` is any single one, and a `stream` never ends */
  reply: 'login' | 'results' | 'rows' | 'prepared' | 'packet' | 'stream'
  isCall: boolean
  prepared?: Prepared
  /** the tap has put another command before it, whose reply is a part of this one */
  followsReset?: boolean
}

export class Session {
  /** oldest first */
  readonly steps: Step[] = []
  readonly transactions = new Transactions()
  /** by the server's id */
  readonly prepared = new Map<number, Prepared>()
  readonly dialect: Dialect = { name: 'mysql', hasBackslashEscapes: true }
  /** `login` lasts while the two sides exchange credentials. `file`: the caller sends one for LOAD DATA LOCAL */
  phase: 'greeting' | 'handshake' | 'login' | 'commands' | 'file' | 'encrypted' | 'compressed' = 'greeting'
  /** first those of the server, then those of both */
  capabilities = 0
  mariaCapabilities = 0
  isInTransaction = false
  /** false = each statement opens a transaction, without a `BEGIN` */
  isAutocommit = true
  hasOwedTypes = false

  can(capability: number): boolean {
    return (this.capabilities & capability) !== 0
  }

  /** The state of both readers once the connection can't be read; null = it can. */
  get unreadState(): 'encrypted' | 'broken' | null {
    return this.phase === 'encrypted' ? 'encrypted' : this.phase === 'compressed' ? 'broken' : null
  }
}
