/**
 * Finds the credentials among the values that named requests send, and hides them. A value is one if it has a name such
 * as `token`, or is sent under a name such as `Authorization`. Ids and user names stay readable.
 */
import { isSecretName, AUTH_SCHEME } from '@shared/descriptions/texts/secret-names'
import {
  BUILT_IN,
  type Body,
  type KeptFrom,
  type NamedRequest,
  placeholdersOf,
} from '@shared/descriptions/named/request'
import { namesIn } from '@shared/descriptions/texts/placeholders'
import { type Secrets, TOO_COMMON } from '@shared/descriptions/texts/secrets'
import { jsonOf } from '@shared/text'
import { valueText, type TemplateValue } from './template'

/** Names beyond those that a draft turns into variables. Their words are joined by `_`. */
const CREDENTIAL =
  /passw|(?:^|_)(?:pwd?|pin|otp|totp|passcode|jwt|bearer|auth|authorization|authentication|cookies?|csrf|xsrf|signature|refresh|sid)$|sess(?:ion)?_?(?:id|key)?$|(?:auth|license|subscription|app|client)_?key$/
/** what a login or a cookie may carry beside a credential */
const ORDINARY =
  /(?:^|_)(?:id|uid|uuid|user|username|name|login|email|mail|role|tenant|lang|locale|theme|url|location)$/

/** `"name": value` in JSON, `name=value` in a query or a form, and `<name>value<` in XML */
const FIELDS = [
  /"([\w.-]+)"\s*:\s*(?:"((?:[^"\\]|\\.)*)"|(\$\{[^{}]*\}|\d+))/g,
  /(?:^|[?&;])([\w.[\]-]+)=([^&;#]*)/g,
  /<([\w:.-]+)>([^<]*)(?=<)/g,
]

type Field = [name: string, text: string]

export class Credentials {
  /** the placeholders whose values are credentials */
  private readonly names: Set<string>

  /** Hides the credentials that are written in the requests. */
  constructor(
    requests: readonly NamedRequest[],
    private readonly secrets: Secrets,
  ) {
    this.names = credentialNamesIn(requests)
    for (const [name, text] of requests.flatMap(credentialFieldsOf))
      if (namesIn(text).length === 0) this.hide(name, text)
  }

  has(name: string): boolean {
    return this.names.has(name)
  }

  /** Hides the value of a placeholder if it is a credential. */
  note(name: string, value: TemplateValue): void {
    if (this.names.has(name)) this.hide(name, valueText(value))
  }

  private hide(name: string, text: string): void {
    for (const part of partsOf(text)) if (!TOO_COMMON.test(part)) this.secrets.hide(part, `\${${name}}`)
  }
}

/** Whether a credential comes from an answer. The service then knows it before the lab does. */
export function keepsCredentials(requests: readonly NamedRequest[]): boolean {
  const names = credentialNamesIn(requests)
  return requests.some(({ keep }) => Object.keys(keep).some((name) => names.has(name)))
}

function credentialNamesIn(requests: readonly NamedRequest[]): Set<string> {
  const kept = requests.flatMap(({ keep, isSetup }) =>
    Object.entries(keep).flatMap(([name, from]) => {
      if (from.kind === 'cookies') return name
      const names = [name, sourceOf(from)]
      const isOfLogin =
        (isSetup || from.kind === 'cookie' || from.kind === 'decodedCookie') &&
        from.kind !== 'sent' &&
        !names.some(isOrdinary)
      return names.some(isCredential) || (isOfLogin && requests.some((one) => isSentBeside(one, name))) ? name : []
    }),
  )
  const sentAsOne = requests.flatMap(credentialFieldsOf).flatMap(([, text]) => namesIn(text))
  const names = new Set([...requests.flatMap(placeholdersOf).filter(isCredential), ...kept, ...sentAsOne])
  for (const name of BUILT_IN) names.delete(name)
  return names
}

/** Whether a value is sent in a header or a query. One in the path or the body says what the request is about. */
const isSentBeside = ({ http }: NamedRequest, name: string): boolean =>
  http !== null && namesIn([http.path.split('?')[1], ...Object.values(http.headers)].join(' ')).includes(name)

const sourceOf = (from: KeptFrom): string => ('name' in from ? from.name : 'path' in from ? from.path.join('.') : '')

/** Returns the headers, cookies and fields of a request that carry a credential, with their placeholders. */
function credentialFieldsOf({ http, body }: NamedRequest): Field[] {
  const headers = Object.entries(http?.headers ?? {})
  const isCookie = ([name]: Field): boolean => name.toLowerCase() === 'cookie'
  const cookies = headers.filter(isCookie).flatMap(([header, text]) =>
    text.split(/;\s*/).flatMap((cookie): Field[] => {
      const [, name = header, value = cookie] = /^([^=]+)=(.*)$/.exec(cookie) ?? []
      return isOrdinary(name) && !isCredential(name) ? [] : [[name, value]]
    }),
  )
  const fields = [...headers.filter((one) => !isCookie(one)), ...fieldsIn(http?.path ?? ''), ...fieldsOf(body)]
  const basicAuth: Field[] = http?.basicAuth ? [['basicAuth', passwordIn(http.basicAuth)]] : []
  return [...fields.filter(([name]) => isCredential(name)), ...cookies, ...basicAuth]
}

/** Some services take a key as the name of the user, without a password. */
const passwordIn = (account: string): string => account.slice(account.indexOf(':') + 1) || account.slice(0, -1)

function fieldsOf(body: Body | null): Field[] {
  if (body === null) return []
  if (body.kind === 'form') return body.fields
  if (body.kind === 'text') return fieldsIn(body.text)
  return fieldsIn(body.parts.map((part, index) => (index % 2 === 0 ? part : JSON.stringify(part))).join(''))
}

const fieldsIn = (text: string): Field[] =>
  FIELDS.flatMap((pattern) =>
    [...text.matchAll(pattern)].map(([, name, quoted, bare]): Field => [name!, bare ?? unquoted(quoted!)]),
  )

const unquoted = (text: string): string => (jsonOf(`"${text}"`) as string | null) ?? text

/** A service may log a credential without its scheme, and a cookie without its name and its attributes. */
function partsOf(text: string): string[] {
  const bare = text.replace(AUTH_SCHEME, '')
  const cookies = bare.matchAll(/(?:^|; (?!(?:path|domain|expires|max-age)=))[\w.-]+=([^;=][^;]{7,})/gi)
  return [bare, ...Array.from(cookies, ([, value]) => value!)]
}

/** `X-Api-Key`, `apiKey` and `user.api_key` all end with `api_key`. */
const wordsOf = (name: string): string =>
  name
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .replace(/[\W_]+/g, '_')
    .replace(/_?\d*_?$/, '')
    .toLowerCase()

const isCredential = (name: string): boolean => isSecretName(wordsOf(name)) || CREDENTIAL.test(wordsOf(name))
const isOrdinary = (name: string): boolean => ORDINARY.test(wordsOf(name))
