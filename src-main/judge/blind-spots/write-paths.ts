/** Follows each request that writes along the links that may carry its changes. */
import { isIn } from '@shared/run/figures/fault-spans'
import { endsOf } from '@shared/run/figures/impact'
import { isErrorAnswer, serviceAnswerOf } from '@shared/run/records/call-outcomes'
import { ascending } from '@shared/stats/quantiles'
import { reachFrom } from '../exercise'
import type { Interval } from '../intervals'
import { countIn, type SeenLink, unseenIn } from '../links/seen'
import { flightsIn, usersOf } from '../links/users'
import type { Request } from '../requests'
import type { TimedCall, TimedRun } from '../timed-run'
import type { RunRecords } from './records'

export interface WritePath {
  request: string
  confirmed: Request[]
  links: WriteLink[]
  /** the services that pass its changes on to no other one, and so have to keep them */
  ends: string[]
}

export interface WriteLink {
  link: string
  /** the requests that cause its changes; null = that is not known, so any request may */
  users: string[] | null
  /** Returns the changing calls that the called service has answered. Where calls can't be read, bytes stand for them. */
  delivered(interval: Interval): number
  /** @param expected what `delivered` would be without a fault; null = that is not known */
  fellShort(interval: Interval, expected: number | null): boolean
}

/** @param calm the time before the first fault */
export function writePaths({ plan, run, links }: RunRecords, calm: Interval): WritePath[] {
  const confirmed = Map.groupBy(
    run.requests.filter(({ isRead, outcome }) => !isRead && outcome === 'ok'),
    ({ op }) => op,
  )
  const writes = plan.workload.requests.filter(({ name, isSetup }) => !isSetup && confirmed.has(name))
  if (writes.length === 0) return []
  const changes = changesOn(links, run)
  const flights = flightsIn(run.requests, calm)
  const carrying = links.flatMap((seen) => {
    const own = seen.protocol === null ? null : changes.get(seen.link)!
    if (own === null) return seen.traffic.some(({ sentBytes }) => sentBytes > 0) ? { seen, link: byBytes(seen) } : []
    return own.all.length > 0 ? { seen, link: byCalls(seen, own, usersOf(own.all, flights, calm)) } : []
  })
  return writes.map(({ name, to }) => {
    const possible = carrying.filter(({ link }) => link.users?.includes(name) ?? true)
    const reach = reachFrom(
      to === null ? [] : [to],
      possible.map(({ seen }) => seen),
    )
    const own = possible.filter(({ seen }) => reach.links.has(seen)).map(({ link }) => link)
    const ends = [...reach.services].filter((service) => !own.some(({ link }) => endsOf(link)[0] === service))
    return { request: name, confirmed: confirmed.get(name)!, links: own, ends }
  })
}

/** When the calls that ask for a change began; ascending. */
interface Changes {
  all: Float64Array
  delivered: Float64Array
}

function changesOn(links: readonly SeenLink[], { calls }: TimedRun): Map<string, Changes> {
  const found = new Map(
    links.map(({ link, background }) => [link, { background, all: [] as number[], delivered: [] as number[] }]),
  )
  for (const call of calls) {
    const own = found.get(call.link)
    if (own === undefined || !call.isChanging || own.background.routes.includes(call.request!)) continue
    own.all.push(call.atMs)
    if (wasDelivered(call)) own.delivered.push(call.atMs)
  }
  return new Map(
    [...found].map(([link, own]) => [link, { all: ascending(own.all), delivered: ascending(own.delivered) }]),
  )
}

function wasDelivered(call: TimedCall): boolean {
  const answer = serviceAnswerOf(call)
  return answer !== null && !call.isWithheld && !isErrorAnswer({ ...call, ...answer })
}

/** The number of calls for each request varies, so a smaller shortfall may be chance. */
const CALLS_SHARE_MIN = 0.9
/** Bytes vary far more, because those of reads are among them. */
const BYTES_SHARE_MIN = 0.25

function byCalls(seen: SeenLink, changes: Changes, users: string[] | null): WriteLink {
  const delivered = (interval: Interval): number => countIn(changes.delivered, interval)
  return {
    link: seen.link,
    users,
    delivered,
    fellShort(interval, expected) {
      const count = delivered(interval)
      // A transaction that fails at its BEGIN never sends a change, so any failed call counts.
      const hasFailed =
        count < countIn(changes.all, interval) ||
        countIn(seen.failedMs, interval) > 0 ||
        seen.unusual.some(({ ending, countedMs }) => ending !== 'answered' && isIn(interval, countedMs)) ||
        unseenIn(seen, [interval]) !== undefined
      return hasFailed && count < CALLS_SHARE_MIN * (expected || 1)
    },
  }
}

/** Answers show that data has arrived. If the called service never answers, only the caller's bytes are left. */
function byBytes({ link, traffic }: SeenLink): WriteLink {
  const field = traffic.some(({ receivedBytes }) => receivedBytes > 0) ? 'receivedBytes' : 'sentBytes'
  const delivered = (interval: Interval): number =>
    traffic.reduce((sum, reading) => sum + (isIn(interval, reading.atMs) ? reading[field] : 0), 0)
  return {
    link,
    users: null,
    delivered,
    fellShort: (interval, expected) => delivered(interval) < BYTES_SHARE_MIN * (expected ?? 1),
  }
}
