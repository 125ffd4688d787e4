/** Turns the lines that the janitor has timed into records: without secrets, readable, and on the run's clock. */
import { stripVTControlCharacters } from 'node:util'
import type { LogRecord } from '@shared/run/records/logs'
import { jsonOf } from '@shared/text'
import { visible } from '@shared/visible'
import { readTimedLines } from '../janitor/log-times'
import type { RunClock } from './clock'
import { withoutSecrets } from './logs'

type Clock = Pick<RunClock, 'originNs' | 'startedWallMs'>

const LINE_CHARS_MAX = 500
/** A time in a line counts as that of its writing if it is at most this long before its arrival. */
const WRITTEN_WITHIN_NS = 2e9
/** The wall clock is known in whole milliseconds. */
const ROUNDING_NS = 2e6
/** ISO 8601 with a zone */
const STAMP = /^\[?(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:Z|[+-]\d\d:?\d\d))\]?\s*/
const STAMP_KEYS = ['ts', 'time', 'timestamp', '@timestamp']

export function logRecordsOf(process: string, log: string, clock: Clock): LogRecord[] {
  const originNs = BigInt(clock.originNs)
  return readTimedLines(log).map(({ arrivedNs, text }): LogRecord => {
    const atNs = Number(arrivedNs - originNs)
    if (text === null) return { atNs, process }
    const plain = stripVTControlCharacters(withoutSecrets(text)).trimEnd()
    const { ownNs, rest } = stamped(plain, process, clock)
    const isWritten = ownNs !== null && ownNs <= atNs + ROUNDING_NS && ownNs >= atNs - WRITTEN_WITHIN_NS
    return isWritten
      ? { atNs: Math.min(ownNs, atNs), process, text: shown(rest) }
      : { atNs, process, text: shown(rest), isArrival: true }
  })
}

/** Secrets are replaced once more, because decoding JSON or removing colours can bring one to light. */
function shown(line: string): string {
  const start = withoutSecrets(line).slice(0, LINE_CHARS_MAX + 1)
  const text = visible(start.replaceAll('\t', '  '))
  return text.length > LINE_CHARS_MAX ? `${text.slice(0, LINE_CHARS_MAX)}…` : text
}

/**
 * Returns the time that a line names, if it has milliseconds, and the line without it. A JSON object with a time
 * becomes `level message key=value`.
 */
function stamped(line: string, process: string, { startedWallMs }: Clock): { ownNs: number | null; rest: string } {
  const sinceOrigin = (iso = ''): number | null =>
    /\.\d{3}/.test(iso) ? (Date.parse(iso) - startedWallMs) * 1e6 : null
  if (!line.startsWith('{')) {
    const [start = '', iso] = STAMP.exec(line) ?? []
    return { ownNs: sinceOrigin(iso), rest: line.slice(start.length) }
  }
  const fields = (jsonOf(line) ?? {}) as Record<string, unknown>
  const key = STAMP_KEYS.find((name) => typeof fields[name] === 'string' && STAMP.test(fields[name]))
  if (key === undefined) return { ownNs: null, rest: line }
  // The built-in nodes also write the run's own time, which a fault on their clocks leaves true.
  const { [key]: iso, at_ns: atNs, level, msg, ...others } = fields
  if (others['node'] === process) delete others['node']
  const written = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value))
  const words = [
    ...[level, msg].filter((value) => value !== undefined).map(written),
    ...Object.entries(others).map(([name, value]) => `${name}=${written(value)}`),
  ]
  return { ownNs: typeof atNs === 'number' ? atNs : sinceOrigin(iso as string), rest: words.join(' ') }
}
