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

/** A driver sends each command on any connection of its pool, so these belong to no connection. */
const [transactions, tailingCursors] = [new Map<string, number>(), new Map<bigint, true>()]
const REMEMBERED_MAX = 20_000

/** Returns the number of a transaction. It is kept after the commit, which may be sent again. */
export const transactionOf = (key: string): number =>
  remember(transactions, key, transactions.get(key) ?? nextTransaction())

export const addTailing = (cursor: bigint): void => void remember(tailingCursors, cursor, true)
export const isTailing = (cursor: bigint): boolean =>
  tailingCursors.has(cursor) && remember(tailingCursors, cursor, true)

/** Forgets the key that has been unused for longest, if there are too many. */
function remember<K, V>(map: Map<K, V>, key: K, value: V): V {
  map.delete(key)
  map.set(key, value)
  if (map.size > REMEMBERED_MAX) map.delete(map.keys().next().value!)
  return value
}
