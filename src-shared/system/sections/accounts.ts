/**
 * Chooses the accounts of a part: the one that its service names, and those that its callers bring along. An application
 * then logs in as it does elsewhere.
 */
import { message } from '../../languages/message'
import { text } from '../../plan/reading/field'
import type { PlanMap } from '../../plan/reading/map'
import { anyOf } from '../../plan/reading/nearest'
import { type Description, forAll, type Service, type Value } from '../description'
import { assignmentsOf } from '../texts/command'
import { literally, namesIn, PLACEHOLDER, SECRET } from '../texts/placeholders'
import { readText } from '../texts/texts'
import { ACCOUNT } from './known-as'

const say = message.services.description

/** The values of a part that its service can choose, and that its callers can name. */
export const LOGIN = [...ACCOUNT, 'password'] as const
type Key = (typeof LOGIN)[number]
type Account = Partial<Record<Key, string>>

/** A part with this value checks passwords. It is the text for one account, and gets a line for each. */
const ALL = 'accounts'

/** What connection strings and variables call each of them. `DB_NAME` names a database, but `QUEUE_NAME` doesn't. */
const WORDS: Record<Key, string> = {
  user: 'user(?:[_ ]?(?:name|id))?|uid',
  database: 'database(?:_?name)?|db(?:_?name)?|(?<=db_?|database_?)name|v(?:irtual_?)?host',
  password: 'pass(?:word|wd)?|pwd',
}
/** Scripts can put such a name in quotes. A virtual host of RabbitMQ can have slashes. */
const NAME = /^[\w./-]{1,60}$/
const ADDRESS_WORD = /(?:host(?:_?name)?|addr(?:ess)?|server|service|ur[il]|dsn|port)$/i

const name = text({ help: say.help.account, maxLength: 60, pattern: /^[A-Za-z_][\w-]*$/, like: say.help.accountLike })
const password = text({ help: message.parts.help.password, maxLength: 200 })

/** Reads `user`, `database` and `password` of a service into the values of its part. */
export function readAccount(map: PlanMap, part: string, { values }: Description): void {
  for (const key of LOGIN.filter((one) => map.has(one))) {
    if (!Object.hasOwn(values, key)) map.source.error(map.at(key), say.notOfPart(key, part))
    const written = map.read(key, key === 'password' ? password : name)
    if (key === 'password' && written)
      readText(map.at(key), map.node(key), { source: map.source, nodes: [], known: [] })
    values[key] = asValue(written ?? '')
  }
}

/**
 * Gives a part the accounts that its callers name, as in `mysql://shop:secret@${db}/orders`.
 * @param texts all texts in which a service can name another
 */
export function useAccountsOfCallers(
  part: Service,
  services: readonly Service[],
  texts: readonly string[],
  map: PlanMap,
): void {
  const { description } = part
  const values = (description.values = { ...description.values })
  const hasSeveral = Object.hasOwn(values, ALL)
  const inUrls = texts.map((written) => inUrl(written, part.name))
  const ofCallers = services.flatMap((caller) => (caller.part ? [] : inVariables(caller, part)))
  const named = [...ofCallers, ...inUrls].filter((account) => Object.keys(account).length > 0)
  for (const key of ACCOUNT.filter((one) => !map.has(one) && Object.hasOwn(values, one))) {
    const differing = [...new Set(inUrls.flatMap((account) => account[key] ?? []))]
    if (differing.length > 1 && !hasSeveral)
      map.source.error(map.path, say.severalAccounts(part.name, key), anyOf(differing))
    const first = differing[0] ?? named.find((account) => key in account)?.[key]
    if (first !== undefined) values[key] = asValue(first)
  }
  if (!hasSeveral) return
  const user = textOf(values['user'])
  const passwordOf = (wanted: string): string => {
    const own = named.filter((account) => (account.user ?? user) === wanted)
    const given = own.find((account) => 'password' in account)?.password
    return given ?? (own.some((account) => 'user' in account) && !map.has('password') ? '' : '${password}')
  }
  const lines = [{}, ...named].map((account: Account) => {
    const own: Record<string, string> = { ...account, password: passwordOf(account.user ?? user) }
    return textOf(values[ALL]).replace(PLACEHOLDER, (whole, word: string) => own[word] ?? whole)
  })
  values[ALL] = asValue([...new Set(lines)].join('\n'))
  if (passwordOf(user) !== '${password}') values['password'] = asValue(passwordOf(user))
}

