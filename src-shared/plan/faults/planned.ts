/** The faults of a plan as plain data, for results that say what was broken. */
import type { Plan } from '../plan'
import { faultDurationMs } from '../time/phases'
import { changedParameters } from './configured'

/** An entry of the plan's timeline. */
export interface PlannedFault {
  id: string
  fault: string
  /** as written; empty = it has none */
  target: string
  for_ms: number
  /** those that differ from their defaults, as written */
  parameters: Record<string, string>
}

export const plannedFaultsOf = (plan: Plan): PlannedFault[] =>
  plan.timeline.map((entry) => ({
    id: entry.id,
    fault: entry.fault,
    target: entry.target.text,
    for_ms: faultDurationMs(entry, plan),
    parameters: Object.fromEntries(
      changedParameters(entry.fault, entry.values).map(({ name, value }) => [name, value]),
    ),
  }))
