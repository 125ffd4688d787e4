/** Selects the experiments of a check-up: those that a person has chosen, and those that they need. */
import type { Plan } from '@shared/plan/plan'
import { isAmong, isSelected } from '@shared/checkup/checkup'
import { batteryOf, probeOf } from './battery'
import { CONTROL } from './experiments/control'
import type { Demand, Experiment, EarlierResults } from './experiments/experiment'

/** Faults with these demands last as long as they do, however long a failover takes. */
const OWN_LENGTH: readonly Demand['kind'][] = ['steady', 'dependency', 'restart', 'recovery']

export interface ExperimentSelection {
  /** in the order of their rows */
  experiments: Experiment[]
  /** the id of the one that shows how long faults on nodes have to last; undefined = none needs that */
  probe: string | undefined
  /** the experiments that were announced, but that the runs so far have made pointless */
  gone: Experiment[]
  /** the experiments of `gone` that keep a row, because a pattern has selected nothing else */
  asked: Experiment[]
}

/**
 * @param only patterns for ids; empty = all
 * @param formerPlan its experiments were announced too
 */
export function selectExperiments(
  plan: Plan,
  only: readonly string[],
  seen: EarlierResults,
  formerPlan?: Plan,
): ExperimentSelection {
  const own = batteryOf(plan)
  const former = formerPlan ? batteryOf(formerPlan) : []
  const announced = [...own, ...former.filter(({ id }) => !own.some((one) => one.id === id))]
  const battery = batteryOf(plan, seen)
  // What has run for the sake of an experiment keeps its row, even if that experiment is gone.
  const known = [...announced, ...battery]
  const ids = new Set([CONTROL.id, ...known.map(({ id }) => id).filter((id) => isAmong(id, only))])
  // A set is iterated in the order of insertion, including what is added on the way.
  for (const id of ids) for (const source of known.flatMap((one) => (one.id === id && one.after) || [])) ids.add(source)
  const needsLength = announced.some(({ id, demand }) => ids.has(id) && !OWN_LENGTH.includes(demand.kind))
  const probe = needsLength ? probeOf(announced)?.id : undefined
  const gone = announced.filter(({ id }) => ids.has(id) && !battery.some((one) => one.id === id))
  const idle = only.filter((pattern) => !battery.some(({ id }) => isSelected(id, pattern)))
  return {
    experiments: battery.filter(({ id }) => ids.has(id) || id === probe),
    probe,
    gone,
    asked: gone.filter(({ id }) => idle.some((pattern) => isSelected(id, pattern))),
  }
}
