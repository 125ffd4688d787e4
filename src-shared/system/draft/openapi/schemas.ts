/** Reads the JSON Schemas of a document. Schemas can be cyclic or branch without end, so each walk has a bound. */
import { type Fields, fieldsOf, isFields, listOf } from '../data'
import type { FieldPath } from '../../named/request'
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

export function schemaOf(document: OpenApiDocument, written: unknown): Schema {
  const schema: Schema = { properties: {}, required: [] }
  const members = [written]
  for (const member of members) {
    const { allOf, oneOf, anyOf, properties, required, type, ...others } = document.at(member)
    for (const [key, value] of Object.entries(others)) schema[key] ??= value
    schema.type ??= [type].flat().find((one): one is string => typeof one === 'string' && one !== 'null')
    schema.properties = { ...schema.properties, ...fieldsOf(properties) }
    schema.required.push(...listOf(required))
    const chosen = listOf(oneOf ?? anyOf).find((one) => document.at(one).type !== 'null')
    members.push(...[...listOf(allOf), ...(chosen ? [chosen] : [])].slice(0, MEMBERS_MAX - members.length))
  }
  if (Object.keys(schema.properties).length > 0) schema.type ??= 'object'
  if (schema.items) schema.type ??= 'array'
  return schema
}

/** Returns the paths of the texts and numbers in an answer, the shortest first. Of a list, it has the first item. */
export function pathsInSchema(document: OpenApiDocument, written: unknown): FieldPath[] {
  return pathsIn(written, (one) => {
    const { type, items, properties } = schemaOf(document, one)
    return type === 'array' ? [['0', items]] : type === 'object' ? Object.entries(properties) : null
  })
}

export const pathsInExample = (example: unknown): FieldPath[] =>
  pathsIn(example, (one) => (Array.isArray(one) ? [['0', one[0]]] : isFields(one) ? Object.entries(one) : null))

/** @param partsOf returns null for a value that has no parts */
function pathsIn(root: unknown, partsOf: (value: unknown) => [string, unknown][] | null): FieldPath[] {
  const open = [{ path: [] as FieldPath, value: root }]
  const paths: FieldPath[] = []
  for (const { path, value } of open) {
    const parts = partsOf(value)
    if (parts === null && path.length > 0) paths.push(path)
    if (parts === null || path.length === PATH_STEPS_MAX) continue
    for (const [step, part] of parts.slice(0, FIELDS_MAX - open.length))
      open.push({ path: [...path, step], value: part })
  }
  return paths
}
