/**
 * Resolves variables as Compose does, in texts and in files such as `.env`. A secret, or a variable without a value,
 * gets a marker, which becomes a placeholder in the draft.
 */
import { FaultlineError } from '../../failure'
import { message } from '../../languages/message'
import { isSecretName } from '../texts/secret-names'
import { isSecret } from '../texts/found-secrets'

export type Variables = Readonly<Record<string, string>>

/**
 * Returns the value of a variable.
 * @param operator that of `${NAME:-default}`, without the colon; empty = none
 * @param alias another name that gets just this value, as in `ALIAS=${NAME}`
 */
export type Lookup = (name: string, operator: string, alias?: string) => string | undefined

/** Is told of each variable that a text uses, and of its value. */
export type OnUse = (name: string, operator: string, value: string | undefined, alias?: string) => void

const PIECE = /\$\$|\$([A-Za-z_]\w*)|\$\{([A-Za-z_]\w*)(?:\}|(:?)([-+?]))|[{}]|[^${}]+|\$/g
const ONE_VARIABLE = /^(?:([\w.-]+)=)?\$(?:\w+|\{[^{}]*\})$/

/**
 * Resolves `$NAME`, `${NAME}`, `${NAME:-default}`, `${NAME:+other}`, `${NAME:?error}` and `$$`, nested to any depth.
 * A variable without a value is empty.
 *
 * @param key whose value the text is
 */
export function interpolate(text: string, lookup: Lookup, key?: string): string {
  const whole = ONE_VARIABLE.exec(text)
  const alias = whole ? (whole[1] ?? key) : undefined
  /** for each open brace: what its end adds, and whether the text around it is used */
  const open: { end: string; isUsed: boolean }[] = []
  let [result, isUsed] = ['', true]
  for (const [piece, bare, braced, colon, operator = ''] of text.matchAll(PIECE)) {
    const name = bare ?? braced
    const value = name !== undefined && isUsed ? lookup(name, operator, alias) : undefined
    let added = name !== undefined ? (value ?? '') : piece === '$$' ? '$' : piece
    if (operator !== '') {
      const isSet = value !== undefined && (colon === '' || value !== '')
      const isInnerUsed = operator === (isSet ? '+' : '-')
      open.push({ end: isInnerUsed ? '' : added, isUsed })
      isUsed &&= isInnerUsed
      continue
    }
    if (piece === '{') open.push({ end: '}', isUsed })
    else if (piece === '}' && open.length > 0) ({ end: added, isUsed } = open.pop()!)
    if (isUsed) result += added
  }
  return result
}

/** Splits `NAME=value`. A name alone has no value. */
export function nameAndValue(line: string): [string, string | null] {
  const at = line.indexOf('=')
  return at < 0 ? [line, null] : [line.slice(0, at), line.slice(at + 1)]
}

/** A value in quotes can have several lines. A name alone takes its value from outside. */
const LINE =
  /^[ \t]*(?:export[ \t]+)?([\w.[\]-]+)[ \t]*(?:$|[=:][ \t]*(?:'([^'\\]*(?:\\[^][^'\\]*)*)'|"([^"\\]*(?:\\[^][^"\\]*)*)"|(.*)))/gm
const ESCAPES: Variables = { n: '\n', r: '\r', t: '\t', $: '$$', '"': '"', '\\': '\\' }

/**
 * Reads the lines `NAME=value` of a file such as `.env`. A value can use variables, unless it is in single quotes.
 * @param lookupWith returns the lookup for a line, given the variables of the lines before it
 */
export function parseEnvFile(text: string | null, lookupWith: (earlier: Variables) => Lookup): Variables {
  const found: Record<string, string> = Object.create(null)
  const lookup = lookupWith(found)
  for (const [, name, literal, quoted, bare] of (text ?? '').replaceAll('\r\n', '\n').matchAll(LINE)) {
    const written =
      quoted?.replace(/\\(.)/g, (pair, char: string) => ESCAPES[char] ?? pair) ?? bare?.split(' #')[0]!.trim()
    const value =
      literal?.replaceAll("\\'", "'") ??
      (written === undefined ? lookup(name!, '+') : interpolate(written, lookup, name))
    if (value !== undefined) found[name!] = value
  }
  return found
}

/** Returns a lookup in which the first scope that has a variable decides. @param count of `expansionLimit` */
export const lookupIn =
  (scopes: readonly Readonly<Record<string, string | null>>[], onUse: OnUse, count: (chars: number) => void): Lookup =>
  (name, operator, alias) => {
    const value = scopes.find((scope) => Object.hasOwn(scope, name) && scope[name] !== null)?.[name] ?? undefined
    count(value?.length ?? 0)
    onUse(name, operator, value, alias)
    return value
  }

/** Aliases, includes and variables can each double a text with every line. */
const EXPANDED_CHARS_MAX = 4 * 1024 * 1024

/** Returns a function that counts the characters to which a file expands, and throws when they pass the limit. */
export function expansionLimit(file: string): (chars: number) => void {
  let total = 0
  return (chars) => {
    total += chars
    if (total > EXPANDED_CHARS_MAX) throw new FaultlineError('usage', message.drafts.problems.expands(file))
  }
}

/** The characters around the name are reserved for private use, so no file has them. */
export const markerFor = (name: string): string => `\uE000${name}\uE001`
const MARKER = /\uE000(\w+)\uE001/g

/**
 * Reads files a first time, and returns the markers with which to read them again: one for each secret that they use,
 * and one for each variable that has neither a value nor a default.
 */
export function firstReading<T>(read: (onUse: OnUse) => T): { first: T; markers: Variables } {
  const [needed, unset, known] = [new Set<string>(), new Set<string>(), new Set<string>()]
  const first = read((name, operator, value, alias = name) => {
    if (operator === '+') return
    const isHidden = value
      ? isSecret(name, value) || isSecret(alias, value)
      : isSecretName(name) && isSecret(name, name)
    if (isHidden || (operator === '?' && !value)) needed.add(name)
    else (value === undefined && operator === '' ? unset : known).add(name)
  })
  const names = [...needed, ...[...unset].filter((name) => !known.has(name))]
  return { first, markers: Object.fromEntries(names.map((name) => [name, markerFor(name)])) }
}

/** Puts the markers into variables that are copied from the file that has the real values. */
export const withMarkers = (copied: Variables, real: Variables, markers: Variables): Variables =>
  Object.fromEntries(
    Object.entries(copied).map(([name, value]) => [
      name,
      Object.hasOwn(markers, name) && value === real[name] ? markers[name]! : value,
    ]),
  )

/** Returns a value as a description writes it: markers become placeholders, and `${` stays text. */
export const asDescribed = (value: string): string =>
  value.replaceAll('${', () => '${$}{').replace(MARKER, (_, name: string) => `\${env.${name}}`)

export const describedVariables = (variables: Variables): Record<string, string> =>
  Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, asDescribed(value)]))
