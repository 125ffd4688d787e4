/** The metrics that a check-up expects, and the kind of finding that each stands for. */
import { type DeclaredResult, isAboutTwice } from '@shared/run/figures/declared-checks'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { FindingKind } from '@shared/vocabulary/checkup'

/** An expectation as it stands in a plan. */
export type Written = Partial<Record<'fault' | 'during' | 'phase' | 'group' | 'op' | 'link' | 'check', string>> & {
  metric: keyof typeof FINDING_OF
  is: string
}

export const FINDING_OF = {
  lost_writes: 'lost-writes',
  check: 'lost-writes',
  linearizable: 'stale-reads',
  'recovery.from_heal': 'no-recovery',
  wrong_answers: 'wrong-answers',
  'unavailability.longest': 'outage',
  'availability.slices': 'degraded',
  availability: 'degraded',
  'response.p90': 'degraded',
  calls: 'degraded',
  'exits.final': 'no-recovery',
  'workers.resumed': 'no-recovery',
  'feeds.resumed': 'no-recovery',
  exits: 'degraded',
  failures: 'degraded',
  'shutdown.dropped': 'degraded',
  'shutdown.killed': 'degraded',
  'startup.errors': 'degraded',
  'startup.time': 'degraded',
  connections: 'degraded',
  early_retries: 'degraded',
  abandoned_calls: 'degraded',
} as const satisfies Record<string, FindingKind>

export type CheckedMetric = keyof typeof FINDING_OF

/** Returns the finding that this expectation stands for if it is missed. */
export function findingOf(expectation: Pick<ExpectationResult, 'metric' | 'check'>, report: Report): FindingKind {
  const check = checkOf(expectation, report)
  if (check?.kind === 'finally') return 'half-done' // it doesn't show that an acknowledged request is lost
  return check && isAboutTwice(check) ? 'done-twice' : FINDING_OF[expectation.metric as CheckedMetric]
}

export const checkOf = ({ check }: Pick<ExpectationResult, 'check'>, { checks }: Report): DeclaredResult | undefined =>
  checks?.find(({ name }) => name === check)
