/**
 * The permanent delays of a cluster's network: on all links, and between zones. They are not faults and not in the
 * schedule.
 */
import { faultOf } from '../faults'
import { addition, BASE_TOXIC, clientProxy, type Path, peerProxy } from '../faults/proxy-calls'
import { type Link, linksBetween } from '../faults/shapes'
import { groupNames } from '../load/loads'
import type { Plan } from '../plan'
import type { Call } from '../schedule'
import { callsOn } from './links'
import { carriesData, entryNodes } from './services'

export interface BaseDelay {
  latencyMs: number
  jitterMs: number
}

type Cluster = Pick<Plan, 'cluster' | 'zones'>

/** Returns the permanent delay of a link, one way: that of all links plus that between the zones of its ends. */
export function baseDelay({ cluster: { nodes, network }, zones }: Cluster, from: string, to: string): BaseDelay {
  const zoneOf = (id: string): string | null => nodes.find((node) => node.id === id)?.zone ?? null
  const between = zones.find((link) => link.from === zoneOf(from) && link.to === zoneOf(to))
  return {
    latencyMs: network.latencyMs + (between?.latencyMs ?? 0),
    jitterMs: network.jitterMs + (between?.jitterMs ?? 0),
  }
}

/** Returns every directed link between nodes, including those of spare nodes. */
export function peerLinks({ cluster }: Pick<Plan, 'cluster'>): Link[] {
  const ids = cluster.nodes.map((node) => node.id)
  return linksBetween(ids, ids).filter((link) => carriesData(cluster, link))
}

/** Returns the longest round trip between any two of these nodes that the permanent delays can cause. */
export const longestRoundTripMs = (plan: Cluster, ids: readonly string[]): number =>
  slowestPairMs(plan, ids, ({ latencyMs, jitterMs }) => latencyMs + jitterMs)

/** Returns the average round trip between those two nodes that are farthest apart. */
export const averageRoundTripMs = (plan: Cluster, ids: readonly string[]): number =>
  slowestPairMs(plan, ids, ({ latencyMs }) => latencyMs)

function slowestPairMs(plan: Cluster, ids: readonly string[], delayOf: (delay: BaseDelay) => number): number {
  const one = (from: string, to: string): number => delayOf(baseDelay(plan, from, to))
  const pairs = peerLinks(plan).filter(({ from, to }) => ids.includes(from) && ids.includes(to))
  return pairs.reduce((most, { from, to }) => Math.max(most, one(from, to) + one(to, from)), 0)
}

/**
 * Returns the calls that add a latency toxic to each link that needs one from the start: those with a permanent delay,
 * and those where a fault may add a delay after a toxic that holds bytes back.
 */
export function baseToxics(plan: Cluster & Pick<Plan, 'timeline' | 'monkey' | 'loads' | 'workload'>): Call[] {
  const base = (
    proxy: string,
    name: string,
    stream: 'upstream' | 'downstream',
    { latencyMs, jitterMs }: BaseDelay,
  ): Call =>
    addition(proxy, name, stream, { type: 'latency', attributes: { latency: latencyMs, jitter: jitterMs } }).call
  const none = { latencyMs: 0, jitterMs: 0 }
  const isPeerHeld = needsDelayFirst(plan, 'peer')
  const peers = peerLinks(plan).flatMap((link) => {
    const delay = baseDelay(plan, link.from, link.to)
    return isPeerHeld || delay.latencyMs > 0 || delay.jitterMs > 0
      ? [base(peerProxy(link), BASE_TOXIC, 'upstream', delay)]
      : []
  })
  if (!needsDelayFirst(plan, 'client')) return callsOn(plan, peers)
  const proxies = groupNames(plan).flatMap((group) => entryNodes(plan).map((id) => clientProxy(group, id)))
  return [
    ...callsOn(plan, peers),
    ...proxies.flatMap((proxy) => [
      base(proxy, `${BASE_TOXIC}.up`, 'upstream', none),
      base(proxy, `${BASE_TOXIC}.down`, 'downstream', none),
    ]),
  ]
}

/**
 * Whether the plan both holds back and delays traffic on such paths. Then the latency toxic has to come first:
 * Toxiproxy counts a delay from when it read a message, so it adds none if an earlier toxic held the message that long.
 */
function needsDelayFirst({ timeline, monkey }: Pick<Plan, 'timeline' | 'monkey'>, path: Path): boolean {
  const timings = [...timeline, ...(monkey?.faults ?? [])]
    .filter(({ values }) => values.path === path)
    .map(({ fault }) => faultOf(fault).timing)
  return timings.includes('holds') && timings.includes('delays')
}
