/**
 * Says which suspicions come from one bug. Many faults lead to the same result, and one bug can have several results.
 * Each result is confirmed by itself; only then are results joined into a finding.
 */
import { calleeOf, callerOf, restartedBy, victimOf } from '@shared/call-by-call/settings'
import type { SeenCall, Try } from '@shared/run/records/attempt'
import { FINDING_KINDS } from '@shared/vocabulary/call-by-call'
import {
  callsApplication,
  isInTransaction,
  isProminent,
  isPublish,
  nameKey,
  outermostFailure,
  wasAccepted,
  wasCommitted,
} from './calls'
import { effectKey } from './columns'
import type { Footprint } from './footprint'
import { explainLoss, type LostMessage } from './messages'
import type { Suspicion } from './suspicion'

/** What the records say about the origin of a suspicion. */
export interface SuspicionOrigin {
  /** the service at which the failure ended, because it gave up, hid the error, or answered the user */
  service: string
  isKilled: boolean
  /** if something is done twice: the outermost call that was sent again */
  resent: SeenCall | null
  /** if something is half done: the store in which only the first of several writes in a row were made */
  tornIn: string | null
  /** if something is lost: what the wire shows about its message */
  lostMessage: LostMessage[]
  /** the `effectKey` of what is missing */
  missing: string[]
  /** a programmer would look for the broken call */
  isProminent: boolean
}

interface Caused {
  suspicion: Suspicion
  cause: SuspicionOrigin
}

export function causeOf(suspicion: Suspicion, sent: Try, footprint: Footprint): SuspicionOrigin {
  const { kind, faults, isByRepeat, differences } = suspicion
  const last = faults.at(-1)!
  const hit = sent.calls.findLast(({ hitBy }) => hitBy !== undefined)
  const service = restartedBy(last) ?? callerOf((hit ? outermostFailure(hit, sent.calls) : last).link)
  // If the user has got its error, the publisher has noticed, and the bug is in how it treats the repeat.
  const isFailedPublish = isByRepeat && hit !== undefined && isPublish(hit)
  return {
    service,
    isKilled: victimOf(last) === service,
    resent: kind === 'done-twice' && !isByRepeat ? (resentCalls(sent, footprint)[0]?.call ?? null) : null,
    tornIn: kind === 'half-done' ? tornStore(suspicion, sent, footprint) : null,
    lostMessage: kind === 'lost' && !isFailedPublish ? explainLoss(faults, sent, footprint.calls) : [],
    missing: differences.filter(({ count, expected }) => count < expected).map(effectKey),
    isProminent: hit === undefined || isProminent(hit),
  }
}

/** Suspicions with the same key have the same result for the same reason, so only the first one is confirmed. */
export function resultKey({ suspicion, cause }: Caused, sent: Try): string {
  const { kind, isByRepeat, subjects, lacking, question, intended } = suspicion
  if (question) return JSON.stringify(question.entry)
  const { service, isKilled, resent, tornIn, missing, lostMessage } = cause
  const what = {
    'done-twice': [isByRepeat ? '' : resent ? nameKey(resent) : service, subjects.map(effectKey)],
    // A retry in memory fixes a loss after an error, but not one after a kill.
    lost: [service, missing, isKilled, lostMessage],
    'half-done': [service, tornIn, missing],
    'wrong-answer': [service, sent.answer.status, lacking],
  }[kind]
  return JSON.stringify([kind, isByRepeat, what, intended])
}

/**
 * Joins the results that one remedy fixes. Each group begins with the
 * result that shows its bug best, and the groups keep the order in which they were found.
 */
export function byBug<T extends Caused>(results: readonly T[], isIdempotent: boolean): T[][] {
  const groups: T[][] = []
  const isHalfDone = ({ suspicion }: T): number => Number(suspicion.kind === 'half-done')
  for (const result of results.toSorted((a, b) => isHalfDone(a) - isHalfDone(b))) {
    const group = groups.find((others) => belongsTo(others, result, isIdempotent))
    if (group) group.push(result)
    else groups.push([result])
  }
  const firstOf = (group: readonly T[]): number => Math.min(...group.map((one) => results.indexOf(one)))
  return groups.sort((a, b) => firstOf(a) - firstOf(b)).map((group) => group.sort(byClarity))
}

/**
 * The writes in a row to one store are one bug. Steps belong to one sequence if the failure of one
 * also skips the later ones, so that one set of missing effects contains the other. Effects that go missing independently
 * have bugs of their own.
 */
