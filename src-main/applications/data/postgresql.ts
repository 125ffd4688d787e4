/** Reads PostgreSQL: all databases and schemas of a server, with one connection to each database. */
import type pg from 'pg'
import { message } from '@shared/languages/message'
import type { Tables } from '@shared/call-by-call/data/snapshot'
import { POSTGRESQL_QUOTING, withParameters } from './parameters'
import { Connection, connectorFor } from './postgresql-connection'
import { followPostgresql } from './postgresql-feed'
import { DATABASES_MAX, LOCKED, OF_APPLICATIONS, readTables } from './postgresql-tables'
import { type Feed, type StoreLogin, type Reader, type StoreSession, Unreadable } from './reader'
import { SqlTables } from './sql-tables'

const say = message.stores

/** The second column changes whenever a transaction that has written ends, in any database. */
const DATABASES = `select datname, txid_current_snapshot(), pg_is_in_recovery() from pg_database
  where ${OF_APPLICATIONS} order by 1`

export class PostgresqlReader implements Reader {
  /** by database */
  private readonly tables = new Map<string, SqlTables>()
  private wasFollowed = false

  constructor(private readonly isLabs: (folder: string) => boolean) {}

  async connect(port: number, login: StoreLogin, signal: AbortSignal): Promise<StoreSession> {
    for (const tables of this.tables.values()) tables.forgetRows()
    const open = async (database: string) => new Connection(await connectorFor(port, login)(database, {}, signal))
    const connections = new Map([[login.database, await open(login.database)]])
    const main = connections.get(login.database)!
    let last: { version: string; tables: Tables } | null = null

    const readDatabase = async (database: string): Promise<Tables> => {
      if (!connections.has(database)) connections.set(database, await open(database))
      if (!this.tables.has(database)) this.tables.set(database, new SqlTables())
      return readTables(connections.get(database)!, this.tables.get(database)!, { database, main: login.database })
    }
    return {
      async tables() {
        const rows = await main.select(DATABASES, true)
        if (rows.length > DATABASES_MAX) throw new Unreadable(say.store.manyDatabases(DATABASES_MAX))
        if (rows.some(([, , isReplica]) => isReplica === 'true')) throw new Unreadable(say.store.replica)
        const version = rows.join()
        if (last?.version === version) return last.tables
        const all = await Promise.all(rows.map(([database]) => readDatabase(database!)))
        const tables = Object.fromEntries(all.flatMap((some) => Object.entries(some)))
        // A lock can end without a write.
        const isLocked = Object.values(tables).some((table) => table.kind === 'unread' && table.why === LOCKED)
        last = isLocked ? null : { version, tables }
        return tables
      },
      query: (statement, valueOf) => main.query(withParameters(statement, POSTGRESQL_QUOTING, valueOf)),
    }
  }

  async follow(port: number, login: StoreLogin, signal: AbortSignal): Promise<Feed | null> {
    const { isLabs, wasFollowed } = this
    const feed = await followPostgresql(
      connectorFor(port, login),
      { main: login.database, isLabs, wasFollowed },
      signal,
    )
    this.wasFollowed = true
    return feed
  }

  /** Class 28 is a refused login, and 3D000 an unknown database. */
  isRefusal(error: unknown): boolean {
    return /^(?:28|3D000)/.test((error as pg.DatabaseError).code ?? '')
  }
}
