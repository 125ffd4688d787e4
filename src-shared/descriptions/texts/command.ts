/** Splits the commands of a description into words, by the quoting rules of a POSIX shell. No shell runs them. */
import { quote, split } from 'shlex'
import { fill, PLACEHOLDER, type PlaceholderContext } from './placeholders'

/** No argument can contain a NUL, so it marks the place of a value while the command is split. */
const MARK = /\0(\d+)\0/g
const SHELL = /(?:^|\/)(?:ba|da|k|z)?sh$/
const PATH = /(?:^|\.)(?:dir|home)$|^file$/

/**
 * Returns program and arguments of a command. Words are separated first and filled in afterwards, so a value never adds
 * an argument. A word without quotes that is empty afterwards is left out.
 */
export function parseCommand(text: string, context: PlaceholderContext, node: string): string[] {
  const values: { name: string; value: string }[] = []
  const words = wordsOf(
    fill(context.given ? withPort(text) : text, context, node, {}, (value, name) =>
      value === '' ? '' : `\0${values.push({ name, value }) - 1}\0`,
    ),
  )
  const scriptAt = scriptIn(words)
  return words.map((word, at) =>
    word.replace(MARK, (_, index: string, offset: number) => {
      const { name, value } = values[Number(index)]!
      // The shell splits the script of `sh -c` again, and the author can't know whether a path has blanks.
      const isBare = at > 0 && at === scriptAt && PATH.test(name) && isComplete(word.slice(0, offset))
      return isBare && !value.startsWith('${') ? quote(value) : value
    }),
  )
}

/** Whether a placeholder is in the script of `sh -c`, where the shell would interpret its value. */
export function isInScript(text: string, name: string): boolean {
  const words = wordsOf(text)
  return scriptIn(words) > 0 && words[scriptIn(words)]?.includes(`\${${name}}`) === true
}

/** Returns the place of the script of `sh -c` among the words; 0 = there is none. */
const scriptIn = (words: readonly string[]): number =>
  SHELL.test(splitCommand(words).program ?? '') ? words.findIndex((word) => /^-[a-z]*c$/.test(word)) + 1 : 0

/** Returns the program of a command as it is written, with its placeholders. */
export const programOf = (text: string): string | undefined => splitCommand(wordsOf(text)).program

/** Returns the arguments of a command as they are written, with their placeholders. */
export const argumentsOf = (text: string): string[] => splitCommand(wordsOf(text)).args

/** Separates the variables before a program, as in `PORT=80 server --quiet`. */
export function splitCommand(words: readonly string[]) {
  const found = words.findIndex((word) => !/^[A-Za-z_]\w*=/.test(word))
  const start = found < 0 ? words.length : found
  const pairs = words.slice(0, start).map((word) => /^(\w+)=(.*)$/s.exec(word)!.slice(1) as [string, string])
  return { env: Object.fromEntries(pairs), program: words.at(start), args: words.slice(start + 1) }
}

/** Returns the variables before the program of a command, with their placeholders. */
export const leadingVariables = (text: string): Record<string, string> =>
  isComplete(text) ? splitCommand(wordsOf(text)).env : {}

/** The command of a service can write `$PORT`, as a Procfile does. */
export const withPort = (text: string): string => text.replace(/(?<![\\$])\$PORT\b/g, '${port}')

/** Whether every quote is closed, and no backslash is left over at the end. */
export function isComplete(text: string): boolean {
  try {
    split(text)
    return true
  } catch {
    return false
  }
}

/**
 * Returns the first word that only a shell would understand, such as `>log`, `&&`, `web;` or `$HOME`. The program
 * gets it as an argument.
 */
export function shellSyntaxIn(text: string): string | null {
  const plain = text.replace(PLACEHOLDER, 'x')
  const found = [...plain.matchAll(/(?<=^|\s)(?:\d?[<>]|[|&;]|\$[A-Z(]|`|~\/|[^\s'"\\;]+;(?!\S))\S*/g)]
  return found.find(({ index }) => isComplete(plain.slice(0, index)))?.[0] ?? null
}

/**
 * Between double quotes, a shell also removes the backslash before `$` and a backtick, which shlex doesn't. It does so
 * before a second backslash, so that pair stands in for the other two.
 */
function wordsOf(text: string): string[] {
  const marked = text.replace(/\\([\\$`])/g, (pair, char: string) => (char === '\\' ? pair : `\0<\\\\\0${char}`))
  return split(marked).map((word) => word.replaceAll('\0<\\\\\0', '\\').replaceAll('\0<\\\0', ''))
}

/** Writes a word as a shell would need it. Placeholders need no quotes. */
export const quotedWord = (word: string): string =>
  /^(?:[\w@%+=:,./-]|\$\{[\w.…-]+\})+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
