/**
 * Chooses the accounts of a part: the one that its service names, and those that its callers bring along. An application
 * then logs in as it does elsewhere.
 */
import { message } from '../../languages/message'
import { text } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { type Description, forAll, type Service, type Value } from '../description'
import { DOLLAR, fill, namesIn, PLACEHOLDER, type PlaceholderContext, SECRET } from '../texts/placeholders'
import { readText } from '../texts/texts'
import { ACCOUNT } from './known-as'
import { LOGIN_VALUES, type Login, loginInUrl, type LoginKey, loginsInVariables } from './logins'

const say = message.services.description

type Account = Partial<Record<LoginKey, string>>

/** In a part, this value is the text for one account. It gets a line for each, and the main account is the first. */
export const ACCOUNTS = 'accounts'

/** Scripts can put such a name in quotes. A virtual host of RabbitMQ can have slashes. */
const NAME = /^[\w./-]{1,60}$/
const isName = (written: string | null | undefined): written is string => NAME.test(written ?? '')

const name = text({ help: say.help.account, maxLength: 60, pattern: /^[A-Za-z_][\w-]*$/, like: say.help.accountLike })
const password = text({ help: message.parts.help.password, maxLength: 200 })

/** Reads `user`, `database` and `password` of a service into the values of its part. */
export function readAccount(map: PlanMap, part: string, { values }: Description): void {
  for (const key of LOGIN_VALUES.filter((one) => map.has(one))) {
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
  const values = (part.description.values = { ...part.description.values })
  const line = textOf(values[ACCOUNTS])
  const checksPasswords = namesIn(line).includes('password')
  const keys = (checksPasswords ? LOGIN_VALUES : ACCOUNT).filter((key) => Object.hasOwn(values, key))
  const inUrls = texts.map((written) => loginInUrl(written, part.name))
  const logins = [...services.flatMap((caller) => (caller.part ? [] : loginsInVariables(caller, part))), ...inUrls]
  const named = logins.map((login) => accountOf(login, keys, part.name))
  for (const key of keys.filter((one) => !map.has(one)))
    if (logins.some((login, index) => login[key] !== undefined && login[key] !== '' && !(key in named[index]!)))
      map.source.warn(map.path, message.parts.unknownLogin(part.name, key))

  // The default account exists in any case. Variables choose another main account only if no caller asks for that one.
  const byDefault: Account = {}
  const plainUrls = inUrls.filter(({ user }) => user === undefined || isName(user))
  for (const key of ACCOUNT.filter((one) => keys.includes(one) && !map.has(one))) {
    const inUrl = plainUrls.map((login) => login[key]).find(isName)
    byDefault[key] = inUrl ?? textOf(values[key])
    const ofCaller = isAskedFor(key, part, texts) ? undefined : named.map((account) => account[key]).find(isName)
    values[key] = asValue(inUrl ?? ofCaller ?? byDefault[key])
  }
  if (line === '') return

  const main = { user: textOf(values['user']), database: textOf(values['database']) }
  const complete = (account: Account): Account => ({
    ...account,
    user: isName(account.user) ? account.user : main.user,
    database: isName(account.database) ? account.database : main.database,
  })
  const initial = textOf(values['password'])
  const passwordOf = (user: string, offered: string): string => {
    const own = logins.flatMap((login, index) => (complete(named[index]!).user === user ? { login, index } : []))
    const ofCallers = own.flatMap(({ index }) => named[index]!.password ?? [])
    const isMain = user === main.user
    const given = isMain
      ? [...(map.has('password') ? [initial] : []), ...ofCallers.filter((one) => one !== OFFERED)]
      : ofCallers.map((one) => (one === OFFERED ? offered : one))
    if (new Set(given).size > 1) map.source.warn(map.path, message.parts.severalPasswords(part.name, user))
    const hasNone = own.some(({ login }) => login.user === user) && own.every(({ login }) => !('password' in login))
    return given[0] ?? (hasNone && !map.has('password') ? '' : initial)
  }
  const accounts = [{}, byDefault, ...named].map(complete)
  const passwords = new Map<string, string>()
  for (const { user } of checksPasswords ? accounts : [])
    if (!passwords.has(user!)) passwords.set(user!, passwordOf(user!, passwords.get(main.user) ?? initial))
  if (checksPasswords) values['password'] = asValue(passwords.get(main.user)!)
  const lines = accounts.map((account) => {
    const own: Record<string, string> = { ...account, password: onOneLine(passwords.get(account.user!) ?? '') }
    return line.replace(PLACEHOLDER, (whole, word: string) => own[word] ?? whole)
  })
  values[ACCOUNTS] = asValue([...new Set(lines)].join('\n'))
}

/** Fills the secrets into the accounts of a part. */
export const filledAccounts = (context: PlaceholderContext, node: string): string =>
  fill(textOf(context.description.values[ACCOUNTS]), context, node, {}, onOneLine)

/** SQL, JSON and `printf %b` all understand these escapes. */
const onOneLine = (written: string): string =>
  written.replace(/[\\\n\r\t]/g, (char) => JSON.stringify(char).slice(1, -1))

const asValue = (written: string): Value => ({ kind: 'by-node', ...forAll(written) })

const textOf = (value: Value | undefined): string => (value?.kind === 'by-node' ? (value.others ?? '') : '')

/** Stands for the value of the main account, which a caller has asked for with a placeholder such as `${db.user}`. */
const OFFERED = '${offered}'

/** Leaves out what isn't known before the start. A password can contain secrets. */
function accountOf(login: Login, keys: readonly LoginKey[], service: string): Account {
  const isKnown = (key: LoginKey, written: string): boolean =>
    key === 'password' ? namesIn(written).every((word) => word === DOLLAR || SECRET.test(word)) : isName(written)
  return Object.fromEntries(
    keys.flatMap((key) => {
      const written = login[key] ?? null
      if (written === `\${${service}.${key}}`) return [[key, OFFERED]]
      return written !== null && isKnown(key, written) ? [[key, written]] : []
    }),
  )
}

/** Whether a text gets this value of the part, as `${db.user}` does, or inside an offer such as `${db.url}`. */
function isAskedFor(key: LoginKey, { name: service, description }: Service, texts: readonly string[]): boolean {
  const forms = Object.entries(description.offers).flatMap(([form, value]) =>
    form === key || namesIn(textOf(value)).includes(key) ? `${service}.${form}` : [],
  )
  return texts.flatMap(namesIn).some((word) => forms.includes(word))
}
