/** What the sections `callByCall` and `timeouts` have in common: they send one request at a time, in place of a load. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { isMixed } from '../../descriptions/named/request'
import { has } from '../capabilities'
import type { Plan } from '../plan'
import { text } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'

const { help, plan: say } = message.attempts

/** These describe a load or the faults on it. */
export const OF_LOAD = [
  'load',
  'phases',
  'timeline',
  'monkey',
  'slos',
  'alerts',
  'guards',
  'traces',
  'compare',
  'drill',
]

const nameField = text({ help: help.requests, maxLength: 200 })

export type System = Pick<Plan, 'cluster' | 'workload'>

/** Reports what doesn't go with such a section. Returns the system, or null if its names can't be checked. */
export function checkOneAtATime(root: PlanMap, section: string, system: System): System | null {
  const { source } = root
  for (const key of OF_LOAD.filter((one) => root.has(one)))
    source.error(key, say.excludesLoad(section, key), null, root.keyNode(key))
  const isChecked = !source.isBroken('cluster')
  const fits = has(system, 'services') && has(system, 'named-requests')
  if (isChecked && !fits) source.error(section, say.lacksServices(section), null, root.keyNode(section))
  return isChecked && fits ? system : null
}

/** Returns the plan without phases, and with a client that can send each of these requests. */
export function withoutLoad(plan: Plan, requests: readonly string[]): Plan {
  const [load] = plan.loads
  const mix = { ...load!.mix, ...Object.fromEntries(requests.map((name) => [name, 1])) }
  return { ...plan, phases: { warmupMs: 0, baselineMs: 0, faultsMs: 0, recoveryMs: 0 }, loads: [{ ...load!, mix }] }
}

/** Reads `requests`; without it, those of the usual mix. @param system null = names can't be checked */
export function readRequests(map: PlanMap, system: System | null): string[] {
  const all = system?.workload.requests ?? []
  const names = all.map(({ name }) => name)
  const written = readNames(map, 'requests', system && names, (name) => say.unknownRequest(name, names))
  const requests = map.has('requests') ? written : all.filter(isMixed).map(({ name }) => name)
  if (system && requests.length === 0 && !map.source.isBroken(map.at('requests')))
    map.source.error(map.at('requests'), say.noRequest, `[${names.join(', ')}]`)
  return requests
}

/** Reads a list of names, each once. @param known null = any name is taken */
export function readNames(
  map: PlanMap,
  key: string,
  known: readonly string[] | null,
  unknown: (name: string) => Message,
): string[] {
  const written = map.items(key).flatMap(({ path, node }) => {
    const reading = nameField.read(node)
    if (!reading.ok) map.source.error(path, reading.message, reading.suggestion, node)
    else if (known && !known.includes(reading.value))
      map.source.error(path, unknown(reading.value), nearestWord(reading.value, known), node)
    return reading.ok ? [reading.value] : []
  })
  return [...new Set(written)]
}
