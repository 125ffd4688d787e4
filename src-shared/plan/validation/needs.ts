/** Reports the faults, metrics and conditions of a plan that need a capability which its system or workload lacks. */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import { capabilitiesOf, type Capability, countedLinks, lacking } from '../capabilities'
import { inOrder } from '../expand'
import { liveMetrics, metrics, needsOfMetric, startEventNeeds } from '../expectations/metrics'
import { type FaultKind, faultOf } from '../faults'
import type { Plan, Target } from '../plan'
import { nearestWord } from '../../yaml/nearest'
import type { EntryPaths, Source } from '../../yaml/source'
import { settled } from '../targets/same'
import { MONKEY } from '../time/unfold'
import { linkNames, serviceOf } from '../topology/services'

const { system: say, etcd: ofEtcd } = message.planChecks

type Refusal = [why: Message, suggestion: Text | null]

/** @param name of the system, for messages */
export function checkNeeds(plan: Plan, entryPaths: EntryPaths, source: Source, name: string): void {
  const own = capabilitiesOf(plan)
  if (plan.traces && !own.includes('traces')) source.error('traces', say.noTraces)
  checkMetrics(plan, own, source, name)
  checkLinks(plan, own, source)
  for (const { id, when, target } of plan.timeline) {
    const path = entryPaths.get(id)!
    const needs = when && (when.kind === 'metric' ? liveMetrics[when.metric].needs : startEventNeeds)
    if (needs && lacking(own, needs)) source.error(`${path}.when`, say.noCondition, 'availability < 50%')
    if (!own.includes('leader') && isByRole(target) && !source.isBroken('cluster.nodes'))
      source.error(`${path}.target`, say.noLeaderTarget(target.text, name), `any | ${plan.cluster.nodes[0]!.id}`)
  }
  const entries = [
    ...plan.timeline.map(({ id, fault }) => ({ fault, path: `${entryPaths.get(id)!}.fault` })),
    ...(plan.monkey?.faults ?? []).map(({ fault }) => ({ fault, path: MONKEY })),
  ]
  for (const { fault, path } of entries) {
    const missing = lacking(own, faultOf(fault).needs)
    if (missing !== null) source.error(path, ...refusalOfFault(fault, missing, own))
  }
  if (own.includes('peers') && !own.includes('one-way-connections') && !source.hasErrors())
    checkRefusals(plan, own, entryPaths, source)
}

/** The section of a plan that has such a capability, and its main metric. */
const IN_PLACE_OF_LOAD = {
  'call-by-call': ['callByCall', 'effects.findings'],
  timeouts: ['timeouts', 'timeouts.flags'],
} as const

function checkMetrics({ expect, guards }: Plan, own: readonly Capability[], source: Source, name: string): void {
  const kind = own.find((one) => one === 'call-by-call' || one === 'timeouts')
  const [section, ownMetric] = kind ? IN_PLACE_OF_LOAD[kind] : ['load', 'availability']
  const refusal = (metric: string, missing: Capability, instead: string): Refusal => {
    if (missing === 'load') return [message.attempts.plan.metricNeedsLoad(metric, section), ownMetric]
    if (missing === 'call-by-call' || missing === 'timeouts')
      return [message.attempts.plan.metricNeedsSection(metric, IN_PLACE_OF_LOAD[missing][0]), ownMetric]
    if (missing === 'register') return [message.needs.noKeys(metric), 'availability']
    if (missing === 'counted-links') return [message.needs.noCountedLink(metric), 'attempts']
    return [missing === 'leader' ? say.noElections(name) : say.noMetric(metric), instead]
  }
  expect.forEach(({ metric }, index) => {
    const missing = lacking(own, needsOfMetric(metric))
    if (missing) source.error(`expect[${index}].metric`, ...refusal(metric, missing, 'unavailability.longest'))
  })
  guards.forEach(({ metric }, index) => {
    const missing = lacking(own, liveMetrics[metric].needs)
    if (missing) source.error(`guards[${index}].when`, ...refusal(metric, missing, 'availability'))
  })
}

