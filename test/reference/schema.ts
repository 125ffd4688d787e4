/**
 * Writes the shape of a format as a JSON Schema (draft 7, which the editors know). It checks keys, choices and types.
 * Units, the limits of quantities and all that depends on other values are left to Faultline.
 */
import { parse } from 'yaml'
import { faultKinds } from '@shared/plan/faults'
import type { Field } from '@shared/yaml/field'
import { defaultOf } from './keys-page'
import { isOpen, NAME, type Shape, shapesIn } from './shape'

type Schema = Record<string, unknown>

/** The readers take `8080` and `true` as texts. */
export const TEXT = { type: ['string', 'number', 'boolean'] }
/** A key whose lines are all commented out is null, which counts as absent. */
export const MAP = { type: ['object', 'null'] }
/** `patternErrorMessage` is an extension of the YAML language server. */
export const QUANTITY = {
  type: 'string',
  pattern: String.raw`^\s*-?\s*\d.*[^\d\s]\s*$`,
  patternErrorMessage: 'Write a number with its unit, such as 5s, 200/s or 99%.',
}

const MERGE_KEY = '^<<$'

export function schemaOf(title: string, root: Shape): string {
  const entries = shapesIn(root).filter(({ isFault }) => isFault)
  const schema = {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title,
    ...mapSchema(root),
    ...(entries.length > 0 && { definitions: { parameters: parametersSchema(entries) } }),
  }
  return `${JSON.stringify(schema, null, 2)}\n`
}

/** Returns the schema of the values that a field may accept. */
export function fieldSchema(field: Field<unknown>): Schema {
  const { kind, options, words = [], min, max } = field
  // YAML reads an option such as 504 as a number.
  if (options && !isOpen(field))
    return { enum: [...options, ...options.filter((one) => /^\d+$/.test(one)).map(Number)] }
  if (kind === 'flag') return { type: 'boolean' }
  if (kind === 'map') return { type: 'object', minProperties: 1, additionalProperties: TEXT }
  if (kind === 'text' || kind === 'choice') return TEXT
  // A word can go on: `until recovered or 20s`.
  if (kind !== 'integer') return words.length > 0 ? { type: 'string', examples: words } : QUANTITY
  // As a text, it can have a unit: `50%`.
  const pattern = [String.raw`^\s*-?\d`, ...words.map((word) => `^${word}$`)].join('|')
  return { type: ['integer', 'string'], pattern, minimum: min, maximum: max }
}

function keySchema(shape: Shape): Schema {
  const { help, fields, initial, type } = shape
  const alternatives = type ? [type[1]] : alternativesOf(shape)
  return {
    ...(help !== null && { description: String(help) }),
    ...(initial === undefined && fields.length === 1 && defaultSchema(fields[0]!)),
    ...anyOf(alternatives),
  }
}

function alternativesOf(shape: Shape): object[] {
  const { fields, forms } = shape
  const items = [...(forms.has('texts') ? [TEXT] : []), ...(forms.has('maps') ? [mapSchema(shape)] : [])]
  return [
    ...fields.map(fieldSchema),
    ...(forms.has('text') ? [{ type: [...TEXT.type, 'null'] }] : []),
    ...(forms.has('map') ? [{ ...mapSchema(shape), ...MAP }] : []),
    ...(items.length > 0 ? [{ type: ['array', 'null'], items: anyOf(items) }] : []),
    // A header that is null removes an inherited one.
    ...(shape.path.endsWith(`headers.${NAME}`) ? [{ type: 'null' }] : []),
  ]
}

function mapSchema({ keys, required, ignored, isFault }: Shape): Schema {
  const own = [...keys].filter(([key]) => key !== NAME)
  const named = keys.get(NAME)
  const either = own.flatMap(([key, { unless }]) => (unless ? [{ required: [key] }, { required: [unless] }] : []))
  const parameters = faultKinds.flatMap((fault) => Object.keys(fault.parameters))
  const skipped = [MERGE_KEY, ...(ignored ? [ignored] : []), ...(isFault ? [oneOf(parameters)] : [])]
  return {
    type: 'object',
    ...(own.length > 0 && { properties: Object.fromEntries(own.map(([key, shape]) => [key, keySchema(shape)])) }),
    ...(required!.length > 0 && { required }),
    ...(either.length > 0 && { anyOf: either }),
    patternProperties: { [skipped.join('|')]: {} },
    additionalProperties: named ? keySchema(named) : false,
    ...(isFault && { allOf: [{ $ref: '#/definitions/parameters' }] }),
  }
}

/** Each fault has its own parameters, besides the keys of the entry. */
function parametersSchema(entries: readonly Shape[]): Schema {
  const ofEntries = `${MERGE_KEY}|${oneOf(entries.flatMap(({ keys }) => [...keys.keys()]))}`
  const allOf = faultKinds.map(({ kind, help, parameters }) => {
    const fields = Object.entries(parameters)
    const required = fields.filter(([, { initial }]) => initial === undefined).map(([name]) => name)
    const properties = fields.map(([name, field]) => [
      name,
      { description: String(field.help), ...defaultSchema(field), ...fieldSchema(field) },
    ])
    return {
      if: { properties: { fault: { const: kind } }, required: ['fault'] },
      // oxlint-disable-next-line unicorn/no-thenable -- a keyword of JSON Schema
      then: {
        properties: { fault: { description: String(help) }, ...Object.fromEntries(properties) },
        ...(required.length > 0 && { required }),
        patternProperties: { [ofEntries]: {} },
        additionalProperties: false,
      },
    }
  })
  return { allOf }
}

function defaultSchema(field: Field<unknown>): Schema {
  const written = defaultOf(field)
  return written === null ? {} : { default: parse(written) }
}

function anyOf(all: readonly object[]): object {
  const distinct = [...new Map(all.map((one) => [JSON.stringify(one), one])).values()]
  return distinct.length === 1 ? distinct[0]! : { anyOf: distinct }
}

const oneOf = (words: readonly string[]): string => `^(${[...new Set(words)].join('|')})$`
