/** Reads the files of a user. No file, pipe or device can fill the memory, or block without a program that writes. */
import { closeSync, constants, fstatSync, openSync, readSync, statSync } from 'node:fs'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'

/** A path, or standard input. */
export type Input = string | 0

export const MIB = 2 ** 20
/** Plans, descriptions and the sources of drafts. Their parsers have lower limits, which count after decoding. */
export const WRITTEN_BYTES_MAX = 4 * MIB
/** What programs have written: journals, baselines and reports. */
export const GENERATED_BYTES_MAX = 256 * MIB

/** The program that writes to a named pipe may start a moment after its reader. */
const WRITER_WITHIN_MS = 2_000

export class TooLarge extends FaultlineError {
  constructor(bytesMax: number) {
    super('usage', message.reading.tooLarge(bytesMax / MIB))
  }
}

/** Reads a regular file. @throws as `readInput`, and FaultlineError for anything but a regular file */
export function readRegularFile(path: string, bytesMax: number): Buffer {
  if (!statSync(path).isFile()) throw new FaultlineError('usage', message.archive.file.notFile)
  return readInput(path, bytesMax)
}

/** Returns the text of a file that may be one of Faultline's; empty if it is missing, too large, or not a regular file. */
export function textOrNothing(path: string, bytesMax = GENERATED_BYTES_MAX): string {
  const stats = statSync(path, { throwIfNoEntry: false })
  return stats?.isFile() && stats.size <= bytesMax ? readInput(path, bytesMax).toString() : ''
}

/**
 * Reads a file, or a pipe such as `<(command)`.
 * @throws TooLarge, or as `piecesOf`. The texts are reasons, which follow the name of the file
 */
export const readInput = (input: Input, bytesMax: number): Buffer => Buffer.concat([...piecesOf(input, bytesMax)])

/**
 * Yields the bytes in pieces of at most 1 MiB.
 * @throws the errors of the system, and FaultlineError for a pipe to which nothing writes
 */
export function* piecesOf(input: Input, bytesMax = Infinity): Generator<Buffer> {
  const handle = input === 0 ? 0 : openSync(input, constants.O_RDONLY | constants.O_NONBLOCK)
  try {
    const stats = fstatSync(handle)
    if (stats.isFile() && stats.size > bytesMax) throw new TooLarge(bytesMax)
    const buffer = Buffer.allocUnsafe(stats.isFile() && stats.size > 0 ? Math.min(stats.size, MIB) : MIB)
    const writerDueMs = performance.now() + WRITER_WITHIN_MS
    let lacksWriter = input !== 0 && stats.isFIFO()
    for (let readBytes = 0; ;) {
      const length = readNow(handle, buffer)
      if (length !== 0) lacksWriter = false
      else if (!lacksWriter) return
      else if (performance.now() > writerDueMs) throw new FaultlineError('usage', message.reading.noWriter)
      if (!length) pause()
      else if ((readBytes += length) > bytesMax) throw new TooLarge(bytesMax)
      else yield Buffer.from(buffer.subarray(0, length))
    }
  } finally {
    if (input !== 0) closeSync(handle)
  }
}

/** Returns the number of bytes; null = there are none yet. A pipe returns 0 while it has no writer. */
function readNow(handle: number, buffer: Buffer): number | null {
  try {
    return readSync(handle, buffer)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EAGAIN') return null
    throw error
  }
}

const NEVER_SET = new Int32Array(new SharedArrayBuffer(4))
const pause = (): void => void Atomics.wait(NEVER_SET, 0, 0, 1)
