/**
 * Reads and formats quantities with their units: durations, sizes, rates, percentages. A number without a unit is an
 * error with a suggestion. Formatted text reads as the same number.
 *
 * A point before three digits separates decimals in some countries and thousands in others. In durations, percentages
 * and factors it is read as a decimal point. Rates and sizes with one are refused, because both readings are likely.
 */
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import { anyOf } from './nearest'

export type ParsedQuantity = { ok: true; value: number } | { ok: false; message: Message; suggestion: string | null }

/** The units of one kind of quantity. */
interface Scale {
  name: Message
  /** canonical unit → [numerator, decimal exponent]: value × numerator × 10^exponent */
  units: Record<string, readonly [number, number]>
  /** other spelling → canonical unit */
  aliases: Record<string, string>
  /** the unit to suggest for a number without one */
  usual: string
  /** whether a point always separates decimals */
  hasPoint?: true
  /** whether several amounts are added, as in 1m30s */
  isAdded?: true
}

const durations: Scale = {
  name: message.planValues.units.duration,
  units: { µs: [1, -3], ms: [1, 0], s: [1, 3], m: [60, 3], h: [3600, 3] },
  aliases: {
    us: 'µs',
    μs: 'µs',
    usec: 'µs',
    msec: 'ms',
    msecs: 'ms',
    millis: 'ms',
    millisecond: 'ms',
    milliseconds: 'ms',
    sec: 's',
    secs: 's',
    second: 's',
    seconds: 's',
    min: 'm',
    mins: 'm',
    minute: 'm',
    minutes: 'm',
    hour: 'h',
    hours: 'h',
    hr: 'h',
  },
  usual: 'ms',
  hasPoint: true,
  isAdded: true,
}

const sizes: Scale = {
  name: message.planValues.units.size,
  units: { B: [1, 0], KB: [1, 3], MB: [1, 6], KiB: [1024, 0], MiB: [1024 * 1024, 0] },
  aliases: { b: 'B', byte: 'B', bytes: 'B', kb: 'KB', k: 'KB', mb: 'MB', m: 'MB', kib: 'KiB', mib: 'MiB' },
  usual: 'B',
}

const rates: Scale = {
  name: message.planValues.units.rate,
  units: { '/s': [1, 0], '/min': [1 / 60, 0] },
  aliases: {
    '/sec': '/s',
    '/second': '/s',
    'per second': '/s',
    ps: '/s',
    rps: '/s',
    '/m': '/min',
    '/minute': '/min',
    'per minute': '/min',
  },
  usual: '/s',
}

const throughputs: Scale = {
  name: message.planValues.units.throughput,
  units: { 'B/s': [1, 0], 'KB/s': [1, 3], 'MB/s': [1, 6] },
  aliases: { 'b/s': 'B/s', 'kb/s': 'KB/s', kb: 'KB/s', k: 'KB/s', 'mb/s': 'MB/s', mb: 'MB/s', m: 'MB/s' },
  usual: 'KB/s',
}

const percentages: Scale = {
  name: message.planValues.units.percentage,
  units: { '%': [1, -2] },
  aliases: { percent: '%', pct: '%' },
  usual: '%',
  hasPoint: true,
}

const factors: Scale = {
  name: message.planValues.units.factor,
  units: { x: [1, 0] },
  aliases: { '×': 'x', times: 'x', fold: 'x' },
  usual: 'x',
  hasPoint: true,
}

/** @returns milliseconds, with a resolution of a nanosecond */
export const parseDuration = (text: string, usual = durations.usual): ParsedQuantity =>
  parse(text, { ...durations, usual })
/** @returns bytes */
export const parseSize = (text: string): ParsedQuantity => parse(text, sizes)
/** @returns events per second */
export const parseRate = (text: string): ParsedQuantity => parse(text, rates)
/** @returns bytes per second; 1 KB = 1000 B */
export const parseThroughput = (text: string): ParsedQuantity => parse(text, throughputs)
/** @returns a ratio: `99%` is 0.99 */
export const parsePercentage = (text: string): ParsedQuantity => parse(text, percentages)
/** @returns a factor: `14.4x` is 14.4 */
export const parseFactor = (text: string): ParsedQuantity => parse(text, factors)

