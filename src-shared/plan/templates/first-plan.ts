/** Writes a first plan for a described system, which its user then adapts. */
import { sendable } from '../../workload/workload'
import { texts } from '../../languages'
import { traitsOf } from '../../protocols/protocols'
import { type Description, namedRequestsOf } from '../../descriptions/description'
import { isMixed } from '../../descriptions/named/request'
import { type PlanService, reachedFrom } from '../../services/service'
import { has } from '../capabilities'
import { asYaml } from '../../yaml/edit'
import { outlineOf } from '../parse'
import { upToText } from '../sections/open-rate'
import { votersOf } from '../targets/outage'
import { entryServices } from '../topology/services'

const say = texts.services.firstPlan

export const FAULT_S = 4
/** Success has to last for 5 s to count as recovered, and a breaker may stay open for some seconds. */
const PAUSE_S = 8
/** Hardly anybody has this timeout. With a delay that equals it, chance would decide. */
const SLOW_MS = 1_700

export interface FirstFault {
  id: string
  /** the keys of its entry, without `id`, `at` and `for` */
  fault: string
}

export const FAULT_EFFECTS = ['slow', 'hangs', 'errors', 'down'] as const
export type FaultEffect = (typeof FAULT_EFFECTS)[number]

export interface OfferedFault extends FirstFault {
  effect: FaultEffect
  /** null = the users */
  caller: string | null
  callee: string
}

/**
 * @param reference the description, as the plan has to name it
 * @param unused the links that no request has used in a trial; they get no faults
 * @param chosen replace the usual faults
 */
export function firstPlan(
  description: Description,
  reference: string,
  title: string,
  unused: readonly string[] = [],
  chosen?: FirstFault[],
): string {
  const system = `cluster: { system: ${asYaml(reference)} }`
  const { plan, inUse, called, entry } = findReached(description, reference, unused)
  const { services, nodes } = plan.cluster
  const workers = services.filter(({ isWorker }) => isWorker)
  const faults = chosen ?? (called.length > 0 ? faultsOfDependencies(called, inUse) : faultsOfEntry(entry))
  const named = namedRequestsOf(description).filter(isMixed)
  const { client } = description
  const mix = client.kind === 'requests' && client.read === null ? ', mix: { put: 100 }' : ''
  const { entries, lengthS } = scheduleFaults(faults, FAULT_S)
  const isAlone = has(plan, 'peers') && votersOf(nodes).length < 3
  const expectations = faults.flatMap(({ id }) => [...staysAvailable(id, description), recovers(id)])
  return [
    'faultline: 1',
    `title: ${asYaml(title)}`,
    `hypothesis: ${JSON.stringify(say.hypothesis(description.name))}`,
    system,
    ...(isAlone ? ['blastRadius: { allowQuorumLoss: true }'] : []),
    `load: { rate: ${upToText(Math.min(200, 20 * Math.max(2, named.length)))}${mix} }`,
    `phases: { warmup: until steady, baseline: 3s, faults: ${lengthS}s, recovery: ${PAUSE_S}s }`,
    `slos: # ${say.slos}`,
    '  - { name: availability, objective: 99%, good: { within: 500ms } }',
    ...(unused.length > 0 ? [`# ${say.unusedLinks(unused)}`] : []),
    `timeline: # ${say.timeline}`,
    ...entries.map((one) => `  - ${one}`),
    ...(workers.length > 0 ? [`# ${texts.workers.firstPlan(workers.map(({ name }) => name))}`] : []),
    `expect: # ${say.expect}`,
    ...expectations.map((one) => `  - ${one}`),
    '',
  ].join('\n')
}

/** Returns the entries of a timeline in which the faults follow each other with pauses, and its length. */
export const scheduleFaults = (
  faults: readonly FirstFault[],
  faultS: number,
): { entries: string[]; lengthS: number } => ({
  entries: faults.map(
    ({ id, fault }, at) => `{ id: ${id}, at: ${at * (faultS + PAUSE_S)}s, for: ${faultS}s, ${fault} }`,
  ),
  lengthS: Math.max(0, faults.length - 1) * (faultS + PAUSE_S) + faultS,
})

/** Returns the expectations that each request of the load keeps working during a fault. */
export function staysAvailable(fault: string, description: Description): string[] {
  const named = namedRequestsOf(description).filter(isMixed)
  return (named.length > 0 ? named.map(({ name }) => ` op: ${name},`) : ['']).map(
    (op) => `{ metric: availability,${op} fault: ${fault}, during: fault, is: ">= 99%" }`,
  )
}

