/**
 * Quantiles, medians and means with their confidence intervals.
 *
 * Quantiles are exact, by nearest rank (Hyndman & Fan's definition 1): the smallest value that is not exceeded by at
 * least a share q of all values. HdrHistogram uses the same definition, so its figures differ only by the width of a
 * bucket.
 */

/** Returns null for an infinite value, which was not reached: JSON has no infinity. */
export const finite = (value: number | null): number | null =>
  value === null || !Number.isFinite(value) ? null : value

/** @returns a copy in ascending order */
export function ascending(values: Iterable<number>): Float64Array {
  return Float64Array.from(values).sort()
}

/**
 * @param sorted ascending
 * @param q 0…1
 * @returns null when there is no value
 */
export function quantile(sorted: ArrayLike<number>, q: number): number | null {
  if (sorted.length === 0) return null
  // 0.99 × 100 is 99.00000000000001 in binary: without the correction the rank would be one too high
  const rank = Math.ceil(q * sorted.length - 1e-9)
  return sorted[Math.min(Math.max(rank, 1), sorted.length) - 1]!
}

/** The distribution of a few readings. */
export interface Deciles {
  /** number of readings */
  n: number
  p10: number
  p50: number
  p90: number
  max: number
}

/** Returns values rounded to a thousandth, or null if there are none. */
export function decilesOf(values: readonly number[]): Deciles | null {
  if (values.length === 0) return null
  const sorted = ascending(values)
  const at = (q: number): number => toThousandth(quantile(sorted, q)!)
  return { n: sorted.length, p10: at(0.1), p50: at(0.5), p90: at(0.9), max: at(1) }
}

/** Returns null when all values are null. */
export function largest(values: readonly (number | null)[]): number | null {
  const known = values.filter((value) => value !== null)
  return known.length === 0 ? null : Math.max(...known)
}

export const toThousandth = (value: number): number => Math.round(value * 1e3) / 1e3

/**
 * A median with its 95 % confidence interval between two order statistics (binomial with p = ½, normal approximation).
 * A few outliers on a busy machine hardly change it.
 */
export interface Median {
  median: number
  /** half the width of the interval; null with fewer than six values */
  halfWidth: number | null
  n: number
}

/** Two-sided 95 % quantile of the normal distribution. */
export const Z95 = 1.96
/** With six values, the range from the smallest to the largest first covers more than 95 %: 1 − 2·0.5⁶. */
const VALUES_MIN = 6

/** Returns null if there is no value. */
export function medianOf(values: readonly number[]): Median | null {
  const n = values.length
  if (n === 0) return null
  const sorted = Float64Array.from(values).sort()
  const median = (sorted[(n - 1) >> 1]! + sorted[n >> 1]!) / 2
  if (n < VALUES_MIN) return { median, halfWidth: null, n }
  const below = Math.max(1, Math.floor((n - Z95 * Math.sqrt(n)) / 2))
  return { median, halfWidth: (sorted[n - below]! - sorted[below - 1]!) / 2, n }
}

/** Returns the middle value, or the mean of the two middle ones; null if there is no value. */
export function median(values: Iterable<number>): number | null {
  const sorted = ascending(values)
  if (sorted.length === 0) return null
  const half = sorted.length >> 1
  return sorted.length % 2 === 1 ? sorted[half]! : (sorted[half - 1]! + sorted[half]!) / 2
}

/** Returns the median of |value − median|, not scaled to a normal distribution; null if there is no value. */
export function medianAbsoluteDeviation(values: readonly number[]): number | null {
  const middle = median(values)
  return middle === null ? null : median(values.map((value) => Math.abs(value - middle)))
}

/** A mean with its 95 % confidence interval by Student's t, which assumes independent readings. */
export interface Mean {
  mean: number
  /** half the width of the interval; null with fewer than two values */
  halfWidth: number | null
  n: number
}

/** Two-sided 95 % quantiles of Student's t for 1 … 30 degrees of freedom. */
const T95 = [
  12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.16, 2.145, 2.131, 2.12, 2.11,
  2.101, 2.093, 2.086, 2.08, 2.074, 2.069, 2.064, 2.06, 2.056, 2.052, 2.048, 2.045, 2.042,
]

/** Returns null if there is no value. */
export function meanOf(values: readonly number[]): Mean | null {
  const n = values.length
  if (n === 0) return null
  const mean = values.reduce((sum, value) => sum + value, 0) / n
  if (n === 1) return { mean, halfWidth: null, n }
  const variance = values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / (n - 1)
  return { mean, halfWidth: t95(n - 1) * Math.sqrt(variance / n), n }
}

/** Beyond the table, uses the first term of the Cornish-Fisher expansion, which is accurate to 0.1 %. */
function t95(degrees: number): number {
  return T95[degrees - 1] ?? Z95 + (Z95 ** 3 + Z95) / (4 * degrees)
}
