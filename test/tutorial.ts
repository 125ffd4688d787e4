/** Reads the tutorial as the steps that its reader takes: files to save, changes to make, and commands to run. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inRoot } from '../src-main/setup/places.mjs'

export type Step =
  | { kind: 'file'; name: string; text: string }
  | { kind: 'change'; name: string; before: string; after: string }
  | { kind: 'command'; words: string[]; exitCode: number }

const BLOCK = /^```(\w+)\n(.*?)^```$/gms
/** A file, and a change to it, begin with a comment that has its name. */
const NAME = /^(?:\/\/|#) (\S+)$/

/** @param page in the handbook, such as `zh/guides/tutorial.md` */
export const stepsOf = (page: string): Step[] =>
  [...readFileSync(inRoot('resources/handbook', page), 'utf8').matchAll(BLOCK)].flatMap(
    ([, language, text = '']): Step[] => {
      const lines = text.trimEnd().split('\n')
      if (language === 'text') return []
      if (language === 'sh') return lines.map(commandOf)
      const name = NAME.exec(lines[0]!)?.[1]
      if (name === undefined) throw new Error(`${page}: this block does not name its file:\n${text}`)
      if (language !== 'diff') return [{ kind: 'file', name, text }]
      return [{ kind: 'change', name, before: sideOf(lines, '-'), after: sideOf(lines, '+') }]
    },
  )

/** Saves or changes a file in the reader's folder. */
export function edit(folder: string, step: Exclude<Step, { kind: 'command' }>): void {
  const file = join(folder, step.name)
  if (step.kind === 'file') return writeFileSync(file, step.text)
  const parts = readFileSync(file, 'utf8').split(step.before)
  if (parts.length !== 2) throw new Error(`${step.name} must contain this exactly once:\n${step.before}`)
  writeFileSync(file, parts.join(step.after))
}

/** A number in the comment after a command is its exit code. */
function commandOf(line: string): Step {
  const [command = '', comment = ''] = line.split(/ +# /)
  return { kind: 'command', words: command.split(' ').slice(1), exitCode: Number(/\d+/.exec(comment)?.[0] ?? 0) }
}

/** Returns the text before or after a diff. */
const sideOf = (lines: readonly string[], mark: '-' | '+'): string =>
  lines
    .filter((line) => line.startsWith(mark) || line.startsWith(' '))
    .map((line) => `${line.slice(1)}\n`)
    .join('')
