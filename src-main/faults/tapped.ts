/**
 * Observes network faults on links to services. A user's service answers no probes, so the tap's responder does.
 * They pass the same tap and proxy as the calls, and the observers treat each link as a client path.
 */
import { message } from '@shared/languages/message'
import type { Stream } from '@shared/plan/faults/proxy-calls'
import { type Call, isOnProxy } from '@shared/plan/schedule'
import { isDrop, parseToxicPath } from '../cluster/active-toxics'
import type { Cluster } from '../cluster/cluster'
import { proxyName } from '../tap/relay/proxy-name'
import { routeCaller } from '../cluster/relay'
import type { Toxic } from '../lab/processes/toxiproxy-api'
import type { TapAddress, TapRoute } from '../tap/messages'
import type { FaultObserver, FaultObservation } from './fault'
import { joined } from './probed'

/** A route through a tap on which a fault acts. */
export interface TappedWay {
  /** for people and for readings: `web->db`, `db->web`, `web<->db`, or the client path `client-web` */
  name: string
  address: TapAddress
  route: TapRoute
  stream: Stream
  /** the fault refuses new connections, or lets them hang */
  turnsAway: boolean
}

/** Returns the routes through a tap on which these calls act. */
export function tappedWays({ relay }: Pick<Cluster, 'relay'>, calls: readonly Call[]): TappedWay[] {
  const onLinks = calls.filter((call) => isOnProxy(call) || call.method === 'TAP')
  const byProxy = Map.groupBy(onLinks, (call) => (call.method === 'TAP' ? call.path : parseToxicPath(call.path).proxy))
  return [...byProxy].flatMap(([proxy, own]): TappedWay[] => {
    const { address, route } = relay.routeOf(proxy) ?? {}
    if (!address || !route) return []
    const toxics = own.flatMap(({ method, body }) => (method === 'POST' ? [body as Toxic] : []))
    const [isUp, isDown] = ['upstream', 'downstream'].map((way) => toxics.some(({ stream }) => stream === way))
    const stream = isUp && isDown ? 'both' : isDown ? 'down' : 'up'
    const caller = routeCaller(route)
    const names = {
      up: `${caller}->${route.node}`,
      down: `${route.node}->${caller}`,
      both: `${caller}<->${route.node}`,
    }
    const turnsAway = toxics.some(isDrop) || own.some(({ body }) => (body as { enabled?: boolean })?.enabled === false)
    return [{ name: address.link === null ? proxy : names[stream], address, route, stream, turnsAway }]
  })
}

/** Whether a fault closes the address of a way, because it acts on all replicas that get its connections. */
export const closesAddress = ({ address, turnsAway }: TappedWay, all: readonly TappedWay[]): boolean =>
  turnsAway &&
  (address.followsLeader === true || address.routes.every((route) => all.some((way) => way.route === route)))

/** Returns the links of a target that have no tap: those between the members of a cluster. */
export const untappedLinks = ({
  cluster,
  drawn,
}: Pick<FaultObservation, 'cluster' | 'drawn'>): FaultObservation['drawn']['links'] =>
  drawn.links.filter(({ from, to }) => cluster.mesh.proxyPorts.has(proxyName(from, to)))

/**
 * Returns an observer that looks at the ways of each stream, and at the remaining links, as at targets of their own.
 * The fault is there when all of them show it.
 */
export function throughTaps(observer: FaultObserver, ways: readonly TappedWay[]): FaultObserver {
  const streams = Map.groupBy(ways, ({ stream }) => stream)
  const isTapped = (target: string): boolean => ways.some(({ name }) => name === target)

  function partsOf<S extends Pick<FaultObservation, 'cluster' | 'values' | 'drawn'>>(context: S): S[] {
    const links = untappedLinks(context)
    const drawn = { ...context.drawn, links, clients: [] }
    const tapped = Array.from(streams, ([stream, own]) => ({
      ...context,
      values: { ...context.values, path: 'client', stream, hasResponder: true },
      drawn: { ...drawn, links: [] },
      responderPaths: own.map(({ name, route }) => ({ target: name, port: route.ports!.probe, node: null })),
    }))
    return links.length > 0 ? [...tapped, { ...context, drawn }] : tapped
  }

  const observationsOf = (whole: FaultObservation): FaultObservation[] =>
    partsOf(whole).map((part) => ({
      ...part,
      readings: (fromNs) =>
        whole
          .readings(fromNs)
          .filter(({ target }) => part.responderPaths?.some((one) => one.target === target) ?? !isTapped(target)),
      besideMs(target, fromNs, toNs) {
        const way = ways.find(({ name }) => name === target)
        return way
          ? whole.cluster.links.toxics.delayBesideMs(whole.id, way.route.proxy, 'both', fromNs, toNs)
          : whole.besideMs(target, fromNs, toNs)
      },
    }))

  const { separate } = message.grammar
  return {
    withinMs: (values) => observer.withinMs(values),
    probes: (context) => partsOf(context).flatMap((part) => observer.probes?.(part) ?? []),
    isThere: (whole) => joined(observationsOf(whole).map(observer.isThere), separate),
    isGone: (whole) => joined(observationsOf(whole).map(observer.isGone), separate),
    size(whole) {
      const sizes = observationsOf(whole).flatMap((part) => observer.size?.(part) ?? [])
      return sizes.find(({ isWeaker }) => isWeaker) ?? sizes.toSorted((a, b) => b.n - a.n)[0] ?? null
    },
  }
}
