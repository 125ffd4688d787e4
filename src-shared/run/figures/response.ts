/**
 * Response times: how long clients really waited, from the intended start of a request until it succeeded, failed or
 * timed out. Headlines, charts and tables show these. Limits use `latency.ts`, where a failure counts as slow.
 */

export const percentiles = { p50: 0.5, p90: 0.9, p95: 0.95, p99: 0.99, p999: 0.999, max: 1 } as const
export type Percentile = keyof typeof percentiles

/** Percentiles in ms. null = there are too few requests, or the time of the request at that rank was not recorded. */
export interface Times extends Record<Percentile, number | null> {
  requests: number
  /**
   * of these, requests whose end was not recorded, as in an imported history. They rank last, so no percentile is too
   * low. Absent if there are none
   */
  untimed?: number
}

export interface ResponseMs {
  all: Times
  ok: Times
  /** requests with the outcome fail or unknown */
  failed: Times
}

/** The response times of a run, for lists. */
export interface ResponseFigures {
  /** of all requests */
  p99_ms: number | null
  /** ratio of requests that failed, 0…1, and their median */
  failed_share: number | null
  failed_p50_ms: number | null
}

/** Returns the ratio of requests with the outcome fail or unknown; null = there were no requests. */
export const failedShareOf = ({ total, ok }: { total: number; ok: number }): number | null =>
  total === 0 ? null : (total - ok) / total
