/** Takes a recorded request apart into its values, and writes it again with placeholders for some of them. */
import { decoded, splitTarget, targetOf } from '../../descriptions/named/pages'
import { PLACEHOLDER, withoutPlaceholders } from '../../descriptions/texts/names'
import { AUTH_SCHEME } from '../../descriptions/texts/secret-names'
import { labelledCredentialsIn, withoutInnerCredentials } from '../credentials'
import { isNoise, withOwnHost } from '../curl'
import { multipartOf } from '../imported'
import type { DraftRequest } from '../types'
import { type Answered, headerOf, typeOf } from './exchange'
import { keysTo, type Leaf, leavesOf } from '../json-leaves'
import { isCredentialName, looksRandom } from '../../descriptions/texts/words'

/** A value in a request. */
export interface SentField {
  /** `text` is a word in a body of another format */
  place: 'path' | 'query' | 'header' | 'body' | 'text'
  /** for a segment of a path, the segment before it */
  name: string
  /** in JSON: the key above it */
  parent?: string | undefined
  value: string
  isNumber?: boolean
}

/** What is written in place of a field. */
export interface Filling {
  text: string
  /** whether its value will be a number */
  isNumber?: boolean | undefined
  /** whether its value begins with a scheme such as `Bearer` */
  hasScheme?: boolean | undefined
}

type Fill = (field: SentField) => Filling | undefined

export interface Sent {
  fields: SentField[]
  /** whether a form had a file */
  hasFile: boolean
  write(fill: Fill): DraftRequest
}

/** A text with the fields in it. */
type Parts = (string | SentField)[]

/** They are about one connection, one cache or one trace. Cookies are kept as a whole. */
const OF_ONE_TIME =
  /^(?::.*|host|cookie|content-type|content-encoding|transfer-encoding|expect|keep-alive|proxy-.*|if-(?!match).*|range|purpose|traceparent|tracestate|baggage|sentry-trace|x-forwarded-.*|postman-token)$/i

export function sentOf(exchange: Answered): Sent {
  const target = partsOfTarget(targetOf(exchange.url.pathname + exchange.url.search))
  const [headers, body] = [headersOf(exchange), bodyOf(exchange)]
  return {
    fields: [...target, ...headers.parts, ...body.parts].filter((part) => typeof part !== 'string'),
    hasFile: body.hasFile ?? false,
    write(fill) {
      const written: DraftRequest = {
        method: exchange.method,
        origin: new URL(exchange.url.origin),
        path: targetTextOf(target, fill),
        ...headers.write(fill),
        body: null,
        isInsecure: false,
        doubts: [],
      }
      body.write(written, fill)
      return written
    },
  }
}

function textOf(parts: Parts, fill: Fill): string {
  const pieces = parts.map((part) =>
    typeof part === 'string' ? withoutPlaceholders(part) : (fill(part)?.text ?? withoutPlaceholders(part.value)),
  )
  return withoutInnerCredentials(parts.find((part) => typeof part !== 'string')?.name ?? '', pieces.join(''))
}

const targetTextOf = (parts: Parts, fill: Fill): string =>
  parts.map((part) => (typeof part === 'string' ? withoutPlaceholders(part) : encoded(textOf([part], fill)))).join('')

/** Placeholders stay. */
const encoded = (text: string): string =>
  text
    .split(PLACEHOLDER)
    .map((piece, index) => (index % 2 === 0 || piece === '$' ? inTarget(piece) : `\${${piece}}`))
    .join('')

const inTarget = (value: string): string =>
  encodeURIComponent(value.replace(/\p{Surrogate}/gu, '\uFFFD')).replace(/%(?:2C|3A|40)/g, decodeURIComponent)

