/** Makes one weakness of all parts with one cause, whether single requests or a load have shown them. */
import { calleeOf, callerOf, restartedBy, victimOf } from '@shared/call-by-call/settings'
import type { Weakness } from '@shared/checkup/weaknesses'
import { message } from '@shared/languages/message'
import { findingRank, type WeaknessKind } from '@shared/vocabulary/checkup'
import { distinct } from './broken'
import { hasId } from './known'

/** What one row shows of a weakness. */
export interface Part {
  weakness: Weakness
  /** of equally certain parts, the highest is quoted. Infinity = known; -Infinity = a symptom that a known one explains */
  weight: number
  /** what a load says about its cause; absent = single requests have shown it, or it can't be another's part */
  clues?: {
    /** the links of which one has caused it */
    suspects: string[]
    /** several services were broken, and the run doesn't tell which of them matters */
    isVague: boolean
    /** single requests have seen no timeout for any call on its link */
    hasNoTimeout: boolean
    /** only for a violated check */
    data?: {
      /** those whose effects it checks; empty = it may be about any */
      requests: string[]
      stopped: string[]
      /** the services that were stopped after some of the requests had been acknowledged */
      lostWith: string[]
      /** some were acknowledged when no further process was stopped */
      isAfterStop: boolean
    }
  }
}

/** Single requests name the very call, and can be repeated in seconds. */
export const ofKnown = (weakness: Weakness): Part => ({ weakness, weight: Infinity })

const isKnown = ({ weight }: Part): boolean => weight === Infinity

/** Returns the parts of each weakness by its id. A part that several weaknesses explain belongs to each, and joins none. */
export function byCause(parts: readonly Part[]): Map<string, Part[]> {
  const idsOf = (part: Part): string[] => {
    const causes = causesOf(part, parts)
    return causes.length > 0 ? distinct(causes.flatMap(idsOf)) : [part.weakness.id]
  }
  const members = parts.flatMap((part) => idsOf(part).map((id) => ({ id, part })))
  return new Map([...Map.groupBy(members, ({ id }) => id)].map(([id, own]) => [id, own.map(({ part }) => part)]))
}

/** Returns the parts that name the cause of a part better. Each relation leads to a more exact source, so none is circular. */
function causesOf(part: Part, all: readonly Part[]): Part[] {
  const { id, kind, requests } = part.weakness
  const same = part.clues ? all.filter((other) => isKnown(other) && other.weakness.id === id) : []
  if (same.length > 0) return same
  // An entry that is outside the list must not swallow a discovery.
  const others = all.filter(
    (other) => other !== part && other.weight > -Infinity && (part.weakness.is_expected || !other.weakness.is_expected),
  )
  // An id such as `no-recovery:db` fits each caller of db, so the links and the requests decide if they can.
  const mayFit = (other: Part): boolean => kind !== 'no-recovery' || isSuspect(part, other) || shareRequest(part, other)
  const named = others.filter((other) => part.clues && isKnown(other) && hasId(other.weakness, id) && mayFit(other))
  const related = others.filter((other) => other.weakness.id !== id && RELATIONS.some((isOf) => isOf(part, other)))
  if (named.length > 0)
    return named.some((one) => related.includes(one)) ? named.filter((one) => related.includes(one)) : named
  const isCovered = requests.every((name) => related.some(({ weakness }) => weakness.requests.includes(name)))
  return isCovered || (kind !== 'wrong-answers' && kind !== 'crowds-out') ? related : []
}

type Relation = (part: Part, cause: Part) => boolean

const isSuspect = ({ clues }: Part, { weakness: { link } }: Part): boolean =>
  link !== undefined && clues?.suspects.includes(link) === true

const isMoreExact = ({ clues }: Part, cause: Part): boolean =>
  clues !== undefined && (isKnown(cause) || (clues.isVague && cause.clues?.isVague === false))

const shareRequest = ({ weakness: a }: Part, { weakness: b }: Part): boolean =>
  a.requests.some((name) => b.requests.includes(name))

