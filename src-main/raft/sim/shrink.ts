/**
 * Finds the shortest replay of a failure: leaves out scheduled faults as long as the same invariant still breaks (delta
 * debugging, Zeller 2002). Simulations are deterministic, so the remaining faults are sufficient.
 */
import type { SimulationFailure } from './failure'
import type { SimulatedFault } from './fault-schedule'
import type { SimulationPlan } from './plan'
import type { SimulationResult } from './simulation'

/** A simulation takes a fraction of a second, so the search ends within half a minute. */
const RUNS_MAX = 80

interface Shrunk {
  plan: SimulationPlan
  failure: SimulationFailure
  /** Number of simulations that were tried. */
  runs: number
}

/** @param run runs a plan; the same plan must always give the same result */
export async function shrink(
  plan: SimulationPlan,
  failure: SimulationFailure,
  run: (plan: SimulationPlan) => Promise<SimulationResult>,
): Promise<Shrunk> {
  const found: Shrunk = { plan, failure, runs: 0 }
  const fails = async (faultSchedule: readonly SimulatedFault[]): Promise<boolean> => {
    found.runs++
    const smaller = { ...plan, faultSchedule }
    const result = (await run(smaller)).failure
    if (result === null || result.kind !== failure.kind || result.invariant !== failure.invariant) return false
    found.plan = smaller
    found.failure = result
    return true
  }
  // Faults after a safety failure can't have caused it.
  const before = plan.faultSchedule.filter(({ atMs }) => atMs <= failure.atMs)
  if (failure.kind === 'safety' && before.length < plan.faultSchedule.length) await fails(before)
  for (
    let size = half(found.plan.faultSchedule.length);
    size >= 1 && found.runs < RUNS_MAX;
    size = size === 1 ? 0 : half(size)
  ) {
    let at = 0
    while (at < found.plan.faultSchedule.length && found.runs < RUNS_MAX) {
      const { faultSchedule } = found.plan
      if (!(await fails([...faultSchedule.slice(0, at), ...faultSchedule.slice(at + size)]))) at += size
    }
  }
  return found
}

function half(count: number): number {
  return Math.ceil(count / 2)
}
