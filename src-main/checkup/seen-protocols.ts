/** The first run may show that a service is a gRPC server. The experiments then treat it as an application. */
import type { Service } from '@shared/descriptions/description'
import { descriptionFor, type Systems } from '@shared/descriptions/in-plan'
import { SEEN_PROTOCOL, withSeenProtocol } from '@shared/descriptions/seen-protocols'
import { parsePlan } from '@shared/plan/parse'
import { outlineOfSystem, outlineText } from '@shared/plan/sections/services'
import { endsOf } from '@shared/vocabulary/links'
import type { Report } from '@shared/run/report'
import { applyEdits, setValue } from '@shared/yaml/edit'
import type { Examined } from './progress'

/** Returns the same object if that run has shown nothing new. */
export function withProtocolsOf(first: Report | undefined, examined: Examined): Examined {
  const used = first?.timeouts?.links ?? first?.links?.filter(({ link }) => !first.unused_links?.includes(link))
  if (!used) return examined
  return withProtocolFor(examined, ({ name }) => {
    const inbound = used.filter(({ link }) => endsOf(link)[1] === name)
    return inbound.length > 0 && inbound.every(({ protocol, unread }) => protocol === SEEN_PROTOCOL && !unread)
  })
}

/** Gives `SEEN_PROTOCOL` to the chosen services, unless their protocol is settled. */
export function withProtocolFor(examined: Examined, isChosen: (service: Service) => boolean): Examined {
  const before = descriptionFor(examined.plan, examined.systems)
  const description = before && withSeenProtocol(before, isChosen)
  if (!description || description === before) return examined
  const systems: Systems = (reference) => {
    const found = examined.systems(reference)
    return found && 'description' in found && found.description === before ? { ...found, description } : found
  }
  const outline = outlineText(outlineOfSystem(description))
  const text = applyEdits(examined.text, [(now) => setValue(now, 'cluster.outline', outline)])
  const { formerPlan = examined.plan } = examined
  return { ...examined, text, systems, plan: parsePlan(text, systems).plan!, formerPlan }
}
