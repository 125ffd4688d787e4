/** Sums up the rounds so far: what the system does by itself, what each request does, and which calls are measured. */
import { traitsOf } from '@shared/protocols/protocols'
import { isNamedAsCheck } from '@shared/run/figures/health-checks'
import type { SeenAnswer } from '@shared/run/records/attempt'
import type { Round, RoundCall, Target } from '@shared/run/records/round'
import { median } from '@shared/stats/quantiles'
import type { TimeoutsSection } from '@shared/timeouts/settings'
import { isFailure } from '@shared/vocabulary/timeouts'
import { type Fallbacks, findFallbacks, type UsualKeys } from './fallbacks'
import { ancestorsOf, endOf, keyOf, LATE_WITHIN_MS, type Trace, type TracedCall, traceRound } from './traces'
import { isSpoiled, isUnawaited } from './waits'

/** A link with more routes is measured on the first ones. */
export const ROUTES_MAX = 12
/** a fallback of a fallback of a fallback */
const BEHIND_MAX = 3

export interface Survey {
  /** the keys of the calls that the system makes by itself */
  background: ReadonlySet<string>
  /** by name, in the order of the plan; then those that only prepare others */
  requests: ReadonlyMap<string, UsualRequest>
  /** the traces of the questions, oldest first */
  asked: Answered[]
  targets: Target[]
  /** the routes that are left out of links with too many */
  surplus: Target[]
}

export interface Answered extends Trace, Fallbacks {
  /** those of its round. Among several requests, an exit belongs to none, so this is empty */
  exits: Round['exits']
  /** it was withdrawn, or a process has exited before it had its answer */
  isVoid: boolean
}

export interface UsualRequest extends UsualKeys {
  answer: SeenAnswer | null
  /** of its sendings without a fault that have succeeded; empty = it doesn't work */
  traces: Trace[]
  /** why the last one has failed */
  error: string | null
}

/** Tracing a round is repeated only when more is known about the background. */
const traced = new WeakMap<Round, { size: number; result: ReturnType<typeof traceRound> }>()

function traceOnce(round: Round, background: ReadonlySet<string>): ReturnType<typeof traceRound> {
  if (traced.get(round)?.size !== background.size)
    traced.set(round, { size: background.size, result: traceRound(round, background) })
  return traced.get(round)!.result
}

export function surveyRounds(section: TimeoutsSection, rounds: readonly Round[]): Survey {
  const idle = rounds.filter(({ purpose }) => purpose === 'idle').flatMap(({ calls }) => calls)
  const background = new Set(idle.map(keyOf))
  // A slow poll shows only in the long waits.
  const slow = rounds.flatMap((round) => (round.tookMs > LATE_WITHIN_MS ? repeatedIn(round, background) : []))
  for (const call of slow) background.add(keyOf(call))
  const tracesOf = (purpose: Round['purpose']) =>
    rounds.flatMap((round) =>
      round.purpose === purpose ? traceOnce(round, background).traces.map((trace) => ({ ...trace, round })) : [],
    )
  const sent = Map.groupBy(tracesOf('usual'), ({ sending }) => sending.request!)
  const names = [...new Set([...section.requests, ...sent.keys()])]
  const requests = new Map(names.map((name) => [name, usualRequest(sent.get(name) ?? [], background)]))
  const asked = answersIn(
    tracesOf('questions').filter(({ sending }) => sending.question),
    requests,
  )
  const seen = [...requests].flatMap(([name, { traces }]) => targetsOfRequest(name, traces, background))
  const isListed = ({ request }: Target): boolean => section.requests.includes(request!)
  const candidates = [
    ...seen.filter((one) => isListed(one) && !one.isCached).toSorted((a, b) => a.before.length - b.before.length),
    ...asked.flatMap(targetsBehind),
  ]
  const polls = backgroundTargets([...idle, ...slow])
  const isRoute = ({ protocol, call }: Target): boolean => traitsOf(protocol).callsApplication && !isNamedAsCheck(call!)
  const chosen = chooseTargets(
    [...candidates, ...seen.filter((one) => isListed(one) && one.isCached), ...polls.filter(isRoute)],
    [...seen.filter((one) => !isListed(one)), ...polls],
  )
  const held = asked.filter(
    ({ sending }) => sending.question!.kind === 'awaited' || sending.question!.kind === 'silence',
  )
  const unawaited = new Set(held.filter(isUnawaited).map(({ sending }) => keyOf(sending.question!.target)))
  const targets = chosen.targets.map((one) =>
    unawaited.has(keyOf(one)) && one.call !== null ? { ...one, isLate: true } : one,
  )
  return { background, requests, asked, targets, surplus: chosen.surplus }
}

