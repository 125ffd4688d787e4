/** Reads `drill`: what a trainee is told before, during and after the plan is played as a drill. */
import { message } from '../../languages/message'
import type { Description } from '../../descriptions/description'
import { fieldOf } from '../../descriptions/sections/settings'
import { servicesUsing } from '../../descriptions/setting-use'
import { faultOf } from '../faults'
import type { DrillSection, TimelineEntry } from '../plan'
import { integer } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import { namedServices } from '../../services/names'
import { linkNames } from '../topology/services'
import { namedTargets, type PlanParts } from './entry'
import { answerFields, changeFields, drillFields, hintField, messageFields } from './fields'
import { readTimeline } from './timeline'

export const HINTS_MAX = 3

const say = message.planSections.drill

/**
 * Returns null if the plan has no such section, or after reporting a problem.
 *
 * @param description null = the system has none, or it isn't at hand
 */
export function readDrill(
  plan: PlanMap,
  parts: PlanParts,
  timeline: readonly TimelineEntry[],
  description: Description | null,
): DrillSection | null {
  if (!plan.has('drill')) return null
  const map = plan.map('drill', {
    known: [...Object.keys(drillFields), 'messages', 'changes', 'scale', 'hints', 'answers', 'steps'],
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
  if (hints.length > HINTS_MAX) plan.source.error(map.at('hints'), say.tooManyHints(HINTS_MAX))
  const messages = map.maps('messages', Object.keys(messageFields)).flatMap((one) => one.values(messageFields) ?? [])
  const changes = map
    .maps('changes', [...Object.keys(changeFields), 'was'])
    .flatMap((one) => readChange(one, parts, timeline, description) ?? [])
  const answers = map.maps('answers', Object.keys(answerFields)).flatMap((one) => readAnswer(one, parts) ?? [])
  checkScale(map, parts)
  return values && { ...values, messages, hints, steps, changes, answers }
}

function readChange(
  map: PlanMap,
  parts: PlanParts,
  timeline: readonly TimelineEntry[],
  description: Description | null,
): DrillSection['changes'][number] | null {
  const values = map.values(changeFields)
  if (!values) return null
  const isEarlier = map.has('ago') && map.has('service') && !map.has('fault')
  const isDeployment = map.has('fault') && !['ago', 'service', 'was'].some((key) => map.has(key))
  if (!isEarlier && !isDeployment) map.source.error(map.path, say.whichChange)
  const deployments = timeline.flatMap(({ id, fault }) => (faultOf(fault).deploys ? id : []))
  const services = namedServices(parts).map(({ name }) => name)
  expectAmong(map, 'fault', values.fault, deployments)
  expectAmong(map, 'service', values.service, services)
  const used = Object.entries(description?.settings ?? {}).filter(([name]) =>
    servicesUsing(description!, name).includes(values.service ?? ''),
  )
  const was = description ? map.map('was', { known: used.map(([name]) => name) }) : map.openMap('was')
  for (const [name, setting] of used) was!.readOr(name, fieldOf(name, setting))
  return { ...values, was: Object.fromEntries(was?.keys.map((key) => [key, writtenText(was.node(key)) ?? '']) ?? []) }
}

function readAnswer(map: PlanMap, parts: PlanParts): DrillSection['answers'][number] | null {
  const values = map.values(answerFields)
  const services = namedServices(parts)
  const places = [...services.map(({ name }) => name), ...parts.nodes.map(({ id }) => id), ...linkNames({ services })]
  expectAmong(map, 'at', values?.at ?? null, [...new Set(places)])
  return values
}

/** `services.ts` has turned these numbers into spare nodes, as far as a service can have them. */
function checkScale(drill: PlanMap, parts: PlanParts): void {
  const services = namedServices(parts).filter(({ control, hasPeers }) => control === 'signals' && !hasPeers)
  const map = drill.map('scale', { known: services.map(({ name }) => name) })
  for (const { name, nodes } of services) {
    const least = parts.nodes.filter(({ id, spare }) => nodes.includes(id) && !spare).length + 1
    map.readOptional(
      name,
      integer({ help: message.planFields.drill.scale, min: least, max: Math.max(least, nodes.length) }),
    )
  }
}

function expectAmong(map: PlanMap, key: string, name: string | null, known: readonly string[]): void {
  if (name !== null && !known.includes(name))
    map.source.error(map.at(key), say.notAmong(name, [...known]), nearestWord(name, known), map.node(key))
}
