/** Names a command of Redis by its verb and the pattern of its first key: `SET order:17 …` becomes `SET order:*`. */
import { keyPattern } from '@shared/call-by-call/data/key-pattern'
import type { CallKind } from '@shared/protocols/protocols'

export interface Command {
  /** in capitals, with the subcommand if it has one: `GET`, `CLIENT REPLY` */
  verb: string
  name: string
  /** `control` works only on the connection or the server. A `message` is sent on, and is not stored */
  access: 'read' | 'write' | 'message' | 'control'
}

const wordsOf = (list: string): Set<string> => new Set(list.split(/\s+/))

const READS = wordsOf(
  `BITCOUNT BITFIELD_RO BITPOS DBSIZE DUMP EVALSHA_RO EVAL_RO EXISTS EXPIRETIME FCALL_RO GEODIST GEOHASH GEOPOS
  GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH GET GETBIT GETRANGE HEXISTS HGET HGETALL HKEYS HLEN HMGET HPTTL HRANDFIELD
  HSCAN HSTRLEN HTTL HVALS JSON.GET JSON.MGET JSON.TYPE KEYS LCS LINDEX LLEN LPOS LRANGE MGET OBJECT PEXPIRETIME PFCOUNT
  PING PTTL RANDOMKEY SCAN SCARD SDIFF SINTER SINTERCARD SISMEMBER SMEMBERS SMISMEMBER SORT_RO SRANDMEMBER SSCAN STRLEN
  SUBSTR SUNION TOUCH TTL TYPE XINFO XLEN XPENDING XRANGE XREAD XREVRANGE ZCARD ZCOUNT ZDIFF ZINTER ZINTERCARD ZLEXCOUNT
  ZMSCORE ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANK ZREVRANGE ZREVRANGEBYLEX ZREVRANGEBYSCORE ZREVRANK ZSCAN
  ZSCORE ZUNION`,
)
/** What a script does can't be seen, so it counts as a write. */
const WRITES = wordsOf(
  `APPEND BITFIELD BITOP BLMOVE BLMPOP BLPOP BRPOP BRPOPLPUSH BZMPOP BZPOPMAX BZPOPMIN COPY DECR DECRBY DEL EVAL EVALSHA
  EXPIRE EXPIREAT FCALL FLUSHALL FLUSHDB GEOADD GEORADIUS GEORADIUSBYMEMBER GEOSEARCHSTORE GETDEL GETEX GETSET HDEL
  HEXPIRE HGETDEL HGETEX HINCRBY HINCRBYFLOAT HMSET HPERSIST HPEXPIRE HSET HSETEX HSETNX INCR INCRBY INCRBYFLOAT JSON.DEL
  JSON.MERGE JSON.SET LINSERT LMOVE LMPOP LPOP LPUSH LPUSHX LREM LSET LTRIM MOVE MSET MSETNX PERSIST PEXPIRE PEXPIREAT
  PFADD PFMERGE PSETEX RENAME RENAMENX RESTORE RPOP RPOPLPUSH RPUSH RPUSHX SADD SDIFFSTORE SET SETBIT SETEX SETNX SETRANGE
  SINTERSTORE SMOVE SORT SPOP SREM SUNIONSTORE UNLINK XACK XADD XAUTOCLAIM XCLAIM XDEL XGROUP XREADGROUP XSETID XTRIM ZADD
  ZDIFFSTORE ZINCRBY ZINTERSTORE ZMPOP ZPOPMAX ZPOPMIN ZRANGESTORE ZREM ZREMRANGEBYLEX ZREMRANGEBYRANK ZREMRANGEBYSCORE
  ZUNIONSTORE`,
)
/** These wait for work. */
const DELIVERIES = wordsOf('BLPOP BRPOP BRPOPLPUSH BLMOVE BLMPOP BZPOPMIN BZPOPMAX BZMPOP XREAD XREADGROUP')
const MESSAGES = wordsOf('PUBLISH SPUBLISH')
export const SUBSCRIPTIONS = wordsOf('SUBSCRIBE PSUBSCRIBE SSUBSCRIBE UNSUBSCRIBE PUNSUBSCRIBE SUNSUBSCRIBE')
const CONTROLS = wordsOf(
  `ACL ASKING AUTH BGREWRITEAOF BGSAVE CLIENT CLUSTER COMMAND CONFIG DEBUG DISCARD ECHO EXEC FAILOVER FUNCTION HELLO INFO
  LASTSAVE LATENCY MEMORY MODULE MONITOR MULTI PSYNC PUBSUB QUIT READONLY READWRITE REPLCONF REPLICAOF RESET ROLE SAVE
  SCRIPT SELECT SENTINEL SHUTDOWN SLAVEOF SLOWLOG SYNC TIME UNWATCH WAIT WAITAOF WATCH`,
)
const WITH_SUBCOMMAND = wordsOf(
  'ACL CLIENT CLUSTER COMMAND CONFIG FUNCTION LATENCY MEMORY MODULE OBJECT PUBSUB SCRIPT SENTINEL SLOWLOG XGROUP XINFO',
)
/** These answer with 0 if they have found or changed nothing. `HSET` and `ZADD` also do so after an update. */
export const COUNTING = wordsOf(
  `DEL EXISTS EXPIRE EXPIREAT HDEL HEXISTS HLEN HSETNX LLEN LPUSHX LREM MSETNX PERSIST PEXPIRE PEXPIREAT RENAMENX RPUSHX
  SADD SCARD SETNX SISMEMBER SMOVE SREM UNLINK XACK XDEL XLEN XTRIM ZCARD ZCOUNT ZREM ZREMRANGEBYLEX ZREMRANGEBYRANK
  ZREMRANGEBYSCORE`,
)