/** Returns the calls that no request has caused, if there are several of a name. One may be a request's late work. */
function repeatedIn(round: Round, background: ReadonlySet<string>): RoundCall[] {
  const unowned = traceRound(round, background).unowned.filter(({ atMs }) => atMs >= 0)
  return [...Map.groupBy(unowned, keyOf).values()].flatMap((same) => (same.length > 1 ? same : []))
}

function answersIn(traces: readonly (Trace & { round: Round })[], requests: Survey['requests']): Answered[] {
  const failures = traces.filter(({ sending }) => isFailure(sending.question!.kind) && !sending.isWithdrawn)
  const byTarget = Map.groupBy(failures, ({ sending }) => keyOf(sending.question!.target))
  return traces.map((trace) => {
    const { sending, round } = trace
    const usual = failures.includes(trace) ? requests.get(sending.request!) : undefined
    const alike = byTarget.get(keyOf(sending.question!.target))!
    return {
      ...trace,
      ...(usual ? findFallbacks(trace, alike, usual) : { fallbacks: [], hasUnconfirmed: false }),
      exits: sending.isAlone ? round.exits : [],
      isVoid: sending.isWithdrawn === true || isSpoiled(trace, round.exits),
    }
  })
}

function usualRequest(sent: readonly Trace[], background: ReadonlySet<string>): UsualRequest {
  const last = sent.at(-1)?.sending.answer
  const works = last?.outcome === 'ok'
  const traces = works ? sent.filter(({ sending }) => sending.answer?.outcome === 'ok') : []
  const keys = new Set([...background, ...traces.flatMap(({ calls }) => calls.map(keyOf))])
  const later = new Set(traces.slice(1).flatMap(({ calls }) => calls.map(keyOf)))
  const cachedKeys = new Set([...keys].filter((key) => !later.has(key) && !background.has(key)))
  return {
    traces,
    answer: works ? last : null,
    keys,
    cachedKeys,
    error: works || !last ? null : (last.error ?? last.outcome),
  }
}

/** The first sending may fill caches and open connections, so the later ones say what is usual. */
function targetsOfRequest(request: string, traces: readonly Trace[], background: ReadonlySet<string>): Target[] {
  const later = traces.length > 1 ? traces.slice(1) : traces
  const keys = new Set([...later, ...traces].flatMap(({ calls }) => calls.map(keyOf)))
  const callsIn = ({ calls }: Trace, key: string): TracedCall[] =>
    calls.filter((one) => keyOf(one) === key && !one.isLogin)
  return [...keys].flatMap((key) => {
    const isSteady = later.every((trace) => callsIn(trace, key).length > 0)
    const isCached = !isSteady && !background.has(key) && callsIn(traces[0]!, key).length > 0
    if (!isSteady && !isCached) return []
    const sources = isSteady ? later : traces.slice(0, 1)
    const sightings = sources.map((trace) => callsIn(trace, key))
    const target = targetOf(sources.at(-1)!, sightings)
    return { ...target, request, isCached, hasLookalikes: target.hasLookalikes || background.has(key) }
  })
}

function targetsBehind(trace: Answered): Target[] {
  const { kind, target } = trace.sending.question!
  if ((kind !== 'reset' && kind !== 'error') || target.behind.length >= BEHIND_MAX) return []
  const { link, call, nth, protocol } = target
  const behind = [...target.behind, { link, call, nth, ...(protocol && { protocol }), failure: kind }]
  const answered = trace.fallbacks.filter(({ ending }) => ending === 'answered')
  return Array.from(Map.groupBy(answered, keyOf).values(), (same) => ({
    ...targetOf(trace, [same]),
    isCached: target.isCached,
    behind,
  }))
}

