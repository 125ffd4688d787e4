/** The checks that a description declares under `checks`. Their texts still have their placeholders. */
import { type NamedRequest, placeholdersOf } from '../named/request'
import { namesIn } from '../texts/names'
import type { Asked, CheckWith, Command, ExpectedValue, Query } from './kinds'

export type { Command, ExpectedValue, Query }
export type DeclaredCheck = CheckWith<NamedRequest>
export type AskedRequest = Asked<NamedRequest>
/** What the engine asks after the load. */
export type Question = AskedRequest | Query | Command

export const questionOf = (check: DeclaredCheck): Question | null => ('asks' in check ? check.asks : null)

/** Returns the placeholders of a question that get their values as those of requests do. */
export function placeholdersIn(question: Question | null): string[] {
  if (question === null) return []
  if (question.kind === 'request') return placeholdersOf(question.request)
  const texts = [question.kind === 'query' ? question.text : '', question.is?.kind === 'text' ? question.is.text : '']
  return [...new Set(texts.flatMap(namesIn))]
}

/** Returns the placeholders that say which thing a question is about, unlike those that say what to expect of it. */
export function addressOf(question: Question): string[] {
  if (question.kind !== 'request') return namesIn(question.text)
  const { request } = question
  const http = request.http && { ...request.http, headers: {}, basicAuth: null }
  return placeholdersOf({ ...request, http, contains: [], has: [], keep: {}, after: [] })
}

/**
 * How a query says what it has found.
 * - `count`: its first value is a number of rows.
 * - `one`: it has at most one value, however many rows there are, as `select exists(…)` and `GET` have.
 * - `rows`: each row of the answer is one that it has found.
 */
export function answerKindOf({ language, text }: Query): 'count' | 'one' | 'rows' {
  const [count, one] = ANSWER_KINDS[language].map((form) => form.test(language === 'sql' ? outermost(text) : text))
  return count ? 'count' : one ? 'one' : 'rows'
}

/** Whether the first value of a query's answer is true or false, as for `exists(…)` and `count(*) = 0`. */
export const isYesOrNo = ({ language, text }: Query): boolean =>
  language === 'sql'
    ? /\bselect\s+(?:(?:not\s+)?exists\b|(?:count|sum|min|max|avg)\s*#\s*[<>=!])/i.test(outermost(text))
    : /^\s*(?:hexists|sismember)\b/i.test(text)

const ANSWER_KINDS = {
  sql: [/\bselect\s+count\s*#(?!\s*[<>=!])/i, /\bselect\s+(?:(?:not\s+)?exists|count|sum|min|max|avg)\s*#/i],
  redis: [
    /^\s*(?:exists|[hlx]len|[sz]card|zcount|dbsize)\b/i,
    /^\s*(?:h?get|hexists|sismember|zscore|zrank|lindex|strlen|p?ttl|type)\s/i,
  ],
}

/** Returns a statement without its comments and strings, and with `#` for each pair of parentheses. */
function outermost(statement: string): string {
  let text = statement.replace(/--.*|\/\*[^]*?\*\/|'[^']*'/g, ' ')
  while (/\([^()]*\)/.test(text)) text = text.replace(/\([^()]*\)/g, '#')
  return text
}
