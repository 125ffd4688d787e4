/** The rank statistics agree with R and SciPy. `ranks.json` has their results for the same values. */
import { describe, expect, it } from 'vitest'
import {
  differenceOf,
  equivalenceP,
  fewestValues,
  holm,
  medianInterval,
  normalBelow,
  valuesNeeded,
} from '@shared/stats/ranks'
import reference from './ranks.json'

const numbers = (values: readonly (number | string)[]): number[] => values.map(Number)

describe('two samples', () => {
  it.each(reference.pairs)(
    'of $a.length and $b.length values differ as R says (p = $p)',
    ({ a, b, margin, equivalence, ...wanted }) => {
      const found = differenceOf(a, b)
      for (const key of ['p', 'value', 'low', 'high', 'effect'] as const)
        expect(found[key], key).toBeCloseTo(wanted[key], 9)
      expect(found.p / wanted.p).toBeCloseTo(1, 6)
      expect(equivalenceP(a, b, margin)).toBeCloseTo(equivalence, 9)
    },
  )

  it('rank trials without a result last, and count two of them as equal', () => {
    const [a, b] = [numbers(reference.censored.a), numbers(reference.censored.b)]
    const { p, value, low, high } = differenceOf(a, b)
    expect(p).toBeCloseTo(reference.censored.p, 9)
    expect([value, low, high].every(Number.isFinite)).toBe(true)
    expect(differenceOf([1, 2, 3, Infinity, Infinity, Infinity], [1, 2, 3, 4, 5, 6]).high).toBe(Infinity)
  })

  it('have no interval if there are too few values for 95 %', () => {
    expect(differenceOf([1, 2, 3], [4, 5, 6])).toMatchObject({ value: -3, low: -Infinity, high: Infinity })
  })

  it('that are identical neither differ nor need more values', () => {
    const { a } = reference.pairs[0]!
    expect(differenceOf(a, a)).toMatchObject({ p: 1, value: 0, effect: 0.5 })
  })
})

it('the fewest values are those with which the test can find the clearest difference', () => {
  for (const tests of [1, 3, 45]) {
    const p = (size: number): number =>
      tests *
      differenceOf(
        Array.from({ length: size }, (_, i) => i),
        Array.from({ length: size }, (_, i) => 100 + i),
      ).p
    const size = fewestValues(tests)
    expect([p(size - 1) < 0.05, p(size) < 0.05]).toEqual([false, true])
  }
})

it('a median has the interval of the sign test', () => {
  for (const { values, interval } of reference.medians) {
    const found = medianInterval(values)
    expect(found && [found.low, found.high]).toEqual(interval)
  }
})

it('Holm adjusts p-values as p.adjust does', () => {
  holm(reference.holm.ps).forEach((p, i) => expect(p).toBeCloseTo(reference.holm.adjusted[i]!, 12))
})

it('the normal distribution is exact in its tails', () => {
  for (const [z, p] of reference.normal) expect(normalBelow(z!) / p!).toBeCloseTo(1, 12)
})

it('the recommended number of values finds the difference in about 80 % of comparisons', () => {
  // Uniform samples on [0, 100) that differ by 20: P(X + 20 > Y) = 1 − 0.8²/2 = 0.68, so Noether's formula gives
  // 7.849/(6 · 0.18²) = 40.4
  const even = Array.from({ length: 400 }, (_, i) => i / 4)
  expect(valuesNeeded(even, even, 20)).toBe(41)
  expect(valuesNeeded(even, even, 20, 45)).toBeGreaterThan(80) // 45 pairs of ten configurations
  expect(valuesNeeded(even, even, 0)).toBeNull()
})
