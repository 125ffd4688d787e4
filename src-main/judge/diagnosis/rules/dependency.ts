/**
 * Problems between services: a dependency that answers with errors, late or not at all, and retries that multiply the
 * calls. Trouble travels up the call graph, so a link is blamed only if nothing behind it is in trouble.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Evidence } from '@shared/run/figures/diagnosis'
import { endsOf } from '@shared/vocabulary/links'
import type { Cause } from '@shared/vocabulary/diagnosis'
import type { RollingBaseline } from '../baseline'
import type { DependencySecond } from '../dependencies'
import type { Rule, RuleContext, Sign } from '../rule'

const say = message.evidence

/** A link is in trouble if this share of its calls, and at least this many, went wrong. */
const BAD_SHARE = 0.2
const BAD_MIN = 2
const SLOW_TIMES = 3
/** A busy machine delays calls by some tens of ms. */
const SLOW_MORE_MS = 50
/** Trouble behind a service shows in front of it for this many seconds, until its retries have ended. */
const LINGERS_S = 3

interface Trouble {
  cause: Cause
  evidence: Sign['evidence'][number]
}

const trouble = (
  cause: Cause,
  what: Message,
  value: number,
  usual: number | null,
  unit: Evidence['unit'],
): Trouble => ({
  cause,
  evidence: { what, value, usual, unit },
})

/** Returns what is wrong with a link in one second, whoever is to blame; null = nothing. */
export function troubleOf(second: DependencySecond, baseline: RollingBaseline): Trouble | null {
  const { link, answered, errors, answerMs, givenUp, cut, overdue, sentBytes, receivedBytes } = second
  const usual = (reading: string): number | null => baseline.of(`${reading} ${link}`)
  const [usualBytes, usualMs] = [usual('received'), usual('answer')]
  if (usualBytes === null) return null
  const all = answered + givenUp + cut
  const isMany = (count: number, before: number | null): boolean =>
    count >= BAD_MIN && count >= BAD_SHARE * all + 2 * (before ?? 0)
  if (isMany(givenUp, usual('given-up')))
    return trouble('no-answer', say.givenUp(link), givenUp, usual('given-up'), '/s')
  if (isMany(errors + cut, usual('errors')))
    return trouble('error-answers', say.failedCalls(link), errors + cut, usual('errors'), '/s')
  if (answerMs !== null && usualMs !== null && answerMs >= Math.max(SLOW_TIMES * usualMs, usualMs + SLOW_MORE_MS))
    return trouble('latency', say.answerTime(link), answerMs, usualMs, 'ms')
  if (answered === 0 && isMany(overdue, usual('overdue')))
    return trouble('no-answer', say.overdueCalls(link), overdue, usual('overdue'), '')
  // A caller of a database can wait without a call, for a login or for a statement to be prepared.
  const isSilent =
    (usualMs === null || second.calls + answered === 0) && usualBytes > 0 && sentBytes > 0 && receivedBytes === 0
  return isSilent ? trouble('no-answer', say.receivedBytes(link), 0, usualBytes, '/s') : null
}

/** Whether the link was in trouble in this second or shortly before. */
function wasInTrouble(link: string, { second, before, baseline }: RuleContext): boolean {
  return [...before.slice(-LINGERS_S), second].some((one) => troubleOf(one.dependencies.get(link)!, baseline) !== null)
}

const hasProblem = (service: string, { services, isExplained }: RuleContext): boolean =>
  services.find(({ name }) => name === service)!.nodes.some(isExplained)

/** Whether the service, or anything that it depends on, has a problem of its own. */
function isTroubleBehind(service: string, context: RuleContext, visited = new Set<string>()): boolean {
  if (visited.has(service)) return false
  visited.add(service)
  const { calls } = context.services.find(({ name }) => name === service)!
  return (
    hasProblem(service, context) ||
    calls.some((called) => {
      const link = `${service}->${called}`
      return context.isExplained(link) || wasInTrouble(link, context) || isTroubleBehind(called, context, visited)
    })
  )
}

