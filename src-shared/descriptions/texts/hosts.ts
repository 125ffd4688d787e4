/**
 * Finds the hosts in a variable, a command or a file by the form of the value. The name of a variable can add a host,
 * but never hides one, except in a secret. Where a word may be a host, it counts as one.
 */
import { normalHost } from '../host-names'
import { isPasswordName, isSecretName } from './secret-names'

export interface Host {
  /** a name in lower case, or an address. IPv6 is in brackets */
  name: string
  /** null = none is written */
  port: number | null
}

export interface WrittenHost extends Host {
  /** nothing but its form says that the word is a host, so it may be something else, such as `settings.prod` or a netmask */
  isBare: boolean
}

const NAME = String.raw`(?<name>[\w][\w.-]{0,252}|\[[\da-f:.]{2,45}\])`
const PORT = String.raw`(?:[:,](?<port>\d{1,5})(?![\w.]))`
const BEGINS = String.raw`(?<![^\s,;='"(\[])`
const ENDS = String.raw`(?![^\s,;'")\]/?])`
/** in a URL, in Go's `tcp(…)`, after an account as in Oracle's `thin:@`, and in a field such as `Server=` */
const SIGN = String.raw`(?<!file|unix|sqlite3?)://|\btcp[46]?\(|@//|(?<=[:/][^\s@?]{0,200})@|(?:host(?:name|addr)?|server|addr(?:ess)?|data source) ?= ?['"]?(?:tcp:)?`
const AFTER_SIGN = new RegExp(String.raw`(?:${SIGN})${NAME}${PORT}?(?![\w.($-])`, 'gi')
const WORD = new RegExp(String.raw`${BEGINS}${NAME}(?::(?<port>\d{2,5}))?${ENDS}`, 'gi')
/** The password may have a slash or an `@`. */
const ACCOUNT = /(?<=:\/\/)(?:[^\s/?#]{0,500}@|[^\s/:@]{0,200}:(?!\d{1,5}[/?,])[^\s,]{0,500}@)/g
const PASSWORD_FIELD = /(?:pass(?:word|wd)?|pwd|secret|token)(?:=|(?<=--[\w-]{1,40}) )[^\s;&]*/gi
const NAME_OF_HOST = /(?:^|[_.\s])\w*?(?:host(?:name)?|server|addr(?:ess)?|endpoint|broker)s?(?:_|$)/i
const DOMAIN = /^(?:[\w-]+\.)+(?:[a-z][a-z\d-]+|[A-Z]{2,})\.?$/
const FILE =
  /^[^.]+\.(?:py|sh|rb|pl|rs|md|go)$|\.(?:[cm]?[jt]sx?|json|ya?ml|toml|ini|conf|cfg|cnf|env|txt|log|xml|html|css|php|java|lua|exs|jar|war|dll|exe|sql|sqlite3?|pem|crt|key|pid|sock|lock|csv|properties|[aw]sgi)$/
const SWITCH = /^(?:true|false|yes|no|on|off|none|null|auto)$/i

export const isAddress = (name: string): boolean => /^(?:\d{1,3}(?:\.\d{1,3}){3}|\[.*\])$/.test(name)

/** Whether a name means the computer or the container itself. */
export const isLocal = (name: string): boolean => /^(?:127\.[\d.]+|0\.0\.0\.0|\[::1?\]|(?:.*\.)?localhost)$/.test(name)

export const hostText = ({ name, port }: Host): string => (port === null ? name : `${name}:${port}`)

/** Reads `name` or `name:port`. Returns null for any other text. */
export function parseHost(text: string): Host | null {
  const { name, port } = new RegExp(String.raw`^${NAME}(?::(?<port>\d{1,5}))?$`, 'i').exec(text)?.groups ?? {}
  return name === undefined ? null : hostOf(name, port)
}

/** Returns each host once. @param variable the name of the variable or of the place that has the text */
export function hostsIn(variable: string, text: string): WrittenHost[] {
  if (isPasswordName(variable) && !/^[a-z][\w+:]*:\/\//.test(text)) return []
  const plain = text
    .replaceAll(/\$\{[^}]*\}/g, '$')
    .replaceAll(ACCOUNT, '')
    .replaceAll(PASSWORD_FIELD, ' ')
  const signed = [...plain.matchAll(AFTER_SIGN)].flatMap(
    ({ groups }) => hostOf(groups!['name']!, groups!['port']) ?? [],
  )
  const words = [...plain.matchAll(WORD)].flatMap(({ groups, index, 0: word }) => {
    const { name, port } = groups as { name: string; port?: string }
    const host = hostOf(name, port)
    if (!host || signed.some((one) => one.name === host.name)) return []
    if (port !== undefined) return isSecretName(variable) && !name.includes('.') ? [] : { ...host, isBare: false }
    const isRange = /^\/\d{1,2}(?!\w)/.test(plain.slice(index + word.length))
    const hasForm = isAddress(name) ? !isRange : DOMAIN.test(name) && !FILE.test(name)
    const isAnnounced = NAME_OF_HOST.test(variable) && word === plain
    const isBare = !hasForm || !isAnnounced || isLocal(host.name)
    return (hasForm || isAnnounced) && !isSecretName(variable) ? { ...host, isBare } : []
  })
  const all = [...signed.map((host) => ({ ...host, isBare: false })), ...words]
  return [...new Map(all.map((host) => [hostText(host), host])).values()]
}

/** Returns null for a number, a version, a switch, and a port that can't exist. */
function hostOf(written: string, port: string | undefined): Host | null {
  const name = normalHost(written)
  const isName = !/^[\d._-]+$/.test(name) && !SWITCH.test(name) && !/^\[[^:]*\]$/.test(name)
  const number = port === undefined ? null : Number(port)
  const isPort = number === null || (number > 0 && number < 2 ** 16)
  return (isName || /^\d{1,3}(?:\.\d{1,3}){3}$/.test(name)) && isPort ? { name, port: number } : null
}
