/** Splits SQL into words and signs, in one pass. Every value becomes `?`, and comments are left out. */

/** The lexical rules that differ between servers, or between settings of one server. */
export interface Dialect {
  name: 'postgresql' | 'mysql'
  /** a backslash escapes a quote in ordinary strings: MySQL's default, and `standard_conforming_strings = off` */
  hasBackslashEscapes: boolean
}

export const VALUE = '?'
/** stands for text that is left out */
export const MORE = '…'

export const wordSet = (list: string): Set<string> => new Set(list.split(/\s+/))

/** These are shown in capitals wherever they stand. So is the first word of a statement. */
const RESERVED = wordSet(
  `ALL ALTER ANALYZE AND ANY ARRAY AS ASC BETWEEN BY CASE CREATE CROSS DEFAULT DELETE DESC DISTINCT DO DROP ELSE END EXCEPT
  EXISTS FETCH FOR FROM FULL GRANT GROUP HAVING IF IGNORE ILIKE IN INNER INSERT INTERSECT INTO IS JOIN LEFT LIKE LIMIT NOT
  NOWAIT NULL OFFSET ON OR ORDER OUTER RETURNING RIGHT SELECT SET TABLE THEN TO UNION UPDATE USING VALUES WHEN WHERE WITH`,
)
/** Words such as `locked` and `transaction` can name a column, so they are keywords only in these pairs. */
const PHRASES = new Set(
  `ON CONFLICT, DO NOTHING, ON DUPLICATE, SKIP LOCKED, FROM STDIN, TO STDOUT, OR REPLACE, TO SAVEPOINT, RELEASE SAVEPOINT,
  BEGIN TRANSACTION, START TRANSACTION, SET TRANSACTION, PREPARE TRANSACTION, COMMIT TRANSACTION, ROLLBACK TRANSACTION,
  ISOLATION LEVEL, DEALLOCATE PREPARE, XA COMMIT, XA ROLLBACK, MERGE INTO`.split(/,\s+/),
)
const IN_PHRASES = wordSet([...PHRASES].join(' '))

export const isKeyword = (token = ''): boolean => RESERVED.has(token) || IN_PHRASES.has(token)

const WORD = /[A-Za-z_\u0080-\uffff][\w$\u0080-\uffff]*/y
const IN_WORD = /[\w\u0080-\uffff]/
/** also `0x1F`, `1_000`, `1e-5` and `$1` */
const NUMBER = /[$.]?\d[\w.]*(?:(?<=[eE])[+-]\d+)?/y
const DOLLAR_QUOTE = /\$(?:[A-Za-z_\u0080-\uffff][\w\u0080-\uffff]*)?\$/y
const OPERATOR = /<=>|->>|#>>|::|:=|<>|<=|>=|!=|\|\||->|#>|@>|<@|&&|@@|=>|!?~\*?/y
/** what can stand directly before a string, as in `E'…'`, `X'…'` and `_utf8mb4'…'` */
const STRING_PREFIX = /^(?:[EBXN]|_\w+)$/i
const LINE = { postgresql: /[^\r\n]*/y, mysql: /[^\n]*/y }
const COMMENT_EDGE = /\/\*|\*\//g
/** MySQL runs what stands in such a comment */
const VERSIONED_COMMENT = /\/\*M?!\d*/y
/** Programs put dates, counters and ids into names: `events_20240131`, `tmp_5f3a9c1e`. */
const NUMBERED = /[\da-f]{8}(?:[-_][\da-f]{4}){3}[-_][\da-f]{12}|[\da-f]{8,}|\d{4,}/gi
const NAME_CHARS_MAX = 66

/**
 * Returns the tokens of one or more statements.
 *
 * @param isCut the text is only their beginning
 * @param ends gets the position after the semicolon of each statement that isn't empty
 */
