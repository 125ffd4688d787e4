/**
 * Turns a changing HTTP call and its answer into a hash for each field, so that its tries can be compared without their
 * values. It leaves out what is new in each try anyway: times, and the headers of transport and tracing.
 */
import { hash } from 'node:crypto'
import { unescape } from 'node:querystring'
import { looksLikeId } from '@shared/protocols/call-name'
import type { Fingerprint } from '@shared/run/records/calls'
import { isFields } from '@shared/text'
import type { HttpHead } from '../load/http-parser'

type Field = [name: string, value: string]

/** Further fields, the deepest ones, share the hash `rest`. */
const FIELDS_MAX = 48
const NAME_CHARS_MAX = 80
/** A longer answer without fields is a page rather than an id, and counts as `rest`. */
const PLAIN_ANSWER_CHARS_MAX = 200
/** A shorter value of the request may be a part of an answer's value by chance. */
const QUOTED_CHARS_MIN = 6
const HASH_CHARS = 8

const HEADER = /\n([^\s:]+):[ \t]*([^\r\n]*)/g
const TRANSPORT_HEADER =
  /^(?:host|connection|keep-alive|te|trailer|transfer-encoding|upgrade|expect|via|forwarded|x-real-ip|date|user-agent|origin|referer|cache-control|pragma|authorization|cookie|accept)$|^(?:accept|content|proxy|sec|x-forwarded|x-envoy)-|signature|digest/
const TRACING_HEADER =
  /^(?:x-)?(?:request-id|correlation-id|b3|baggage|newrelic)$|^x-(?:b3|datadog)-|(?:^|-)(?:trace|span)(?:parent|state|id|-|$)/

const DATE_TIME =
  /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:?\d\d)?|\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d GMT/g
/** seconds since 1970, also with the digits of ms, µs or ns */
const EPOCH = /^(\d{10})(?:\d{3}){0,3}(?:\.\d+)?$/
/** A key may be made of the time. */
const ID_NAME = /(?:[:._-]id|Id|ID|[kK]ey)$/
/** A time without a zone may seem hours old, and an expiry is the current time plus a period. */
const DAY_MS = 86_400_000
const NOW_WITHIN_MS = { before: DAY_MS, after: 32 * DAY_MS }

export class CallFingerprints {
  readonly request: Fingerprint
  /** the values of the request that an answer may quote, longest first */
  private readonly quotable: string[]
  private readonly recorded: ReadonlySet<string>

  /** @param salt is the same for all calls of a run, and is never stored */
  constructor(
    private readonly salt: string,
    head: HttpHead,
    body: string,
  ) {
    const headers = Array.from(head.text.matchAll(HEADER), ([, name, value]): Field => [name!.toLowerCase(), value!])
    const own = headers.filter(([name]) => !TRANSPORT_HEADER.test(name) && !TRACING_HEADER.test(name))
    const fields = [...targetFields(head.target), ...namedFields('header', own), ...bodyFields(head, body)]
    const traces = headers.filter(([name]) => TRACING_HEADER.test(name))
    this.request = this.hashFields(fields)
    this.recorded = new Set(fields.slice(0, FIELDS_MAX).map(([, value]) => value))
    this.quotable = [...this.recorded, ...traces.map(([, value]) => value)]
      .filter(({ length }) => length >= QUOTED_CHARS_MIN)
      .sort((a, b) => b.length - a.length)
  }

  /** A text that only quotes the request, as "sent to ann@example.com" does, has the same hash for all requests. */
  ofAnswer(head: HttpHead, body: string): Fingerprint {
    const location = head.headers('location').map((value): Field => ['header:location', value])
    const fields = [...location, ...bodyFields(head, body)].map(([name, value], index): Field => {
      if (index >= FIELDS_MAX || this.recorded.has(value)) return [name, value]
      const masked = this.quotable.reduce((text, quoted) => text.replaceAll(quoted, '*'), value)
      // In a sentence, such as "queued for order 17", a short value is a word of its own.
      const own = masked.includes(' ')
        ? masked.replace(/\w+/g, (word) => (this.recorded.has(word) ? '*' : word))
        : masked
      return [name === 'body' && own.length > PLAIN_ANSWER_CHARS_MAX ? 'rest' : name, own]
    })
    return this.hashFields(fields)
  }

