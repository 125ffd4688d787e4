/**
 * Compares two samples whose runs share seeds. A seed can move a figure more than a setting does, and the difference
 * between two runs with the same seed cancels that. Where the seed hardly matters, a test of all values against each
 * other needs fewer runs. So both tests are made, and they share the error rate (weighted Bonferroni).
 *
 * The results equal those of SciPy's `wilcoxon` over all changes of sign, and of its `ttest_1samp`.
 */
import { meanOf } from './quantiles'
import {
  differenceOf,
  type Estimate,
  leastP,
  meanRanks,
  midpoint,
  minus,
  notAboveP,
  type SampleDifference,
} from './ranks'

export interface Samples {
  a: readonly number[]
  b: readonly number[]
  /** a − b for each seed that both have; infinite if only one of the two was reached */
  differences: readonly number[]
}

export interface PairedDifference extends SampleDifference {
  /** two-sided, for both tests together */
  p: number
  /** whether the pairs gave the stronger evidence; the estimate and `effect` are then theirs */
  isByPairs: boolean
}

/** Fewer differences say too little about their spread. */
export const PAIRS_MIN = 4
const ALPHA = 0.05
/**
 * The larger share of the error rate. It lets the signed-rank test accept six pairs (p = 0.031), and the Mann–Whitney
 * test four runs each (p = 0.029).
 */
const MAJOR = 0.65

/** @param a the value for each seed */
export const samplesOf = (a: ReadonlyMap<number, number>, b: ReadonlyMap<number, number>): Samples => ({
  a: [...a.values()],
  b: [...b.values()],
  differences: [...a].flatMap(([seed, value]) => (b.has(seed) ? minus(value, b.get(seed)!) : [])),
})

/**
 * Estimates and tests the difference a − b. Both samples need a value.
 *
 * @param tests number of tests for which the caller adjusts the p-values
 */
export function pairedDifferenceOf({ a, b, differences }: Samples, tests = 1): PairedDifference {
  const all = differenceOf(a, b)
  // With ties that test is an approximation, which can fall below what so few runs can prove.
  const pOfAll = Math.max(all.p, leastP(a.length, b.length))
  if (differences.length < PAIRS_MIN) return { ...all, p: pOfAll, isByPairs: false }
  const { share, belowP, estimate } = testFor(differences, tests)
  const ofPairs = Math.min(1, 2 * belowP(differences), 2 * belowP(differences.map((one) => -one))) / share
  const ofAll = pOfAll / (1 - share)
  const p = Math.min(1, ofPairs, ofAll)
  if (ofAll <= ofPairs) return { ...all, p, isByPairs: false }
  const effect = differences.reduce((sum, one) => sum + Math.sign(one) / 2 + 0.5, 0) / differences.length
  return { ...estimate(differences), p, effect, isByPairs: true }
}

/** Tests whether `a` exceeds `b` by less than `margin`, one-sided. */
export function pairedNotAboveP({ a, b, differences }: Samples, margin: number): number {
  const pOfAll = notAboveP(a, b, margin)
  if (differences.length < PAIRS_MIN) return pOfAll
  const beyond = differences.map((one) => one - margin)
  const { share, belowP } = testFor(beyond, 1)
  return Math.min(1, belowP(beyond) / share, pOfAll / (1 - share))
}

/** Tests whether the samples differ by less than `margin`: the weaker of two one-sided tests (Schuirmann 1987). */
export const pairedEquivalenceP = ({ a, b, differences }: Samples, margin: number): number =>
  Math.max(
    pairedNotAboveP({ a, b, differences }, margin),
    pairedNotAboveP({ a: b, b: a, differences: differences.map((one) => -one) }, margin),
  )

export interface PairTest {
  /** of the error rate */
  share: number
  /** tests whether the differences tend to be negative, one-sided */
  belowP(differences: readonly number[]): number
  estimate(differences: readonly number[]): Estimate
}

/** Chooses the test that assumes no distribution, unless too few pairs differ for it to prove anything. */
function testFor(differences: readonly number[], tests: number): PairTest {
  const least = 2 * 0.5 ** differences.filter((one) => one !== 0).length
  return least * tests < ALPHA * signedRanks.share ? signedRanks : student
}

/** Wilcoxon's signed-rank test, exact also with ties, and the Hodges–Lehmann estimate. Equal pairs are not ranked. */
export const signedRanks: PairTest = {
  share: MAJOR,
  belowP(differences) {
    const unequal = differences.filter((one) => one !== 0)
    const doubled = meanRanks(unequal.map(Math.abs), minus).map((rank) => 2 * rank) // whole numbers
    return lowerTails(doubled)[doubled.reduce((sum, rank, i) => (unequal[i]! > 0 ? sum + rank : sum), 0)]!
  },
  estimate(differences) {
    const means = Float64Array.from(differences.flatMap((x, i) => differences.slice(i).map((y) => midpoint(x, y))))
    const rank = lowerTails(differences.map((_, i) => i + 1)).findIndex((tail) => tail >= ALPHA / 2)
    means.sort()
    const value = midpoint(means[(means.length - 1) >> 1]!, means[means.length >> 1]!)
    return { value, low: means[rank - 1] ?? -Infinity, high: means[means.length - rank] ?? Infinity }
  },
}

/** The paired t-test. It gets the smaller share because it assumes normal differences, and it can't use infinite ones. */
export const student: PairTest = {
  share: 1 - MAJOR,
  belowP(differences) {
    const { mean, n } = meanOf(differences)!
    const error = Math.sqrt(differences.reduce((sum, one) => sum + (one - mean) ** 2, 0) / (n - 1) / n)
    const t = mean / error
    // Equal differences would give 0. But if runs have only two outcomes, chance gives one pair in four that difference.
    return Number.isNaN(t) ? 1 : Math.max(studentBelow(t, n - 1), 0.25 ** n)
  },
  estimate(differences) {
    const { mean, halfWidth } = meanOf(differences)!
    return { value: mean, low: mean - halfWidth!, high: mean + halfWidth! }
  },
}

/** Returns P(sum ≤ s) for each s, if each rank is in the sum with probability ½. */
function lowerTails(ranks: readonly number[]): Float64Array {
  const chances = new Float64Array(ranks.reduce((sum, rank) => sum + rank, 0) + 1)
  chances[0] = 1
  for (const rank of ranks)
    for (let sum = chances.length - 1; sum >= 0; sum--)
      chances[sum] = (chances[sum]! + (sum >= rank ? chances[sum - rank]! : 0)) / 2
  let below = 0
  return chances.map((chance) => (below += chance))
}

/** Returns the distribution function of Student's t (Abramowitz & Stegun 26.7.3 and 26.7.4). */
function studentBelow(t: number, degrees: number): number {
  const angle = Math.atan(t / Math.sqrt(degrees))
  const isOdd = degrees % 2 === 1
  let [sum, term] = [0, Math.sin(angle) * (isOdd ? Math.cos(angle) : 1)]
  for (let i = isOdd ? 3 : 2; i <= degrees; i += 2) {
    sum += term
    term *= (Math.cos(angle) ** 2 * (i - 1)) / i
  }
  return 0.5 + (isOdd ? (angle + sum) / Math.PI : sum / 2)
}
