/**
 * Tells the calls that a service makes on its own clock, such as health checks, from those that users cause.
 *
 * The lab adds no header to trace requests, so the evidence is time. One sign alone proves nothing: a service may make a
 * call for a user after it has answered, a constant load has a rhythm too, and a readiness check may be a real request.
 */
import { isNamedAsCheck } from '@shared/run/figures/health-checks'
import { median } from '@shared/stats/quantiles'
import { firstIndex } from '@shared/stats/search'
import { clip, type Interval, lengthMs, merged } from '../intervals'
import type { TimedCall, TimedRun } from '../timed-run'

/** The start of a run is enough to learn from, and bounds the memory for routes that contain ids. */
export const LEARNING_MS = 120_000

/** When users were waiting, and in which rhythm they came. */
export interface Presence {
  /** from the first request to the first fault. After a fault, a call may be a retry for a user who has left */
  calm: Interval
  /** the times in which any request was in flight; disjoint and ascending */
  busy: Interval[]
  /** the mean time between requests, for each kind of them that comes at regular intervals */
  gapsMs: number[]
  /** for each kind of request: how many jobs a worker has done in the calm time, if each request is one */
  jobs: { least: number; most: number }[]
}

export function presenceOf({ requests, horizonMs }: TimedRun, firstFaultMs: number): Presence {
  const busy = merged(requests.map(({ sentMs, settledMs }) => ({ fromMs: sentMs, toMs: settledMs })))
  const early = requests.filter(({ dueMs }) => dueMs < LEARNING_MS)
  const kinds = [early, ...Map.groupBy(early, ({ op }) => op).values()]
  const toMs = Math.min(firstFaultMs, horizonMs, LEARNING_MS)
  const dueBy = (ms: number, kind: typeof early): number => kind.filter(({ dueMs }) => dueMs < ms).length
  return {
    calm: { fromMs: busy[0]?.fromMs ?? 0, toMs },
    busy,
    jobs: kinds.map((kind) => ({ least: dueBy(toMs - POLL_MS_MAX, kind), most: dueBy(toMs, kind) })),
    gapsMs: kinds.flatMap((kind) => rhythmOf(kind.map(({ dueMs }) => dueMs)) ?? []),
  }
}

/**
 * Returns the routes that a service calls on its own clock.
 *
 * @param routes when the calls of each route on one link began
 * @returns for each route, the mean time between such calls if users cause calls of it too, or else null
 */
export function clocksOf(routes: ReadonlyMap<string, number[]>, presence: Presence): Map<string, number | null> {
  const { calm, busy, gapsMs, jobs } = presence
  const busyMs = clip(busy, calm).reduce((sum, one) => sum + lengthMs(one), 0)
  const idleMs = lengthMs(calm) - busyMs
  const clocks = new Map<string, number | null>()
  for (const [route, timesMs] of routes) {
    const before = timesMs.filter((ms) => ms < calm.fromMs)
    const under = timesMs.filter((ms) => ms >= calm.fromMs && ms < calm.toMs)
    const idle = under.filter((ms) => !isBusy(ms, busy)).length
    // A clock ignores the users, so its calls fall into the idle time as often as chance has it.
    const byChance = (under.length * idleMs) / (lengthMs(calm) || 1)
    const prefersUsers = idle < byChance - SIGMAS * Math.sqrt((byChance * busyMs) / (lengthMs(calm) || 1))
    const gapMs = rhythmOf(timesMs)
    const isNamedSo = isNamedAsCheck(route)
    // A worker that polls does its jobs in the rhythm of its clock, but only as many as users have caused.
    const keepsPace = jobs.some(({ least, most }) => under.length >= Math.max(least, most / 2) && under.length <= most)
    if (keepsPace && before.length === 0 && !isNamedSo) continue
    const beganAlone = gapMs !== null && before.length >= CALLS_MIN && spanOf(before) >= gapMs
    const hasOwnRhythm = gapMs !== null && (beganAlone || !gapsMs.some((usersMs) => isMultiple(usersMs / gapMs)))
    const signs = [isNamedSo, hasOwnRhythm, before.length + idle >= 2].filter(Boolean).length
    if (signs >= 2 && !prefersUsers) clocks.set(route, null)
    else if (prefersUsers && idle >= CALLS_MIN && (isNamedSo || before.length >= CALLS_MIN))
      clocks.set(route, idleMs / idle)
  }
  return clocks
}

/**
 * Returns a function that says whether a call of one link is a background call. It takes the calls in their order.
 *
 * On a route that users cause too, a call is one if no user is waiting. Of the others, as many count as the clock
 * makes in that time.
 */
export function backgroundTest(
  clocks: ReadonlyMap<string, number | null>,
  { busy }: Presence,
): (call: TimedCall) => boolean {
  const nextMs = new Map<string, number>()
  return ({ request = '', atMs }) => {
    const gapMs = clocks.get(request)
    if (gapMs == null) return gapMs === null
    const dueMs = Math.max(nextMs.get(request) ?? atMs, atMs - SLACK * gapMs)
    const isOfClock = !isBusy(atMs, busy) || atMs >= dueMs + gapMs
    nextMs.set(request, isOfClock ? Math.min(dueMs + gapMs, atMs + SLACK * gapMs) : dueMs)
    return isOfClock
  }
}

const CALLS_MIN = 3
const POLL_MS_MAX = 1_000
/** Chance rarely leads further from the expected number of calls than this many standard deviations. */
const SIGMAS = 3
/** The count of a clock's calls may be ahead or behind by this many. */
const SLACK = 4

function isBusy(atMs: number, busy: readonly Interval[]): boolean {
  const next = busy[firstIndex(busy.length, (i) => busy[i]!.toMs >= atMs)]
  return next !== undefined && next.fromMs <= atMs
}

const spanOf = (timesMs: readonly number[]): number => Math.max(...timesMs) - Math.min(...timesMs)

/** Whether each request may cause this many calls. */
const isMultiple = (calls: number): boolean => calls >= 0.9 && Math.abs(calls - Math.round(calls)) <= 0.1

/** Each replica of the caller has a clock for each replica that it calls. */
const CLOCKS_MAX = 16
const JITTER = 0.05
const REGULAR_SHARE_MIN = 0.6

/** Returns the mean time between events if they come from a few clocks with the same period; null = they don't. */
function rhythmOf(timesMs: readonly number[]): number | null {
  const sorted = timesMs.toSorted((a, b) => a - b)
  for (let clocks = 1; clocks <= CLOCKS_MAX && sorted.length > (CALLS_MIN + 1) * clocks; clocks++) {
    const periods = sorted.slice(clocks).map((ms, i) => ms - sorted[i]!)
    const periodMs = median(periods)!
    const regular = periods.filter((ms) => Math.abs(ms - periodMs) < JITTER * periodMs).length
    if (regular >= REGULAR_SHARE_MIN * periods.length) return periodMs / clocks
  }
  return null
}
