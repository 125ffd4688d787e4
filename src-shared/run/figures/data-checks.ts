/** The results of the checks of the data, as `report.json` has them. */
import type { Text } from '../../languages/text'
import { type CheckName, checkNames, type Finds } from '../../plan/expectations/data-checks'
import type { CheckVerdict } from '../../workload/plan-check'
import type { Operation } from '../records/operation'
import type { DeclaredResult } from './declared-checks'

export interface VerdictResult {
  verdict: CheckVerdict
  /** why the verdict is not `ok` */
  reason?: Text
  /** the size of the history */
  operations?: number
  keys?: number
  /** keys that needed no search, because the order of the log explains them */
  keys_by_index?: number
  /** how long the check took */
  seconds?: number
}

interface Results {
  /** the number of violations */
  count: number
  verdict: VerdictResult
}

/** The fields of a report. One is absent if its check doesn't apply, or if its count is unknown. */
export type CheckResults = { [Name in CheckName]?: Results[Finds<Name>] } & {
  /** those of the description, in its order */
  checks?: DeclaredResult[]
}

type VerdictCheckName = { [Name in CheckName]: Finds<Name> extends 'verdict' ? Name : never }[CheckName]

/** Returns the results that are verdicts. */
export const verdictsIn = (results: CheckResults): [VerdictCheckName, VerdictResult][] =>
  checkNames.flatMap((name) => {
    const result = results[name]
    return typeof result === 'object' ? [[name as VerdictCheckName, result]] : []
  })

/** A small set of operations that shows why a history is not linearizable. */
export interface Violation {
  key: string
  /**
   * Operations on the key that no order explains, by ascending start. Operations and `prior` values that don't matter
   * were left out.
   * Operations that ended after the violation have no end.
   */
  operations: Operation[]
  /** the longest order that explains a part of `operations`, as their positions */
  longest_order: number[]
  /** the shortest prefix of the key's operations that no order explains */
  prefix: { operations: number; until_ns: number }
}
