/**
 * Finds whether a service calls again after it has given up on a call.
 *
 * The calls that were given up don't tell, because a retry may succeed at once on another replica. So all calls are
 * counted, and compared with those that the same requests cause in the baseline. A statement that fails changes which
 * others follow, as a `ROLLBACK` does. So on a link to a database, only the statement that was given up is counted.
 */
import type { SeenTimeout } from '@shared/run/figures/impact'
import { endsOf } from '@shared/vocabulary/links'
import type { Interval } from '../intervals'
import { requestsIn } from '../requests'
import type { TimedCall } from '../timed-run'
import { countIn, type SeenLink } from './seen'
import type { UsedLink } from './users'

export interface Compared {
  baseline: Interval
  period: Interval
  /** from the end of the period until the next fault */
  after: Interval
}

/** The share of the calls that were given up which must be repeated for a retry, and which may seem so without one. */
const [RETRIED_MIN, UNEXPLAINED_MAX] = [0.5, 0.2]
/** Requests at the edges of an interval can have their calls outside of it. */
const EDGE_CALLS = 2
const SIGMAS = 2

/**
 * Returns what the records show about the attempts of a caller for one request.
 *
 * @param counted how often calls were given up for one request of a user
 * @param givenUp the number of calls that the caller gave up in the period
 * @param repeated the link with only the calls that a retry adds to; null = they aren't known
 */
export function attemptsOf(
  counted: Pick<SeenTimeout, 'times' | 'at_least'>,
  givenUp: number,
  { link, repeated }: { link: UsedLink; repeated: UsedLink | null },
  all: readonly UsedLink[],
  { baseline, period, after }: Compared,
): Pick<SeenTimeout, 'times' | 'at_least' | 'retried'> {
  const caller = link.seen.caller.name
  const hasMore = (one: UsedLink, interval: Interval): boolean =>
    extraCalls(one, interval, baseline).least > UNEXPLAINED_MAX * givenUp
  // If the caller's own clients repeat their calls, the repetitions on this link may be theirs.
  const repeats = requestsIn(link.requests, period).filter(({ attempts }) => attempts > 1).length
  const upstream = all.filter(({ seen }) => endsOf(seen.link)[1] === caller)
  if (repeats > UNEXPLAINED_MAX * givenUp || upstream.some((one) => hasMore(one, period))) return {}
  if ((counted.times ?? 0) > 1 || repeated === null) return counted

  const extra = extraCalls(repeated, period, baseline)
  const calls = countIn(repeated.seen.callsMs, period)
  // A cache that no longer fills causes more calls too, but no more than one for each request.
  const beyondOne = calls - requestsIn(repeated.requests, period).length
  const isUpstreamRead = upstream.every(({ seen }) => seen.traits.callsApplication)
  if (isUpstreamRead && Math.min(extra.least, beyondOne) >= RETRIED_MIN * givenUp) return { ...counted, retried: true }
  // A retry may have waited for a login, or have used another statement.
  if (link.seen.traits.namedBy !== 'route') return counted

  const isExplained =
    calls - givenUp <= UNEXPLAINED_MAX * givenUp || Math.max(extra.most, -extra.least) <= UNEXPLAINED_MAX * givenUp
  const others = all.filter((one) => one !== link && one.seen.caller.name === caller)
  const isElsewhere = hasMore(link, after) || others.some((one) => hasMore(one, period))
  const isOnce = counted.times === 1 && !counted.at_least && isExplained && !isElsewhere
  return { ...counted, ...(isOnce && { retried: false }) }
}

/** Returns the link with only the statement that was given up most often; null = the baseline doesn't have it. */
export function onlyStatement(givenUp: readonly TimedCall[], seen: SeenLink, baseline: Interval): SeenLink | null {
  const [name] = [...Map.groupBy(givenUp, ({ request }) => request)].sort((a, b) => b[1].length - a[1].length)[0] ?? []
  const callsMs = name === undefined ? undefined : seen.statementsMs.get(name)
  return callsMs && countIn(callsMs, baseline) > 0 ? { ...seen, callsMs } : null
}

/** Returns the bounds for how many more calls began in the interval than its requests cause in the baseline. */
function extraCalls(
  { seen, requests, areKnown }: UsedLink,
  interval: Interval,
  baseline: Interval,
): { least: number; most: number } {
  const [now, before] = [interval, baseline].map((one) => requestsIn(requests, one).length) as [number, number]
  if (before === 0) return { least: -Infinity, most: Infinity }
  const usualCalls = countIn(seen.callsMs, baseline)
  const each = Math.round(usualCalls / before)
  // Either each request makes the same number of calls, or their number is a matter of chance.
  const isFixed = (areKnown || usualCalls === 0) && Math.abs(usualCalls - each * before) <= EDGE_CALLS * each
  const expected = now * (isFixed ? each : usualCalls / before)
  const error = EDGE_CALLS + (isFixed ? 0 : SIGMAS * Math.sqrt(expected * (1 + now / before)))
  const extra = countIn(seen.callsMs, interval) - expected
  return { least: extra - error, most: extra + error }
}
