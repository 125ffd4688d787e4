/** Finds what the texts of a caller say about how it logs in to a part. */
import type { Service } from '../description'
import { leadingVariables } from '../texts/command'
import { literally, namesIn } from '../texts/placeholders'
import { ACCOUNT } from './known-as'

/** The values of a part that its service can choose, and that its callers can name. */
export const LOGIN_VALUES = [...ACCOUNT, 'password'] as const
export type LoginKey = (typeof LOGIN_VALUES)[number]
/** Each value is as it is written. null = the caller has one, but not in a form that is known here */
export type Login = Partial<Record<LoginKey, string | null>>

/** What connection strings and variables call each of them. `DB_NAME` names a database, but `QUEUE_NAME` doesn't. */
const WORDS: Record<LoginKey, string> = {
  user: 'user(?:[_ ]?(?:name|id))?|uid',
  database: 'database(?:_?name)?|db(?:_?name)?|(?<=db_?|database_?)name|v(?:irtual_?)?host',
  password: 'pass(?:word|wd)?|pwd',
}
const ADDRESS_WORD = /(?:host(?:_?name)?|addr(?:ess)?|server|service|ur[il]|dsn|port)$/i

type Pairs = readonly (readonly [name: string, value: string])[]

/** Reads `scheme://user:password@${db}/database`, or Go's `user:password@tcp(${db})/database`. */
export function loginInUrl(written: string, service: string): Login {
  const login = String.raw`([^\s:@/'"=]{1,100})(?::((?:(?!://)\S){0,200}))?@`
  const address = String.raw`(?:\$\{${service}(?:\.\w+)?\}:?){1,2}`
  const path = String.raw`(?:/((?:[\w.%-]|\$\{[\w.]+\})+))?`
  const [, user, password, database] =
    new RegExp(`://(?:${login})?${address}${path}`).exec(written)?.map((one) => one && decoded(one)) ??
    new RegExp(String.raw`(?<![^\s='"])${login}tcp\(${address}\)${path}`).exec(written) ??
    []
  return defined({ user, password, database })
}

/**
 * Returns a login for each variable that has the address of the part. What its value doesn't say is taken from the
 * variables with the same beginning: `DB_USER` belongs to `DB_HOST`.
 */
export function loginsInVariables({ name: caller, description }: Service, part: Service): Login[] {
  const variables: Pairs = [
    ...Object.entries(description.env).map(([variable, { others }]) => [variable, others ?? ''] as const),
    ...Object.entries(leadingVariables(description.run[caller]?.others ?? '')),
  ]
  const address = new RegExp(String.raw`\$\{${part.name}(?:\.hosts?)?\}`)
  const offered = `\${${part.name}.password}`
  const ofImage = part.description.knownAs?.password ?? []
  return variables
    .filter(([, value]) => address.test(value))
    .map(([variable, value]) => {
      const prefix = plain(variable).replace(ADDRESS_WORD, '').replace(/_$/, '')
      const inValue = { ...among(fieldsIn(value), ''), ...loginInUrl(value, part.name) }
      const login = { ...(prefix && among(variables, prefix)), ...inValue }
      const ofUser = login.user && among(variables, `${prefix}_${plain(login.user)}`).password // MYSQL_ROOT_PASSWORD
      if (ofUser && !('password' in inValue)) return { ...login, password: ofUser }
      if ('password' in login) return login
      if (variables.some(([, other]) => other === offered)) return { ...login, password: offered }
      const isPassword = (name: string): boolean =>
        ofImage.includes(name) || (plain(name).startsWith(prefix) && /pass|pwd/i.test(name))
      return variables.some(([name]) => isPassword(name)) ? { ...login, password: null } : login
    })
}

const plain = (variable: string): string => variable.replace(/[._-]+/g, '_').toLowerCase()

const defined = (found: Record<string, string | undefined>): Login =>
  Object.fromEntries(Object.entries(found).filter(([, value]) => value !== undefined))

function among(pairs: Pairs, prefix: string): Login {
  const valueOf = (key: LoginKey): string | undefined => {
    const word = new RegExp(`^${literally(prefix)}_?(?:${WORDS[key]})$`)
    return pairs.find(([name]) => word.test(plain(name)))?.[1]
  }
  return defined(Object.fromEntries(LOGIN_VALUES.map((key) => [key, valueOf(key)])))
}

/** Returns the fields of a query, or of a connection string such as `Server=…;User Id=shop` or `host=… user=shop`. */
function fieldsIn(value: string): Pairs {
  const query = /^[^=?]*\?(.*)/s.exec(value)?.[1]
  const fields = query?.split('&').map(decoded) ?? value.split(value.includes(';') ? ';' : ' ')
  return fields.flatMap((field) => {
    const [, key, written] = /^([^=]+)=(.*)$/s.exec(field.trim()) ?? []
    return key === undefined ? [] : [[key, written!] as const]
  })
}

/** Undoes the escapes of a URL, unless they are not valid or would make a placeholder. */
function decoded(written: string): string {
  try {
    const text = decodeURIComponent(written)
    return namesIn(text).length > namesIn(written).length ? written : text
  } catch {
    return written
  }
}
