/** What the two directions of a connection to MongoDB share, and what its connections share. */
import type { Request } from '../protocol'
import { nextTransaction } from '../transactions'
import type { Command } from './commands'

export interface MongodbRequest extends Request, Command {
  /** of its message */
  id: number
  /** `legacy-command` is a query on `$cmd`. The answer to `legacy` has the documents themselves */
  form: 'command' | 'legacy-command' | 'legacy'
  isHandshake?: boolean
  /** the server sends all batches of this legacy query unasked */
  isExhaust?: boolean
  /** that it continues */
  cursor?: bigint | undefined
  /** `retryable`: a write that the server does only once; absent = it has no transaction number */
  numberedAs?: 'retryable' | 'transaction'
}

export interface Session {
  /** the BSON of the server's `topologyVersion`, from the handshake */
  topologyVersion?: Buffer | undefined
  /** the last message of the caller was a driver's own `hello` */
  isMonitoring: boolean
}

const RECENT_KEYS = 10_000

/** Remembers at least the keys that were set most recently, and at most twice as many. */
class Recent<K, V> {
  private newer = new Map<K, V>()
  private older = new Map<K, V>()

  get(key: K): V | undefined {
    return this.newer.get(key) ?? this.older.get(key)
  }

  set(key: K, value: V): V {
    if (this.newer.size === RECENT_KEYS) [this.older, this.newer] = [this.newer, new Map()]
    this.newer.set(key, value)
    return value
  }
}

/** A driver sends each command on any connection of its pool, so these belong to no connection. */
const [transactions, tailingCursors] = [new Recent<string, number>(), new Recent<bigint, true>()]

/** Returns the number of a transaction. It is kept after the commit, which may be sent again. */
export const transactionOf = (key: string): number => transactions.set(key, transactions.get(key) ?? nextTransaction())

export const addTailing = (cursor: bigint): true => tailingCursors.set(cursor, true)
/** A cursor that is still in use is not forgotten. */
export const isTailing = (cursor: bigint): boolean => tailingCursors.get(cursor) === true && addTailing(cursor)
