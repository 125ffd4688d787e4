/** Follows the commits of MySQL and MariaDB, by reading their row binlog as a replica does. */
import type ZongJi from '@vlasky/zongji'
import type { AnyBinlogEvent, RotateEvent } from '@vlasky/zongji'
import type { QueryError } from 'mysql2'
import { message } from '@shared/languages/message'
import { cascadedTables, readReferences, type Reference } from './mysql-cascades'
import { BinlogChanges } from './mysql-changes'
import type { Commits, Feed, StoreLogin } from './reader'
import type { Select } from './sql-tables'

const say = message.stores

/** With other values, the binlog lacks rows, old values or the names of columns, or the driver can't decode it. */
const NEEDED = { log_bin: 'ON', binlog_format: 'ROW', binlog_row_image: 'FULL', binlog_row_metadata: 'FULL' }
const UNWANTED = { binlog_transaction_compression: 'ON', binlog_row_value_options: 'PARTIAL_JSON' }
/** MySQL 9.6 logs the rows of cascades, unless this is on. */
const UNLOGGED_CASCADES = 'innodb_native_foreign_keys'
const SETTINGS = `show global variables where variable_name in
  ('${[...Object.keys(NEEDED), ...Object.keys(UNWANTED), UNLOGGED_CASCADES].join(`', '`)}')`
/** The server ends the stream of a replica when another one comes with its id. */
const REPLICA_ID = 2 ** 32 - 2
/** A server may be set to close idle connections after seconds. */
const STAY_OPEN = 'set session wait_timeout = 86400'
/** the account lacks a privilege */
const DENIED = [1045, 1227]
const SYNTAX_ERROR = 1064

interface Position {
  /** the number at the end of the file's name */
  file: number
  offset: number
}

export interface Binlog {
  port: number
  login: StoreLogin
  signal: AbortSignal
  select: Select
  nameOf(database: string, table: string): string
}

let lastServerId = 1_000

/** Returns the options for one server. `loose` lets it start even if it doesn't know an option. */
export const binlogOptions = (): string[] => [
  '--log-bin',
  // MySQL 5.7 doesn't start a binlog without an id, and a replica needs another one than its primary.
  `--server-id=${++lastServerId}`,
  '--sync-binlog=0',
  '--loose-binlog-format=ROW',
  '--loose-binlog-row-image=FULL',
  '--loose-binlog-row-metadata=FULL',
  // With a binlog, the server would otherwise refuse the application's functions and triggers.
  '--loose-log-bin-trust-function-creators=1',
]

/** Returns null if the server's binlog doesn't have each row, or if the account may not read it. */
export async function followBinlog(binlog: Binlog): Promise<Feed | null> {
  const { port, login, signal, select } = binlog
  const settings: Record<string, string> = Object.fromEntries(await select(SETTINGS))
  const isSet = ([name, value]: [string, string]): boolean => settings[name] === value
  if (!Object.entries(NEEDED).every(isSet) || Object.entries(UNWANTED).some(isSet)) return null
  try {
    // MySQL 8.4 knows only the first statement, and older servers only the second.
    const status = await select('show binary log status').then(
      () => 'show binary log status',
      (error: QueryError) => (error.errno === SYNTAX_ERROR ? 'show master status' : Promise.reject(error)),
    )
    const [filename, offset, onlyDatabases, ignoredDatabases] = (await select(status))[0]!
    if (onlyDatabases || ignoredDatabases) return null

    const { default: ZongJi } = await import('@vlasky/zongji')
    signal.throwIfAborted()
    const { user, password } = login
    const stream = new ZongJi({
      host: '127.0.0.1',
      port,
      user,
      password,
      allowPublicKeyRetrieval: true,
      dateStrings: true,
      jsonStrings: true,
      timezone: 'Z',
    })
    signal.addEventListener('abort', () => stream.stop())
    const feed = new BinlogFeed(binlog, stream, status, settings[UNLOGGED_CASCADES] === 'OFF')
    stream.start({
      serverId: REPLICA_ID,
      filename: filename!,
      position: Number(offset),
      excludeSchema: { mysql: true, sys: true },
    })
    await Promise.all([select(STAY_OPEN), stream.ctrlConnection!.promise().query(STAY_OPEN), feed.next()])
    return feed
  } catch (error) {
    if (DENIED.includes((error as QueryError).errno ?? 0)) return null
    throw error
  }
}

class BinlogFeed implements Feed {
  private readonly changes: BinlogChanges
  /** The stream begins with an event that says where it is. */
  private read: Position = { file: 0, offset: 0 }
  private failure: unknown = null
  private wake = (): void => undefined
  private known: { definitions: number; references: Reference[] } | null = null

  /** @param status the statement that returns the end of the binlog */
  constructor(
    private readonly binlog: Binlog,
    stream: ZongJi,
    private readonly status: string,
    private readonly logsCascades: boolean,
  ) {
    this.changes = new BinlogChanges(binlog.nameOf)
    stream.on('binlog', (event) => this.add(event))
    stream.on('error', (error) => this.fail(error))
    binlog.signal.addEventListener('abort', () => this.fail(binlog.signal.reason))
  }

  async next(): Promise<Commits> {
    const [filename, offset] = (await this.binlog.select(this.status))[0]!
    const end = positionOf(filename!, Number(offset))
    while (this.failure === null && isBefore(this.read, end)) await new Promise<void>((wake) => (this.wake = wake))
    if (this.failure !== null) throw this.failure
    const commits = this.changes.take()
    if (!this.logsCascades && commits.writes.some(({ before }) => before !== null))
      for (const table of cascadedTables(commits.writes, await this.references()))
        commits.unseen.push({ table, extent: 'updates', why: say.table.cascade })
    return commits
  }

  private add(event: AnyBinlogEvent): void {
    if (this.failure !== null) return
    try {
      this.changes.add(event)
    } catch (error) {
      return this.fail(error)
    }
    if (event.getTypeName() === 'Rotate') {
      const { binlogName, position } = event as RotateEvent
      this.read = positionOf(binlogName, position)
    } else this.read.offset = Math.max(this.read.offset, event.nextPosition)
    this.wake()
  }

  private fail(error: unknown): void {
    this.failure ??= error
    this.wake()
  }

  private async references(): Promise<Reference[]> {
    const { definitions } = this.changes
    if (this.known?.definitions !== definitions)
      this.known = { definitions, references: await readReferences(this.binlog.select, this.binlog.nameOf) }
    return this.known.references
  }
}

const positionOf = (filename: string, offset: number): Position => ({
  file: Number(filename.split('.').at(-1)),
  offset,
})

const isBefore = (a: Position, b: Position): boolean => (a.file === b.file ? a.offset < b.offset : a.file < b.file)
