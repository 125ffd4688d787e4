/**
 * Finds the secrets in the values of a request: by their names, by their form, and by the labels inside a text. Every
 * importer of requests asks here, so that all of them hide the same.
 */
import { AUTH_SCHEME } from '../descriptions/texts/secret-names'
import {
  hidden,
  isSecret,
  secretFor,
  withoutPasswords,
  withoutSecretSettings,
} from '../descriptions/texts/found-secrets'
import { withoutKeys } from '../descriptions/texts/unnamed-secrets'
import { isCredentialName, isCsrfName, isIdName, isSessionName, looksRandom } from '../descriptions/texts/words'

/** What comes before a value in a text: `<name attribute="a">`, `name=`, `name: ` or `"name": `, and its quote */
const LABEL =
  /<(?:[\w.-]{1,60}:)?([\w.-]{1,60})(?:\s[^<>]{0,300})?(?<!\/)>(<!\[CDATA\[)?|(?<![\w.-])([\w.-]{1,60})["']?[ \t]{0,9}[=:][ \t]{0,9}(["']?)/g
/** by what has opened a value */
const VALUE: Record<string, RegExp> = {
  '>': /^\s*([^<]*)/,
  '<![CDATA[': /^(.*?)(?=\]\]>|$)/s,
  '"': /^((?:[^"\\]|\\.)*)/s,
  "'": /^([^']*)/,
  '': /^((?:(?!&[\w.-]{1,60}=).)*)/,
}

export const isOfSession = (name: string, value: string): boolean =>
  (isCsrfName(name) || isSessionName(name)) && value.length >= 8

const isCredential = (name: string, value: string): boolean => isSecret(name, value) || isOfSession(name, value)

/** Whether the whole of a value is a secret, by its name or by its form. */
export const isWhollySecret = (name: string, value: string): boolean =>
  isCredential(name, value) || (value !== secretFor('key') && withoutKeys(value, 'key') === secretFor('key'))

/**
 * Returns a value with a placeholder for each secret.
 * @param name of its field, header or variable; empty = it has none
 */
export const withoutCredentials = (name: string, value: string): string =>
  isCredential(name, value) && hidden(name, value) !== value ? secretFor(name) : withoutInnerCredentials(name, value)

/** Replaces the secrets inside a value, which may be an address, JSON, XML, or a query of GraphQL. */
export function withoutInnerCredentials(name: string, value: string): string {
  const unlabelled = withoutSecretSettings(withoutPasswords(name || 'url', value), null, isCredential)
  return withoutKeys(
    withoutLabelled(unlabelled, ({ isQuoted }) => isQuoted),
    name || null,
  )
}

/** Replaces the secrets in a body of an unknown format. There, one can also stand without quotes, as in `token: abc`. */
export const withoutCredentialsInText = (text: string): string =>
  withoutLabelled(withoutInnerCredentials('', text), ({ value }) => !/^[[{$]/.test(value))

/** Whether a value that stays could still be a secret, so that the user has to look at it. */
export const mayBeSecret = (name: string, value: string): boolean =>
  !isIdName(name) && looksRandom(value) && !isSlug(value)

/** Words and short numbers, as in `summer-sale-2024` and `listAllUserAccounts`. */
const isSlug = (value: string): boolean =>
  value.split(/[_./:-]|(?<=[a-z]{2})(?=[A-Z][a-z]{2})/).every((word) => /^(?:[a-z]{0,15}|\d{1,4})$/i.test(word))

export interface NamedValue {
  name: string
  value: string
  /** where the value begins in the text */
  from: number
  /** whether quotes or tags enclose it */
  isQuoted: boolean
}

/** Returns the values in a text whose labels name a credential. Each goes up to its closing tag, quote or line end. */
export function labelledCredentialsIn(text: string): NamedValue[] {
  const found: NamedValue[] = []
  const labels = new RegExp(LABEL)
  for (let label = labels.exec(text); label; label = labels.exec(text)) {
    const name = label[1] ?? label[3]!
    if (!isCredentialName(name)) {
      if (label[1]) labels.lastIndex = label.index + 1 + name.length // its attributes are labels too
      continue
    }
    const opening = label[2] ?? label[4] ?? '>'
    const [whole, written] = VALUE[opening]!.exec(text.slice(labels.lastIndex))!
    const value = written!.replace(AUTH_SCHEME, '')
    const from = labels.lastIndex + whole.length - value.length
    found.push({ name, value: value.trimEnd(), from, isQuoted: opening !== '' })
    labels.lastIndex = from + value.trimEnd().length
  }
  return found
}

function withoutLabelled(text: string, counts: (one: NamedValue) => boolean): string {
  let [result, copied] = ['', 0]
  for (const { name, value, from } of labelledCredentialsIn(text).filter(counts)) {
    if (!isCredential(name, value)) continue
    result += text.slice(copied, from) + hidden(name, value)
    copied = from + value.length
  }
  return result + text.slice(copied)
}
