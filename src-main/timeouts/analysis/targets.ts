/** Makes targets of the calls that requests were seen to make, and chooses among them. */
import { traitsOf } from '@shared/protocols/protocols'
import type { RoundCall, Target } from '@shared/run/records/round'
import { median } from '@shared/stats/quantiles'
import type { NoWait } from '@shared/timeouts/timeouts'
import type { Fallbacks } from './fallbacks'
import { ancestorsOf, endOf, endsWithin, keyOf, type Trace, type TracedCall } from './traces'

/** A link with more routes is measured on the first ones. */
const ROUTES_MAX = 12
/** a fallback of a fallback of a fallback */
const BEHIND_MAX = 3

/** The first sending may fill caches and open connections, so the later ones say what is usual. */
export function targetsOfRequest(request: string, traces: readonly Trace[], background: ReadonlySet<string>): Target[] {
  const later = traces.length > 1 ? traces.slice(1) : traces
  const keys = new Set([...later, ...traces].flatMap(({ calls }) => calls.map(keyOf)))
  const callsIn = ({ calls }: Trace, key: string): TracedCall[] =>
    calls.filter((one) => keyOf(one) === key && !one.isLogin)
  return [...keys].flatMap((key) => {
    const isSteady = later.every((trace) => callsIn(trace, key).length > 0)
    const isCached = !isSteady && !background.has(key) && callsIn(traces[0]!, key).length > 0
    if (!isSteady && !isCached) return []
    const sources = isSteady ? later : traces.slice(0, 1)
    const groups = sources.map((trace) => callsIn(trace, key))
    const target = targetOf(sources, groups)
    return { ...target, request, isCached }
  })
}

/** Returns the fallbacks that a failure has shown. */
export function targetsBehind(trace: Trace & Fallbacks): Target[] {
  const { kind, target } = trace.sending.question!
  if ((kind !== 'reset' && kind !== 'error' && kind !== 'refused') || target.behind.length >= BEHIND_MAX) return []
  const { link, call, nth, protocol } = target
  const behind = [...target.behind, { link, call, nth, ...(protocol && { protocol }), failure: kind }]
  const answered = trace.fallbacks.filter(({ ending }) => ending === 'answered')
  return Array.from(Map.groupBy(answered, keyOf).values(), (same) => ({
    ...targetOf([trace], [same]),
    isCached: target.isCached,
    behind,
  }))
}

/** Returns a cached call that was reached by letting its cache fail. No restart is needed for that. */
export function targetBehindCache({ sending, hits }: Trace): Target[] {
  const { target } = sending.question!
  return target.behind.length > 0 && hits.length > 0 ? [{ ...target, isCached: false }] : []
}

/** Returns the links that have to refuse connections, so that a request gets to this fallback. */
export const refusedBefore = ({ behind }: Target): string[] =>
  behind.flatMap(({ link, failure }) => (failure === 'refused' ? link : []))

/** @param groups the calls of one name in each of these traces */
function targetOf(traces: readonly Trace[], groups: readonly TracedCall[][]): Target {
  const trace = traces.at(-1)!
  const counts = groups.map(({ length }) => length)
  const lasts = groups.map((calls) => calls.at(-1)!)
  const { link, call, atMs } = lasts.at(-1)!
  const isLate = (one: TracedCall): boolean => !endsWithin(one, one.parent)
  const isOnOneConnection = groups.length > 1 && new Set(groups.flat().map(({ connection }) => connection)).size === 1
  const chain = [lasts.at(-1)!, ...ancestorsOf(lasts.at(-1)!)]
  const awaited = chain.slice(1, chain.findIndex(isLate) + 1).filter((one) => one !== trace.root)
  const timed = call === null ? groups.map((calls) => calls.reduce((sum, { tookMs }) => sum + tookMs, 0)) : null
  return {
    ...factsOf(lasts.at(-1)!),
    request: trace.sending.request,
    // On a new connection that can't be read, a handshake comes first. On an old one, the call itself does.
    nth: call === null && isOnOneConnection ? 1 : Math.min(...counts),
    behind: [],
    outer: awaited.map((one) => ({ link: one.link, call: one.call })),
    before: [...new Set(trace.calls.flatMap((one) => (one.atMs < atMs && one.link !== link ? one.link : [])))],
    atMs: atMs - trace.sending.atMs,
    usualMs: median(timed ?? lasts.map(({ tookMs }) => tookMs))!,
    nextMs: Math.min(...lasts.map((last, at) => untilNextMs(last, traces[at]!))),
    outerMs: median(lasts.map(({ parent }) => parent?.tookMs ?? 0))!,
    sinceOuterMs: median(lasts.map((last) => last.atMs - (last.parent ?? last).atMs))!,
    isLate: lasts.every(isLate),
    isCached: false,
    hasLookalikes: call === null ? isOnOneConnection && Math.max(...counts) > 1 : new Set(counts).size > 1,
  }
}

