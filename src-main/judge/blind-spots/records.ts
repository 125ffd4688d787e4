/** What the finders of blind spots read. */
import type { Plan } from '@shared/plan/plan'
import type { DeclaredResult } from '@shared/run/figures/declared-checks'
import type { FaultResult } from '@shared/run/report'
import type { NodeSpan } from '../leadership'
import type { SeenLink } from '../links/seen'
import type { TimedRun } from '../timed-run'

export interface BlindSpotRecords {
  plan: Plan
  run: TimedRun
  links: readonly SeenLink[]
  spans: readonly NodeSpan[]
  faults: readonly FaultResult[]
  checks: readonly DeclaredResult[]
}
