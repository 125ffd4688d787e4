/**
 * The kinds of values in a plan. A field reads and formats a value and knows its limits, its default and a line of
 * help.
 * The reader of plans, help texts, forms and docs all use the same fields.
 */
import { isMap, isScalar, isSeq, type Node } from 'yaml'
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import { anyOf, choicesOf, nearestWord } from './nearest'
import { writtenText } from './source'
import {
  formatDuration,
  formatFactor,
  formatPercentage,
  formatRate,
  formatSize,
  formatThroughput,
  numberReadings,
  parseDuration,
  parseFactor,
  parsePercentage,
  parseRate,
  parseSize,
  parseThroughput,
  type ParsedQuantity,
} from './units'

export type FieldReading<T> = { ok: true; value: T } | { ok: false; message: Message; suggestion: string | null }

type Kind =
  | 'duration'
  | 'size'
  | 'rate'
  | 'throughput'
  | 'percentage'
  | 'factor'
  | 'integer'
  | 'flag'
  | 'text'
  | 'choice'
  | 'map'

export interface Field<T, K extends Kind = Kind> {
  kind: K
  /** one line, for help and forms */
  help: Message
  /** default; undefined = required */
  initial?: T
  /** smallest and largest value in the field's own unit (ms, bytes, per second, ratio) */
  min?: number
  max?: number
  /** choice only: every accepted word */
  options?: readonly string[]
  /** words that are accepted in place of a quantity */
  words?: readonly string[]
  read(node: Node | null): FieldReading<T>
  /** returns the value as it is written in a plan */
  format(value: T): string
}

/** How the name of a value ends in a `Plan`, by its kind: `wait: 5s` is `waitMs: 5000`. */
export const UNITS = { duration: 'Ms', size: 'Bytes', rate: 'PerS' } as const
type UnitOf<F> = F extends { kind: infer K extends keyof typeof UNITS } ? (typeof UNITS)[K] : ''

/** The values of several fields, as a `Plan` has them. */
export type ValuesOf<F> = { [K in keyof F & string as `${K}${UnitOf<F[K]>}`]: F[K] extends Field<infer T> ? T : never }

export type Fields = Readonly<Record<string, Field<unknown>>>

export interface Bounds {
  help: Message
  initial?: number
  min: number
  max: number
}

/**
 * A duration in ms. Only whole milliseconds are valid unless `fractional` is set, because timers and Toxiproxy use
 * them.
 * `usual` is the unit to suggest if none is given.
 */
export function duration(of: Bounds & { fractional?: boolean; usual?: 'ms' | 's' }): Field<number, 'duration'> {
  return quantity(
    'duration',
    of,
    (written) => parseDuration(written, of.usual),
    formatDuration,
    (ms) =>
      of.fractional || Number.isInteger(ms)
        ? null
        : { why: message.planValues.field.wholeMilliseconds, nearest: Math.round(ms) },
  )
}

export function size(of: Bounds): Field<number, 'size'> {
  return quantity('size', of, parseSize, formatSize, (bytes) =>
    Number.isInteger(bytes) ? null : { why: message.planValues.field.wholeBytes, nearest: Math.round(bytes) },
  )
}

/** A throughput in bytes per second that is a multiple of `whole`. */
export function throughput(of: Bounds & { whole: number }): Field<number> {
  return quantity('throughput', of, parseThroughput, formatThroughput, (bytesPerS) => {
    if (bytesPerS % of.whole === 0) return null
    return {
      why: message.planValues.field.multiplesOf(formatThroughput(of.whole)),
      nearest: Math.round(bytesPerS / of.whole) * of.whole,
    }
  })
}

export const rate = (of: Bounds): Field<number, 'rate'> => quantity('rate', of, parseRate, formatRate)
export const percentage = (of: Bounds): Field<number> => quantity('percentage', of, parsePercentage, formatPercentage)
export const factor = (of: Bounds): Field<number> => quantity('factor', of, parseFactor, formatFactor)

