/**
 * The files of a simulated node, in memory. They survive its process. A power failure loses what was not synced, and
 * may leave a part of what was being written.
 */
import { constants } from 'node:fs'
import { dirname } from 'node:path'
import { drawIndex } from '@shared/stats/random'
import type { FileHandle, Files } from '../node/host'
import type { EventQueue } from './event-queue'
import type { SimulatedProcess } from './process'

export type FileOperation = 'open' | 'read' | 'write' | 'truncate' | 'sync' | 'list' | 'mkdir' | 'rename' | 'remove'

const usualDelayMs = (operation: FileOperation): number => (operation === 'sync' || operation === 'write' ? 0.2 : 0.01)

const FORMER_MAX = 8

/** An operation that the system has accepted and not finished. */
interface Pending {
  process: SimulatedProcess
  finish: () => void
  /** what of it may reach the device if the power fails now */
  write: { file: File; bytes: Buffer; position: number } | null
}

export class SimulatedDisk {
  /** how long an operation takes */
  delayMs: (operation: FileOperation, path: string) => number = usualDelayMs
  /** Called before each operation takes effect. It may throw the error that the system would report. */
  beforeEach: (operation: FileOperation, path: string) => void = () => undefined
  /** Called when an operation begins. */
  onBegin: (operation: FileOperation, path: string, delayMs: number) => void = () => undefined
  /** Writes beyond this fail with ENOSPC. */
  capacityBytes = Infinity
  private names = new Map<string, File | 'folder'>()
  private durableNames = new Map<string, File | 'folder'>()
  private readonly pending = new Set<Pending>()
  private busySinceMs = 0
  /** how long the disk worked the last times */
  private readonly formerMs: number[] = []
  private busyUntilMs = 0

  /**
   * @param onDurable called when written bytes would survive a power failure from now on; gets all bytes from there on
   * @param onFolderSynced called when the names in a folder would survive it
   */
  constructor(
    private readonly queue: EventQueue,
    private readonly onDurable: (path: string, position: number, bytes: Buffer) => void = () => undefined,
    private readonly onFolderSynced: (path: string) => void = () => undefined,
  ) {}

  /** Restores the speed and the capacity. */
  reset(): void {
    this.delayMs = usualDelayMs
    this.beforeEach = () => undefined
    this.capacityBytes = Infinity
  }

  /** The system finishes what a killed process has begun. */
  finish(process: SimulatedProcess): void {
    for (const one of [...this.pending]) if (one.process === process && this.pending.delete(one)) one.finish()
  }

  /**
   * Loses what was not synced. Parts of it may survive: the first files and names that were changed, and the beginning
   * of each write in progress.
   *
   * @param random decides what survives; 0 = nothing
   * @returns whether a write was in progress, and how much of it survived
   */
  failPower(random: () => number = () => 0): 'idle' | 'lost' | 'torn' | 'survived' {
    let fate: 'idle' | 'lost' | 'torn' | 'survived' = 'idle'
    const areNamesDurable = random() > 0.5
    if (areNamesDurable) this.durableNames = new Map(this.names)
    else this.names = new Map(this.durableNames)
    for (const file of this.names.values()) if (file !== 'folder') file.loseUnsynced(random)
    for (const { write } of this.pending) {
      if (write === null) continue
      const { file, bytes, position } = write
      const reached = random() > 0.8 ? bytes.length : drawIndex(random, bytes.length)
      fate = reached === 0 ? 'lost' : reached < bytes.length ? 'torn' : 'survived'
      if (reached > 0) file.write(bytes.subarray(0, reached), position, true)
    }
    this.pending.clear()
    return fate
  }

  /**
   * Returns for how long the disk has worked at most, now or recently. A process may pause between two steps of one
   * write, so two periods count together.
   */
  get busyMs(): number {
    const currentMs = (this.pending.size > 0 ? this.queue.nowMs : this.busyUntilMs) - this.busySinceMs
    const periodsMs = [...this.formerMs, currentMs]
    return Math.max(...periodsMs.map((ms, i) => ms + (periodsMs[i - 1] ?? 0)))
  }

  /** Returns the files whose path contains `part`, with their content. Changing the content damages the file. */
  find(part = ''): { path: string; content: Buffer }[] {
    return [...this.names].flatMap(([path, file]) =>
      file !== 'folder' && path.includes(part) ? [{ path, content: file.content }] : [],
    )
  }

