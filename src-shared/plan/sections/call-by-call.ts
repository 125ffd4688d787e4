/** Reads `callByCall`: which requests have their calls broken, and within which budget. */
import { message } from '../../languages/message'
import {
  CALL_FAULTS,
  type CallByCall,
  canKill,
  type FaultOnCall,
  isLoss,
  LOSSES,
  userLink,
  victimOf,
} from '../../call-by-call/settings'
import type { Plan } from '../plan'
import { choice, duration, flag, integer, text } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { linkNames } from '../topology/services'
import { checkOneAtATime, readNames, readRequests, type System, withoutLoad } from './one-at-a-time'

const { help, plan: say } = message.attempts

const SECTION = 'callByCall'
const FAULTS_MAX = 8
const HOUR_MS = 3_600_000

const fields = {
  orSimilar: { ...flag({ help: message.footprints.plan.orSimilar }), initial: false },
  as: { ...choice({ help: help.as, options: LOSSES }), initial: 'reset' as const },
  timeout: { ...duration({ help: help.timeout, min: 100, max: 600_000, usual: 's' }), initial: 10_000 },
  settle: { ...duration({ help: help.settle, min: 100, max: 600_000, usual: 's' }), initial: 3_000 },
  repair: { ...duration({ help: help.repair, min: 0, max: 600_000, usual: 's' }), initial: 0 },
}

const budgetFields = {
  time: { ...duration({ help: help.time, min: 1_000, max: 4 * HOUR_MS, usual: 's' }), initial: 600_000 },
  attempts: { ...integer({ help: help.attempts, min: 1, max: 20_000 }), initial: 5_000 },
}

const faultFields = {
  link: text({ help: help.link, maxLength: 200 }),
  call: text({ help: help.call, maxLength: 2_000 }),
  nth: { ...integer({ help: help.nth, min: 1, max: 10_000 }), initial: 1 },
  fault: choice({ help: help.fault, options: CALL_FAULTS }),
}
const lossField = choice({ help: help.faultAs, options: LOSSES })

/** Returns the plan with its section, and without a load. */
export function withCallByCall(plan: Plan, root: PlanMap): Plan {
  if (!root.has(SECTION)) return plan
  const callByCall = readSection(root, plan)
  return { ...withoutLoad(plan, callByCall.requests), callByCall }
}

function readSection(root: PlanMap, system: System): CallByCall {
  const { source } = root
  const map = root.map(SECTION, { known: ['requests', 'faults', 'also', 'late', ...Object.keys(fields), 'budget'] })
  const known = checkOneAtATime(root, SECTION, system)
  const requests = readRequests(map, known)
  const faults = map.has('faults') ? readFaults(map, 'faults', known) : null
  const also = map.has('also') ? readFaults(map, 'also', known) : null
  if (also && !faults) source.error(map.at('also'), say.alsoAlone, null, map.keyNode('also'))
  if (faults && known && requests.length !== 1 && !source.isBroken(map.at('requests')))
    source.error(map.at('faults'), say.oneRequest, `requests: [${requests[0] ?? ''}]`, map.keyNode('faults'))
  const links = known && linkNames(known.cluster)
  const late = readNames(map, 'late', links, (link) => say.unknownLink(link, links!))
  return {
    requests,
    faults,
    ...(also && { also }),
    late,
    ...map.values(fields),
    budget: map.group('budget', budgetFields),
  }
}

function readFaults(section: PlanMap, key: 'faults' | 'also', system: System | null): FaultOnCall[] {
  const { source } = section
  const path = section.at(key)
  const areTogether = key === 'faults'
  const faults: FaultOnCall[] = []
  for (const map of section.maps(key, [...Object.keys(faultFields), 'as'])) {
    const values = map.values(faultFields)
    const as = map.readOptional('as', lossField)
    if (!values) continue
    const { link, call, nth, fault } = values
    if (as && !isLoss(fault)) source.error(map.at('as'), say.noLoss)
    if (areTogether && faults.some((other) => other.link === link && other.call === call && other.nth === nth))
      source.error(map.path, say.sameCall(call))
    if (system) checkLink(map, values, system)
    faults.push({ ...values, ...(as && { as }) })
  }
  if (areTogether && faults.length > FAULTS_MAX) source.error(path, say.tooManyFaults(FAULTS_MAX))
  if (faults.length === 0 && !source.isBroken(path)) source.error(path, say.noFault)
  return faults
}

function checkLink(map: PlanMap, { link, fault }: FaultOnCall, { cluster }: System): void {
  const ofUser = fault === 'restart-callee' ? cluster.services.map(({ name }) => userLink(name)) : []
  const links = [...linkNames(cluster), ...ofUser]
  if (!links.includes(link))
    return map.source.error(map.at('link'), say.unknownLink(link, links), nearestWord(link, links))
  const victim = victimOf({ link, fault })
  if (victim !== null && !canKill(cluster, victim))
    map.source.error(map.at('fault'), say.notOurs(victim), 'lost-answer')
}
