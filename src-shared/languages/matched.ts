/**
 * Translates the sentences that code writes in English where they are shown: messages, problems in plans, help, and the
 * titles of what ships. So records, JSON and logs are the same in all languages.
 */
import { texts } from '.'

interface Pattern {
  expression: RegExp
  text: string
  /** which placeholder is a quotation: a name or a text of the user */
  isQuoted: ReadonlySet<string>
}

/** the end of a sentence inside a text, which no value contains */
const SENTENCES = /[.?!] +[A-Z`]/

/** The most specific ones come first. */
const patterns: readonly Pattern[] = Object.entries(texts.messages)
  .filter(([english]) => /\{\d+\}/.test(english) && /[a-z]{2}/i.test(english.replace(/\{\d+\}/g, '')))
  .toSorted(([a], [b]) => b.replace(/\{\d+\}/g, '').length - a.replace(/\{\d+\}/g, '').length)
  .map(([english, text]) => ({
    expression: new RegExp(
      `^${english
        .split(/(\{\d+\})/)
        .map((part) =>
          /^\{\d+\}$/.test(part)
            ? `(?<v${part.slice(1, -1)}>${english.includes('\n') ? '[^]' : '.'}+?)`
            : part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'),
        )
        .join('')}$`,
    ),
    text,
    isQuoted: new Set([...english.matchAll(/["“]\{(\d+)\}/g)].map(([, number]) => number!)),
  }))

/**
 * Returns the sentence or sentences in the language of this process. What has no translation stays as it is, as do
 * quoted names.
 */
export function matched(text: string): string {
  const core = text.trim()
  if (patterns.length === 0 || core === '') return text
  const start = text.indexOf(core)
  return (
    text.slice(0, start) +
    (exact(core) ??
      bySentence(core, true) ??
      whole(core) ??
      labelled(core) ??
      (core.includes('\n') ? core.split('\n').map(matched).join('\n') : (bySentence(core, false) ?? core))) +
    text.slice(start + core.length)
  )
}

/**
 * Returns null unless the text as a whole has a translation. If several patterns match, the one that leaves the fewest
 * words in English counts.
 */
export function whole(text: string): string | null {
  const found = exact(text)
  if (found !== null) return found
  const all = patterns.flatMap(({ expression, text: form, isQuoted }) => {
    const values = expression.exec(text)?.groups
    if (!values || Object.values(values).some((value) => SENTENCES.test(value))) return []
    return form.replace(/\{(\d+)\}/g, (_, number: string) =>
      isQuoted.has(number) ? values[`v${number}`]! : matched(values[`v${number}`]!),
    )
  })
  const [best = null] = all.toSorted((a, b) => sameWords(text, a) - sameWords(text, b))
  return best
}

/** Translates a text after a name and a colon. A name of several words has to be known. */
function labelled(text: string): string | null {
  const [, name = '', rest = ''] = /^([^:\n]+): (.+)$/.exec(text) ?? []
  const [own, about] = [whole(name), whole(rest)]
  return about === null || (own === null && name.includes(' ')) ? null : texts.results.labelled(own ?? name, about)
}

/** Returns how many words of a text are also in its translation. */
function sameWords(text: string, translation: string): number {
  const words = new Set(translation.match(/[A-Za-z]{2,}/g))
  return (text.match(/[A-Za-z]{2,}/g) ?? []).filter((word) => words.has(word)).length
}

const exact = (text: string): string | null =>
  [texts.messages, texts.shipped].find((own) => Object.hasOwn(own, text))?.[text] ?? null

/**
 * Translates several sentences one by one.
 * @returns null if there is only one, or if one has no translation and `isComplete` is required
 */
function bySentence(text: string, isComplete: boolean): string | null {
  const sentences = text.split(/(?<=[.?!])\s+(?=\S)/)
  if (sentences.length < 2 || text.includes('\n')) return null
  const each = sentences.map((sentence) => whole(sentence) ?? labelled(sentence))
  const isMissing = isComplete ? each.includes(null) : each.every((sentence) => sentence === null)
  return isMissing
    ? null
    : sentences
        .map((sentence, i) => each[i] ?? ` ${sentence} `)
        .join('')
        .trim()
}
