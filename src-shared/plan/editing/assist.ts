/** Completion and help in the text of a plan. */
import { type Document, isMap, isSeq } from 'yaml'
import { message } from '../../languages/message'
import type { Systems } from '../../descriptions/in-plan'
import { capabilitiesOf, has, countedLinks, lacking, USUAL_CAPABILITIES } from '../capabilities'
import { faultKinds, findFault } from '../faults'
import { wholeOutlineOf } from '../parse'
import type { Plan } from '../plan'
import { helpOfKey } from '../../yaml/key-help'
import { namedServices } from '../../services/names'
import {
  type Completion,
  type Completions,
  completionsIn,
  type Help,
  pathAt,
  valuesOfField,
  wordAt,
  completionsOf,
} from '../../yaml/completion'
import { linkNames } from '../topology/services'
import { subjectsWith } from './condition-form'

export const completionsAt = (text: string, offset: number, systems: Systems): Completions | null =>
  completionsIn({ read: (now) => wholeOutlineOf(now, systems), valuesAt, helpOf: helpOfKey }, text, offset)

function valuesAt(
  path: string,
  { document, source, plan }: NonNullable<ReturnType<typeof wholeOutlineOf>>,
): Completion[] {
  const own = plan ? capabilitiesOf(plan) : USUAL_CAPABILITIES
  if (/^(timeline|monkey\.faults)\[\d+\]\.fault$/.test(path))
    return faultKinds
      .filter(({ needs }) => lacking(own, needs) === null)
      .map(({ kind, help }) => ({ label: kind, help, insert: kind }))
  if (path.endsWith('.target'))
    return completionsOf([
      ...targetsOf(plan),
      ...(path.startsWith('monkey') ? [] : earlierIds(path, document).map((id) => `same as ${id}`)),
    ])
  if (/^expect\[\d+\]\.fault$/.test(path)) return completionsOf(timelineIds(document))
  if (/^expect\[\d+\]\.link$/.test(path)) return completionsOf(plan ? countedLinks(plan.cluster) : [])
  const field = source.values.get(path)
  if (!field) return []
  if (/^expect\[\d+\]\.metric$/.test(path)) return completionsOf(subjectsWith(own, 'expect'), field.help)
  return valuesOfField(field)
}

/** Returns the roles that a target can name in this system. */
export const rolesOf = (plan: Plan | null): string[] =>
  plan && !has(plan, 'leader') ? ['any', 'all'] : ['leader', 'follower', 'any', 'all', 'minority', 'majority']

/** Returns the simple targets of a system: its services and their links, its roles, and its nodes. */
export function targetsOf(plan: Plan | null): string[] {
  const { services = [], nodes = [] } = plan?.cluster ?? {}
  const names = [...namedServices({ services }).map(({ name }) => name), ...linkNames({ services }), ...rolesOf(plan)]
  return [...new Set([...names, ...nodes.map(({ id }) => id)])]
}

/** Returns the ids of the entries before this one. */
const earlierIds = (path: string, document: Document): string[] =>
  timelineIds(document).slice(0, Number(/\[(\d+)\]/.exec(path)?.[1] ?? 0))

/** Also of entries with errors. */
function timelineIds(document: Document): string[] {
  const timeline = document.get('timeline')
  return isSeq(timeline)
    ? timeline.items.flatMap((entry) => (isMap(entry) && entry.has('id') ? [String(entry.get('id'))] : []))
    : []
}

/** Returns the help for the key or the value at this position; null = there is none. */
export function helpAt(text: string, offset: number, systems: Systems): Help | null {
  const outline = wholeOutlineOf(text, systems)
  const path = outline && pathAt(outline.document, offset)
  if (!outline || path === null) return null
  const word = wordAt(text, offset)
  const fault = path.endsWith('.fault') ? findFault(text.slice(word.from, word.to)) : undefined
  const help = fault ? message.planning.withCaution(fault.help, fault.caution) : helpOfKey(path, outline.source)
  return help === null ? null : { ...word, path, text: help }
}
