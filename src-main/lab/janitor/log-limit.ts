/**
 * Limits the logs of a lab's processes, and keeps the start and the end of each.
 *
 * The processes append to plain files, so they never wait for a reader, as they would with a pipe. The janitor empties
 * a file that has grown too large, after saving what is worth keeping beside it. As with `copytruncate` of logrotate,
 * lines that are written in that very moment are lost.
 */
import {
  closeSync,
  existsSync,
  fstatSync,
  ftruncateSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'

export const CUT_EVERY_MS = 50
/** A process can't write while its file is emptied, which takes longer the larger the file is. */
export const CUT_ABOVE_BYTES = 4 * 2 ** 20
const START_BYTES = 256 * 2 ** 10
const END_BYTES = 767 * 2 ** 10
const SAVED = '.saved'
/** The saved file begins with the number of bytes between its start and its end. */
const COUNT_BYTES = 8

/** A log without its middle. */
interface Kept {
  start: Buffer
  cutBytes: number
  end: Buffer
}

export const logsIn = (folder: string): string[] => readdirSync(folder).filter((name) => name.endsWith('.log'))

/** Empties each log in the folder that is too large. */
export function cutLogs(folder: string): void {
  for (const file of logsIn(folder).map((name) => join(folder, name))) {
    if (statSync(file).size <= CUT_ABOVE_BYTES) continue
    const { start, cutBytes, end } = keptOf(file, 'r+', ftruncateSync)
    const count = Buffer.alloc(COUNT_BYTES)
    count.writeDoubleLE(cutBytes)
    writeFileSync(`${file}.new`, Buffer.concat([count, start, end]))
    renameSync(`${file}.new`, file + SAVED)
  }
}

/** Returns at most 1 MiB of a log: its start and its end, with a line between them that says how much is missing. */
export const readLogEnds = (file: string): Buffer => readLogFrom(file, 0).text

/**
 * The same for a part of a log.
 *
 * @param fromByte counts all bytes that were ever written, like `toByte`, at which the next part begins
 */
export function readLogFrom(file: string, fromByte: number): { text: Buffer; toByte: number } {
  const { start, cutBytes, end } = keptOf(file, 'r')
  const endAt = start.length + cutBytes
  const missing = Math.max(0, Math.min(cutBytes, endAt - fromByte))
  const line = `\n[Faultline cut about ${Number((missing / 1e6).toPrecision(3))} MB from this log here]\n`
  const parts = [
    start.subarray(fromByte),
    Buffer.from(missing === 0 ? '' : line),
    end.subarray(Math.max(0, fromByte - endAt)),
  ]
  return { text: Buffer.concat(parts), toByte: endAt + end.length }
}

/** Joins what was saved of a log with what its file has now. @param afterReading gets the open file */
function keptOf(file: string, flags: 'r' | 'r+', afterReading?: (handle: number) => void): Kept {
  const saved = savedOf(file)
  const handle = openSync(file, flags)
  try {
    const start = saved?.start ?? bytesOf(handle, 0, START_BYTES)
    const firstByte = saved ? 0 : start.length
    const { size } = fstatSync(handle)
    const from = Math.max(firstByte, size - END_BYTES)
    const newest = bytesOf(handle, from, END_BYTES)
    afterReading?.(handle)
    const end = Buffer.concat([saved?.end ?? Buffer.alloc(0), newest]).subarray(-END_BYTES)
    const afterStartBytes = (saved ? saved.cutBytes + saved.end.length : 0) + from - firstByte + newest.length
    return { start, cutBytes: afterStartBytes - end.length, end }
  } finally {
    closeSync(handle)
  }
}

function savedOf(file: string): Kept | null {
  if (!existsSync(file + SAVED)) return null
  const bytes = readFileSync(file + SAVED)
  const endAt = COUNT_BYTES + START_BYTES
  return { cutBytes: bytes.readDoubleLE(), start: bytes.subarray(COUNT_BYTES, endAt), end: bytes.subarray(endAt) }
}

export function bytesOf(handle: number, from: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length)
  return bytes.subarray(0, readSync(handle, bytes, 0, length, from))
}
