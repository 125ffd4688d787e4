/** Output of the verbs. With `--json`, stdout gets exactly one JSON document, and everything else goes to stderr. */
import { createInterface } from 'node:readline/promises'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { visibleLines, withoutControls } from '@shared/visible'
import type { Problem } from '@shared/yaml/source'
import { terminal } from './log-commands'

export interface Output {
  /** where text for people goes: stdout, or stderr with `--json` */
  stream: NodeJS.WriteStream
  /** prints text for people */
  line(text: string): void
  /** prints the JSON document; does nothing without `--json` */
  document(value: unknown): void
}

export function outputOf(json: boolean): Output {
  const stream = json ? process.stderr : process.stdout
  return {
    stream,
    line: (text) => void stream.write(`${text}\n`),
    document: (value) => void (json && process.stdout.write(`${JSON.stringify(value, null, 2)}\n`)),
  }
}

/** Prints a line for people on stderr. */
export const note = (text: string): void => void process.stderr.write(`${text}\n`)

/** Asks a question in the terminal. Ctrl-C and Ctrl-D mean "no". */
export async function answerTo(question: string): Promise<string> {
  const lines = createInterface({ input: process.stdin, output: terminal })
  const closed = new Promise<string>((settle) => lines.once('close', () => settle('no')))
  const answer = await Promise.race([lines.question(`${withoutControls(question)} `), closed])
  lines.close()
  return answer.trim()
}

/** Prints why a verb failed. With `--json`, stdout gets it too, in English. */
export function printFailure(
  json: boolean,
  error: { code: string; message: Text; remedy: Text | null; problems?: Problem[] },
): void {
  outputOf(json).document({ error })
  // Problems quote a file, which must not control the terminal.
  const what = error.problems ? visibleLines(translated(error.message)).join('\n') : translated(error.message)
  note(`faultline: ${what}${error.remedy ? `\n${translated(error.remedy).replace(/^/gm, '  ')}` : ''}`)
}

/** Formats a problem in a file as compilers do: `FILE:LINE:COLUMN: error: …`. */
export const problemLine = (file: string, problem: Problem): string =>
  visibleLines(translated(problemText(file, problem))).join('\n')

const problemText = (file: string, { line, column, severity, path, message: what, suggestion }: Problem): Text =>
  message.input.problem(`${file}:${line}:${column}: ${severity}: ${path ? `${path}: ` : ''}`, what, suggestion || null)

/** A plan, or another file in a format of its own, with errors. The message lists each with its position. */
export class BadPlan extends FaultlineError {
  constructor(
    file: string,
    readonly problems: Problem[],
    what: keyof typeof message.input.hasErrors = 'plan',
  ) {
    super(
      'usage',
      message.grammar.lines([message.input.hasErrors[what], ...problems.map((one) => problemText(file, one))]),
    )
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