export const noWaitOf = ({ isPushed, ending }: Pick<RoundCall, 'isPushed' | 'ending'>): NoWait | null =>
  isPushed ? 'pushed' : ending === 'sent' ? 'unconfirmed' : null

function factsOf({ link, call, protocol, kind, isPushed, ending, stream, message, isStreaming }: RoundCall) {
  const noWait = noWaitOf({ isPushed, ending })
  return {
    link,
    call,
    ...(protocol && { protocol }),
    // A stream that stays open is a subscription, which needs no deadline.
    ...(kind && { kind: isStreaming && ending === 'open' ? 'delivery' : kind }),
    ...(noWait && { noWait }),
    ...(stream !== undefined && { hasStream: true }),
    ...(message && { isMessage: true }),
    ...(message?.isUnrefusable && { isUnrefusable: true }),
  } satisfies Partial<Target>
}

function untilNextMs(call: TracedCall, { calls }: Trace): number {
  const next = calls.find((one) => one.parent === call.parent && one.atMs >= endOf(call))
  const nextMs = Math.min(next?.atMs ?? Infinity, call.parent ? endOf(call.parent) : Infinity)
  return nextMs < Infinity ? Math.max(0, nextMs - call.atMs) : 0
}

/** Only a call that comes again can be held. */
export function backgroundTargets(calls: readonly RoundCall[]): Target[] {
  const begun = calls.filter(({ atMs, isLogin }) => atMs >= 0 && !isLogin)
  return Array.from(Map.groupBy(begun, keyOf).values(), (same) => {
    const usualMs = median(same.map(({ tookMs }) => tookMs))!
    const facts = { ...factsOf(same[0]!), atMs: 0, usualMs, nextMs: 0, outerMs: 0 }
    const none = { behind: [], outer: [], before: [] }
    return { ...facts, ...none, request: null, nth: 1, isLate: true, isCached: false, hasLookalikes: true }
  })
}

/**
 * Chooses each route of an application, and a read, a write and a pushed delivery of a store. A call that waits is preferred.
 * @param reserves count only on links that have no other candidate
 */
export function chooseTargets(
  candidates: readonly Target[],
  reserves: readonly Target[],
): { targets: Target[]; surplus: Target[] } {
  const used = new Set(candidates.map(({ link }) => link))
  const all = [...candidates, ...reserves.filter(({ link }) => !used.has(link))]
  const byLink = Array.from(Map.groupBy(all, ({ link }) => link).values(), (own) => {
    const named = own.filter(({ call }) => call !== null)
    const distinct = [...Map.groupBy(named.length > 0 ? named : own, keyOf).values()].map(([first]) => first!)
    const routes = distinct.filter(({ kind }) => kind !== 'housekeeping')
    if (traitsOf(distinct[0]!.protocol).callsApplication) return routes.length > 0 ? routes : distinct.slice(0, 1)
    const usable = distinct.some(({ isCached }) => !isCached) ? distinct.filter(({ isCached }) => !isCached) : distinct
    const firstOf = (wanted: Target['kind']): Target[] =>
      usable
        .filter(({ kind }) => kind === wanted)
        .toSorted((a, b) => Number(!!a.noWait) - Number(!!b.noWait))
        .slice(0, 1)
    const work = [
      ...firstOf('read'),
      ...firstOf('write'),
      ...usable.filter(({ noWait }) => noWait === 'pushed').slice(0, 1),
    ]
    return work.length > 0 ? work : [firstOf('delivery')[0] ?? usable[0]!]
  })
  return {
    targets: byLink.flatMap((own) => own.slice(0, ROUTES_MAX)),
    surplus: byLink.flatMap((own) => own.slice(ROUTES_MAX)),
  }
}
