/** Sums up the rounds so far: what the system does by itself, what each request does, and which calls are measured. */
import { traitsOf } from '@shared/protocols/protocols'
import { isNamedAsCheck } from '@shared/run/figures/health-checks'
import type { SeenAnswer } from '@shared/run/records/attempt'
import type { Round, RoundCall, Target } from '@shared/run/records/round'
import type { TimeoutsSection } from '@shared/timeouts/settings'
import type { Reaction } from '@shared/timeouts/timeouts'
import { showsReaction } from '@shared/vocabulary/timeouts'
import { type Fallbacks, findFallbacks, type UsualKeys } from './fallbacks'
import { backgroundTargets, chooseTargets, targetBehindCache, targetsBehind, targetsOfRequest } from './targets'
import { keyOf, LATE_WITHIN_MS, type Trace, traceRound } from './traces'
import { isSpoiled, isUnawaited } from './waits'

export interface Survey {
  /** the keys of the calls that the system makes by itself */
  background: ReadonlySet<string>
  /** by name, in the order of the plan; then those that only prepare others */
  requests: ReadonlyMap<string, UsualRequest>
  /** the traces of the requests that were sent outside the rounds of questions */
  plain: Trace[]
  /** the traces of the questions, oldest first */
  asked: Answered[]
  /** the traces of the requests that were sent while a whole link failed, oldest first */
  askedOfLinks: AnsweredOfLink[]
  /** each call of each request without a fault */
  seen: Target[]
  targets: Target[]
  /** the routes that are left out of links with too many */
  surplus: Target[]
}

export interface Answered extends Trace, Fallbacks {
  /** those of its round. Among several requests, an exit belongs to none, so this is empty */
  exits: Round['exits']
  /** it was withdrawn, or a process has exited before it had its answer */
  isVoid: boolean
  period?: Reaction['period']
}

export interface AnsweredOfLink extends Trace, Pick<Answered, 'exits' | 'period'> {
  round: Round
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

/** @param loadStartNs since the run's origin */
export function surveyRounds(section: TimeoutsSection, rounds: readonly Round[], loadStartNs = 0): Survey {
  const idle = rounds.filter(({ purpose }) => purpose === 'idle').flatMap(({ calls }) => calls)
  const background = new Set(idle.map(keyOf))
  // A slow poll shows only in the long waits.
  const slow = rounds.flatMap((round) => (round.tookMs > LATE_WITHIN_MS ? repeatedIn(round, background) : []))
  for (const call of slow) background.add(keyOf(call))
  const tracesOf = (purpose: Round['purpose']) =>
    rounds.flatMap((round) =>
      round.purpose === purpose
        ? traceOnce(round, background).traces.map((trace) => placed(trace, round, loadStartNs))
        : [],
    )
  const sent = Map.groupBy(tracesOf('usual'), ({ sending }) => sending.request!)
  const names = [...new Set([...section.requests, ...sent.keys()])]
  const requests = new Map(names.map((name) => [name, usualRequest(sent.get(name) ?? [], background)]))
  const plain = [...tracesOf('usual'), ...tracesOf('aside')]
  const corrected = withLookalikes(plain, background)
  const questions = tracesOf('questions').flatMap((trace) => {
    const { question } = trace.sending
    return question
      ? { ...trace, sending: { ...trace.sending, question: { ...question, target: corrected(question.target) } } }
      : []
  })
  const asked = answersIn(questions, requests)
  const seen = [...requests].flatMap(([name, { traces }]) => targetsOfRequest(name, traces, background))
  const askedOfLinks = tracesOf('link').map((trace) => ({ ...trace, exits: trace.round.exits }))
  const isListed = ({ request }: Target): boolean => section.requests.includes(request!)
  const candidates = [
    ...seen.filter((one) => isListed(one) && !one.isCached).toSorted((a, b) => a.before.length - b.before.length),
    ...asked.flatMap(targetsBehind),
    ...askedOfLinks.flatMap(targetBehindCache),
  ]
  const polls = backgroundTargets([...idle, ...slow])
  const isRoute = ({ protocol, call, kind }: Target): boolean =>
    traitsOf(protocol).callsApplication && kind !== 'housekeeping' && !isNamedAsCheck(call!)
  const chosen = chooseTargets(
    [...candidates, ...seen.filter((one) => isListed(one) && one.isCached), ...polls.filter(isRoute)],
    [...seen.filter((one) => !isListed(one)), ...polls],
  )
  const held = asked.filter(
    ({ sending }) => sending.question!.kind === 'awaited' || sending.question!.kind === 'silence',
  )
  const unawaited = new Set(held.filter(isUnawaited).map(({ sending }) => keyOf(sending.question!.target)))
  const withLateness = (one: Target): Target =>
    unawaited.has(keyOf(one)) && one.call !== null ? { ...one, isLate: true } : one
  const targets = chosen.targets.map(corrected).map(withLateness)
  return {
    background,
    requests,
    plain,
    asked,
    askedOfLinks,
    seen: seen.map(withLateness),
    targets,
    surplus: chosen.surplus,
  }
}

/** Adds its round to a trace, and its period if that is wanted. A process logs why it exits or keeps failing after the answer. */
function placed(trace: Trace, round: Round, loadStartNs: number): Trace & Pick<AnsweredOfLink, 'round' | 'period'> {
  const { atMs, isBrief, isAlone, lasts } = trace.sending
  const endMs = isAlone
    ? Math.max(round.tookMs + (lasts?.watched_ms ?? 0), ...round.exits.map((exit) => exit.atMs))
    : trace.untilMs
  const roundMs = (round.atNs - loadStartNs) / 1e6
  const period = { from_ms: Math.floor(roundMs + atMs), to_ms: Math.ceil(roundMs + endMs) }
  return { ...trace, round, ...(isBrief && { period }) }
}

/** Returns a function that marks a target if its name has turned out to be a poll's, or its request now makes it more often. */
function withLookalikes(plain: readonly Trace[], background: ReadonlySet<string>): (target: Target) => Target {
  const byRequest = Map.groupBy(plain, ({ sending }) => sending.request)
  const hasGrown = (target: Target): boolean => {
    const countIn = ({ calls }: Trace): number => calls.filter((call) => keyOf(call) === keyOf(target)).length
    // A single sending may have met the late retries of an earlier one.
    const latest = byRequest.get(target.request)?.slice(-2) ?? []
    return target.call !== null && latest.length > 1 && latest.every((trace) => countIn(trace) > target.nth)
  }
  return (target) => (background.has(keyOf(target)) || hasGrown(target) ? { ...target, hasLookalikes: true } : target)
}

/** Returns the calls that no request has caused, if there are several of a name. One may be a request's late work. */
function repeatedIn(round: Round, background: ReadonlySet<string>): RoundCall[] {
  const unowned = traceRound(round, background).unowned.filter(({ atMs }) => atMs >= 0)
  return [...Map.groupBy(unowned, keyOf).values()].flatMap((same) => (same.length > 1 ? same : []))
}

function answersIn(traces: readonly (Trace & { round: Round })[], requests: Survey['requests']): Answered[] {
  const failures = traces.filter(
    ({ sending: { question, isBrief, isWithdrawn } }) =>
      (showsReaction(question!.kind) || (isBrief && question!.kind === 'refused')) && !isWithdrawn,
  )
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
    error: works || sent.length === 0 ? null : (last?.error ?? last?.outcome ?? 'timeout'),
  }
}