/** @param sightings the calls of one name in each of several traces, of which `trace` is the last */
function targetOf(trace: Trace, sightings: readonly TracedCall[][]): Target {
  const counts = sightings.map(({ length }) => length)
  const lasts = sightings.map((calls) => calls.at(-1)!)
  const { link, call, protocol, kind, atMs } = lasts.at(-1)!
  const isLate = (one: TracedCall): boolean => !one.parent || endOf(one) > endOf(one.parent)
  const isOnOneConnection =
    sightings.length > 1 && new Set(sightings.flat().map(({ connection }) => connection)).size === 1
  const chain = [lasts.at(-1)!, ...ancestorsOf(lasts.at(-1)!)]
  const awaited = chain.slice(1, chain.findIndex(isLate) + 1).filter((one) => one !== trace.root)
  const timed = call === null ? sightings.map((calls) => calls.reduce((sum, { tookMs }) => sum + tookMs, 0)) : null
  return {
    link,
    call,
    ...(protocol && { protocol }),
    ...(kind && { kind }),
    request: trace.sending.request,
    // On a new connection that can't be read, a handshake comes first. On an old one, the call itself does.
    nth: call === null && isOnOneConnection ? 1 : Math.min(...counts),
    behind: [],
    outer: awaited.map((one) => ({ link: one.link, call: one.call })),
    before: [...new Set(trace.calls.flatMap((one) => (one.atMs < atMs && one.link !== link ? one.link : [])))],
    atMs: atMs - trace.sending.atMs,
    usualMs: median(timed ?? lasts.map(({ tookMs }) => tookMs))!,
    outerMs: median(lasts.map(({ parent }) => parent?.tookMs ?? 0))!,
    isLate: lasts.some(isLate),
    isCached: false,
    hasLookalikes: call !== null && new Set(counts).size > 1,
  }
}

/** Only a call that comes again can be held. */
function backgroundTargets(calls: readonly RoundCall[]): Target[] {
  const begun = calls.filter(({ atMs, isLogin }) => atMs >= 0 && !isLogin)
  return Array.from(Map.groupBy(begun, keyOf).values(), (same) => {
    const { link, call, protocol, kind } = same[0]!
    const usualMs = median(same.map(({ tookMs }) => tookMs))!
    const facts = { link, call, ...(protocol && { protocol }), ...(kind && { kind }), atMs: 0, usualMs, outerMs: 0 }
    const none = { behind: [], outer: [], before: [] }
    return { ...facts, ...none, request: null, nth: 1, isLate: true, isCached: false, hasLookalikes: true }
  })
}

/**
 * Chooses each route of an application, and a read and a write of a store.
 * @param reserves count only on links that have no other candidate
 */
function chooseTargets(
  candidates: readonly Target[],
  reserves: readonly Target[],
): Pick<Survey, 'targets' | 'surplus'> {
  const used = new Set(candidates.map(({ link }) => link))
  const all = [...candidates, ...reserves.filter(({ link }) => !used.has(link))]
  const byLink = Array.from(Map.groupBy(all, ({ link }) => link).values(), (own) => {
    const named = own.filter(({ call }) => call !== null)
    const distinct = [...Map.groupBy(named.length > 0 ? named : own, keyOf).values()].map(([first]) => first!)
    if (traitsOf(distinct[0]!.protocol).callsApplication) return distinct
    const usable = distinct.some(({ isCached }) => !isCached) ? distinct.filter(({ isCached }) => !isCached) : distinct
    const firstOf = (wanted: Target['kind']): Target[] => usable.filter(({ kind }) => kind === wanted).slice(0, 1)
    const work = [...firstOf('read'), ...firstOf('write')]
    return work.length > 0 ? work : [firstOf('delivery')[0] ?? usable[0]!]
  })
  return {
    targets: byLink.flatMap((own) => own.slice(0, ROUTES_MAX)),
    surplus: byLink.flatMap((own) => own.slice(ROUTES_MAX)),
  }
}
