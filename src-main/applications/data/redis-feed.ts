/**
 * Follows the writes of Redis and Valkey. Client tracking names each key that changes, and a copy of the data has its old
 * value. Unlike keyspace events or a replication stream, tracking needs no setting and doesn't count as a replica.
 */
import type { Redis } from 'ioredis'
import { message } from '@shared/languages/message'
import type { Write } from '@shared/call-by-call/data/writes'
import { type Commits, type Feed, Unreadable } from './reader'
import { changedEntries, type KeyCopies, type KeyCopy, printed, readKeys, ROUNDING_MS } from './redis-keys'

const say = message.stores

/** The bounds of the copy. Keys whose values don't fit any more are only counted. */
const COPY = { keys: 100_000, bytes: 64e6 }
const WRITES_MAX = 100_000
/** The server does nothing else while it reads so many keys. */
const KEYS_AT_ONCE = 500
const CHANNEL = '__redis__:invalidate'
/** The server will take the command later. */
const NOT_NOW = /^(?:LOADING|BUSY)\b/

const NO_COPIES: KeyCopies = new Map()

type TableOf = (key: string, database: number) => string

/** What has happened to one key since the last call of `next`. */
interface KeyChange {
  table: string
  /** as last seen, since a time to live is often set by a second command */
  expires: boolean
  /** by how many entries it has grown while it was too large for the copy; null = it never was */
  growth: number | null
}

/** Returns null for a replica, for a server with too many keys, and for one that refuses tracking, as before version 6. */
export async function followRedis(client: Redis, listener: Redis, tableOf: TableOf): Promise<Feed | null> {
  const info = await client.info()
  const keys = [...keysByDatabase(info).values()].reduce((sum, count) => sum + count, 0)
  if (/^role:slave/m.test(info) || keys > COPY.keys) return null
  const feed = new RedisFeed(client, listener, tableOf)
  try {
    await feed.begin()
    return feed
  } catch (error) {
    if (error instanceof Error && error.name === 'ReplyError' && !NOT_NOW.test(error.message)) return null
    throw error
  }
}

class RedisFeed implements Feed {
  /** Names are in Latin-1 here, which keeps any bytes. */
  private readonly copy = new Map<string, KeyCopies>()
  private bytes = 0
  private readonly stale = new Set<string>()
  private isAllStale = true
  private hasCopy = false
  /** the last reading that was asked for. After a failure, it stays rejected */
  private reading: Promise<void> = Promise.resolve()
  private isReadingQueued = false
  private swaps = ''
  private writes: [Write, KeyChange][] = []
  private changes = new Map<string, KeyChange>()

  constructor(
    private readonly client: Redis,
    private readonly listener: Redis,
    private readonly tableOf: TableOf,
  ) {}

  async begin(): Promise<void> {
    const { listener } = this
    // A flush comes without names.
    listener.on('messageBuffer', (_, names: unknown) => {
      if (Array.isArray(names)) for (const name of names as Buffer[]) this.stale.add(name.toString('latin1'))
      else this.isAllStale = true
      this.readSoon()
    })
    await listener.call('CLIENT', 'TRACKING', 'ON', 'REDIRECT', String(await listener.call('CLIENT', 'ID')), 'BCAST')
    await listener.subscribe(CHANNEL)
    this.swaps = await this.countSwaps()
    this.readSoon()
    await this.reading
  }

  async next(): Promise<Commits> {
    // The answer to the ping follows the names of all keys that were written before it.
    const [swaps] = await Promise.all([this.countSwaps(), this.listener.ping()])
    if (swaps !== this.swaps) {
      this.swaps = swaps
      this.isAllStale = true
      this.readSoon()
    }
    await this.reading
    const { writes, changes } = this
    this.writes = []
    this.changes = new Map()
    return {
      writes: writes.map(([write, { expires }]) => (expires ? { ...write, expires } : write)),
      ...countedChanges([...changes.values()]),
    }
  }

  /** Tracking is silent about `SWAPDB`. */
  private async countSwaps(): Promise<string> {
    return /^cmdstat_swapdb:calls=\d+/m.exec(await this.client.info('commandstats'))?.[0] ?? ''
  }

