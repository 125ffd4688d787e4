/**
 * Says which suspicions come from one bug. Many faults lead to the same result, and one bug can have several results.
 * Each result is confirmed by itself; only then are results joined into a finding.
 */
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import type { Effect } from '@shared/call-by-call/effects'
import type { SeenCall, Try } from '@shared/run/records/attempt'
import { traitsOf } from '@shared/protocols/protocols'
import { meantStatus } from '@shared/protocols/rpc/errors'
import { FINDING_KINDS } from '@shared/vocabulary/call-by-call'
import { callsApplication, isCommit, nameKey, writesTo } from './calls'
import type { Footprint } from './footprint'
import { effectKey } from './effects'
import type { Suspicion } from './outcome'

/** What the records say about the origin of a suspicion. */
export interface SuspicionOrigin {
  /** the service at which the failure ended, because it gave up, hid the error, or answered the user */
  service: string
  isKilled: boolean
  /** if something is done twice: the outermost call that was sent again */
  resent: SeenCall | null
  /** if something is half done: the store in which only the first of several writes in a row were made */
  tornIn: string | null
  /** the `effectKey` of what is missing */
  missing: string[]
}

interface Caused {
  suspicion: Suspicion
  cause: SuspicionOrigin
}

export function causeOf(suspicion: Suspicion, sent: Try, footprint: Footprint): SuspicionOrigin {
  const { kind, faults, isByRepeat, differences } = suspicion
  const last = faults.at(-1)!
  const hit = sent.calls.findLast(({ hitBy }) => hitBy !== undefined)
  const service = callerOf((hit ? outermostFailure(hit, sent.calls) : last).link)
  return {
    service,
    isKilled: last.fault === 'kill-caller' && callerOf(last.link) === service,
    resent: kind === 'done-twice' && !isByRepeat ? (resentCalls(sent, footprint)[0]?.call ?? null) : null,
    tornIn: kind === 'half-done' ? tornStore(suspicion, footprint) : null,
    missing: differences.filter(({ count, expected }) => count < expected).map(effectKey),
  }
}

/** Suspicions with the same key have the same result for the same reason, so only the first one is confirmed. */
export function resultKey({ suspicion, cause }: Caused, sent: Try): string {
  const { kind, isByRepeat, subjects, lacking, intended } = suspicion
  const { service, isKilled, resent, tornIn, missing } = cause
  const what = {
    'done-twice': isByRepeat ? [] : resent ? [nameKey(resent)] : [service, subjects.map(effectKey)],
    // A retry in memory fixes a loss after an error, but not one after a kill.
    lost: [service, missing, isKilled],
    'half-done': [service, tornIn ?? missing],
    'wrong-answer': [service, sent.answer.status, lacking],
  }[kind]
  return JSON.stringify([kind, isByRepeat, what, intended])
}

/**
 * Joins the results in which one service leaves the same sequence of steps unfinished. Each group begins with the
 * result that shows its bug best, and the groups keep the order in which they were found.
 */
export function byBug<T extends Caused>(results: readonly T[]): T[][] {
  const groups: T[][] = []
  const isHalfDone = ({ suspicion }: T): number => Number(suspicion.kind === 'half-done')
  for (const result of results.toSorted((a, b) => isHalfDone(a) - isHalfDone(b))) {
    const group = groups.find((others) => belongsTo(others, result))
    if (group) group.push(result)
    else groups.push([result])
  }
  const firstOf = (group: readonly T[]): number => Math.min(...group.map((one) => results.indexOf(one)))
  return groups.sort((a, b) => firstOf(a) - firstOf(b)).map((group) => group.sort(byClarity))
}

/**
 * Steps belong to one sequence if the failure of one also skips the later ones, so that one set of missing effects
 * contains the other. Effects that go missing independently have bugs of their own.
 */
function belongsTo(group: readonly Caused[], { suspicion, cause }: Caused): boolean {
  const first = group[0]!
  const isUnfinished = (one: Caused): boolean =>
    (one.suspicion.kind === 'lost' || one.suspicion.kind === 'half-done') && one.cause.tornIn === null
  if (!isUnfinished(first) || !isUnfinished({ suspicion, cause })) return false
  if (first.cause.service !== cause.service || first.suspicion.intended !== suspicion.intended) return false
  const hasLess = (other: Caused): boolean => other.cause.missing.every((key) => cause.missing.includes(key))
  const hasMore = (other: Caused): boolean => cause.missing.every((key) => other.cause.missing.includes(key))
  return first.suspicion.kind === suspicion.kind
    ? group.every((other) => hasLess(other) || hasMore(other))
    : group.some((other) => hasLess(other) && hasMore(other))
}

/** A kill comes before an error, because a plan with it holds only if the work outlives its process. */
const byClarity = (a: Caused, b: Caused): number =>
  a.suspicion.faults.length - b.suspicion.faults.length ||
  FINDING_KINDS.indexOf(a.suspicion.kind) - FINDING_KINDS.indexOf(b.suspicion.kind) ||
  Number(a.suspicion.isByRepeat) - Number(b.suspicion.isByRepeat) ||
  Number(b.cause.isKilled) - Number(a.cause.isKilled)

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
    return retry && call.isChanging && call.atMs >= 0 && usual > 0 && named(work).length > usual ? { call, retry } : []
  })
}

/** Follows a failure towards the user, as long as each service passes it on to its own caller. */
function outermostFailure(failed: SeenCall, calls: readonly SeenCall[]): SeenCall {
  const outer = calls
    .slice(0, calls.indexOf(failed))
    .findLast(
      (one) =>
        callsApplication(one) && calleeOf(one.link) === callerOf(failed.link) && one.atMs + one.tookMs >= failed.atMs,
    )
  const hasFailed = outer !== undefined && (outer.ending !== 'answered' || meantStatus(outer) >= 400)
  return hasFailed ? outermostFailure(outer, calls) : failed
}

function tornStore({ subjects: present, differences }: Suspicion, { calls }: Footprint): string | null {
  const writes = calls.filter((call) => call.isChanging && !isCommit(call))
  const makes = ({ link, call, protocol }: SeenCall, effects: readonly Effect[]): boolean =>
    effects.some(({ kind, at, name }) => {
      if (kind === 'calls') return at === link && name === call
      return (
        at === calleeOf(link) && (traitsOf(protocol).dataIn === 'keys' ? call.includes(name) : writesTo(call, name))
      )
    })
  const next = writes.find((call) => makes(call, differences))
  if (next === undefined) {
    // Functions and triggers write to tables that no statement names.
    const all = [...present, ...differences]
    return all.every(({ kind, at }) => kind !== 'calls' && at === all[0]!.at) ? all[0]!.at : null
  }
  const previous = writes.slice(0, writes.indexOf(next)).findLast(({ link }) => callerOf(link) === callerOf(next.link))
  const isTorn = !callsApplication(next) && (makes(next, present) || previous?.link === next.link)
  return isTorn ? calleeOf(next.link) : null
}
