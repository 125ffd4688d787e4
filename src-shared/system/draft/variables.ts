/** Reads the variables of other tools' files, and turns those without a known value into placeholders. */
import { isSecretName } from '../texts/secret-names'
import { isSecret } from './secrets'

export type Variables = Readonly<Record<string, string>>

const VARIABLE = /\$\$|\$([A-Za-z_]\w*)|\$\{([A-Za-z_]\w*)(?:(:?[-?])([^{}]*))?\}/g
/** A value in quotes can have several lines. */
const LINE = /^[ \t]*(?:export +)?([A-Za-z_]\w*)[ \t]*=[ \t]*(?:'([^']*)'|"([^"\\]*(?:\\[^][^"\\]*)*)"|(.*))/gm

/**
 * Resolves `$NAME`, `${NAME}` and `${NAME:-default}`. What has no known value, or is a secret, comes from the
 * environment of Faultline.
 *
 * @param known the variables of a file such as `.env`
 */
export const withVariables = (text: string, known: Variables = {}): string =>
  text.replace(VARIABLE, (_, bare?: string, braced?: string, operator?: string, otherwise?: string) => {
    const name = bare ?? braced
    if (name === undefined) return '$'
    const isSet = Object.hasOwn(known, name) && !(operator === ':-' && known[name] === '')
    const value = isSet ? known[name] : operator?.endsWith('-') ? otherwise : undefined
    const isUnknown = value === undefined || (value === '' && isSecretName(name))
    return isUnknown || isSecret(name, value) ? `\${env.${name}}` : value
  })

/** Variables that name each other can double their length with each line. Past these limits, they become placeholders. */
const VALUE_CHARS_MAX = 4_096
const REFERENCES_MAX = 500

/**
 * Reads the lines `NAME=value` of a file such as `.env`. A value can name earlier variables, unless it is in single quotes.
 * @param outer the variables that are known before the first line
 */
export function variablesIn(text: string | null, outer: Variables = {}): Record<string, string> {
  const known: Record<string, string> = { ...outer }
  const lines = [...(text ?? '').replaceAll('\r\n', '\n').matchAll(LINE)]
  let references = 0
  return Object.fromEntries(
    lines.map(([, name, literal, quoted, bare]) => {
      const written = literal ?? quoted?.replace(/\\([n"\\])/g, unescaped) ?? bare!.split(' #')[0]!.trim()
      references += written.split('$').length - 1
      const value = literal ?? withVariables(written, references <= REFERENCES_MAX ? known : {})
      if (value.length <= VALUE_CHARS_MAX) known[name!] = value
      return [name, value]
    }),
  )
}

const unescaped = (_: string, character: string): string => (character === 'n' ? '\n' : character)

/** Joins two relative paths. */
export const pathIn = (folder: string, path: string): string =>
  path.startsWith('/')
    ? path
    : [...folder.split('/'), ...path.split('/')].filter((step) => !/^\.?$/.test(step)).join('/') || '.'
