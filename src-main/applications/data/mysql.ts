/** Reads MySQL and MariaDB: all databases of a server that the account may see, over one connection. */
import { connect } from 'node:net'
import type { Connection, FieldPacket, QueryError } from 'mysql2'
import { message } from '@shared/languages/message'
import { ANSWER_ROWS_MAX, type Column, type Table } from '../../cluster/data'
import { followBinlog } from './mysql-feed'
import { MYSQL_QUOTING, withParameters } from './parameters'
import {
  failedStatement,
  type Feed,
  type StoreLogin,
  type Reader,
  type Rows,
  type StoreSession,
  STATEMENT_WITHIN_MS,
  Unreadable,
} from './reader'
import { type Select, type SqlTable, SqlTables } from './sql-tables'

const say = message.stores

const GOODBYE_MS = 500
/** access denied, for the database or for the user; an unknown database; a host that may not connect */
const REFUSALS = [1044, 1045, 1698, 1049, 1130]
/** A read-only transaction would still allow `SET GLOBAL`, `KILL` and the like. */
const READING = /^(?:\s|\(|\/\*(?!M?!)[^]*?\*\/|(?:--\s|#).*\n)*(?:select|with|show|table|values)\b/i
/** stands for the tables of the databases that the account can't see */
const OTHER_DATABASES = '*.*'
/** These engines fetch their rows from another server. */
const REMOTE = /^(?:federated|connect|spider|s3|sphinx)$/i

/** the ids of types */
const [TINY, BIT] = [1, 16]
const INTEGERS = [TINY, 2, 3, 8, 9]
const FRACTIONS = [0, 4, 5, 246]
/** `count(…)` has this width, which is one more than that of a `bigint` column. A condition has the width 1. */
const COUNT_WIDTH = 21
const NOT_NULL = 1

const OF_APPLICATIONS = `table_schema not in ('mysql', 'sys', 'information_schema', 'performance_schema')`
const TABLES = `select table_schema, table_name, engine, data_length from information_schema.tables
  where ${OF_APPLICATIONS} and table_type in ('BASE TABLE', 'SYSTEM VERSIONED') order by 1, 2`
const COLUMNS = `select table_schema, table_name, column_name, column_key, extra from information_schema.columns
  where ${OF_APPLICATIONS} order by ordinal_position`
/** The two lists take long, so they are read again only when one of these counters has changed. */
const DEFINITIONS = `show global status where variable_name in
  ('Com_create_table', 'Com_alter_table', 'Com_drop_table', 'Com_rename_table', 'Com_drop_db')`
/** A counter rises when its statement begins, so the lists are read again for as long as one may be running. */
const RUNNING_DEFINITIONS = `select count(*) from information_schema.processlist
  where info regexp '^[[:space:]]*(create|alter|drop|rename|CREATE|ALTER|DROP|RENAME)'`

export class MysqlReader implements Reader {
  private readonly tables = new SqlTables()

  async connect(port: number, login: StoreLogin, signal: AbortSignal): Promise<StoreSession> {
    const { connection, select } = await logIn(port, login, signal)
    const [isCopy, seesAll] = [await isReplica(select), await seesAllDatabases(select)]

    let listed: { definitions: string | null; tables: SqlTable[] } = { definitions: null, tables: [] }
    return {
      tables: async () => {
        if (isCopy) throw new Unreadable(say.store.replica)
        const definitions = (await select(DEFINITIONS)).join()
        if (definitions !== listed.definitions) {
          const isSettled = (await select(RUNNING_DEFINITIONS)).join() === '0'
          const tables = tablesOf(await select(TABLES), await select(COLUMNS), login.database)
          listed = { definitions: isSettled ? definitions : null, tables }
        }
        await select('start transaction read only')
        const tables = await this.tables.read(listed.tables, select)
        await select('rollback')
        return seesAll ? tables : { ...tables, [OTHER_DATABASES]: { kind: 'unread', why: say.table.otherDatabases } }
      },
      async query(statement, valueOf) {
        if (!READING.test(statement)) throw new Unreadable(say.query.notSelect)
        const { text, values } = withParameters(statement, MYSQL_QUOTING, valueOf)
        await select('start transaction read only')
        const table = await execute(connection, text, values)
        await select('rollback')
        return table
      },
    }
  }

  async follow(port: number, login: StoreLogin, signal: AbortSignal): Promise<Feed | null> {
    const { select } = await logIn(port, login, signal)
    if ((await isReplica(select)) || !(await seesAllDatabases(select))) return null
    return followBinlog({ port, login, signal, select, nameOf: (...table) => nameOf(login.database, ...table) })
  }

  isRefusal(error: unknown): boolean {
    return REFUSALS.includes((error as QueryError).errno ?? 0)
  }
}

async function logIn(
  port: number,
  { user, password, database }: StoreLogin,
  signal: AbortSignal,
): Promise<{ connection: Connection; select: Select }> {
  const { default: driver } = await import('mysql2')
  signal.throwIfAborted()
  const socket = connect({ host: '127.0.0.1', port, noDelay: true })
  const connection = driver.createConnection({
    stream: socket,
    user,
    password,
    database,
    // MySQL 8 needs that for the first login of an account without TLS. The server is the lab's own, on this computer.
    allowPublicKeyRetrieval: true,
    flags: ['-LOCAL_FILES'],
    rowsAsArray: true,
    supportBigNumbers: true,
    bigNumberStrings: true,
    dateStrings: true,
    jsonStrings: true,
    maxPreparedStatements: 20,
  })
  connection.on('error', () => undefined) // the next statement fails with it
  signal.addEventListener('abort', () => {
    // The server logs a warning unless it gets a goodbye. A frozen one would keep the socket open.
    connection.end(() => undefined)
    setTimeout(() => socket.destroy(), GOODBYE_MS).unref()
  })
  const select = async (sql: string): Promise<Rows> => {
    const [rows] = await connection.promise().query(sql)
    return Array.isArray(rows) ? (rows as unknown[][]).map(textsOf) : []
  }
  const [[version]] = (await select('select version()')) as [[string]]
  const timeLimit = version.includes('MariaDB')
    ? `max_statement_time = ${STATEMENT_WITHIN_MS / 1_000}`
    : `max_execution_time = ${STATEMENT_WITHIN_MS}`
  await select(`set session ${timeLimit}, lock_wait_timeout = 1, innodb_lock_wait_timeout = 1, autocommit = 1`)
  await select('set session transaction isolation level repeatable read, read only')
  return { connection, select }
}

function execute(connection: Connection, sql: string, values: (string | null)[]): Promise<Table> {
  const rows: Rows = []
  let columns: Column[] = []
  // A `bit(1)` comes as a byte. MariaDB sends a digit for one that it has computed.
  const withoutBits = (row: unknown[]): unknown[] =>
    row.map((value, at) => (columns[at]?.type === 'boolean' && Buffer.isBuffer(value) ? value[0]! & 1 : value))
  return new Promise((resolve, reject) => {
    // Without a callback, the driver reports a lost connection only there.
    connection.once('error', reject)
    connection
      .execute({ sql, values })
      .on('fields', (fields: FieldPacket[] | undefined) => (columns = fields?.map(columnOf) ?? []))
      .on(
        'result',
        (row) => Array.isArray(row) && rows.length < ANSWER_ROWS_MAX && rows.push(textsOf(withoutBits(row))),
      )
      .on('error', (error) => reject(failureOf(error)))
      .on('end', () => {
        connection.off('error', reject)
        resolve({ columns, rows })
      })
  })
}

function columnOf({ columnType: id = -1, columnLength: width, flags, orgTable }: FieldPacket): Column {
  const isStored = orgTable !== ''
  const isInteger = INTEGERS.includes(id)
  if (width === 1 && (id === TINY || id === BIT || (isInteger && !isStored))) return { type: 'boolean', isStored }
  if (!isInteger) return { type: FRACTIONS.includes(id) ? 'number' : 'other', isStored }
  if (id === TINY) return { type: 'tiny', isStored }
  // Unlike `min(…)` and `max(…)`, a count is never NULL.
  return { type: width === COUNT_WIDTH ? 'count' : Number(flags) & NOT_NULL ? 'integer' : 'number', isStored }
}

const failureOf = (error: QueryError): Error =>
  error.fatal || error.sqlState === undefined ? error : failedStatement(error.message, error.sqlState)

/** MySQL 8.4 knows only the first statement, and older servers only the second. Both need a privilege. */
async function isReplica(select: Select): Promise<boolean> {
  const rows = await select('show replica status')
    .catch(() => select('show slave status'))
    .catch(() => [])
  return rows.length > 0
}

async function seesAllDatabases(select: Select): Promise<boolean> {
  return (await select('show grants')).some(([grant]) => /^GRANT (?:ALL|SELECT)\b.* ON \*\.\* /.test(grant!))
}

const textsOf = (row: readonly unknown[]): Rows[number] => row.map((value) => (value === null ? null : String(value)))

const quoted = (name: string): string => `\`${name.replaceAll('`', '``')}\``

/** Each value is preceded by its length, so that NULL, an empty text and a comma in a value stay apart. */
function bytesOf(columns: readonly Rows[number][]): string {
  const values = columns.map(([, , name]) => `cast(t.${quoted(name!)} as binary)`)
  return `concat_ws(',', ${values.map((value) => `ifnull(length(${value}), -1), ${value}`).join(', ')})`
}

const hashOf = (columns: readonly Rows[number][]): string => `left(sha2(${bytesOf(columns)}, 256), 15)`

const nameOf = (main: string, database: string, table: string): string =>
  database === main ? table : `${database}.${table}`

function tablesOf(tables: Rows, allColumns: Rows, main: string): SqlTable[] {
  const columnsOf = Map.groupBy(allColumns, ([database, table]) => `${quoted(database!)}.${quoted(table!)}`)
  return tables.map(([database, table, engine, bytes]) => {
    const from = `${quoted(database!)}.${quoted(table!)}`
    const columns = columnsOf.get(from) ?? []
    const key = columns.filter(([, , , kind]) => kind === 'PRI')
    const serial = columns.find(([, , , , extra]) => extra?.includes('auto_increment'))?.[2]
    return {
      name: nameOf(main, database!, table!),
      from,
      identity: key.length > 0 ? hashOf(key) : `''`,
      content: hashOf(columns),
      version: `cast(conv(${hashOf(columns)}, 16, 10) as unsigned)`,
      bytes: String(Number(bytes)),
      serial: serial ? quoted(serial) : null,
      obstacle: REMOTE.test(engine ?? '') ? say.table.remote : columns.length === 0 ? say.table.forbidden : null,
    }
  })
}
