/** Follows one database of a PostgreSQL server: its log, its catalog, and by snapshots the tables that the log lacks. */
import type pg from 'pg'
import { changesBetween } from '@shared/call-by-call/data/changes'
import type { Tables } from '@shared/call-by-call/data/snapshot'
import { type Catalog, CATALOG_VERSION, LOG_OLD_VALUES, readCatalog } from './postgresql-catalog'
import { type Connected, Connection } from './postgresql-connection'
import { ChangeStream, type StreamSettings } from './postgresql-stream'
import { nameOf, readTables } from './postgresql-tables'
import { commitsOf, type DatabaseCommits } from './postgresql-writes'
import type { Commits } from './reader'
import { SqlTables } from './sql-tables'

/** The lock is that of an open transaction, for which a new slot waits. */
const STREAMING = { replication: 'database', statement_timeout: 0, lock_timeout: 3_000, DateStyle: 'ISO' }

export interface FollowedServer extends Pick<StreamSettings, 'confirms'> {
  open(database: string, settings: object): Promise<Connected>
  /** the database whose tables are named without it */
  main: string
}

export class Database {
  private catalog: Catalog = new Map()
  /** null = the catalog has to be read again */
  private version: string | null = null
  private readonly compared = new SqlTables()
  /** the snapshot of the tables that the log lacks */
  private unlogged: Tables = {}

  /** @param isNew it was made since the last reading */
  static async open({ open, main, confirms }: FollowedServer, name: string, isNew: boolean): Promise<Database> {
    const [own, sender] = await Promise.all([open(name, { synchronous_commit: 'off' }), open(name, STREAMING)])
    const connection = new Connection(own)
    const [[written]] = (await connection.select('show server_encoding')) as [[string]]
    const encoding: StreamSettings['encoding'] = /^(?:UTF8|SQL_ASCII)$/.test(written) ? 'utf8' : 'latin1'
    const stream = new ChangeStream(sender.client, { encoding, confirms })
    await stream.start()
    return new Database(connection, stream, sender.client, { name, main }, isNew)
  }

  private constructor(
    private readonly connection: Connection,
    private readonly stream: ChangeStream,
    private readonly sender: pg.Client,
    private readonly names: { name: string; main: string },
    private isNew: boolean,
  ) {}

  /** Returns the name of its slot. */
  endStream(): string {
    this.sender.connection.stream.destroy()
    return this.stream.slot
  }

  async read(position: bigint, hasWritten: boolean): Promise<DatabaseCommits> {
    const { isNew, catalog: before } = this
    this.isNew = false
    if (hasWritten || isNew || this.version === null) await this.refresh()
    const received = await this.stream.takeUpTo(position)
    // Its first rows precede the slot, so all of them are counted.
    if (isNew) return { transactions: [], ...(await this.compare(() => true)) }
    const { isOutdated, ...commits } = commitsOf(received, { before, after: this.catalog, nameOf: this.nameOf })
    // Dropping or renaming a column leaves the version as it is.
    if (isOutdated) this.version = null
    const unlogged = this.namesOfUnlogged()
    if (unlogged.size === 0) {
      this.unlogged = {}
      return commits
    }
    if (!hasWritten && Object.values(this.unlogged).every(({ why }) => why === undefined)) return commits
    const { tables, unseen } = await this.compare((name) => unlogged.has(name))
    return {
      transactions: commits.transactions.map((one) => ({
        ...one,
        writes: one.writes.filter(({ table }) => !unlogged.has(table)), // of its other partitions
      })),
      tables: [...commits.tables.filter(({ table }) => !unlogged.has(table)), ...tables],
      unseen: [...commits.unseen, ...unseen],
    }
  }

  private readonly nameOf = (schema: string, table: string): string =>
    nameOf(this.names.name, this.names.main, schema, table)

  private namesOfUnlogged(): Set<string> {
    return new Set([...this.catalog.values()].flatMap(({ name, kind }) => (kind === 'unlogged' ? name : [])))
  }

  private async refresh(): Promise<void> {
    const { select } = this.connection
    const versionNow = async (): Promise<string> => (await select(CATALOG_VERSION, true)).join()
    if (this.version !== null && this.version === (await versionNow())) return
    await select(LOG_OLD_VALUES)
    const version = await versionNow()
    this.catalog = await readCatalog(select, this.nameOf)
    this.version = [...this.catalog.values()].some(({ isPending }) => isPending) ? null : version
  }

  /** Compares the snapshots of some tables. */
  private async compare(isRead: (name: string) => boolean): Promise<Omit<Commits, 'writes'>> {
    const { name, main } = this.names
    const unlogged = this.namesOfUnlogged()
    const ofUnlogged = (tables: Tables) => Object.entries(tables).filter(([table]) => unlogged.has(table))
    const now = await readTables(this.connection, this.compared, { database: name, main, isRead })
    const storeOf = (tables: Tables) => ({ [name]: { kind: 'read' as const, tables } })
    const changes = changesBetween(storeOf(Object.fromEntries(ofUnlogged(this.unlogged))), storeOf(now))
    this.unlogged = Object.fromEntries(ofUnlogged(now))
    return {
      tables: changes.tables.map(({ store: _, ...table }) => table),
      unseen: changes.unseen.map(({ store: _, ...data }) => data),
    }
  }
}
