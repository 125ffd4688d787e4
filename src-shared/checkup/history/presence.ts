/**
 * Decides whether a weakness of one check-up is in another. It is gone only if that one has examined its place in the way
 * that showed it, and nothing else there can hide it. Lists, rechecks and comparisons all use this definition.
 */
import { message } from '../../languages/message'
import type { Text } from '../../languages/text'
import { findingRank, type Presence, type WeaknessKind } from '../../vocabulary/checkup'
import { formerIdAmong } from '../accepted'
import type { Checkup } from '../checkup'
import { isExpected } from '../harm'
import type { Retest, Weakness } from '../weaknesses'
import { examinationOf } from './examination'
import type { Coverage } from './history'
import { isRecheck } from './recheck'
import { linksIn, retestOf, retestsOf, showingRow } from './retest'

const say = message.recheck.why

export interface Answer {
  answer: Presence
  sentence: Text
}

/** The parts that a system has at some time. */
export type Parts = Pick<Checkup, 'graph'> & { coverage?: Pick<Coverage, 'requests' | 'experiments'> }

/** @param own the check-up that has the weakness */
export function presenceOf(weakness: Weakness, own: Checkup, other: Checkup): Answer {
  const [same] = matchesOf(weakness, own, other)
  if (same && !isMitigated(weakness, same)) return { answer: 'still-there', sentence: same.sentence }
  const missing = missingPart(weakness, own, other)
  if (missing !== null) return { answer: 'obsolete', sentence: missing }
  const { isExamined, sentence } = examinationOf(weakness, own, other)
  const hiding = other.weaknesses?.find((one) => canHide(one, weakness, own, other))
  if (hiding) return { answer: 'unknown', sentence: say.hidden(hiding.title) }
  if (!isExamined) return { answer: 'unknown', sentence }
  const evidence = same ? say.mitigated(same.sentence) : sentence
  return { answer: 'gone', sentence: message.grammar.sentences([evidence, ...doubtsAbout(weakness, own, other)]) }
}

/** Returns the weaknesses of the other check-up that are this one. A cause that was `*->db` can have become two. */
export function matchesOf(weakness: Weakness, own: Checkup, { weaknesses: others = [] }: Checkup): Weakness[] {
  const exact = others.filter(({ id }) => id === weakness.id)
  if (exact.length > 0) return exact
  const siblings = own.weaknesses ?? []
  const namesIt = (a: Weakness, withA: readonly Weakness[], b: Weakness, withB: readonly Weakness[]): boolean =>
    (a.other_ids?.includes(b.id) && !areDistinct(a, b)) || formerIdAmong(idsOf(withB), a, withA) === b.id
  // Two links can share the id `*->db`, so only a shared fault of a search makes a match.
  const sharesFault = (one: Weakness): boolean =>
    one.retest?.kind === 'call-by-call' && (one.other_ids ?? []).some((id) => weakness.other_ids?.includes(id))
  // One that stood beside it has its own entry, unless a later check-up has found that both are one bug.
  const hasAbsorbed = (one: Weakness): boolean =>
    one.retest?.kind === 'call-by-call' ||
    (one.other_ids?.includes(weakness.id) === true &&
      !siblings.some(({ id, other_ids: ids }) => id === one.id && ids?.includes(weakness.id)) &&
      findingRank(one.finding) <= findingRank(weakness.finding))
  const candidates = others.filter((one) => hasAbsorbed(one) || !idsOf(siblings).includes(one.id))
  const named = candidates.filter(
    (one) => namesIt(one, others, weakness, siblings) || namesIt(weakness, siblings, one, others),
  )
  return named.length > 0 ? named : candidates.filter((one) => sharesFault(one) && !idsOf(siblings).includes(one.id))
}

/**
 * A load can take a storm of retries for a long wait, so a storm has that id too. Single requests tell them apart. But a
 * caller that doesn't recover on a link has one weakness, whether its users then wait or get an error.
 */
function areDistinct(a: Weakness, b: Weakness): boolean {
  const isOneStandstill = a.link === b.link && [a, b].every(({ finding }) => finding === 'no-recovery')
  return a.kind !== b.kind && !isOneStandstill && [a, b].every(({ retest }) => retest?.kind === 'timeouts')
}

const idsOf = (weaknesses: readonly Weakness[]): string[] => weaknesses.map(({ id }) => id)

/** Whether only something expected is left of it, as when a missing timeout has become one of 3 s. */
const isMitigated = (before: Weakness, now: Weakness): boolean =>
  before.retest !== undefined && !isExpected(before) && isExpected(now)

