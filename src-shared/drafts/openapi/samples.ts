/** Makes up the value of a body or a parameter, from its examples and defaults, or else from its schema. */
import { sample } from 'openapi-sampler'
import { isPasswordName } from '../../descriptions/texts/secret-names'
import { USER_FIELD } from '../accounts'
import { isIdName } from '../../descriptions/texts/words'
import { type Fields, isFields, isWrittenNumber, listOf, textOf } from '../data'
import { withoutPlaceholders } from '../../descriptions/texts/names'
import type { OpenApiDocument } from './document'
import { type Schema, schemaOf } from './schemas'

/** A text, a number or a boolean in a sample. */
export interface SampleLeaf {
  name: string
  schema: Schema
  value: unknown
  /** whether the file gives no value for it */
  isMadeUp: boolean
  /** 1 = a field of the body itself */
  depth: number
}

const VALUES_MAX = 300
const DEPTH_MAX = 8
const TEXT_CHARS_MAX = 2_000
/** The sampler knows only sequences of characters and classes, and can take long on others. They match quickly too. */
const SIMPLE_PATTERN = /^\^?(?:(?:\[[\w .-]{1,30}\]|[\w-])(?:\{\d{1,2}(?:,\d{1,3})?\}|[+*?])?){1,8}\$?$/
const JSON_NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?$/i
const FORMAT = /^(?:date|time|date-time|email|uuid|uri|hostname|ipv[46])$/

/** One sampler makes the values of one request, which share its bounds. */
export class ValueSampler {
  /** whether values are missing, because the schema is too large or requires itself */
  isCut = false
  private valuesLeft = VALUES_MAX

  /** @param replaced returns what is sent in place of a value */
  constructor(
    private readonly document: OpenApiDocument,
    private readonly isUpdate: boolean,
    private readonly replaced: (leaf: SampleLeaf) => unknown,
  ) {}

  /** @param given the example for this value; undefined = there is none */
  valueOf(written: unknown, name: string, given: unknown, depth = 0): unknown {
    if (this.valuesLeft-- <= 0 || depth > DEPTH_MAX) return void (this.isCut = true)
    if (given === null) return null
    const schema = schemaOf(this.document, written)
    const example = given ?? exampleIn(schema) ?? schema.default ?? listOf(schema.enum)[0] ?? undefined
    if (Array.isArray(example) || (example === undefined && schema.type === 'array')) {
      const items = example ?? Array.from({ length: Math.min(Number(schema.minItems) || 1, VALUES_MAX) })
      const values = items.slice(0, VALUES_MAX).map((item) => this.valueOf(schema.items, name, item, depth + 1))
      return values.filter((value) => value !== undefined)
    }
    if (isFields(example) || (example === undefined && schema.type === 'object')) {
      const names = (example ? Object.keys(example) : this.namesIn(schema)).slice(0, VALUES_MAX)
      const sent = names.filter((one) => !schemaOf(this.document, schema.properties[one]).readOnly)
      return Object.fromEntries(
        sent.map((one) => [
          withoutPlaceholders(one),
          this.valueOf(schema.properties[one], one, example?.[one], depth + 1),
        ]),
      )
    }
    const value = example === undefined ? madeUp(name, schema) : withType(example, schema)
    const text = typeof value === 'string' ? withoutPlaceholders(value.slice(0, TEXT_CHARS_MAX)) : value
    this.isCut ||= typeof value === 'string' && value.length > TEXT_CHARS_MAX
    return this.replaced({ name, schema, value: text, isMadeUp: example === undefined, depth })
  }

  /**
   * Returns the fields to send: the required ones, and those with an example. If none is required, the plain ones stand
   * in. An optional id could name something that exists, and optional credentials would change the account.
   */
  private namesIn({ properties, required }: Schema): string[] {
    const names = Object.keys(properties).slice(0, VALUES_MAX)
    const isRequired = (name: string): boolean => required.includes(name)
    const isOpen = !names.some(isRequired)
    return names.filter((name) => {
      if (isRequired(name) || names.length === 1) return true
      const field = schemaOf(this.document, properties[name])
      const isAccount = isPasswordName(name) || USER_FIELD.test(name)
      if (isIdName(name) || field.deprecated || field.format === 'binary' || (isAccount && this.isUpdate)) return false
      return exampleIn(field) !== undefined || (isOpen && field.type !== 'object' && field.type !== 'array')
    })
  }
}

/** Tells whether a text is known to satisfy the length and the pattern of a schema. */
export function fits(text: string, schema: Fields): boolean {
  const pattern = patternOf(schema)
  if (text.length > Number(schema.maxLength ?? Infinity) || text.length < Number(schema.minLength ?? 0)) return false
  return schema.pattern === undefined || (pattern !== null && text.length <= 20 && new RegExp(pattern).test(text))
}

/**
 * Gives an example the type of its schema, since YAML reads `zip: 01234` as a number. Without a type, it is a text
 * unless JSON can write it as a number.
 */
function withType(example: unknown, { type }: Schema): unknown {
  const text = textOf(example)
  if (type === 'string') return text
  if (type === 'boolean' && /^(?:true|false|yes|no)$/i.test(text)) return /^[ty]/i.test(text)
  const isNumeric = type === 'integer' || type === 'number'
  if (!isNumeric && !isWrittenNumber(example)) return example
  const digits = isNumeric ? text.replace(/^\+?0*(?=\d)/, '') : text
  if (JSON_NUMBER.test(digits)) return String(Number(digits)) === digits ? Number(digits) : { $digits: digits }
  return isNumeric && isWrittenNumber(example) && Number.isFinite(Number(text)) ? Number(text) : text
}

const exampleIn = (schema: Schema): unknown => schema.const ?? schema.example ?? listOf(schema.examples)[0] ?? undefined

function madeUp(name: string, schema: Schema): unknown {
  const { type = 'string', format = /e-?mail(?:_?address)?$/i.test(name) ? 'email' : undefined } = schema
  const limits = ['minimum', 'maximum', 'exclusiveMinimum', 'exclusiveMaximum', 'maxLength'].filter(
    // The bounds of int64 are no limits, and would be rounded to a number outside them.
    (key) => ['number', 'boolean'].includes(typeof schema[key]) && Math.abs(Number(schema[key])) < 2 ** 53,
  )
  const minLength = Math.min(Number(schema.minLength) || 0, TEXT_CHARS_MAX)
  const plain = { type, minLength, ...Object.fromEntries(limits.map((key) => [key, schema[key]])) }
  // 0 is rarely a good amount or id.
  if (type === 'integer' || type === 'number')
    return sample((limits.length > 0 ? plain : { type, minimum: 1 }) as object)
  if (type === 'boolean') return false
  if (typeof format === 'string' && FORMAT.test(format)) return sample({ type: 'string', format })
  const text = String(sample({ ...plain, type: 'string' }))
  const pattern = patternOf(schema)
  if (pattern === null || fits(text, schema)) return text
  const repeated = pattern.replace(/[+*](?=\$?$)/, `{${Math.min(Math.max(minLength, 1), 99)}}`)
  return sample({ type: 'string', pattern: repeated }, { enablePatterns: true })
}

function patternOf({ pattern }: Fields): string | null {
  const written = typeof pattern === 'string' && pattern.length <= 100 ? pattern.replaceAll('\\d', '[0-9]') : ''
  try {
    return SIMPLE_PATTERN.test(written) ? new RegExp(written).source : null
  } catch {
    return null // such as [z-a]
  }
}
