/** Reads PostgreSQL: all databases and schemas of a server, with one connection to each database. */
import type pg from 'pg'
import { message } from '@shared/languages/message'
import type { Tables } from '@shared/call-by-call/data/snapshot'
import { ANSWER_ROWS_MAX, type Table } from '../../cluster/data'
import { POSTGRESQL_QUOTING, withParameters } from './parameters'
import { BOOLEAN, resultColumns, EXPLAIN, isNumeric, type QueryPlanNode, WITHOUT_INDEXES } from './postgresql-columns'
import {
  failedStatement,
  type StoreLogin,
  type Reader,
  type Rows,
  type StoreSession,
  STATEMENT_WITHIN_MS,
  Unreadable,
} from './reader'
import { type SqlTable, SqlTables } from './sql-tables'

const say = message.stores

const DATABASES_MAX = 16
const PREPARED_MAX = 20
const SYNTAX_ERROR = '42601'
const BEGIN = 'begin isolation level repeatable read read only'
/** A commit of the application waits for no reader, but its `ALTER TABLE` does, so no lock is awaited for long. */
const SETTINGS = {
  default_transaction_read_only: 'on',
  statement_timeout: STATEMENT_WITHIN_MS,
  lock_timeout: 500,
}

/** The second column changes whenever a transaction that has written ends, in any database. */
const DATABASES = `select datname, txid_current_snapshot(), pg_is_in_recovery() from pg_database
  where datallowconn and not datistemplate and has_database_privilege(oid, 'connect') order by 1`

/**
 * Foreign tables are among them, but are never read. A partitioned table is one table, so that it doesn't matter which
 * partition a row falls into. `family` pairs each table with itself and with its partitions, without taking a lock.
 */
const TABLES = `with recursive family (root, member, kind) as (
    select c.oid, c.oid, c.relkind from pg_class c join pg_namespace n on n.oid = c.relnamespace
    where c.relkind in ('r', 'p', 'f') and not c.relispartition and n.nspname !~ '^pg_' and n.nspname <> 'information_schema'
    union all select root, c.oid, c.relkind
    from family join pg_inherits on inhparent = member and kind = 'p' join pg_class c on c.oid = inhrelid),
  tables as (select root, string_agg(member::text, ',') as members, bool_or(kind = 'f') as is_remote,
      bool_or(member in (select relation from pg_locks l join pg_database d on d.oid = l.database
        where mode = 'AccessExclusiveLock' and datname = current_database())) as is_locked
    from family group by root)
  select members, n.nspname, c.relname, case c.relkind when 'p' then '' else 'only ' end || format('%I.%I', n.nspname, c.relname),
    case when is_remote then 'remote' when is_locked then 'locked'
      when not has_schema_privilege(n.oid, 'usage') or not has_table_privilege(c.oid, 'select')
        or row_security_active(c.oid) then 'forbidden' end,
    (select string_agg('t.' || quote_ident(attname), ', ' order by attnum) from pg_attribute
      where attrelid = c.oid and attnum = any (i.indkey)),
    (select quote_ident(attname) from pg_attribute
      where attrelid = c.oid and attnum = i.indkey[0] and atttypid in (20, 21, 23) and exists (select from pg_depend
        where refclassid = 'pg_class'::regclass and refobjid = c.oid and refobjsubid = attnum
          and classid = 'pg_class'::regclass and (select relkind from pg_class where oid = objid) = 'S'))
  from tables join pg_class c on c.oid = root join pg_namespace n on n.oid = c.relnamespace
    left join pg_index i on i.indrelid = c.oid and i.indisprimary
  order by 2, 3`

export class PostgresqlReader implements Reader {
  /** by database */
  private readonly tables = new Map<string, SqlTables>()

