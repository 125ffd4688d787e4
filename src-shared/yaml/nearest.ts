/** Suggestions: the nearest right word, and several values to choose from. */

const OR = ' | '

/** Joins values into one suggestion. A person has to choose one of them. */
export const anyOf = (choices: readonly string[]): string | null =>
  choices.length === 0 ? null : [...new Set(choices)].join(OR)

/** Returns the values that a suggestion offers. `mode: stall | drop` offers `mode: stall` and `mode: drop`. */
export function choicesOf(suggestion: string | null): string[] {
  const [first, ...others] = suggestion?.split(OR) ?? []
  if (first === undefined) return []
  const key = others.length === 0 ? '' : (/^[\w.]+: /.exec(first)?.[0] ?? '')
  return [first, ...others.map((other) => (other.startsWith(key) ? other : `${key}${other}`))]
}

/** Changes each value that a suggestion offers. */
export const eachChoice = (suggestion: string | null, change: (choice: string) => string): string | null =>
  anyOf(choicesOf(suggestion).map(change))

/**
 * Returns the word with the smallest edit distance to a wrong one, or null if none is near enough. The distance is at
 * most a third of the wrong word's length, but 1 is always allowed, and 2 from four letters on. Of equally near words,
 * one that only has more letters comes first: `sed` is meant as `seed`, not as `set`.
 */
export function nearestWord(wrong: string, words: readonly string[]): string | null {
  const word = wrong.slice(0, LONGEST_WORD).toLowerCase()
  const reach = Math.max(word.length >= 4 ? 2 : 1, Math.floor(word.length / 3))
  let best: string | null = null
  let bestDistance = reach + 1
  for (const candidate of words) {
    const distance = editDistance(word, candidate.toLowerCase())
    const isNearer =
      distance < bestDistance ||
      (distance === bestDistance && best !== null && lacksLetters(word, candidate) && !lacksLetters(word, best))
    if (isNearer && distance < candidate.length) {
      best = candidate
      bestDistance = distance
    }
  }
  return best
}

/** Returns whether only letters are missing: `sed` for `seed`, but not for `set`. */
function lacksLetters(word: string, candidate: string): boolean {
  let at = 0
  for (const letter of candidate.toLowerCase()) if (letter === word[at]) at++
  return at === word.length
}

/** Bounds the work for hostile input. No keyword is longer. */
const LONGEST_WORD = 64

/** Counts insertions, deletions, replacements and swaps of neighbours (optimal string alignment). */
export function editDistance(a: string, b: string): number {
  let before: number[] = []
  let above = Array.from({ length: b.length + 1 }, (_, j) => j)
  for (let i = 1; i <= a.length; i++) {
    const row = [i]
    for (let j = 1; j <= b.length; j++) {
      const change = above[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1)
      let least = Math.min(change, above[j]! + 1, row[j - 1]! + 1)
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]) least = Math.min(least, before[j - 2]! + 1)
      row.push(least)
    }
    before = above
    above = row
  }
  return above[b.length]!
}

/** As `nearestWord`, but without a suggestion for `n7` and the like: another number is not a correction. */
export function nearestNode(text: string, words: readonly string[]): string | null {
  return /^n\d+$/.test(text) ? null : nearestWord(text, words)
}
