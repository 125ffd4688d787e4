/** Writes a first plan for a described system, which its user then adapts. */
import { texts } from '../languages'
import { type Description, namedRequestsOf } from '../system/description'
import { asYaml } from './edit'
import { upToText } from './sections/open-rate'
import { outlineOfSystem, type Outline } from './sections/services'

const say = texts.services.firstPlan

const FAULT_S = 4
/** Success has to last for 5 s to count as recovered, and a breaker may stay open for some seconds. */
const PAUSE_S = 8
/** Hardly anybody has this timeout. With a delay that equals it, chance would decide. */
const SLOW_MS = 1_700

interface Trial {
  id: string
  /** the keys of its entry, without `id`, `at` and `for` */
  fault: string
}

/**
 * @param reference the description, as the plan has to name it
 * @param unused the links that no request has used in a trial; they get no faults
 */
export function firstPlan(
  description: Description,
  reference: string,
  title: string,
  unused: readonly string[] = [],
): string {
  const { services, requests } = outlineOfSystem(description)
  const inUse = services.map((one) => ({
    ...one,
    calls: one.calls.filter((to) => !unused.includes(`${one.name}->${to}`)),
  }))
  const trials = services.length > 0 ? trialsOfServices({ services: inUse, requests }) : trialsOfCluster(description)
  const named = namedRequestsOf(description).filter(({ isSetup }) => !isSetup)
  const { client } = description
  const mix = client.kind === 'requests' && client.read === null ? ', mix: { put: 100 }' : ''
  const lastS = (trials.length - 1) * (FAULT_S + PAUSE_S) + FAULT_S
  const isAlone = services.length === 0 && description.nodes.length - description.support.length < 3
  const expectations = ({ id }: Trial): string[] => [
    ...(named.length > 0 ? named.map(({ name }) => ` op: ${name},`) : ['']).map(
      (op) => `  - { metric: availability,${op} fault: ${id}, during: fault, is: ">= 99%" }`,
    ),
    `  - { metric: recovery.from_heal, fault: ${id}, is: "<= 3s" }`,
  ]
  return [
    'faultline: 1',
    `title: ${asYaml(title)}`,
    `hypothesis: ${JSON.stringify(say.hypothesis(description.name))}`,
    `cluster: { system: ${asYaml(reference)} }`,
    ...(isAlone ? ['blastRadius: { allowQuorumLoss: true }'] : []),
    `load: { rate: ${upToText(Math.min(200, 20 * Math.max(2, named.length)))}${mix} }`,
    `phases: { warmup: until steady, baseline: 3s, faults: ${lastS}s, recovery: ${PAUSE_S}s }`,
    `slos: # ${say.slos}`,
    '  - { name: availability, objective: 99%, good: { within: 500ms } }',
    ...(unused.length > 0 ? [`# ${say.unusedLinks(unused)}`] : []),
    `timeline: # ${say.timeline}`,
    ...trials.map(
      ({ id, fault }, index) => `  - { id: ${id}, at: ${index * (FAULT_S + PAUSE_S)}s, for: ${FAULT_S}s, ${fault} }`,
    ),
    `expect: # ${say.expect}`,
    ...trials.flatMap(expectations),
    '',
  ].join('\n')
}

/**
 * Each dependency is slow once, and gone once. To keep the plan short, only one of them also hangs and answers with
 * errors: the last one that speaks HTTP, if any does. Without dependencies, the service of the requests is the target.
 */
function trialsOfServices({ services, requests }: Outline): Trial[] {
  const called = services.filter(({ name }) => services.some(({ calls }) => calls.includes(name)))
  if (called.length === 0) {
    const { name, control } = services.find((one) => requests.some(({ to }) => to === one.name)) ?? services[0]!
    const slow = { id: `${name}-slow`, fault: `fault: latency, latency: 100ms, path: client, target: ${name}` }
    return [
      slow,
      ...(control === 'signals' ? [{ id: `${name}-down`, fault: `fault: crash, target: 1 of ${name}` }] : []),
    ]
  }
  const closer = called.findLast(({ speaks }) => speaks === 'http') ?? called.at(-1)!
  return called.flatMap(({ name, control, isLed, speaks }) => {
    const callers = services.filter(({ calls }) => calls.includes(name))
    const link = `${callers.length === 1 ? callers[0]!.name : '*'}->${name}`
    // The user's own stop command runs only in a plan that the user has written for it.
    const down =
      control === 'signals'
        ? `fault: crash, target: ${isLed ? 'leader' : name}`
        : `fault: partition, mode: refuse, target: ${asYaml(link)}`
    const hangs = { id: `${name}-hangs`, fault: `fault: partition, mode: stall, target: ${asYaml(link)}` }
    const errors = { id: `${name}-503`, fault: `fault: http-error, status: 503, target: ${asYaml(link)}` }
    return [
      { id: `${name}-slow`, fault: `fault: latency, latency: ${SLOW_MS}ms, target: ${asYaml(link)}` },
      { id: `${name}-down`, fault: down },
      ...(name === closer.name ? [hangs, ...(speaks === 'http' ? [errors] : [])] : []),
    ]
  })
}

const trialsOfCluster = ({ status }: Description): Trial[] => [
  { id: 'crash-1', fault: `fault: crash, target: ${status ? 'leader' : 'any'}` },
]
