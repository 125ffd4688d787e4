/** What the readers of requests have in common. */
import { FaultlineError } from '../failure'
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import { BUILT_IN } from '../descriptions/named/request'
import { isReserved } from '../descriptions/sections/services'
import type { DraftRequest, DraftSource, DraftContent } from './types'

/** of a file, with those to which it refers */
export const IMPORTED_CHARS_MAX = 16 * 1024 * 1024
/** Far more requests than a description has room for, since a late one may keep what an early one needs. */
export const IMPORTED_MAX = 2_000
const NAMED_MAX = 10
const BOUNDARY = 'faultline-boundary'

export const emptyRequest = (method: string): DraftRequest => ({
  method,
  origin: null,
  path: '',
  headers: {},
  basicAuth: null,
  body: null,
  isInsecure: false,
  doubts: [],
})

/** @throws FaultlineError `usage` if all requests of a file were left out */
export function findingsIn({ name }: DraftSource, requests: DraftRequest[], leftOut: Message[]): DraftContent {
  if (requests.length > 0) return { services: [], requests, leftOut }
  const why = leftOut.length > 0 ? message.grammar.sentences(leftOut) : null
  throw new FaultlineError('usage', message.importers.problems.noRequests(name), why)
}

/** Returns a sentence that names the first of some things and counts the others, or none if there are none. */
export function named(say: (names: string[], more: number) => Message, all: readonly string[]): Message[] {
  const names = [...new Set(all)]
  const first = names.slice(0, NAMED_MAX).map((name) => name.slice(0, 100))
  return names.length === 0 ? [] : [say(first, names.length - first.length)]
}

/** Returns a free name for a kept value, and adds it to those that are taken. */
export function placeholderName(wanted: string, taken: Set<string>): string {
  const word = /[a-z]\w{0,34}/i.exec(wanted.replace(/\W+/g, '_'))?.[0] ?? 'value'
  const isTaken = (name: string): boolean =>
    taken.has(name) || (name !== 'id' && isReserved(name)) || (BUILT_IN as readonly string[]).includes(name)
  let name = word
  for (let number = 2; isTaken(name); number++) name = `${word}${number}`
  taken.add(name)
  return name
}

/** Returns fields as `a=1&b=2`, encoded except for their placeholders. */
export function queryOf(fields: readonly (readonly [string, string])[]): string {
  const encoded = (text: string): string =>
    text.replace(/\$\{[^{}]*\}|([^$]+|\$)/g, (kept, plain?: string) =>
      plain === undefined ? kept : new URLSearchParams({ '': plain }).toString().slice(1).replaceAll('+', '%20'),
    )
  return fields.map(([name, value]) => `${encoded(name)}=${encoded(value)}`).join('&')
}

/** Gives a request a body of `multipart/form-data` with fields of text. */
export function multipartOf(request: DraftRequest, fields: readonly (readonly [string, string])[]): void {
  const parts = fields.map(
    ([name, value]) =>
      `--${BOUNDARY}\r\nContent-Disposition: form-data; name="${name.replace(/["\r\n]/g, encodeURIComponent)}"\r\n\r\n${value}\r\n`,
  )
  request.headers['Content-Type'] = `multipart/form-data; boundary=${BOUNDARY}`
  request.body = { body: `${parts.join('')}--${BOUNDARY}--\r\n` }
}
