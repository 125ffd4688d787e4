/** When the HTTP calls of each link were open, and which of them the called service answered with an error. */
import { meantStatus } from '@shared/protocols/rpc/errors'
import { ascending } from '@shared/stats/quantiles'
import { countIn, type SeenLink } from '../links/seen'
import type { TimedCall, TimedRun } from '../timed-run'

/** When calls or requests began, and when they ended. Each list ascends by itself. */
export interface OpenTimes {
  startsMs: Float64Array
  endsMs: Float64Array
}

export interface HttpCalls extends OpenTimes {
  /** without those that a fault made up */
  errors: Pick<TimedCall, 'atMs' | 'request' | 'status' | 'error' | 'protocol'>[]
}

/** Includes health checks. */
export function httpCallsOf(links: readonly SeenLink[], { calls }: TimedRun): Map<string, HttpCalls> {
  const found = new Map(
    links
      .filter(({ traits }) => traits.callsApplication)
      .map(({ link }) => [link, { starts: [] as number[], ends: [] as number[], errors: [] as HttpCalls['errors'] }]),
  )
  for (const { link, atMs, tookMs, ending, request, status = 0, error, protocol } of found.size > 0 ? calls : []) {
    const own = found.get(link)
    if (own === undefined || request === undefined) continue
    own.starts.push(atMs)
    own.ends.push(atMs + tookMs)
    if (ending === 'answered' && meantStatus({ status, error }) >= 400)
      own.errors.push({ atMs: atMs + tookMs, request, status, ...(error && { error }), ...(protocol && { protocol }) })
  }
  return new Map(
    [...found].map(([link, { starts, ends, errors }]) => [
      link,
      { startsMs: ascending(starts), endsMs: ascending(ends), errors },
    ]),
  )
}

/** Returns how many were open just before this time. */
export function openAt({ startsMs, endsMs }: OpenTimes, toMs: number): number {
  const before = { fromMs: -Infinity, toMs }
  return countIn(startsMs, before) - countIn(endsMs, before)
}
