/** Holds the check-up against real ones of systems with a planted weakness, in `test/records/weaknesses`. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { CAUSES, type CauseKind } from '@shared/vocabulary/checkup'
import { judgeCheckupRecord } from '../../records/judged'
import { listRecords, readRecordFile } from '../../records/records'
import { inOtherOrders } from './shop-runs'

/** The kinds without a record, each with the test in this folder that expects it from invented runs. */
const TESTED_ELSEWHERE: Partial<Record<CauseKind, string>> = {
  died: 'weaknesses',
  forgets: 'weaknesses',
  'lost-feed': 'feeds',
  'dead-connections': 'weaknesses',
  blocked: 'weaknesses',
  'lasting-overload': 'weaknesses',
  spreads: 'causes',
  'crowds-out': 'causes',
  'long-wait': 'facts',
  'fallback-gap': 'facts',
  'hard-dependency': 'facts',
  'new-dependency': 'facts',
}

const records = listRecords('weaknesses').map((name) => ({ name, ids: readRecordFile(name).weaknesses! }))

it.each(records)('$name names exactly its weaknesses, in any order of the detectors', ({ name, ids }) => {
  const { checkup, conclude } = judgeCheckupRecord(name)
  const weaknesses = checkup.weaknesses!
  expect(weaknesses.map(({ id }) => id).toSorted()).toEqual(ids.toSorted())
  for (const other of inOtherOrders(conclude)) expect(other.weaknesses).toEqual(weaknesses)
  expect(weaknesses.filter(({ retest, link, service }) => !retest || (checkup.graph && !link && !service))).toEqual([])
})

it('the control has survived all its experiments', () => {
  const { answer, rows } = judgeCheckupRecord('weaknesses/none').checkup
  expect([answer, rows.map(({ runs }) => runs.length > 0)]).toEqual(['passed', [true, true, true]])
})

it('every kind of weakness has a record, or a test that names it', () => {
  const isRecorded = (kind: CauseKind): boolean =>
    records.some(({ ids }) => ids.some((id) => id.startsWith(`${kind}:`)))
  const isNamed = (kind: CauseKind): boolean => {
    const test = TESTED_ELSEWHERE[kind]
    const text = test === undefined ? '' : readFileSync(join(import.meta.dirname, `${test}.test.ts`), 'utf8')
    return new RegExp(`['\`]${kind}[':]`).test(text)
  }
  expect(CAUSES.filter((kind) => !isRecorded(kind) && !isNamed(kind))).toEqual([])
})