  private hashFields(fields: readonly Field[]): Fingerprint {
    const hashOf = (value: string): string => hash('sha256', this.salt + value, 'base64url').slice(0, HASH_CHARS)
    const fingerprint: Fingerprint = {}
    const rest: string[] = []
    fields.forEach(([name, written], index) => {
      const value = ID_NAME.test(name) ? written : withoutCurrentTime(written)
      if (value === '' && written !== '') return
      if (index >= FIELDS_MAX || name.length > NAME_CHARS_MAX || name in fingerprint) rest.push(value)
      else fingerprint[name] = hashOf(value)
    })
    if (rest.length > 0) fingerprint.rest = hashOf(JSON.stringify(rest))
    return fingerprint
  }
}

/** Any segment but the first may be an id, because an id can look like a word. */
function targetFields(target: string): Field[] {
  const [, path = '', query = ''] = /^(?:https?:\/\/[^/?]*)?([^?]*)\??(.*)/i.exec(target)!
  const segments = path.split('/').map((segment, index): Field => [`path:${index}`, unescape(segment)])
  const ids = segments.filter(([, segment], index) => index > 1 || looksLikeId(segment))
  return [...ids, ...namedFields('query', new URLSearchParams(query))]
}

function bodyFields(head: HttpHead, body: string): Field[] {
  if (body === '') return []
  const type = head.header('content-type') ?? ''
  const json = /^\s*[[{]/.test(body) ? parseJson(body) : null
  if (json !== null) return jsonLeaves(json)
  if (/x-www-form-urlencoded/i.test(type)) return namedFields('body', new URLSearchParams(body))
  const boundary = /^multipart\/form-data.*boundary="?([^";]+)/i.exec(type)?.[1]
  if (boundary === undefined) return [['body', body]]
  const parts = body.split(`--${boundary}`).slice(1, -1)
  return namedFields(
    'body',
    parts.map((part) => [/\bname="([^"]*)"/.exec(part)?.[1] ?? '', part.slice(part.indexOf('\r\n\r\n') + 4, -2)]),
  )
}

/** Keeps the digits of an id that is too long for a number. Returns null if the text is not valid JSON. */
function parseJson(text: string): unknown {
  const exact = (_key: string, value: unknown, context?: { source?: string }): unknown =>
    typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER ? (context?.source ?? value) : value
  try {
    return JSON.parse(text, exact)
  } catch {
    return null
  }
}

/** Returns the outermost leaves first. The `id` of JSON-RPC only pairs a request with its answer, and is left out. */
function jsonLeaves(json: unknown): Field[] {
  const leaves: Field[] = []
  const queue: [string, unknown][] = [['', json]]
  for (const [path, value] of queue) {
    if (Array.isArray(value)) value.forEach((item, index) => queue.push([`${path}[${index}]`, item]))
    else if (isFields(value)) {
      const entries = Object.entries(value).filter(([key]) => key !== 'id' || !('jsonrpc' in value))
      for (const [key, item] of withoutValuesInNames(entries)) queue.push([path ? `${path}.${key}` : key, item])
    } else leaves.push([`body:${path}`, String(value)])
  }
  return leaves
}

const namedFields = (place: string, entries: Iterable<Field>): Field[] =>
  withoutValuesInNames([...entries]).map(([name, value]) => [`${place}:${name}`, value])

/** A name that looks like a value, as in `{"ann@example.com": 5}`, becomes the value of a field that is numbered. */
function withoutValuesInNames<T>(entries: readonly [string, T][]): [string, T | string][] {
  const isName = (name: string): boolean =>
    /^[A-Za-z_$][\w$.[\]-]{0,39}$/.test(name) && !looksLikeId(name.replace(/\[\d+\]|(?<=[a-z])\d\d?$/g, ''))
  return entries.flatMap(([name, value], index): [string, T | string][] =>
    isName(name)
      ? [[name, value]]
      : [
          [`#${index}`, name],
          [`*${index}`, value],
        ],
  )
}

function withoutCurrentTime(value: string): string {
  const nowMs = Date.now()
  const isNow = (ms: number): boolean => ms > nowMs - NOW_WITHIN_MS.before && ms < nowMs + NOW_WITHIN_MS.after
  if (isNow(Number(EPOCH.exec(value)?.[1]) * 1_000)) return ''
  return value.replace(DATE_TIME, (time) => (isNow(Date.parse(time)) ? '' : time))
}