/** Whether the processes at both ends of a link, and all that lies behind it, are well. */
function isAlone(link: string, context: RuleContext): boolean {
  const [from, to] = endsOf(link)
  return !hasProblem(from, context) && !isTroubleBehind(to, context, new Set([from]))
}

function signsOf(cause: Cause, context: RuleContext): Sign[] {
  return [...context.second.dependencies.values()].flatMap((second) => {
    const found = troubleOf(second, context.baseline)
    return found?.cause === cause && isAlone(second.link, context)
      ? [{ about: second.link, evidence: [found.evidence], isContinuous: cause === 'latency' }]
      : []
  })
}

export const errorAnswers: Rule = {
  cause: 'error-answers',
  needs: ['calls'],
  detect: (context) => signsOf('error-answers', context),
}

/** The answers take at least 3 × baseline and 50 ms more. */
export const slowAnswers: Rule = {
  cause: 'latency',
  needs: ['calls'],
  detect: (context) => signsOf('latency', context),
}

/**
 * Calls get no answer. From outside, a cut link looks the same as a delay that is longer than the caller waits, so the
 * cause doesn't tell them apart.
 */
export const noAnswer: Rule = {
  cause: 'no-answer',
  needs: ['calls'],
  detect: (context) => [...signsOf('no-answer', context), ...fallenQuiet(context)],
}

/**
 * Attempts to connect that hang or are refused leave no trace, and neither does an open breaker: the link just falls
 * quiet. But so does every link that comes after a failing step, or behind a cache. So it is a sign only if the link
 * has just gone without answers, or if users' requests fail and nothing else shows why.
 */
function fallenQuiet(context: RuleContext): Sign[] {
  const { second, before, baseline, services } = context
  const all = [...second.dependencies.values()]
  const usualBytes = (link: string): number => baseline.of(`received ${link}`) ?? 0
  const quiet = all
    .filter(({ link, sentBytes, receivedBytes }) => usualBytes(link) > 0 && sentBytes + receivedBytes === 0)
    .filter((one) => troubleOf(one, baseline) === null)
    .map(({ link }) => link)
  const isAnyOther =
    services.some(({ name }) => hasProblem(name, context)) || all.some(({ link }) => wasInTrouble(link, context))
  const hasGoneUnanswered = (link: string): boolean => {
    const last = before
      .map((one) => one.dependencies.get(link)!)
      .findLast((one) => one.sentBytes > 0 || one.givenUp > 0)
    return last !== undefined && troubleOf(last, baseline)?.cause === 'no-answer'
  }
  const isBehindQuiet = (link: string): boolean => quiet.some((other) => endsOf(other)[1] === endsOf(link)[0])
  const known = quiet.filter(hasGoneUnanswered)
  const suspects = known.length > 0 || isAnyOther ? known : quiet.filter((link) => !isBehindQuiet(link))
  if (second.clients.bad < BAD_MIN) return []
  return suspects
    .filter((link) => endsOf(link).every((service) => !hasProblem(service, context)))
    .map((link) => ({
      about: link,
      evidence: [{ what: say.quiet(link), value: 0, usual: usualBytes(link), unit: '/s' }],
    }))
}

const STORM_TIMES = 2
const STORM_CALLS_MIN = 10

/** A link in trouble carries at least twice as many calls for each request of a user as in the baseline. */
export const multipliedCalls: Rule = {
  cause: 'retry-storm',
  needs: ['calls'],
  explainsNothingElse: true,
  detect({ second: { dependencies, clients }, baseline }) {
    const usualDue = baseline.of('due')
    if (!usualDue || clients.due === 0) return []
    return [...dependencies.values()].flatMap((second): Sign[] => {
      const { link, calls } = second
      const [value, usual] = [calls / clients.due, (baseline.of(`calls ${link}`) ?? 0) / usualDue]
      const isStorm = usual > 0 && calls >= STORM_CALLS_MIN && value >= STORM_TIMES * usual
      return isStorm && troubleOf(second, baseline) !== null
        ? [{ about: link, evidence: [{ what: say.callsPerRequest(link), value, usual, unit: '' }] }]
        : []
    })
  },
}
