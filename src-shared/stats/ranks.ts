/**
 * Compares samples by the ranks of their values, so that outliers and the shape of the distribution hardly matter.
 *
 * `Infinity` stands for a value that was not reached within the time limit: it ranks last, and two of them are equal.
 * The results equal those of R's `wilcox.test` and `p.adjust`.
 */
import { ascending } from './quantiles'
import { firstNumber } from './search'

/** A value with its 95 % confidence interval. An end is infinite if the sample does not limit it. */
export interface Estimate {
  value: number
  low: number
  high: number
}

const ALPHA = 0.05

/**
 * Returns the median with an interval between two order statistics (binomial with p = ½); null with fewer than six
 * values, for which no such interval exists.
 */
export function medianInterval(values: readonly number[]): Pick<Estimate, 'low' | 'high'> | null {
  const n = values.length
  let outside = 0
  let term = 0.5 ** n // P(exactly k of n values are below the true median)
  let rank = 0
  while (outside + term < ALPHA / 2) {
    outside += term
    term *= (n - rank) / (rank + 1)
    rank++
  }
  const sorted = ascending(values)
  return rank === 0 ? null : { low: sorted[rank - 1]!, high: sorted[n - rank]! }
}

/** The difference a − b of two samples. */
export interface SampleDifference extends Estimate {
  /** two-sided Mann–Whitney test that neither sample tends to larger values */
  p: number
  /** probability that a value of `a` is larger than one of `b`, ties counting half (Vargha & Delaney's A) */
  effect: number
}

/**
 * Returns the Hodges–Lehmann estimate of the difference with the interval that belongs to the Mann–Whitney test. Both
 * samples need a value.
 */
export function differenceOf(a: readonly number[], b: readonly number[]): SampleDifference {
  const differences = Float64Array.from(a.flatMap((x) => b.map((y) => minus(x, y)))).sort()
  const pairs = differences.length
  const tails = lowerTails(a.length, b.length)
  const rank = tails.findIndex((tail) => tail >= ALPHA / 2) // 0 = even the whole range would not cover 95 %
  const half = pairs >> 1
  const value = pairs % 2 === 1 ? differences[half]! : midpoint(differences[half - 1]!, differences[half]!)
  const u = countAbove(a, b, 0)
  const p = Math.min(1, 2 * Math.min(atMost(u, a, b, 0), atMost(pairs - u, b, a, 0)))
  const [low, high] = rank === 0 ? [-Infinity, Infinity] : [differences[rank - 1]!, differences[pairs - rank]!]
  return { value, low, high, p, effect: u / pairs }
}

/**
 * Tests whether two samples differ by less than `margin`: two one-sided Mann–Whitney tests, of which the weaker one
 * counts (Schuirmann 1987).
 */
export const equivalenceP = (a: readonly number[], b: readonly number[], margin: number): number =>
  Math.max(notAboveP(a, b, margin), notAboveP(b, a, margin))

/** Tests whether `a` exceeds `b` by less than `margin`, with a one-sided Mann–Whitney test. */
export const notAboveP = (a: readonly number[], b: readonly number[], margin: number): number =>
  atMost(countAbove(a, b, margin), a, b, margin)

/**
 * Returns the smallest size of two samples with which the test can find a difference at all: when all values of one
 * exceed all of the other.
 *
 * @param tests number of tests for which the p-values are adjusted
 */
export function fewestValues(tests = 1): number {
  let size = 1
  for (let orders = 2; 2 / orders >= ALPHA / tests; size++) orders *= (2 * (2 * size + 1)) / (size + 1) // orders = C(2 size, size)
  return size
}

const POWER = 0.8

/**
 * Returns how many values per sample would probably (80 %) detect a difference of `margin` between samples that spread
 * like these (Noether 1987); null if their spread gives no answer.
 *
 * @param tests number of tests for which the p-values are adjusted
 */
export function valuesNeeded(a: readonly number[], b: readonly number[], margin: number, tests = 1): number | null {
  const [x, y] = [centered(a), centered(b)]
  const pairs = x.length * y.length
  const share = (pairs - countAbove(x, y, margin) + countAbove(x, y, -margin)) / (2 * pairs)
  const needed = Math.ceil(
    (normalQuantile(1 - ALPHA / 2 / tests) + normalQuantile(POWER)) ** 2 / (6 * (share - 0.5) ** 2),
  )
  return Number.isFinite(needed) ? needed : null
}

/** Adjusts p-values for the number of tests (Holm 1979), in the order given. */
export function holm(ps: readonly number[]): number[] {
  const order = ps.map((_, i) => i).toSorted((i, j) => ps[i]! - ps[j]!)
  const adjusted = Array.from(ps, () => 1)
  let least = 0
  order.forEach((i, rank) => {
    least = Math.max(least, Math.min(1, (ps.length - rank) * ps[i]!))
    adjusted[i] = least
  })
  return adjusted
}

