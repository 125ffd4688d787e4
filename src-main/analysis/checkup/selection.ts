/** Selects the experiments of a check-up: those that a person has chosen, and those that they need. */
import type { Plan } from '@shared/plan/plan'
import { isAmong } from '@shared/run/studies/checkup'
import { batteryOf, probeOf } from './battery'
import { CONTROL } from './experiments/control'
import type { Experiment, Seen } from './experiments/experiment'

export interface Selection {
  /** in the order of their rows */
  experiments: Experiment[]
  /** the id of the one that shows how long faults on nodes have to last; undefined = none needs that */
  probe: string | undefined
  /** those that were chosen by name, but that the runs so far have made pointless */
  pointless: Experiment[]
}

/** @param only patterns for ids; empty = all */
export function selectionOf(plan: Plan, only: readonly string[], seen: Seen): Selection {
  const announced = batteryOf(plan)
  const battery = batteryOf(plan, seen)
  // What has run for the sake of an experiment keeps its row, even if that experiment is gone.
  const known = [...announced, ...battery]
  const ids = new Set([CONTROL.id, ...known.map(({ id }) => id).filter((id) => isAmong(id, only))])
  // A set is iterated in the order of insertion, including what is added on the way.
  for (const id of ids) for (const source of known.flatMap((one) => (one.id === id && one.after) || [])) ids.add(source)
  const needsLength = announced.some(({ id, demand }) => ids.has(id) && !['steady', 'dependency'].includes(demand.kind))
  const probe = needsLength ? probeOf(announced)?.id : undefined
  const isGone = ({ id }: Experiment): boolean => !battery.some((one) => one.id === id)
  return {
    experiments: battery.filter(({ id }) => ids.has(id) || id === probe),
    probe,
    pointless: only.length === 0 ? [] : announced.filter((one) => isGone(one) && isAmong(one.id, only)),
  }
}
