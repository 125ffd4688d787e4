/** Recognizes the requests that a load must not repeat unasked, because they delete something or lock a user out. */
import { PLACEHOLDER } from '../texts/names'
import { isPasswordName } from '../texts/secret-names'
import { type Asking, fieldsOf, operationOf } from './operation'
import { isLoginName, wordsOf } from './words'

export const isDestructiveVerb = (word: string): boolean =>
  /^(?:delete|destroy|remove|purge|wipe|erase|truncate|clear|empty|flush|reset|revoke|deactivate|unsubscribe|shutdown|logout|logoff|signout)$/.test(
    word,
  )

export function looksDestructive(request: Asking): boolean {
  const { method, procedures, actions, isQuery } = operationOf(request)
  if (method === 'DELETE' || request.method === 'DELETE') return true
  const segments = request.path.split('?')[0]!.replace(PLACEHOLDER, '').split('/')
  const names = [...segments, ...(isQuery ? [] : [...procedures, ...actions])]
    .map((name) => wordsOf(name.replace(/\.[a-z]{2,4}$/, '')))
    .filter((words) => words.length <= 3) // a longer name is a slug, such as `how-to-delete-a-branch`
  if (names.some((words) => [words[0] ?? '', words.at(-1) ?? '', words.join('')].some(isDestructiveVerb))) return true
  return !['GET', 'HEAD', 'OPTIONS'].includes(method) && changesPassword(request, method, names.flat())
}

/** @param words those of its path and its operation */
function changesPassword({ body }: Asking, method: string, words: readonly string[]): boolean {
  const passwords = fieldsOf(body).filter(([name, value]) => isPasswordName(name) && value !== '')
  if (passwords.some(([name]) => method !== 'POST' || /old|current|new/i.test(name))) return true
  const isChange = method !== 'POST' || words.some((word) => /^(?:change|update|set|new|forgot)$/.test(word))
  // `/auth/password` is a change, unlike `/login/password` and `/auth-with-password`.
  const own = words.filter((word) => !/^(?:auth|tokens?|sessions?)/.test(word))
  return words.includes('password') && (isChange || !(own.includes('with') || isLoginName(own.join(' '))))
}
