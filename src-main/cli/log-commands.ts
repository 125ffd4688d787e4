/**
 * Keeps titles, file names and the logs of other programs from acting as commands, in a terminal or in the log of a
 * CI job.
 *
 * GitHub's runner obeys a line that begins with `::`, and `##[` anywhere in a line. Azure Pipelines obeys `##vso[`. The
 * guard is always on, because a container in a job doesn't get the variables that would identify the job.
 */
import { CONTROLS, withoutControls } from '@shared/visible'

/** The runner skips white space before the colons, and may ignore invisible characters around them. */
const AT_LINE_START = /^((?:[^\S\r\n]|[^\P{C}\r\n])*)(?=:[^\P{C}\r\n]*:)/gmu
const ANYWHERE = /##(vso)?\[/gi

/** Returns a text without commands. A JSON document keeps its values. */
export function withoutCommands(text: string): string {
  if (text.search(AT_LINE_START) < 0 && text.search(ANYWHERE) < 0) return text
  // JSON has these signs only inside strings, where an escape means the same.
  if (isJson(text)) return text.replace(ANYWHERE, '##$1\\u005b')
  return text.replace(AT_LINE_START, '$1\\').replace(ANYWHERE, '##$1\\[')
}

/** Returns a text that can't control a terminal. A JSON document keeps its values. */
export function withoutEscapes(text: string): string {
  if (text.search(CONTROLS) < 0) return text
  // Inside its strings, JSON allows only the controls above ASCII. Outside of them, it allows a carriage return.
  if (text.includes('\r') || !isJson(text)) return withoutControls(text)
  return text.replace(CONTROLS, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

let writeUnguarded = (text: string): boolean => process.stderr.write(text)

/** Standard error without the guard, for Faultline's own control of the cursor. */
export const terminal = Object.create(process.stderr, {
  write: { value: (text: string) => writeUnguarded(text) },
}) as typeof process.stderr

/** Makes every text that this process prints pass through `withoutEscapes` and `withoutCommands`. */
export function guardLog(): void {
  writeUnguarded = process.stderr.write.bind(process.stderr)
  for (const stream of [process.stdout, process.stderr]) {
    const write = stream.write.bind(stream) as (chunk: unknown, ...rest: unknown[]) => boolean
    stream.write = (chunk: unknown, ...rest: unknown[]) =>
      write(typeof chunk === 'string' ? withoutCommands(withoutEscapes(chunk)) : chunk, ...rest)
  }
}

/** Prints a command that Faultline means to give. The runner reads both streams, and stdout may belong to JSON. */
export const writeCommand = (line: string): void =>
  void writeUnguarded(`${withoutControls(line).replace(ANYWHERE, '##$1\\[')}\n`)

function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}
