/** One connection to a database of PostgreSQL, and the statements of checks on it. */
import type pg from 'pg'
import { ANSWER_ROWS_MAX, type Table } from '../../cluster/data'
import { BOOLEAN, resultColumns, EXPLAIN, isNumeric, type QueryPlanNode, WITHOUT_INDEXES } from './postgresql-columns'
import { failedStatement, type StoreLogin, type Rows, STATEMENT_WITHIN_MS } from './reader'

const PREPARED_MAX = 20
const SYNTAX_ERROR = '42601'
export const BEGIN = 'begin isolation level repeatable read read only'
/** A commit of the application waits for no reader, but its `ALTER TABLE` does, so no lock is awaited for long. */
const SETTINGS = {
  default_transaction_read_only: 'on',
  statement_timeout: STATEMENT_WITHIN_MS,
  lock_timeout: 500,
}

export interface Connected {
  driver: typeof pg
  client: pg.Client
}

/** @param settings those of the session that differ from the usual ones, and `replication` */
export type Connect = (database: string, settings: object, signal: AbortSignal) => Promise<Connected>

/** Each option is given, since the driver would take a missing one from variables such as PGSSLMODE, or from ~/.pgpass. */
export const connectorFor =
  (port: number, login: StoreLogin): Connect =>
  async (database, settings, signal) => {
    const { default: driver } = await import('pg')
    const { replication, ...own } = settings as { replication?: string }
    signal.throwIfAborted()
    const client = new driver.Client({
      host: '127.0.0.1',
      port,
      user: login.user,
      password: () => login.password || 'none',
      database,
      ...(replication && { replication }),
      ssl: false,
      application_name: 'faultline',
      options: Object.entries({ ...SETTINGS, ...own })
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
    return { driver, client }
  }

export class Connection {
  /** the names of prepared statements, by their text */
  private readonly prepared = new Map<string, string>()
  /** the plans of the statements of checks, by their text; null = it has none */
  private readonly plans = new Map<string, QueryPlanNode | null>()

  private readonly driver: typeof pg
  private readonly client: pg.Client

  constructor({ driver, client }: Connected) {
    this.driver = driver
    this.client = client
  }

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
