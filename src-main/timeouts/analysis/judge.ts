/** Turns the rounds of a run into the timeouts of its system. */
import { callerOf } from '@shared/call-by-call/settings'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import { linkNames } from '@shared/plan/topology/services'
import type { Round, Target } from '@shared/run/records/round'
import type { RunEnd } from '@shared/run/report'
import type { TimeoutsSection } from '@shared/timeouts/settings'
import {
  type CallTimeouts,
  type LinkTimeouts,
  type NotMeasured,
  type Timeouts,
  longestTimeout,
} from '@shared/timeouts/timeouts'
import { FAILURE_KINDS } from '@shared/vocabulary/timeouts'
import { traitsOf } from '@shared/protocols/protocols'
import { briefName } from '../../call-by-call/search/calls'
import { adviseOn } from './advice'
import { measureCall } from './calls'
import { findFlags } from './flags'
import { measureIdle } from './idle'
import { nestCalls } from './nesting'
import { type Survey, surveyRounds } from './survey'
import { keyOf } from './traces'
import { damageOnLink, measureUses } from './uses'
import { mayBeCanceled } from './waits'

const say = message.timeouts.notMeasured

/**
 * @param plan has `timeouts`
 * @param loadStartNs since the run's origin
 */
export function judgeTimeouts(
  plan: Plan,
  rounds: readonly Round[],
  end: RunEnd | undefined,
  loadStartNs = 0,
): Timeouts {
  const section = plan.timeouts!
  const survey = surveyRounds(section, rounds, loadStartNs)
  const isBrief = section.ask === 'failures'
  const wanted = section.links ?? linkNames(plan.cluster)
  const links = wanted.flatMap((link) => measureLink(link, survey, rounds, section) ?? [])
  const measured = { links, requests: nestCalls(survey, section.requests) }
  const waitsMs = links.flatMap(({ calls, idle }) => [
    ...calls.flatMap(({ waits }) => Object.values(waits).map(({ watched_ms }) => watched_ms)),
    idle?.after_ms ?? 0,
  ])
  const isComplete = rounds.at(-1)?.purpose === 'end'
  // Only the budget lets a run complete before its measurement has.
  const isOverBudget = !isComplete && end === 'COMPLETED'
  const early = isComplete ? null : isOverBudget ? say.overBudget(section.budgetMs) : say.endedEarly
  const [first, last] = [rounds[0], rounds.at(-1)]
  return {
    links,
    flags: findFlags(measured),
    requests: measured.requests,
    not_measured: [
      ...(early ? [{ sentence: early }] : []),
      ...failedRequests(section.requests, survey),
      ...wanted.flatMap((link) =>
        gapsOf(link, links, survey, isComplete, section).map((sentence) => ({ link, sentence })),
      ),
    ],
    ...(isBrief && { uses: measureUses(survey, wanted) }),
    ...(section.slow === null && isComplete && { advice: adviseOn(measured, plan) }),
    inconclusive: wanted.length === 0 ? say.noLinks : links.length === 0 && !isOverBudget ? say.nothing : early,
    ...(section.ask === 'failures' && survey.background.size > 0 && { has_background: true }),
    longest_ms: section.longestMs,
    longest_wait_ms: Math.max(0, ...waitsMs),
    took_ms: first && last ? Math.round((last.atNs - first.atNs) / 1e6 + last.tookMs) : 0,
  }
}

function measureLink(
  link: string,
  survey: Survey,
  rounds: readonly Round[],
  section: TimeoutsSection,
): LinkTimeouts | null {
  const isBrief = section.ask === 'failures'
  const targets = survey.targets.filter((target) => target.link === link)
  const calls = targets.map((target) => measureCall(survey, target)).filter(hasFigures)
  const timeout = longestTimeout(calls)
  const needsNoWait = calls.length > 0 && (isBrief || targets.every(({ noWait }) => noWait))
  if (timeout.timeout_ms === undefined && !needsNoWait) return null
  const mostAfter = (kind: keyof CallTimeouts['after']): number | null =>
    Math.max(0, ...calls.map(({ after }) => after[kind]?.attempts ?? 0)) || null
  const idle = isBrief ? null : measureIdle(rounds, link, section.longestMs)
  const exited = [
    ...exitsWhenClosed(link, survey),
    ...rounds.flatMap(({ closed, exits }) => (closed === link ? exits.map(({ service }) => service) : [])),
  ]
  return {
    link,
    protocol: targets[0]!.protocol ?? null,
    ...timeout,
    attempts: Object.fromEntries(FAILURE_KINDS.map((kind) => [kind, mostAfter(kind)])) as LinkTimeouts['attempts'],
    ...(idle && { idle }),
    ...(isBrief && exited.includes(callerOf(link)) && { exits_when_closed: true }),
    calls: [...calls, ...damageOnLink(survey, link, calls)],
  }
}

