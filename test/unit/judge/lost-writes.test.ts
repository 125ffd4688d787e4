import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { groupedByKey, type Operation } from '@shared/run/records/operation'
import { type LogCut, logCuts, LostWrites } from '../../../src-main/judge/checks/lost-writes'
import type { TimedEvent } from '../../../src-main/judge/timed-run'
import { append, cas, del, failed, get, put, recorded, unknown } from './operations'

/** Returns the values of the lost writes, key by key. */
function lostOf(history: readonly Operation[], cuts: readonly LogCut[] = []): (string | undefined)[] {
  const keys = [...groupedByKey(history.map((operation) => recorded(operation))).values()]
  const writes = new LostWrites(cuts)
  for (const operations of keys) writes.add(operations)
  const lost = writes.find()
  return keys
    .flat()
    .filter((_, place) => lost.has(place))
    .map(({ value }) => value)
}
const lost = (...history: Operation[]) => lostOf(history)
const A = put(0, 1, 'a', { index: 5, prior: null })

describe('lost', () => {
  it('a later write returned another previous value', () =>
    expect(lost(A, put(2, 3, 'b', { index: 6, prior: null }))).toEqual(['a']))
  it('a later read returned the value from before the write', () =>
    expect(lost(A, get(2, 3, null, { index: 6 }))).toEqual(['a']))
  it('a cas that did not swap returned another previous value', () =>
    expect(lost(A, cas(2, 3, 'a', 'x', false, { index: 7, prior: null }))).toEqual(['a']))
  it('the next previous value lacks an append', () =>
    expect(lost(A, append(2, 3, 'b', { index: 6, prior: 'a' }), put(4, 5, 'c', { index: 7, prior: 'a' }))).toEqual([
      'b',
    ]))
  it('two writes were acknowledged at one log index', () =>
    expect(lost(A, put(2, 3, 'b', { index: 5, key: 'other', prior: null }))).toEqual(['a']))
  it('each lost write counts once, however many answers show the loss', () =>
    expect(
      lost(A, get(2, 3, null, { index: 6 }), get(4, 5, null, { index: 6 }), put(6, 7, 'b', { index: 8, prior: null })),
    ).toEqual(['a']))
  it('an unknown write of another value doesn’t explain the loss', () =>
    expect(lost(A, unknown(put(1, 2, 'u')), get(4, 5, null, { index: 6 }))).toEqual(['a']))
})

describe('after an operator forced a new set of voters', () => {
  const forced = (node: string, atMs: number, index: number): TimedEvent => ({
    atMs,
    kind: 'membership',
    node,
    term: 4,
    index,
    stage: 'forced',
    voters: ['d', 'e'],
    outgoing: [],
    learners: [],
  })
  const leads = (node: string, atMs: number): TimedEvent => ({
    atMs,
    kind: 'role',
    node,
    role: 'leader',
    term: 5,
    leader: node,
  })

  it('every write beyond the end of the remaining log is lost, even if nothing reads it', () => {
    const cuts = logCuts([forced('d', 100, 5), forced('e', 102, 4), leads('d', 110), leads('e', 490)])
    expect(cuts).toEqual([{ atMs: 100, lastIndex: 5 }])
    const operations = [
      put(0, 1, 'kept', { index: 5 }),
      put(2, 3, 'gone', { index: 6, key: 'other' }),
      put(200, 210, 'new', { index: 8 }),
    ]
    expect(lostOf(operations, cuts)).toEqual(['gone'])
  })

  it('writes that reuse the lost indices are not lost', () => {
    const cut = [{ atMs: 100, lastIndex: 5 }]
    const before = [
      put(0, 1, 'a', { index: 5 }),
      put(2, 3, 'b', { index: 6, prior: 'a' }),
      get(3, 4, 'b', { index: 5 }),
      put(5, 6, 'c', { index: 9, prior: 'b' }),
      get(7, 8, 'c', { index: 9 }),
    ]
    const after = [
      put(200, 201, 'd', { index: 8, prior: 'a' }),
      get(202, 203, 'd', { index: 8 }),
      put(204, 205, 'e', { index: 9, prior: 'd' }),
    ]
    expect(lostOf([...before, ...after], cut)).toEqual(['b', 'c'])
  })

  it('the log is not cut until one of those voters leads', () =>
    expect(logCuts([leads('d', 1), forced('d', 2, 5)])).toEqual([]))
})

