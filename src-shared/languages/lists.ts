/** Joins names as a language does. */

const types = { and: 'conjunction', or: 'disjunction' } as const

/** Returns a function that writes "n1", "n1 and n2", or "n1, n2 and n3". */
export function listsIn(locale: string): (names: readonly string[], last?: keyof typeof types) => string {
  /** Created when they are needed: each takes longer than most programs here take to load. */
  const formats: Partial<Record<keyof typeof types, Intl.ListFormat>> = {}
  return (names, last = 'and') => {
    const parts = (formats[last] ??= new Intl.ListFormat(locale, { type: types[last] })).formatToParts(names)
    const isBesideLatin = (i: number): boolean =>
      /\w$/.test(parts[i - 1]?.value ?? '') && /^\w/.test(parts[i + 1]?.value ?? '')
    return parts
      .map(({ type, value }, i) =>
        type === 'literal' && /^\p{Script=Han}$/u.test(value) && isBesideLatin(i) ? ` ${value} ` : value,
      )
      .join('') // "n1 和 n2"
  }
}
