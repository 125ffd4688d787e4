/**
 * The checks of the data. A check judges the whole history of a run, warm-up included.
 *
 * Its name is also that of its metric, of its field in `report.json`, and of its texts in `data-checks.ts` of each
 * language. One miss proves a defect (`run/evidence.ts`). `src-main/judge/checks` has its checker.
 *
 * A description may declare further checks (`PlanCheck`). They share the metric `check` and the field `checks`.
 */
import { type Capability, lacking } from '../capabilities'

export interface DataCheck {
  /** Every run with these capabilities is checked, whether or not its plan has an expectation about it. */
  needs: readonly Capability[]
  finds: 'count' | 'verdict'
  /** What the engine reads after the load. The reads are added to the history. */
  readBack?: {
    /** Returns the key that has to be read because of this operation, if any. */
    keyOf(operation: { op: string; key?: string }): string | undefined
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
/** What a check finds: the number of violations, or a verdict. */
export type Finds<Name extends CheckName> = (typeof all)[Name]['finds']
export const checks: Record<CheckName, DataCheck> = all
export const checkNames = Object.keys(checks) as CheckName[]

export const checksFor = (capabilities: readonly Capability[]): CheckName[] =>
  checkNames.filter((name) => lacking(capabilities, checks[name].needs) === null)

/** Returns an object with one entry for each check. */
export const byCheck = <T>(entryOf: (name: CheckName) => T): Record<CheckName, T> =>
  Object.fromEntries(checkNames.map((name) => [name, entryOf(name)])) as Record<CheckName, T>
