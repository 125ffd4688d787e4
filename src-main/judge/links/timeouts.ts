/**
 * Finds the timeout that a service really uses on a link, from the waits that it gave up.
 *
 * A closed connection alone proves no timeout: the caller may have been killed, the run may have ended, or its own
 * client may have left. Only the other waits count, and only if most of them took about the same time.
 */
import { calleeOf } from '@shared/call-by-call/settings'
import { faultOf } from '@shared/plan/faults'
import { sendable } from '@shared/workload/workload'
import type { Plan } from '@shared/plan/plan'
import type { SeenTimeout } from '@shared/run/figures/impact'
import { median } from '@shared/stats/quantiles'
import { firstIndex } from '@shared/stats/search'
import type { FaultFinding } from '../faults'
import { type Interval, roundToUs } from '../intervals'
import { isFailed, type Request } from '../requests'
import type { TimedCall, TimedRun } from '../timed-run'
import type { SeenLink } from './seen'
import type { UsedLink } from './users'

/** Within this time, a closed connection may be the effect of another event. */
const REACTION_MS = 250
/** The processes that record two events note them a little apart. */
const SKEW_MS = 20
const CALLS_MIN = 3
const ALIKE_SHARE_MIN = 0.6

const endOf = ({ atMs, tookMs }: TimedCall): number => atMs + tookMs
export const hasLeft = (request: Request): boolean => isFailed(request) && request.status === undefined

/** Returns the names of the requests that go to services from which no calls lead to this one. */
function requestsPast(service: string, { cluster, workload, loads }: Plan): string[] {
  const above = new Set([service])
  for (const called of above)
    for (const { name, calls } of cluster.services) if (calls.includes(called)) above.add(name)
  const requests = sendable(workload.requests, loads)
  const past = requests.filter(({ to }) => to !== null && !above.has(to))
  // If none leads to it, it may get its work in a way that the lab doesn't know.
  return past.length === requests.length ? [] : past.map(({ name }) => name)
}

/** Returns the waits on a link that its caller gave up for no reason that the records show. */
export function ownGiveUps(
  plan: Plan,
  { caller, unusual }: SeenLink,
  all: readonly SeenLink[],
  faults: readonly FaultFinding[],
  { requests, events, horizonMs }: TimedRun,
): SeenLink['unusual'] {
  const isOwn = (node: string): boolean => caller.nodes.includes(node)
  const disturbed: Interval[] = [
    { fromMs: horizonMs, toMs: Infinity },
    ...events.flatMap((event) =>
      (event.kind === 'node-exited' || event.kind === 'port-closed') && isOwn(event.node)
        ? [{ fromMs: event.atMs - REACTION_MS, toMs: event.atMs }]
        : [],
    ),
    // A paused process notices all its timeouts when it resumes.
    ...faults
      .filter(({ spec, result }) => faultOf(spec.fault).family === 'process' && result.targets.some(isOwn))
      .map(({ result }) => ({ fromMs: result.requested_ms ?? Infinity, toMs: result.undone_ms ?? Infinity })),
  ]
  const past = requestsPast(caller.name, plan)
  const left: Interval[] = [
    ...requests
      .filter((request) => hasLeft(request) && !past.includes(request.op))
      .map(({ sentMs, settledMs }) => ({ fromMs: sentMs, toMs: settledMs })),
    ...events.flatMap((event) =>
      event.kind === 'long-wait' && event.ending === 'waiting' && !past.includes(event.op)
        ? [{ fromMs: event.atMs - event.tookMs, toMs: event.atMs }]
        : [],
    ),
    ...all
      .filter(({ link }) => calleeOf(link) === caller.name)
      .flatMap((upstream) => upstream.unusual.filter(({ ending }) => ending === 'given-up' || ending === 'cut'))
      .map((call) => ({ fromMs: call.atMs, toMs: endOf(call) })),
  ].sort((a, b) => a.toMs - b.toMs)
  const isPassedOn = (call: TimedCall): boolean => {
    const first = firstIndex(left.length, (i) => left[i]!.toMs >= endOf(call) - REACTION_MS)
    for (let i = first; i < left.length && left[i]!.toMs <= endOf(call) + SKEW_MS; i++)
      if (left[i]!.fromMs <= call.atMs + SKEW_MS) return true
    return false
  }
  const isDisturbed = (call: TimedCall): boolean =>
    disturbed.some(({ fromMs, toMs }) => endOf(call) >= fromMs && endOf(call) <= toMs + REACTION_MS)
  return unusual.filter((call) => call.ending === 'given-up' && !isDisturbed(call) && !isPassedOn(call))
}

