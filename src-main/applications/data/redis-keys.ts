/** Reads single keys of Redis with their values, and compares two readings of a key entry by entry. */
import { isUtf8 } from 'node:buffer'
import type { Redis } from 'ioredis'
import { keyPattern } from '@shared/call-by-call/data/key-pattern'
import type { Row, Write } from '@shared/call-by-call/data/writes'

/** The server counts whole milliseconds. */
export const ROUNDING_MS = 2
/** Of a larger key, only the number of entries is read. */
const COPIED = { entries: 10_000, bytes: 2e6 }
/** about what a text takes in memory beside its characters */
const BYTES_PER_TEXT = 50

/**
 * Takes the bytes that are left for values, and names of keys. Tracking doesn't say in which database a key is, so it
 * looks into each. Returns the server's time in ms, and a `Found` for each key that exists.
 */
const READ = `
local TYPES = {
  string = { false, 'GET' }, list = { 'LLEN', 'LRANGE', 0, -1 }, set = { 'SCARD', 'SMEMBERS' }, hash = { 'HLEN', 'HGETALL' },
  zset = { 'ZCARD', 'ZRANGE', 0, -1, 'WITHSCORES' }, stream = { 'XLEN', 'XRANGE', '-', '+' },
}
local function size(value)
  if type(value) ~= 'table' then return #value + ${BYTES_PER_TEXT} end
  local sum = 0
  for _, part in ipairs(value) do sum = sum + size(part) end
  return sum
end
local found, left, time = {}, tonumber(ARGV[1]), redis.call('TIME')
for database in string.gmatch(redis.call('INFO', 'keyspace'), 'db(%d+):keys') do
  redis.call('SELECT', database)
  for at = 2, #ARGV do
    local key = ARGV[at]
    local kind = redis.call('TYPE', key).ok
    if kind ~= 'none' then
      local commands, most = TYPES[kind] or { false, 'DUMP' }, math.min(left, ${COPIED.bytes})
      local count = commands[1] and redis.call(commands[1], key) or 1
      local isLarge = count > ${COPIED.entries} or (kind == 'string' and redis.call('STRLEN', key) > most)
      local value = not isLarge and redis.call(commands[2], key, unpack(commands, 3))
      local bytes = value and size(value) or 0
      if bytes > most then value, bytes = false, 0 end
      left = left - bytes
      found[#found + 1] = { at - 2, tonumber(database), kind, redis.call('PTTL', key), count, bytes, value }
    end
  end
end
return { time[1] * 1000 + math.floor(time[2] / 1000), found }`

type Found = [at: number, database: number, type: Buffer, ttlMs: number, count: number, bytes: number, value: Value]
type Value = Buffer | Buffer[] | [id: Buffer, fields: Buffer[]][] | null

export interface KeyCopy {
  type: string
  /** on the server's clock; null = it has no time to live */
  expiresMs: number | null
  count: number
  bytes: number
  /** the value of each entry, by what identifies it in its key; null = the key is too large */
  entries: ReadonlyMap<string, string> | null
}

/** The keys of one name, by the number of their database. */
export type KeyCopies = ReadonlyMap<number, KeyCopy>

/** Reads the keys at one moment. `copies` is in the order of `names`. */
export async function readKeys(
  client: Redis,
  names: readonly Buffer[],
  bytesLeft: number,
): Promise<{ nowMs: number; copies: KeyCopies[] }> {
  const [nowMs, found] = (await client.callBuffer('EVAL', READ, 0, bytesLeft, ...names)) as [number, Found[]]
  const copies = names.map(() => new Map<number, KeyCopy>())
  for (const [at, database, name, ttlMs, count, bytes, value] of found) {
    const type = String(name)
    const entries = value && new Map(entriesOf(type, value))
    copies[at]!.set(database, { type, expiresMs: ttlMs < 0 ? null : nowMs + ttlMs, count, bytes, entries })
  }
  return { nowMs, copies }
}

/** Returns the entries that differ between two readings of a key. An absent key is `undefined`. */
export function changedEntries(
  key: string,
  old: KeyCopy | undefined,
  now: KeyCopy | undefined,
): Omit<Write, 'table'>[] {
  if (old && now && old.type !== now.type)
    return [...changedEntries(key, old, undefined), ...changedEntries(key, undefined, now)]
  const { type } = (old ?? now)!
  const changed: Omit<Write, 'table'>[] = []
  const add = (entry: string, before: string | undefined, after: string | undefined): void => {
    const rowOf = (value: string | undefined): Row | null =>
      value === undefined
        ? null
        : { [type === 'hash' ? keyPattern(entry) : type === 'zset' ? 'score' : 'value']: value }
    changed.push({ key: entry === '' ? key : `${key} ${entry}`, before: rowOf(before), after: rowOf(after) })
  }
  for (const [entry, before] of old?.entries ?? []) if (!now?.entries?.has(entry)) add(entry, before, undefined)
  for (const [entry, after] of now?.entries ?? [])
    if (old?.entries?.get(entry) !== after) add(entry, old?.entries?.get(entry), after)
  return changed
}

/** Bytes that aren't UTF-8 are escaped as `redis-cli` does it, so that different values stay different. */
export function printed(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString()
  return bytes
    .toString('latin1')
    .replace(/[^ -[\]-~]/g, (one) => `\\x${one.charCodeAt(0).toString(16).padStart(2, '0')}`)
}

function entriesOf(type: string, value: NonNullable<Value>): [entry: string, value: string][] {
  if (Buffer.isBuffer(value)) return [['', printed(value)]]
  if (type === 'stream')
    return (value as [Buffer, Buffer[]][]).map(([id, fields]) => [
      String(id),
      JSON.stringify(Object.fromEntries(paired(fields.map(printed)))),
    ])
  const texts = (value as Buffer[]).map(printed)
  if (type === 'hash' || type === 'zset') return paired(texts)
  // A position would change with each pop. So the equal members of a list are numbered.
  const seen = new Map<string, number>()
  return texts.map((member) => {
    const nth = (seen.get(member) ?? 0) + 1
    seen.set(member, nth)
    return [type === 'list' ? `${member} ${nth}` : member, member]
  })
}

const paired = (texts: readonly string[]): [string, string][] =>
  Array.from({ length: texts.length / 2 }, (_, at) => [texts[2 * at]!, texts[2 * at + 1]!])
