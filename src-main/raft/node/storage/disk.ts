/**
 * The file layer of the log. A write is on the device when its promise resolves. Disk failpoints act here.
 *
 * Files are filled with zeroes ahead of the written part. A sync inside the existing length changes no file size, so
 * the file system's journal needs no commit. All nodes of a machine and their snapshots share that journal.
 */
import { constants } from 'node:fs'
import { dirname } from 'node:path'
import { Failpoints } from '../failpoints'
import { type Clock, type FileHandle, type NodeHost, realHost } from '../host'

export interface DiskOptions {
  /** the failpoints of this node; default none */
  failpoints?: Failpoints
  /** default: the computer of this process */
  host?: NodeHost
}

/** Less than the shortest record, so that a torn write damages only its last record. */
const TORN_BYTES = 12
/** A file grows by its own length, so that a short log stays short, and by at most this. */
const FILL_BYTES_MAX = 1024 * 1024
const ZEROES = Buffer.alloc(FILL_BYTES_MAX)
/** Writes and syncs in one call. Other systems lack the flag, or leave out the drive's own cache. */
const SYNCED = process.platform === 'linux' ? constants.O_DSYNC : 0

/** Opens or creates the file. The name of a new file is durable when this resolves. */
export async function openLogFile(path: string, options: DiskOptions = {}): Promise<LogFile> {
  const flags = constants.O_RDWR | constants.O_CREAT | SYNCED
  const { host = realHost() } = options
  const handle = await host.files.open(path, flags, 0o600)
  await syncFolder(host, dirname(path))
  return new LogFile(path, handle, options.failpoints ?? new Failpoints({}, host), host.clock)
}

export class LogFile {
  /** the end of the last write, and the end of the zeroes after it */
  private end = 0
  private filledTo = 0

  constructor(
    readonly path: string,
    private readonly handle: FileHandle,
    private readonly failpoints: Failpoints,
    private readonly clock: Clock,
  ) {}

  /** reads the whole file as the previous process left it */
  readAll(): Promise<Buffer> {
    return this.handle.readFile()
  }

  /** Writes all of `bytes` at `position`, the end of the written part. Calls must not overlap. */
  async write(bytes: Buffer, position: number): Promise<void> {
    await this.beforeWrite()
    if (this.failpoints.has('torn-write')) await this.tearWrite(bytes, position)
    await this.beforeSync()
    this.end = position + bytes.length
    let all = bytes
    if (this.end > this.filledTo) {
      const fillBytes = Math.min(this.end, FILL_BYTES_MAX)
      all = Buffer.concat([bytes, ZEROES.subarray(0, fillBytes)])
      this.filledTo = this.end + fillBytes
    }
    await writeAll(this.handle, all, position)
    if (SYNCED === 0) await this.handle.datasync()
  }

  async truncate(length: number): Promise<void> {
    await this.handle.truncate(length)
    await this.handle.datasync()
    this.filledTo = length
  }

  async close(): Promise<void> {
    if (this.end > 0 && this.filledTo > this.end) await this.truncate(this.end)
    await this.handle.close()
  }

  /** Writes all but the end of `bytes`, then kills this process. No part of this write has been acknowledged. */
  private async tearWrite(bytes: Buffer, position: number): Promise<void> {
    await writeAll(this.handle, bytes.subarray(0, Math.max(1, bytes.length - TORN_BYTES)), position)
    await this.handle.datasync()
    if (this.failpoints.has('torn-write')) process.kill(process.pid, 'SIGKILL') // the failpoint may have ended meanwhile
  }

  /** Applies the failpoints of writes. @throws ENOSPC or EIO, like the system */
  private async beforeWrite(): Promise<void> {
    await this.failpoints.wait(() => (this.failpoints.has('disk-hang') ? Infinity : 0))
    if (this.failpoints.has('disk-full')) throw systemError('ENOSPC', 'no space left on device', 'write')
    this.throwIfBroken('write')
  }

  /** Applies the failpoints of syncs. @throws EIO, like the system */
  private async beforeSync(): Promise<void> {
    const startedMs = this.clock.nowMs()
    await this.failpoints.wait(() =>
      this.failpoints.has('disk-hang') ? Infinity : this.delayMs(startedMs) - (this.clock.nowMs() - startedMs),
    )
    this.throwIfBroken('fdatasync')
  }

  /** @returns the extra duration of an fsync that started at this time */
  private delayMs(startedMs: number): number {
    return this.failpoints
      .of('fsync-slow')
      .reduce(
        (sum, { delayMs, growMsPerS, sinceMs }) =>
          sum + delayMs + (growMsPerS * Math.max(0, startedMs - sinceMs)) / 1_000,
        0,
      )
  }

  private throwIfBroken(syscall: string): void {
    if (this.failpoints.has('disk-error')) throw systemError('EIO', 'i/o error', syscall)
  }
}

/** Writes all of `bytes`. The system may take them in several steps. */
export async function writeAll(handle: FileHandle, bytes: Buffer, position: number): Promise<void> {
  for (let done = 0; done < bytes.length;) {
    const { bytesWritten } = await handle.write(bytes, done, bytes.length - done, position + done)
    done += bytesWritten
  }
}

/** Replaces the content of a file, or creates it. The name of a new file is not durable yet. */
export async function writeSynced({ files }: NodeHost, path: string, content: string | Buffer): Promise<void> {
  const handle = await files.open(path, 'w', 0o600)
  try {
    await handle.writeFile(content)
    await handle.sync()
  } finally {
    await handle.close()
  }
}

/** Replaces a small file, or creates it. Whatever happens meanwhile, it has its old or its new content. */
export async function replaceDurably(host: NodeHost, path: string, content: string): Promise<void> {
  await writeSynced(host, `${path}.new`, content)
  await host.files.rename(`${path}.new`, path)
  await syncFolder(host, dirname(path))
}

/** Returns the result of a file operation; null if the file or folder does not exist. */
export function ifExists<T>(operation: Promise<T>): Promise<T | null> {
  return operation.catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return null
    throw error
  })
}

/** Makes file names durable: they are stored in the folder, which must be synced separately. */
export async function syncFolder({ files }: Pick<NodeHost, 'files'>, path: string): Promise<void> {
  const handle = await files.open(path, constants.O_RDONLY)
  try {
    await handle.sync()
  } finally {
    await handle.close()
  }
}

function systemError(code: string, what: string, syscall: string): Error {
  return Object.assign(new Error(`${code}: ${what}, ${syscall}`), { code, syscall })
}