function partsOfTarget(target: string): Parts {
  const [, path = '', query] = /^([^?]*)(?:\?(.*))?$/s.exec(target)!
  const segments = path.split('/')
  const ofPath = segments.flatMap((segment, index): Parts => {
    // In 7.json, only the number is an id.
    const [, word = segment, rest = ''] = /^(\d+)(\.[a-z]+)$/.exec(segment) ?? []
    const field: SentField = { place: 'path', name: segments[index - 1] ?? '', value: decoded(word) }
    const isSyntax = /[;=$(+]/.test(word.slice(0, 15)) && !looksRandom(word)
    return [index > 0 ? '/' : '', word === '' || isSyntax ? word : field, rest]
  })
  const ofQuery = (query?.split('&') ?? []).flatMap((pair, index): Parts => {
    const [, name = '', value] = /^([^=]*)(?:=(.*))?$/s.exec(pair)!
    const start = `${index > 0 ? '&' : '?'}${name}`
    if (value === undefined) return [start]
    return [`${start}=`, { place: 'query', name: decoded(name), value: decoded(value.replaceAll('+', ' ')) }]
  })
  return [...ofPath, ...ofQuery]
}

/** A value such as `/orders/7` has the ids of a path. */
function partsOfValue(field: SentField): Parts {
  if (!/^\/[\w/-]+$/.test(field.value) || isCredentialName(field.name)) return [field]
  return splitTarget(field.value).map((piece, index, pieces) =>
    index % 2 === 1 || piece === '' ? piece : { place: 'text', name: pieces[index - 2] ?? '', value: piece },
  )
}

function headersOf(exchange: Answered): {
  parts: Parts
  write(fill: Fill): Pick<DraftRequest, 'headers' | 'basicAuth'>
} {
  const isRead = exchange.method === 'GET'
  const headers = new Map<string, { scheme: string; parts: Parts }>()
  let account: Parts | null = null
  for (const [name, written] of exchange.headers) {
    const value = written.trim().replace(/[\r\n]+/g, ' ')
    const lower = name.toLowerCase()
    if (isNoise(name, value) || OF_ONE_TIME.test(name) || !/^[\w-]+$/.test(name) || (isRead && lower === 'origin'))
      continue
    const scheme = AUTH_SCHEME.exec(value)?.[0] ?? ''
    const basic = lower === 'authorization' ? accountIn(value) : null
    if (basic) account = basic
    // The version that it names is gone after the first request.
    else if (lower === 'if-match') headers.set(name, { scheme, parts: ['*'] })
    else if (lower === 'accept') headers.set(name, { scheme, parts: [value.replace(/^(text\/html),.*/, '$1')] })
    else {
      const field: SentField = { place: 'header', name: scheme ? 'token' : name, value: value.slice(scheme.length) }
      headers.set(name, { scheme, parts: [field] })
    }
  }
  return {
    parts: [...[...headers.values()].flatMap(({ parts }) => parts), ...(account ?? [])],
    write(fill) {
      const written = [...headers].map(([name, { scheme, parts }]): [string, string] => {
        const hasScheme = parts.some((part) => typeof part !== 'string' && fill(part)?.hasScheme)
        return [name, (hasScheme ? '' : scheme) + textOf(parts, fill)]
      })
      return {
        headers: withOwnHost(Object.fromEntries(written), exchange.url),
        basicAuth: account && textOf(account, fill),
      }
    },
  }
}

/** Reads `Basic …`. Without a password, the name is a key. */
function accountIn(authorization: string): Parts | null {
  const [, base64] = /^Basic +((?:[a-z\d+/]{4})*(?:[a-z\d+/]{2}==|[a-z\d+/]{3}=)?)$/i.exec(authorization) ?? []
  const text = new TextDecoder().decode(Uint8Array.from(atob(base64 ?? ''), (char) => char.charCodeAt(0)))
  const [, user, password] = /^([^:]*):(.*)$/s.exec(text) ?? []
  if (user === undefined) return null
  const field = (name: string, value: string): SentField => ({ place: 'header', name, value })
  return password ? [field('username', user), ':', field('password', password)] : [field('api_key', user), ':']
}

interface Body {
  parts: Parts
  hasFile?: boolean
  write(request: DraftRequest, fill: Fill): void
}

function bodyOf(exchange: Answered): Body {
  const [text, type] = [exchange.body, headerOf(exchange, 'content-type') ?? 'text/plain']
  if (!text) return { parts: [], write: () => undefined }
  const leaves = leavesOf(text)
  if (leaves) return jsonBodyOf(text, leaves, type)
  const boundary = /^multipart\/form-data.*boundary="?([^";]+)/i.exec(type)?.[1]
  if (boundary) return multipartBodyOf(text, boundary)
  if (typeOf(exchange) === 'application/x-www-form-urlencoded') return formOf(text)
  const parts = partsOfText(text)
  return {
    parts,
    write(request, fill) {
      request.headers['Content-Type'] = type
      request.body = { body: textOf(parts, fill) }
    },
  }
}