  /** Removes a file or a folder, as a damaged file system might. */
  lose(path: string): void {
    for (const names of [this.names, this.durableNames]) {
      for (const name of names.keys()) if (name === path || name.startsWith(`${path}/`)) names.delete(name)
    }
  }

  get usedBytes(): number {
    return this.find().reduce((sum, { content }) => sum + content.length, 0)
  }

  /** Returns the file functions of a process. */
  filesOf(process: SimulatedProcess): Files {
    const operate: Operate = (operation, path, work, write) => this.operate(process, operation, path, work, write)
    return {
      open: (path, flags) => operate('open', path, () => this.open(path, flags, operate)),
      readFile: (path) => operate('read', path, () => Buffer.from(this.fileAt(path).content)),
      readdir: (path) => operate('list', path, () => this.list(path)),
      mkdir: (path) => operate('mkdir', path, () => this.makeFolder(path)),
      unlink: (path) => operate('remove', path, () => this.remove(path, false)),
      rm: (path, { force = false } = {}) => operate('remove', path, () => this.remove(path, force)),
      rename: (from, to) =>
        operate('rename', from, () => {
          this.names.set(to, this.fileAt(from))
          this.names.delete(from)
        }),
    }
  }

  private operate<T>(
    process: SimulatedProcess,
    operation: FileOperation,
    path: string,
    work: () => T,
    write: Pending['write'] = null,
  ): Promise<T> {
    return new Promise((resolve, reject) => {
      const finish = (): void => {
        try {
          this.beforeEach(operation, path)
          const result = work()
          process.serve('file', () => resolve(result))
        } catch (error) {
          process.serve('file', () => reject(error as Error))
        }
      }
      if (this.pending.size === 0 && this.queue.nowMs > this.busyUntilMs) this.beginToWork()
      const one: Pending = { process, finish, write }
      this.pending.add(one)
      const delayMs = this.delayMs(operation, path)
      this.queue.after(delayMs, () => {
        if (!this.pending.delete(one)) return
        this.busyUntilMs = this.queue.nowMs
        finish()
      })
      this.onBegin(operation, path, delayMs)
    })
  }

  private beginToWork(): void {
    this.formerMs.push(this.busyUntilMs - this.busySinceMs)
    if (this.formerMs.length > FORMER_MAX) this.formerMs.shift()
    this.busySinceMs = this.queue.nowMs
  }

  private open(path: string, flags: string | number, operate: Operate): FileHandle {
    if (this.names.get(path) === 'folder') {
      return { ...CLOSED, sync: () => operate('sync', path, () => this.syncFolder(path)) }
    }
    const mayCreate = typeof flags === 'string' ? flags.startsWith('w') : (flags & constants.O_CREAT) !== 0
    const isSynced = typeof flags === 'number' && constants.O_DSYNC !== undefined && (flags & constants.O_DSYNC) !== 0
    if (flags === 'wx' && this.names.has(path)) throw systemError('EEXIST', path)
    if (mayCreate && !this.names.has(path)) {
      if (this.names.get(dirname(path)) !== 'folder') throw systemError('ENOENT', path)
      this.names.set(path, new File((position, bytes) => this.onDurable(path, position, bytes)))
    }
    const file = this.fileAt(path)
    if (flags === 'w') file.resize(0)
    const write = (bytes: Buffer, position: number): { bytesWritten: number } => {
      const grownBytes = position + bytes.length - file.content.length
      if (grownBytes > 0 && this.capacityBytes < Infinity && this.usedBytes + grownBytes > this.capacityBytes)
        throw systemError('ENOSPC', path)
      file.write(bytes, position, isSynced)
      return { bytesWritten: bytes.length }
    }
    return {
      read: (buffer, offset, length, position) =>
        operate('read', path, () => ({
          bytesRead: file.content.copy(buffer, offset, position, Math.min(file.content.length, position + length)),
        })),
      write: (buffer, offset, length, position) => {
        const bytes = buffer.subarray(offset, offset + length)
        return operate('write', path, () => write(bytes, position), isSynced ? { file, bytes, position } : null)
      },
      readFile: () => operate('read', path, () => Buffer.from(file.content)),
      writeFile: (data) => operate('write', path, () => void write(Buffer.from(data as string), 0)),
      truncate: (length) => operate('truncate', path, () => file.resize(length)),
      stat: () => operate('read', path, () => ({ size: file.content.length })),
      sync: () => operate('sync', path, () => file.sync()),
      datasync: () => operate('sync', path, () => file.sync()),
      close: () => Promise.resolve(),
    }
  }