/** Uses the longest unit that gives a whole number: 1500 → `1500ms`, 2000 → `2s`, 120000 → `2m`. */
export function formatDuration(ms: number): string {
  if (ms !== 0 && Math.abs(ms) < 1) return `${plain(shift(ms, 3))}µs`
  if (ms === 0 || ms % 1000 !== 0) return `${plain(ms)}ms`
  if (ms % 3_600_000 === 0) return `${plain(ms / 3_600_000)}h`
  return ms % 60_000 === 0 ? `${plain(ms / 60_000)}m` : `${plain(ms / 1000)}s`
}

export function formatSize(bytes: number): string {
  if (bytes === 0) return '0B'
  for (const unit of ['MiB', 'MB', 'KiB', 'KB'] as const) {
    const [factor, exponent] = sizes.units[unit]!
    const scale = factor * 10 ** exponent
    if (bytes % scale === 0) return `${count(bytes / scale)}${unit}`
  }
  return `${count(bytes)}B`
}

/** Uses events per second if that is a short number, else per minute: 200 → `200/s`, 1/6 → `10/min`. */
export function formatRate(perS: number): string {
  const perMinute = tidy(perS * 60)
  return Number.isInteger(tidy(perS * 1000)) || !Number.isInteger(perMinute)
    ? `${count(perS)}/s`
    : `${count(perMinute)}/min`
}

export function formatThroughput(bytesPerS: number): string {
  if (bytesPerS !== 0 && bytesPerS % 1e6 === 0) return `${count(bytesPerS / 1e6)}MB/s`
  return bytesPerS !== 0 && bytesPerS % 1e3 === 0 ? `${count(bytesPerS / 1e3)}KB/s` : `${count(bytesPerS)}B/s`
}

export const formatPercentage = (ratio: number): string => `${plain(shift(ratio, 2))}%`
export const formatFactor = (times: number): string => `${plain(times)}x`

/** Reads one amount with its unit, or several: `90s`, `90 s`, `1m30s`. */
function parse(text: string, scale: Scale): ParsedQuantity {
  const [, sign = '', amounts = ''] = /^\s*(-?)\s*(.*?)\s*$/s.exec(text)!
  const parts = partsOf(amounts, scale)
  if (parts === null) return refusal(text, scale, null)
  if (parts.length === 1 && parts[0]!.unit === '') return withoutUnit(text, sign, parts[0]!.numbers, scale)
  const readings = parts.reduce<string[]>(
    (before, { numbers, unit }) =>
      before.flatMap((start) =>
        numbers.map((number) => `${start}${(scale.hasPoint ? plain : count)(Number(number))}${unit}`),
      ),
    [sign],
  )
  const isAmbiguous = readings.length > 1 && !(scale.hasPoint && parts.every(({ isPlain }) => isPlain))
  if (isAmbiguous)
    return {
      ok: false,
      message: message.planValues.field.ambiguous(message.grammar.quoted(text), amounts.includes(',')),
      suggestion: anyOf(readings),
    }
  if (!parts.every(({ isExact }) => isExact)) return refusal(text, scale, readings[0]!)
  const value = tidySum(parts.map(({ numbers, unit }) => scaled(numbers.at(-1)!, scale.units[unit]!)))
  return Number.isFinite(value)
    ? { ok: true, value: sign === '' || value === 0 ? value : -value }
    : refusal(text, scale, null)
}

interface Part {
  /** what the amount can mean, in plain digits; the reading with a decimal point is the last */
  numbers: string[]
  /** the right name of the unit; '' = there is none */
  unit: string
  /** whether the amount has only digits and at most one point */
  isPlain: boolean
  /** whether the unit has its right name too */
  isExact: boolean
}

const PLAIN = /^\d+(\.\d+)?$/