describe('not lost', () => {
  it('a write that was overwritten in the order of the log', () =>
    expect(lost(A, put(2, 3, 'b', { index: 6, prior: 'a' }), get(4, 5, 'b', { index: 6 }))).toEqual([]))
  it('a write that was deleted', () =>
    expect(lost(A, del(2, 3, { index: 6, prior: 'a' }), get(4, 5, null, { index: 6 }))).toEqual([]))
  it('a write that an unknown write may have overwritten', () => {
    expect(lost(A, unknown(put(1, 2, 'u')), put(4, 5, 'b', { index: 9, prior: 'u' }))).toEqual([])
    expect(lost(A, unknown(del(1, 2)), get(4, 5, null, { index: 9 }))).toEqual([])
    expect(lost(A, unknown(append(1, 2, 'u')), get(4, 5, 'au', { index: 9 }))).toEqual([])
    expect(lost(A, unknown(cas(1, 2, 'a', 'u', true)), get(4, 5, 'u', { index: 9 }))).toEqual([])
  })
  it('a write that a failed write may have overwritten, which is another kind of violation', () =>
    expect(lost(A, failed(put(1, 2, 'u')), get(4, 5, 'u', { index: 9 }))).toEqual([]))
  it('a write that a stale read didn’t return', () => expect(lost(A, get(2, 3, null, { index: 4 }))).toEqual([]))
  it('a write that a read with a lower index already shows as overwritten', () =>
    expect(lost(A, put(2, 3, 'b', { index: 9, prior: 'a' }), get(4, 5, 'b', { index: 6 }))).toEqual([]))
  it('a write without an index, or followed by answers without a previous value', () =>
    expect(lost(put(0, 1, 'a'), get(2, 3, null), put(4, 5, 'b', { index: 9 }))).toEqual([]))
  it('an append whose answer lacks the previous value', () =>
    expect(lost(append(0, 1, 'a', { index: 5 }), get(2, 3, 'xa', { index: 6 }))).toEqual([]))
})

it('a correct log never has lost writes, whatever outcomes are unknown', () => {
  const operation = fc.record({
    op: fc.constantFrom('put', 'delete', 'append', 'cas', 'get'),
    key: fc.constantFrom('x', 'y'),
    fate: fc.constantFrom('ok', 'ok', 'ok', 'applied-unknown', 'lost-unknown'),
    hits: fc.boolean(),
  })
  fc.assert(
    fc.property(fc.array(operation, { maxLength: 40 }), (steps) => {
      const store = new Map<string, string>()
      const history: Operation[] = []
      steps.forEach(({ op, key, fate, hits }, i) => {
        const before = store.get(key) ?? null
        const asked = { key, index: i + 1 }
        const prior = op === 'get' ? {} : { prior: before }
        const value = `v${i}.`
        const made: Record<typeof op, Operation> = {
          put: put(i * 10, i * 10 + 5, value, { ...asked, ...prior }),
          delete: del(i * 10, i * 10 + 5, { ...asked, ...prior }),
          append: append(i * 10, i * 10 + 5, value, { ...asked, ...prior }),
          cas: cas(i * 10, i * 10 + 5, hits ? before : 'never', value, hits, { ...asked, ...prior }),
          get: get(i * 10, i * 10 + 5, before, asked),
        }
        history.push(fate === 'ok' ? made[op]! : unknown(made[op]!))
        if (fate === 'lost-unknown') return
        if (op === 'put' || (op === 'cas' && hits)) store.set(key, value)
        if (op === 'append') store.set(key, (before ?? '') + value)
        if (op === 'delete') store.delete(key)
      })
      return lost(...history).length === 0
    }),
    { numRuns: 500 },
  )
})
