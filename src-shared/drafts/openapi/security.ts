/** Turns security schemes into the credentials of requests, and finds the operations that log in and sign up. */
import type { Message } from '../../languages/text'
import { message } from '../../languages/message'
import type { FieldPath } from '../../descriptions/named/request'
import { accountRoleOf, loginRankOf, USER_FIELD } from '../accounts'
import { type Fields, fieldsOf, textOf } from '../data'
import { secretFor } from '../../descriptions/texts/found-secrets'
import type { OpenApiDocument } from './document'
import { normalizeName } from './ids'
import type { ApiOperation } from './operations'

export interface ApiLogin {
  operation: ApiOperation
  /** the field of its answer with the token */
  token: FieldPath
  isGuessed: boolean
  /** the field of its body that names the user */
  user: string
  /** creates an account for it; `user` is the field of that body */
  signUp: { operation: ApiOperation; user: string } | null
}

/** What a security scheme adds to a request. */
export type Credential =
  | { in: 'header' | 'query' | 'cookie'; name: string; value: string }
  | { in: 'basic'; value: string }
  | { in: 'nowhere'; doubt: Message }

/** The placeholder for the token of the login. */
export const TOKEN = 'token'
/** in the order of preference */
const TOKEN_FIELDS = ['accesstoken', 'token', 'jwt', 'authtoken', 'access', 'idtoken', 'jwttoken']

/** @param sentFieldsOf returns the names of the fields in the body of an operation */
export function loginOf(
  document: OpenApiDocument,
  operations: readonly ApiOperation[],
  sentFieldsOf: (operation: ApiOperation) => string[],
): ApiLogin | null {
  const roleOf = (one: ApiOperation) =>
    one.path.includes('{') ? null : accountRoleOf(one.method, one.path, sentFieldsOf(one))
  const signUp = operations.find((one) => isPublic(one) && roleOf(one) === 'signUp')
  const usersOf = (one: ApiOperation): string[] => sentFieldsOf(one).filter((name) => USER_FIELD.test(name))
  const tokenUrls = Object.values(schemesOf(document)).map((one) => fieldsOf(fieldsOf(document.at(one).flows).password))
  const logins = operations
    .filter((one) => roleOf(one) === 'login')
    .flatMap((operation) => {
      // RFC 6749, 5.1 gives the answer of a token URL.
      const isOAuth = tokenUrls.some(({ tokenUrl }) => `/${textOf(tokenUrl)}`.endsWith(operation.path))
      const fields = TOKEN_FIELDS.flatMap((name) =>
        operation.answer.filter((path) => normalizeName(path.at(-1)!) === name),
      )
      const token = fields[0] ?? (isOAuth ? ['access_token'] : operation.answer.length === 0 ? ['token'] : null)
      return token === null ? [] : [{ operation, token, isGuessed: fields.length === 0 && !isOAuth }]
    })
  // A described token outweighs one step in the plainness of the name.
  const rankOf = ({ operation, isGuessed }: (typeof logins)[number]): number =>
    loginRankOf(operation.path) + (isGuessed ? 0 : 1.5)
  const [login] = logins.toSorted((a, b) => rankOf(b) - rankOf(a))
  if (!login) return null
  const user = usersOf(login.operation)[0]!
  const named =
    signUp && (usersOf(signUp).find((name) => normalizeName(name) === normalizeName(user)) ?? usersOf(signUp)[0]!)
  return { ...login, user, signUp: signUp ? { operation: signUp, user: named! } : null }
}

/** Of the alternatives, one that the login serves is the best. An operation that also works without gets none. */
export function credentialsOf(document: OpenApiDocument, operation: ApiOperation, hasLogin: boolean): Credential[] {
  if (isPublic(operation)) return []
  const alternatives = operation.security.map((names) =>
    names.map((name) => credentialOf(name, document.at(schemesOf(document)[name]), hasLogin)),
  )
  const usable = alternatives.filter((all) => all.every((one) => one.in !== 'nowhere'))
  return usable.find((all) => all.some(usesLogin)) ?? usable[0] ?? alternatives[0]!
}

export const usesLogin = (credential: Credential): boolean =>
  'value' in credential && credential.value.endsWith(`\${${TOKEN}}`)

const isPublic = ({ security }: ApiOperation): boolean =>
  security.length === 0 || security.some((names) => names.length === 0)

const schemesOf = (document: OpenApiDocument): Fields => document.at(fieldsOf(document.root.components).securitySchemes)

function credentialOf(name: string, scheme: Fields, hasLogin: boolean): Credential {
  const token = hasLogin ? `\${${TOKEN}}` : secretFor('api_token')
  const authorization = (value: string): Credential => ({ in: 'header', name: 'Authorization', value })
  const kind = textOf(scheme.type === 'http' ? scheme.scheme : scheme.type).toLowerCase()
  const [place, key] = [scheme.in, textOf(scheme.name)]
  if (kind === 'basic') return { in: 'basic', value: `${secretFor('api_user')}:${secretFor('password')}` }
  if (['bearer', 'oauth2', 'openidconnect'].includes(kind)) return authorization(`Bearer ${token}`)
  if (kind === 'apikey' && /^authorization$/i.test(key)) {
    // Swagger 2.0 has no bearer scheme, so files name the prefix in their prose.
    const words = `${textOf(scheme.description)} ${name}`
    const prefix = /bearer/i.test(words) ? 'Bearer' : /["'`]Token\b|\bToken [x<{[]/.test(words) ? 'Token' : null
    return authorization(prefix === null && !hasLogin ? secretFor(key) : `${prefix ?? 'Bearer'} ${token}`)
  }
  if (kind === 'apikey' && key !== '' && (place === 'header' || place === 'query' || place === 'cookie'))
    return { in: place, name: key, value: hasLogin && /token|jwt/i.test(key) ? token : secretFor(key) }
  return { in: 'nowhere', doubt: message.importers.doubts.otherAuth(kind || name) }
}
