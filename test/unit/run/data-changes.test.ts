import { describe, expect, test } from 'vitest'
import { changesBetween } from '@shared/call-by-call/data/changes'
import type { RowHash, Snapshot, TableSnapshot } from '@shared/call-by-call/data/snapshot'

/** `1=a` is the row with the key 1 and the content a. */
const hashed = (...rows: string[]): TableSnapshot => ({
  kind: 'hashed',
  rows: rows.map((row) => row.split('=') as unknown as RowHash),
})
const newest = (...rows: string[]) => ({ ...hashed(...rows), from: '8', why: 'large' })
const counted = (count: number): TableSnapshot => ({ kind: 'counted', count, why: 'large' })
const of = (orders?: TableSnapshot): Snapshot => ({ db: { kind: 'read', tables: orders ? { orders } : {} } })
const ORDERS = { store: 'db', table: 'orders' }

describe('the comparison of two snapshots', () => {
  test.each([
    ['a new row', hashed('1=a'), hashed('1=a', '2=a'), [1, 0, 0]],
    ['an update', hashed('1=a'), hashed('1=b'), [0, 0, 1]],
    ['a new row beside an update', hashed('1=a'), hashed('1=b', '2=a'), [1, 0, 1]],
    ['a row that has replaced another', hashed('1=a'), hashed('2=a'), [1, 1, 0]],
    ['a duplicate without a primary key', hashed('=a'), hashed('=a', '=a'), [1, 0, 0]],
    ['an update without a primary key', hashed('=a', '=a'), hashed('=a', '=b'), [0, 0, 1]],
    ['a new table', undefined, hashed('1=a'), [1, 0, 0]],
    ['a table that has gone', hashed('1=a', '2=b'), undefined, [0, 2, 0]],
  ])('sees %s', (_, before, after, [gained, lost, changed]) => {
    expect(changesBetween(of(before), of(after))).toEqual({
      tables: [{ ...ORDERS, gained, lost, changed }],
      unseen: [],
    })
  })

  test('ignores the order of rows', () => {
    expect(changesBetween(of(hashed('1=a', '2=b')), of(hashed('2=b', '1=a')))).toEqual({ tables: [], unseen: [] })
  })

  test('counts a key as lost only if it has gone before its time to live has ended', () => {
    const at = (atMs: number, ...rows: RowHash[]): Snapshot => ({
      db: { kind: 'read', atMs, tables: { orders: { kind: 'hashed', rows } } },
    })
    const before = at(0, ['1', 'a'], ['2', 'a', 100])
    expect(changesBetween(before, at(100, ['1', 'a'])).tables).toEqual([])
    expect(changesBetween(before, at(100, ['1', 'a'], ['2', 'a', 900])).tables).toEqual([])
    expect(changesBetween(before, at(99, ['1', 'a'])).tables).toEqual([{ ...ORDERS, gained: 0, lost: 1, changed: 0 }])
  })

  test('says that it misses updates in a table that was counted, or of which it has only the newest rows', () => {
    const expected = {
      tables: [{ ...ORDERS, gained: 1, lost: 0, changed: 0 }],
      unseen: [{ ...ORDERS, extent: 'updates', why: 'large' }],
    }
    expect(changesBetween(of(hashed('1=a')), of(counted(2)))).toEqual(expected)
    expect(changesBetween(of(newest('8=a')), of(newest('8=a', '9=a')))).toEqual(expected)
  })

  test('reports no change where one side is unknown', () => {
    const unread = { kind: 'unread', why: 'large' } as const
    const unknown = (table: string | null) => ({
      tables: [],
      unseen: [{ store: 'db', table, extent: 'all', why: 'large' }],
    })
    expect(changesBetween(of(hashed('1=a')), of(unread))).toEqual(unknown('orders'))
    expect(changesBetween(of(hashed('1=a', '2=a')), of(newest('2=a')))).toEqual(unknown('orders'))
    expect(changesBetween({ db: unread }, of(hashed('1=a')))).toEqual(unknown(null))
    expect(changesBetween({ db: unread }, { db: unread })).toEqual(unknown(null))
  })
})
