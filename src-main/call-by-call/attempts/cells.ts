/**
 * Turns the values of a column, or of a place in an answer, into the `CellChange` that a record keeps. Numbers stay as
 * they are. Any other value becomes a hash that only this process can make.
 */
import { createHmac, randomBytes } from 'node:crypto'
import { type CellChange, SOME_TIME } from '@shared/call-by-call/data/changes'
import { isNumeric } from '../../load/named/fields'
import { FIELD_NAME } from '../../load/named/shape'

const SALT = randomBytes(16)
const DEPTH_MAX = 4
const [HOUR_MS, DAY_MS] = [3_600_000, 86_400_000]
const DATE = /^\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d|$)/
/** A number that jumps further may be a code or a telephone number, so only its steps are kept. */
const NUMBER_MAX = 1e5
const FLAGS = new Map(Object.entries({ t: 'true', f: 'false', true: 'true', false: 'false' }))

/** What the values of a try are compared with. */
export interface Reference {
  /** the values that the request has sent */
  sent: ReadonlySet<string>
  nowMs: number
}

export const conceal = (text: string): string => createHmac('sha256', SALT).update(text).digest('base64url').slice(0, 8)

/** Returns a number in the form in which the database and the request agree: `30.00` is `30`. */
export const normalize = (text: string): string => (isNumeric(text) ? String(Number(text)) : text)

/**
 * Returns the change of one place, or nothing. A text that grows at its end also has the change of its length.
 *
 * @param values all that it has held, oldest first
 */
export function describeChange(
  place: Pick<CellChange, 'column' | 'row'>,
  values: readonly (string | null)[],
  { sent, nowMs }: Reference,
): CellChange[] {
  const held = values.filter((value, at) => at === 0 || value !== values[at - 1])
  const [first = null, last = null] = [held[0], held.at(-1)]
  if (held.length < 2) return []
  const isCopy = last !== null && sent.has(normalize(last))
  const cell = { ...place, writes: held.length - 1, ...(isCopy && { isCopy: true as const }) }
  const counting = (numbers: readonly (number | null)[]) => ({
    from: numbers[0]!,
    to: numbers.at(-1)!,
    steps: numbers.slice(1).reduce<number>((sum, number, at) => sum + Math.sign((number ?? 0) - (numbers[at] ?? 0)), 0),
  })
  const timesMs = held.map((value) => timeMsOf(value, nowMs))
  if (!isCopy && timesMs.every((ms) => ms !== null)) {
    // A time of use moves by any amount. A subscription is extended by whole hours.
    const isExtended = timesMs.every((ms) => (ms - timesMs[0]!) % HOUR_MS === 0)
    if (!isExtended) return [{ ...cell, from: null, to: null, sort: 'time' }]
    return [{ ...cell, ...counting(timesMs.map((ms) => ms / DAY_MS)), sort: 'date' }]
  }
  if (held.every((value, at) => (value === null ? at === 0 : isNumeric(value) && timesMs[at] === null))) {
    const numbers = held.map((value) => (value === null ? null : Number(value)))
    const firstStep = Math.abs(Number(held[1]) - Number(first))
    const isSentStep = sent.has(normalize(firstStep.toFixed(6)))
    const moving = { ...cell, ...(isSentStep && { isSentStep }) }
    if (firstStep < NUMBER_MAX) return [{ ...moving, ...counting(numbers), sort: 'number' }]
    const offset = Buffer.from(conceal(`${place.row} ${place.column}`)).readUInt32BE()
    if (first !== null) return [{ ...moving, ...counting(numbers.map((one) => one! + offset)), sort: 'shifted' }]
  }
  const hide = (value: string | null): string | null => value && (FLAGS.get(value) ?? conceal(value))
  const to = timesMs.at(-1) === null || isCopy ? hide(last) : SOME_TIME
  const changed: CellChange = { ...cell, from: hide(first), to, sort: 'text' }
  const isAppended = held.every((value, at) => value && (at === 0 || value.startsWith(held[at - 1]!)))
  if (!isAppended || isCopy) return [changed]
  const lengths = counting(held.map((value) => value!.length))
  return [changed, { ...cell, ...lengths, column: `${place.column}[]`, sort: 'number' }]
}

/** Returns the time of a date, or of a number within a day of now in s, ms, µs or ns; null = it is neither. */
function timeMsOf(value: string | null, nowMs: number): number | null {
  if (value === null) return null
  if (DATE.test(value)) return Date.parse(value) || null
  const asMs = [1_000, 1, 1e-3, 1e-6].map((factor) => Number(value) * factor)
  return asMs.find((ms) => Math.abs(ms - nowMs) < DAY_MS) ?? null
}

/**
 * Adds the values of JSON by their paths, such as `stats.likes`. Of a list, only the length counts, as `items[]`.
 * Members whose keys may be ids count as the entries of a list.
 */
export function flatten(json: unknown, path: string, into: Map<string, string | null>, depth = DEPTH_MAX): void {
  if (typeof json !== 'object' || json === null) return void into.set(path, json === null ? null : String(json))
  if (Array.isArray(json)) {
    into.set(`${path}[]`, String(json.length))
    return
  }
  const entries = Object.entries(json)
  const named = depth > 0 ? entries.filter(([key]) => FIELD_NAME.test(key)) : []
  if (named.length < entries.length || entries.length === 0)
    into.set(`${path}[]`, String(entries.length - named.length))
  for (const [key, value] of named) flatten(value, path ? `${path}.${key}` : key, into, depth - 1)
}

/** Returns the sum of each number in the entries of each list, by its path, such as `items[].votes`. */
export function sumLists(json: unknown, path = '', depth = DEPTH_MAX): [path: string, sum: number][] {
  if (typeof json !== 'object' || json === null || depth === 0) return []
  if (!Array.isArray(json))
    return Object.entries(json).flatMap(([key, value]) =>
      FIELD_NAME.test(key) ? sumLists(value, path ? `${path}.${key}` : key, depth - 1) : [],
    )
  const sums = new Map<string, number>()
  for (const entry of json) {
    const values = new Map<string, string | null>()
    flatten(entry, `${path}[]`, values, depth)
    for (const [place, value] of values)
      if (value !== null) sums.set(place, (sums.get(place) ?? 0) + (isNumeric(value) ? Number(value) : NaN))
  }
  return [...sums].filter(([, sum]) => Number.isFinite(sum))
}
