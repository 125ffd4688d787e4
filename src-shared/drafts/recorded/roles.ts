/** Tells what a recorded request does: it reads, writes, creates something, makes an account, or logs in. */
import { isPasswordName } from '../../descriptions/texts/secret-names'
import { roleByName } from '../accounts'
import type { DraftOperation } from '../operation'
import { isLoginName, isSignUpName, isIdWord } from '../../descriptions/texts/words'
import { type Answered, locationOf } from './exchange'
import type { Making } from './made'
import type { SentField } from './sent'

export type RequestRole = Making['role']

interface Circumstances {
  isLoggedIn: boolean
  /** whether its answer sets a cookie that the client didn't have */
  addsCookie: boolean
}

export function requestRole(
  { url, answer }: Answered,
  fields: readonly SentField[],
  { method, procedures, actions, isQuery }: DraftOperation,
  { isLoggedIn, addsCookie }: Circumstances,
): RequestRole {
  if (['GET', 'HEAD', 'OPTIONS'].includes(method) || isQuery) return 'read'
  if (method !== 'POST') return 'write'

  const segments = url.pathname.split('/').filter(Boolean)
  const last = segments.at(-1) ?? ''
  // `/login/password` only says how.
  const words = [isPasswordName(last) ? segments.at(-2) : last, ...procedures, ...actions].join(' ')
  const passwords = fields.filter(({ place, name, value }) => place === 'body' && isPasswordName(name) && value !== '')
  if (passwords.length > 0) {
    const isRepeated = passwords.length > 1 && passwords.every(({ value }) => value === passwords[0]!.value)
    const named = roleByName(words, url.pathname)
    if (named) return named
    if (!isLoggedIn) return isRepeated ? 'signUp' : 'login'
  } else if (addsCookie && isLoginName(words) && !isSignUpName(words)) return 'login'

  const hasResult =
    answer.status === 201 || locationOf(answer) !== undefined || /"_?(?:id|uuid|slug)"/.test(answer.body ?? '')
  return hasResult && !isIdWord(last) ? 'creation' : 'write'
}