/** Returns the services that have exited when the lab closed the idle connections of a link, to let a new one hang. */
const exitsWhenClosed = (link: string, { asked }: Survey): string[] =>
  asked.flatMap(({ sending: { question }, exits, hits }) =>
    question!.kind === 'connect' && question!.target.link === link && hits.length === 0
      ? exits.map(({ service }) => service)
      : [],
  )

const showsOwnWait = ({ waits, no_wait }: CallTimeouts): boolean =>
  no_wait !== undefined || (waits.answer !== undefined && waits.answer.seen !== 'canceled')

const hasFigures = ({ waits, after, no_wait }: CallTimeouts): boolean =>
  no_wait !== undefined || Object.keys({ ...waits, ...after }).length > 0

function failedRequests(names: readonly string[], { requests }: Survey): NotMeasured[] {
  return names.flatMap((name) => {
    const { traces, error } = requests.get(name)!
    if (traces.length > 0) return []
    return { sentence: error === null ? say.unsentRequest(name) : say.failedRequest(name, error) }
  })
}

/** Says what a link lacks, and why. */
function gapsOf(
  link: string,
  links: readonly LinkTimeouts[],
  survey: Survey,
  isComplete: boolean,
  section: TimeoutsSection,
): Message[] {
  const isBrief = section.ask === 'failures'
  const targets = survey.targets.filter((target) => target.link === link)
  if (targets.length === 0) return [isComplete ? whyUnreached(link, survey, section.requests) : say.endedBefore(link)]
  const { calls = [], protocol, idle } = links.find((one) => one.link === link) ?? {}
  // A brief measurement doesn't ask for the timeout of a call that ends with its outer call.
  const showsWait = (call: CallTimeouts): boolean => showsOwnWait(call) || (isBrief && call.waits.answer !== undefined)
  const isTimed = (target: Target): boolean => calls.some((call) => keyOf(call) === keyOf(target) && showsWait(call))
  const isByRoute = traitsOf(protocol).callsApplication
  const untimed = !calls.some(showsWait) ? targets.slice(0, 1) : isByRoute ? targets.filter((one) => !isTimed(one)) : []
  const surplus = survey.surplus.flatMap((target) => (target.link === link ? target.call! : []))
  const hasCrashed = exitsWhenClosed(link, survey).length > 0
  const isUncounted = ({ request, waits, after }: CallTimeouts): boolean =>
    request !== null && waits.answer !== undefined && !(after.reset?.attempts && after.silence?.attempts)
  return [
    ...untimed.map((target) => whyUntimed(target, survey, isComplete)),
    ...(calls.some(isUncounted) ? [say.uncounted(link)] : []),
    ...(calls.length > 0 && !idle && !isBrief ? [say.noIdle(link)] : []),
    ...(hasCrashed ? [say.exitsWhenClosed(link, callerOf(link))] : []),
    ...(surplus.length > 0 ? [say.surplus(link, surplus.length)] : []),
  ]
}

function whyUnreached(link: string, { requests, background }: Survey, listed: readonly string[]): Message {
  const calls = listed.flatMap((name) => requests.get(name)!.traces.flatMap((trace) => trace.calls))
  const isRare = calls.some((call) => call.link === link && !call.isLogin && !background.has(keyOf(call)))
  return isRare ? say.rareLink(link) : say.unusedLink(link)
}

function whyUntimed(target: Target, { asked }: Survey, isComplete: boolean): Message {
  const name = message.timeouts.callOn(target.call && briefName(target.call), target.link)
  const own = asked.filter(({ sending }) => keyOf(sending.question!.target) === keyOf(target))
  if (own.length > 0 && own.every(({ hits }) => hits.length === 0))
    return target.isCached ? say.cached(name) : say.missed(name)
  if (own.some(mayBeCanceled)) return say.canceled(name)
  if (own.some(({ sending }) => sending.question!.kind === 'silence')) return say.unclear(name)
  return isComplete ? say.skipped(name) : say.endedBefore(name)
}
