/** The part of a check that judges the history. `src-shared/plan/expectations/data-checks.ts` declares the checks. */
import type { Plan } from '@shared/plan/plan'
import type { Violation } from '@shared/run/figures/data-checks'
import type { DeclaredResult } from '@shared/run/figures/declared-checks'
import type { NamedFault } from '@shared/result/words/fault-name'
import type { RegisterRecord } from '@shared/run/records/operation'
import type { FaultResult } from '@shared/run/report'
import type { CheckOptions } from '../../../src-shared/linearizability/check'
import type { TimedRun } from '../timed-run'

export interface History {
  plan: Plan
  run: TimedRun
  faults: readonly (NamedFault & Pick<FaultResult, 'requested_ms' | 'undone_ms'>)[]
  /**
   * No operation is missing up to this time, in ns since load start; Infinity = none is missing at all. If the
   * generator or the engine died, the operations in flight were not recorded, and a value that one of them wrote seems
   * to come from nowhere. So a history proves a violation only up to this time.
   */
  completeUntilNs: number
  /** the time limit of a search, and its clock */
  limit: CheckOptions
}

/**
 * A pure function of the history, written as a fold: reading the operations of a long run takes longer than checking
 * them, so all checkers share one pass.
 */
export type Checker<Result> = (history: History) => {
  /** Gets the operations of each key once, in the order of their start. Named requests have no keys: see `run.requests`. */
  add?(key: string, operations: readonly RegisterRecord[]): void
  finish(): CheckOutcome<Result>
}

export interface CheckOutcome<Result> {
  /** null = unknown */
  result: Result | null
  /** a few operations that show a violation */
  violation?: Violation
}

/** What a kind of declared check concludes. */
export type Conclusion = Pick<DeclaredResult, 'verdict' | 'summary' | 'of'> &
  Partial<Pick<DeclaredResult, 'violations' | 'doubled' | 'unread' | 'excused' | 'calls' | 'around' | 'examples'>>
