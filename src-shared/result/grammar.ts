/** Lists and sentences in the language of this process. */
import { texts } from '../languages'

export { plural } from '../languages/en/grammar'

/** "n1", "n1 and n2", "n1, n2 and n3" */
export const listed = (names: readonly string[], last: 'and' | 'or' = 'and'): string => texts.grammar[last](names)

export const together = texts.grammar.sentences
