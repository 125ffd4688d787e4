/** Reads the JSON Schemas of a document. Schemas can be cyclic or branch without end, so each walk has a bound. */
import { type Fields, fieldsOf, isFields, isWrittenNumber, listOf } from '../data'
import type { FieldPath } from '../../descriptions/named/request'
import type { OpenApiDocument } from './document'

/** A schema with its references followed, `allOf` merged, and one of its alternatives chosen. */
export interface Schema extends Fields {
  /** absent = any */
  type?: string
  properties: Fields
  required: unknown[]
}

/** of `allOf`, `oneOf` and `anyOf`, in one schema */
const MEMBERS_MAX = 30
/** enough for `data.items[0].id` */
const PATH_STEPS_MAX = 4
const FIELDS_MAX = 300

/** such as `minimum` and `maxLength` */
const LIMIT = /^(?:min|max|exclusive)/

/** by the object in the file */
const merged = new WeakMap<Fields, Schema>()

/** Each schema is merged once, and its properties only when they are read. */
export function schemaOf(document: OpenApiDocument, written: unknown): Schema {
  const own = document.at(written)
  const schema = merged.get(fieldsOf(written)) ?? merged.get(own) ?? merge(membersOf(document, own))
  merged.set(own, schema).set(fieldsOf(written), schema)
  return schema
}

/** Returns a schema and those of which it consists, each once. */
function membersOf(document: OpenApiDocument, own: Fields): Fields[] {
  const members = new Set([own])
  for (const { allOf, oneOf, anyOf } of members) {
    const chosen = listOf(oneOf ?? anyOf).find((one) => document.at(one).type !== 'null')
    for (const one of [...listOf(allOf), ...(chosen ? [chosen] : [])].slice(0, MEMBERS_MAX - members.size))
      members.add(document.at(one))
  }
  return [...members]
}

function merge(members: readonly Fields[]): Schema {
  let all: Fields | undefined
  const schema: Schema = {
    get properties() {
      return (all ??= Object.fromEntries(members.flatMap(({ properties }) => Object.entries(fieldsOf(properties)))))
    },
    required: members.flatMap(({ required }) => listOf(required)),
    type: members.flatMap(({ type }) => type).find((one): one is string => typeof one === 'string' && one !== 'null'),
  }
  for (const member of members)
    for (const [key, value] of Object.entries(member))
      if (key !== 'type' && key !== 'properties')
        schema[key] ??= isWrittenNumber(value) && LIMIT.test(key) ? Number(value.$digits) : value
  schema.type ??= Object.keys(schema.properties).length > 0 ? 'object' : schema.items ? 'array' : undefined
  return schema
}

/** Returns the paths of the texts and numbers in an answer, the shortest first. Of a list, it has the first item. */
export function pathsInSchema(document: OpenApiDocument, written: unknown): FieldPath[] {
  return pathsIn(written, (one) => {
    const schema = schemaOf(document, one)
    if (schema.type === 'array') return () => [['0', schema.items]]
    return schema.type === 'object' ? () => Object.entries(schema.properties) : null
  })
}

export const pathsInExample = (example: unknown): FieldPath[] =>
  pathsIn(example, (one) =>
    Array.isArray(one) ? () => [['0', one[0]]] : isFields(one) ? () => Object.entries(one) : null,
  )

/** @param partsOf returns a function that lists the parts of a value; null = it has none */
function pathsIn(root: unknown, partsOf: (value: unknown) => (() => [string, unknown][]) | null): FieldPath[] {
  const open = [{ path: [] as FieldPath, value: root }]
  const paths: FieldPath[] = []
  for (const { path, value } of open) {
    const parts = partsOf(value)
    if (parts === null && path.length > 0) paths.push(path)
    if (parts === null || path.length === PATH_STEPS_MAX || open.length === FIELDS_MAX) continue
    for (const [step, part] of parts().slice(0, FIELDS_MAX - open.length))
      open.push({ path: [...path, step], value: part })
  }
  return paths
}
