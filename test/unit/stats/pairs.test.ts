/**
 * Reference values are from SciPy 1.17: `wilcoxon(d, alternative, method=PermutationMethod(n_resamples=inf))` and
 * `ttest_1samp(d, 0, alternative='less')`. 1e9 stood for an infinite difference.
 */
import { expect, it } from 'vitest'
import { pairedDifferenceOf, pairedEquivalenceP, samplesOf, signedRanks, student } from '@shared/stats/pairs'

const bySeed = (values: readonly (number | null)[]): Map<number, number> =>
  new Map(values.flatMap((value, seed) => (value === null ? [] : [[seed, value]])))
const samples = (a: readonly (number | null)[], b: readonly (number | null)[]) => samplesOf(bySeed(a), bySeed(b))

it.each([
  ['of one sign', [2.9, 4.7, 3.1, 3.8, 4.2, 3.3], 1, 0.015625],
  ['with ties and a zero', [1, -2, 3, 3, -3, 5, 8, 0, 8, 13], 0.98046875, 0.02734375],
  ['that are infinite', [1, 2, -3, 4, 5, 6, Infinity, Infinity, -Infinity], 0.919921875, 0.1015625],
  ['of both signs', [0.952, -0.147, 1.022, 0.43, 0.62, 0.59, 0.49, -0.08, 0.01], 0.986328125, 0.01953125],
])('the signed-rank test is exact for differences %s', (_, differences, below, above) => {
  expect(signedRanks.belowP(differences)).toBeCloseTo(below, 12)
  expect(signedRanks.belowP(differences.map((one) => -one))).toBeCloseTo(above, 12)
})

it('the interval of six differences is their range, and that of nine leaves out five means on each side', () => {
  expect(signedRanks.estimate([1, 2, 3, 4, 5, 9])).toEqual({ value: 3.5, low: 1, high: 9 })
  expect(signedRanks.estimate([1, 2, 4, 8, 16, 32, 64, 128, 256])).toMatchObject({ low: 4, high: 132 })
})

it.each([
  [[-2.9, -4.7, -3.1, -1.8], 0.006807509971045162, -5.02727, -1.22273],
  [[-1, -2, 0.5, -4, -3], 0.03588569536882651, -4.06847, 0.26847],
  [[0, -3, -4, -5, -3, -2], 0.005013636806005063, -4.64088, -1.02578],
  [[1, -2, 3, 3, -3, 5, 8], 0.9044412552938007, -1.41624, 5.70195],
])('the t-test of %j', (differences, p, low, high) => {
  expect(student.belowP(differences)).toBeCloseTo(p, 12)
  expect(student.estimate(differences)).toMatchObject({ low: expect.closeTo(low, 2), high: expect.closeTo(high, 2) })
})

const HARD = [70, 95, 80, 60, 90, 75]
const ahead = (by: readonly number[]): number[] => by.map((one, i) => HARD[i]! + one)

it('finds a small difference in every pair, however much the seeds differ', () => {
  const found = pairedDifferenceOf(samples(ahead([2.9, 4.7, 3.1, 3.8, 4.2, 3.3]), HARD))
  expect(found).toMatchObject({ isByPairs: true, effect: 1, low: expect.closeTo(2.9), high: expect.closeTo(4.7) })
  expect(found.p).toBeLessThan(0.05)
})

it('pairs by seed, not by position, and needs four pairs', () => {
  const better = ahead([3, 4, 3.1, 3.8, 4.2, 3.3])
  const lacking = (values: number[], ...seeds: number[]) => values.map((one, i) => (seeds.includes(i) ? null : one))
  expect(pairedDifferenceOf(samples(lacking(better, 1), lacking(HARD, 3))).p).toBeLessThan(0.05)
  expect(pairedDifferenceOf(samples(lacking(better, 1, 2), lacking(HARD, 3))).p).toBeGreaterThan(0.5)
})

it('takes values that were not reached as the largest, and two of them as equal', () => {
  const never = HARD.map(() => Infinity)
  expect(pairedDifferenceOf(samples(never, never))).toMatchObject({ p: 1, value: 0 })
  expect(pairedDifferenceOf(samples(ahead([1, 2, Infinity, 1, Infinity, 3]), HARD)).p).toBeLessThan(0.05)
  expect(pairedDifferenceOf(samples(ahead([1, 2, Infinity, 1]), HARD.slice(0, 4))).p).toBeGreaterThan(0.05)
})

it('shows that runs are equivalent if each pair is close', () => {
  expect(pairedEquivalenceP(samples(ahead([0, 0.2, -0.1, 0, 0.3, 0]), HARD), 1)).toBeLessThan(0.05)
  expect(pairedEquivalenceP(samples(ahead([0, 2, -3, 0, 3, 0]), HARD), 1)).toBeGreaterThan(0.05)
})
