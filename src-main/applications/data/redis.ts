/** Reads Redis and Valkey. The keys of one pattern are a table, and each member of a list, set, hash or stream is a row. */
import type { Redis } from 'ioredis'
import { split } from 'shlex'
import { messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import { keyPattern } from '@shared/call-by-call/data/key-pattern'
import type { RowHash, Tables, TableSnapshot } from '@shared/call-by-call/data/snapshot'
import { PLACEHOLDER } from '@shared/descriptions/texts/names'
import { ANSWER_ROWS_MAX, type Table } from '../../cluster/data'
import { type Feed, type StoreLogin, type Reader, type StoreSession, Unreadable, type ValueOf } from './reader'
import { followRedis, keysByDatabase } from './redis-feed'
import { ROUNDING_MS } from './redis-keys'

const say = message.stores

const KEYS_MAX = 20_000
const PATTERNS_MAX = 200
/** Larger keys are counted. The server does nothing else while it hashes, so all keys together have a bound too. */
const HASHED = { members: 10_000, bytes: 1e6, membersOfAll: 50_000 }
const HASH_CHARS = 16

/**
 * Returns four values for each key of a database: its name, its time to live in ms or -1, the number of its members, and their
 * hashes as one text, or false if it has too many. A script sees one moment, and its values stay in the server.
 */
const READ = `
redis.call('SELECT', ARGV[1])
local COUNT = { list = 'LLEN', set = 'SCARD', zset = 'ZCARD', hash = 'HLEN', stream = 'XLEN' }
local function hash(text) return string.sub(redis.sha1hex(text), 1, ${HASH_CHARS}) end
local found, left = {}, ${HASHED.membersOfAll}
for _, key in ipairs(redis.call('KEYS', '*')) do
  local kind, rows = redis.call('TYPE', key).ok, {}
  local count = COUNT[kind] and redis.call(COUNT[kind], key) or 1
  local function add(member, value) rows[#rows + 1] = hash(#key .. ' ' .. key .. member) .. hash(value) end
  local isLarge = count > ${HASHED.members} or (count > 100 and count > left)
    or (kind == 'string' and redis.call('STRLEN', key) > ${HASHED.bytes})
  if isLarge then
  elseif kind == 'string' then add('', redis.call('GET', key))
  elseif kind == 'list' then for _, member in ipairs(redis.call('LRANGE', key, 0, -1)) do add(member, '') end
  elseif kind == 'set' then for _, member in ipairs(redis.call('SMEMBERS', key)) do add(member, '') end
  elseif kind == 'stream' then
    for _, entry in ipairs(redis.call('XRANGE', key, '-', '+')) do add(entry[1], '') end
  elseif COUNT[kind] then
    local all = kind == 'hash' and redis.call('HGETALL', key) or redis.call('ZRANGE', key, 0, -1, 'WITHSCORES')
    for at = 1, #all, 2 do add(all[at], all[at + 1]) end
  else add('', redis.call('DUMP', key) or '') end
  left = left - #rows
  found[#found + 1] = { key, redis.call('PTTL', key), count, not isLarge and table.concat(rows) }
end
return found`

type Key = [name: string, ttlMs: number, count: number, hashes: string | null]

/** If these lines of INFO are the same as before, so is the data. */
const VERSION =
  /^(?:rdb_changes_since_last_save|rdb_last_save_time|rdb_saves|expired_\w*keys|evicted_keys):\d+|^db\d+:keys=\d+/gm

export class RedisReader implements Reader {
  /** Those that have been seen keep their names, so that snapshots can be compared. Further ones are `*`. */
  private readonly patterns = new Set<string>()

  async connect(port: number, login: StoreLogin, signal: AbortSignal): Promise<StoreSession> {
    const client = await logIn(port, login, signal)
    let last: { version: string; tables: Tables } | null = null
    return {
      tables: async () => {
        const info = await client.info()
        if (/^role:slave/m.test(info)) throw new Unreadable(say.store.replica)
        const version = info.match(VERSION)?.join() ?? ''
        if (last?.version !== version || !version.includes('rdb_changes'))
          last = { version, tables: await this.read(client, info) }
        return last.tables
      },
      query: (statement, valueOf) => query(client, statement, valueOf),
    }
  }

  async follow(port: number, login: StoreLogin, signal: AbortSignal): Promise<Feed | null> {
    const [client, listener] = [await logIn(port, login, signal), await logIn(port, login, signal)]
    return followRedis(client, listener, (key, database) => this.tableNameOf(key, database))
  }

  isRefusal(error: unknown): boolean {
    return /^(?:NOAUTH|WRONGPASS|ERR (?:invalid password|.*AUTH))/.test(messageOf(error))
  }

  private async read(client: Redis, info: string): Promise<Tables> {
    const databases = keysByDatabase(info)
    if ([...databases.values()].reduce((sum, keys) => sum + keys, 0) > KEYS_MAX)
      throw new Unreadable(say.store.manyKeys(KEYS_MAX))
    const tables = new Map<string, TableSnapshot>()
    for (const database of databases.keys()) {
      const askedMs = performance.now()
      const keys = (await client.eval(READ, 0, database)) as Key[]
      for (const [name, some] of Map.groupBy(keys, ([key]) => this.tableNameOf(key, database)))
        tables.set(name, tableOf(some, askedMs))
    }
    return Object.fromEntries(tables)
  }

  private tableNameOf(key: string, database: number): string {
    const pattern = keyPattern(key)
    if (this.patterns.size < PATTERNS_MAX) this.patterns.add(pattern)
    const name = this.patterns.has(pattern) ? pattern : '*'
    return database === 0 ? name : `${name} (db ${database})`
  }
}

async function logIn(port: number, { user, password, database }: StoreLogin, signal: AbortSignal): Promise<Redis> {
  const { Redis } = await import('ioredis')
  signal.throwIfAborted()
  const client = new Redis({
    host: '127.0.0.1',
    port,
    protocol: 2,
    lazyConnect: true,
    enableReadyCheck: false,
    enableOfflineQueue: false,
    disableClientInfo: true,
    retryStrategy: () => null,
  })
  let failure: unknown
  client.on('error', (error) => (failure = error))
  signal.addEventListener('abort', () => client.disconnect())
  await client.connect().catch((error) => Promise.reject(failure ?? error))
  if (password !== '') await client.call('AUTH', ...(user === '' ? [] : [user]), password)
  await client.call('SELECT', database || '0')
  // Reading must not change which keys are evicted. Servers before 7.2 lack the command.
  await client.call('CLIENT', 'NO-TOUCH', 'ON').catch(() => undefined)
  return client
}

function tableOf(keys: readonly Key[], askedMs: number): TableSnapshot {
  const expiry = keys.every(([, ttlMs]) => ttlMs >= 0) && { expires: true as const }
  if (keys.some(([, , , hashes]) => hashes === null))
    return { kind: 'counted', count: keys.reduce((sum, key) => sum + key[2], 0), why: say.table.counted, ...expiry }
  const rows: RowHash[] = []
  for (const [, ttlMs, , hashes] of keys) {
    const hashAt = (at: number): string => hashes!.slice(at * HASH_CHARS, (at + 1) * HASH_CHARS)
    for (let at = 0; at * HASH_CHARS < hashes!.length; at += 2)
      rows.push(ttlMs < 0 ? [hashAt(at), hashAt(at + 1)] : [hashAt(at), hashAt(at + 1), askedMs + ttlMs - ROUNDING_MS])
  }
  return { kind: 'hashed', rows, ...expiry }
}

/** The words are separated before they are filled in, so a value never adds one. The server says which commands only read. */
async function query(client: Redis, statement: string, valueOf: ValueOf): Promise<Table> {
  const [command = '', ...written] = split(statement)
  const args = written.map((word) => word.replace(PLACEHOLDER, (_, name: string) => valueOf(name) ?? ''))
  const known = (await client.call('COMMAND', 'INFO', command, `${command}|${written[0]}`)) as (unknown[][] | null)[]
  if (!known.some((one) => one?.[2]?.includes('readonly'))) throw new Unreadable(say.query.writes(command))
  const answer = await client.call(command, ...args).catch((error: Error) => {
    throw error.name === 'ReplyError' ? new Unreadable(say.query.failed(error.message)) : error
  })
  const rows = (Array.isArray(answer) ? answer : [answer]).slice(0, ANSWER_ROWS_MAX)
  return {
    columns: [{ type: rows.some((row) => typeof row === 'number') ? 'integer' : 'other', isStored: true }],
    rows: rows.map((row) => [row].flat(Infinity).map((value) => (value === null ? null : String(value)))),
    ...(Array.isArray(answer) && { isList: true }),
  }
}
