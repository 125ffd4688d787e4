/**
 * Reads the project that `compose config` prints, and writes one that Compose reads. Compose's JSON is not quite its own
 * input: it leaves out some zeros, and has the names of Go's fields in some places.
 */
import type { ResolvedProject } from '@shared/descriptions/compose/resolved'
import { type Fields, isFields } from '@shared/text'
import { parse } from 'yaml'

export type PrintedFormat = 'json' | 'yaml'

/** A path in a service, where `*` is each key or item, and what the value there becomes. */
type Repair = [path: string, repair: (value: Fields) => Fields]

const withZeroLimits = (limits: Fields): Fields => ({ soft: 0, hard: 0, ...limits })
/** A request without a count would get all devices. Compose prints that as -1. */
const withZeroCount = (request: Fields): Fields => ('device_ids' in request ? request : { count: 0, ...request })
const withCapabilities = (request: Fields): Fields => ({ capabilities: [], ...request })
const withLowerCaseKeys = (device: Fields): Fields =>
  Object.fromEntries(Object.entries(device).map(([key, value]) => [key.toLowerCase(), value]))

const REPAIRS: Repair[] = [
  ['ulimits.*', withZeroLimits],
  ['build.ulimits.*', withZeroLimits],
  ['build', withSshKeys],
  ['blkio_config.*.*', withLowerCaseKeys],
  ['gpus.*', withZeroCount],
  ['deploy.resources.reservations.devices.*', withZeroCount],
  ['deploy.resources.reservations.devices.*', withCapabilities],
]

/** JSON allows these in a text. Compose reads it as YAML, which refuses them or takes them for line ends. */
const NOT_IN_YAML = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g

/** Returns the text that gives Compose this project, without variables. */
export function writeProject(project: ResolvedProject): string {
  const whole = REPAIRS.reduce<unknown>(
    (value, [path, repair]) => changedAt(value, `services.*.${path}`.split('.'), repair),
    project,
  )
  const json = JSON.stringify(whole, (key, value: unknown) => {
    if (key === '' && value !== whole) return undefined // from an item such as `- ${EXTRA}`, whose variable is not set
    return typeof value === 'string' ? value.split('$').join('$$') : value
  })
  return json.replace(NOT_IN_YAML, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/** Returns what `compose config` has printed, with literal texts; null if it is not in that format. */
export function parseComposeConfig(printed: string, format: PrintedFormat): unknown {
  const text = printed.split('$$').join('$') // Compose prints each `$` twice, in keys too
  try {
    if (format === 'json') return JSON.parse(text, withAllDigits)
    const project: unknown = parse(text, withAllDigits, { intAsBigInt: true })
    return changedAt(project, ['services', '*', 'build'], withSshKeys)
  } catch {
    return null
  }
}

/** An integer that a number would round, such as a limit of 2^63 - 1, becomes a text. Compose reads that too. */
function withAllDigits(_key: unknown, value: unknown, context?: { source?: string }): unknown {
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : String(value)
  return Number.isInteger(value) && !Number.isSafeInteger(value) ? (context?.source ?? value) : value
}

/** Compose prints each key as `ID` or `ID: PATH`, which it can't read, and in a new order each time. */
function withSshKeys(build: Fields): Fields {
  if (!Array.isArray(build['ssh'])) return build
  const keys = build['ssh'].toSorted().map((key: string) => key.split(/(?:: |=)(.*)/s))
  return { ...build, ssh: Object.fromEntries(keys.map(([id, path = null]) => [id, path])) }
}

function changedAt(value: unknown, [step, ...rest]: string[], change: (value: Fields) => Fields): unknown {
  if (step === undefined) return isFields(value) ? change(value) : value
  if (Array.isArray(value)) return step === '*' ? value.map((item) => changedAt(item, rest, change)) : value
  if (!isFields(value)) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => [key, step === '*' || step === key ? changedAt(one, rest, change) : one]),
  )
}
