/** Reads the times of journals. A time has exactly one meaning, or it is refused: `Date.parse` would guess. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'

const say = message.journals.time

/** ms since 1970 */
export interface WallSpan {
  fromMs: number
  toMs: number
}

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']
const CLOCK = /(?<hour>\d\d?):(?<minute>\d\d)(?::(?<second>\d\d(?:[.,]\d+)?))?(?: ?(?<half>[ap])m)?/.source
/** After an offset, Go and JavaScript also print the zone's name. */
const ZONE = /(?: ?(?:z|utc|gmt))?(?: ?(?<sign>[+-])(?<hours>\d\d?):?(?<minutes>\d\d)?(?: [a-z]{3,5}| \(.*\))?)?/.source
const WEEKDAY = /(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?/.source
const [YEAR, MONTH, DAY] = [/(?<year>\d{4})/.source, /(?<month>[a-z]{3})[a-z]*/.source, /(?<day>\d\d?)/.source]

const forms = [
  `${YEAR}[-/.](?<month>\\d\\d?)[-/.]${DAY}[t ]${CLOCK}${ZONE}`, // 2026-12-24T10:00:05Z
  `${YEAR}(?<month>\\d\\d)(?<day>\\d\\d)t(?<hour>\\d\\d)(?<minute>\\d\\d)(?<second>\\d\\d)${ZONE}`, // 20261224T100005Z
  `${WEEKDAY}${DAY}[ -]${MONTH}[ -]${YEAR},?\\s${CLOCK}${ZONE}`, // Thu, 24 Dec 2026 10:00:05 GMT
  `${WEEKDAY}${MONTH}\\s${DAY},?\\s${YEAR},?\\s${CLOCK}${ZONE}`, // Dec 24, 2026 10:00:05 +01
  `${WEEKDAY}${MONTH}\\s${DAY}\\s${CLOCK}${ZONE}\\s${YEAR}`, // Thu Dec 24 10:00:05 UTC 2026
].map((form) => new RegExp(`^${form}$`))

/**
 * Returns a time in ms since 1970. A time without a zone is in UTC, as older versions of the Chaos Toolkit write it.
 *
 * @param place where the value stands, for the message
 * @throws FaultlineError for anything but one definite time
 */
export function timeOf(value: unknown, place: string): number {
  const refused = (what: Message): FaultlineError => new FaultlineError('usage', what, say.remedy)
  if (value === undefined || value === null || value === '') throw refused(say.missing(place))
  const text = typeof value === 'object' ? '' : String(value).trim().toLowerCase().replaceAll(/\s+/g, ' ')
  const ms = ofNumber(text) ?? ofCalendar(text)
  if (ms !== null) return ms
  const written = JSON.stringify(value).slice(0, 60)
  if (/^\d\d?[-/.]\d\d?[-/.]\d/.test(text)) throw refused(say.ambiguous(written, place))
  if (ofCalendar(text.replace(/ [a-z]{2,5}(?=(?: \d{4})?$)/, '')) !== null) throw refused(say.noOffset(written, place))
  throw refused(say.invalid(written, place))
}

/** Seconds, ms, µs or ns since 1970. From 2001 to 2286, the number of digits tells which. */
function ofNumber(text: string): number | null {
  const digits = /^(\d{10}(?:\d{3}){0,3})(?:\.\d+)?$/.exec(text)?.[1]?.length
  return digits === undefined ? null : (Number(text) * 1_000) / 10 ** (digits - 10)
}

function ofCalendar(text: string): number | null {
  const parts = forms.map((form) => form.exec(text)?.groups).find(Boolean)
  if (!parts) return null
  const number = (name: string): number => Number((parts[name] ?? '0').replace(',', '.'))
  const month = /\d/.test(parts['month']!) ? number('month') - 1 : MONTHS.indexOf(parts['month']!)
  const hour = parts['half'] ? (number('hour') % 12) + (parts['half'] === 'p' ? 12 : 0) : number('hour')
  const day = new Date(Date.UTC(number('year'), month, number('day')))
  const isClock = hour < 24 && number('minute') < 60 && number('second') < 61
  const isOffset = number('hours') <= 14 && number('minutes') < 60
  if (day.getUTCMonth() !== month || !isClock || !isOffset) return null
  const offsetMinutes = (parts['sign'] === '-' ? -1 : 1) * (number('hours') * 60 + number('minutes'))
  return day.getTime() + (hour * 60 + number('minute') - offsetMinutes) * 60_000 + number('second') * 1_000
}

/** Writes a time in UTC, as a journal would. */
export const timeText = (ms: number): string => new Date(Math.round(ms)).toISOString().replace('.000', '')

export const spanText = ({ fromMs, toMs }: WallSpan): string => `${timeText(fromMs)} – ${timeText(toMs)}`

/** Returns the time from the first to the last of some moments. */
export const wallSpanOf = (timesMs: readonly number[]): WallSpan => ({
  fromMs: Math.min(...timesMs),
  toMs: Math.max(...timesMs),
})
