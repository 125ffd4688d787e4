/** The facts about damage: a process that exits, a failure that outlasts its fault, and an answer that is wrong. */
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import { namedRequestsOf } from '@shared/descriptions/description'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { roughMs } from '@shared/result/words/waits'
import { endsOf } from '@shared/vocabulary/links'
import type { LastingDamage } from '@shared/timeouts/timeouts'
import type { WeaknessKind } from '@shared/vocabulary/checkup'
import { flagOf, type Subject } from '../../timeouts/analysis/flags'
import { isWorker } from '../paths'
import { IN_FAILED_TRANSACTION, WAIT_MS_MIN } from '../weaknesses/evidence'
import {
  experimentsFor,
  type Fact,
  type Facts,
  faultClause,
  type KindOfReaction,
  outcomesOn,
  outerLinks,
  reactionsOf,
  requestsOf,
  subjectsOn,
  tellOutcome,
  userClause,
} from './fact'

const { title } = message.weaknesses
const say = message.checkupFacts

/** A process exits when a call fails, or when an idle connection is closed. One further out has met the failure on its own link, so that is blamed. */
export function findExits(facts: Facts, subject: Subject): Fact[] {
  const { link, request, waits } = subject.call
  const exits = [
    ...reactionsOf(subject).flatMap(({ kind, exited = [] }) => exited.map((service) => ({ kind, service }))),
    ...(waits.stall?.seen === 'exited' ? [{ kind: 'stall' as const, service: subject.caller }] : []),
    ...(subject.link.exits_when_closed ? [{ kind: 'closed' as const, service: subject.caller }] : []),
  ]
  const isRestarted = (service: string): boolean => facts.timeouts.restarted_by_policy?.includes(service) ?? false
  // Exiting is how many workers reconnect, and no user meets the pause.
  const harmful = exits.filter(({ service }) => !isRestarted(service) || !isWorker(service, facts.basis.plan))
  return harmful.map(({ kind, service }): Fact => {
    const own = [link, ...outerLinks(facts, request, link)].find((one) => callerOf(one) === service) ?? link
    const fault = kind === 'closed' ? say.idleClosed(calleeOf(link)) : faultClause(kind, link, subject)
    return {
      kind: 'died',
      place: `${service}->${calleeOf(own)}`,
      otherIds: [`died:${service}->${calleeOf(link)}`],
      finding: isRestarted(service) ? 'degraded' : 'no-recovery',
      title: title.died(service, calleeOf(own)),
      seen: [say.when(fault, say.exited(service))],
      requests: requestsOf(facts, subject),
      link: own,
      fault: { link, kind: kind === 'closed' ? 'reset' : kind },
      ...(kind === 'closed' && { underLoad: `${calleeOf(link)}-down` }),
    }
  })
}

/**
 * A request goes on failing after the fault. If an outer link or the one before a fallback falls silent in the same way,
 * this one only gets no work.
 */
export function findLastingDamage(facts: Facts, subject: Subject): Fact[] {
  const { link, request, fallback_of: failed } = subject.call
  const before = [...(failed ? [failed.link] : []), ...outerLinks(facts, request, link)]
  const stopsCalling = (one: string): boolean =>
    subjectsOn(facts, one).some((other) => reactionsOf(other).some(({ lasts }) => lasts?.calls_again === false))
  return reactionsOf(subject).flatMap((reaction): Fact[] => {
    const { kind: faultKind, lasts } = reaction
    if (!lasts) return []
    const own = (lasts.calls_again ? undefined : before.findLast(stopsCalling)) ?? link
    const [kind, ownTitle] = nameOfDamage(facts, own, reaction, lasts)
    const [caller, called] = endsOf(own)
    const why = lasts.calls_again ? lasts.error && say.stillError(called, lasts.error) : say.noCall(caller, called)
    const after = (lasts.outlasts_restart ? say.outlastsRestart : say.lasts)(
      faultClause(faultKind, link, subject),
      roughMs(lasts.watched_ms),
      userClause(request!, lasts.user),
    )
    return [
      {
        kind,
        place: kind === 'no-recovery' ? called : own,
        otherIds: lasts.calls_again ? [`${kind}:${link}`, `no-recovery:${calleeOf(link)}`] : idsOfStandstill(link),
        finding: 'no-recovery',
        title: ownTitle,
        seen: [after, ...(why && !lasts.outlasts_restart ? [why] : [])],
        ...(lasts.outlasts_restart && { advice: say.cacheNoFailures }),
        told: request!,
        requests: requestsOf(facts, subject),
        link: own,
        fault: { link, kind: faultKind },
      },
    ]
  })
}