/** Returns null if the text is not a series of amounts with units from the largest to the smallest. */
function partsOf(text: string, scale: Scale): Part[] | null {
  const parts: Part[] = []
  let rest = text
  while (rest !== '') {
    const [all = '', amount = '', written = ''] = /^(\d+(?:[.,'’_\s]\d+)*)\s*(\D*)/.exec(rest) ?? []
    const numbers = numberReadings(amount)
    const unit = unitCalled(written.trim(), scale)
    if (numbers.length === 0 || unit === null) return null
    parts.push({ numbers, unit, isPlain: PLAIN.test(amount), isExact: PLAIN.test(amount) && unit === written.trim() })
    rest = rest.slice(all.length)
  }
  const sizes = parts.map(({ unit }) => (unit === '' ? 0 : scaled('1', scale.units[unit]!)))
  const isSeries =
    parts.length === 1 ||
    (scale.isAdded && sizes.every((size, index) => size > 0 && (index === 0 || size < sizes[index - 1]!)))
  return parts.length > 0 && isSeries ? parts : null
}

/** Returns the right name of a unit, also for other spellings; null = there is no such unit. */
function unitCalled(written: string, scale: Scale): string | null {
  if (written === '' || Object.hasOwn(scale.units, written)) return written
  const lower = written.toLowerCase()
  if (Object.hasOwn(scale.aliases, lower)) return scale.aliases[lower]!
  return Object.keys(scale.units).find((name) => name.toLowerCase() === lower) ?? null
}

/**
 * Returns what a written number can mean, in plain digits: `1,5` is 1.5, `1 000` is 1000, and both `1.000` and `1,000`
 * are 1000 or 1.
 * The reading with a decimal point is the last.
 */
export function numberReadings(written: string): string[] {
  const groups = /^[1-9]\d{0,2}(?:([.,'’_\s])\d{3})(?:\1\d{3})*$/
  const digits = (text: string): string => text.replace(/\D/g, '')
  const readings = /^\d+$/.test(written) || groups.test(written) ? [digits(written)] : []
  const [, whole = '', point, decimals = ''] = /^(.*)([.,])(\d+)$/.exec(written) ?? []
  if (point !== undefined && !whole.includes(point) && (/^\d+$/.test(whole) || groups.test(whole)))
    readings.push(`${digits(whole)}.${decimals}`)
  return readings
}

/** Numbers from this on are more likely in ms than in seconds. */
const MANY = 1000

function withoutUnit(text: string, sign: string, numbers: readonly string[], scale: Scale): ParsedQuantity {
  const readings = numbers.flatMap((written) => {
    const number = (scale.hasPoint ? plain : count)(Number(written))
    const usual = `${sign}${number}${scale.usual}`
    if (scale === percentages && Number(number) <= 1) return [`${sign}${plain(shift(Number(number), 2))}%`, usual]
    return scale.usual === 's' && Number(number) >= MANY ? [`${sign}${number}ms`, usual] : [usual]
  })
  return {
    ok: false,
    message: message.planValues.units.noUnit(text, scale.name, readings[0]!),
    suggestion: anyOf(readings),
  }
}

function refusal(text: string, scale: Scale, suggestion: string | null): ParsedQuantity {
  const units = Object.keys(scale.units).join(', ')
  return {
    ok: false,
    message: message.planValues.units.notQuantity(text, scale.name, units, scale.usual),
    suggestion,
  }
}

const tidySum = (values: readonly number[]): number =>
  values.length === 1 ? values[0]! : tidy(values.reduce((sum, value) => sum + value, 0))

/**
 * Applies powers of ten by moving the decimal point in the text, so that 99.9% becomes exactly 0.999 and not a rounded
 * product.
 */
function scaled(digits: string, [factor, exponent]: readonly [number, number]): number {
  const value = Number(`${digits}e${exponent}`)
  return factor === 1 ? value : tidy(value * factor)
}

function shift(value: number, places: number): number {
  const [mantissa, exponent = '0'] = String(value).split('e')
  return Number(`${mantissa}e${Number(exponent) + places}`)
}

const tidy = (value: number): number => Number(value.toPrecision(14))

/** Formats a number without an exponent, as `parse` needs it. */
function plain(value: number): string {
  const text = String(value)
  return text.includes('e') ? value.toFixed(12).replace(/\.?0+$/, '') : text
}

/** As `plain`, but with a fourth decimal where three could be read as thousands. */
const count = (value: number): string => plain(value).replace(/^[1-9]\d{0,2}\.\d{3}$/, (text) => `${text}0`)
