/**
 * Completion and help for an editor. Both come from the code that reads a file: it records which keys and values it
 * looks for at each path, so there is no second description of the format.
 */
import { type Document, isMap, isScalar, isSeq, type Node } from 'yaml'
import { message } from '../languages/message'
import type { Text } from '../languages/text'
import { joinPath, type Source, type ValueHelp } from './source'

export interface Completion {
  label: string
  help: Text
  /** the text to insert in place of the word at the cursor */
  insert: string
}

export interface Completions {
  /** start of the word that a completion replaces */
  from: number
  options: Completion[]
}

/** Stands for the word at the cursor, so that an unfinished line can be read. */
const PROBE = 'zzzCursor'

/** What could be read of a text, also with errors. */
export interface ReadText {
  document: Document
  source: Source
}

/** What completion needs to know about a kind of file. */
export interface Assisted<T extends ReadText> {
  read(text: string): T | null
  valuesAt(path: string, read: T): Completion[]
  helpOf(path: string, source: Source): Text | null
}

export function completionsIn<T extends ReadText>(
  format: Assisted<T>,
  text: string,
  offset: number,
): Completions | null {
  const line = text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset)
  if (/(^|\s)#/.test(line)) return null
  const key = /(?:^|[{,]|-\s)\s*([\w.]*)$/.exec(line)
  const value = /([\w.]+):\s+([^\s,{}[\]"']*)$/.exec(line)
  const word = key?.[1] ?? value?.[2]
  if (word === undefined) return null
  const from = offset - word.length
  const wordEnd = offset + /^[^\s,{}:]*/.exec(text.slice(offset))![0].length
  const rest = text.slice(wordEnd)
  const isWritten = /^\s*:/.test(rest)
  const outline = format.read(`${text.slice(0, from)}${PROBE}${key && !isWritten ? ': 0' : ''}${rest}`)
  if (!outline) return null
  const path = pathAt(outline.document, from + 1)
  if (path === null) return null
  return {
    from,
    options: key ? keysAt(format, parentOf(path), outline.source, isWritten) : format.valuesAt(path, outline),
  }
}

function keysAt(
  format: Pick<Assisted<ReadText>, 'helpOf'>,
  path: string,
  source: Source,
  isWritten: boolean,
): Completion[] {
  const map = source.maps.get(path)
  if (!map) return []
  return map.known
    .filter((key) => !map.present.includes(key))
    .map((key) => ({
      label: key,
      help: format.helpOf(joinPath(path, key), source) ?? '',
      insert: isWritten ? key : `${key}: `,
    }))
}

export const completionsOf = (all: readonly string[], help: Text = ''): Completion[] =>
  all.map((word) => ({ label: word, help, insert: word }))

/** Returns the choices of a field, or its default and the words that it accepts. */
export function valuesOfField(field: ValueHelp): Completion[] {
  if (field.options) return completionsOf(field.options, field.help)
  if (field.kind === 'flag') return completionsOf(['true', 'false'], field.help)
  const initial = field.initial === undefined || field.initial === null ? [] : [field.format(field.initial as never)]
  return [
    ...completionsOf(initial, message.planning.isDefault(field.help)),
    ...completionsOf(field.words ?? [], field.help),
  ]
}

export interface Help {
  from: number
  to: number
  path: string
  text: Text
}

export function wordAt(text: string, offset: number): { from: number; to: number } {
  const before = /[\w.%/-]*$/.exec(text.slice(0, offset))![0].length
  const after = /^[\w.%/-]*/.exec(text.slice(offset))![0].length
  return { from: offset - before, to: offset + after }
}

const parentOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('.')))

/** Returns the path of the innermost key or value at a position; null = there is none. */
export function pathAt(document: Document, offset: number): string | null {
  const contains = (node: unknown): node is Node => {
    const range = (node as Node | null)?.range
    return range != null && offset >= range[0] && offset <= range[1]
  }
  let path = ''
  let node: unknown = document.contents
  while (true) {
    if (isMap(node)) {
      const pair = node.items.find(({ key, value }) => contains(key) || contains(value))
      if (!pair || !isScalar(pair.key)) return path || null
      path = joinPath(path, String(pair.key.value))
      if (contains(pair.key)) return path
      node = pair.value
    } else if (isSeq(node)) {
      const index = node.items.findIndex(contains)
      if (index < 0) return path || null
      path = `${path}[${index}]`
      node = node.items[index]
    } else return path || null
  }
}
