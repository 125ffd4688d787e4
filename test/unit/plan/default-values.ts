import { faultOf } from '@shared/plan/faults'
import type { FaultValues } from '@shared/plan/plan'

/** Returns the values of a fault whose entry sets no parameter. Required parameters are missing. */
export function defaultValues(fault: string): FaultValues {
  const parameters = Object.entries(faultOf(fault).parameters)
  return Object.fromEntries(
    parameters.flatMap(([name, { initial }]) => (initial === undefined ? [] : [[name, initial]])),
  )
}
