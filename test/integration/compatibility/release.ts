/** What is recorded of a release. */
import type { Report } from '@shared/run/report'

export interface Release {
  /** a completed run in its data folder */
  run: string
  comparison: string | null
  checkup?: string
  gameDay?: string
  /** the options of each verb, and whether they take a value */
  flags: Record<string, Record<string, boolean>>
  commands: Command[]
  /** what `show RUN --json` printed */
  report: Report
}

export interface Command {
  /** words in capitals stand for files and ids */
  line: string
  exit: number
  /** code of the error, if it fails */
  error?: string
  /** paths in its JSON document with their types, such as `runs[].title string` */
  fields: string[]
}

export const HISTORY = [
  '{"client":"c1","key":"k","op":"put","value":"1","outcome":"ok","start_ns":1,"end_ns":2}',
  '{"client":"c2","key":"k","op":"get","result":"1","outcome":"ok","start_ns":3,"end_ns":4}',
  '',
].join('\n')

/** Replaces the words in capitals. */
export const placed = (line: string, named: Record<string, string>): string[] =>
  line.split(' ').map((word) => named[word] ?? word)

/** Below these keys are names that the content determines. */
const NAMES = new Set(['coverage', 'settings'])

/** Returns the path of each value, with its type. The type of null and of an empty list is unknown. */
export function fieldsOf(value: unknown, path = ''): string[] {
  if (value === null || typeof value !== 'object') return [value === null ? path : `${path} ${typeof value}`]
  const inside = Array.isArray(value)
    ? value.map((one) => fieldsOf(one, `${path}[]`))
    : Object.entries(value).map(([key, one]) => fieldsOf(NAMES.has(key) ? null : one, `${path}.${key}`))
  return inside.length === 0 ? [path] : [...new Set(inside.flat())]
}

/** Returns the recorded fields that a document lacks, or has with another type. */
export function missingIn(document: unknown, fields: readonly string[]): string[] {
  const found = fieldsOf(document).map((field) => field.split(' '))
  const isFound = ([path, type]: string[]): boolean =>
    found.some(([one, now]) =>
      one === path
        ? !type || !now || type === now
        : !type && [`${path}.`, `${path}[`].some((start) => one!.startsWith(start)),
    )
  return fields.filter((field) => !isFound(field.split(' ')))
}
