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

/** These are shown in capitals. Words that often name a column, such as `key`, are not among them. */
const KEYWORDS = new Set(
  `ABORT ALL ALTER ANALYZE AND ANY ARRAY AS ASC BEGIN BETWEEN BY CALL CASE CLOSE COMMIT CONFLICT COPY CREATE CROSS
  DEALLOCATE DECLARE DEFAULT DELETE DESC DISCARD DISTINCT DO DROP DUPLICATE ELSE END EXCEPT EXECUTE EXISTS EXPLAIN FETCH
  FOR FROM FULL GRANT GROUP HAVING IDENTIFIED IF IGNORE ILIKE IN INNER INSERT INTERSECT INTO IS ISOLATION JOIN LEFT LIKE
  LIMIT LISTEN LOCK LOCKED MERGE NOT NOTHING NOTIFY NOWAIT NULL OFFSET ON OR ORDER OUTER PREPARE RELEASE REPLACE
  RETURNING REVOKE RIGHT ROLLBACK SAVEPOINT SELECT SET SHOW SKIP STDIN STDOUT TABLE THEN TO TRANSACTION TRUNCATE UNION
  UPDATE USING VALUES WHEN WHERE WITH`.split(/\s+/),
)

export const isKeyword = (token: string | undefined): boolean => KEYWORDS.has(token!)

const WORD = /[A-Za-z_\u0080-\uffff][\w$\u0080-\uffff]*/y
/** also `0x1F`, `1_000`, `1e-5` and `$1` */
const NUMBER = /[$.]?\d[\w.]*(?:(?<=[eE])[+-]\d+)?/y
const DOLLAR_QUOTE = /\$(?:[A-Za-z_\u0080-\uffff][\w\u0080-\uffff]*)?\$/y
const OPERATOR = /<=>|->>|#>>|::|:=|<>|<=|>=|!=|\|\||->|#>|@>|<@|&&|@@|=>|!?~\*?/y
/** what can stand directly before a string, as in `E'…'`, `X'…'` and `_utf8mb4'…'` */
const STRING_PREFIX = /^(?:[EBXN]|_\w+)$/i
const LINE = /[^\r\n]*/y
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
 */
export function tokensOf(text: string, dialect: Dialect, isCut: boolean): string[] {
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
  const addValue = (): void => {
    const isSigned = (tokens.at(-1) === '-' || tokens.at(-1) === '+') && !isOperand(tokens.at(-2))
    if (isSigned) tokens.pop()
    if (tokens.at(-1) !== VALUE) tokens.push(VALUE)
  }

  while (at < text.length) {
    const [sign, next] = [text[at]!, text[at + 1]]
    if (sign <= ' ') at++
    else if (sign === '-' && next === '-' && (!isMysql || (text[at + 2] ?? ' ') <= ' ')) take(LINE)
    else if (sign === '#' && isMysql) take(LINE)
    else if (sign === '/' && next === '*') {
      if (isMysql && take(VERSIONED_COMMENT)) isInVersionedComment = true
      else at = endOfComment(text, at, !isMysql)
    } else if (sign === '*' && next === '/' && isInVersionedComment) at += 2
    else if (sign === "'" || sign === '"' || (sign === '`' && isMysql)) {
      if (beforeQuotes < 0) beforeQuotes = tokens.length
      const isName = sign === (isMysql ? '`' : '"')
      const end = endOfQuoted(text, at, !isName && (dialect.hasBackslashEscapes || isEscapeString))
      // The server would not accept this, or reads its quotes in another way. So what looked like words may be values.
      if (end < 0 && !isCut) return [...tokens.slice(0, beforeQuotes), MORE]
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
      else {
        const upper = tokens.at(-1) === '.' ? '' : word.toUpperCase()
        const isNull = upper === 'NULL' && tokens.at(-1) !== 'IS' && tokens.at(-1) !== 'NOT'
        if (isNull || upper === 'TRUE' || upper === 'FALSE') addValue()
        else tokens.push(KEYWORDS.has(upper) ? upper : nameOf(word))
      }
    }
  }
  return tokens
}

/** Whether a minus after this token subtracts. */
const isOperand = (token = ','): boolean => /^[\w"`?)\]\u0080-\uffff]/.test(token) && !KEYWORDS.has(token)

function nameOf(written: string): string {
  const name = written.length > NAME_CHARS_MAX ? written.slice(0, NAME_CHARS_MAX) + MORE : written
  return /\d/.test(name) ? name.replace(NUMBERED, (part) => (/\d/.test(part) ? VALUE : part)) : name
}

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
