/** Translates the titles, hypotheses, briefs and hints of the files that ship. People's own texts stay as they are. */
import { texts } from '.'
import { isMessage } from './text'
import { translated } from './translated'

/** Returns a copy in which each text that ships is translated. */
export function withShipped<T>(value: T): T {
  if (typeof value === 'string') return translated(value) as T
  if (Array.isArray(value)) return value.map((item: unknown) => withShipped(item)) as T
  if (typeof value !== 'object' || value === null || isMessage(value)) return value
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, withShipped(item)])) as T
}

const originals = new Map(Object.entries(texts.shipped).map(([english, own]) => [own, english]))

/** Returns a text that ships in both languages, so that a search finds either. */
export const inBoth = (text: string): string => `${text} ${originals.get(text) ?? translated(text)}`
