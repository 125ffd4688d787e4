/** Reads `drill`: what a trainee is told before, during and after the plan is played as a drill. */
import { message } from '../../languages/message'
import type { DrillSection, TimelineEntry } from '../plan'
import type { PlanMap } from '../reading/map'
import { namedTargets, type Parts } from './entry'
import { drillFields, hintField, messageFields } from './fields'
import { readTimeline } from './timeline'

export const HINTS_MAX = 3

/** Returns null if the plan has no such section, or after reporting a problem. */
export function readDrill(plan: PlanMap, parts: Parts): DrillSection | null {
  if (!plan.has('drill')) return null
  const map = plan.map('drill', {
    known: ['service', 'level', 'brief', 'messages', 'hints', 'cause', 'remedy', 'steps', 'lesson'],
  })
  const values = map.values(drillFields)
  const steps = readTimeline(
    map,
    { ...parts, named: namedTargets(plan.source, plan.items('timeline')) },
    'steps',
  ).entries.map(({ spec }): TimelineEntry => spec)
  const hints = map.items('hints').flatMap(({ path, node }) => {
    const reading = hintField.read(node)
    if (!reading.ok) plan.source.error(path, reading.message, reading.suggestion, node)
    return reading.ok ? [reading.value] : []
  })
  if (hints.length > HINTS_MAX) plan.source.error(map.at('hints'), message.planSections.drill.tooManyHints(HINTS_MAX))
  const messages = map
    .maps('messages', Object.keys(messageFields))
    .flatMap((message) => message.values(messageFields) ?? [])
  return values && { ...values, messages, hints, steps }
}