  /** A key is read as soon as it is named, so that the next write to it is seen apart. */
  private readSoon(): void {
    if (this.isReadingQueued) return
    this.isReadingQueued = true
    this.reading = this.reading.then(() => {
      this.isReadingQueued = false
      return this.readStale()
    })
    // `next` throws the error. Until then, no more names must pile up.
    this.reading.catch(() => this.listener.removeAllListeners('messageBuffer'))
  }

  private async readStale(): Promise<void> {
    if (this.isAllStale) {
      this.isAllStale = false
      for (const name of this.copy.keys()) this.stale.add(name)
      await this.findKeys()
    }
    const stale = [...this.stale]
    this.stale.clear()
    for (let from = 0; from < stale.length; from += KEYS_AT_ONCE) {
      const names = stale.slice(from, from + KEYS_AT_ONCE).map((name) => Buffer.from(name, 'latin1'))
      const { nowMs, copies } = await readKeys(this.client, names, COPY.bytes - this.bytes)
      names.forEach((name, at) => this.replace(name, copies[at]!, nowMs))
      if (this.copy.size > COPY.keys) throw new Unreadable(say.store.manyKeys(COPY.keys))
      if (this.writes.length > WRITES_MAX) throw new Unreadable(say.store.manyWrites(WRITES_MAX))
    }
    this.hasCopy = true
  }

  private async findKeys(): Promise<void> {
    for (const database of keysByDatabase(await this.client.info('keyspace')).keys()) {
      await this.client.select(database)
      for await (const names of this.client.scanBufferStream({ count: 10 * KEYS_AT_ONCE }))
        for (const name of names as Buffer[]) this.stale.add(name.toString('latin1'))
    }
  }

  private replace(name: Buffer, later: KeyCopies, nowMs: number): void {
    const id = name.toString('latin1')
    const earlier = this.copy.get(id) ?? NO_COPIES
    if (later.size === 0) this.copy.delete(id)
    else this.copy.set(id, later)
    for (const database of new Set([...earlier.keys(), ...later.keys()])) {
      const [old, now] = [earlier.get(database), later.get(database)]
      this.bytes += (now?.bytes ?? 0) - (old?.bytes ?? 0)
      const hasExpired = !now && (old!.expiresMs ?? Infinity) <= nowMs + ROUNDING_MS
      if (this.hasCopy && !hasExpired) this.record(printed(name), database, old, now)
    }
  }

  private record(key: string, database: number, old: KeyCopy | undefined, now: KeyCopy | undefined): void {
    const id = `${database} ${key}`
    const change = this.changes.get(id) ?? { table: this.tableOf(key, database), expires: false, growth: null }
    this.changes.set(id, change)
    change.expires = (now ?? old)!.expiresMs !== null
    if (old?.entries === null || now?.entries === null)
      change.growth = (change.growth ?? 0) + (now?.count ?? 0) - (old?.count ?? 0)
    else
      for (const entry of changedEntries(key, old, now)) this.writes.push([{ table: change.table, ...entry }, change])
  }
}

/** A large key that nobody has written is known to be unchanged, so only the others are unseen. */
function countedChanges(changes: readonly KeyChange[]): Omit<Commits, 'writes'> {
  const counted: Omit<Commits, 'writes'> = { tables: [], unseen: [] }
  const large = changes.filter(({ growth }) => growth !== null)
  for (const [table, keys] of Map.groupBy(large, (change) => change.table)) {
    const sumOf = (sign: number): number => keys.reduce((sum, { growth }) => sum + Math.max(sign * growth!, 0), 0)
    const [gained, lost] = [sumOf(1), sumOf(-1)]
    const expires = keys.every((change) => change.expires)
    if (gained + lost > 0) counted.tables.push({ table, gained, lost, changed: 0, ...(expires && { expires }) })
    counted.unseen.push({ table, extent: 'updates', why: say.table.counted })
  }
  return counted
}

/** Returns the number of keys in each database that has any, from the answer to `INFO`. */
export const keysByDatabase = (info: string): Map<number, number> =>
  new Map([...info.matchAll(/^db(\d+):keys=(\d+)/gm)].map(([, database, keys]) => [Number(database), Number(keys)]))
