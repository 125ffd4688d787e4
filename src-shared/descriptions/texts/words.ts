/** Tells from names and from the look of values what they are: ids, tokens, passwords, and what they belong to. */
import { isSecretName } from './secret-names'

export const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i
const ID_WORD = /^(?:ids?|uuid|guid|uid|pk|slug|sku)$/
/** These name a thing too, but a request that has one may well mean something else. */
const KEY_WORD = /^(?:key|code|number|ref|reference|hash)$/
const EXTENSION = /\.[a-z]{2,5}$/i

/** `orderId`, `order_id` and `Order-ID` are `order` and `id`. */
export const wordsOf = (name: string): string[] =>
  name
    .replace(/([a-z\d])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .match(/[a-z\d]+/g) ?? []

/** Returns the kind of thing that a name is about, in the singular: `item` for `line_items` and `itemId`; or ''. */
export function nounOf(name: string): string {
  const word = wordsOf(name).findLast((one) => !ID_WORD.test(one) && !KEY_WORD.test(one)) ?? ''
  return word.replace(/ies$/, 'y').replace(/(?<=ss|x|ch|sh)es$|(?<!s)s$/, '')
}

/** Whether a segment says what is done, and not to what, as in `/orders/new`. */
export const isVerb = (segment: string): boolean =>
  /^(?:new|create|add|edit|update|save|list|search|index|all)$/.test(segment)

/** Returns what a path is about: `order` for `/api/orders/7/edit`. */
export function nounOfPath(path: string): string {
  const segments = path.split('/').map((segment) => segment.replace(EXTENSION, ''))
  const word = segments.findLast((segment) => /^[a-z_-]+$/i.test(segment) && !isVerb(segment)) ?? ''
  return word === 'me' ? 'user' : nounOf(word)
}

export const isIdName = (name: string): boolean => ID_WORD.test(wordsOf(name).at(-1) ?? '')

export const isKeyName = (name: string): boolean => isIdName(name) || KEY_WORD.test(wordsOf(name).at(-1) ?? '')

export const isSignUpName = (name: string): boolean =>
  /\b(?:sign ?up|register|registrations?|join|create ?(?:user|account))\b/.test(wordsOf(name).join(' '))

export const isLoginName = (name: string): boolean =>
  /\b(?:(?:log|sign) ?[io]ns?|sessions?|o?auth[n2]?|authenticat(?:e|ion)|authorize|tokens?|verify|otp|2fa)\b/.test(
    wordsOf(name).join(' '),
  )

export const isCsrfName = (name: string): boolean =>
  /[cx]srf|authenticity_token|^_token$|RequestVerificationToken/i.test(name)

export const isSessionName = (name: string): boolean =>
  /sess(?:ion)?(?:[_-]?(?:id|key))?$|(?:^|[._-])(?:sid|jwt|auth)$|remember_/i.test(name)

export const isCredentialName = (name: string): boolean => isSecretName(name) || isCsrfName(name) || isSessionName(name)

/** Whether a segment of a path looks like an id, unlike `v2`, `oauth2` and `app.4f2a.js`. */
export const isIdWord = (word: string): boolean =>
  /^\d+$/.test(word) || (word.length >= 6 && /\d/.test(word) && !/^[a-z]+\d$/i.test(word) && !EXTENSION.test(word))

export const isDate = (value: string): boolean => /^\d{4}-\d\d(?:$|-\d\d(?:$|[T ]))/.test(value)

/** Whether a value is too unusual to be in two places by chance. A date is not. */
export const looksRandom = (value: string): boolean =>
  /^[\w.~+/=%:|-]{16,}$/.test(value) &&
  /\d|[a-z][A-Z].*[A-Z]/.test(value.slice(0, 100)) &&
  !isDate(value) &&
  !/^\/|^https?:/.test(value)

/** Returns a title as frameworks write it in a path. */
export const slugOf = (title: string): string => (title.toLowerCase().match(/[\p{L}\d]+/gu) ?? []).join('-')
