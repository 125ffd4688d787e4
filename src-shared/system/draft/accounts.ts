/** Recognizes the requests of an API that create an account or log in, where there is no answer to tell by. */
import { isPasswordName } from '../texts/secret-names'
import { looksDestructive } from './destructive'
import { isLoginName, isSignUpName, nounOfPath } from './words'

/** says whose account it is */
export const USER_FIELD = /^(?:e-?mail(?:_?address)?|user(?:_?name)?|login|identifier|identity)$/i

/** @param fields the names in the body */
export function accountRoleOf(method: string, path: string, fields: readonly string[]): 'signUp' | 'login' | null {
  if (method !== 'POST' || !fields.some(isPasswordName) || !fields.some((name) => USER_FIELD.test(name))) return null
  const body = { form: Object.fromEntries(fields.map((name) => [name, 'sample'])) }
  if (looksDestructive({ method, path, headers: {}, body })) return null
  const last = lastSegmentOf(path)
  if (isSignUpName(last)) return 'signUp'
  if (isLoginName(last)) return 'login'
  return /^(?:user|account)$/.test(nounOfPath(path)) ? 'signUp' : isLoginName(path) ? 'login' : null
}

/** Tells how plainly a path names a login: `/auth/login` more than `/auth/verify`, and that more than `/auth/confirm`. */
export const loginRankOf = (path: string): number =>
  isLoginName(lastSegmentOf(path)) ? 1 + Number(/(?:log|sign).?[io]n/i.test(lastSegmentOf(path))) : 0

const lastSegmentOf = (path: string): string => path.split('/').findLast(Boolean) ?? ''
