/** Translates the titles, hypotheses, briefs, hints and debriefs that ship. People's own texts stay as they are. */
import { texts } from '.'
import { isMessage, type Text } from './text'
import { translated } from './translated'

export function shipped(text: Text): string {
  if (typeof text !== 'string') return translated(text)
  if (Object.hasOwn(texts.shipped, text)) return texts.shipped[text]!
  const service = /^Drill: (.+)$/.exec(text)?.[1]
  return service === undefined ? text : texts.debriefs.named(shipped(service))
}

/** Returns a copy in which each text that ships is translated. */
export function withShipped<T>(value: T): T {
  if (typeof value === 'string') return shipped(value) as T
  if (Array.isArray(value)) return value.map((item: unknown) => withShipped(item)) as T
  if (typeof value !== 'object' || value === null || isMessage(value)) return value
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, withShipped(item)])) as T
}

const originals = new Map(Object.entries(texts.shipped).map(([english, own]) => [own, english]))

/** Returns a text that ships in both languages, so that a search finds either. */
export const inBoth = (text: string): string => `${text} ${originals.get(text) ?? shipped(text)}`
