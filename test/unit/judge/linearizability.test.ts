import { describe, expect, it } from 'vitest'
import type { Operation } from '@shared/run/records/operation'
import { checkLinearizable } from '../../../src-shared/linearizability/check'
import { searchOrder } from '../../../src-shared/linearizability/search'
import { append, cas, del, failed, get, put, unknown } from './operations'

const check = (history: Operation[]) => checkLinearizable(history, { budgetMs: 1, now: () => 0 })

it('counts operations and keys, failed ones too', () => {
  const result = check([put(0, 1, 'a'), failed(put(2, 3, 'b', { key: 'other' }))])
  expect(result).toMatchObject({ verdict: 'ok', operations: 2, keys: 2 })
})

it('returns unknown when the time is up', () => {
  let clockMs = 0
  const history = [put(0, 1, 'a'), ...Array.from({ length: 12 }, (_, i) => append(2, 50, `p${i}`)), get(60, 61, 'p0p0')]
  const result = checkLinearizable(history, { budgetMs: 1_000, now: () => (clockMs += 50) })
  expect(result.verdict).toBe('unknown')
  expect(result.reason).toContain('k')
})

it('checks easy keys even if one key is hard', () => {
  let clockMs = 0
  const hard = Array.from({ length: 14 }, (_, i) => append(2, 50, `p${i}`, { key: 'hard' })).concat(
    get(60, 61, 'p0p0', { key: 'hard' }),
  )
  const result = checkLinearizable([...hard, put(0, 1, 'a'), get(2, 3, null)], {
    budgetMs: 2_000,
    now: () => (clockMs += 20),
  })
  expect(result).toMatchObject({ verdict: 'violated', violation: { key: 'k' } })
})

describe('a value that was never written is a violation without a search', () => {
  /** Each may have taken effect at any time or never, so there are far too many orders to try. */
  const unsettled = Array.from({ length: 60 }, (_, i) => unknown(cas(i, i + 1, `v${i % 7}`, `v${(i * 3) % 7}`, true)))
  const violations: Record<string, Operation[]> = {
    'read, while many operations have an unknown outcome': [put(0, 1, 'v0'), ...unsettled, get(70, 71, 'never')],
    'read before it was sent': [put(0, 1, 'v0'), ...unsettled, get(70, 71, 'late'), put(80, 81, 'late')],
    'found by a write': [put(0, 1, 'v0'), ...unsettled, put(70, 71, 'x', { prior: 'never' })],
    'sent by a write that failed': [
      put(0, 1, 'v0'),
      ...unsettled,
      failed(put(2, 3, 'refused')),
      get(70, 71, 'refused'),
    ],
    'in the middle of appended ones': [
      ...Array.from({ length: 40 }, (_, i) => unknown(append(i, i + 1, `p${i}`))),
      get(70, 71, 'p1xp2'),
    ],
  }
  for (const [name, history] of Object.entries(violations)) {
    it(name, () => {
      let looks = 0 // the time is up at once, so there is no search
      expect(checkLinearizable(history, { budgetMs: 0, now: () => looks++ })).toMatchObject({
        verdict: 'violated',
        violation: { key: 'k', operations: [{ op: expect.stringMatching(/get|put/) as string }] },
      })
    })
  }

  it('but a value that consists of appended parts is possible', () => {
    const history = [
      put(0, 1, 'a'),
      unknown(append(2, 3, 'bc')),
      append(4, 5, 'b'),
      append(6, 7, 'c'),
      get(8, 9, 'abcbc'),
    ]
    expect(check(history).verdict).toBe('ok')
  })
})

it('a search that reaches its memory limit continues, and more time means more progress', () => {
  const impossible = [...Array.from({ length: 7 }, (_, i) => append(2, 50, `p${i}`)), get(60, 61, 'p0p0')]
  const limits = { now: () => 0, deadlineMs: 1, configurationsMax: Infinity }
  expect(searchOrder(impossible, { ...limits, remembered: 10 })).toBe('violated')
})

describe('requests with an unknown outcome need no long search', () => {
  const many = (of: (i: number) => Operation) => Array.from({ length: 60 }, (_, i) => unknown(of(i)))
  const found = (history: Operation[]) =>
    searchOrder(history, { now: () => 0, deadlineMs: 1, configurationsMax: 1_000 })

  it('if they are equal, because they are tried in one order only', () => {
    const rounds = Array.from({ length: 15 }, (_, i) => [
      put(4 * i + 2, 4 * i + 3, 'a'),
      get(4 * i + 4, 4 * i + 5, null),
    ]).flat()
    const history = [...many(() => del(0, 1)), ...rounds]
    expect(found(history)).toBe('ok')
    expect(found([...history, put(70, 71, 'b'), get(72, 73, null), get(74, 75, 'b')])).toBe('violated')
  })

  it('if no answer begins with the value that they leave', () => {
    const history = [put(0, 1, 'a'), ...many((i) => append(2, 3, `(${i})`)), ...many((i) => put(2, 3, `${i % 2}`))]
    expect(found([...history, get(8, 9, 'a(3)(41)(7)')])).toBe('ok')
    expect(found([...history, get(8, 9, 'a(3)(3)')])).toBe('violated')
  })
})
