/**
 * The checks of the data. A check judges the whole history of a run, warm-up included.
 *
 * Its name is also that of its metric, of its field in `report.json`, and of its texts in `data-checks.ts` of each
 * language. One miss proves a defect (`run/evidence.ts`). `src-main/judge/checks` has its checker.
 *
 * A description may declare further checks (`PlanCheck`). They share the metric `check` and the field `checks`.
 */
import type { Text } from '../../languages/text'
import type { DeclaredResult } from '../../run/figures/declared-checks'
import type { AnyOperation } from '../../run/records/operation'
import { type Capability, lacking } from '../capabilities'
import type { CheckVerdict } from '../../workload/plan-check'

export interface DataCheck {
  /** Every run with these capabilities is checked, whether or not its plan has an expectation about it. */
  needs: readonly Capability[]
  finds: keyof Results
  /** What the engine reads after the load. The reads are added to the history. */
  readBack?: {
    /** Returns the key that has to be read because of this operation, if any. */
    keyOf(operation: AnyOperation): string | undefined
    /** with this capability, the history is enough */
    unless?: Capability
  }
}

const all = {
  lost_writes: {
    needs: ['register'],
    finds: 'count',
    // Without log indexes in the answers, only reading every written key shows a lost write.
    readBack: { keyOf: ({ op, key }) => (op === 'get' ? undefined : key), unless: 'node-reports' },
  },
  linearizable: { needs: ['register'], finds: 'verdict' },
} satisfies Record<string, DataCheck>

export type CheckName = keyof typeof all
export const checks: Record<CheckName, DataCheck> = all
export const checkNames = Object.keys(checks) as CheckName[]

export const checksFor = (capabilities: readonly Capability[]): CheckName[] =>
  checkNames.filter((name) => lacking(capabilities, checks[name].needs) === null)

/** Returns an object with one entry for each check. */
export const byCheck = <T>(entryOf: (name: CheckName) => T): Record<CheckName, T> =>
  Object.fromEntries(checkNames.map((name) => [name, entryOf(name)])) as Record<CheckName, T>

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
export type CheckResults = { [Name in CheckName]?: Results[(typeof all)[Name]['finds']] } & {
  /** those of the description, in its order */
  checks?: DeclaredResult[]
}

type VerdictCheckName = { [Name in CheckName]: (typeof all)[Name]['finds'] extends 'verdict' ? Name : never }[CheckName]

/** Returns the results that are verdicts. */
export const verdictsIn = (results: CheckResults): [VerdictCheckName, VerdictResult][] =>
  checkNames.flatMap((name) => {
    const result = results[name]
    return typeof result === 'object' ? [[name as VerdictCheckName, result]] : []
  })
