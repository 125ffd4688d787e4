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

/** Returns the words of a Redis command, in capitals. */
export const redisWordsOf = (command: string): string[] => command.trim().toUpperCase().split(/\s+/)

const OF_ONE_VALUE = new Set('GET HGET HEXISTS SISMEMBER ZSCORE ZRANK LINDEX STRLEN TTL PTTL TYPE'.split(' '))

/** Whether it is known without a server that a query has only one value. For SQL, only the answer shows that. */
export const hasOneValue = ({ language, text }: Query): boolean =>
  language === 'redis'
    ? OF_ONE_VALUE.has(redisWordsOf(text)[0]!)
    : language === 'mongodb' && /\.findOne\s*\(/.test(text)
