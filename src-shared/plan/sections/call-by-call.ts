/** Reads `callByCall`: which requests have their calls broken, and within which budget. */
import { message } from '../../languages/message'
import { isMixed } from '../../descriptions/named/request'
import {
  CALL_FAULTS,
  type CallByCall,
  callerOf,
  canKillCaller,
  type FaultOnCall,
  LOSSES,
} from '../../call-by-call/settings'
import { has } from '../capabilities'
import type { Plan } from '../plan'
import { choice, duration, flag, integer, text } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { linkNames } from '../topology/services'

const { help, plan: say } = message.attempts

const SECTION = 'callByCall'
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
const FAULTS_MAX = 8
const HOUR_MS = 3_600_000

const fields = {
  orSimilar: { ...flag({ help: message.footprints.plan.orSimilar }), initial: false },
  as: { ...choice({ help: help.as, options: LOSSES }), initial: 'reset' as const },
  timeout: { ...duration({ help: help.timeout, min: 100, max: 600_000, usual: 's' }), initial: 10_000 },
  settle: { ...duration({ help: help.settle, min: 100, max: 600_000, usual: 's' }), initial: 3_000 },
}

const budgetFields = {
  time: { ...duration({ help: help.time, min: 1_000, max: 4 * HOUR_MS, usual: 's' }), initial: 600_000 },
  attempts: { ...integer({ help: help.attempts, min: 1, max: 20_000 }), initial: 5_000 },
}

const requestField = text({ help: help.requests, maxLength: 100 })

const faultFields = {
  link: text({ help: help.link, maxLength: 200 }),
  call: text({ help: help.call, maxLength: 2_000 }),
  nth: { ...integer({ help: help.nth, min: 1, max: 10_000 }), initial: 1 },
  fault: choice({ help: help.fault, options: CALL_FAULTS }),
}
const lossField = choice({ help: help.faultAs, options: LOSSES })

type System = Pick<Plan, 'cluster' | 'workload'>

/** Returns the plan with its section, without phases, and with a client that can send each of its requests. */
export function withCallByCall(plan: Plan, root: PlanMap): Plan {
  if (!root.has(SECTION)) return plan
  const callByCall = readSection(root, plan)
  const [load] = plan.loads
  const mix = { ...load!.mix, ...Object.fromEntries(callByCall.requests.map((name) => [name, 1])) }
  const phases = { warmupMs: 0, baselineMs: 0, faultsMs: 0, recoveryMs: 0 }
  return { ...plan, callByCall, phases, loads: [{ ...load!, mix }] }
}

function readSection(root: PlanMap, system: System): CallByCall {
  const { source } = root
  const map = root.map(SECTION, { known: ['requests', 'faults', ...Object.keys(fields), 'budget'] })
  for (const key of OF_LOAD.filter((one) => root.has(one))) source.error(key, say.noLoad(key), null, root.keyNode(key))
  const isChecked = !source.isBroken('cluster')
  const fits = has(system, 'services') && has(system, 'named-requests')
  if (isChecked && !fits) source.error(SECTION, say.needsServices, null, root.keyNode(SECTION))
  const known = isChecked && fits ? system : null
  const requests = readRequests(map, known)
  const faults = map.has('faults') ? readFaults(map, known) : null
  if (faults && known && requests.length !== 1 && !source.isBroken(map.at('requests')))
    source.error(map.at('faults'), say.oneRequest, `requests: [${requests[0] ?? ''}]`, map.keyNode('faults'))
  return { requests, faults, ...map.values(fields), budget: map.group('budget', budgetFields) }
}

/** @param system null = names can't be checked */
function readRequests(map: PlanMap, system: System | null): string[] {
  const all = system?.workload.requests ?? []
  const names = all.map(({ name }) => name)
  const items = map.items('requests')
  const written = items.flatMap(({ path, node }) => {
    const reading = requestField.read(node)
    if (!reading.ok) map.source.error(path, reading.message, reading.suggestion, node)
    else if (system && !names.includes(reading.value))
      map.source.error(path, say.unknownRequest(reading.value, names), nearestWord(reading.value, names), node)
    return reading.ok ? [reading.value] : []
  })
  const requests = map.has('requests') ? [...new Set(written)] : all.filter(isMixed).map(({ name }) => name)
  if (system && requests.length === 0 && !map.source.isBroken(map.at('requests')))
    map.source.error(map.at('requests'), say.noRequest, `[${names.join(', ')}]`)
  return requests
}

function readFaults(section: PlanMap, system: System | null): FaultOnCall[] {
  const { source } = section
  const path = section.at('faults')
  const faults: FaultOnCall[] = []
  for (const map of section.maps('faults', [...Object.keys(faultFields), 'as'])) {
    const values = map.values(faultFields)
    const as = map.readOptional('as', lossField)
    if (!values) continue
    const { link, call, nth, fault } = values
    if (as && fault === 'kill-caller') source.error(map.at('as'), say.noLoss)
    if (faults.some((other) => other.link === link && other.call === call && other.nth === nth))
      source.error(map.path, say.sameCall(call))
    if (system) checkLink(map, values, system)
    faults.push({ ...values, ...(as && { as }) })
  }
  if (faults.length > FAULTS_MAX) source.error(path, say.tooManyFaults(FAULTS_MAX))
  if (faults.length === 0 && !source.isBroken(path)) source.error(path, say.noFault)
  return faults
}

function checkLink(map: PlanMap, { link, fault }: FaultOnCall, { cluster }: System): void {
  const links = linkNames(cluster)
  if (!links.includes(link))
    return map.source.error(map.at('link'), say.unknownLink(link, links), nearestWord(link, links))
  if (fault === 'kill-caller' && !canKillCaller(cluster, link))
    map.source.error(map.at('fault'), say.notOurs(callerOf(link)), 'lost-answer')
}
