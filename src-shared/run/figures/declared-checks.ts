/** The results of the checks that a description declares: `checks` in `report.json`. Times are ms since load start. */
import type { Text } from '../../languages/text'
import type { CheckVerdict, PlanCheck } from '../../workload/plan-check'
import type { Outcome } from '../records/operation'

export interface DeclaredResult {
  name: string
  kind: PlanCheck['kind']
  /** the request that it is about */
  each?: string
  implied?: true
  verdict: CheckVerdict
  /** what was seen, in whole sentences */
  summary: Text
  /** the requests that it is about, or 1 for `finally` */
  of: number
  /** Those of them that violate it. For calls: how many there were too many, at least. */
  violations: number
  /** no effect is missing: in each violation, a count that should be 1 is higher */
  doubled?: true
  /** those without a reading that tells */
  unread: number
  /** those whose effect another request has deleted or replaced */
  excused: number
  /** only for calls: how many the called service has got and answered */
  calls?: number
  /** the violations, by the fault that was nearest to them */
  around: ViolationGroup[]
  /** the first violations of each group, oldest first */
  examples: CheckViolation[]
}

/** The nearest fault, then others that are about as near, and where a request lies relative to the first. */
export interface NearFault {
  /** empty in a run without faults */
  faults: string[]
  when: 'before' | 'during' | 'after' | null
}

export interface ViolationGroup extends NearFault {
  violations: number
  first_ms: number
  last_ms: number
}

export interface CheckViolation extends NearFault {
  /** the values that tell the request from others, such as `id=17`, or the name of a call */
  request: string
  /** absent for a call */
  outcome?: Outcome
  /** when the request was acknowledged or ended otherwise, or when the call began */
  at_ms: number
  /** what the check has found */
  found: Text
}

/** Whether a violation means that something was done twice. Otherwise something is lost. */
export const isAboutTwice = ({ kind, doubled }: DeclaredResult): boolean =>
  doubled === true || kind === 'one-row' || kind === 'one-call'
