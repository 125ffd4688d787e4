/**
 * A data folder that can lose its power. Only its own regular files are touched: symbolic links are not followed,
 * even if one has replaced the folder or a folder above it. Mounts and files with a hard link elsewhere are left alone.
 */
import { type BigIntStats, constants } from 'node:fs'
import { access, type FileHandle, lstat, open, readdir, realpath } from 'node:fs/promises'
import { join } from 'node:path'
import { platform } from '../platform'
import { extentsOf } from './extents'
import { type Loss, lossOf } from './loss'

const CHUNK_BYTES = 1 << 20
const ZEROS = Buffer.alloc(CHUNK_BYTES)
const SYNCS_AT_ONCE = 16

interface OwnFile {
  path: string
  stats: BigIntStats
}

export class DiskFolder {
  /** by file: its size at the last sync */
  private syncedBytes = new Map<string, number>()

  /** @param path where Faultline has made the folder, with the links of that time resolved. It may not exist yet */
  constructor(private readonly path: string) {}

  /** Puts everything on the disk. Programs may be writing meanwhile. */
  async sync(): Promise<void> {
    const files = await ownFiles(this.path)
    for (let first = 0; first < files.length; first += SYNCS_AT_ONCE)
      await Promise.all(
        files
          .slice(first, first + SYNCS_AT_ONCE)
          .map((own) => withFile(own, constants.O_RDONLY, (file) => file.sync())),
      )
    this.syncedBytes = new Map(files.map(({ stats }) => [identityOf(stats), Number(stats.size)]))
  }

  /**
   * Removes what has not reached the disk. No program may be using the folder.
   *
   * @returns the number of bytes that were cut off or became zeros
   */
  async cut(): Promise<number> {
    const files = await ownFiles(this.path)
    // All files are examined first, because a change to one can make the kernel write others.
    const extents = await extentsOf(files.map(({ path }) => path))
    let droppedBytes = 0
    for (const [index, own] of files.entries()) {
      const { stats } = own
      if (extents[index]!.every(({ state }) => state === 'written')) continue
      const sizeBytes = Number(stats.size)
      await withFile(own, constants.O_RDWR, async (file) => {
        const loss = lossOf({
          sizeBytes,
          blockBytes: Number(stats.blksize),
          syncedBytes: this.syncedBytes.get(identityOf(stats)) ?? 0,
          endsWithZero: (await file.read(Buffer.alloc(1), 0, 1, sizeBytes - 1)).buffer[0] === 0,
          extents: extents[index]!,
        })
        for (const range of loss.zeroed) droppedBytes += await zero(file, range)
        if (loss.sizeBytes < sizeBytes) await file.truncate(loss.sizeBytes)
        droppedBytes += sizeBytes - loss.sizeBytes
        await file.sync() // what has survived one cut must survive the next
        this.syncedBytes.set(identityOf(stats), loss.sizeBytes)
      })
    }
    return droppedBytes
  }
}

/** ext4 reuses the number of a deleted file at once. */
const identityOf = ({ ino, birthtimeNs }: BigIntStats): string => `${ino} ${birthtimeNs}`

/** Returns the files that have data and belong to the folder alone, each under one of its names. */
async function ownFiles(root: string): Promise<OwnFile[]> {
  if ((await realpath(root).catch(skipInaccessible)) !== root) return []
  const mounts = new Set(platform.mountPoints()) // a bind mount can have the same device as its folder
  const { dev } = await lstat(root, { bigint: true })
  const files: OwnFile[] = []
  const visit = async (path: string): Promise<void> => {
    const stats = await lstat(path, { bigint: true }).catch(skipInaccessible)
    if (stats?.dev !== dev || mounts.has(path)) return
    if (stats.isFile() && stats.size > 0n && (await canExamine(path))) files.push({ path, stats })
    if (!stats.isDirectory()) return
    const names = (await readdir(path).catch(skipInaccessible)) ?? []
    await Promise.all(names.map((name) => visit(join(path, name))))
  }
  await visit(root)
  const namesOfFiles = [...Map.groupBy(files, ({ stats }) => stats.ino).values()]
  return namesOfFiles.flatMap((names) => (BigInt(names.length) === names[0]!.stats.nlink ? names[0]! : []))
}

/** filefrag has to open the file, and prints its name in a table. */
const canExamine = async (path: string): Promise<boolean> =>
  !/[\n\r\u2028\u2029]/.test(path) && (await access(path, constants.R_OK).catch(skipInaccessible)) !== null

/** Returns null if the file is gone, was replaced or linked meanwhile, or may not be opened in this mode. */
async function withFile<T>(
  { path, stats }: OwnFile,
  mode: number,
  use: (file: FileHandle) => Promise<T>,
): Promise<T | null> {
  const file = await open(path, mode | constants.O_NOFOLLOW | constants.O_NONBLOCK).catch(skipInaccessible)
  try {
    const now = await file?.stat({ bigint: true })
    const isSame = now?.dev === stats.dev && identityOf(now) === identityOf(stats) && now.nlink <= stats.nlink
    return isSame ? await use(file!) : null
  } finally {
    await file?.close()
  }
}

function skipInaccessible(error: NodeJS.ErrnoException): null {
  if (['ENOENT', 'ENOTDIR', 'ELOOP', 'EACCES', 'EPERM', 'ETXTBSY'].includes(error.code ?? '')) return null
  throw error
}

/**
 * Overwrites the data in a range with zeros, up to the first empty chunk. Reading all reserved space would take seconds:
 * each member of etcd has 128 MB of it.
 *
 * @returns the number of bytes that have changed
 */
async function zero(file: FileHandle, { from, to }: Loss['zeroed'][number]): Promise<number> {
  const buffer = Buffer.alloc(Math.min(CHUNK_BYTES, to - from))
  let changedBytes = 0
  for (let at = from; at < to; at += CHUNK_BYTES) {
    const { bytesRead } = await file.read(buffer, 0, Math.min(CHUNK_BYTES, to - at), at)
    const data = buffer.subarray(0, bytesRead)
    if (data.equals(ZEROS.subarray(0, bytesRead))) break
    for (const byte of data) if (byte !== 0) changedBytes++
    await file.write(ZEROS, 0, data.findLastIndex((byte) => byte !== 0) + 1, at)
  }
  return changedBytes
}
