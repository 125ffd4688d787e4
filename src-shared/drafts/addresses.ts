/** Finds the addresses in a command or a variable, in the forms that clients take, and writes links in their place. */
import { hidden } from '../descriptions/texts/found-secrets'
import type { Variables } from '../descriptions/compose/interpolation'

/** What stands in the place of an address. */
export interface AddressReplacement {
  /** the name of the service, for secrets that are named after it */
  name: string
  address: string
  host: string
  port: string
  /** for a part: what its callers log in with, empty if it needs nothing. null = the password is the user's secret */
  password: string | null
}

/** Returns null for an address that stays as it is. @param port null = the usual one */
export type Linker = (host: string, port: number | null, scheme?: string) => AddressReplacement | null

/** the host of a URL, or a host with a port */
const ADDRESS =
  /(?<![\w.-])(?:([a-z][a-z\d+]*):\/\/(?:([^\s/:?#]*)(?::([^\s/?#]*|(?!\d+[?#])[^\s/@]*))?@)?)?([a-z\d][\w.-]*)(?::(\d{2,5}\b|\$\{env\.\w+\}))?/gi
/** What seemed to be a host is the user of a URL whose host is a placeholder. */
const REST_OF_ACCOUNT = /(?::[^\s/@]{0,200})?@/y

/** Links URLs, also those of JDBC, and `host:port`. */
export function withLinkedUrls(text: string, link: Linker): string {
  const linked: AddressReplacement[] = []
  const result = text.replace(ADDRESS, (whole: string, ...found: [...(string | undefined)[], number, string]) => {
    const [scheme, user, password, host, port] = found as (string | undefined)[]
    REST_OF_ACCOUNT.lastIndex = (found[5] as number) + whole.length
    if ((scheme === undefined && port === undefined) || REST_OF_ACCOUNT.test(text)) return whole
    const to = link(host!, Number(port) || null, scheme)
    if (to) linked.push(to)
    const secret = password ? (to?.password ?? hidden(`${to?.name ?? host}_password`, password)) : ''
    const account = secret === '' ? (user ?? '') : `${user}:${secret}`
    const address = to?.address ?? [host, port].filter(Boolean).join(':')
    return `${scheme === undefined ? '' : `${scheme}://`}${account && `${account}@`}${address}`
  })
  return linked.length === 1 ? withPasswordOf(linked[0]!, result) : result
}

/** `-h db -p 5432`, or `nc -z db 5432` */
const HOST_AND_PORT = /(?<=[ =])([a-z\d][\w.-]{0,100})( (?:(?:-p|--[\w-]{0,30}port)[ =])?)(\d{2,5})(?![\w.])/gi

/** Links a host that the next word of a command gives a port. */
export const withLinkedOptions = (command: string, link: Linker): string =>
  command.replace(HOST_AND_PORT, (whole, host: string, between: string, port: string) => {
    const to = link(host, Number(port))
    return to ? `${to.host}${between}${to.port}` : whole
  })

const field = (names: string, value: string) => new RegExp(`(?<=(?:^|[;,?& ])(?:${names})=)${value}`, 'i')
const FIELDS = {
  host: field('host|server|data source|address', String.raw`(?:tcp:)?([a-z\d][\w.-]*)(?:,(\d+))?(?=[; ]|$)`),
  port: field('port', String.raw`\d+`),
}

/** Links a connection string of fields: `Host=db;Port=5432`, `Server=db,1433`, or `host=db port=5432`. */
export function withLinkedFields(text: string, link: Linker): string {
  const [, host, afterComma] = FIELDS.host.exec(text) ?? []
  const port = afterComma ?? FIELDS.port.exec(text)?.[0]
  const to = host === undefined ? null : link(host, Number(port) || null)
  if (!to) return text
  const added = afterComma ? `,${to.port}` : port ? '' : `${text.includes(';') ? ';Port' : ' port'}=${to.port}`
  return withPasswordOf(
    to,
    text.replace(FIELDS.host, () => to.host + added).replace(FIELDS.port, () => to.port),
  )
}

/** the value of a field `password`, or the password in Go's `user:password@tcp(` */
const PASSWORD =
  /(?<=(?:^|[;,?& ])(?:password|pwd)=)(?:(?<=;\w+=)[^;]*|'[^']*'|[^\s;&,'"]*)|(?<=^[\w-]+:)\S*(?=@tcp\()/i

const withPasswordOf = (to: AddressReplacement, text: string): string =>
  text.replace(PASSWORD, (password) => to.password ?? password)

const ADDRESS_NAME = /^(.*?)(?:host(?:_?name)?|server|addr(?:ess)?|url|uri|dsn)$/i

/**
 * Returns the names of the variables that belong to one with an address, such as DB_PORT for DB_HOST. There may
 * be no variable for the port yet. null = the name is not that of an address.
 */
export function companionsOf(name: string, env: Variables) {
  const prefix = ADDRESS_NAME.exec(name)?.[1]
  if (!prefix) return null
  const rest = name.slice(prefix.length)
  const cased = (word: string): string =>
    prefix +
    (rest === rest.toUpperCase() ? word.toUpperCase() : rest === rest.toLowerCase() ? word.toLowerCase() : word)
  const password = ['Password', 'Passwd', 'Pass', 'Pwd'].map(cased).find((one) => Object.hasOwn(env, one))
  return { prefix, port: cased('Port'), password }
}
