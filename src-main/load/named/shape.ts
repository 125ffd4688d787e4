/** Describes the form of an answer without its values, so that two answers can be compared and neither is stored. */
import type { HttpAnswer } from './answer'

const DEPTH_MAX = 5
const KEYS_MAX = 60
/** The first items stand for the whole list. */
const ITEMS_MAX = 20
const SHAPE_CHARS_MAX = 4_000
/** Any other key may be a value, such as an id or an address. */
export const FIELD_NAME = /^[$@]?[A-Za-z_][A-Za-z_-]{0,39}\d{0,3}$/

/** Returns `{id:number,items:[{name:string}],tags:[]}` for JSON, and otherwise `html`, `text` or `empty`. */
export function shapeOf(answer: HttpAnswer): string {
  const { json, text } = answer
  if (json === undefined) {
    if (text.trim() === '') return 'empty'
    return answer.header('content-type')?.includes('html') ? 'html' : 'text'
  }
  let depth = DEPTH_MAX
  let shape = shapeOfJson(json, depth)
  while (shape.length > SHAPE_CHARS_MAX) shape = shapeOfJson(json, --depth)
  return shape
}

function shapeOfJson(value: unknown, depth: number): string {
  if (value === null) return 'null'
  if (typeof value !== 'object') return typeof value
  if ('rawJSON' in value) return 'number' // one with many digits
  if (Array.isArray(value)) {
    if (value.length > 0 && depth === 0) return 'list'
    return `[${distinct(value.slice(0, ITEMS_MAX).map((item) => shapeOfJson(item, depth - 1))).join('|')}]`
  }
  const entries = Object.entries(value).slice(0, KEYS_MAX)
  if (entries.length > 0 && depth === 0) return 'object'
  const fields = entries.map(([key, field]) => `${FIELD_NAME.test(key) ? key : '*'}:${shapeOfJson(field, depth - 1)}`)
  return `{${distinct(fields).join(',')}}`
}

const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].sort()