function belongsTo(group: readonly Caused[], result: Caused, isIdempotent: boolean): boolean {
  const [first, { suspicion, cause }] = [group[0]!, result]
  if (first.suspicion.question || suspicion.question || first.suspicion.intended !== suspicion.intended) return false
  // Whoever sends a message again, its consumer has to cope with that.
  const retryOf = (call: SeenCall): string => (call.message ? '' : nameKey(call))
  const isOtherRetry = ({ cause: { resent } }: Caused): boolean =>
    resent !== null && cause.resent !== null && retryOf(resent) !== retryOf(cause.resent)
  if (group.some(isOtherRetry)) return false
  if (suspicion.kind === 'done-twice') return group.some((other) => hasSameRemedy(other, result, isIdempotent))
  // A service that consumes one message and publishes another can lose each in its own way.
  const reasons = [...group, result].flatMap(({ cause: { lostMessage } }) => lostMessage.slice(0, 1))
  if (reasons.length > 1 && cause.lostMessage.length > 0)
    return reasons.every(({ why, link }) => why === reasons[0]!.why && link === reasons[0]!.link)
  // No confirm helps a service that fails before it publishes.
  if (reasons.length > 0 && suspicion.kind !== 'lost') return false
  if (first.cause.service !== cause.service || first.cause.tornIn !== cause.tornIn) return false
  if (cause.tornIn !== null) return true
  const isUnfinished = (one: Caused): boolean => one.suspicion.kind === 'lost' || one.suspicion.kind === 'half-done'
  if (!isUnfinished(first) || !isUnfinished(result)) return false
  const hasLess = (other: Caused): boolean => other.cause.missing.every((key) => cause.missing.includes(key))
  const hasMore = (other: Caused): boolean => cause.missing.every((key) => other.cause.missing.includes(key))
  return first.suspicion.kind === suspicion.kind
    ? group.every((other) => hasLess(other) || hasMore(other))
    : group.some((other) => hasLess(other) && hasMore(other))
}

/**
 * One retry is one bug, and so is the user's repeat. If the request is meant to be idempotent, making it so fixes both
 * where they double the same effects.
 */
function hasSameRemedy(a: Caused, b: Caused, isIdempotent: boolean): boolean {
  if (a.suspicion.kind !== b.suspicion.kind) return false
  if (a.cause.resent && b.cause.resent) return true
  const repeats = [a, b].filter(({ suspicion }) => suspicion.isByRepeat).length
  const [first, second] = [a, b].map(({ suspicion }) => String(suspicion.subjects.map(effectKey)))
  return repeats === 2 || (repeats === 1 && isIdempotent && first === second)
}

/** A kill comes before an error, because a plan with it holds only if the work outlives its process. */
const byClarity = (a: Caused, b: Caused): number =>
  a.suspicion.faults.length - b.suspicion.faults.length ||
  FINDING_KINDS.indexOf(a.suspicion.kind) - FINDING_KINDS.indexOf(b.suspicion.kind) ||
  Number(a.suspicion.isByRepeat) - Number(b.suspicion.isByRepeat) ||
  Math.sign(b.cause.lostMessage.length) - Math.sign(a.cause.lostMessage.length) ||
  Number(restartsBroker(a)) - Number(restartsBroker(b)) ||
  Number(b.cause.isProminent) - Number(a.cause.isProminent) ||
  Number(b.cause.isKilled) - Number(a.cause.isKilled)

const restartsBroker = ({ suspicion }: Caused): boolean =>
  suspicion.faults.some(({ fault }) => fault === 'restart-broker')

/**
 * Returns the changing calls that began before the first fault and were sent again after it, outermost first. A call
 * that the request makes several times anyway counts only if it was made more often than that.
 */
export function resentCalls({ calls }: Try, footprint: Footprint): { call: SeenCall; retry: SeenCall }[] {
  const work = calls.filter((call) => call.hitBy !== undefined || (call.nth !== undefined && !call.isEmpty))
  const hitAt = work.findIndex(({ hitBy }) => hitBy !== undefined)
  const before = new Map(work.slice(0, hitAt + 1).map((call) => [nameKey(call), call]))
  return [...before].flatMap(([key, call]) => {
    const named = (some: readonly SeenCall[]): SeenCall[] => some.filter((one) => nameKey(one) === key)
    const usual = named(footprint.calls).length
    const [retry] = named(work.slice(hitAt + 1))
    const isWrite = named(footprint.writes).length > 0
    return retry && isWrite && call.atMs >= 0 && usual > 0 && named(work).length > usual ? { call, retry } : []
  })
}

/** Returns the store that a service writes to several times in a row, if it has made only the first of these writes. */
function tornStore({ subjects: present, differences }: Suspicion, { calls }: Try, footprint: Footprint): string | null {
  const writes = footprint.writes.filter(({ kind }) => kind !== 'transaction')
  const wasMade = (usual: SeenCall): boolean => {
    const isLasting = (call: SeenCall): boolean => !isInTransaction(usual, footprint.calls) || wasCommitted(call, calls)
    const same = calls.filter((call) => nameKey(call) === nameKey(usual) && wasAccepted(call) && isLasting(call))
    return same.length >= usual.nth!
  }
  const next = writes.find((call) => !wasMade(call))
  if (next === undefined) {
    const all = [...present, ...differences]
    return all.every(({ kind, at }) => kind !== 'calls' && kind !== 'shown' && at === all[0]!.at) ? all[0]!.at : null
  }
  const previous = writes.slice(0, writes.indexOf(next)).findLast(({ link }) => callerOf(link) === callerOf(next.link))
  return !callsApplication(next) && previous?.link === next.link ? calleeOf(next.link) : null
}
