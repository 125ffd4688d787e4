/** The facts about how often a caller repeats a call. */
import { message } from '@shared/languages/message'
import { traitsOf } from '@shared/protocols/protocols'
import { endsOf } from '@shared/vocabulary/links'
import { RETRY_AFTER_MS } from '@shared/timeouts/settings'
import type { WeaknessKind } from '@shared/vocabulary/checkup'
import { flagOf, isUnpaused, type Subject } from '../../timeouts/analysis/flags'
import { isLonger, TOLERANCE } from '../../timeouts/analysis/waits'
import { promisesOf } from '../base-plan'
import { type Fact, type Facts, faultClause, type KindOfReaction, reactionsOf, requestsOf } from './fact'

const { title } = message.weaknesses
const say = message.checkupFacts

/** Three retries are common. */
export const SENSIBLE_ATTEMPTS_MAX = 4
/** Two layers that each retry once or twice stay below this. */
const CALLS_MAX = 5
/** Drivers and SDKs retry by themselves, with a backoff. */
export const PAUSED_CALLS_MAX = 10

/** Returns the reaction in which a failing call is multiplied most; undefined = it never is. */
export function stormOf(subject: Subject): KindOfReaction | undefined {
  const { call, link } = subject
  const { callsApplication } = traitsOf(link.protocol)
  const isStorm = (reaction: KindOfReaction): boolean => {
    const { kind, attempts, total, repeated_on: outer } = reaction
    if (kind === 'throttled' || (attempts ?? 1) < 2) return false
    // A worker may try for ever, and a driver may resend on each new connection, as long as they pause.
    if (call.is_late || (kind === 'reset' && !callsApplication))
      return isUnpaused(reaction) && attempts! > PAUSED_CALLS_MAX
    if (callsApplication && isUnpaused(reaction) && attempts! > SENSIBLE_ATTEMPTS_MAX) return true
    return (total ?? attempts!) > (callsApplication && outer.length > 0 ? CALLS_MAX : PAUSED_CALLS_MAX)
  }
  return reactionsOf(subject).find(isStorm)
}

/** Returns the link of the outermost caller that takes part in a storm. */
const originOf = (subject: Subject): string | undefined => {
  const storm = stormOf(subject)
  return storm && (storm.repeated_on.at(-1) ?? subject.call.link)
}

/** Calls multiply. All storms that one outer caller takes part in are one, which has the id of the first inner link. */
export function findStorms(facts: Facts, subject: Subject): Fact[] {
  const storm = stormOf(subject)
  if (!storm) return []
  const { link } = subject.call
  const origin = originOf(subject)!
  const related = facts.subjects.filter((one) => originOf(one) === origin).map(({ call }) => call.link)
  const outer = facts.subjects.flatMap((one) => (originOf(one) === origin ? stormOf(one)!.repeated_on : []))
  const place = related.find((one) => !outer.includes(one)) ?? link
  const isOfConnections = storm.kind === 'reset' && !traitsOf(subject.link.protocol).callsApplication && origin === link
  const flags = (['layered-retries', 'no-cap', 'no-pause'] as const).flatMap((kind) => {
    const flag = flagOf(kind, subject)
    return flag ? { ...flag, kind } : []
  })
  const counted = say.when(
    faultClause(storm.kind, link),
    say.sent(subject.caller, subject.sent, storm.total ?? storm.attempts!),
  )
  const isCounted = flags.some(({ kind }) => kind !== 'no-pause')
  return [
    {
      kind: isOfConnections ? 'reconnect-storm' : 'retry-storm',
      place,
      otherIds: kindsUnderLoad(facts, subject).map((kind) => `${kind}:${link}`),
      finding: 'degraded',
      title: (isOfConnections ? title.reconnectStorm : title.retryStorm)(...endsOf(place)),
      seen: [...(isCounted ? [] : [counted]), ...flags.map(({ sentence }) => sentence)],
      requests: requestsOf(facts, subject),
      link: place,
      fault: { link, kind: storm.kind },
      isFlagged: flags.length > 0,
    },
  ]
}

/** A load gives a storm the name of its symptom. One that it lacks would let an accepted wait accept a new storm. */
function kindsUnderLoad({ basis }: Facts, subject: Subject): WeaknessKind[] {
  const isTooLong = (ms?: number | null): boolean => isLonger(ms ?? 0, promisesOf(basis.description).waitsMs)
  const isWaitOfRetries =
    !isTooLong(subject.call.waits.answer?.ms) &&
    reactionsOf(subject).some(
      ({ kind, attempts, user }) => kind !== 'throttled' && (attempts ?? 1) > 1 && isTooLong(user?.after_ms),
    )
  return [
    ...(['retry-storm', 'reconnect-storm'] as const),
    ...(earlyPausesOf(subject).length > 0 ? (['retry-after-ignored'] as const) : []),
    ...(isWaitOfRetries ? (['long-wait'] as const) : []),
  ]
}

const earlyPausesOf = ({ call }: Subject): number[] =>
  call.after.throttled?.pauses_ms.filter((ms) => ms < RETRY_AFTER_MS * (1 - 2 * TOLERANCE)) ?? []

/** A throttled call is repeated before its `Retry-After` has passed. A few retries with a backoff do little harm. */
export function findEarlyRetries(facts: Facts, subject: Subject): Fact[] {
  const { link, after } = subject.call
  const early = earlyPausesOf(subject)
  // The same loop makes the storm, and has to change for that anyway.
  if (early.length === 0 || stormOf(subject)) return []
  return [
    {
      kind: 'retry-after-ignored',
      place: link,
      finding: 'degraded',
      title: title.retryAfterIgnored(...endsOf(link)),
      seen: [say.retriedEarly(subject.caller, subject.sent, early.length, early[0]!, RETRY_AFTER_MS)],
      requests: requestsOf(facts, subject),
      link,
      fault: { link, kind: 'throttled' },
      isExpected: !isUnpaused(after.throttled!) && early.length < SENSIBLE_ATTEMPTS_MAX,
      isFlagged: isUnpaused(after.throttled!),
    },
  ]
}
