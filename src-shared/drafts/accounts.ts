/** Recognizes the requests that create an account or log in, by their names and their fields. */
import { isPasswordName } from '../descriptions/texts/secret-names'
import { looksDestructive } from './destructive'
import { isLoginName, isSignUpName, nounOfPath } from '../descriptions/texts/words'

type AccountRole = 'signUp' | 'login'

/** says whose account it is */
export const USER_FIELD = /^(?:e-?mail(?:_?address)?|user(?:_?name)?|login|identifier|identity)$/i

/** @param fields the names in the body */
export function accountRoleOf(method: string, path: string, fields: readonly string[]): AccountRole | null {
  if (method !== 'POST' || !fields.some(isPasswordName) || !fields.some((name) => USER_FIELD.test(name))) return null
  const body = { form: Object.fromEntries(fields.map((name) => [name, 'sample'])) }
  if (looksDestructive({ method, path, headers: {}, body })) return null
  return roleByName(lastSegmentOf(path), path) ?? (isLoginName(path) ? 'login' : null)
}

/** @param name what a request that sends a password is called: the end of its path, or its operation */
export function roleByName(name: string, path: string): AccountRole | null {
  if (isSignUpName(name)) return 'signUp'
  if (isLoginName(name)) return 'login'
  return /^(?:user|account|member|customer)$/.test(nounOfPath(path)) ? 'signUp' : null
}

/** Tells how plainly a path names a login: `/auth/login` more than `/auth/verify`, and that more than `/auth/confirm`. */
export const loginRankOf = (path: string): number =>
  isLoginName(lastSegmentOf(path)) ? 1 + Number(/(?:log|sign).?[io]n/i.test(lastSegmentOf(path))) : 0

const lastSegmentOf = (path: string): string => path.split('/').findLast(Boolean) ?? ''