  private fileAt(path: string): File {
    const file = this.names.get(path)
    if (file === undefined || file === 'folder') throw systemError(file === 'folder' ? 'EISDIR' : 'ENOENT', path)
    return file
  }

  private list(path: string): string[] {
    if (this.names.get(path) !== 'folder') throw systemError('ENOENT', path)
    return [...this.names.keys()].filter((name) => isIn(path, name)).map((name) => name.slice(path.length + 1))
  }

  private makeFolder(path: string): void {
    if (this.names.has(path)) return
    if (dirname(path) !== path) this.makeFolder(dirname(path))
    this.names.set(path, 'folder')
    this.durableNames.set(path, 'folder')
  }

  private remove(path: string, force: boolean): void {
    if (!force && !this.names.has(path)) throw systemError('ENOENT', path)
    for (const name of this.names.keys()) if (name === path || name.startsWith(`${path}/`)) this.names.delete(name)
  }

  private syncFolder(path: string): void {
    for (const names of [this.durableNames, this.names]) {
      for (const name of names.keys()) {
        if (!isIn(path, name)) continue
        const file = this.names.get(name)
        if (file === undefined) this.durableNames.delete(name)
        else this.durableNames.set(name, file)
      }
    }
    this.onFolderSynced(path)
  }
}

/** Returns whether a folder itself has this file. */
const isIn = (folder: string, path: string): boolean =>
  path.lastIndexOf('/') === folder.length && path.startsWith(folder)

type Operate = <T>(operation: FileOperation, path: string, work: () => T, write?: Pending['write']) => Promise<T>

/** A change that is not synced: what it replaced, and the length before. */
interface Change {
  position: number
  before: Buffer
  length: number
  /** 0 if the file was only shortened or extended */
  writtenBytes: number
}

class File {
  private bytes = Buffer.alloc(0)
  private length = 0
  /** oldest first */
  private unsynced: Change[] = []

  constructor(private readonly onDurable: (position: number, bytes: Buffer) => void) {}

  get content(): Buffer {
    return this.bytes.subarray(0, this.length)
  }

  write(bytes: Buffer, position: number, isSynced: boolean): void {
    if (!isSynced) this.change(position, position + bytes.length, bytes.length)
    this.reserve(position + bytes.length)
    bytes.copy(this.bytes, position)
    this.length = Math.max(this.length, position + bytes.length)
    if (!isSynced) return
    this.sync()
    this.onDurable(position, this.content.subarray(position)) // the zeroes there may complete a torn record
  }

  resize(length: number): void {
    this.change(length, this.length, 0)
    this.reserve(length)
    this.bytes.fill(0, Math.min(length, this.length))
    this.length = length
  }

  sync(): void {
    if (this.unsynced.length === 0) return
    const synced = this.unsynced
    this.unsynced = []
    for (const { position, writtenBytes } of synced)
      if (writtenBytes > 0) this.onDurable(position, this.content.subarray(position, position + writtenBytes))
  }

  /** Undoes changes, the newest first. */
  loseUnsynced(random: () => number): void {
    const kept = drawIndex(random, this.unsynced.length + 1)
    while (this.unsynced.length > kept) {
      const { position, before, length } = this.unsynced.pop()!
      this.reserve(length)
      before.copy(this.bytes, position)
      this.bytes.fill(0, length)
      this.length = length
    }
    this.sync()
  }

  private change(position: number, end: number, writtenBytes: number): void {
    this.unsynced.push({
      position,
      before: Buffer.from(this.content.subarray(position, end)),
      length: this.length,
      writtenBytes,
    })
  }

  private reserve(length: number): void {
    if (length > this.bytes.length)
      this.bytes = Buffer.concat([this.content, Buffer.alloc(Math.max(length, 2 * this.length) - this.length)])
  }
}

/** A folder can only be synced and closed. */
const refuse = (): Promise<never> => Promise.reject(systemError('EISDIR', 'a folder'))
const CLOSED: FileHandle = {
  read: refuse,
  write: refuse,
  readFile: refuse,
  writeFile: refuse,
  truncate: refuse,
  stat: refuse,
  sync: refuse,
  datasync: refuse,
  close: () => Promise.resolve(),
}

/**
 * Without a stack, which would take longer than the operation: a node that starts looks for files that do not exist.
 */
function systemError(code: string, path: string): Error {
  const { stackTraceLimit } = Error
  Error.stackTraceLimit = 0
  const error = Object.assign(new Error(`${code}: ${path}`), { code })
  Error.stackTraceLimit = stackTraceLimit
  return error
}
