/** The calls, connections and bytes on each link between services, for each request of a user. */
import type { Plan } from '@shared/plan/plan'
import {
  type LinkPeriod,
  type LinkResult,
  type LinkSeries,
  protocolFields,
  type SeenTimeout,
} from '@shared/run/figures/impact'
import type { Timeline } from '@shared/run/timeline'
import { ascending } from '@shared/stats/quantiles'
import { unreadFieldsOf } from '@shared/protocols/unread'
import type { FaultFinding } from '../faults'
import { namesSent, periodOf, type TimedPeriod } from '../impact'
import { type Interval, roundToUs } from '../intervals'
import { isSent, type Request, requestsIn } from '../requests'
import type { TimedCall, TimedRun } from '../timed-run'
import { attemptsOf, onlyStatement } from './retries'
import { blindShare, countIn, LONG_MS, type SeenLink, unseenIn } from './seen'
import { isIdleClose, ownGiveUps, timeoutOf, timesOf } from './timeouts'
import { flightsIn, type UsedLink, usersOf } from './users'

export function judgeLinks(
  plan: Plan,
  run: TimedRun,
  links: readonly SeenLink[],
  faults: readonly FaultFinding[],
  periods: readonly TimedPeriod[],
): LinkResult[] {
  const baseline = periods.find(({ fault }) => fault === null)
  const flights = baseline && flightsIn(run.requests.filter(isSent), baseline)
  const names = namesSent(plan, run)
  const withUsers = (seen: SeenLink) => {
    const found = flights && seen.protocol && !seen.isFeed ? usersOf(seen.callsMs, flights, baseline) : null
    const usedBy = found && names.filter((name) => found.includes(name))
    return { seen, usedBy, requests: requestsNamed(usedBy, run), areKnown: usedBy !== null }
  }
  const used = links.map(withUsers)
  const timeoutIn = (period: TimedPeriod, link: UsedLink, givenUp: readonly TimedCall[]): SeenTimeout | null => {
    const timeout = timeoutOf(givenUp)
    if (timeout === null || isIdleClose(timeout, link.seen, plan, requestsIn(run.requests, period))) return null
    if (baseline === undefined || unseenIn(link.seen, [period])) return timeout
    const nextMs = Math.min(run.horizonMs, ...periods.flatMap(({ fromMs }) => (fromMs >= period.toMs ? fromMs : [])))
    const compared = { baseline, period, after: { fromMs: period.toMs, toMs: nextMs } }
    const statement = onlyStatement(givenUp, link.seen, baseline)
    const repeated = link.seen.traits.namedBy === 'route' ? link : statement && withUsers(statement)
    const counted = timesOf(timeout.ms, link, period)
    return { ...timeout, ...attemptsOf(counted, givenUp.length, { link, repeated }, used, compared) }
  }
  return used.map((link) => {
    const { seen, usedBy } = link
    const own = ownGiveUps(plan, seen, links, faults, run)
    return {
      link: seen.link,
      ...protocolFields(seen.protocol),
      ...unreadFieldsOf(seen.traffic),
      ...(seen.isFeed && { feed: true as const }),
      ...(seen.isUnrefusable && { unrefusable: true as const }),
      used_by: usedBy,
      ...(seen.background.routes.length > 0 && { background: seen.background.routes }),
      periods: periods.map((period) => {
        const givenUp = own.filter(({ countedMs }) => countedMs >= period.fromMs && countedMs < period.toMs)
        return linkIn(period, link, timeoutIn(period, link, givenUp))
      }),
    }
  })
}

const requestsNamed = (names: readonly string[] | null, { requests }: TimedRun): readonly Request[] =>
  requests.filter((request) => isSent(request) && (names === null || names.includes(request.op)))

export const perRequest = (count: number, requests: number): number | null =>
  requests === 0 ? null : Math.round((count / requests) * 1e3) / 1e3

/** A fault takes a moment to act. */
const THROUGHOUT_SHARE_MIN = 0.95

function linkIn(period: TimedPeriod, { seen, ...users }: UsedLink, timeout: SeenTimeout | null): LinkPeriod {
  const isIn = (ms: number): boolean => ms >= period.fromMs && ms < period.toMs
  const requests = users.requests.filter(({ dueMs }) => isIn(dueMs)).length
  const traffic = seen.traffic.filter(({ atMs }) => isIn(atMs))
  const total = (field: 'connections' | 'sentBytes' | 'receivedBytes'): number =>
    traffic.reduce((sum, reading) => sum + reading[field], 0)
  const calls = countIn(seen.callsMs, period)
  const unusual = seen.unusual.filter(({ countedMs }) => isIn(countedMs))
  const unseen = unseenIn(seen, [period])
  const errors = [...seen.errorsMs]
    .map(([code, timesMs]) => [code, countIn(timesMs, period)] as const)
    .filter(([, count]) => count > 0)
  return {
    ...periodOf(period),
    requests,
    ...(seen.protocol && {
      calls,
      failed: countIn(seen.failedMs, period),
      calls_per_request: perRequest(calls, requests),
      background_calls: countIn(seen.background.callsMs, period),
    }),
    ...(errors.length > 0 && { errors: Object.fromEntries(errors) }),
    given_up: unusual.filter(({ ending }) => ending === 'given-up').length,
    connections: total('connections'),
    sent_bytes: total('sentBytes'),
    received_bytes: total('receivedBytes'),
    ...(unseen && { unseen }),
    ...(unseen && blindShare(seen, unseen, [period]) < THROUGHOUT_SHARE_MIN && { unseen_in_part: true }),
    ...(timeout ? { timeout } : seen.protocol && longestOf(unusual)),
  }
}

/** Returns the longest call, if it took `LONG_MS` or more. That it ended says nothing about a timeout of its caller. */
function longestOf(calls: readonly TimedCall[]): Pick<LinkPeriod, 'waited_ms' | 'unanswered'> {
  const longest = calls.toSorted((a, b) => a.tookMs - b.tookMs).at(-1)
  if (longest === undefined || longest.tookMs < LONG_MS) return {}
  const isAnswered = longest.ending === 'answered' || longest.ending === 'injected'
  return { waited_ms: roundToUs(longest.tookMs), ...(!isAnswered && { unanswered: true }) }
}

/** Returns the series of each link, in the bins and with the sliding window of the timeline. */
export function linkSeries(
  results: readonly LinkResult[],
  links: readonly SeenLink[],
  run: TimedRun,
  { bins, availabilityWindowMs }: Pick<Timeline, 'bins' | 'availabilityWindowMs'>,
): LinkSeries[] {
  const windows = bins.startMs.map((startMs): Interval => {
    const toMs = startMs + bins.widthMs
    return { fromMs: Math.max(0, toMs - availabilityWindowMs), toMs }
  })
  return results.map(({ link, speaks, protocol, used_by: usedBy }, index) => {
    const { protocol: read, callsMs, traffic } = links[index]!
    const dueMs = ascending(requestsNamed(usedBy, run).map((request) => request.dueMs))
    const readMs = Float64Array.from(traffic, ({ atMs }) => atMs)
    const bytesIn = ({ fromMs, toMs }: Interval): number =>
      traffic
        .slice(countIn(readMs, { fromMs: -Infinity, toMs: fromMs }), countIn(readMs, { fromMs: -Infinity, toMs }))
        .reduce((sum, { sentBytes }) => sum + sentBytes, 0)
    const values = windows.map((window) =>
      perRequest(read ? countIn(callsMs, window) : bytesIn(window), countIn(dueMs, window)),
    )
    return { link, speaks, ...(protocol && { protocol }), used_by: usedBy, perRequest: values }
  })
}
