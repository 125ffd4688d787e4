/** Plurals, and the ways to put texts together. */
import { listsIn } from '../lists'

/** "1 node", "1,000 nodes" */
export const plural = (n: number, one: string, many = `${one}s`): string =>
  `${n.toLocaleString('en')} ${n === 1 ? one : many}`

export const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/** British English has no comma before "and". */
export const listed = listsIn('en-GB')

export const grammar = {
  and: (texts: readonly string[]) => listed(texts),
  or: (texts: readonly string[]) => listed(texts, 'or'),
  /** names without a conjunction */
  series: (texts: readonly string[]) => texts.join(', '),
  clauses: (texts: readonly string[]) => texts.join(', '),
  separate: (texts: readonly string[]) => texts.join('; '),
  sentences: (texts: readonly string[]) => texts.join(' '),
  lines: (texts: readonly string[]) => texts.join('\n'),
  labelled: (name: string, text: string) => `${name}: ${text}`,
  quoted: (text: string) => `"${text}"`,
  noted: (text: string, note: string) => `${text} (${note})`,
  /** the words of a user or another program, where a message is required */
  verbatim: (text: string) => text,
}
