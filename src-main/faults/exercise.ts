/**
 * Finds out whether any traffic has met a fault on a link or on a replica. Probes show that the fault was there, but a
 * system has not survived a fault that none of its calls has met. The judge adds whether requests caused the traffic.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { faultOf } from '@shared/plan/faults'
import { type CallHook, selectionOf } from '@shared/plan/faults/call-hook'
import type { FaultSpec } from '@shared/plan/plan'
import type { Mesh } from '../cluster/mesh'
import { proxyName } from '../tap/relay/proxy-name'
import type { Relay } from '../cluster/relay'
import type { RouteCounts } from '../tap/messages'
import { whyNoneMet } from './dead-connections'
import { hookCounts } from './single-calls'
import { closesAddress, type TappedWay } from './tapped'

const say = message.links.unexercised

/** A link was in regular use if this many reports of its tap showed traffic. */
const USES_MIN = 3
/** Within this many of its usual pauses, a caller uses its link again with a probability of 95 % (1 − e⁻³). */
const PAUSES = 3
/** With shorter pauses, every report has shown traffic, and the real pauses are unknown. */
const BUSY_PAUSE_NS = 300e6

const OTHERS_SHOWN = 8

type Counter = 'used' | 'up' | 'down' | 'closes' | 'unread'

/** Create it just before the fault is applied. */
export interface Exercise {
  /** Returns why the fault, which has just been undone, was not exercised; null = it was. */
  whyNot(untilNs: number): Message | null
}

/** Returns null if no link leads to these nodes, as in a cluster. */
export function exerciseOfNodes(
  { mesh, relay }: { mesh: Pick<Mesh, 'addresses'>; relay: Pick<Relay, 'countsOf' | 'usesOf'> },
  nodes: readonly string[],
  fromNs: number,
): Exercise | null {
  // Every member of a cluster takes part in a call to any of them.
  const isMember = (node: string): boolean =>
    mesh.addresses.some((address) => address.followsLeader && address.nodes.includes(node))
  const isHit = (node: string): boolean => nodes.includes(node) || (isMember(node) && nodes.some(isMember))
  const routes = mesh.addresses
    .flatMap(({ from, nodes: behind }) => behind.filter(isHit).map((node) => proxyName(from, node)))
    .map((proxy) => ({ proxy, used: relay.countsOf(proxy).used, usesNs: usesOf(relay, proxy, true) }))
  if (routes.length === 0) return null
  return {
    whyNot(untilNs) {
      const wasMet = routes.some(
        ({ proxy, used, usesNs }) =>
          relay.countsOf(proxy).used > used || usesNs.some((own) => isRegular(own, fromNs, untilNs)),
      )
      return wasMet ? null : message.exercise.noCallTo(nodes)
    },
  }
}

export class LinkExercise implements Exercise {
  private readonly before: RouteCounts[]
  private readonly usesBefore: (readonly number[])[][]

  constructor(
    private readonly relay: Pick<Relay, 'countsOf' | 'usesOf' | 'deadOf'>,
    private readonly spec: Pick<FaultSpec, 'id' | 'fault' | 'values'>,
    private readonly ways: readonly TappedWay[],
    private readonly fromNs: number,
  ) {
    this.before = ways.map(({ route }) => relay.countsOf(route.proxy))
    this.usesBefore = ways.map(({ route }) => usesOf(relay, route.proxy, spec.values['mode'] === 'refuse'))
  }

  whyNot(untilNs: number): Message | null {
    const names = this.ways.map(({ name }) => name)
    const { hook } = faultOf(this.spec.fault)
    if (hook) return this.whyNoHit(hook, names)
    if (this.spec.fault === 'dead-connections') return whyNoneMet(this.relay, this.spec.id, names)
    if (this.spec.fault === 'slow-close') return this.hasGrown(() => ['closes']) ? null : say.noClose(names)
    const wasMet = this.hasGrown(({ stream }) => (stream === 'both' ? ['up', 'down'] : [stream]))
    // The kernel doesn't tell of connections that it refuses or ignores. The use until then has to stand for them.
    const wasInUse = this.ways.some(
      (way, at) =>
        closesAddress(way, this.ways) && this.usesBefore[at]!.some((own) => isRegular(own, this.fromNs, untilNs)),
    )
    return wasMet || wasInUse ? null : say.noData(names)
  }

  private whyNoHit({ before }: CallHook, names: string[]): Message | null {
    const proxies = this.ways.map(({ route }) => route.proxy)
    const { offered, matched, hit, lastNumber, others } = hookCounts(this.relay, this.spec.id, proxies)
    const { route, statement, first, nth } = selectionOf(this.spec.values)
    const pattern = route ?? statement
    if (hit > 0) return null
    if (lastNumber > 0 && nth !== null)
      return lastNumber < nth ? say.notReached(nth, lastNumber) : say.nthUnanswered(nth)
    if (lastNumber > 0 && first !== null) return say.firstUnanswered(first)
    if (matched > 0) return (first ?? nth) === null ? say.noneDrawn(matched) : say.noCall(names)
    if (offered > 0) return say.noneMatched(offered)
    if (pattern !== null && others.length > 0) return say.otherCalls(names, pattern, others.slice(0, OTHERS_SHOWN))
    if (this.hasGrown(() => ['unread'])) return say.unreadable(names)
    if (before !== 'request') return say.noAnswer(names, pattern)
    if (pattern !== null) return say.noRoute(names, pattern)
    return this.hasGrown(() => ['used']) ? say.noCall(names) : say.noData(names)
  }

  private hasGrown(countersOf: (way: TappedWay) => Counter[]): boolean {
    return this.ways.some((way, at) =>
      countersOf(way).some((counter) => this.relay.countsOf(way.route.proxy)[counter] > this.before[at]![counter]),
    )
  }
}

/**
 * Returns the series of times that can show the regular use of a route.
 *
 * @param stopsFeeds the fault also keeps the service from sending. A drop of the caller's data alone leaves a feed flowing
 */
const usesOf = (relay: Pick<Relay, 'usesOf'>, proxy: string, stopsFeeds: boolean): (readonly number[])[] => [
  relay.usesOf(proxy, 'caller'),
  ...(stopsFeeds ? [relay.usesOf(proxy, 'either')] : []),
]

/** Whether a link was used until the fault began, and so often that the caller must have tried it during the fault. */
function isRegular(usesNs: readonly number[], fromNs: number, untilNs: number): boolean {
  if (usesNs.length < USES_MIN) return false
  const pausesNs = usesNs.slice(1).map((atNs, at) => atNs - usesNs[at]!)
  const pauseNs = pausesNs.toSorted((a, b) => a - b)[Math.floor(pausesNs.length / 2)]!
  const isLongEnough = pauseNs < BUSY_PAUSE_NS || untilNs - fromNs >= PAUSES * pauseNs
  return isLongEnough && fromNs - usesNs.at(-1)! <= PAUSES * Math.max(pauseNs, BUSY_PAUSE_NS)
}