/** In XML and other texts, each word is a field. So is each credential. */
function partsOfText(text: string): Parts {
  const parts: Parts[] = []
  let taken = 0
  for (const { name, value, from } of labelledCredentialsIn(text)) {
    parts.push(wordsIn(text.slice(taken, from)), [{ place: 'text', name, value }])
    taken = from + value.length
  }
  return [...parts.flat(), ...wordsIn(text.slice(taken))]
}

/** A word is named after the word before it, as in `<id>7` or `id="7"`. */
const wordsIn = (text: string): Parts =>
  text.split(/([\w.~+-]+)/).map((piece, index, pieces) => {
    if (index % 2 === 0) return piece
    const isLabelled = /^\s*(?:>|[=:]\s*["']?)$/.test(pieces[index - 1]!.slice(0, 20))
    // What follows the closing tag of a credential is not its value.
    const name = isLabelled && !pieces[index - 3]?.endsWith('</') ? (pieces[index - 2] ?? '') : ''
    return { place: 'text', name, value: piece }
  })

/** `json` gives a placeholder the type of its value. If the service has got another type, the JSON is a text. */
function jsonBodyOf(text: string, leaves: readonly Leaf[], type: string): Body {
  const values = leaves.map((leaf) => {
    const [name = '', parent] = keysTo(leaf).toReversed()
    return partsOfValue({ place: 'body', name, parent, value: leaf.value, isNumber: leaf.isNumber })
  })
  return {
    parts: values.flat(),
    write(request, fill) {
      const fillings = values.map(([only, ...more]) =>
        typeof only === 'object' && more.length === 0 ? fill(only) : undefined,
      )
      const isText = fillings.some((one, index) => one && (one.isNumber ?? false) !== leaves[index]!.isNumber)
      const pieces = leaves.map(({ from, isNumber }, index) => {
        const value = textOf(values[index]!, fill)
        const isBare = isNumber && (isText || !fillings[index])
        return (
          withoutPlaceholders(text.slice(leaves[index - 1]?.to ?? 0, from)) + (isBare ? value : JSON.stringify(value))
        )
      })
      const json = pieces.join('') + withoutPlaceholders(text.slice(leaves.at(-1)?.to ?? 0))
      if (isText || !/^application\/json\b/i.test(type)) request.headers['Content-Type'] = type
      request.body = isText ? { body: json } : { json }
    },
  }
}

function formOf(text: string): Body {
  const fields = [...new URLSearchParams(text)].map(([name, value]) => ({
    name,
    parts: partsOfValue({ place: 'body', name, value }),
  }))
  return {
    parts: fields.flatMap(({ parts }) => parts),
    write(request, fill) {
      const form = [...Map.groupBy(fields, ({ name }) => name)].map(([name, same]) => {
        const values = same.map(({ parts }) => textOf(parts, fill))
        return [name, values.length === 1 ? values[0]! : values] as const
      })
      request.body = { form: Object.fromEntries(form) }
    },
  }
}

/** Files are left out. */
function multipartBodyOf(text: string, boundary: string): Body {
  const all = text.split(`--${boundary}`).flatMap((part) => {
    const end = part.indexOf('\r\n\r\n')
    const head = part.slice(0, Math.max(0, end))
    const [name, file] = [/; name="([^"]*)"/.exec(head)?.[1], /; filename="([^"]*)"/.exec(head)?.[1]]
    return name === undefined ? [] : [{ name, file, value: part.slice(end + 4).replace(/\r\n$/, '') }]
  })
  const fields = all
    .filter(({ file }) => file === undefined)
    .map(({ name, value }) => ({ name, parts: partsOfValue({ place: 'body', name, value }) }))
  return {
    parts: fields.flatMap(({ parts }) => parts),
    hasFile: all.some(({ file }) => file),
    write: (request, fill) =>
      multipartOf(
        request,
        fields.map(({ name, parts }) => [name, textOf(parts, fill)]),
      ),
  }
}
