/** Computes with plan values of any unit, for searches and for advice on which value to try next. */
import {
  formatDuration,
  formatFactor,
  formatPercentage,
  formatRate,
  formatSize,
  formatThroughput,
  parseDuration,
  parseFactor,
  parsePercentage,
  parseRate,
  parseSize,
  parseThroughput,
  type ParsedQuantity,
} from '../../yaml/units'

export interface Scale {
  /** Returns the number in ms, bytes, per second or as a ratio; null = the text has another unit. */
  parse(text: string): number | null
  /** as in a plan */
  format(value: number): string
  /** Values that Faultline chooses are multiples of it. */
  step: number
}

const scale = (parse: (text: string) => ParsedQuantity, format: Scale['format'], step: number): Scale => ({
  parse(text) {
    const read = parse(text)
    return read.ok ? read.value : null
  },
  format,
  step,
})

const SCALES: readonly Scale[] = [
  scale(parseDuration, formatDuration, 1),
  scale(parsePercentage, formatPercentage, 0.001),
  scale(parseRate, formatRate, 1),
  scale(parseThroughput, formatThroughput, 1_000),
  scale(parseSize, formatSize, 1),
  scale(parseFactor, formatFactor, 0.01),
  { parse: (text) => (/^-?\d+(\.\d+)?$/.test(text) ? Number(text) : null), format: String, step: 1 },
]

/** Returns the scale that reads all these values; null = there is none. It has finer steps if one of them needs it. */
export function scaleOf(texts: readonly string[]): Scale | null {
  const found = SCALES.find(({ parse }) => texts.every((text) => parse(text) !== null))
  if (!found) return null
  const isWhole = texts.every((text) => Number.isInteger(tidy(found.parse(text)! / found.step)))
  return isWhole ? found : { ...found, step: found.step / 100 }
}

/** From this ratio of the ends on, equal factors matter more than equal distances. */
const WIDE = 4

export const isWide = (a: number, b: number): boolean => Math.min(a, b) > 0 && Math.max(a / b, b / a) >= WIDE

/**
 * Returns a round value between two others; null if the scale has none there.
 *
 * @param share of the way from `a` to `b`, 0…1
 */
export function valueBetween({ step }: Scale, a: number, b: number, share = 0.5): number | null {
  const exact = isWide(a, b) ? a * (b / a) ** share : a + (b - a) * share
  const rounded = [2, 3, 4, 6].map((digits) => tidy(Math.round(Number(exact.toPrecision(digits)) / step) * step))
  return rounded.find((value) => value > Math.min(a, b) && value < Math.max(a, b)) ?? null
}

/** Returns a multiple of a value, on a step of the scale. */
export const multipleOf = ({ step }: Scale, value: number, factor: number): number =>
  tidy(Math.round((value * factor) / step) * step)

const tidy = (value: number): number => Number(value.toPrecision(12))
