/** Turns the placeholders of a check's SQL into parameters, so that a value is never read as SQL. */
import { namesIn, PLACEHOLDER } from '@shared/descriptions/texts/names'
import type { ValueOf } from './reader'

export interface Quoting {
  /** finds comments, strings, quoted names and placeholders. The group `string` has a string with its quotes */
  tokens: RegExp
  /** Returns the mark of a parameter. @param number counts from 1 */
  mark(number: number, isInString: boolean): string
}

export const POSTGRESQL_QUOTING: Quoting = {
  tokens: /--.*|\/\*[^]*?\*\/|"[^"]*"|(?<string>'(?:[^']|'')*')|\$\{[^{}]*\}/g,
  mark: (number, isInString) => (isInString ? `$${number}::text` : `$${number}`),
}

export const MYSQL_QUOTING: Quoting = {
  tokens: /(?:--\s|#).*|\/\*[^]*?\*\/|`[^`]*`|(?<string>'(?:[^'\\]|''|\\[^])*'|"(?:[^"\\]|""|\\[^])*")|\$\{[^{}]*\}/g,
  mark: () => '?',
}

/** `${id}` and `'${id}'` become a parameter, and `'order-${id}'` a concatenation with one. A string with a NULL is NULL. */
export function withParameters(statement: string, quoting: Quoting, valueOf: ValueOf) {
  const values: (string | null)[] = []
  const markOf = (name: string, isInString: boolean): string => quoting.mark(values.push(valueOf(name)), isInString)
  const text = statement.replace(quoting.tokens, (token: string, string: string | undefined) => {
    const [name] = namesIn(token)
    if (name === undefined) return token
    if ((string?.slice(1, -1) ?? token) === `\${${name}}`) return markOf(name, false)
    if (string === undefined) return token
    const ofNull = namesIn(token).find((one) => valueOf(one) === null)
    if (ofNull !== undefined) return markOf(ofNull, true)
    const quote = string[0]!
    return `concat(${string.replace(PLACEHOLDER, (_, one: string) => `${quote}, ${markOf(one, true)}, ${quote}`)})`
  })
  return { text, values }
}