/** One process has one weakness of a kind on a link, unless stack traces lead to different lines. */
const isSameOnLink: Relation = (part, cause) => {
  const [a, b] = [part.weakness, cause.weakness]
  const isElsewhere = a.logged?.place && b.logged?.place && a.logged.place !== b.logged.place
  const isOfProcess = ['died', 'no-start', 'spreads'].includes(a.kind) && a.kind === b.kind && a.service === b.service
  return isOfProcess && !isElsewhere && isSuspect(part, cause) && isMoreExact(part, cause)
}

/** In all of these, a caller makes no further call. They differ in who notices that, and how. */
const GIVES_UP: readonly WeaknessKind[] = ['never-calls-again', 'blocked', 'stuck-worker', 'lost-feed']
const LASTING: readonly WeaknessKind[] = [...GIVES_UP, 'aborted-transaction', 'dead-connections', 'never-connects']

const isSameStandstill: Relation = (part, cause) => {
  const [a, b] = [part.weakness.kind, cause.weakness.kind]
  if (!isSuspect(part, cause)) return false
  if (a === 'no-recovery') return LASTING.includes(b) && isMoreExact(part, cause)
  // A caller that doesn't even get over a failed call can't replace a dead connection.
  if (a === 'dead-connections') return GIVES_UP.includes(b) && isKnown(cause)
  const isOfWorker = b === 'stuck-worker' && a !== b && cause.clues?.isVague === false
  return GIVES_UP.includes(a) && GIVES_UP.includes(b) && (isMoreExact(part, cause) || isOfWorker)
}

/** A caller that never gives up a call can't notice that its connection is dead. */
const isSameWait: Relation = ({ weakness: { kind, link }, clues }, cause) =>
  kind === 'dead-connections' && clues?.hasNoTimeout === true && cause.weakness.id === `long-wait:${link}`

/** Without a check, a write that was lost while its service restarted shows only as a 404 for those who ask for it. */
const isSameLoss: Relation = ({ weakness: { kind, service, error }, clues }, { weakness: { finding, retest } }) => {
  if (kind !== 'forgets' || clues?.data || !error?.startsWith('404')) return false
  if (finding !== 'lost-writes' || retest?.kind !== 'call-by-call') return false
  return retest.faults.some((fault) => (restartedBy(fault) ?? calleeOf(fault.link)) === service)
}

/** A check misses or counts twice the effect of a request, and the search has found that with the same kind of fault. */
const isSameDamage: Relation = ({ weakness, clues }, { weakness: cause }) => {
  const { retest } = cause
  if (clues?.data === undefined || retest?.kind !== 'call-by-call' || weakness.finding !== cause.finding) return false
  const { requests, stopped, lostWith, isAfterStop } = clues.data
  if (requests.length > 0 && !requests.some((name) => cause.requests.includes(name))) return false
  return retest.faults.some((fault) => {
    const [restarted, killed] = [restartedBy(fault), victimOf(fault)]
    if (restarted !== null) return lostWith.includes(restarted)
    if (killed !== null) return stopped.includes(killed)
    // A broker delivers a message again whether its acknowledgement or its consumer was lost.
    const isRedelivery = cause.finding === 'done-twice' && stopped.includes(callerOf(fault.link))
    const canMeetIt = isAfterStop || cause.finding !== 'lost-writes'
    return isRedelivery || (weakness.kind !== 'forgets' && canMeetIt && clues.suspects.includes(fault.link))
  })
}

/** The search tells apart the wrong answers that the facts and a load have together for a link. */
const isSameWrongAnswer: Relation = (part, cause) => {
  const [a, b] = [part.weakness, cause.weakness]
  if (a.kind !== 'wrong-answers' || b.kind !== a.kind || !isKnown(cause) || !shareRequest(part, cause)) return false
  if (part.clues) return isSuspect(part, cause)
  // The facts blame an outer caller that hides every error, and keep the ids of the calls further in.
  const isSameCall = b.link !== undefined && hasId(a, `wrong-answers:${calleeOf(b.link)}`)
  return a.retest?.kind === 'timeouts' && b.retest?.kind === 'call-by-call' && isSameCall
}

