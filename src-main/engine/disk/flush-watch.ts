/**
 * Notices when a whole file system is flushed, as by another program's `sync`. A power cut then finds little to drop,
 * even from a program that never syncs.
 *
 * It keeps a few unsynced files of its own, the markers. An `fsync` of another file leaves them unsynced, and a flush
 * doesn't. They have no names, so nothing stays behind if the engine dies.
 */
import { randomUUID } from 'node:crypto'
import { type FileHandle, open, realpath, unlink } from 'node:fs/promises'
import { join } from 'node:path'
import { extentsOf } from './extents'

/** The kernel writes a file by itself after about 30 s, so a marker is kept for only 12 s. */
const RENEW_EVERY_MS = 4_000
const MARKERS = 3

export class FlushWatch {
  /** oldest first; null = it could not be written */
  private readonly markers: (FileHandle | null)[] = []
  private last: Promise<unknown> = Promise.resolve()
  private timer: NodeJS.Timeout | undefined

  /** @param folder any one on the file system */
  constructor(private readonly folder: string) {}

  async start(): Promise<void> {
    this.timer = setInterval(() => void this.renew(), RENEW_EVERY_MS).unref()
    await this.renew()
  }

  /** Whether a flush may have happened in the last 8 to 12 s, but not before the start. */
  wasFlushed(): Promise<boolean> {
    return this.inTurn(async () => {
      const [oldest] = this.markers
      if (!oldest) return true
      const [extents = []] = await extentsOf([join(await realpath('/proc/self'), 'fd', String(oldest.fd))])
      return extents.length === 0 || extents.some(({ state }) => state !== 'delalloc')
    })
  }

  async stop(): Promise<void> {
    clearInterval(this.timer)
    await this.inTurn(() => Promise.allSettled(this.markers.splice(0).map(async (marker) => marker?.close())))
  }

  private renew(): Promise<unknown> {
    return this.inTurn(async () => {
      this.markers.push(await newMarker(this.folder).catch(() => null))
      if (this.markers.length > MARKERS) await Promise.allSettled([this.markers.shift()?.close()])
    })
  }

  /** A marker must not be closed while it is examined. */
  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.last.then(work)
    this.last = result.catch(() => undefined)
    return result
  }
}

async function newMarker(folder: string): Promise<FileHandle> {
  const path = join(folder, `.power-cut-${randomUUID()}`)
  const file = await open(path, 'ax', 0o600)
  try {
    await unlink(path)
    await file.write(Buffer.alloc(1_000, 1))
    return file
  } catch (error) {
    await file.close()
    throw error
  }
}
