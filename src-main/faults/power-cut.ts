/** Which plans cut the power, and whether this computer can. `../lab/disk` has the method. */
import { FaultlineError } from '@shared/failure'
import { faultOf } from '@shared/plan/faults'
import type { Plan } from '@shared/plan/plan'
import { powerCutRefusal } from '../lab/disk/extents'

export { powerCutRefusal }

export const cutsPower = ({ timeline, monkey }: Plan): boolean =>
  [...timeline, ...(monkey?.faults ?? [])].some(({ fault }) => faultOf(fault).discardsUnsynced)

/** @throws FaultlineError `missing` if the plan has a power cut, which can't be simulated in one of these folders */
export async function expectPowerCuts(plan: Plan, folders: readonly string[]): Promise<void> {
  for (const folder of cutsPower(plan) ? folders : []) {
    const refusal = await powerCutRefusal(folder)
    if (refusal) throw new FaultlineError('missing', refusal)
  }
}
