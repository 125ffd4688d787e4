/** What the record of a call says about the service that was called. */
import { meantStatus } from '../../protocols/rpc/errors'
import type { CallAnswer, LinkCall } from './calls'

const anyOf = (codes: readonly number[]): RegExp => new RegExp(`^(?:${codes.join('|')})$`)

/**
 * The errors with which a database says that it could not do its work. Others, such as a duplicate key, a wrong
 * password or the refusal of `HELLO` by an old Redis, are its answer.
 */
const FAILURES: Record<NonNullable<LinkCall['protocol']>, RegExp> = {
  // the classes of connections, rollbacks, resources, operators, the system and internal errors; read-only; a lock
  postgresql: /^(?:08|40|53|57|58|XX)|^(?:25006|55P03)$/,
  mysql: anyOf([
    ...[1021, 1030, 1037, 1038, 1041, 1114, 1180], // disk, memory, the storage engine
    ...[1040, 1129, 1135, 1203, 1226, 1461, 1637], // limits of connections, statements and transactions
    ...[1047, 1053, 1927, 3169], // a Galera node that isn't ready, a shutdown, a killed connection
    ...[1020, 1205, 1206, 1213, 1613, 1614, 3101, 3572], // locks and conflicts
    ...[1290, 1792, 1836], // read-only
    ...[1317, 1969, 3024], // interrupted, or timed out in MariaDB or MySQL
  ]),
  redis: /^(?:READONLY|OOM|MISCONF|LOADING|BUSY|MASTERDOWN|CLUSTERDOWN|TRYAGAIN|NOREPLICAS|MAXCLIENTS)$/,
}

/** Whether the answer says that the called service could not do its work. Others, such as 404, are its answer. */
export function isErrorAnswer(call: Omit<LinkCall, 'atNs'>): boolean {
  const { protocol, error, ending } = call
  const status = meantStatus(call)
  if (protocol === undefined) return status >= 500 || status === 429
  return error !== undefined && (ending === 'injected' || FAILURES[protocol].test(error))
}

/**
 * Returns what the called service has answered, whether or not the caller got it. Null = no answer was seen, so a call
 * that has arrived may or may not have acted.
 */
export function serviceAnswerOf(call: Pick<LinkCall, 'ending' | 'lostAnswer' | keyof CallAnswer>): CallAnswer | null {
  // The head of an HTTP answer has its status, but a statement can still fail after its first rows.
  const isSeen = call.ending === 'answered' || (call.ending !== 'injected' && (call.status ?? call.error) !== undefined)
  return call.lostAnswer ?? (isSeen ? call : null)
}

const BLOCKING = /^(?:BLPOP|BRPOP|BRPOPLPUSH|BLMOVE|BLMPOP|BZPOPMIN|BZPOPMAX|BZMPOP|XREAD|XREADGROUP)\b/

/** Whether a call is a Redis command that waits for work, so that its duration says nothing about the server. */
export const isBlocking = ({ protocol, request = '' }: Pick<LinkCall, 'protocol' | 'request'>): boolean =>
  protocol === 'redis' && BLOCKING.test(request)

/** With this command, a client of Redis closes its connection. Other protocols do that without a call. */
export const GOODBYE = 'QUIT'