/** A request that fails even if the calls to a service fail at once doesn't lack a worker while they wait. */
const isSpreading: Relation = (part, cause) =>
  part.weakness.kind === 'crowds-out' &&
  cause.weakness.kind === 'spreads' &&
  shareRequest(part, cause) &&
  part.clues!.suspects.some((link) => cause.clues?.suspects.includes(link))

const RELATIONS = [isSameOnLink, isSameStandstill, isSameWait, isSameLoss, isSameDamage, isSameWrongAnswer, isSpreading]

export const byRank = (a: Weakness, b: Weakness): number =>
  Number(b.confirmed) - Number(a.confirmed) || findingRank(a.finding) - findingRank(b.finding)

/**
 * The worst confirmed part gives the symptom, and the most telling one with this id gives the words. If that
 * one is of another kind and tells only of a milder symptom, the words of the worst part follow.
 * @param causes the parts of all weaknesses by their ids, which no other one may claim
 */
export function merged(id: string, causes: ReadonlyMap<string, readonly Part[]>): Weakness {
  const parts = causes.get(id)!
  const ranked = parts.toSorted((a, b) => byRank(a.weakness, b.weakness))
  const all = ranked.map(({ weakness }) => weakness)
  const { finding, confirmed } = all[0]!
  const isDiscovery = ({ weakness }: Part): number => Number(weakness.confirmed && !weakness.is_expected)
  const [{ weakness: quoted }] = ranked
    .filter(({ weakness, weight }) => weakness.id === id && weight > -Infinity)
    .sort(
      (a, b) =>
        isDiscovery(b) - isDiscovery(a) ||
        Number(b.weakness.confirmed) - Number(a.weakness.confirmed) ||
        Number(b.weight > a.weight) - Number(a.weight > b.weight),
    ) as [Part]
  const equal = [quoted, ...all.filter((one) => one.confirmed === confirmed)]
  const shown = [quoted, ...all]
    .flatMap((one) => one.shown_by)
    .sort((a, b) => findingRank(a.finding) - findingRank(b.finding))
  const others = distinct([quoted, ...all].flatMap((one) => [one.id, ...(one.other_ids ?? [])]))
  const otherIds = others.filter((other) => !causes.has(other))
  const logged = equal.find((one) => one.logged?.place)?.logged ?? equal.find((one) => one.logged)?.logged
  // A part that another weakness shares would still show after this one is fixed.
  const isOwn = (part: Part): boolean => [...causes.values()].every((some) => some === parts || !some.includes(part))
  const retests = ranked
    .filter((part) => part.weight > -Infinity && !part.weakness.is_expected && isOwn(part))
    .flatMap(({ weakness }) => weakness.retest ?? [])
    .filter(({ kind }, at, each) => kind !== quoted.retest?.kind && each.findIndex((one) => one.kind === kind) === at)
  const { other_ids: _others, is_outage: _isOutage, ...rest } = quoted
  const worse = all.filter((one) => one.kind !== quoted.kind && byRank(one, quoted) < 0).slice(0, 1)
  const { sentences } = message.grammar
  const advice = [quoted, ...worse].flatMap((one) => one.advice ?? [])
  return {
    ...{ ...rest, finding, confirmed, requests: distinct(equal.flatMap(({ requests }) => requests)) },
    ...(finding === 'degraded' &&
      all.some((one) => one.is_outage && one.confirmed === confirmed) && { is_outage: true }),
    ...(worse.length > 0 && { sentence: sentences([quoted, ...worse].map(({ sentence }) => sentence)) }),
    ...(advice.length > 1 && { advice: sentences(advice) }),
    shown_by: [...new Map(shown.map((one) => [`${one.row} ${one.finding}`, one])).values()],
    ...(otherIds.length > 0 && { other_ids: otherIds }),
    ...(logged && { logged }),
    ...(retests.length > 0 && { other_retests: retests }),
  }
}
