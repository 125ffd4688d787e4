/**
 * The files of a partly received snapshot, in a folder named after the stream. They survive a restart, and their
 * lengths tell where to continue. The manifest's checksums verify the content at the end.
 */
import { join } from 'node:path'
import type { FileHandle, NodeHost } from '../host'
import { ifExists, syncFolder, writeAll } from '../storage/disk'
import { totalBytes, type Manifest } from './manifest'
import type { StreamId } from './wire'

const NAME = /^(\d{1,16})-[0-9a-f]{8}$/

/** @returns the folder of this stream in `root` */
export function partialDir(root: string, { index, sum }: StreamId): string {
  return join(root, `${index}-${sum.toString(16).padStart(8, '0')}`)
}

/** Removes partial snapshots up to `index`, since this node has a snapshot of that index. */
export async function removeStale(host: NodeHost, root: string, index: number): Promise<void> {
  await removeAll(host, root, (name) => !(Number(NAME.exec(name)?.[1]) > index))
}

export class PartialSnapshot {
  readonly total: number
  private file: { part: number; handle: FileHandle } | null = null

  private constructor(
    private readonly host: NodeHost,
    readonly id: StreamId,
    readonly manifest: Manifest,
    private readonly dir: string,
    /** bytes received so far */
    public received: number,
  ) {
    this.total = totalBytes(manifest)
  }

  /** Continues with the files of this stream, and removes those of all others. */
  static async open(host: NodeHost, root: string, id: StreamId, manifest: Manifest): Promise<PartialSnapshot> {
    const dir = partialDir(root, id)
    await host.files.mkdir(dir, { recursive: true })
    await removeAll(host, root, (name) => join(root, name) !== dir)
    return new PartialSnapshot(host, id, manifest, dir, await receivedIn(host, dir, manifest))
  }

  /**
   * Writes a chunk that lies within one part and continues the received data; ignores any other. A complete part is
   * synced.
   */
  async write(offset: number, data: Buffer): Promise<void> {
    if (offset !== this.received || offset + data.length > this.total) return
    const { parts } = this.manifest
    let [part, start] = [0, 0]
    while (offset >= start + parts[part]!.bytes) start += parts[part++]!.bytes
    const at = offset - start
    const { bytes, file } = parts[part]!
    if (at + data.length > bytes) return
    if (this.file?.part !== part)
      this.file = { part, handle: await this.host.files.open(join(this.dir, file), at === 0 ? 'w' : 'r+', 0o600) }
    const { handle } = this.file
    await writeAll(handle, data, at)
    this.received += data.length
    if (at + data.length < bytes) return
    await handle.sync()
    await this.close()
  }

  /** Makes the names of the files durable. */
  sync(): Promise<void> {
    return syncFolder(this.host, this.dir)
  }

  async close(): Promise<void> {
    await this.file?.handle.close()
    this.file = null
  }

  async remove(): Promise<void> {
    await this.close()
    await this.host.files.rm(this.dir, { recursive: true, force: true })
  }
}

/** Counts the received bytes. It syncs them first, since the previous process may have died before it did. */
async function receivedIn({ files }: NodeHost, dir: string, { parts }: Manifest): Promise<number> {
  const found = new Set(await files.readdir(dir))
  let received = 0
  for (const { file, bytes } of parts) {
    if (!found.has(file)) break
    const handle = await files.open(join(dir, file), 'r+')
    try {
      const { size } = await handle.stat()
      await handle.sync()
      received += Math.min(size, bytes)
      if (size < bytes) break
    } finally {
      await handle.close()
    }
  }
  return received
}

async function removeAll({ files }: NodeHost, root: string, isUnwanted: (name: string) => boolean): Promise<void> {
  const names = (await ifExists(files.readdir(root))) ?? []
  for (const name of names) if (isUnwanted(name)) await files.rm(join(root, name), { recursive: true, force: true })
}
