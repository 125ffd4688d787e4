/** Plurals and lists, for the catalogues of texts. */
import { locale } from '../languages/language'

/** English only: other languages have their own rules. */
export const plural = (n: number, one: string, many = `${one}s`): string =>
  `${n.toLocaleString('en')} ${n === 1 ? one : many}`

const types = { and: 'conjunction', or: 'disjunction' } as const
/** Created when they are needed: each takes longer than most programs here take to load. */
const lists: Partial<Record<keyof typeof types, Intl.ListFormat>> = {}

/** "n1", "n1 and n2", "n1, n2 and n3" */
export function listed(names: readonly string[], last: keyof typeof types = 'and'): string {
  const parts = (lists[last] ??= new Intl.ListFormat(locale, { type: types[last] })).formatToParts(names)
  const isBesideLatin = (i: number): boolean =>
    /\w$/.test(parts[i - 1]?.value ?? '') && /^\w/.test(parts[i + 1]?.value ?? '')
  return parts
    .map(({ type, value }, i) =>
      type === 'literal' && /^\p{Script=Han}$/u.test(value) && isBesideLatin(i) ? ` ${value} ` : value,
    )
    .join('') // "n1 和 n2"
}

/** Puts sentences after each other. Chinese has no space between them. */
export const together = (sentences: readonly string[]): string =>
  sentences.reduce(
    (text, sentence) => (text === '' || /[。！？]$/.test(text) ? text + sentence : `${text} ${sentence}`),
    '',
  )