/** Returns the two-sided p if all values of one sample exceed all of the other: 2 / C(m + n, m). */
export function leastP(m: number, n: number): number {
  let p = 2
  for (let i = 1; i <= m; i++) p *= i / (n + i)
  return Math.min(1, p)
}

/** Returns the rank of each item, from 1. Equal ones share the mean of their ranks. */
export function meanRanks<T>(items: readonly T[], order: (a: T, b: T) => number): number[] {
  const sorted = [...items.keys()].toSorted((i, j) => order(items[i]!, items[j]!))
  const ranks = items.map(() => 0)
  for (let first = 0, next = 1; first < sorted.length; first = next++) {
    while (next < sorted.length && order(items[sorted[first]!]!, items[sorted[next]!]!) === 0) next++
    for (let i = first; i < next; i++) ranks[sorted[i]!] = (first + next + 1) / 2
  }
  return ranks
}

/** These two also accept infinite values. */
export const minus = (x: number, y: number): number => (x === y ? 0 : x - y)
export const midpoint = (x: number, y: number): number => (x === -y ? 0 : (x + y) / 2)

function centered(values: readonly number[]): number[] {
  const sorted = ascending(values)
  const middle = midpoint(sorted[(sorted.length - 1) >> 1]!, sorted[sorted.length >> 1]!)
  return values.map((value) => minus(value, middle))
}

/**
 * Returns U: the number of pairs in which a value of `a` exceeds one of `b` by more than `shift`. Equal pairs count
 * half.
 */
function countAbove(a: readonly number[], b: readonly number[], shift: number): number {
  let u = 0
  for (const x of a) for (const y of b) u += Math.sign(minus(x - shift, y)) / 2 + 0.5
  return u
}

/**
 * Returns P(U ≤ u) if both samples come from one distribution after `a` was moved by `shift`: exact without ties,
 * otherwise the normal approximation with corrections for ties and continuity.
 */
function atMost(u: number, a: readonly number[], b: readonly number[], shift: number): number {
  const [m, n] = [a.length, b.length]
  const ties = tieSum([...a.map((x) => x - shift), ...b])
  if (ties === 0) {
    const tails = lowerTails(m, n)
    return u < tails.length ? tails[u]! : 1 - (tails[m * n - u - 1] ?? 0)
  }
  const total = m + n
  const deviation = Math.sqrt(((m * n) / 12) * (total + 1 - ties / (total * (total - 1))))
  return deviation === 0 ? 1 : normalBelow((u - (m * n) / 2 + 0.5) / deviation)
}

/** Returns Σ (t³ − t) over groups of t equal values. */
function tieSum(values: readonly number[]): number {
  const sorted = ascending(values)
  let sum = 0
  for (let first = 0, next = 1; first < sorted.length; first = next++) {
    while (next < sorted.length && sorted[next] === sorted[first]) next++
    sum += (next - first) ** 3 - (next - first)
  }
  return sum
}

/** The number of orders is a number of JavaScript up to this size of both samples together. */
export const VALUES_MAX = 1_000
const known = new Map<string, Float64Array>()

/** Returns P(U ≤ u) for u = 0 … ⌊mn/2⌋, from the number of orders for each u (the Gaussian binomial coefficients). */
function lowerTails(m: number, n: number): Float64Array {
  const key = `${Math.min(m, n)},${Math.max(m, n)}`
  const found = known.get(key)
  if (found) return found
  if (m + n > VALUES_MAX) throw new RangeError(`${m} and ${n} values: at most ${VALUES_MAX} can be compared`)
  const half = Math.floor((m * n) / 2)
  const orders = new Float64Array(half + 1)
  orders[0] = 1
  let total = 1
  for (let i = 1; i <= m; i++) {
    for (let u = half; u >= n + i; u--) orders[u]! -= orders[u - n - i]!
    for (let u = i; u <= half; u++) orders[u]! += orders[u - i]!
    total *= (n + i) / i
  }
  let below = 0
  const tails = orders.map((count) => (below += count / total))
  known.set(key, tails)
  return tails
}

/** The inverse of `normalBelow`. */
export const normalQuantile = (p: number): number => firstNumber(-10, 10, (z) => normalBelow(z) >= p)

/** Returns the standard normal distribution function (Marsaglia 2004; beyond 4, the continued fraction of Laplace). */
export function normalBelow(z: number): number {
  const density = Math.exp(-0.5 * z * z) / Math.sqrt(2 * Math.PI)
  if (Math.abs(z) > 4) {
    let fraction = Math.abs(z)
    for (let i = 60; i >= 1; i--) fraction = Math.abs(z) + i / fraction
    return z < 0 ? density / fraction : 1 - density / fraction
  }
  let [sum, before, term] = [z, 0, z]
  for (let i = 3; sum !== before; i += 2) {
    term *= (z * z) / i
    before = sum
    sum += term
  }
  return 0.5 + sum * density
}
