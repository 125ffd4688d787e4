/** The parameter `statement`, which chooses the calls to a database, such as `COMMIT` or `INSERT INTO orders*`. */
import { message } from '../languages/message'
import { type Field, text } from '../yaml/field'
import { writtenText } from '../yaml/source'

const say = message.links.calls

const statementText = text({ help: say.statement, maxLength: 500 })

export const statementParameter: Field<string> = {
  ...statementText,
  read(node) {
    const reading = statementText.read(node)
    if (!reading.ok || wordsOf(reading.value) !== '') return reading
    return { ok: false, message: say.notStatement(writtenText(node)!), suggestion: null }
  },
}

/**
 * Returns a test for the names of statements. A name fits if it begins with the words of the pattern, so
 * `insert into orders` fits `INSERT INTO "orders" (id) VALUES (?)`, but not `INSERT INTO orders_log …`. `*` stands for
 * any text. Case, spacing, quotes around names and the numbers of placeholders make no difference.
 */
export function statementMatcher(written: string): (name: string) => boolean {
  const [start = '', ...others] = wordsOf(written).split('*')
  const endsInWord = /\w$/.test(others.at(-1) ?? start)
  return (name) => {
    const words = wordsOf(name)
    const mayEndAt = (at: number): boolean => !endsInWord || !/\w/.test(words[at] ?? '')
    if (!words.startsWith(start)) return false
    let at = start.length
    for (const [index, part] of others.entries()) {
      let found = words.indexOf(part, at)
      if (index === others.length - 1)
        while (found >= 0 && !mayEndAt(found + part.length)) found = words.indexOf(part, found + 1)
      if (found < 0) return false
      at = found + part.length
    }
    return mayEndAt(at)
  }
}

/** Returns a statement in lower case, with one space between words, and none around punctuation. */
const wordsOf = (statement: string): string =>
  statement
    .toLowerCase()
    .replace(/["`]/g, '')
    .replace(/\$\d+/g, '?')
    .replace(/\s+/g, ' ')
    .replace(/ ?([^\w\s*]) ?/g, '$1')
    .trim()
    .replace(/;$/, '')
