/** Breaks one link of a system under load, with a fault that the playground offers for it too. */
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import type { Description } from '@shared/descriptions/description'
import { firstPlan } from '@shared/plan/templates/first-plan'
import { asYaml } from '@shared/yaml/edit'
import { t } from '../../../i18n'
import { placeLabel } from '../../live/placeMenu'
import { type Action, onLink } from '../../live/serviceActions'

export function actionsOnLink(link: string, description: Description): Action[] {
  const called = description.services.find(({ name }) => name === calleeOf(link))
  return called ? onLink(callerOf(link), called.name, called) : []
}

/** Returns the text of a plan with only this fault. @param reference the system, as a plan names it */
export function breakingPlan(reference: string, description: Description, link: string, action: Action): string {
  const { label, fault, target, values } = action
  const keys = Object.entries({ fault, target, ...values }).map(([key, value]) => `${key}: ${asYaml(value)}`)
  const title = t.overview.link.breakTitle(placeLabel(link), t.live.actions[label])
  return firstPlan(description, reference, title, [], [{ id: `${fault}-1`, fault: keys.join(', ') }])
}