/** Timers are late by this much on a busy machine. */
const toleranceMs = (ms: number): number => Math.max(20, 0.1 * ms)

/** Returns the time that most of these waits took; null = they are too few, or differ. */
export function timeoutOf(givenUp: readonly TimedCall[]): SeenTimeout | null {
  const middleMs = median(givenUp.map(({ tookMs }) => tookMs))
  // Anything is alike within the tolerance if the waits are shorter than it.
  if (middleMs === null || middleMs < 2 * toleranceMs(0)) return null
  const alike = givenUp.filter(({ tookMs }) => Math.abs(tookMs - middleMs) <= toleranceMs(middleMs))
  if (alike.length < CALLS_MIN || alike.length < ALIKE_SHARE_MIN * givenUp.length) return null
  return { ms: roundToUs(median(alike.map(({ tookMs }) => tookMs))!), calls: alike.length }
}

/**
 * Whether the waits were rather idle connections. Without HTTP, a message that needs no answer looks like a wait until a
 * pool closes its connection. So if the caller serves users, one of them must have waited that long.
 */
export function isIdleClose(
  { ms }: SeenTimeout,
  { traits, caller: { name } }: SeenLink,
  { cluster, workload, loads }: Plan,
  requests: readonly Request[],
): boolean {
  const servesUsers =
    sendable(workload.requests, loads).some(({ to }) => to === name) ||
    cluster.services.some(({ calls }) => calls.includes(name))
  const hasWaited = (request: Request): boolean =>
    hasLeft(request) || request.settledMs - request.sentMs >= ms - toleranceMs(ms)
  return !traits.sendsOnlyCalls && servesUsers && !requests.some(hasWaited)
}

/** The counts may be off by this share, because of requests in flight when the fault begins. */
const COUNT_TOLERANCE = 0.1

/**
 * Returns how often the caller gives up for one request of a user.
 *
 * With k times, each slow request that began and ended in the period has caused k give-ups. One that was still waiting
 * at its end has caused at most as many as fit into its time. The answer is the only k for which the number of give-ups
 * lies between these two sums, and which accounts for the time that the users waited.
 */
export function timesOf(
  timeoutMs: number,
  { seen: { unusual }, requests, areKnown }: UsedLink,
  { fromMs, toMs }: Interval,
): Pick<SeenTimeout, 'times' | 'at_least'> {
  const shortestMs = timeoutMs - toleranceMs(timeoutMs)
  const givenUp = unusual.filter(
    (call) => call.ending === 'given-up' && call.atMs >= fromMs && endOf(call) <= toMs && call.tookMs >= shortestMs,
  ).length
  const waitOf = ({ sentMs, settledMs }: Request): number => Math.min(settledMs, toMs) - sentMs
  const slow = requests.filter((request) => request.sentMs >= fromMs && waitOf(request) >= shortestMs)
  const [ended, waiting] = [slow.filter((one) => one.settledMs <= toMs), slow.filter((one) => one.settledMs > toMs)]
  if (ended.length < CALLS_MIN) return {}

  const waitMs = median(ended.map(waitOf))!
  const haveLeft = 2 * ended.filter(hasLeft).length > ended.length
  // Pauses between attempts may take half of the wait. Where it may be a wait in a queue instead, they may not.
  const filledMin = areKnown && !haveLeft ? 0.5 : 0.9
  const fits = (times: number): boolean => {
    const least = times * ended.length
    const most = waiting.reduce((sum, one) => sum + Math.min(times, Math.floor(waitOf(one) / timeoutMs)), least)
    const isCounted = givenUp >= (1 - COUNT_TOLERANCE) * least && givenUp <= (1 + COUNT_TOLERANCE) * most
    return isCounted && times * timeoutMs >= filledMin * waitMs
  }
  const mostTimes = Math.floor((waitMs + toleranceMs(timeoutMs)) / timeoutMs)
  const [times, other] = Array.from({ length: mostTimes }, (_, i) => i + 1).filter(fits)
  return times === undefined || other !== undefined ? {} : { times, ...(haveLeft && { at_least: true }) }
}
