/** Formats numbers with their unit and only significant digits, for every screen, report and terminal. */
import { clock, numbersIn, signed, trimmed } from '../../languages/digits'
import { language, locale } from '../../languages/language'

export { clock }

const own = numbersIn(language)

export const PERCENT = own.percent()

/** How one kind of number is shown. Tables and figures name the quantity; CSV files have its unit in their headers. */
export interface QuantityFormat {
  /** unit in table headers of CSV files; '' = none */
  unit: string
  /** converts a value to that unit */
  inUnit(value: number): number
  text(value: number): string
}

/** duration and moment are in ms, moments since load start. Shares are ratios, 0…1. rate is per second. */
export const quantities = {
  duration: { unit: 'ms', inUnit: (ms) => ms, text: own.duration },
  moment: { unit: 's', inUnit: (ms) => ms / 1_000, text: momentText },
  share: { unit: '%', inUnit: (ratio) => ratio * 100, text: own.share },
  roughShare: { unit: '%', inUnit: (ratio) => ratio * 100, text: own.roughShare },
  count: { unit: '', inUnit: (value) => value, text: countText },
  rate: { unit: 'per second', inUnit: (value) => value, text: rateText },
  factor: { unit: '', inUnit: (value) => value, text: (value) => trimmed(value, 2) },
  bytes: { unit: 'MB', inUnit: (bytes) => bytes / 1e6, text: (bytes) => `${countText(Math.round(bytes / 1e6))} MB` },
} as const satisfies Record<string, QuantityFormat>

export type Quantity = keyof typeof quantities

/** shown in place of a missing value */
export const NONE = '–'

type Maybe = number | null | undefined

const orNone =
  (text: (value: number) => string) =>
  (value: Maybe): string =>
    value === null || value === undefined || !Number.isFinite(value) ? NONE : text(value)

/** 0.42 ms, 31.8 ms, 310 ms, 2.41 s, 12.4 s, 30 s, 2:05 min */
export const duration = orNone(own.duration)
/** a time since load start: 17.02 s */
export const moment = orNone(momentText)
/** a ratio as a percentage, rounded down so that only 1 becomes 100 %: 99.31 % */
export const share = orNone(own.share)
/** a ratio of failures with two significant digits, and more where it would look like 100 %: 0.0042 %, 1.4 %, 38 % */
export const roughShare = orNone(own.roughShare)
/** 11,003 */
export const count = orNone(countText)
/** as in plans: 38.2/s */
export const rate = orNone(rateText)
/** a mean or a factor with up to two decimals: 1.08 */
export const factor = orNone(quantities.factor.text)
export const megabytes = orNone(quantities.bytes.text)

/** 212 B, 1.4 kB */
export const byteCount = orNone((bytes) =>
  bytes < 1_000 ? `${trimmed(bytes, bytes < 10 ? 1 : 0)} B` : `${countText(Number((bytes / 1_000).toPrecision(3)))} kB`,
)

/** Seconds with a fixed number of decimals, so that the width of a running number doesn't change. */
export const seconds = (ms: Maybe, decimals = 1): string =>
  orNone((value) => `${signed(value / 1_000, decimals)} s`)(ms)

function momentText(ms: number): string {
  return `${trimmed(ms / 1_000, 2)} s`
}

function countText(value: number): string {
  return value.toLocaleString('en', { maximumFractionDigits: 2 })
}

function rateText(perS: number): string {
  return `${Number(perS.toFixed(perS < 100 ? 1 : 0)).toLocaleString('en')}/s`
}

/**
 * Date and time in the local time zone, which is named, for window and terminal: "23 Nov 2026, 22:38:05 CET".
 * @param iso ISO 8601
 */
export const localTime = (iso: string): string => formatted(iso, DATE_AND_TIME)

/** Date and time in UTC, for exported files: "23 Nov 2026, 21:38:05 UTC". @param iso ISO 8601 */
export const utcTime = (iso: string): string => formatted(iso, UTC)

const DATE_AND_TIME = {
  day: '2-digit',
  month: language === 'en' ? 'short' : '2-digit',
  year: 'numeric',
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
  timeZoneName: 'short',
} as const
/** "23 Nov" */
export const localDay = (iso: string): string => formatOf(DAY).format(Date.parse(iso)) // oxlint-disable-line no-restricted-globals -- converts its argument and reads no clock

const DAY = { day: '2-digit', month: 'short' } as const
const UTC = { ...DATE_AND_TIME, timeZone: 'UTC' } as const
/** Created when they are needed, since that takes long. */
const formats = new Map<Intl.DateTimeFormatOptions, Intl.DateTimeFormat>()

function formatOf(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const format = formats.get(options) ?? new Intl.DateTimeFormat(locale, options)
  formats.set(options, format)
  return format
}

function formatted(iso: string, options: Intl.DateTimeFormatOptions): string {
  const atMs = Date.parse(iso) // oxlint-disable-line no-restricted-globals -- converts its argument and reads no clock
  if (Number.isNaN(atMs)) return NONE
  const parts = formatOf(options).formatToParts(atMs)
  const joinParts = (isZone: boolean): string =>
    parts
      .filter(({ type }) => (type === 'timeZoneName') === isZone)
      .map(({ value }) => value)
      .join('')
  return `${joinParts(false).replace(/\s+/g, ' ').trim()} ${joinParts(true)}` // some languages have the zone in the middle
}

/** Returns a time of a plan as results write it: `300ms` becomes "300 ms". Other values stay as they are. */
export const spaced = (value: string): string => value.replace(/^(-?[\d.]+)(m?s)$/, '$1 $2')
