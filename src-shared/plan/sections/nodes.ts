/** Reads `cluster.nodes`, a number or a list of nodes, and `zones`, the delays between groups of them. */
import { isScalar, isSeq } from 'yaml'
import { message } from '../../languages/message'
import type { Description } from '../../descriptions/description'
import { reservedNames } from '../../services/names'
import { jitterConflict, LATENCY_MS_MAX } from '../faults/slow-link'
import type { PlanNode, ZoneLink } from '../plan'
import { describeValue, duration, integer } from '../../yaml/field'
import { openMap, type PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { joinPath } from '../../yaml/source'
import { votersOf } from '../targets/outage'
import { nodeFields } from './fields'

/** Each directed link has a proxy, so nine nodes need 72, plus 9 for clients. */
const NODES_MAX = 9

const nodesField = {
  ...integer({ help: message.planFields.cluster.nodes, initial: 5, min: 1, max: NODES_MAX }),
  initial: 5,
}

/** Returns the nodes n1, n2, … with default settings. */
export function numberedNodes(count: number): PlanNode[] {
  return Array.from({ length: count }, (_, index) => nodeCalled(`n${index + 1}`))
}

export const nodeCalled = (id: string, support = false): PlanNode => ({
  id,
  priority: nodeFields.priority.initial,
  learner: false,
  zone: null,
  spare: false,
  support,
})

/** @param system the nodes of the description. A plan can have fewer or more of them, but always all support nodes. */
export function readNodes(cluster: PlanMap, system?: Pick<Description, 'nodes' | 'support'> | null): PlanNode[] {
  const node = cluster.node('nodes')
  if (!isSeq(node)) {
    const own = system?.nodes.filter((id) => !system.support.includes(id))
    const count = cluster.readOr('nodes', { ...nodesField, initial: own?.length ?? nodesField.initial })
    const named = own && own.length >= count ? own.slice(0, count).map((id) => nodeCalled(id)) : numberedNodes(count)
    return [...named, ...(system?.support ?? []).map((id) => nodeCalled(id, true))]
  }
  const { source } = cluster
  const nodes = new Map<string, PlanNode>()
  for (const item of cluster.items('nodes')) {
    if (isScalar(item.node)) {
      source.error(
        item.path,
        message.planSyntax.map.notMap(describeValue(item.node), []),
        `{ id: ${String(item.node.value)} }`,
        item.node,
      )
      continue
    }
    const map = openMap(source, item.path, item.node, { known: Object.keys(nodeFields) })
    const read = map?.values(nodeFields)
    if (!map || !read) continue
    const { id, learner } = read
    if (learner && map.has('priority')) source.error(map.at('priority'), message.planSections.nodes.learnerPriority)
    if (reservedNames.includes(id)) source.error(map.at('id'), message.planSections.nodes.reserved(id))
    else if (nodes.has(id)) source.error(map.at('id'), message.planSections.nodes.twice(id))
    nodes.set(id, read)
  }
  if (!source.isBroken('cluster.nodes')) checkAll([...nodes.values()], cluster)
  const listed = [...nodes.values()].slice(0, NODES_MAX)
  return votersOf(listed).length > 0 ? listed : numberedNodes(nodesField.initial)
}

/** Adds the replicas that the fault `scale` starts, up to `most`. They are spare nodes until then. */
export function withReplicas(nodes: readonly PlanNode[], most: number): PlanNode[] {
  const replicas = nodes.filter(({ support }) => !support)
  const count = Math.min(most - replicas.length, NODES_MAX - nodes.length)
  const ids = numberedNodes(2 * NODES_MAX).filter(({ id }) => !nodes.some((node) => node.id === id))
  return [
    ...replicas,
    ...ids.slice(0, Math.max(0, count)).map((node) => ({ ...node, spare: true })),
    ...nodes.filter(({ support }) => support),
  ]
}

function checkAll(nodes: readonly PlanNode[], { source }: PlanMap): void {
  if (nodes.length === 0) source.error('cluster.nodes', message.planSections.nodes.none)
  else if (votersOf(nodes).length === 0) source.error('cluster.nodes', message.planSections.nodes.noVoter)
  if (nodes.length > NODES_MAX)
    source.error('cluster.nodes', message.planSections.nodes.tooMany(nodes.length, NODES_MAX))
}

const zoneFields = {
  latency: duration({ help: message.planFields.cluster.zoneLatency, min: 0, max: LATENCY_MS_MAX }),
  jitter: {
    ...duration({
      help: message.planFields.cluster.jitter,
      min: 0,
      max: LATENCY_MS_MAX,
    }),
    initial: 0,
  },
}

const PAIR = /^\s*([^\s<>-]+)\s*(<->|->)\s*([^\s<>-]+)\s*$/

/** Returns the delays of directed links between zones. Pairs without a delay are not in the list. */
export function readZones(plan: PlanMap, nodes: readonly PlanNode[]): ZoneLink[] {
  const zones = plan.map('zones', { known: ['links'] })
  const { source } = plan
  const map = zones.openMap('links')
  if (!map) return []
  const names = [...new Set(nodes.flatMap((one) => one.zone ?? []))]
  const links = new Map<string, ZoneLink>()
  for (const pair of map.keys) {
    const match = PAIR.exec(pair)
    if (!match) {
      source.error(map.at(pair), message.planSections.zones.notPair(pair), null)
      continue
    }
    const [, from = '', arrow, to = ''] = match
    const unknown = [from, to].find((name) => !names.includes(name))
    if (unknown !== undefined) {
      const known = names.length > 0 ? names.join(', ') : message.planSections.zones.none
      source.error(map.at(pair), message.planSections.zones.unknown(unknown, known), nearestWord(unknown, names))
      continue
    }
    const delay = openMap(source, map.at(pair), map.node(pair), { known: Object.keys(zoneFields) })?.values(zoneFields)
    if (!delay) continue
    const conflict = jitterConflict(delay.latencyMs, delay.jitterMs)
    if (conflict) source.error(joinPath(map.at(pair), 'jitter'), conflict.message, conflict.suggestion)
    for (const link of [{ from, to }, ...(arrow === '<->' && from !== to ? [{ from: to, to: from }] : [])]) {
      const name = `${link.from}->${link.to}`
      if (links.has(name)) source.error(map.at(pair), message.planSections.zones.twice(name))
      links.set(name, { ...link, ...delay })
    }
  }
  return [...links.values()]
}
