/** Fills values into the texts of a request, encoded for where they go. */
import type { Body, ListItem } from '@shared/descriptions/named/request'
import { PLACEHOLDER } from '@shared/descriptions/texts/placeholders'
import { inXml } from '@shared/descriptions/texts/secrets'

/** A value that is not a string, as its JSON: an object, an array, or a number with all its digits. */
export class Json {
  constructor(readonly text: string) {}
}

export type TemplateValue = ListItem | Json

/** The values of one request, by placeholder. */
export type TemplateValues = ReadonlyMap<string, TemplateValue>

/** Values that are the same in all requests. The description's own ones may contain a part of a path. */
export type Fixed = ReadonlyMap<string, { value: TemplateValue; isOwn: boolean }>

export type Template = (values: TemplateValues) => string

export const valueText = (value: TemplateValue): string => (value instanceof Json ? value.text : String(value))

type Encode = (text: string) => string

/**
 * @param encode applied to each value
 * @param encodeOwn applied to the text around them
 */
export function template(text: string, fixed: Fixed, encode: Encode = String, encodeOwn?: Encode): Template {
  const literals = ['']
  const names: string[] = []
  text.split(PLACEHOLDER).forEach((part, index) => {
    const known = index % 2 === 0 ? undefined : fixed.get(part)
    const last = literals.length - 1
    if (index % 2 === 0) literals[last] += encodeOwn?.(part) ?? part
    else if (known) literals[last] += (known.isOwn ? (encodeOwn ?? encode) : encode)(valueText(known.value))
    else {
      names.push(part)
      literals.push('')
    }
  })
  return (values) => {
    let filled = literals[0]!
    for (let index = 0; index < names.length; index++)
      filled += encode(valueText(values.get(names[index]!)!)) + literals[index + 1]!
    return filled
  }
}

/** A placeholder at the start is a whole path, such as a kept `Location`. Its host is not used. */
export function pathTemplate(text: string, fixed: Fixed): Template {
  const [, first = '', rest = ''] = /^(\$\{[^{}]*\})?(.*)$/s.exec(text)!
  const tail = template(rest, fixed, inUrl, asPath)
  if (first === '') return tail
  const start = template(first, fixed)
  return (values) =>
    asPath(start(values).replace(/^(?:(?:https?:)?\/\/[^/?]*)?\/?|#.*$/gs, '')).replace(/^/, '/') + tail(values)
}

/** The value of one cookie can't add another. A placeholder that is the whole header may have several. */
export function headerTemplate(name: string, text: string, fixed: Fixed): Template {
  const isInCookie = name.toLowerCase() === 'cookie' && text.includes('=')
  return template(text, fixed, isInCookie ? (value) => inHeader(value).replaceAll(';', '%3B') : inHeader)
}

/** @param contentType decides how values are encoded in a body that is written as a text */
export function bodyTemplate(body: Body, contentType: string, fixed: Fixed): Template {
  if (body.kind === 'text') return template(body.text, fixed, encodingFor(contentType))
  const parts =
    body.kind === 'form'
      ? body.fields.flatMap(([name, value], index): Template[] => [
          () => `${index > 0 ? '&' : ''}${inUrl(name)}=`,
          template(value, fixed, inUrl, inUrl),
        ])
      : body.parts.map((part, index): Template => (index % 2 === 0 ? () => part : jsonTemplate(part, fixed)))
  return (values) => parts.reduce((filled, part) => filled + part(values), '')
}

/** A string that is only a placeholder takes the type of its value. */
function jsonTemplate(text: string, fixed: Fixed): Template {
  const name = /^\$\{([^{}]*)\}$/.exec(text)?.[1]
  if (name === undefined) {
    const filled = template(text, fixed)
    return (values) => JSON.stringify(filled(values))
  }
  return (values) => {
    const value = fixed.get(name)?.value ?? values.get(name)!
    return value instanceof Json ? value.text : JSON.stringify(value)
  }
}

function encodingFor(contentType: string): Encode {
  if (/json/i.test(contentType)) return (text) => JSON.stringify(text).slice(1, -1)
  if (/x-www-form-urlencoded/i.test(contentType)) return inUrl
  if (/\bxml\b/i.test(contentType)) return inXml
  return String
}

/** Half of a surrogate pair, which JSON can contain, has no encoding. */
const inUrl: Encode = (text) => encodeURIComponent(text.replace(/\p{Surrogate}/gu, '\uFFFD'))

/** Encodes only what can't stand in a path or a query, so that a path may be written encoded or not. */
const asPath: Encode = (text) => text.replace(/[^!-~]+|["#<>\\^`{|}]|%(?![\da-f]{2})/gi, inUrl)

const inHeader: Encode = (text) => text.replace(/\p{Cc}/gu, inUrl)
