/** Time intervals of a run, in milliseconds since load start. */

/** [fromMs, toMs) */
export interface Interval {
  fromMs: number
  toMs: number
}

export function lengthMs(interval: Interval): number {
  return Math.max(0, interval.toMs - interval.fromMs)
}

/** Returns the time that two intervals share. Its length is 0 when they don't overlap. */
export function overlap(a: Interval, b: Interval): Interval {
  const fromMs = Math.max(a.fromMs, b.fromMs)
  return { fromMs, toMs: Math.max(fromMs, Math.min(a.toMs, b.toMs)) }
}

/** Returns the parts of the intervals that lie in `within`, without empty ones. */
export function clip(intervals: readonly Interval[], within: Interval): Interval[] {
  return intervals.map((interval) => overlap(interval, within)).filter((interval) => lengthMs(interval) > 0)
}

/** Returns the same time as disjoint intervals in ascending order. */
export function merged(intervals: readonly Interval[]): Interval[] {
  const disjoint: Interval[] = []
  for (const { fromMs, toMs } of intervals.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = disjoint.at(-1)
    if (last && fromMs < last.toMs) last.toMs = Math.max(last.toMs, toMs)
    else disjoint.push({ fromMs, toMs })
  }
  return disjoint
}

/** Returns the parts of `within` that none of the intervals covers, in ascending order. */
export function gapsBetween(intervals: readonly Interval[], within: Interval): Interval[] {
  const covered = merged(intervals)
  const gaps = [-Infinity, ...covered.map(({ toMs }) => toMs)].map((fromMs, i) => ({
    fromMs,
    toMs: covered[i]?.fromMs ?? Infinity,
  }))
  return clip(gaps, within)
}

/** Returns the summed and the longest length in ms, rounded to µs. */
export function totalAndLongest(intervals: readonly Interval[]): { total: number; longest: number } {
  const lengths = intervals.map(lengthMs)
  return { total: roundToUs(lengths.reduce((sum, ms) => sum + ms, 0)), longest: roundToUs(Math.max(0, ...lengths)) }
}

/** Rounds milliseconds to whole microseconds, the precision of all times in the report. */
export function roundToUs(ms: number): number {
  return Math.round(ms * 1e3) / 1e3
}