/** Calls are counted on links that exist, and whose protocol the description names. */
function checkLinks(plan: Plan, own: readonly Capability[], source: Source): void {
  if (!own.includes('counted-links')) return
  const links = linkNames(plan.cluster)
  const counted = countedLinks(plan.cluster)
  plan.expect.forEach(({ metric, link }, index) => {
    if (!metrics[metric].narrowedBy.includes('link') || (link !== null && counted.includes(link))) return
    const path = `expect[${index}].link`
    if (link === null) source.error(path, message.needs.linkMissing(metric, counted), `link: ${counted[0]}`)
    else if (links.includes(link)) source.error(path, message.needs.notCounted(link, counted))
    else source.error(path, message.needs.unknownLink(link, counted), nearestWord(link, counted) ?? counted[0]!)
  })
}

/** For faults inside a node: the nearest fault or setting for a Raft cluster that has no failpoints. */
const FROM_OUTSIDE: Partial<Record<FaultKind, Text>> = {
  'slow-start': ofEtcd.insteadOfSlowStart,
  loss: 'flapping',
  duplicate: 'reset',
  reorder: ofEtcd.insteadOfReorder,
  'fsync-slow': 'pause',
  'disk-hang': 'pause',
  'disk-full': ofEtcd.insteadOfDiskFull,
  'disk-error': 'crash',
  'torn-write': 'crash',
  'bit-flip': 'crash',
  'clock-drift': 'cpu',
  'timer-rate': 'cpu',
  'loop-stall': 'pause',
  memory: 'cpu',
  'force-members': 'replace-node',
}
const ON_ANY_SYSTEM = 'crash | pause | partition | latency'

function refusalOfFault(fault: string, missing: Capability, own: readonly Capability[]): Refusal {
  if (missing === 'register') return [message.needs.faultOfKeys(fault), 'spike']
  if (missing === 'container-links') return [message.containerLinks.unresolvable.needsContainers(fault), 'partition']
  if (missing === 'services') return [message.interventions.dead.needsServices(fault), 'partition']
  if (missing === 'http-links') return [message.needs.noHttpLink(fault), 'reset']
  if (missing === 'node-folders') return [message.composed.faults.noPowerCut, 'crash']
  if (own.includes('services')) return [message.needs.notOnServices(fault), ON_ANY_SYSTEM]
  if (missing === 'maintenance') return [say.faultOfOtherSystem(fault, 'etcd'), 'cluster.system: etcd']
  if (missing === 'commands')
    return [say.faultOnlyDescribed(fault), faultOf(fault).addsReplicas ? 'add-node' : 'rolling-restart']
  return own.includes('raft')
    ? [ofEtcd.needsOwnNodes(fault), FROM_OUTSIDE[fault as FaultKind] ?? null]
    : [say.needsOwnNodes(fault), ON_ANY_SYSTEM]
}

/** A connection between peers carries both directions, so one direction can't be refused. */
function checkRefusals(plan: Plan, own: readonly Capability[], entryPaths: EntryPaths, source: Source): void {
  const reported = new Set<string>()
  for (const { spec, drawn, calls } of inOrder(plan, plan.seed)) {
    const refuses = calls.some(
      ({ method, body }) => method === 'PATCH' && (body as { enabled?: boolean }).enabled === false,
    )
    const links = drawn.links.filter(({ from, to }) => serviceOf(plan.cluster, from) === serviceOf(plan.cluster, to))
    const isOneWay = links.some(({ from, to }) => !links.some((other) => other.from === to && other.to === from))
    if (!refuses || !isOneWay || reported.has(spec.entry)) continue
    reported.add(spec.entry)
    const path = entryPaths.get(spec.entry) ?? MONKEY
    const why = own.includes('raft') ? ofEtcd.oneWayRefusal : say.oneWayRefusal
    source.error(path === MONKEY ? path : `${path}.mode`, why, 'drop')
  }
}

/** Whether the nodes of a target depend on which one leads. */
function isByRole(written: Target): boolean {
  const target = settled(written)
  if (target.kind === 'link') return [target.from, target.to].includes('leader')
  return target.kind === 'set' ? target.isByRole : ['leader', 'follower', 'minority', 'majority'].includes(target.kind)
}
