/** The symptoms and causes that a check-up tells apart, and how its experiments can end. */

/** What an experiment can find, the worst first. */
export const FINDINGS = [
  'lost-writes',
  'done-twice',
  'half-done',
  'stale-reads',
  'no-recovery',
  'wrong-answers',
  'outage',
  'degraded',
] as const
export type FindingKind = (typeof FINDINGS)[number]

/** Whether a finding outlasts its fault. A confirmed one fails the check-up. */
export const isSevere = (finding: FindingKind): boolean => FINDINGS.indexOf(finding) <= FINDINGS.indexOf('no-recovery')

/** The worst finding has the lowest rank, and none at all the highest. */
export const findingRank = (finding: FindingKind | null): number =>
  finding === null ? FINDINGS.length : FINDINGS.indexOf(finding)

/**
 * How an experiment has ended, the worst first.
 *
 * - `single-point`: requests failed while one node was down, and no other took over.
 * - `nothing-new`: it broke many links or services at once, and an experiment on one of them has its finding.
 * - `unknown`: its runs allow no conclusion.
 * - `unverified`: users noticed nothing, but the run could not see whether their requests had their effects.
 * - `unavoidable`: requests failed while all nodes were down.
 * - `promised`: requests failed, but no more than the promises allow.
 * - `survived`: requests met the fault, and users didn't notice it.
 * - `not-exercised`: no request has met the fault.
 * - `waiting`: it has not run yet.
 * - `not-tried`: it can't run here, the run without a fault didn't pass, or the time budget left it out.
 */
export const STATES = [
  'found',
  'single-point',
  'nothing-new',
  'unknown',
  'unverified',
  'unavoidable',
  'promised',
  'survived',
  'not-exercised',
  'waiting',
  'not-tried',
] as const
export type RowState = (typeof STATES)[number]

/** The groups in the list of weaknesses, the worst first. */
export const HARMS = ['data', 'recovery', 'failures', 'other'] as const
export type Harm = (typeof HARMS)[number]

/** The causes that a check-up can name. The ids of weaknesses begin with them, so they never change. */
export const CAUSES = [
  'no-start',
  'no-restart',
  'died',
  'forgets',
  'stuck-worker',
  'lost-feed',
  'lost-jobs',
  'ignores-stop',
  'no-drain',
  'ready-too-early',
  'drops-in-deployment',
  'aborted-transaction',
  'dead-connections',
  'never-connects',
  'never-calls-again',
  'blocked',
  'stampede',
  'lasting-overload',
  'reconnect-storm',
  'retry-after-ignored',
  'retry-storm',
  'spreads',
  'crowds-out',
  'head-only-timeout',
  'unprotected-fallback',
  'long-wait',
  'inner-timeout',
  'fallback-gap',
  'hard-dependency',
  'new-dependency',
  'bad-replica-used',
  'slow-failover',
  'no-failover',
  'single-point',
] as const
export type CauseKind = (typeof CAUSES)[number]

/** A weakness whose cause the runs don't show is named by its symptom. */
export type WeaknessKind = CauseKind | FindingKind

/**
 * What a check-up says about a weakness of another one.
 *
 * - `unknown`: it has not examined the place, or another weakness may hide it.
 * - `obsolete`: the system no longer has its service, link, requests or experiment. That doesn't show a fix.
 */
export type Presence = 'still-there' | 'gone' | 'unknown' | 'obsolete'

/** The states in the list of a system's weaknesses, in its order. */
export const KNOWN_STATES = ['open', 'accepted', 'obsolete', 'gone', 'expected'] as const
export type KnownState = (typeof KNOWN_STATES)[number]

/** The same on the system's page, which also lists questions, and what a check-up in progress has found. */
export const ENTRY_STATES = ['found', 'open', 'question', 'answered', 'accepted', 'obsolete', 'gone'] as const
export type EntryState = (typeof ENTRY_STATES)[number]

/**
 * How a request fared without a service.
 *
 * - `damages-data`: an effect of the request was lost, doubled or left half done.
 * - `breaks`: a process exited, or the request went on failing after the fault.
 * - `wrong-answers`: an answer claimed success, but was not what the request expects.
 * - `hangs`: its users waited longer than promised.
 * - `needless`: it failed, although it can do without the service, or doesn't call it.
 * - `needed`: it failed, in time.
 * - `optional`: it calls the service, and went on working while these calls failed.
 * - `unverified`: as `optional`, but it writes, and nothing has shown that its effects are right.
 * - `unused`: it was seen to cause no call to the service.
 * - `entry`: it is sent to the service.
 * - `not-seen`: no judged run tells.
 */
export type Reliance =
  | 'damages-data'
  | 'breaks'
  | 'wrong-answers'
  | 'hangs'
  | 'needless'
  | 'needed'
  | 'optional'
  | 'unverified'
  | 'unused'
  | 'entry'
  | 'not-seen'
