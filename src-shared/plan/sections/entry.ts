/** Reads a fault with its parameters and target, for entries of the timeline and of the monkey. */
import { isScalar, isSeq, Scalar } from 'yaml'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { PlanService } from '../../services/service'
import type { Capability } from '../capabilities'
import { type Fault, faultCalled, faultKinds, faultMeantBy, findFault } from '../faults'
import { replicasAmong } from '../faults/operator'
import { shapeConflict } from '../faults/shapes'
import type { FaultSpec, PlanNode, Target } from '../plan'
import { choice, describeValue, text } from '../../yaml/field'
import { openMap, valuesIn, type PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import { sizeOfSet } from '../targets/node-set'
import { largestMinority, membersOf, votersOf } from '../targets/outage'
import { type NamedTargets, settled } from '../targets/same'
import { groupTarget, NO_TARGET, parseTarget } from '../targets/targets'
import { allLinks } from '../topology/services'

/** The parts of a plan that faults can act on. */
export interface PlanParts {
  capabilities: readonly Capability[]
  nodes: readonly PlanNode[]
  services: readonly PlanService[]
  /** names of the client groups */
  groups: readonly string[]
  /** targets of the faults that others may name; absent = there are none */
  named?: NamedTargets
}

const targetText = text({ help: message.planFields.entry.target, maxLength: 4_000 })
/** A list `[n1, n2]` means the same as `n1 or n2`. */
export const entryTarget: typeof targetText = {
  ...targetText,
  read: (node) =>
    targetText.read(
      isSeq(node) && node.items.every(isScalar)
        ? new Scalar(node.items.map((item) => String(item.value)).join(' or '))
        : node,
    ),
}

type Item = ReturnType<PlanMap['items']>[number]

/** Returns the targets of a list of faults as they are written. */
export function namedTargets(source: PlanMap['source'], items: readonly Item[]): NamedTargets {
  return new Map(
    items.flatMap(({ node }): [string, string | null][] => {
      const values = valuesIn(source, node)
      const [id, fault, target] = ['id', 'fault', 'target'].map((key) => writtenText(values.get(key) ?? null))
      const targets = findFault(fault)?.targets
      return id ? [[id, targets === 'groups' || targets === 'none' ? null : (target ?? null)]] : []
    }),
  )
}

/** Opens an entry. It finds the fault first, because the fault determines which keys are allowed. */
export function openEntry(
  plan: PlanMap,
  item: Item,
  own: readonly string[],
): { map: PlanMap; fault: Fault | null } | null {
  const fault = faultOfItem(plan, item)
  const parameters = fault ? Object.keys(fault.parameters) : faultKinds.flatMap((kind) => Object.keys(kind.parameters))
  const map = openMap(plan.source, item.path, item.node, { known: [...own, 'fault', 'target', ...parameters] })
  if (map && !map.has('fault'))
    plan.source.error(
      map.at('fault'),
      message.planSections.entry.noFault,
      `fault: ${faultKinds.map((kind) => kind.kind).join(' | ')}`,
    )
  return map && { map, fault }
}

/** Returns null after reporting a problem. */
export function readFault(
  map: PlanMap,
  fault: Fault | null,
  parts: PlanParts,
): Pick<FaultSpec, 'fault' | 'values' | 'target'> | null {
  const target = readTarget(map, fault, parts)
  if (!fault) return null
  const values = Object.fromEntries(Object.entries(fault.parameters).map(([key, field]) => [key, map.read(key, field)]))
  if (map.source.isBroken(map.path) || !target) return null
  const scaled = fault.addsReplicas ? parts.services.find(({ name }) => name === target.text) : undefined
  const nodes = scaled ? replicasAmong(parts.nodes, scaled.nodes) : parts.nodes
  const conflict =
    fault.conflict(values) ??
    (map.source.isBroken('cluster.nodes') ? null : fault.misfit(values, nodes, parts.capabilities))
  if (conflict) map.source.error(map.at(conflict.parameter), conflict.message, conflict.suggestion)
  const spec = { fault: fault.kind, values, target }
  // No link leads out of the set of all services, so it stands for the links within.
  const isAllLinks = target.kind === 'set' && target.text === 'all' && fault.touches(values) === 'links'
  if (isAllLinks) return { ...spec, target: { text: 'all', kind: 'links', links: allLinks(parts) } }
  checkTarget(map, fault, spec, parts)
  return spec
}

function faultOfItem(plan: PlanMap, item: Item): Fault | null {
  const node = valuesIn(plan.source, item.node).get('fault')
  if (node === undefined) return null
  const word = writtenText(node)
  const fault = findFault(word)
  if (fault) return fault
  const path = `${item.path}.fault`
  const called = word && faultCalled(word)
  const { otherName, unknownFault } = message.planSections.entry
  const why = called ? otherName(describeValue(node), called) : unknownFault(describeValue(node))
  plan.source.error(path, why, called || (word && faultMeantBy(word)), node)
  return null
}

function readTarget(map: PlanMap, fault: Fault | null, parts: PlanParts): Target | null {
  const { nodes, services, groups, named } = parts
  const whole = fault?.wholeServices(parts)
  if (whole) return readService(map, whole.among, whole.help)
  if (fault?.targets === 'none' && !map.has('target')) return NO_TARGET
  if (fault?.targets === 'groups' && !map.has('target')) return groupTarget('all', groups)
  const written = map.read('target', entryTarget)
  if (written === undefined) return null
  if (fault?.targets === 'none') {
    map.source.error(map.at('target'), message.planSections.entry.noTarget(fault.kind))
    return null
  }
  if (fault?.targets === 'groups') {
    const target = groupTarget(written, groups)
    if (target.groups.length === 0)
      map.source.error(
        map.at('target'),
        message.planSections.entry.unknownGroup(written, groups),
        nearestWord(written, [...groups, 'all']),
      )
    return target
  }
  if (map.source.isBroken('cluster.nodes')) return null
  const target = parseTarget(written, nodes, named, services)
  if (target.ok) return target.value
  map.source.error(map.at('target'), target.message, target.suggestion, map.node('target'))
  return null
}

/** Returns all replicas of one of these services, also those that don't run yet. */
function readService(map: PlanMap, services: readonly PlanService[], help: Message): Target | null {
  const name = map.read('target', choice({ help, options: services.map((service) => service.name) }))
  const others = services.find((service) => service.name === name)?.nodes
  return others ? { text: name!, kind: 'set', isByRole: false, parts: [{ take: null, leading: [], others }] } : null
}

/** Reports targets that the fault can't act on. */
function checkTarget(
  map: PlanMap,
  fault: Fault,
  { target: written, values }: Pick<FaultSpec, 'values' | 'target'>,
  { capabilities, nodes, services }: PlanParts,
): void {
  const target = settled(written)
  if (target.kind === 'groups' || target.kind === 'none') return
  const where = map.at('target')
  const touched = fault.touches(values)
  const shape = fault.shape(values)
  if (target.kind === 'link' || target.kind === 'links') {
    const called = services.find(({ name }) => target.text.endsWith(`>${name}`))?.name ?? null
    const node = target.kind === 'link' ? ([target.from, target.to].find((side) => side !== '*') ?? null) : called
    if (fault.targets === 'nodes')
      map.source.error(where, message.planSections.entry.linkForNodes(fault.kind, target.text), node)
    else if (touched === 'clients') map.source.error(map.at('path'), message.planSections.entry.linkForClientPath, null)
    else if (shape !== 'around')
      map.source.error(map.at('shape'), message.planSections.entry.linkForShape(target.text), 'leader')
    return
  }
  if (touched !== 'links') return
  if (!capabilities.includes('peers')) {
    if (!['around', 'in', 'out'].includes(shape))
      map.source.error(map.at('shape'), message.services.plan.noShape(shape), 'around')
    return
  }
  const [members, size] = [nodes.filter(({ spare }) => !spare).length, sizeOf(target, nodes)]
  if (size >= members) {
    map.source.error(where, message.planSections.entry.noLinks(target.text), members > 1 ? 'leader' : null)
    return
  }
  const why = shapeConflict(shape, size, members)
  if (why !== null) map.source.error(map.at('shape'), why, 'around')
}

/** Returns the number of nodes that a target selects. */
function sizeOf(target: Target, nodes: readonly PlanNode[]): number {
  const voters = votersOf(nodes)
  switch (target.kind) {
    case 'minority':
      return largestMinority(voters.length)
    case 'majority':
      return voters.length - largestMinority(voters.length)
    case 'all':
      return membersOf(nodes).length
    case 'set':
      return sizeOfSet(target, voters)
    default:
      return 1
  }
}
