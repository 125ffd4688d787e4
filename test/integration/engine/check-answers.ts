/** Checks with a known answer, on a real server. `stores.test.ts` runs these for each kind of server. */
import { expect } from 'vitest'
import type { Query } from '@shared/descriptions/checks/check'
import { Questions } from '../../../src-main/checks/questions'
import type { Data } from '../../../src-main/cluster/data'
import type { NamedReader } from '../../../src-main/load/named/reader'

type Found = 'holds' | 'fails' | 'unreadable'
/** A query without `is`, and what it finds for each ref. Without `${ref}`, it is asked once. */
type Asked = [text: string, ...found: Found[]]
/** A query of `atMostOnce`, and the rows that it counts for each ref; null = it can't be judged. */
type Counted = [text: string, ...rows: (number | null)[]]

const REFS = ['none', 'once', 'twice']
const OF_REF = 'from charges where ref = ${ref}'

export const CHARGES = `create table charges (id int, ref varchar(9), amount int, paid boolean, sent bit(1), note text);
  insert into charges values (7, 'once', 0, true, b'1', null), (8, 'twice', 5, true, b'0', 'a'), (9, 'twice', 5, false, b'0', 'b');
  create index by_amount on charges (amount); create view totals as select ref, count(*) as n from charges group by ref`

const ASKED: Asked[] = [
  ['select (select count(*) from charges) = (select 2)', 'fails'],
  ['select coalesce(sum(amount), 0) = 0 from charges', 'fails'],
  ['select sum(amount) - 10 = 0 as balanced from charges', 'holds'],
  ['select count(*) > 0, sum(amount) = 0 from charges', 'unreadable'],
  ['select count(*) as n from charges where amount < 0', 'fails'],
  ['select (select count(*) from charges where amount < 0)', 'fails'],
  ['select case when count(*) = 0 then 1 else 0 end from charges', 'fails'],
  ['select null = 1', 'fails'],
  [`select * ${OF_REF}`, 'fails', 'holds', 'holds'],
  [`select 1 ${OF_REF}`, 'fails', 'holds', 'holds'],
  [`select amount ${OF_REF}`, 'fails', 'holds', 'holds'],
  [`select id, paid ${OF_REF}`, 'fails', 'holds', 'holds'],
  [`select paid ${OF_REF}`, 'fails', 'holds', 'fails'],
  [`select sent ${OF_REF}`, 'fails', 'holds', 'fails'],
  [`select note ${OF_REF}`, 'fails', 'unreadable', 'holds'],
  [`select amount > 0 ${OF_REF}`, 'fails', 'fails', 'holds'],
  [`select not exists(select 1 ${OF_REF})`, 'holds', 'fails', 'fails'],
  [`select count(*) as n ${OF_REF}`, 'fails', 'holds', 'holds'],
  [`select sum(case when amount > 0 then 1 else 0 end) as n ${OF_REF}`, 'fails', 'unreadable', 'holds'],
  ['select sum(case when amount < 0 then 1 else 0 end) as n from charges', 'unreadable'],
  ['select n from totals where ref = ${ref}', 'fails', 'holds', 'holds'],
]
/** Only PostgreSQL says that such a 0 was made from a column, and not from a condition. */
const totalsOfZero = (found: Found): Asked[] => [
  ['select sum(amount) from charges where amount = 0', found],
  ['select sum(amount) as total from charges where amount = 0', found],
  ['select max(amount) from charges where amount = 0', found],
  ['select min(amount) as least from charges', found],
  [`select sum(amount) as total ${OF_REF}`, 'fails', found, 'holds'],
]
const COUNTED: Counted[] = [
  ...['*', '1', 'id', 'count(*)', 'count(*) as n', 'cast(count(*) as decimal)', 'count(*) + 0', 'upper(ref)'].map(
    (columns): Counted => [`select ${columns} ${OF_REF}`, 0, 1, 2],
  ),
  [`select n from (select count(*) as n ${OF_REF}) counted`, 0, 1, 2],
  [`select count(*) ${OF_REF} group by ref`, 0, 1, 2],
  [`select count(*) as n ${OF_REF} group by ref`, 0, 1, 2],
  [`select count(distinct id) as n ${OF_REF} group by ref order by 1 limit 5`, 0, 1, 2],
  ["select 1 from charges where ref like '%${ref}%'", 0, 1, 2],
  [`select ref, count(*) ${OF_REF} group by ref`, 0, 1, null],
  [`select exists(select 1 ${OF_REF})`, null, null, null],
  [`select count(*) > 0 ${OF_REF}`, null, null, null],
  [`select max(id) as newest ${OF_REF}`, null, null, null],
]

export const SQL_CHECKS = {
  postgresql: {
    asked: [
      ...ASKED,
      ...totalsOfZero('holds'),
      [`select bool_and(paid) ${OF_REF}`, 'fails', 'holds', 'fails'],
      ['select count(*) filter (where amount < 0) as n from charges', 'fails'],
      [`select max(paid::int) as paid from charges where not paid`, 'unreadable'],
    ] satisfies Asked[],
    counted: [
      ...COUNTED,
      [`select cast(count(*) as int) as n ${OF_REF}`, 0, 1, 2],
      ['select n from totals where ref = ${ref}', 0, 1, null],
    ] satisfies Counted[],
  },
  mysql: {
    asked: [
      ...ASKED,
      ...totalsOfZero('unreadable'),
      [`select min(paid) ${OF_REF}`, 'fails', 'holds', 'fails'],
    ] satisfies Asked[],
    counted: [...COUNTED, [`select cast(count(*) as unsigned) ${OF_REF}`, 0, 1, 2]] satisfies Counted[],
  },
}

export const REDIS_KEYS = [
  'rpush l:once a',
  'rpush l:twice a a',
  'hset h:once a 0',
  'hset h:twice a 0 b 0',
  'sadd s once',
]
export const REDIS_CHECKS = {
  asked: [
    ...['LPOS l:${ref} a', 'HGET h:${ref} a', 'HSTRLEN h:${ref} a', 'TTL l:${ref}', 'TYPE l:${ref}'].map(
      (command): Asked => [command, 'fails', 'holds', 'holds'],
    ),
    ['SMISMEMBER s ${ref}', 'fails', 'holds', 'fails'],
    ['SCAN 0 MATCH l:${ref}', 'unreadable', 'unreadable', 'unreadable'],
  ] satisfies Asked[],
  counted: [
    ...['LLEN l:${ref}', 'LPOS l:${ref} a COUNT 0', 'HGETALL h:${ref}'].map((command): Counted => [command, 0, 1, 2]),
    ['LPOS l:${ref} a', null, null, null],
  ] satisfies Counted[],
}

export async function expectAnswers(
  data: Data,
  language: Query['language'],
  checks: { asked: Asked[]; counted: Counted[] },
): Promise<void> {
  const questions = new Questions({} as NamedReader, data)
  type Read = (query: Query, values: Map<string, string>) => Promise<unknown>
  async function expectAll(all: (Asked | Counted)[], read: Read): Promise<void> {
    for (const [text, ...expected] of all) {
      const query: Query = { kind: 'query', language, store: 'db', text, is: null }
      const found = REFS.slice(0, expected.length).map((ref) => read(query, new Map([['ref', ref]])))
      expect.soft(await Promise.all(found), text).toEqual(expected)
    }
  }
  await expectAll(checks.asked, async (query, values) => (await questions.ask(query, values, 0)).found)
  await expectAll(checks.counted, async (query, values) => (await questions.count(query, values)).rows ?? null)
}
