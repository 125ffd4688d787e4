/** Output of the verbs. With `--json`, stdout gets exactly one JSON document, and everything else goes to stderr. */
import { createInterface } from 'node:readline/promises'
import { FaultlineError } from '@shared/failure'
import { language } from '@shared/languages/language'
import { shipped } from '@shared/languages/shipped'
import { whole } from '@shared/languages/matched'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import type { Problem } from '@shared/plan/plan'
import { widthOf } from '@shared/result/width'
import { visibleLines } from '@shared/visible'

export interface Output {
  /** prints text for people: on stdout, or on stderr with `--json` */
  line(text: string): void
  /** prints the JSON document; does nothing without `--json` */
  document(value: unknown): void
}

export function outputOf(json: boolean): Output {
  return {
    line: (text) => void (json ? process.stderr : process.stdout).write(`${localized(text)}\n`),
    document: (value) => void (json && process.stdout.write(`${JSON.stringify(value, null, 2)}\n`)),
  }
}

/** Prints a text for people on stderr. */
export const note = (text: string): void => void process.stderr.write(localized(text))

/** Asks a question in the terminal. Ctrl-C and Ctrl-D mean "no". */
export async function answerTo(question: string): Promise<string> {
  const terminal = createInterface({ input: process.stdin, output: process.stderr })
  const closed = new Promise<string>((settle) => terminal.once('close', () => settle('no')))
  const answer = await Promise.race([terminal.question(localized(question)), closed])
  terminal.close()
  return answer.trim()
}

/** Stands before a name, which is the same in every language. */
const NAME = '\0'

/** Returns the first cell of a row so that `localized` keeps it, even if it is also a word. */
export const named = (name: string): string => NAME + name

/** Returns a text in the language of this process. In a table, each cell is translated, and keeps its column. */
export function localized(text: string): string {
  if (language === 'en') return text.replaceAll(NAME, '')
  if (!text.includes('\n')) return localizedLine(text)
  const [core, found] = [text.trim(), whole(text.trim())]
  return found === null ? text.split('\n').map(localizedLine).join('\n') : text.replace(core, () => found)
}

/** A sign such as ✓ may stand before the words. */
function inWords(text: string): string {
  const found = shipped(text) === text ? translated(text) : shipped(text)
  return found === text
    ? text.replace(/^(\s*[^\p{L}\p{N}\s"“] )(.+)$/u, (_, sign: string, words: string) => sign + inWords(words))
    : found
}

function localizedLine(line: string): string {
  const [start, text] = line.split(NAME)
  if (text !== undefined) return start + text.replace(/(?<= +)\S.*/, localizedLine)
  if (!/\S {2,}\S/.test(line)) return inWords(line)
  return line.replace(/(\S+(?: \S+)*)( {2,}|$)/g, (_, cell: string, gap: string) => {
    const text = inWords(cell)
    return text + ' '.repeat(gap === '' ? 0 : Math.max(2, widthOf(cell) + gap.length - widthOf(text)))
  })
}

/** Prints why a verb failed. With `--json`, stdout gets it too. */
export function printFailure(
  json: boolean,
  error: { code: string; message: Text; remedy: Text | null; problems?: Problem[] },
): void {
  if (json) process.stdout.write(`${JSON.stringify({ error }, null, 2)}\n`)
  process.stderr.write(
    `faultline: ${translated(error.message)}\n${error.remedy ? `  ${translated(error.remedy)}\n` : ''}`,
  )
}

/** Formats a problem in a plan as compilers do: `FILE:LINE:COLUMN: error: …`. */
export function problemLine(file: string, problem: Problem): string {
  const hint = problem.suggestion ? localized(` (suggested: ${problem.suggestion})`) : ''
  const line = `${file}:${problem.line}:${problem.column}: ${problem.severity}: ${problem.path ? `${problem.path}: ` : ''}${translated(problem.message)}${hint}`
  return visibleLines(line).join('\n') // it quotes the file, which must not control the terminal
}

/** A plan, or another file in a format of its own, with errors. The message lists each with its position. */
export class BadPlan extends FaultlineError {
  constructor(
    file: string,
    readonly problems: Problem[],
    what = 'The plan',
  ) {
    const lines = problems.map((problem) => problemLine(file, problem))
    super('usage', `${what} can't be used:\n${lines.join('\n')}`)
  }
}

/**
 * Keeps a verb running when its output can no longer be read: after `| head`, or when the terminal was closed.
 * A run then still cleans up and writes its report.
 *
 * @returns a function that tells why output was lost although it was wanted, for example "disk full"; null = it was not
 */
export function surviveLostReaders(): () => string | null {
  let problem: string | null = null
  process.stderr.on('error', () => undefined) // there is nowhere left to report it
  process.stdout.on('error', ({ code, message }: NodeJS.ErrnoException) => {
    if (code !== 'EPIPE' && code !== 'EIO') problem ??= message // EIO: the terminal was closed
  })
  return () => problem
}
