/** Selects the faults, the times and the requests that an expectation is about. */
import { requestsMeantBy } from '@shared/workload/workload'
import type { Expectation, Metric, Plan } from '@shared/plan/plan'
import type { CheckResults } from '@shared/run/figures/data-checks'
import type { SloResult } from '@shared/run/figures/slo'
import { type FaultFinding, inForce } from '../faults'
import { requestsOfGroup } from '../groups'
import { type Hit, requestsCountedIn } from '../in-flight'
import { type Interval, lengthMs, merged } from '../intervals'
import type { SeenLink } from '../links/seen'
import { type Good, type Request, requestsIn } from '../requests'
import type { TimedRun } from '../timed-run'

/** The judge's results on which expectations are evaluated. */
export interface Findings {
  plan: Plan
  run: TimedRun
  good: Good
  slos: SloResult[]
  faults: FaultFinding[]
  /** time without an effective leader, within the measured time */
  leaderless: Interval[]
  checks: CheckResults
  links: readonly SeenLink[]
  hits: readonly Hit[]
}

export type Records = Pick<Findings, 'plan' | 'run'> & { faults: readonly FaultFinding[] }

/** These metrics relate requests to the time in which they were due, so those in flight when a fault begins stay out. */
const BY_START: readonly Metric[] = [
  'availability.slices',
  'availability.uptime',
  'unavailability.longest',
  'calls',
  'connections',
]

/** The part of the run that an expectation is about. */
export interface Scope {
  /** disjoint, in order */
  intervals: Interval[]
  requests: Request[]
}

/**
 * Returns the times of a plan entry's faults, or one phase, or the measured time.
 *
 * @param withUnsent whether `op` also covers the requests that were due under this name, but were never sent
 * @returns null when nothing was measured there
 */
export function scopeOf(
  { metric, phase, fault, during, op, group }: Expectation,
  findings: Findings,
  withUnsent: boolean,
): Scope | null {
  const { measured, phases, requests: all } = findings.run
  const whole = phase === null ? measured : phases[phase]
  const intervals = (fault === null ? [whole] : timesOf(fault, during, findings)).filter(
    (interval) => lengthMs(interval) > 0,
  )
  if (intervals.length === 0) return null
  const names = op === null ? null : requestsMeantBy(op, findings.plan.workload)
  const isByStart = fault === null || BY_START.includes(metric)
  const requests = intervals
    .flatMap((interval) =>
      isByStart ? requestsIn(all, interval) : requestsCountedIn(all, interval, findings.good, findings.hits),
    )
    .filter((request) => names === null || names.includes(request.op) || (withUnsent && names.includes(request.dueAs!)))
  return { intervals, requests: group === null ? requests : requestsOfGroup(group, requests, findings.plan) }
}

/** Returns the times of a plan entry's faults. A window that several faults share is returned once. */
function timesOf(fault: string, during: Expectation['during'], findings: Findings): Interval[] {
  return merged(
    faultFindingsOfEntry(fault, findings).flatMap(
      ({ window, result }) => (during === 'fault' ? inForce(result, findings.run.horizonMs) : window) ?? [],
    ),
  )
}

/** Returns the faults of one entry of the plan's timeline. */
export function faultFindingsOfEntry(entry: string, findings: Pick<Records, 'faults'>): FaultFinding[] {
  return findings.faults.filter((finding) => finding.spec.entry === entry)
}
