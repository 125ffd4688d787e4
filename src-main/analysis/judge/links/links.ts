/** The calls, connections and bytes on each link between services, for each request of a user. */
import type { Plan } from '@shared/plan/plan'
import type { LinkPeriod, LinkResult, LinkSeries } from '@shared/run/impact'
import type { Timeline } from '@shared/run/report'
import { ascending } from '@shared/stats/quantiles'
import type { FaultFinding } from '../faults'
import { namesSent, periodOf, type TimedPeriod } from '../impact'
import { type Interval, roundToUs } from '../intervals'
import type { Request } from '../requests'
import type { TimedCall, TimedRun } from '../timed-run'
import { countIn, LONG_MS, type SeenLink, unseenIn } from './seen'
import { ownGiveUps, timeoutOf, timesOf } from './timeouts'
import { flightsIn, usersOf } from './users'

export function judgeLinks(
  plan: Plan,
  run: TimedRun,
  links: readonly SeenLink[],
  faults: readonly FaultFinding[],
  periods: readonly TimedPeriod[],
): LinkResult[] {
  const baseline = periods.find(({ fault }) => fault === null)
  const flights = baseline && flightsIn(run.requests, baseline)
  const names = namesSent(plan, run)
  return links.map((seen) => {
    const found = flights && seen.isHttp ? usersOf(seen.callsMs, flights, baseline) : null
    const usedBy = found && names.filter((name) => found.includes(name))
    const users = { requests: requestsNamed(usedBy, run), areKnown: usedBy !== null }
    const own = ownGiveUps(seen, links, faults, run)
    return {
      link: seen.link,
      speaks: seen.isHttp ? 'http' : 'tcp',
      used_by: usedBy,
      ...(seen.background.routes.length > 0 && { background: seen.background.routes }),
      periods: periods.map((period) => linkIn(period, seen, users, own)),
    }
  })
}

const requestsNamed = (names: readonly string[] | null, { requests }: TimedRun): readonly Request[] =>
  names === null ? requests : requests.filter(({ op }) => names.includes(op))

export const perRequest = (count: number, requests: number): number | null =>
  requests === 0 ? null : Math.round((count / requests) * 1e3) / 1e3

/** @param own the waits that the caller gave up by itself */
function linkIn(
  period: TimedPeriod,
  seen: SeenLink,
  users: { requests: readonly Request[]; areKnown: boolean },
  own: readonly TimedCall[],
): LinkPeriod {
  const isIn = (ms: number): boolean => ms >= period.fromMs && ms < period.toMs
  const requests = users.requests.filter(({ dueMs }) => isIn(dueMs)).length
  const traffic = seen.traffic.filter(({ atMs }) => isIn(atMs))
  const total = (field: 'connections' | 'sentBytes' | 'receivedBytes'): number =>
    traffic.reduce((sum, reading) => sum + reading[field], 0)
  const calls = countIn(seen.callsMs, period)
  const [unusual, givenUp] = [seen.unusual, own].map((some) => some.filter(({ atMs }) => isIn(atMs)))
  const unseen = unseenIn(seen, [period])
  const timeout = timeoutOf(givenUp!)
  const longestMs = unusual!.reduce(
    (most, { tookMs, ending }) => (ending === 'given-up' ? most : Math.max(most, tookMs)),
    0,
  )
  return {
    ...periodOf(period),
    requests,
    ...(seen.isHttp && {
      calls,
      failed: countIn(seen.failedMs, period),
      calls_per_request: perRequest(calls, requests),
      background_calls: countIn(seen.background.callsMs, period),
    }),
    given_up: unusual!.filter(({ ending }) => ending === 'given-up').length,
    connections: total('connections'),
    sent_bytes: total('sentBytes'),
    received_bytes: total('receivedBytes'),
    ...(unseen && { unseen }),
    ...(timeout && {
      timeout: { ...timeout, ...(!unseen && timesOf(timeout.ms, seen, users.requests, users.areKnown, period)) },
    }),
    ...(givenUp!.length === 0 && longestMs >= LONG_MS && { waited_ms: roundToUs(longestMs) }),
  }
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
  return results.map(({ link, speaks, used_by: usedBy }, index) => {
    const { isHttp, callsMs, traffic } = links[index]!
    const dueMs = ascending(requestsNamed(usedBy, run).map((request) => request.dueMs))
    const readMs = Float64Array.from(traffic, ({ atMs }) => atMs)
    const bytesIn = ({ fromMs, toMs }: Interval): number =>
      traffic
        .slice(countIn(readMs, { fromMs: -Infinity, toMs: fromMs }), countIn(readMs, { fromMs: -Infinity, toMs }))
        .reduce((sum, { sentBytes }) => sum + sentBytes, 0)
    const values = windows.map((window) =>
      perRequest(isHttp ? countIn(callsMs, window) : bytesIn(window), countIn(dueMs, window)),
    )
    return { link, speaks, used_by: usedBy, perRequest: values }
  })
}
