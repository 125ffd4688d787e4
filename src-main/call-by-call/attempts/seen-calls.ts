/** Turns what the taps report into the calls of an attempt: named without values, numbered, and on its time axis. */
import { restartedBy } from '@shared/call-by-call/settings'
import type { SeenCall, TriedFault } from '@shared/run/records/attempt'
import type { CallFacts, LinkCall } from '@shared/run/records/calls'
import type { Background } from '../search/background'
import { nameKey } from '../search/calls'
import type { WatchedCalls } from '../../cluster/call-watch'
import type { CallNames } from './call-names'

/** limits the size of a record */
const CALLS_MAX = 2_000

export interface Viewpoint {
  /** when the request was sent, and when the taps were asked */
  sentNs: number
  nowNs: number
  names: CallNames
  background: Background
  /** Whether the caller of a link was starting at a time. */
  wasStarting(link: string, atNs: number): boolean
}

/** The id of an armed fault is its index in the attempt. Calls that still wait have the ending `open`. */
export function seenCalls({ calls, open }: WatchedCalls, view: Viewpoint): SeenCall[] {
  const { sentNs, nowNs, names, background } = view
  // A fault counts as having hit a call only when that call has ended.
  const waiting = open.map(({ fault: _fault, isWithheld: _isWithheld, ...call }): LinkCall => ({
    ...call,
    tookMs: rounded(nowNs - call.atNs),
    ending: 'open',
  }))
  const counts = new Map<string, number>()
  return [...calls, ...waiting]
    .sort((a, b) => a.atNs - b.atNs)
    .flatMap(({ atNs, request, fault, ...facts }): SeenCall[] => {
      if (request === undefined) return []
      const seen: SeenCall = {
        ...(facts as typeof facts & CallFacts),
        call: names.of(request),
        atMs: rounded(atNs - sentNs),
      }
      if (fault !== undefined) seen.hitBy = Number(fault)
      const key = nameKey(seen)
      const hasWork = fault !== undefined || (seen.ending === 'answered' && !seen.isEmpty)
      const isCounted = !seen.isLogin && (background.calls.get(key)?.isPoll ? hasWork : seen.atMs >= 0 || hasWork)
      if (isCounted) counts.set(key, (seen.nth = (counts.get(key) ?? 0) + 1))
      if (view.wasStarting(seen.link, atNs)) seen.isOfStart = true
      return [seen]
    })
}

/**
 * Ends each call after which its caller was killed at the time of the hit. The tap takes so quick a close for a
 * half-close, and would list the call as waiting until the faults are disarmed.
 */
export function withKilledCallers(
  watched: WatchedCalls,
  faults: readonly TriedFault[],
  names: CallNames,
): WatchedCalls {
  let { calls, open } = watched
  for (const { id, atNs } of watched.hits) {
    const { killed, link, call: name } = faults[Number(id)]!
    if (!killed || restartedBy(faults[Number(id)]!) !== null) continue
    const isHeld = (one: WatchedCalls['open'][number]): boolean =>
      one.link === link && one.atNs <= atNs && names.of(one.request ?? '') === name
    const held = calls.find(({ fault }) => fault === id) ?? open.findLast(isHeld)
    if (!held) continue
    const ended: LinkCall = { ...held, fault: id, tookMs: rounded(atNs - held.atNs), ending: 'given-up' }
    calls = [...calls.filter((one) => one !== held), ended]
    open = open.filter((one) => one !== held)
  }
  return { ...watched, calls, open }
}

/** Returns as many calls as a record keeps. Polls that found nothing are the first to go, and aren't counted then. */
export function keptCalls(calls: SeenCall[]): { calls: SeenCall[]; leftOut?: number } {
  const kept = calls.length > CALLS_MAX ? calls.filter(({ nth }) => nth !== undefined) : calls
  return kept.length > CALLS_MAX
    ? { calls: kept.slice(0, CALLS_MAX), leftOut: kept.length - CALLS_MAX }
    : { calls: kept }
}

/** Converts ns to ms, to the microsecond. */
export const rounded = (ns: number): number => Math.round(ns / 1e3) / 1e3