/** A whole number. `unit` may follow it and has no meaning. */
export function integer({ unit = '', ...of }: Bounds & { unit?: string }): Field<number> {
  return {
    ...of,
    kind: 'integer',
    format: String,
    read(node) {
      const text = (writtenText(node) ?? '').trim()
      const written = unit !== '' && text.endsWith(unit) ? text.slice(0, -unit.length).trimEnd() : text
      const value = isScalar(node) ? node.value : null
      const [, sign = '', amount = '', multiple = ''] = /^(-?)([\d.,'’_\s]*\d)\s*([kM]?)$/.exec(written) ?? []
      const numbers = numberReadings(amount)
        .map(Number)
        .filter((number) => Number.isInteger(number))
      if (numbers.length > 1)
        return {
          ok: false,
          message: message.planValues.field.ambiguous(describeValue(node), amount.includes(',')),
          suggestion: anyOf(numbers.map((number) => `${sign}${number}`).filter(isAccepted)),
        }
      if (typeof value === 'number' && Number.isInteger(value)) return bounded(value, of, String)
      if (/^-?\d+$/.test(written)) return bounded(Number(written), of, String)
      const meant = numbers.map((number) => `${sign}${number * ({ k: 1e3, M: 1e6 }[multiple] ?? 1)}`)
      return {
        ok: false,
        message: message.planValues.field.notInteger(describeValue(node)),
        suggestion: anyOf(meant.filter(isAccepted)),
      }
    },
  }

  function isAccepted(number: string): boolean {
    return bounded(Number(number), of, String).ok
  }
}

export function flag(of: { help: Message; initial?: boolean }): Field<boolean> {
  return {
    ...of,
    kind: 'flag',
    format: String,
    read(node) {
      const value = isScalar(node) ? node.value : null
      if (typeof value === 'boolean') return { ok: true, value }
      const word = writtenText(node)?.toLowerCase() ?? ''
      const meant = ['yes', 'on', 'true', '1'].includes(word)
        ? 'true'
        : ['no', 'off', 'false', '0'].includes(word)
          ? 'false'
          : null
      return {
        ok: false,
        message: message.planValues.field.notFlag(describeValue(node)),
        suggestion: meant ?? nearestWord(word, ['true', 'false']),
      }
    },
  }
}

export function text(of: {
  help: Message
  initial?: string
  maxLength: number
  pattern?: RegExp
  like?: Message
}): Field<string> {
  const { maxLength, pattern, like, ...rest } = of
  return {
    ...rest,
    kind: 'text',
    format: (value) => value,
    read(node) {
      const value = writtenText(node)
      if (value === null)
        return { ok: false, message: message.planValues.field.notText(describeValue(node)), suggestion: null }
      if (value.trim() === '') return { ok: false, message: message.planValues.field.emptyText, suggestion: null }
      if (value.length > maxLength)
        return { ok: false, message: message.planValues.field.tooLong(maxLength), suggestion: null }
      if (pattern && !pattern.test(value))
        return {
          ok: false,
          message: like
            ? message.planValues.field.unlike(value, like)
            : message.planValues.field.wrongForm(value, pattern.source),
          suggestion: null,
        }
      return { ok: true, value }
    },
  }
}

/** Names with their values as they are written, such as `{ timeout: 100ms }`. Other code knows which of them are valid. */
export function textMap({ help }: { help: Message }): Field<Record<string, string>> {
  const say = message.deployments.map
  const refuse = (why: Message, suggestion: string | null = null) => ({ ok: false, message: why, suggestion }) as const
  return {
    kind: 'map',
    help,
    format: flowMap,
    read(node) {
      if (!isMap(node)) {
        const pairs = [...(writtenText(node) ?? '').matchAll(/(\w+)\s*[:=]\s*([^\s,{}]+)/g)]
        const meant = Object.fromEntries(pairs.map(([, name, value]) => [name!, value!]))
        return refuse(say.notMap(describeValue(node)), pairs.length > 0 ? flowMap(meant) : null)
      }
      const texts = new Map<string, string>()
      for (const pair of node.items) {
        const [name, value] = [writtenText(pair.key as Node | null), writtenText(pair.value as Node | null)]
        if (name === null || value === null) return refuse(say.noValue(describeValue(pair.key as Node | null)))
        if (texts.has(name)) return refuse(say.twice(describeValue(pair.key as Node)))
        texts.set(name, value)
      }
      return texts.size === 0 ? refuse(say.empty) : { ok: true, value: Object.fromEntries(texts) }
    },
  }
}

/** Writes names and their texts in one line of YAML. */
export function flowMap(texts: Readonly<Record<string, string>>): string {
  const scalar = (word: string): string => (/^(?!null$)-?\w[\w.-]*$/i.test(word) ? word : JSON.stringify(word))
  const pairs = Object.entries(texts).map(([name, value]) => `${scalar(name)}: ${scalar(value)}`)
  return `{ ${pairs.join(', ')} }`
}

/** A longer list is named only if no word in it is similar. */
const OPTIONS_LISTED_MAX = 12

/** One of a few words. `synonyms` maps other tools' words to the right one, which an error then suggests. */
export function choice<const W extends string>(of: {
  help: Message
  initial?: W
  options: readonly W[]
  synonyms?: Record<string, W>
}): Field<W> {
  return {
    ...of,
    kind: 'choice',
    format: (value) => value,
    read(node) {
      const word = writtenText(node)
      const option = of.options.find((candidate) => candidate === word)
      if (option !== undefined) return { ok: true, value: option }
      const lower = word?.toLowerCase() ?? ''
      const synonym = of.synonyms && Object.hasOwn(of.synonyms, lower) ? of.synonyms[lower]! : null
      const suggestion = synonym ?? (of.options.length === 1 ? of.options[0]! : nearestWord(lower, of.options))
      const isListed = suggestion === null || of.options.length <= OPTIONS_LISTED_MAX
      return {
        ok: false,
        message: message.planValues.field.notOneOf(describeValue(node), isListed ? of.options : null),
        suggestion,
      }
    },
  }
}

/** A quantity, or `never`, which reads as null. */
export function orNever<K extends Kind>(field: Field<number, K>): Field<number | null, K> & { initial: number | null } {
  const meant = ['never', 'none', 'off', 'no', 'false', '0']
  return {
    ...field,
    initial: field.initial ?? null,
    words: ['never'],
    format: (value) => (value === null ? 'never' : field.format(value)),
    read(node) {
      const word = writtenText(node)
      if (word === 'never') return { ok: true, value: null }
      const reading = field.read(node)
      if (reading.ok || word === null) return reading
      return meant.includes(word.toLowerCase()) || nearestWord(word, ['never']) !== null
        ? { ...reading, suggestion: 'never' }
        : reading
    },
  }
}

/** A value that may be left out, which reads as null. */
export function optional<T, K extends Kind>(field: Field<T, K>): Field<T | null, K> & { initial: null } {
  return { ...field, initial: null, format: (value) => (value === null ? '' : field.format(value)) }
}

/** Describes a value in an error: its text in quotes, or what kind of value it is. */
export function describeValue(node: Node | null): Message {
  const word = writtenText(node)
  if (word !== null) return message.grammar.quoted(word.length > 60 ? `${word.slice(0, 57)}…` : word)
  if (node === null || isScalar(node)) return message.planValues.field.emptyValue
  return isSeq(node) ? message.planValues.field.list : message.planValues.field.map
}

function quantity<K extends Exclude<Kind, 'integer' | 'flag' | 'text' | 'choice' | 'map'>>(
  kind: K,
  of: Bounds,
  parse: (text: string) => ParsedQuantity,
  format: (value: number) => string,
  refine: (value: number) => { why: Message; nearest: number } | null = () => null,
): Field<number, K> {
  const { help, initial, min, max } = of
  return {
    kind,
    help,
    min,
    max,
    ...(initial === undefined ? {} : { initial }),
    format,
    read(node) {
      const written = writtenText(node)
      if (written === null)
        return {
          ok: false,
          message: message.planValues.field.notA(describeValue(node), message.planValues.units[kind]),
          suggestion: null,
        }
      const parsed = parse(written)
      if (parsed.ok) return checked(written, parsed.value)
      // Of several readings, only those that are valid here are suggested.
      const readings = choicesOf(parsed.suggestion).map((reading) => ({ reading, ...readAgain(reading) }))
      const valid = readings.filter(({ ok }) => ok).map(({ reading }) => reading)
      const [first] = readings
      return first === undefined || first.ok || valid.length > 0 ? { ...parsed, suggestion: anyOf(valid) } : first
    },
  }

  function checked(written: string, value: number): FieldReading<number> {
    const refined = refine(value)
    return refined
      ? {
          ok: false,
          message: message.grammar.labelled(message.grammar.quoted(written), refined.why),
          suggestion: format(Math.min(max, Math.max(min, refined.nearest))),
        }
      : bounded(value, of, format)
  }

  function readAgain(reading: string): FieldReading<number> {
    const parsed = parse(reading)
    return parsed.ok ? checked(reading, parsed.value) : parsed
  }
}

export function bounded(
  value: number,
  { min, max }: Pick<Bounds, 'min' | 'max'>,
  format: (value: number) => string,
): FieldReading<number> {
  if (value < min)
    return {
      ok: false,
      message: message.planValues.field.tooSmall(format(value), format(min)),
      suggestion: format(min),
    }
  if (value > max)
    return {
      ok: false,
      message: message.planValues.field.tooLarge(format(value), format(max)),
      suggestion: format(max),
    }
  return { ok: true, value }
}