/** Names what a weakness needs and the system no longer has; null = it has all that. */
export function missingPart(weakness: Weakness, own: Checkup, now: Parts): Text | null {
  const retest = retestOf(weakness, own)
  const areRemoved = (names: readonly string[], namesIn: (parts: Parts) => string[] | undefined): boolean =>
    names.length > 0 && names.every((name) => namesIn(own)?.includes(name) && namesIn(now)?.includes(name) === false)
  const service = [weakness.service, showingRow(weakness, own).target].find(
    (one) => one && areRemoved([one], servicesIn),
  )
  if (service) return say.noService(service)
  const links = [[weakness.link ?? []].flat(), retest.kind === 'timeouts' ? retest.links : []]
  const removed = links.find((some) => areRemoved(some, linksIn))
  if (removed) return say.noLinks(removed)
  const requests = requestsOf(weakness, retest)
  const isUnknown = (name: string): boolean => now.coverage?.requests.includes(name) === false
  if (requests.length > 0 && requests.every(isUnknown)) return say.noRequests(requests)
  const isDropped = retest.kind === 'load' && areRemoved([retest.experiment], ({ coverage }) => coverage?.experiments)
  return isDropped ? say.noExperiment(retest.experiment) : null
}

const servicesIn = ({ graph }: Parts): string[] | undefined => graph?.services.map(({ name }) => name)

const requestsOf = ({ requests }: Weakness, retest: Retest): string[] =>
  retest.kind === 'load' ? requests : retest.kind === 'timeouts' ? retest.requests : [retest.request]

/** After these, a caller no longer shows how it treats its calls. */
const STOPPING: readonly WeaknessKind[] = ['died', 'never-calls-again', 'blocked', 'aborted-transaction']

const BEHIND_STORM: WeaknessKind[] = ['long-wait', 'inner-timeout', 'unprotected-fallback', 'retry-after-ignored']

/** The facts don't name these beside such a weakness of the same call. */
const HIDDEN_BY: Partial<Record<WeaknessKind, WeaknessKind[]>> = {
  'long-wait': ['head-only-timeout', 'inner-timeout', 'unprotected-fallback'],
  'unprotected-fallback': ['head-only-timeout', 'inner-timeout', 'long-wait'],
  'retry-storm': [...BEHIND_STORM, 'reconnect-storm'],
  'reconnect-storm': [...BEHIND_STORM, 'retry-storm'],
}

/** Whether a weakness of the other check-up can stand in the place of this one. */
function canHide(rival: Weakness, weakness: Weakness, own: Checkup, other: Checkup): boolean {
  // If both were seen together before, it doesn't.
  if (matchesOf(rival, other, own).some((one) => isExpected(rival) || !isExpected(one))) return false
  return retestsOf(weakness, own).some((retest) => hidesFrom(retest, rival, weakness, other))
}

function hidesFrom(retest: Retest, rival: Weakness, weakness: Weakness, other: Checkup): boolean {
  if (retest.kind === 'call-by-call') {
    const its = retestOf(rival, other)
    const isNear = rival.link === weakness.link || isRecheck(other)
    return its.kind === 'call-by-call' && its.request === retest.request && isNear
  }
  if (retest.kind === 'load') {
    const isThere = (id: string): boolean =>
      other.rows.some((row) => row.id === id && (row.experiment ?? id) === retest.experiment)
    return rival.shown_by.some(
      ({ row, finding }) => isThere(row) && findingRank(finding) <= findingRank(weakness.finding),
    )
  }
  if (rival.link === undefined || !retest.links.includes(rival.link) || isExpected(rival)) return false
  if (HIDDEN_BY[rival.kind]?.includes(weakness.kind)) return true
  return rival.kind === 'died' || (STOPPING.includes(rival.kind) && !STOPPING.includes(weakness.kind))
}

/** Says why a weakness may have gone without a fix. */
function doubtsAbout(weakness: Weakness, own: Checkup, other: Checkup): Text[] {
  const found = showingRow(weakness, own).findings.find(({ finding }) => finding === weakness.finding)
  const limits = ['within_ms', 'outage_ms', 'waits_ms'] as const
  const isLooser = limits.some((limit) => (other.promises[limit] ?? 0) > (own.promises[limit] ?? Infinity))
  return [
    ...(found && found.seen < found.of ? [say.rare(found.seen, found.of)] : []),
    ...(isLooser ? [say.looserPromises] : []),
  ]
}
