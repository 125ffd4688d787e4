/**
 * Reads the SQLite files that a service keeps in the folders of its nodes. It opens a copy, because a reader's lock could
 * make a write of the service fail. Files elsewhere are the user's, and are only named.
 */
import {
  closeSync,
  copyFileSync,
  type Dirent,
  existsSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readSync,
  rmSync,
  statSync,
} from 'node:fs'
import { join, relative, sep } from 'node:path'
import { messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { StoreSnapshot, Tables } from '@shared/call-by-call/data/snapshot'
import { hashedTablesIn } from '../../store/other-database'
import type { QueryAnswer } from '../../cluster/data'
import { Unreadable } from './reader'
import { HASHED } from './sql-tables'
import type { DataStore } from './store'

const say = message.stores

const NAME = /\.(?:db3?|sqlite3?)$/i
const HEADER = 'SQLite format 3\0'
/** Together with these files, a copy has all that was committed. */
const PARTS = ['', '-wal', '-journal']
const BYTES_MAX = 32e6
const FOLDERS_MAX = 200
const DEPTH_MAX = 3
const COPIES_MAX = 3
/** Two writes can give a file the same time if they are less than this apart. */
const TICK_MS = 20

export interface SqliteFiles {
  /** the folders of its nodes, which belong to the lab */
  places: readonly { id: string; dir: string }[]
  /** the user's folder, in which its commands run; null = it is a container */
  userFolder: string | null
  /** the service's variables and arguments */
  texts: readonly string[]
  /** a folder of the lab, for the copies */
  scratch: string
  /** when the system was started, in ms since 1970 */
  sinceMs: number
  /** why it is unread if it has no such file; null = it is then taken to have no data */
  otherwise: Message | null
}

export class SqliteStore implements DataStore {
  /** by path */
  private readonly known = new Map<string, { version: string; tables: Tables }>()

  constructor(private readonly files: SqliteFiles) {}

  async snapshot(): Promise<StoreSnapshot | null> {
    const { places } = this.files
    try {
      const own = places.flatMap(({ id, dir }) =>
        this.pathsIn(dir).map((path) => ({
          path,
          name: join(places.length > 1 ? id : '', relative(dir, path)),
        })),
      )
      if (own.length === 0) {
        const why = this.isElsewhere() ? say.sqlite.elsewhere : this.files.otherwise
        return why && { kind: 'unread', why }
      }
      const tables = own.flatMap(({ path, name }) =>
        Object.entries(this.tablesOf(path)).map(([table, rows]) => [`${table} (${name})`, rows]),
      )
      return { kind: 'read', tables: Object.fromEntries(tables) }
    } catch (error) {
      return { kind: 'unread', why: error instanceof Unreadable ? error.text : say.store.failed(messageOf(error)) }
    }
  }

  /** The driver can't interrupt a statement, so one that never ends would stop the engine. */
  async query(): Promise<QueryAnswer> {
    return { kind: 'unknown', why: say.sqlite.noQueries }
  }

  close(): void {}

  /** The search ends after some folders, so it may not reach a file again that it has found before. */
  private pathsIn(dir: string): string[] {
    const found = [...this.known.keys()].filter((path) => path.startsWith(dir + sep) && existsSync(path))
    return [...new Set([...found, ...databasesIn(dir, DEPTH_MAX)])]
  }

  /** Whether the service names an SQLite database outside the lab, or one in its folder has been written since the start. */
  private isElsewhere(): boolean {
    const { places, userFolder, texts, sinceMs } = this.files
    const isNamed = (text: string): boolean =>
      (/^(?:jdbc:)?sqlite[\w+]*:/i.test(text) || /\.sqlite3?$/i.test(text)) &&
      !text.includes(':memory:') &&
      (userFolder === null || !places.some(({ dir }) => text.includes(dir)))
    const written = userFolder === null ? [] : databasesIn(userFolder, 1).flatMap(statsOf)
    return texts.some(isNamed) || written.some(({ mtimeMs }) => mtimeMs >= sinceMs)
  }

  private tablesOf(path: string): Tables {
    const versionOf = (): string =>
      statsOf(path)
        .map(({ mtimeMs, size }) => `${mtimeMs} ${size}`)
        .join()
    const old = this.known.get(path)
    if (old?.version === versionOf()) return old.tables
    if (statsOf(path).reduce((sum, { size }) => sum + size, 0) > BYTES_MAX)
      throw new Unreadable(say.sqlite.tooLarge(BYTES_MAX / 1e6))
    for (let copies = 0; copies < COPIES_MAX; copies++) {
      const folder = mkdtempSync(join(this.files.scratch, 'sqlite-'))
      try {
        const [stats, version] = [statsOf(path), versionOf()]
        const isSettled = stats.every(({ mtimeMs }) => mtimeMs < Date.now() - TICK_MS)
        for (const { part } of stats) copyFileSync(path + part, join(folder, `copy${part}`))
        if (versionOf() !== version) continue
        const tables = hashedTablesIn(join(folder, 'copy'), HASHED)
        this.known.set(path, { version: isSettled ? version : '', tables })
        return tables
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error // a journal has gone with its commit
      } finally {
        rmSync(folder, { recursive: true, force: true })
      }
    }
    throw new Unreadable(say.sqlite.busy)
  }
}

const statsOf = (path: string) =>
  PARTS.flatMap((part) => {
    const stats = statSync(path + part, { throwIfNoEntry: false })
    return stats ? { part, mtimeMs: stats.mtimeMs, size: stats.size } : []
  })

/** Returns the SQLite files in a folder, up to this depth. It follows no links. */
function databasesIn(root: string, depthMax: number): string[] {
  const found: string[] = []
  const folders = [{ folder: root, depth: 1 }]
  for (const { folder, depth } of folders)
    for (const entry of entriesOf(folder)) {
      const path = join(folder, entry.name)
      if (entry.isFile() && NAME.test(entry.name) && headerOf(path) === HEADER) found.push(path)
      if (entry.isDirectory() && depth < depthMax && folders.length < FOLDERS_MAX)
        folders.push({ folder: path, depth: depth + 1 })
    }
  return found
}

/** The service may remove a temporary folder at any time. */
function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return []
    throw error
  }
}

function headerOf(path: string): string {
  const [file, bytes] = [openSync(path, 'r'), Buffer.alloc(HEADER.length)]
  try {
    return bytes.toString('latin1', 0, readSync(file, bytes))
  } finally {
    closeSync(file)
  }
}
