import fc from 'fast-check'
import { expect, it } from 'vitest'
import type { Operation } from '@shared/run/records/operation'
import { checkLinearizable } from '../../../src-shared/linearizability/check'
import { WEAKENINGS } from '../../../src-shared/linearizability/shrink'
import { KNOWN_HISTORIES } from '../../histories/all'
import { findOrder, isLinearizable } from './brute-force'
import { append, cas, get, put, unknown } from './operations'
import { tinyHistory } from './tiny-history'

const violationOf = (history: Operation[]) => checkLinearizable(history, { budgetMs: 1, now: () => 0 }).violation

it('returns the key, its shortest illegal prefix, and the operations that prove the violation', () => {
  const good = [put(0, 1, 'a'), get(1, 2, 'a'), put(2, 3, 'b')]
  const stale = get(4, 5, 'a')
  const after = Array.from({ length: 50 }, (_, i) => get(10 + i, 10.5 + i, 'b'))
  expect(violationOf([...good, stale, ...after])).toEqual({
    key: 'k',
    operations: [good[0], good[2], stale],
    longest_order: [0, 1],
    prefix: { operations: 4, until_ns: stale.end_ns },
  })
})

it('shows an operation that had not returned at the end of the prefix without its answer', () => {
  const [first, open, fresh, stale] = [put(0, 1, 'a'), put(2, 100, 'b'), get(3, 4, 'b'), get(5, 6, 'a')]
  expect(violationOf([first, open, fresh, stale])?.operations).toEqual([first, unknown(open), fresh, stale])
})

it('leaves out writes that no answer shows, and their previous values', () => {
  const history = [
    put(0, 1, 'a'),
    put(2, 3, 'b', { prior: 'a' }),
    put(4, 5, 'c', { prior: 'b' }),
    put(6, 7, 'd', { prior: 'c' }),
    get(8, 9, 'a'),
  ]
  const violation = violationOf(history)!
  expect(violation.prefix.operations).toBe(5)
  expect(violation.operations).toHaveLength(3)
  expect(violation.operations).toEqual([put(0, 1, 'a'), expect.objectContaining({ op: 'put' }), get(8, 9, 'a')])
})

it('keeps a previous value if it proves the violation', () => {
  const lostUpdate = [put(0, 1, 'a'), put(2, 3, 'b'), put(4, 5, 'c', { prior: 'a' })]
  expect(violationOf([...lostUpdate, get(6, 7, 'c')])?.operations).toEqual(lostUpdate)
})

it('reduces a long history to a few operations', () => {
  for (const { claim, history, verdict } of KNOWN_HISTORIES) {
    if (verdict === 'ok' || history.length < 100) continue
    expect([claim, violationOf(history)!.operations.length]).toEqual([claim, 3])
  }
})

it('is a violation by definition, but not with one read less', () => {
  for (const { claim, history, verdict } of KNOWN_HISTORIES) {
    if (verdict === 'ok' || history.length > 8) continue
    const { operations, longest_order } = violationOf(history)!
    expect([claim, isLinearizable(operations)]).toEqual([claim, false])
    for (const read of operations.filter(({ op }) => op === 'get')) {
      expect([claim, isLinearizable(operations.filter((operation) => operation !== read))]).toEqual([claim, true])
    }
    // what the longest order explains is explained, also by the definition
    const explained = operations.filter(
      (operation, position) => operation.outcome === 'unknown' || longest_order.includes(position),
    )
    expect([claim, new Set(longest_order).size]).toEqual([claim, longest_order.length])
    expect(longest_order.length).toBeLessThan(operations.length)
    expect([claim, findOrder(explained) !== null]).toEqual([claim, true])
  }
})

it('returns the longest legal order, not the last one tried', () => {
  const [first, second] = [put(0, 10, 'a'), put(0, 10, 'b')]
  const reads = [get(1, 2, 'a'), get(3, 4, 'b'), get(11, 12, 'a')]
  expect(violationOf([first, second, ...reads])).toMatchObject({ longest_order: [0, 2, 1, 3] })
})

it('can’t be reduced any further', () => {
  let violated = 0
  fc.assert(
    fc.property(tinyHistory(6), (history) => {
      const violation = violationOf(history)
      if (violation === undefined) return
      violated++
      for (const { candidates, apply } of WEAKENINGS) {
        for (const one of candidates(violation.operations)) {
          const weaker = apply(violation.operations, new Set([one]))
          expect(weaker === null || isLinearizable(weaker)).toBe(true)
        }
      }
    }),
    { numRuns: 2_000 },
  )
  expect(violated).toBeGreaterThan(300)
})

it('never turns a legal history into a violation', () => {
  const taken = WEAKENINGS.map(() => 0)
  fc.assert(
    fc.property(tinyHistory(6), fc.integer({ min: 1, max: 63 }), (history, mask) => {
      fc.pre(isLinearizable(history))
      for (const [which, { candidates, apply }] of WEAKENINGS.entries()) {
        const chosen = candidates(history).filter((_, bit) => (mask >> bit) % 2 === 1)
        if (chosen.length === 0) continue
        const weaker = apply(history, new Set(chosen))
        if (weaker === null) continue
        taken[which]!++
        if (!isLinearizable(weaker)) return false
      }
      return true
    }),
    { numRuns: 4_000 },
  )
  expect(Math.min(...taken)).toBeGreaterThan(200)
})

it('keeps writes that may have caused a cas without a previous value not to swap', () => {
  const history = [
    put(0, 1, 'a'),
    unknown(put(2, 3, 'u')),
    cas(4, 5, 'a', 'b', false),
    append(6, 7, 'c', { prior: 'zz' }),
  ]
  const [, , withoutUnseenWrites] = WEAKENINGS
  expect(withoutUnseenWrites!.apply(history, new Set([history[1]!]))).toBeNull()
})
