/** Finds the sections of the handbook that have some words, in English and Chinese. */
import MiniSearch from 'minisearch'
import { type Chapter, type Place, plainText } from './chapter'

export interface Hit extends Place {
  folder: string
  /** of the page */
  title: string
  /** null = the introduction of the page */
  heading: string | null
  /** the text around the words that were found */
  excerpt: { text: string; isFound: boolean }[]
}

const HITS_MAX = 30
const EXCERPT_LENGTH = { before: 50, all: 220 }
/** Most readers want to learn how to do something. Other folders have the weight 1. */
const FOLDER_WEIGHTS: Record<string, number> = { guides: 4, reference: 2 }

/** a run of Chinese characters, or a word */
const RUN = /(\p{Script=Han}+)|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu
const isChinese = (term: string): boolean => /\p{Script=Han}/u.test(term)

/** Returns a function that searches these pages, with the best hit first. */
export function indexChapters(chapters: readonly Chapter[]): (query: string) => Hit[] {
  const entries = chapters.flatMap(({ folder, name, title, sections }) =>
    sections.map(({ anchor, heading, depth, tokens }) => ({
      ...{ folder, name, title, anchor, heading, depth },
      text: plainText(tokens.slice(1)).replaceAll(/\s+/g, ' ').trim(),
    })),
  )
  const index = new MiniSearch({
    fields: ['title', 'heading', 'text'],
    tokenize: (text) => [...splitTerms(text), ...(text.match(/\p{Script=Han}/gu) ?? [])],
    processTerm: stem,
    searchOptions: {
      tokenize: splitTerms,
      prefix: (term, i, all) => i === all.length - 1 && term.length > 2, // it may be half typed
      boost: { heading: 3 },
      boostDocument: (id: number) => FOLDER_WEIGHTS[entries[id]!.folder] ?? 1,
    },
  })
  index.addAll(entries.map((entry, id) => ({ id, ...entry })))

  return (query) => {
    const withAll = index.search(query, { combineWith: 'AND' })
    return (withAll.length > 0 ? withAll : index.search(query)).slice(0, HITS_MAX).map(({ id, terms }) => {
      const { text, heading, depth, ...place } = entries[id as number]!
      return { ...place, heading: depth === 1 ? null : heading, excerpt: cutExcerpt(text, terms) }
    })
  }
}

/** Chinese has no spaces between its words, so each pair of neighbouring characters is a term. */
const splitTerms = (text: string): string[] =>
  [...text.matchAll(RUN)].flatMap(([run, chinese]) =>
    chinese && run.length > 1 ? Array.from({ length: run.length - 1 }, (_, i) => run.slice(i, i + 2)) : run,
  )

/** Gives singular and plural the same term: `retries` finds `retry`. */
const stem = (word: string): string =>
  word
    .toLowerCase()
    .replace(/(?<=..)ies$/, 'y')
    .replace(/(?<=ss|sh|ch|x)es$|(?<=..[^s])s$/, '')

/** Returns the part of a text that has the most of these terms. */
function cutExcerpt(text: string, terms: readonly string[]): Hit['excerpt'] {
  const found = [...text.matchAll(RUN)].flatMap(({ 0: run, index }) => {
    if (!isChinese(run)) return terms.includes(stem(run)) ? { term: stem(run), at: index, length: run.length } : []
    return [...run].flatMap((_, i) =>
      terms.filter((term) => run.startsWith(term, i)).map((term) => ({ term, at: index + i, length: term.length })),
    )
  })
  const { before, all } = EXCERPT_LENGTH
  const counts = found.map(
    ({ at: first }) => new Set(found.flatMap(({ term, at }) => (at >= first && at < first + all / 2 ? term : []))).size,
  )
  const best = found[counts.indexOf(Math.max(...counts))]?.at ?? 0
  const from =
    best <= before ? 0 : [...text.matchAll(/[\s，。：；]/g)].find(({ index }) => index >= best - before)?.index
  const start = from === 0 ? 0 : Math.min(best, (from ?? best) + 1)
  const end = Math.min(text.length, start + all)

  const parts: Hit['excerpt'] = start > 0 ? [{ text: '…', isFound: false }] : []
  for (let i = start; i < end; i++) {
    const isFound = found.some(({ at, length }) => i >= at && i < at + length)
    const last = parts.at(-1)
    if (last?.isFound === isFound) last.text += text[i]!
    else parts.push({ text: text[i]!, isFound })
  }
  return end < text.length ? [...parts, { text: '…', isFound: false }] : parts
}
