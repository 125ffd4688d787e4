/**
 * Notices when a whole file system is flushed, as by another program's `sync`. A power cut then finds little to drop,
 * even from a program that never syncs.
 *
 * It keeps a few unsynced files of its own, the markers. An `fsync` of another file leaves them unsynced, and a flush
 * doesn't. They have no names, so nothing stays behind if the engine dies.
 */
import { randomUUID } from 'node:crypto'
import { type FileHandle, open, readFile, realpath, unlink } from 'node:fs/promises'
import { join } from 'node:path'
import { extentsOf } from './extents'

const MARKERS = 3
/** After this time the kernel writes a file by itself. It is usually 30 s, but servers are often tuned to less. */
const EXPIRY_SETTING = '/proc/sys/vm/dirty_expire_centisecs'

/** Returns how often a marker is made, so that none is kept until it expires, nor for more than 12 s. */
export function renewEveryMs(expirySetting: string): number {
  const expiryMs = Number(expirySetting) * 10 || Infinity
  return Math.max(250, Math.min(4_000, expiryMs / (MARKERS + 1)))
}

export class FlushWatch {
  /** oldest first; null = it could not be written */
  private readonly markers: (FileHandle | null)[] = []
  private last: Promise<unknown> = Promise.resolve()
  private timer: NodeJS.Timeout | undefined

  /** @param folder any one on the file system */
  constructor(private readonly folder: string) {}

  async start(): Promise<void> {
    const everyMs = renewEveryMs(await readFile(EXPIRY_SETTING, 'utf8').catch(() => ''))
    this.timer = setInterval(() => void this.renew(), everyMs).unref()
    await this.renew()
  }

  /** Whether a flush may have happened since the oldest marker was made, which is usually 8 to 12 s ago. */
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
