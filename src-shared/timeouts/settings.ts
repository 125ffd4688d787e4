/** The section `timeouts` of a plan: which requests are sent, and how long callers may wait. */

/** What a 429 of the lab asks for: the shortest pause that the header can say. */
export const RETRY_AFTER_MS = 1_000

export interface TimeoutsSection {
  /** names of the requests, at least one */
  requests: string[]
  /** the links that are measured, such as `web->payments`; null = all */
  links: string[] | null
  /**
   * - `figures`: every wait of each call, idle connections, and the settings behind them.
   * - `failures`: what a check-up needs. It leaves out the slow measurements, and adds bad answers and `uses`.
   */
  ask: 'figures' | 'failures'
  /** how long a caller is left waiting, and a connection idle */
  longestMs: number
  /** nothing begins after this time */
  budgetMs: number
  /** how long a user may wait for an error; null = the description promises nothing but the default */
  promisedMs: number | null
  /** by link: its P99 or P99.9 in production */
  latenciesMs: Record<string, number>
  /** the only call that is measured: while its dependency hangs, and while it has that latency; null = all, as usual */
  slow: string | null
}