  async connect(port: number, login: StoreLogin, signal: AbortSignal): Promise<StoreSession> {
    const { default: driver } = await import('pg')
    for (const tables of this.tables.values()) tables.forgetRows()
    const open = (database: string) => Connection.open(driver, port, { ...login, database }, signal)
    const connections = new Map([[login.database, await open(login.database)]])
    const main = connections.get(login.database)!
    let last: { version: string; tables: Tables } | null = null

    const readDatabase = async (database: string): Promise<Tables> => {
      if (!connections.has(database)) connections.set(database, await open(database))
      if (!this.tables.has(database)) this.tables.set(database, new SqlTables())
      const connection = connections.get(database)!
      await connection.select(`${BEGIN}; set local jit = off; set local max_parallel_workers_per_gather = 0`)
      const listed = (await connection.select(TABLES, true)).map((row) => tableOf(row, database, login.database))
      const tables = await this.tables.get(database)!.read(listed, connection.select)
      await connection.select('rollback')
      return tables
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

  /** Class 28 is a refused login, and 3D000 an unknown database. */
  isRefusal(error: unknown): boolean {
    return /^(?:28|3D000)/.test((error as pg.DatabaseError).code ?? '')
  }
}

const LOCKED = say.table.locked
const OBSTACLES = { locked: LOCKED, remote: say.table.remote, forbidden: say.table.forbidden }

function tableOf([members, schema, name, from, obstacle, key, serial]: Rows[number], database: string, main: string) {
  const prefix = database !== main ? `${database}.${schema}.` : schema === 'public' ? '' : `${schema}.`
  const hashOf = (columns: string): string => `left(md5(row(${columns})::text), 16)`
  return {
    name: prefix + name,
    from: from!,
    identity: key ? hashOf(key) : `''::text`,
    content: hashOf('t.*'),
    version: `hashtext(t.xmin::text || t.ctid::text) # t.tableoid::int`,
    bytes: `(select sum(pg_table_size(id)) from unnest('{${members}}'::oid[]) id)`,
    serial: serial ?? null,
    obstacle: obstacle ? OBSTACLES[obstacle as keyof typeof OBSTACLES] : null,
  } satisfies SqlTable
}

class Connection {
  /** the names of prepared statements, by their text */
  private readonly prepared = new Map<string, string>()
  /** the plans of the statements of checks, by their text; null = it has none */
  private readonly plans = new Map<string, QueryPlanNode | null>()

  /** Each option is given, since the driver would take a missing one from variables such as PGSSLMODE, or from ~/.pgpass. */
  static async open(driver: typeof pg, port: number, login: StoreLogin, signal: AbortSignal): Promise<Connection> {
    signal.throwIfAborted()
    const client = new driver.Client({
      host: '127.0.0.1',
      port,
      user: login.user,
      password: () => login.password || 'none',
      database: login.database,
      ssl: false,
      application_name: 'faultline',
      options: Object.entries(SETTINGS)
        .map(([name, value]) => `-c ${name}=${value}`)
        .join(' '),
      types: { getTypeParser: (oid: number) => (text: string) => (oid === BOOLEAN ? String(text === 't') : text) },
    })
    client.on('error', () => undefined) // the next statement fails with it
    signal.addEventListener('abort', () => {
      void client.end()
      client.connection.stream.destroy()
    })
    await client.connect()
    return new Connection(driver, client)
  }

  private constructor(
    private readonly driver: typeof pg,
    private readonly client: pg.Client,
  ) {}

  /** The plan of a repeated statement is kept, because planning it takes longer than running it. */
  readonly select = async (text: string, isRepeated = false): Promise<Rows> => {
    const { prepared } = this
    if (isRepeated && !prepared.has(text) && prepared.size < PREPARED_MAX) prepared.set(text, `s${prepared.size}`)
    const name = prepared.get(text)
    return (await this.client.query({ text, rowMode: 'array', ...(name && { name }) })).rows
  }

  /** The extended protocol takes only one statement, so the text can't end the transaction and then write. */
  async query({ text, values }: { text: string; values: (string | null)[] }): Promise<Table> {
    await this.select(BEGIN)
    const rows: Rows = []
    const config = { text, values, rowMode: 'array', queryMode: 'extended' }
    const { fields } = await new Promise<pg.ResultBuilder>((resolve, reject) => {
      const query = this.client.query(new this.driver.Query<Rows[number]>(config))
      query.on('row', (row) => rows.length < ANSWER_ROWS_MAX && rows.push(row))
      query.on('end', resolve)
      query.on('error', (error) => reject(this.failureOf(error)))
    })
    if (fields.some(isNumeric) && !this.plans.has(text)) this.plans.set(text, await this.planOf(text, values))
    await this.select('rollback')
    return { columns: resultColumns(fields, this.plans.get(text) ?? null), rows }
  }

  /** Call it last in a transaction. It changes settings, and the server refuses it for a statement such as `FETCH`. */
  private async planOf(text: string, values: (string | null)[]): Promise<QueryPlanNode | null> {
    await this.select(WITHOUT_INDEXES)
    const config = { text: `${EXPLAIN} ${text}`, values, rowMode: 'array' as const, queryMode: 'extended' }
    try {
      const { rows } = await this.client.query<[string]>(config)
      return (JSON.parse(rows[0]![0]) as [{ Plan: QueryPlanNode }])[0].Plan
    } catch (error) {
      if (error instanceof this.driver.DatabaseError && error.code === SYNTAX_ERROR) return null
      throw this.failureOf(error as Error)
    }
  }

  private failureOf(error: Error): Error {
    if (!(error instanceof this.driver.DatabaseError) || error.severity === 'FATAL') return error
    return failedStatement(error.message, error.code ?? '')
  }
}
