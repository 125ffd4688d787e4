/** Counts requests in bins of equal width, by the time at which they were due. */
import type { Interval } from './intervals'
import type { Request } from './requests'

/** Bin i covers [i·widthMs, (i+1)·widthMs) from the start of the binned interval. */
export interface ServiceBins {
  widthMs: number
  due: Uint32Array
  good: Uint32Array
}

/** Returns max(100 ms, 20/λ). A bin then holds about 20 requests, so one bad request doesn't make it fail. */
export function recoveryBinMs(ratePerS: number): number {
  return Math.max(100, 20_000 / ratePerS)
}

export function binService<R extends Pick<Request, 'dueMs'>>(
  requests: readonly R[],
  good: (request: R) => boolean,
  widthMs: number,
  interval: Interval,
): ServiceBins {
  const count = Math.max(0, Math.ceil((interval.toMs - interval.fromMs) / widthMs))
  const bins: ServiceBins = { widthMs, due: new Uint32Array(count), good: new Uint32Array(count) }
  for (const request of requests) {
    const bin = Math.floor((request.dueMs - interval.fromMs) / widthMs)
    if (bin < 0 || bin >= count) continue
    bins.due[bin]!++
    if (good(request)) bins.good[bin]!++
  }
  return bins
}

/** Returns the share of good requests, 0…1; null for a bin without requests. */
export function goodRatio(bins: ServiceBins, bin: number): number | null {
  const due = bins.due[bin] ?? 0
  return due === 0 ? null : bins.good[bin]! / due
}

/**
 * Returns the first of `length` consecutive bins with the lowest ratio of `part` to `whole`, and that ratio; null =
 * `whole` is 0 everywhere.
 */
export function lowestWindow(
  part: ArrayLike<number>,
  whole: ArrayLike<number>,
  length: number,
): { first: number; ratio: number } | null {
  const [parts, wholes] = [runningTotals(part), runningTotals(whole)]
  let lowest: { first: number; ratio: number } | null = null
  for (let [first, end] = [0, length]; end < wholes.length; first++, end++) {
    const total = wholes[end]! - wholes[first]!
    const ratio = Math.min(1, (parts[end]! - parts[first]!) / total)
    if (total > 0 && (lowest === null || ratio < lowest.ratio)) lowest = { first, ratio }
  }
  return lowest
}

/** Returns the totals before each value, and after the last. */
function runningTotals(values: ArrayLike<number>): Float64Array {
  const totals = new Float64Array(values.length + 1)
  for (let i = 0; i < values.length; i++) totals[i + 1] = totals[i]! + values[i]!
  return totals
}

/** Returns the good ratios of all bins that hold requests. */
export function goodRatios(bins: ServiceBins): number[] {
  return Array.from(bins.due, (_, bin) => goodRatio(bins, bin)).filter((ratio) => ratio !== null)
}
