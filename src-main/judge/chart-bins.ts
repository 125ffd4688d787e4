/**
 * The load of a run in bins, for the charts. A request belongs to the bin in which it was due.
 *
 * Counts cover each bin alone. Availability and response times cover a window of at least one second that ends with the
 * bin, because one bin holds too few requests for a P99. All times share that window, so that a P99 never exceeds the
 * maximum next to it.
 */
import type { Timeline } from '@shared/run/timeline'
import { type Interval, lengthMs } from './intervals'
import { type Good, isFailed, isOk, percentileOf, type Request, responsesMs } from './requests'

const BIN_WIDTHS_MS = [100, 200, 500, 1_000, 2_000, 5_000, 10_000, 30_000, 60_000, 300_000]
const BINS_MAX = 600

export function chartBins(
  requests: readonly Request[],
  good: Good,
  interval: Interval,
): Pick<Timeline, 'bins' | 'availabilityWindowMs'> {
  const widthMs = BIN_WIDTHS_MS.find((width) => lengthMs(interval) / width <= BINS_MAX) ?? BIN_WIDTHS_MS.at(-1)!
  const windowBins = Math.max(1, Math.ceil(1_000 / widthMs))
  const binned: Request[][] = Array.from({ length: Math.ceil(lengthMs(interval) / widthMs) }, () => [])
  for (const request of requests) binned[Math.floor((request.dueMs - interval.fromMs) / widthMs)]?.push(request)

  const counts = (isCounted: Good): number[] => binned.map((own) => own.filter(isCounted).length)
  const windows = binned.map((_, bin) =>
    figuresOf(binned.slice(Math.max(0, bin - windowBins + 1), bin + 1).flat(), good),
  )
  const column = (name: keyof WindowFigures): (number | null)[] => windows.map((figures) => figures[name])
  const hasWrongValues = requests.some((request) => isOk(request) && !request.checked && !good(request))
  return {
    bins: {
      widthMs,
      startMs: binned.map((_, bin) => interval.fromMs + bin * widthMs),
      ok: counts(isOk),
      fail: counts(({ outcome }) => outcome === 'fail'),
      unknown: counts(({ outcome }) => outcome === 'unknown'),
      good: counts(good),
      ...(hasWrongValues && { hasWrongValues }),
      availability: column('availability'),
      p50: column('p50'),
      p99: column('p99'),
      max: column('max'),
      failedP50: column('failedP50'),
      failedMax: column('failedMax'),
    },
    availabilityWindowMs: windowBins * widthMs,
  }
}

type WindowFigures = Record<'availability' | 'p50' | 'p99' | 'max' | 'failedP50' | 'failedMax', number | null>

function figuresOf(window: readonly Request[], good: Good): WindowFigures {
  const [ok, failed] = [responsesMs(window.filter(isOk)), responsesMs(window.filter(isFailed))]
  return {
    availability: window.length === 0 ? null : window.filter(good).length / window.length,
    p50: percentileOf(ok, 'p50'),
    p99: percentileOf(ok, 'p99'),
    max: percentileOf(ok, 'max'),
    failedP50: percentileOf(failed, 'p50'),
    failedMax: percentileOf(failed, 'max'),
  }
}
