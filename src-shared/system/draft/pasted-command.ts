/** Splits a pasted command into words, whether it was written for a POSIX shell or for cmd.exe. Nothing runs it. */
import { split } from 'shlex'
import { withVariables } from './variables'

interface Shell {
  /** Removes what the shell resolves before it looks for words. */
  prepared(text: string): string
  /** matches blanks, a line end, or a part of a word; it fails at a quote that is not closed */
  piece: RegExp
  /** Returns what a part of a word stands for. */
  unquoted(piece: string): string
}

const BLANKS = /^(?:[^\S\n]|[\\`][ \t]*\n)/
const OPERATOR = /^(?:[|;&#]|\d?>)/
/** Variables of the environment have capitals. Others, such as `${id}`, are placeholders of a request. */
const VARIABLE = /\$\{?[A-Z_][A-Z\d_]*\b\}?/g

const POSIX: Shell = {
  prepared: (text) => text,
  piece:
    /[^\S\n]+|[\\`][ \t]*\n|\n|\$'[^'\\]*(?:\\.[^'\\]*)*'|'[^']*'|"[^"\\]*(?:\\.[^"\\]*)*"|\\.?|(?:[^\s'"\\$]|\$(?!'))+/sy,
  unquoted(piece) {
    if (piece.startsWith("'")) return piece.slice(1, -1)
    if (piece.startsWith("$'")) return split(piece)[0]!
    if (piece.startsWith('\\')) return piece.slice(1)
    // The odd parts are escaped characters.
    const parts = (piece.startsWith('"') ? piece.slice(1, -1) : piece).split(/\\([\\"$`\n])/)
    return parts.map((part, index) => (index % 2 === 0 ? expanded(part) : part.replace('\n', ''))).join('')
  },
}

/** No argument can contain a NUL, so it stands for a line end that belongs to a word. */
const LINE_END = '\0'

/** Reverses "Copy as cURL (cmd)" of Chrome and Firefox, old and new. They double backslashes, and escape with carets. */
const CMD: Shell = {
  prepared(text) {
    // Old versions double the quotes instead, and leave carets as they are.
    const hasEscapes = /(?:^|\s)\^"|\^[\\&{[%]/.test(text)
    return text.replace(/(\^\n\n|(?<=")\^\n(?="))|(\^[ \t]*\n)|(?<=%)\^(?=\w)|\^\W/g, (found, inWord, goesOn) =>
      inWord ? LINE_END : goesOn ? ' ' : hasEscapes ? found.slice(1) : found,
    )
  },
  piece: /[^\S\n]+|\n|"[^"\\]*(?:(?:\\.|"")[^"\\]*)*"|(?:\\\S|[^\s"])+/sy,
  unquoted: (piece) =>
    (piece.startsWith('"') ? piece.slice(1, -1) : piece).replace(/\\([\\"])|"(")/g, '$1$2').replaceAll(LINE_END, '\n'),
}

/**
 * Reads the command with which a text begins, up to the end of its line or an operator such as `|`. Variables become
 * placeholders wherever a shell would fill them in.
 *
 * @returns its words, and the lines that follow it; null if a quote is not closed
 */
export function firstCommandIn(text: string): { words: string[]; rest: string } | null {
  const shell = isForCmd(text) ? CMD : POSIX
  const input = shell.prepared(text)
  const words: string[] = []
  let isInWord = false
  let at = 0
  while (at < input.length) {
    shell.piece.lastIndex = at
    const piece = shell.piece.exec(input)?.[0]
    if (piece === undefined) return null
    if (piece === '\n' || (!isInWord && OPERATOR.test(piece))) break
    at += piece.length
    const isBlank = BLANKS.test(piece)
    if (!isBlank) words.push((isInWord ? words.pop()! : '') + shell.unquoted(piece))
    isInWord = !isBlank
  }
  const lineEnd = input.indexOf('\n', at)
  return { words, rest: lineEnd < 0 ? '' : input.slice(lineEnd + 1) }
}

/** Whether an escape of cmd.exe comes before the first word in single quotes, which only other shells know. */
const isForCmd = (text: string): boolean =>
  /(?:^|\s)(\$?')|(?:^|\s)\^["\n]|\^\\\^"|\^&|\s"[[{]+""/
    .exec(text)
    ?.slice(1)
    .every((quote) => !quote) ?? false

const expanded = (text: string): string => text.replace(VARIABLE, (variable) => withVariables(variable))
