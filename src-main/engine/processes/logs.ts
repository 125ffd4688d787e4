/** Reads the end of a process's log, which can have any size. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { messageOf } from '@shared/failure'

const TAIL_BYTES = 64 * 1024
const LINE_CHARS_MAX = 300
/** An error that is further from the end is unlikely to be the cause. */
const SEARCHED_LINES = 40
const ERROR = /error|exception|fatal|panic|alert|denied|cannot|can't|failed/i
/** empty lines, brackets, stack frames, and the version that Node prints after an uncaught error */
const NOISE = /^(?:[\s{}[\]^~,]*|\s+at .*|Node\.js v[\d.]+)$/

/** Returns the last lines of a log as one line of a message. The last error comes first if it is not among them. */
export function logTail(logFile: string, count = 3): string {
  let text: string
  try {
    text = endOf(logFile, TAIL_BYTES).toString('utf8')
  } catch (error) {
    return `(can't read the log ${logFile}: ${messageOf(error)})`
  }
  const lines = text
    .split(/\r?\n/)
    .filter((line) => !NOISE.test(line))
    .slice(-SEARCHED_LINES)
    .map((line) => (line.length > LINE_CHARS_MAX ? `…${line.slice(-LINE_CHARS_MAX)}` : line.trim()))
  const errorAt = lines.findLastIndex((line) => ERROR.test(line))
  const isAbove = errorAt >= 0 && errorAt < lines.length - count
  return [...(isAbove ? [lines[errorAt], '…'] : []), ...lines.slice(-count)].join(' | ')
}

/** Returns the last bytes of a file. */
export function endOf(file: string, bytesMax: number): Buffer {
  const handle = openSync(file, 'r')
  try {
    const { size } = fstatSync(handle)
    const bytes = Buffer.alloc(Math.min(size, bytesMax))
    return bytes.subarray(0, readSync(handle, bytes, 0, bytes.length, size - bytes.length))
  } finally {
    closeSync(handle)
  }
}