const SCRIPTS = wordsOf('EVAL EVAL_RO EVALSHA EVALSHA_RO FCALL FCALL_RO')
const WITHOUT_KEY = wordsOf('DBSIZE FLUSHALL FLUSHDB KEYS PING RANDOMKEY SCAN')
/** the position of the first key, where it is not 1 */
const KEY_AT = new Map([
  ...[...wordsOf('BITOP LMPOP OBJECT SINTERCARD XGROUP XINFO ZDIFF ZINTER ZINTERCARD ZMPOP ZUNION')].map(
    (verb) => [verb, 2] as const,
  ),
  ...['BLMPOP', 'BZMPOP', ...SCRIPTS].map((verb) => [verb, 3] as const),
])
/** `XREADGROUP GROUP g c COUNT 1 BLOCK 0 CLAIM 5 NOACK STREAMS key` has the latest key. */
export const WORDS_MAX = 13
/** also the command of a module, such as `FT.SEARCH` */
const VERB = /^[A-Z]{2,20}(?:[._-][A-Z]{2,20}){0,4}$/

export const isKnown = (verb: string): boolean => accessOf(verb) !== null

/**
 * Returns a command; null = its name needs more words.
 *
 * @param words its first words
 * @param isAll no more of them will be read
 */
export function commandOf(words: readonly string[], isAll: boolean): Command | null {
  const first = words[0]?.toUpperCase() ?? ''
  const access = accessOf(first)
  // Any argument of an unknown command may be a value.
  if (access === null) return { verb: '', name: VERB.test(first) ? first : '?', access: 'write' }
  const keyAt = keyPositionOf(first, access, words)
  const hasSubcommand = WITH_SUBCOMMAND.has(first)
  const lastNeeded = first === 'CLIENT' ? 2 : Math.max(keyAt, Number(hasSubcommand))
  if (!isAll && words.length <= lastNeeded) return null

  const second = hasSubcommand ? (words[1]?.toUpperCase() ?? '') : ''
  const verb = VERB.test(second) ? `${first} ${second}` : first
  const key = keyAt === 0 || (SCRIPTS.has(first) && !(Number(words[2]) > 0)) ? undefined : words[keyAt]
  // Libraries run all their scripts on the same keys, so only the digest tells a poll from a new job.
  const digest = first.startsWith('EVALSHA') && /^[\da-f]{40}$/i.test(words[1] ?? '') ? words[1]!.slice(0, 6) : ''
  const name = [verb, key && keyPattern(key), digest && `#${digest.toLowerCase()}`].filter(Boolean).join(' ')
  return { verb, name, access }
}

/** Returns the kind of a command that neither begins nor ends a transaction. */
export function callKindOf({ verb, access }: Command): CallKind {
  if (DELIVERIES.has(verb)) return 'delivery'
  if (access === 'control' || verb === 'PING') return 'housekeeping'
  return access === 'read' ? 'read' : 'write'
}

function accessOf(verb: string): Command['access'] | null {
  if (READS.has(verb)) return 'read'
  if (WRITES.has(verb)) return 'write'
  if (MESSAGES.has(verb)) return 'message'
  return CONTROLS.has(verb) || SUBSCRIPTIONS.has(verb) ? 'control' : null
}

/** Returns the position of the first key or channel; 0 = the command has none. */
function keyPositionOf(verb: string, access: Command['access'], words: readonly string[]): number {
  if (verb === 'XREAD' || verb === 'XREADGROUP') {
    const optionsAt = verb === 'XREAD' ? 1 : 4
    return words.findIndex((word, at) => at >= optionsAt && word.toUpperCase() === 'STREAMS') + 1 || WORDS_MAX
  }
  if (access === 'control') return Number(verb === 'WATCH' || SUBSCRIPTIONS.has(verb))
  return WITHOUT_KEY.has(verb) ? 0 : (KEY_AT.get(verb) ?? 1)
}
