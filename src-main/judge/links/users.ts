/**
 * Finds which of the users' requests cause the calls on a link. The lab adds no header to trace them, so the only
 * evidence is time: a request uses a link if calls begin while only requests of its name are in flight.
 */
import { type Interval, lengthMs, merged } from '../intervals'
import type { Request } from '../requests'
import { countIn, type SeenLink } from './seen'

/** A link with the requests that cause its calls, or with all requests if `areKnown` is false. */
export interface UsedLink {
  seen: SeenLink
  requests: readonly Request[]
  areKnown: boolean
}

/** The number of requests of each name, the times in which they were in flight, and those in which they were alone. */
export type Flights = Map<string, { count: number; any: Interval[]; alone: Interval[] }>

export function flightsIn(requests: readonly Request[], { fromMs, toMs }: Interval): Flights {
  const changes = requests
    .filter(({ sentMs, settledMs }) => settledMs > fromMs && sentMs < toMs)
    .flatMap(({ op, sentMs, settledMs }) => [
      { op, atMs: Math.max(fromMs, sentMs), by: 1 },
      { op, atMs: Math.min(toMs, settledMs), by: -1 },
    ])
    .sort((a, b) => a.atMs - b.atMs)
  const flights: Flights = new Map(changes.map(({ op }) => [op, { count: 0, any: [], alone: [] }]))
  const inFlight = new Map<string, number>()
  for (const [index, { op, atMs, by }] of changes.entries()) {
    if (by > 0) flights.get(op)!.count++
    const count = (inFlight.get(op) ?? 0) + by
    if (count === 0) inFlight.delete(op)
    else inFlight.set(op, count)
    const interval = { fromMs: atMs, toMs: changes[index + 1]?.atMs ?? atMs }
    for (const name of inFlight.keys()) flights.get(name)!.any.push(interval)
    if (inFlight.size === 1) flights.get([...inFlight.keys()][0]!)!.alone.push(interval)
  }
  return flights
}

/** Fewer calls can be a coincidence. */
const CALLS_MIN = 3
/** A slow request is also in flight during calls of other causes, but has fewer calls than this for each request. */
const CALLS_PER_REQUEST_MIN = 0.25
/** Calls that no user explains may be this share of all. */
const OTHER_SHARE_MAX = 0.05
/** A request is cleared if it was alone this long, as a share of its time in flight. */
const ALONE_SHARE_MIN = 0.1

/**
 * Returns the names of the requests that cause the calls, or null if the calls can't be attributed.
 *
 * @param callsMs when each call began, ascending
 */
export function usersOf(callsMs: Float64Array, flights: Flights, baseline: Interval): string[] | null {
  const callsIn = (intervals: readonly Interval[]): number =>
    intervals.reduce((sum, interval) => sum + countIn(callsMs, interval), 0)
  const totalMs = (intervals: readonly Interval[]): number => intervals.reduce((sum, one) => sum + lengthMs(one), 0)
  const all = countIn(callsMs, baseline)
  const users = [...flights].filter(([, { count, any, alone }]) => {
    const requestsAlone = (count * totalMs(alone)) / totalMs(any)
    return callsIn(alone) >= Math.max(CALLS_MIN, CALLS_PER_REQUEST_MIN * requestsAlone)
  })
  const explained = callsIn(merged(users.flatMap(([, { any }]) => any)))
  // A request that always overlaps with others may cause calls that seem to be theirs.
  const hasHidden = [...flights].some(
    ([name, { any, alone }]) =>
      !users.some(([user]) => user === name) && totalMs(alone) < ALONE_SHARE_MIN * totalMs(any),
  )
  const isClear = users.length > 0 && !hasHidden && all - explained <= OTHER_SHARE_MAX * all
  return isClear ? users.map(([name]) => name) : null
}
