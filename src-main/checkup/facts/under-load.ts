/** The experiment that puts a load through the fault of a weakness which only single requests have shown. */
import type { Weakness } from '@shared/checkup/weaknesses'
import { descriptionFor, type Systems } from '@shared/descriptions/in-plan'
import type { Message } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import type { Timeouts } from '@shared/timeouts/timeouts'
import { promisesOf } from '../base-plan'
import { batteryOf } from '../battery'
import { NOTHING_SEEN } from '../experiments/experiment'
import { shortestFaultMs } from '../experiments/lengths'
import { planOf } from '../plans'

/**
 * Returns the name of the experiment and the text of its plan; null = the battery has none for this fault.
 * @param base the plan that all experiments share
 */
export function experimentUnderLoad(
  { under_load: id }: Weakness,
  timeouts: Timeouts,
  base: { text: string; plan: Plan },
  systems: Systems,
): { name: Message; text: string } | null {
  const experiment = batteryOf(base.plan, { ...NOTHING_SEEN, timeouts }).find((one) => one.id === id)
  if (experiment === undefined) return null
  const description = descriptionFor(base.plan, systems)
  const basis = { ...base, description, faultMs: shortestFaultMs(promisesOf(description)), control: null, timeouts }
  return { name: experiment.name, text: planOf(experiment, basis) }
}

/** Whether many users would notice a weakness. They may not if a cache hides its call, or if nobody waits for that. */
export const isMetByUsers = ({ link, requests }: Weakness, { uses = [] }: Timeouts): boolean =>
  requests.some(
    (name) => !uses.some((use) => use.request === name && use.link === link && (use.is_cached ?? use.is_late)),
  )
