/** Follows the commits of a PostgreSQL server by logical decoding, with a slot for each database. It creates no objects. */
import { setTimeout as delay } from 'node:timers/promises'
import type pg from 'pg'
import { message } from '@shared/languages/message'
import { type Connect, Connection } from './postgresql-connection'
import { Database, type FollowedServer } from './postgresql-database'
import { DATABASES_MAX, OF_APPLICATIONS } from './postgresql-tables'
import { type Commits, type Feed, type Rows, Unreadable } from './reader'

const say = message.stores.store

const CLAIMS_EVERY_MS = 200
const SLOTS_EVERY_MS = 10
/** SQLSTATE of a server that starts, stops or has lost the connection, and of a database that has just been dropped */
const PASSING = /^(?:57P|08|3D)/
const LOCKED = '55P03'

const WRITING = { default_transaction_read_only: 'off', search_path: 'pg_catalog', jit: 'off' }

const ABILITY = `select current_setting('wal_level') = 'logical' and current_setting('is_superuser') = 'on'
    and current_setting('server_version_num')::int >= 110000 and not pg_is_in_recovery(),
  current_setting('synchronous_standby_names') = ''`

/**
 * Only the flushed part of the log is decoded. A commit of our own flushes those of sessions with
 * `synchronous_commit=off`. The second column changes whenever a transaction that has written ends.
 */
const NOW = `select (case when lsn <= pg_current_wal_flush_lsn() then lsn
    else pg_logical_emit_message(true, 'faultline', '') end) - '0/0', txid_current_snapshot(),
    (select json_agg(datname order by datname) from pg_database where ${OF_APPLICATIONS})
  from pg_current_wal_insert_lsn() lsn`

/** It takes a lock that lasts for the transaction, and for which only `DROP DATABASE` and the like wait. */
const HOLD = `select pg_get_object_address('database', array[datname::text], '{}') from pg_database where ${OF_APPLICATIONS}`
/** Finds who waits for the guard, or is about to copy a database. */
const claimsOn = (guard: string): string => `select from pg_locks
  where case when granted then classid = 'pg_database'::regclass and mode = 'ShareLock'
      and objid in (select oid from pg_database where ${OF_APPLICATIONS})
    else ${guard} = any (pg_blocking_pids(pid)) end`

/**
 * Returns null if the server can't be followed: it may lack a setting, a free slot or the plugin, or a transaction that
 * has written may stay open.
 *
 * @param isLabs Following changes the catalog, so a server with the user's own data folder is left alone.
 * @param wasFollowed so a lock is only a reason to try again later
 */
export async function followPostgresql(
  connect: Connect,
  { main, isLabs, wasFollowed }: { main: string; isLabs(folder: string): boolean; wasFollowed: boolean },
  signal: AbortSignal,
): Promise<Feed | null> {
  const end = new AbortController()
  signal.addEventListener('abort', () => end.abort())
  const open = (database: string, settings: object) => connect(database, { ...WRITING, ...settings }, end.signal)
  const control = new Connection(await open(main, { synchronous_commit: 'local' }))
  const [isAble, confirms] = (await control.select(ABILITY))[0]!
  if (isAble !== 'true') return null
  const [folder] = (await control.select('show data_directory'))[0]!
  if (!isLabs(folder!)) return null
  try {
    const feed = new PostgresqlFeed({ open, main, end, control, confirms: confirms === 'true' })
    await feed.start()
    return feed
  } catch (error) {
    const { severity, code = '' } = error as pg.DatabaseError
    const isRefused = severity !== undefined && !PASSING.test(code) && !(wasFollowed && code === LOCKED)
    if (isRefused || error instanceof Unreadable) return null
    throw error
  }
}

class PostgresqlFeed implements Feed {
  private readonly databases = new Map<string, Database>()
  /** It is idle in its transaction, since `CREATE INDEX CONCURRENTLY` would wait for one that runs a statement. */
  private guard!: Connection
  private lastAnswer = Promise.resolve<Rows>([])
  private version = ''

  constructor(private readonly server: FollowedServer & { end: AbortController; control: Connection }) {}

  async start(): Promise<void> {
    const { open, main, end } = this.server
    this.guard = new Connection(await open(main, { idle_in_transaction_session_timeout: 0 }))
    const [pid] = (await this.guard.select('select pg_backend_pid()'))[0]!
    await this.guard.select('begin isolation level read committed')
    await this.add((await this.now()).names, false)
    void this.giveWay(claimsOn(pid!))
      .catch(() => undefined)
      .finally(() => end.abort())
    await this.next()
  }

  async next(): Promise<Commits> {
    let now = await this.now()
    if (await this.add(now.names, true)) now = await this.now()
    const hasWritten = now.version !== this.version
    this.version = now.version
    const all = await Promise.all([...this.databases.values()].map((one) => one.read(now.position, hasWritten)))
    const transactions = all.flatMap((one) => one.transactions).sort((a, b) => Number(a.position - b.position))
    return {
      writes: transactions.flatMap(({ writes }) => writes),
      tables: all.flatMap(({ tables }) => tables),
      unseen: all.flatMap(({ unseen }) => unseen),
    }
  }

  private async now(): Promise<{ position: bigint; version: string; names: string[] }> {
    const [position, version, names] = (await this.ask(NOW))[0]!
    return { position: BigInt(position!), version: version!, names: JSON.parse(names ?? '[]') as string[] }
  }

  /** Follows the databases that it doesn't yet, and returns whether there are any. */
  private async add(names: readonly string[], isNew: boolean): Promise<boolean> {
    const added = names.filter((name) => !this.databases.has(name))
    if (added.length === 0) return false
    if (names.length > DATABASES_MAX) throw new Unreadable(say.manyDatabases(DATABASES_MAX))
    await this.guard.select(HOLD)
    await Promise.all(
      added.map(async (name) => this.databases.set(name, await Database.open(this.server, name, isNew))),
    )
    return true
  }

  /**
   * A slot makes `DROP DATABASE` fail at once, and a connection makes it fail after a while, as it does a copy. So the
   * guard lets such a statement wait until the feed has ended. The next reading begins a new one.
   */
  private async giveWay(claims: string): Promise<void> {
    const { signal } = this.server.end
    while ((await this.ask(claims)).length === 0) await delay(CLAIMS_EVERY_MS, null, { signal })
    const slots = [...this.databases.values()].map((database) => `'${database.endStream()}'`)
    while ((await this.ask(`select from pg_replication_slots where slot_name in (${slots.join()})`)).length > 0)
      await delay(SLOTS_EVERY_MS, null, { signal })
  }

  /** Readings and `giveWay` take turns on one connection. */
  private ask(statement: string): Promise<Rows> {
    return (this.lastAnswer = this.lastAnswer.then(() => this.server.control.select(statement, true)))
  }
}
