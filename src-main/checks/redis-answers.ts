/** Says what the reply to a check's Redis command has found, from the type of the reply and from the command. */
import { redisWordsOf } from '@shared/descriptions/checks/check'
import type { Table } from '../cluster/data'
import type { Meaning } from './sql-answers'

/** Their integer is a number of things. */
const COUNTS = new Set([
  ...['DBSIZE', 'EXISTS', 'HLEN', 'LLEN', 'XLEN', 'SCARD', 'SINTERCARD', 'BITCOUNT', 'PFCOUNT', 'JSON.ARRLEN'],
  ...['ZCARD', 'ZCOUNT', 'ZINTERCARD', 'ZLEXCOUNT'],
])
/** What a command says about a missing thing, beside nil. For all others, it is the integer 0. */
const MISSING = new Map<string, string | null>([
  ...['TTL', 'PTTL', 'HTTL', 'HPTTL', 'EXPIRETIME', 'PEXPIRETIME'].map((verb) => [verb, '-2'] as const),
  ...['LPOS', 'ZRANK', 'ZREVRANK', 'OBJECT'].map((verb) => [verb, null] as const),
  ...['BITPOS', 'JSON.ARRINDEX'].map((verb) => [verb, '-1'] as const),
  ['TYPE', 'none'],
  ['GETRANGE', ''],
  ['JSON.GET', '[]'],
])
/** These return a cursor, and only a part of what there is. */
const SCANS = new Set(['SCAN', 'HSCAN', 'SSCAN', 'ZSCAN'])

export function meaningOfRedis(command: string, { columns, rows, isList }: Table): Meaning {
  const [verb = '', ...words] = redisWordsOf(command)
  if (SCANS.has(verb)) return { presence: 'unclear', rows: 'unclear', isCount: false }
  const missing = MISSING.has(verb) ? MISSING.get(verb) : columns[0]?.type === 'integer' ? '0' : null
  const found = rows.filter(([value = null]) => value !== null && value !== missing)
  const presence = found.length > 0 ? 'there' : 'nothing'
  const isCount = !isList && COUNTS.has(verb)
  if (!isList) return { presence, rows: isCount ? Number(rows[0]?.[0] ?? 0) : 'single', isCount }
  const hasPairs = verb === 'HGETALL' || words.includes('WITHSCORES')
  return { presence, rows: hasPairs ? Math.ceil(found.length / 2) : found.length, isCount }
}
