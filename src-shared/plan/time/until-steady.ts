/**
 * What follows for a plan from `warmup: until steady`. Its times are those of a system that is steady at once. A run
 * records how the warm-up went, and `warmedUp` then moves the later phases and sets the rates.
 */
import { message } from '../../languages/message'
import type { Plan } from '../plan'
import type { EntryPaths, Source } from '../../yaml/source'

export const WARM_UP_MS_MIN = 1_000

/** Returns the plan that a run follows after its warm-up. */
export function warmedUp(plan: Plan, { ms, rates }: { ms: number; rates: Record<string, number> }): Plan {
  return {
    ...plan,
    phases: { ...plan.phases, warmupMs: ms },
    loads: plan.loads.map((load) => ({ ...load, ratePerS: rates[load.name] ?? load.ratePerS })),
  }
}

/** Returns the plan with rates that no warm-up lowers, for runs whose figures are compared. */
export const withFixedRates = (plan: Plan): Plan => ({
  ...plan,
  loads: plan.loads.map(({ mayBeLowered: _, ...load }) => load),
})

export function checkUntilSteady({ phases, timeline, monkey }: Plan, entryPaths: EntryPaths, source: Source): void {
  if (phases.steadyWithinMs === undefined) return
  const paths = timeline.flatMap(({ id, phase }) => (phase === 'warmup' ? entryPaths.get(id)! : []))
  for (const path of [...paths, ...(monkey?.phase === 'warmup' ? ['monkey'] : [])])
    source.error(`${path}.phase`, message.warming.noFaults)
}