/** A load names a caller that makes no further call by who notices that, and how. */
const idsOfStandstill = (link: string): string[] => [
  ...['never-calls-again', 'blocked', 'stuck-worker'].map((kind) => `${kind}:${link}`),
  `no-recovery:${calleeOf(link)}`,
]

function nameOfDamage(
  { basis }: Facts,
  link: string,
  { kind }: KindOfReaction,
  { calls_again: callsAgain, error, user, outlasts_restart: isStored }: LastingDamage,
): [WeaknessKind, Message] {
  const ends = endsOf(link)
  const isWaiting = user.got === 'none' || user.after_ms >= WAIT_MS_MIN
  if (isStored) return ['never-calls-again', say.title.cachesFailure(...ends)]
  if (error === IN_FAILED_TRANSACTION) return ['aborted-transaction', title.abortedTransaction(...ends)]
  if (callsAgain && kind === 'silence' && !error) return ['dead-connections', title.deadConnections(...ends)]
  if (callsAgain) return ['no-recovery', say.title.noRecovery(...ends)]
  if (isWorker(ends[0], basis.plan)) return ['stuck-worker', title.neverCallsAgain(...ends)]
  return isWaiting ? ['blocked', title.blocked(...ends)] : ['never-calls-again', title.neverCallsAgain(...ends)]
}

/** A caller doesn't resume its work after its one connection to a broker was reset. */
export function findLostConnections(facts: Facts, subject: Subject): Fact[] {
  const flag = flagOf('no-reconnect', subject)
  if (!flag) return []
  const { link } = subject.call
  return [
    {
      kind: isWorker(subject.caller, facts.basis.plan) ? 'stuck-worker' : 'never-calls-again',
      place: link,
      otherIds: idsOfStandstill(link),
      finding: 'no-recovery',
      title: say.title.noReconnect(...endsOf(link)),
      seen: [flag.sentence],
      advice: message.timeouts.remedies['no-reconnect'],
      requests: requestsOf(facts, subject),
      link,
      fault: { link, kind: 'reset' },
      isFlagged: true,
    },
  ]
}

/** An answer claims success, but is wrong. If an error on an outer link does the same, that caller hides every failure. */
export function findWrongAnswers(facts: Facts, link: string): Fact[] {
  return outcomesOn(facts, link)
    .filter(({ user }) => user.is_wrong)
    .map((outcome): Fact => {
      const { request, kind } = outcome
      const hidesErrors = (one: string): boolean =>
        outcomesOn(facts, one).some((it) => it.request === request && it.kind === 'error' && it.user.is_wrong)
      const own = outerLinks(facts, request, link).findLast(hidesErrors) ?? link
      return {
        kind: 'wrong-answers',
        place: calleeOf(own),
        otherIds: [calleeOf(link), ...experimentsFor(facts, { link, kind })].map((place) => `wrong-answers:${place}`),
        finding: 'wrong-answers',
        title: say.title.wrongAnswers(...endsOf(own)),
        seen: [tellOutcome(outcome)],
        told: request,
        requests: [request],
        link: own,
        fault: { link, kind },
        isExpected: kind === 'garbled' && !checksContent(facts, request),
      }
    })
}

/** Few services validate what they only pass on. That is a flaw if the description says what an answer has to contain. */
const checksContent = ({ basis: { description } }: Facts, request: string): boolean =>
  description !== null &&
  namedRequestsOf(description).some(
    ({ name, has, lacks = [], contains }) => name === request && has.length + lacks.length + contains.length > 0,
  )