const asValue = (written: string): Value => ({ kind: 'by-node', ...forAll(written) })

const textOf = (value: Value | undefined): string => (value?.kind === 'by-node' ? (value.others ?? '') : '')

/** Reads `scheme://user:password@${db}/database`, or Go's `user:password@tcp(${db})/database`. */
function inUrl(written: string, service: string): Account {
  const login = String.raw`([^\s:@/'"=]{1,100})(?::([^\s@]{0,200}))?@`
  const address = String.raw`(?:\$\{${service}(?:\.\w+)?\}:?){1,2}`
  const path = String.raw`(?:/([\w.%-]+))?`
  const [, user, password, database] =
    new RegExp(`://(?:${login})?${address}${path}`).exec(written)?.map((one) => one && decoded(one)) ??
    new RegExp(String.raw`(?<![^\s='"])${login}tcp\(${address}\)${path}`).exec(written) ??
    []
  return usable({ user, password, database }, service)
}

/** Undoes the escapes of a URL, unless they are not valid or would make a placeholder. */
function decoded(written: string): string {
  try {
    const plain = decodeURIComponent(written)
    return namesIn(plain).length > namesIn(written).length ? written : plain
  } catch {
    return written
  }
}

/**
 * Returns an account for each variable that has the address of the part. What its value doesn't say is taken from the
 * variables with the same beginning: `DB_USER` belongs to `DB_HOST`.
 */
function inVariables({ name: caller, description }: Service, part: Service): Account[] {
  const variables = [
    ...Object.entries(description.env).map(([variable, { others }]) => [variable, others ?? ''] as const),
    ...Object.entries(assignmentsOf(description.run[caller]?.others ?? '')),
  ]
  const plain = (variable: string): string => variable.replace(/[._-]+/g, '_').toLowerCase()
  const among = (pairs: readonly (readonly [string, string])[], prefix: string): Account => {
    const valueOf = (key: Key): string | undefined => {
      const word = new RegExp(`^${literally(prefix)}_?(?:${WORDS[key]})$`)
      return pairs.find(([one]) => word.test(plain(one)))?.[1]
    }
    return usable(Object.fromEntries(LOGIN.map((key) => [key, valueOf(key)])), part.name)
  }
  const address = new RegExp(String.raw`\$\{${part.name}(?:\.hosts?)?\}`)
  return variables
    .filter(([, value]) => address.test(value))
    .map(([variable, value]) => {
      const prefix = plain(variable).replace(ADDRESS_WORD, '').replace(/_$/, '')
      return { ...(prefix && among(variables, prefix)), ...among(fieldsIn(value), ''), ...inUrl(value, part.name) }
    })
}

/** Returns the fields of a query, or of a connection string such as `Server=…;User Id=shop` or `host=… user=shop`. */
function fieldsIn(value: string): [string, string][] {
  const [, query] = value.split('?', 2)
  const fields = query?.split('&').map(decoded) ?? value.split(value.includes(';') ? ';' : ' ')
  return fields.flatMap((field) => {
    const [, key, written] = /^([^=]+)=(.*)$/s.exec(field.trim()) ?? []
    return key === undefined ? [] : [[key, written!]]
  })
}

/** Leaves out what isn't known before the start. A password can be a secret, or the one that the part offers. */
function usable(found: Record<string, string | undefined>, service: string): Account {
  const { password: given } = found
  const isKnown = given !== undefined && !given.includes('\n') && namesIn(given).every((word) => SECRET.test(word))
  return {
    ...Object.fromEntries(ACCOUNT.flatMap((key) => (NAME.test(found[key] ?? '') ? [[key, found[key]]] : []))),
    ...(isKnown ? { password: given } : given === `\${${service}.password}` && { password: '${password}' }),
  }
}