/** Returns the expectation that the system recovers soon after a fault. */
export const recovers = (fault: string): string => `{ metric: recovery.from_heal, fault: ${fault}, is: "<= 3s" }`

/** Returns the faults of each link that requests reach. The links to one service share the fault that takes it down. */
export function offeredFaults(
  description: Description,
  reference: string,
  unused: readonly string[],
  slowMs: number,
): OfferedFault[] {
  const { inUse, called, entry } = findReached(description, reference, unused)
  if (called.length === 0) return faultsOfEntry(entry, slowMs)
  return inUse.flatMap(({ name: caller, calls }) =>
    called
      .filter(({ name }) => calls.includes(name))
      .flatMap((callee) => {
        const isShared = inUse.some((other) => other.name !== caller && other.calls.includes(callee.name))
        return faultsOnLink(caller, callee, isShared ? `${caller}-${callee.name}` : callee.name, slowMs)
      }),
  )
}

function findReached(description: Description, reference: string, unused: readonly string[]) {
  const plan = outlineOf(`faultline: 1\ncluster: { system: ${asYaml(reference)} }`, () => ({ description }))!.plan!
  const { services } = plan.cluster
  const inUse = services.map((one) => ({
    ...one,
    calls: one.calls.filter((to) => !unused.includes(`${one.name}->${to}`)),
  }))
  // A fault that only a worker meets is not exercised, unless a request waits for its jobs or checks them.
  const entries = services.filter((service) => entryServices([service], sendable(plan.workload.requests)).length > 0)
  const reached = Array.from(reachedFrom(plan.cluster, entries), ({ name }) => name)
  const called = inUse.filter(({ name }) => inUse.some((one) => reached.includes(one.name) && one.calls.includes(name)))
  return { plan, inUse, called, entry: entries[0] ?? services[0]! }
}

/**
 * Each dependency is slow once, and gone once. To keep the plan short, only one of them also hangs and answers with
 * errors: the last one that speaks HTTP, if any does.
 */
function faultsOfDependencies(called: readonly PlanService[], services: readonly PlanService[]): FirstFault[] {
  const closer = called.findLast(({ speaks }) => traitsOf(speaks).hasStatuses) ?? called.at(-1)!
  return called.flatMap((callee) => {
    const callers = services.filter(({ calls }) => calls.includes(callee.name))
    return faultsOnLink(callers.length === 1 ? callers[0]!.name : '*', callee, callee.name, SLOW_MS).filter(
      ({ effect }) => callee === closer || effect === 'slow' || effect === 'down',
    )
  })
}

/** @param prefix of the ids of the faults that act on the link */
function faultsOnLink(caller: string, callee: PlanService, prefix: string, slowMs: number): OfferedFault[] {
  const { name, control, isLed, speaks } = callee
  const target = `target: ${asYaml(`${caller}->${name}`)}`
  const offer = (effect: FaultEffect, id: string, fault: string): OfferedFault => ({
    id,
    fault: `fault: ${fault}`,
    effect,
    caller,
    callee: name,
  })
  const errors = traitsOf(speaks).namesStatuses
    ? offer('errors', `${prefix}-unavailable`, `grpc-error, code: UNAVAILABLE, ${target}`)
    : offer('errors', `${prefix}-503`, `http-error, status: 503, ${target}`)
  return [
    offer('slow', `${prefix}-slow`, `latency, latency: ${slowMs}ms, ${target}`),
    // The user's own stop command runs only in a plan that the user has written for it.
    control === 'signals'
      ? offer('down', `${name}-down`, `crash, target: ${isLed ? 'leader' : name}`)
      : offer('down', `${prefix}-down`, `partition, mode: refuse, ${target}`),
    offer('hangs', `${prefix}-hangs`, `partition, mode: stall, ${target}`),
    ...(traitsOf(speaks).hasStatuses ? [errors] : []),
  ]
}

/** Without dependencies, the service that gets the requests is the target. */
function faultsOfEntry({ name, control, hasPeers, isLed }: PlanService, slowMs = 100): OfferedFault[] {
  const offer = (effect: FaultEffect, id: string, fault: string): OfferedFault => ({
    id,
    fault: `fault: ${fault}`,
    effect,
    caller: null,
    callee: name,
  })
  if (hasPeers) return [offer('down', 'crash-1', `crash, target: ${isLed ? 'leader' : 'any'}`)]
  return [
    offer('slow', `${name}-slow`, `latency, latency: ${slowMs}ms, path: client, target: ${name}`),
    ...(control === 'signals' ? [offer('down', `${name}-down`, `crash, target: 1 of ${name}`)] : []),
  ]
}
