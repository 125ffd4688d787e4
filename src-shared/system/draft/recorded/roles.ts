/** Tells what a recorded request does: it reads, writes, creates something, makes an account, or logs in. */
import { type Answered, headersOf, locationOf } from './exchange'
import type { Making } from './made'
import type { Field } from './sent'
import { isPasswordName, looksLikeId, nounOfPath } from './words'

export type Role = Making['role']

export const SIGN_UP = /sign.?up|regist|join|create.?(?:user|account)/i
export const LOGIN = /(?:log|sign).?[io]n|session|auth|token|verify|otp|2fa/i

/** Returns what tells apart the requests to one path: the operation of GraphQL or JSON-RPC, or a form's method. */
export function operationOf(fields: readonly Field[]): string {
  const valueOf = (wanted: RegExp): string | undefined =>
    fields.find(({ place, name, parent }) => place === 'body' && parent === undefined && wanted.test(name))?.value
  const inQuery = /^\s*(?:query|mutation)?[^{]{0,500}\{\s*(\w+)/.exec(valueOf(/^query$/) ?? '')?.[1]
  const method = valueOf(valueOf(/^jsonrpc$/) ? /^method$/ : /^_method$/)
  return valueOf(/^operationName$/) ?? inQuery ?? method ?? ''
}

export function roleOf(exchange: Answered, fields: readonly Field[], isLoggedIn: boolean): Role {
  const { method, url, answer } = exchange
  const inBody = fields.filter(({ place }) => place === 'body')
  const isQuery = inBody.some(({ name, value }) => name === 'query' && /^\s*(?:query\b|\{)/.test(value))
  if (['GET', 'HEAD', 'OPTIONS'].includes(method) || isQuery) return 'read'
  if (method !== 'POST') return 'write'

  const words = `${url.pathname.split('/').filter(Boolean).at(-1)} ${operationOf(fields)}`
  const passwords = inBody.filter(({ name, value }) => isPasswordName(name) && value.length > 0)
  if (passwords.length > 0) {
    const isRepeated = passwords.length > 1 && passwords.every(({ value }) => value === passwords[0]!.value)
    if (SIGN_UP.test(words)) return 'signUp'
    if (LOGIN.test(words)) return 'login'
    if ((isRepeated && !isLoggedIn) || /^(?:user|account|member|customer)$/.test(nounOfPath(url.pathname)))
      return 'signUp'
    if (!isLoggedIn) return 'login'
  } else if (LOGIN.test(words) && !SIGN_UP.test(words) && headersOf(answer, 'set-cookie').length > 0) return 'login'

  const isAboutOne = looksLikeId(words.split(' ')[0]!)
  const hasResult =
    answer.status === 201 || locationOf(answer) !== undefined || /"_?(?:id|uuid|slug)"/.test(answer.body ?? '')
  return hasResult && !isAboutOne ? 'creation' : 'write'
}
