/** Reads a plan that has to be valid. */
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { noDescriptions } from '@shared/descriptions/in-plan'

export function validPlan(text: string): Plan {
  const { plan, problems } = parsePlan(text, noDescriptions)
  if (!plan) throw new Error(JSON.stringify(problems))
  return plan
}
