/** What the readers of requests have in common. */
import type { Message } from '../../languages/text'
import { BUILT_IN } from '../named/request'
import { isReserved } from '../sections/services'
import type { DraftRequest } from './types'

const NAMED_MAX = 10
const BOUNDARY = 'faultline-boundary'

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

/** Gives a request a body of `multipart/form-data` with fields of text. */
export function multipartOf(request: DraftRequest, fields: readonly (readonly [string, string])[]): void {
  const parts = fields.map(
    ([name, value]) =>
      `--${BOUNDARY}\r\nContent-Disposition: form-data; name="${name.replace(/["\r\n]/g, encodeURIComponent)}"\r\n\r\n${value}\r\n`,
  )
  request.headers['Content-Type'] = `multipart/form-data; boundary=${BOUNDARY}`
  request.body = { body: `${parts.join('')}--${BOUNDARY}--\r\n` }
}
