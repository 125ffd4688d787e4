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

const FAULT_S = 4
/** Success has to last for 5 s to count as recovered, and a breaker may stay open for some seconds. */
const PAUSE_S = 8
/** Hardly anybody has this timeout. With a delay that equals it, chance would decide. */
const SLOW_MS = 1_700

export interface FirstFault {
  id: string
  /** the keys of its entry, without `id`, `at` and `for` */
  fault: string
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
  const plan = outlineOf(`faultline: 1\n${system}`, () => ({ description }))!.plan!
  const { services, nodes } = plan.cluster
  const inUse = services.map((one) => ({
    ...one,
    calls: one.calls.filter((to) => !unused.includes(`${one.name}->${to}`)),
  }))
  // A fault that only a worker meets is not exercised, unless a request waits for its jobs or checks them.
  const workers = services.filter(({ isWorker }) => isWorker)
  const entries = services.filter((service) => entryServices([service], sendable(plan.workload.requests)).length > 0)
  const reached = Array.from(reachedFrom(plan.cluster, entries), ({ name }) => name)
  const called = inUse.filter(({ name }) => inUse.some((one) => reached.includes(one.name) && one.calls.includes(name)))
  const faults =
    chosen ?? (called.length > 0 ? faultsOfDependencies(called, inUse) : faultsOfEntry(entries[0] ?? services[0]!))
  const named = namedRequestsOf(description).filter(isMixed)
  const { client } = description
  const mix = client.kind === 'requests' && client.read === null ? ', mix: { put: 100 }' : ''
  const lastS = (faults.length - 1) * (FAULT_S + PAUSE_S) + FAULT_S
  const isAlone = has(plan, 'peers') && votersOf(nodes).length < 3
  const expectations = ({ id }: FirstFault): string[] => [
    ...(named.length > 0 ? named.map(({ name }) => ` op: ${name},`) : ['']).map(
      (op) => `  - { metric: availability,${op} fault: ${id}, during: fault, is: ">= 99%" }`,
    ),
    `  - { metric: recovery.from_heal, fault: ${id}, is: "<= 3s" }`,
  ]
  return [
    'faultline: 1',
    `title: ${asYaml(title)}`,
    `hypothesis: ${JSON.stringify(say.hypothesis(description.name))}`,
    system,
    ...(isAlone ? ['blastRadius: { allowQuorumLoss: true }'] : []),
    `load: { rate: ${upToText(Math.min(200, 20 * Math.max(2, named.length)))}${mix} }`,
    `phases: { warmup: until steady, baseline: 3s, faults: ${lastS}s, recovery: ${PAUSE_S}s }`,
    `slos: # ${say.slos}`,
    '  - { name: availability, objective: 99%, good: { within: 500ms } }',
    ...(unused.length > 0 ? [`# ${say.unusedLinks(unused)}`] : []),
    `timeline: # ${say.timeline}`,
    ...faults.map(
      ({ id, fault }, index) => `  - { id: ${id}, at: ${index * (FAULT_S + PAUSE_S)}s, for: ${FAULT_S}s, ${fault} }`,
    ),
    ...(workers.length > 0 ? [`# ${texts.workers.firstPlan(workers.map(({ name }) => name))}`] : []),
    `expect: # ${say.expect}`,
    ...faults.flatMap(expectations),
    '',
  ].join('\n')
}

/**
 * Each dependency is slow once, and gone once. To keep the plan short, only one of them also hangs and answers with
 * errors: the last one that speaks HTTP, if any does.
 */
function faultsOfDependencies(called: readonly PlanService[], services: readonly PlanService[]): FirstFault[] {
  const closer = called.findLast(({ speaks }) => traitsOf(speaks).hasStatuses) ?? called.at(-1)!
  return called.flatMap(({ name, control, isLed, speaks }) => {
    const callers = services.filter(({ calls }) => calls.includes(name))
    const link = `${callers.length === 1 ? callers[0]!.name : '*'}->${name}`
    // The user's own stop command runs only in a plan that the user has written for it.
    const down =
      control === 'signals'
        ? `fault: crash, target: ${isLed ? 'leader' : name}`
        : `fault: partition, mode: refuse, target: ${asYaml(link)}`
    const hangs = { id: `${name}-hangs`, fault: `fault: partition, mode: stall, target: ${asYaml(link)}` }
    const errors = traitsOf(speaks).namesStatuses
      ? { id: `${name}-unavailable`, fault: `fault: grpc-error, code: UNAVAILABLE, target: ${asYaml(link)}` }
      : { id: `${name}-503`, fault: `fault: http-error, status: 503, target: ${asYaml(link)}` }
    return [
      { id: `${name}-slow`, fault: `fault: latency, latency: ${SLOW_MS}ms, target: ${asYaml(link)}` },
      { id: `${name}-down`, fault: down },
      ...(name === closer.name ? [hangs, ...(traitsOf(speaks).hasStatuses ? [errors] : [])] : []),
    ]
  })
}

/** Without dependencies, the service that gets the requests is the target. */
function faultsOfEntry({ name, control, hasPeers, isLed }: PlanService): FirstFault[] {
  if (hasPeers) return [{ id: 'crash-1', fault: `fault: crash, target: ${isLed ? 'leader' : 'any'}` }]
  return [
    { id: `${name}-slow`, fault: `fault: latency, latency: 100ms, path: client, target: ${name}` },
    ...(control === 'signals' ? [{ id: `${name}-down`, fault: `fault: crash, target: 1 of ${name}` }] : []),
  ]
}
