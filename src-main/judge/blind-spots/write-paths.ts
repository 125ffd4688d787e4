/** Follows each request that writes along the links that may carry its changes. */
import { isIn } from '@shared/run/figures/fault-spans'
import { endsOf } from '@shared/vocabulary/links'
import { reachFrom } from '../exercise'
import type { Interval } from '../intervals'
import { countIn, type SeenLink, unseenIn } from '../links/seen'
import { flightsIn, usersOf } from '../links/users'
import type { Request } from '../requests'
import type { BlindSpotRecords } from './records'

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
export function writePaths({ plan, run, links }: BlindSpotRecords, calm: Interval): WritePath[] {
  const confirmed = Map.groupBy(
    run.requests.filter(({ isRead, outcome }) => !isRead && outcome === 'ok'),
    ({ op }) => op,
  )
  const writes = plan.workload.requests.filter(({ name, isSetup }) => !isSetup && confirmed.has(name))
  if (writes.length === 0) return []
  const flights = flightsIn(run.requests, calm)
  const carrying = links.flatMap((seen) => {
    const { protocol, traffic, changesMs } = seen
    if (protocol === null) return traffic.some(({ sentBytes }) => sentBytes > 0) ? { seen, link: byBytes(seen) } : []
    return changesMs.length > 0 ? { seen, link: byCalls(seen, usersOf(changesMs, flights, calm)) } : []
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

/** The number of calls for each request varies, so a smaller shortfall may be chance. */
const CALLS_SHARE_MIN = 0.9
/** Bytes vary far more, because those of reads are among them. */
const BYTES_SHARE_MIN = 0.25

function byCalls(seen: SeenLink, users: string[] | null): WriteLink {
  const delivered = (interval: Interval): number => countIn(seen.deliveredMs, interval)
  return {
    link: seen.link,
    users,
    delivered,
    fellShort(interval, expected) {
      const count = delivered(interval)
      // A transaction that fails at its BEGIN never sends a change, so any failed call counts.
      const hasFailed =
        count < countIn(seen.changesMs, interval) ||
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
