/**
 * Reads and writes the files of a snapshot's parts. A file is accepted only if its length and checksum match the
 * manifest.
 */
import type { Capture } from '../state/machine'
import { crc32c } from '../crc32c'
import { type NodeHost, nextTurn } from '../host'
import { decodePart, encodePart } from '../state/part'
import { writeAll } from '../storage/disk'
import type { PartFile } from './manifest'

const READ_BYTES = 256 * 1024

/** The snapshot can't be trusted. The message names the file. */
export class CorruptSnapshot extends Error {
  /** the message without what it means for a starting node */
  readonly fault: string

  constructor(path: string, what: string) {
    const fault = `snapshot ${path}: ${what}`
    super(
      `${fault}. The node stops to avoid losing acknowledged entries. Restore the file, or remove the node from the cluster.`,
    )
    this.fault = fault
  }
}

/** Writes and syncs a capture; the file's name is not durable yet. A failed write leaves no file. */
export async function writePart(
  { files }: NodeHost,
  path: string,
  capture: Capture,
): Promise<{ bytes: number; crc: number }> {
  const handle = await files.open(path, 'wx', 0o600)
  let isWhole = false
  try {
    let [bytes, crc] = [0, 0]
    for (const piece of encodePart(capture)) {
      crc = crc32c(piece, crc)
      await writeAll(handle, piece, bytes)
      bytes += piece.length
    }
    await handle.sync()
    isWhole = true
    return { bytes, crc }
  } finally {
    await handle.close()
    if (!isWhole) await files.rm(path, { force: true }) // a full disk needs the space
  }
}

/** Checks the file in pieces. @returns what is wrong with it, or null */
export async function partFault({ files }: NodeHost, path: string, { bytes, crc }: PartFile): Promise<string | null> {
  const handle = await files.open(path, 'r').catch((error: unknown) => String(error))
  if (typeof handle === 'string') return handle
  try {
    const { size } = await handle.stat()
    if (size !== bytes) return `it has ${size} bytes, but the manifest says ${bytes}`
    const buffer = Buffer.allocUnsafe(Math.min(READ_BYTES, bytes))
    let sum = 0
    for (let at = 0; at < bytes;) {
      const { bytesRead } = await handle.read(buffer, 0, buffer.length, at)
      if (bytesRead === 0) return `it ends at ${at}`
      sum = crc32c(buffer, sum, 0, bytesRead)
      at += bytesRead
    }
    return sum === crc ? null : 'its checksum does not match'
  } catch (error) {
    return String(error) // a bad sector, for example
  } finally {
    await handle.close()
  }
}

/** @throws CorruptSnapshot if the file does not match the manifest */
export async function readSnapshotPart(host: NodeHost, path: string, { bytes, crc }: PartFile): Promise<Capture> {
  const content = await host.files.readFile(path).catch((error: unknown) => {
    throw new CorruptSnapshot(path, String(error))
  })
  if (content.length !== bytes)
    throw new CorruptSnapshot(path, `it has ${content.length} bytes, but the manifest says ${bytes}`)
  let sum = 0
  for (let at = 0; at < bytes; at += READ_BYTES) {
    sum = crc32c(content, sum, at, Math.min(bytes, at + READ_BYTES))
    await nextTurn(host)
  }
  if (sum !== crc) throw new CorruptSnapshot(path, 'its checksum does not match')
  const capture = decodePart(content)
  if (typeof capture === 'string') throw new CorruptSnapshot(path, capture)
  return capture
}
