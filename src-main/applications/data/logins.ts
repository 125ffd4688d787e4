/** Finds the accounts of a database in the variables and the command that start it, as the usual images name them. */
import type { StoreLogin } from './reader'

/** How a server was started. It has secrets, so it stays in memory. */
export interface ServerStart {
  variables: Readonly<Record<string, string>>
  /** the server's program and arguments */
  words: readonly string[]
  /** Returns the lines of one of its files, or only those with this word; null = there are none. */
  linesOf(path: string, word?: string): Promise<string | null>
}

export async function postgresqlLogins(start: ServerStart): Promise<StoreLogin[]> {
  const of = (...keys: string[]) => firstOf(start, ['POSTGRES', 'POSTGRESQL'], keys)
  const [user, password] = [(await of('USER', 'USERNAME')) || 'postgres', await of('PASSWORD')]
  const database = (await of('DB', 'DATABASE')) || user
  const ofAdmin = await of('POSTGRES_PASSWORD', 'ADMIN_PASSWORD')
  return [
    ...(ofAdmin ? [{ user: 'postgres', password: ofAdmin, database }] : []),
    { user, password, database },
    { user, password, database: 'postgres' },
  ]
}

/** Root comes first, since it sees all databases. Some images let it log in only from the container itself. */
export async function mysqlLogins(start: ServerStart): Promise<StoreLogin[]> {
  const of = (key: string) => firstOf(start, ['MARIADB', 'MYSQL'], [key])
  const [user, database] = [await of('USER'), await of('DATABASE')]
  const root = { user: 'root', password: await of('ROOT_PASSWORD'), database }
  const isRandom = (await of('RANDOM_ROOT_PASSWORD')) !== ''
  return [...(isRandom ? [] : [root]), ...(user ? [{ user, password: await of('PASSWORD'), database }] : [])]
}

export async function redisLogins(start: ServerStart): Promise<StoreLogin[]> {
  const { variables, words, linesOf } = start
  const command = [
    ...words,
    ...['REDIS_ARGS', 'REDIS_EXTRA_FLAGS', 'VALKEY_EXTRA_FLAGS'].map((name) => variables[name]),
  ].join(' ')
  const configs = await Promise.all(
    (command.match(/[^\s'"]+\.conf\b/g) ?? []).slice(0, 3).map((path) => linesOf(path, 'requirepass')),
  )
  const texts = [command, ...configs.map((text) => text?.replace(/^\s*#.*/gm, '') ?? '')]
  const named = [...texts.join('\n').matchAll(/requirepass\s+(?:"([^"]*)"|'([^']*)'|(\S+))/g)].map((found) =>
    (found[1] ?? found[2] ?? found[3]!).replace(/^\$\{?(\w+)\}?$/, (whole, name: string) => variables[name] ?? whole),
  )
  const asArgument = words.filter((_, at) => words[at - 1] === '--requirepass')
  const passwords = ['', ...asArgument, ...named, await firstOf(start, ['VALKEY', 'REDIS'], ['PASSWORD'])]
  return [...new Set(passwords)].map((password) => ({ user: '', password, database: '' }))
}

/** Without a root account, most images let everyone in. Bitnami's has variables of its own. */
export async function mongodbLogins(start: ServerStart): Promise<StoreLogin[]> {
  const of = (...keys: string[]) => firstOf(start, ['MONGO_INITDB', 'MONGODB_INITDB', 'MONGODB'], keys)
  const database = await of('DATABASE')
  const accounts = [
    { user: (await of('ROOT_USERNAME', 'ROOT_USER')) || 'root', password: await of('ROOT_PASSWORD'), database },
    { user: await of('USERNAME'), password: await of('PASSWORD'), database },
  ]
  return [...accounts.filter(({ password }) => password !== ''), { user: '', password: '', database }]
}

/** Returns the first variable that is set, or else the file that its twin with `_FILE` names; '' = there is none. */
async function firstOf({ variables, linesOf }: ServerStart, prefixes: string[], keys: string[]): Promise<string> {
  for (const name of prefixes.flatMap((prefix) => keys.map((key) => `${prefix}_${key}`))) {
    const path = variables[`${name}_FILE`]
    const value = variables[name] || (path && (await linesOf(path))?.replace(/[\r\n]+$/, ''))
    if (value) return value
  }
  return ''
}
