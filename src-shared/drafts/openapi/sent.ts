/** Writes the values of parameters and bodies into a request, as OpenAPI says that they are serialized. */
import { message } from '../../languages/message'
import { withoutPlaceholders } from '../../descriptions/texts/names'
import { type Fields, fieldsOf, isFields, textOf } from '../data'
import { multipartOf, queryOf } from '../imported'
import type { DraftRequest } from '../types'

const say = message.importers.doubts

/** Adds a parameter to a request. Its query grows in `path`. */
export function put(request: DraftRequest, place: 'header' | 'query' | 'cookie', name: string, value: string): void {
  const { headers, path } = request
  const line = value.replace(/[\r\n]+/g, ' ')
  if (place === 'query') request.path += `${path === '' ? '?' : '&'}${queryOf([[withoutPlaceholders(name), value]])}`
  else if (!/^[\w.-]+$/.test(name)) request.doubts.push(say.notHeader(name))
  else if (place === 'header') headers[name] = line
  else headers.Cookie = `${headers.Cookie ? `${headers.Cookie}; ` : ''}${name}=${line}`
}

/** Returns the fields of a query or a form for a value, by `style` and `explode`. `content` makes it one field of JSON. */
export function serialized(
  name: string,
  value: unknown,
  { style, explode, content, in: place = 'query' }: Fields,
): [string, string][] {
  const text = (one: unknown): string => (isFields(one) || Array.isArray(one) ? asJson(one) : textOf(one))
  if (content !== undefined) return [[name, text(value)]]
  if (isFields(value))
    return Object.entries(value).map(([key, one]) => [style === 'deepObject' ? `${name}[${key}]` : key, text(one)])
  if (!Array.isArray(value)) return [[name, text(value)]]
  const separator = style === 'spaceDelimited' ? ' ' : style === 'pipeDelimited' ? '|' : ','
  const isExploded = place === 'query' && (explode ?? separator === ',')
  return isExploded ? value.map((one) => [name, text(one)]) : [[name, value.map(text).join(separator)]]
}

/** Numbers keep their digits. A quote inside a text has a backslash before it, so no text can look like such a number. */
const asJson = (value: unknown): string => JSON.stringify(value).replace(/\{"\$digits":"([\d.e+-]+)"\}/gi, '$1')

export function addBody(request: DraftRequest, type: string, value: unknown): void {
  const fields = Object.entries(fieldsOf(value))
    .filter(([, one]) => one !== undefined)
    .flatMap(([name, one]) => serialized(name, one, { style: 'deepObject' }))
  if (type.includes('urlencoded')) request.body = { form: Object.fromEntries(fields) }
  else if (type.startsWith('multipart/')) multipartOf(request, fields)
  else {
    const isJson = /json|^\*\/\*/.test(type)
    const text = typeof value === 'string' && (!isJson || /^\s*[[{]/.test(value)) ? value : asJson(value ?? {})
    request.body = isJson && text !== value ? { json: text } : { body: text }
    if (!('json' in request.body) || !/^application\/json|\*/.test(type))
      put(request, 'header', 'Content-Type', withoutPlaceholders(type))
  }
}
