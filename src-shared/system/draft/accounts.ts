/** Recognizes the requests of an API that create an account or log in, where there is no answer to tell by. */
import { looksDestructive } from './destructive'
import { LOGIN, SIGN_UP } from './recorded/roles'
import { isPasswordName, nounOfPath } from './recorded/words'

/** says whose account it is */
export const USER_FIELD = /^(?:e-?mail(?:_?address)?|user(?:_?name)?|login|identifier|identity)$/i

/** @param fields the names in the body */
export function accountRoleOf(method: string, path: string, fields: readonly string[]): 'signUp' | 'login' | null {
  if (method !== 'POST' || !fields.some(isPasswordName) || !fields.some((name) => USER_FIELD.test(name))) return null
  const body = { form: Object.fromEntries(fields.map((name) => [name, 'sample'])) }
  if (looksDestructive({ method, path, body })) return null
  const last = lastSegmentOf(path)
  if (SIGN_UP.test(last)) return 'signUp'
  if (LOGIN.test(last)) return 'login'
  return /^(?:user|account)$/.test(nounOfPath(path)) ? 'signUp' : LOGIN.test(path) ? 'login' : null
}

/** Tells how plainly a path names a login: `/auth/login` more than `/auth/verify`, and that more than `/auth/confirm`. */
export const loginRankOf = (path: string): number =>
  [/(?:log|sign).?[io]n/i, LOGIN].filter((name) => name.test(lastSegmentOf(path))).length

const lastSegmentOf = (path: string): string => path.split('/').findLast(Boolean) ?? ''
