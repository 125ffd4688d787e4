/** Splits a pasted command into words, for whichever shell it was written. Nothing runs it. */
import { split } from 'shlex'
import { interpolate } from '../descriptions/compose/interpolation'

export interface PastedCommand {
  words: string[]
  /** what follows on its last line, from an operator such as `|` on */
  tail: string
  /** the lines that follow it */
  rest: string
}

interface Shell {
  /** matches blanks, a line end, an operator, or a part of a word; it fails at a quote that is not closed */
  piece: RegExp
  /** Returns what a part of a word stands for. */
  unquoted(piece: string): string
}

/** A line goes on after a backslash, a backtick (PowerShell) or a caret (cmd.exe). */
const BLANKS = /^(?:[^\S\n]|[\\`^][ \t]*\n)/
const END = /^(?:[\n|;]|&&)/
/** Inside a word, these are taken for text, as in a URL that lacks its quotes. */
const END_BEFORE_WORD = /^(?:[&#]|\d?>)/
/** Variables of the environment have capitals. Others, such as `${id}`, are placeholders of a request. */
const VARIABLE = /\$\{?[A-Z_][A-Z\d_]*\b\}?/g

const POSIX: Shell = {
  piece:
    /[^\S\n]+|[\\`^][ \t]*\n|[\n|;]|&&|\$'[^'\\]*(?:\\.[^'\\]*)*'|'[^']*'|"[^"\\]*(?:\\.[^"\\]*)*"|\\.?|(?:(?!\$'|&&|[`^][ \t]*\n)[^\s'"\\|;])+/sy,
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

/** "Copy as cURL (cmd)" of Chrome and Firefox, once its carets are gone. Both double every backslash. */
const CMD: Shell = {
  piece: /[^\S\n]+|\n|"[^"\\]*(?:(?:\\.|"")[^"\\]*)*"|(?:\\\S|[^\s"])+/sy,
  unquoted: (piece) =>
    (piece.startsWith('"') ? piece.slice(1, -1) : piece).replace(/\\([\\"])|"(")/g, '$1$2').replaceAll(LINE_END, '\n'),
}
const CMD_LINES = /^(?:.*\^[ \t]*\n\n?)*.*/
/** What only browsers write for cmd.exe: carets before quotes and signs, or, in old versions, doubled quotes. */
const CARETS = /(?:^|\s)\^"|\^\\\^"|\s"\^[{[]|\^%\^|[?&]\w+=[^\s=]*\^&\w+=/
const DOUBLED_QUOTES = /\s"[[{]+"(?:"|\^\n")/

/**
 * Reads the command with which a text begins. Variables become placeholders wherever a shell would fill them in.
 * Returns null if a quote is not closed.
 */
export function firstCommandIn(text: string): PastedCommand | null {
  const lines = CMD_LINES.exec(text)![0]
  // cmd.exe knows no single quotes, so what stands in them shows nothing.
  const telling = lines.split(/(?:^|\s)\$?'/, 1)[0]!
  if (CARETS.test(telling) || DOUBLED_QUOTES.test(telling)) {
    const command = commandIn(withoutCarets(lines, CARETS.test(telling)), CMD)
    return command && { ...command, rest: text.slice(lines.length + 1) }
  }
  const isPowerShellJson = /\s"[{[]+`"/.test(text)
  return commandIn(isPowerShellJson ? text.replaceAll('`"', '\\"') : text, POSIX)
}

function commandIn(text: string, shell: Shell): PastedCommand | null {
  const words: string[] = []
  let isInWord = false
  let at = 0
  while (at < text.length) {
    shell.piece.lastIndex = at
    const piece = shell.piece.exec(text)?.[0]
    if (piece === undefined) return null
    if (END.test(piece) || (!isInWord && END_BEFORE_WORD.test(piece))) break
    at += piece.length
    const isBlank = BLANKS.test(piece)
    if (!isBlank) words.push((isInWord ? words.pop()! : '') + shell.unquoted(piece))
    isInWord = !isBlank
  }
  const [tail] = text.slice(at).split('\n', 1) as [string]
  return { words, tail, rest: text.slice(at + tail.length + 1) }
}

/** Joins the lines of a command for cmd.exe. @param areEscapes false = other carets are text */
const withoutCarets = (lines: string, areEscapes: boolean): string =>
  lines.replace(/(\^\n\n|(?<=")\^\n(?="))|(\^[ \t]*\n)|(?<=%)\^(?=\w)|\^\W/g, (found, inWord, goesOn) =>
    inWord ? LINE_END : goesOn ? ' ' : areEscapes ? found.slice(1) : found,
  )

const expanded = (text: string): string =>
  text.replace(VARIABLE, (variable) => interpolate(variable, (name) => `\${env.${name}}`))