export function tokensOf(text: string, dialect: Dialect, isCut: boolean, ends?: number[]): string[] {
  const isMysql = dialect.name === 'mysql'
  const tokens: string[] = []
  /** how many tokens stand before the first quote */
  let beforeQuotes = -1
  let isInVersionedComment = false
  /** a string that follows `E'…'` continues it, with its escapes */
  let isEscapeString = false
  let at = 0
  const take = (pattern: RegExp): string | undefined => {
    pattern.lastIndex = at
    if (!pattern.test(text)) return undefined
    return text.slice(at, (at = pattern.lastIndex))
  }
  /**
   * A quote that stays open, or a name that touches a string, shows that the quotes were misread: a value was not escaped,
   * or the character set hides backslashes in its characters, as GBK does. So what looked like names may be values.
   */
  const untilQuotes = (): string[] => [...tokens.slice(0, beforeQuotes), MORE]
  const addValue = (): void => {
    const isSigned = (tokens.at(-1) === '-' || tokens.at(-1) === '+') && !isOperand(tokens.at(-2))
    if (isSigned) tokens.pop()
    if (tokens.at(-1) !== VALUE) tokens.push(VALUE)
  }
  const addWord = (word: string): void => {
    const before = tokens.at(-1) ?? ';'
    const upper = before === '.' ? '' : word.toUpperCase()
    if (upper === 'TRUE' || upper === 'FALSE' || (upper === 'NULL' && before !== 'IS' && before !== 'NOT')) addValue()
    else if (IN_PHRASES.has(upper) && PHRASES.has(`${before.toUpperCase()} ${upper}`))
      tokens.splice(-1, 1, before.toUpperCase(), upper)
    else tokens.push(RESERVED.has(upper) ? upper : nameOf(before === ';' ? upper : word))
  }

  while (at < text.length) {
    const [sign, next] = [text[at]!, text[at + 1]]
    if (sign <= ' ') at++
    else if (sign === '-' && next === '-' && (!isMysql || (text[at + 2] ?? ' ') <= ' ')) take(LINE[dialect.name])
    else if (sign === ';') {
      isEscapeString = false
      if ((tokens.at(-1) ?? ';') !== ';') ends?.push(at + 1)
      tokens.push(text[at++]!)
    } else if (sign === '#' && isMysql) take(LINE.mysql)
    else if (sign === '/' && next === '*') {
      if (isMysql && take(VERSIONED_COMMENT)) isInVersionedComment = true
      else at = endOfComment(text, at, !isMysql)
    } else if (sign === '*' && next === '/' && isInVersionedComment) {
      isInVersionedComment = false
      at += 2
    } else if (sign === "'" || sign === '"' || (sign === '`' && isMysql)) {
      if (beforeQuotes < 0) beforeQuotes = tokens.length
      const isName = sign === (isMysql ? '`' : '"')
      const end = endOfQuoted(text, at, !isName && (dialect.hasBackslashEscapes || isEscapeString))
      if (end < 0 ? !isCut : !isName && IN_WORD.test(text[end] ?? '')) return untilQuotes()
      if (isName && end >= 0) tokens.push(nameOf(text.slice(at, end).replace(/\p{Cc}/gu, ' ')))
      else addValue()
      at = end < 0 ? text.length : end
    } else {
      isEscapeString = false
      const word = take(WORD)
      const quote = word === undefined && sign === '$' && !isMysql ? take(DOLLAR_QUOTE) : undefined
      if (quote !== undefined) {
        const end = text.indexOf(quote, at)
        at = end < 0 ? text.length : end + quote.length
        addValue()
      } else if (word === undefined) {
        if (take(NUMBER) !== undefined) addValue()
        else tokens.push(take(OPERATOR) ?? text[at++]!)
      } else if (text[at] === "'" && STRING_PREFIX.test(word)) isEscapeString = word === 'E' || word === 'e'
      else if ((word === 'U' || word === 'u') && text[at] === '&' && /['"]/.test(text[at + 1] ?? '')) at++
      else if (text[at] === "'" && beforeQuotes >= 0 && !RESERVED.has(word.toUpperCase())) return untilQuotes()
      else addWord(word)
    }
  }
  return tokens
}

/** Whether a minus after this token subtracts. */
const isOperand = (token = ','): boolean => /^[\w"`?)\]\u0080-\uffff]/.test(token) && !RESERVED.has(token)

function nameOf(written: string): string {
  const name = written.length > NAME_CHARS_MAX ? written.slice(0, NAME_CHARS_MAX) + MORE : written
  return withoutNumbers(name)
}

export const withoutNumbers = (name: string): string =>
  /\d/.test(name) ? name.replace(NUMBERED, (part) => (/\d/.test(part) ? VALUE : part)) : name

/** Returns the position after the closing quote; -1 = there is none. Two quotes stand for one. */
function endOfQuoted(text: string, from: number, hasEscapes: boolean): number {
  const quote = text.charCodeAt(from)
  for (let at = from + 1; at < text.length; at++) {
    const code = text.charCodeAt(at)
    if (code === 0x5c && hasEscapes) at++
    else if (code === quote && text.charCodeAt(++at) !== quote) return at
  }
  return -1
}

function endOfComment(text: string, from: number, isNesting: boolean): number {
  if (!isNesting) return (text.indexOf('*/', from + 2) + 1 || text.length) + 1
  COMMENT_EDGE.lastIndex = from + 2
  for (let depth = 1; depth > 0;) {
    const edge = COMMENT_EDGE.exec(text)
    if (edge === null) return text.length
    depth += edge[0] === '/*' ? 1 : -1
  }
  return COMMENT_EDGE.lastIndex
}
