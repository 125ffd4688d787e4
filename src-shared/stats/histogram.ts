/**
 * Merges the histograms of load intervals. Percentiles can't be averaged, so they are computed from the merged
 * histogram.
 */
import { decodeFromCompressedBase64 } from 'hdr-histogram-js/dist/encoding.js'
import { build } from 'hdr-histogram-js/dist/HistogramBuilder.js'

/** A merged histogram. Values have the unit in which they were recorded. */
export interface MergedHistogram {
  count: number
  max: number
  /** @param q 0…1 @returns null if there is no value */
  quantile(q: number): number | null
}

/**
 * @param encoded HdrHistogram V2, compressed, base64; an empty string is an interval without values
 * @throws if one of them is not a histogram
 */
export function mergeHistograms(encoded: Iterable<string>): MergedHistogram {
  const all = build({
    lowestDiscernibleValue: 1,
    highestTrackableValue: 120_000_000,
    numberOfSignificantValueDigits: 3,
  })
  for (const text of encoded) if (text !== '') all.add(decodeFromCompressedBase64(text))
  return {
    count: all.totalCount,
    max: all.totalCount === 0 ? 0 : all.maxValue,
    quantile: (q) => (all.totalCount === 0 ? null : all.getValueAtPercentile(q * 100)),
  }
}
