/** Writes the plan of a command that is given a system instead of a plan, such as a check-up. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { parsePlan } from '@shared/plan/parse'
import { type Plan, SYSTEMS } from '@shared/plan/plan'
import { callByCallPlan } from '@shared/plan/templates/call-by-call'
import { timeoutsPlan } from '@shared/plan/templates/timeouts'
import { setValues } from '@shared/plan/variants/set'
import type { Description } from '@shared/descriptions/description'
import { isFileReference } from '@shared/descriptions/in-plan'
import { ownWaitMs } from '@shared/descriptions/sections/promises'
import { readSystem, systemPath, systemsFrom } from '../applications/loading/read-system'
import { portable } from './plan-files'
import { requireComposeFor } from '../applications/loading/compose-files'

export interface ChosenSystem {
  /** as a plan names it */
  system: string
  /** `NAME=VALUE` for a setting of the description, or `PATH=VALUE` for any value of the plan */
  set: readonly string[]
}

/**
 * Returns the plan with the chosen values, before it is checked.
 *
 * @param folder to which the path of a description is relative
 * @param template gets no description for our nodes and etcd
 * @param checkValue gets each value that is not a setting, and may refuse it
 * @throws FaultlineError for a description with errors, or a value that can't be set
 */
export function systemPlanText(
  chosen: ChosenSystem,
  folder: string,
  template: (system: string, description: Description | null) => string,
  checkValue?: (assignment: string) => void,
): string {
  const system = wholeReference(chosen.system, folder)
  const description = SYSTEMS.some((name) => name === system) ? null : descriptionOf(system, folder)
  const values = chosen.set.map((assignment) => {
    const name = assignment.split('=')[0]!.trim()
    const isSetting = description !== null && Object.hasOwn(description.settings, name)
    if (!isSetting) checkValue?.(assignment)
    // A name without a path is a setting, also a misspelt one.
    return isSetting || (description !== null && /^(?!seed$)\w+$/.test(name))
      ? `cluster.settings.${assignment}`
      : assignment
  })
  const set = setValues(template(system, description), values, systemsFrom(folder))
  if ('refused' in set) throw mistake(message.input.cannotSet(set.refused), set.suggestion)
  return set.text
}

/** Returns the plan that goes call by call, before it is checked. @throws as `systemPlanText` */
export const callByCallPlanText = (chosen: ChosenSystem, folder: string): string =>
  systemPlanText(chosen, folder, (system, description) => callByCallPlan(system, description?.name ?? system))

/** Returns the plan that measures timeouts, before it is checked. @throws as `systemPlanText` */
export const timeoutsPlanText = (chosen: ChosenSystem, folder: string): string =>
  systemPlanText(chosen, folder, (system, description) =>
    timeoutsPlan(system, description?.name ?? system, ownWaitMs(description)),
  )

/** Parses a result of `systemPlanText`, and makes it independent of its folder. @throws FaultlineError for an error */
export function checkedPlan(written: string, folder: string): { text: string; plan: Plan } {
  const text = portable(written, folder)
  const { plan, problems } = parsePlan(text, systemsFrom(folder))
  const error = problems.find(({ severity }) => severity === 'error')
  if (!plan) throw mistake(message.configurations.errors.inSettings(error!.message), error!.suggestion)
  return { text, plan }
}

export const wholeReference = (system: string, folder: string): string =>
  isFileReference(system) ? systemPath(system, folder) : system

function descriptionOf(system: string, folder: string): Description {
  const { file, found } = readSystem(system, folder)
  if ('description' in found) return found.description
  requireComposeFor(file)
  throw mistake(found.problem, found.suggestion)
}

const mistake = (what: Message, suggestion: Text | null): FaultlineError =>
  new FaultlineError('usage', what, suggestion ? message.usage.didYouMean(suggestion) : null)
