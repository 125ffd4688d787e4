/**
 * The engine's side of the addresses in front of the proxies. Most are in the cluster's own relay process. Fixed ports
 * may be in a process that holds them between runs. This passes orders to the right one, and keeps what the taps count.
 */
import { randomUUID } from 'node:crypto'
import { message } from '@shared/languages/message'
import type { HookSetting } from '@shared/plan/faults/call-hook'
import { closingReasons } from '@shared/run/figures/interventions'
import type { LinkCall, LinkTraffic } from '@shared/run/records/calls'
import type { RunEvent } from '@shared/run/records/event'
import { holderOf } from '../lab/janitor/port-holders'
import { isFree } from '../lab/processes/ports'
import { portTaken } from '../tap/relay/held-ports'
import type { LinkState, RelayConfig, RelayReport } from '../tap/relay/protocol'
import {
  type DeadCounts,
  type RouteEffects,
  NO_COUNTS,
  NO_EFFECTS,
  type RouteCounts,
  type TapAddress,
  type TapOrder,
  type TapReport,
  type TapRoute,
} from '../tap/messages'
import { BorrowedPorts } from './borrowed-ports'
import { ClosedPorts } from './closed-ports'
import { Forwarder } from './forwarder'
import { proxyName } from '../tap/relay/proxy-name'
import type { LinkAddress, Mesh } from './mesh'
import type { ClusterContext, ServiceLinks } from './system'

/** The times of this many reports with traffic are kept for each route. */
const USES_KEPT = 20

export type OnLinkRecords = (calls: LinkCall[], traffic: LinkTraffic[]) => void

type Tap = Pick<BorrowedPorts, 'order'>

export class Relay {
  /** whether a fault has left open connections silent; it is known after `finish` */
  hasSilentConnections = false
  readonly closedPorts: ClosedPorts
  /** for fingerprints. It is never stored, so nobody can try values against a record */
  readonly salt = randomUUID()
  private readonly own: Forwarder<RelayReport>
  private readonly borrowed: BorrowedPorts[] = []
  private readonly addresses = new Map<TapAddress, Tap>()
  private links: ServiceLinks | undefined
  private leader: string | null = null
  /** by proxy, with the first address that leads to it */
  private readonly routes = new Map<string, { address: TapAddress; route: TapRoute; tap: Tap }>()
  private readonly effects = new Map<string, string>()
  private readonly counts = new Map<string, RouteCounts>()
  private readonly uses = { caller: new Map<string, number[]>(), either: new Map<string, number[]>() }
  private readonly listeners = new Set<(report: TapReport) => void>()

  constructor(
    private readonly cluster: ClusterContext,
    private readonly onRecords: OnLinkRecords,
    private readonly onEvent: (event: RunEvent) => void,
  ) {
    this.own = new Forwarder(cluster, 'relay')
    this.closedPorts = new ClosedPorts(cluster, (node) => this.links?.mayClosePorts(node) ?? false, onEvent)
  }

  /** @throws FaultlineError if another program has a fixed port, or the process does not start */
  async start(links: ServiceLinks | undefined): Promise<void> {
    const { mesh, clock, settings } = this.cluster
    this.links = links
    if (mesh.direct) return
    for (const address of mesh.addresses.map((wanted) => tapAddressOf(wanted, mesh, links!))) {
      // All addresses of a proxy have to be in the same tap, and the first one is the one that may be fixed.
      const tap = this.routes.get(address.routes[0]!.proxy)?.tap ?? (await this.tapFor(address))
      this.addresses.set(address, tap)
      for (const route of address.routes)
        if (!this.routes.has(route.proxy)) this.routes.set(route.proxy, { address, route, tap })
    }
    const messageSalt = randomUUID()
    const configOf = (tap: Tap): RelayConfig['tap'] => ({
      originNs: clock.originNs,
      addresses: [...this.addresses].flatMap(([address, its]) => (its === tap ? [address] : [])),
      isAlwaysProxied: settings.hasOutsiders === true,
      messageSalt,
    })
    for (const ports of this.borrowed) await ports.borrow(configOf(ports))
    const config: RelayConfig = { relayed: mesh.relayed, tap: configOf(this.own) }
    if (Object.keys(config.relayed).length + config.tap.addresses.length > 0)
      await this.own.launch(config, (report) =>
        report.type === 'tapped' ? this.read(report) : this.lostPort(report.port),
      )
  }

  /** Returns the address and the route of a proxy; undefined if no tap is in front of it. */
  routeOf(proxy: string): { address: TapAddress; route: TapRoute } | undefined {
    return this.routes.get(proxy)
  }

  /** Returns the counts of the newest report. The object never changes. */
  countsOf(proxy: string): RouteCounts {
    return this.counts.get(proxy) ?? NO_COUNTS
  }

  /** Returns the times of the last reports that showed traffic from this side, oldest first. */
  usesOf(proxy: string, sender: 'caller' | 'either'): readonly number[] {
    return this.uses[sender].get(proxy) ?? []
  }

  /** Returns the counts of the routes on which a fault has made connections dead, with their names. */
  deadOf(fault: string): (DeadCounts & { name: string })[] {
    return [...this.routes].flatMap(([proxy, { address, route }]) => {
      const counts = this.countsOf(proxy).dead[fault]
      const name = address.link === null ? proxy : `${routeCaller(route)}->${route.node}`
      return counts && counts.connections > 0 ? [{ name, ...counts }] : []
    })
  }

  setLink(proxy: string, state: LinkState): Promise<void> {
    return this.own.order({ type: 'link', proxy, state })
  }

  /** Does nothing if the proxy has no tap, or these effects already. */
  async setEffects(proxy: string, effects: RouteEffects): Promise<void> {
    const json = JSON.stringify(effects)
    if (json === (this.effects.get(proxy) ?? JSON.stringify(NO_EFFECTS))) return
    const order = { type: 'effects', proxy, effects } as const
    await this.links?.follow(order) // first, because a caller that the tap cuts off connects again
    await this.routes.get(proxy)?.tap.order(order)
    this.effects.set(proxy, json)
  }

  /** Begins a fault on the single calls of a route. @param hook null ends it */
  async setHook(proxy: string, id: string, hook: HookSetting | null): Promise<void> {
    await this.routes.get(proxy)?.tap.order({ type: 'hook', proxy, id, hook })
  }

  /** Makes the connections that are open on a route dead. */
  async makeDead(proxy: string, fault: string): Promise<void> {
    await this.routes.get(proxy)?.tap.order({ type: 'dead', proxy, fault })
  }

  /** Tells the taps that the process behind a node's port has started or exited. */
  async nodeChanged(node: string, isStarted: boolean): Promise<void> {
    const order = { type: 'node', node, isStarted } as const
    await Promise.all([this.links?.follow(order), this.tellAll(order)])
  }

  /** Tells the addresses that follow the leader. @param leader null = none is known now, which changes nothing */
  async follow(leader: string | null): Promise<void> {
    if (leader === null || leader === this.leader) return
    this.leader = leader
    await this.tellAll({ type: 'leader', node: leader })
  }

  /** Resolves when all calls have been reported, including those that still wait. */
  finish(): Promise<void> {
    return this.tellAll({ type: 'finish' })
  }

  /** Lets the taps record again after `finish`. */
  resume(): Promise<void> {
    this.closedPorts.forget()
    for (const uses of Object.values(this.uses)) uses.clear()
    return this.tellAll({ type: 'resume', originNs: this.cluster.clock.originNs })
  }

  /** Resolves when all taps have carried out an order, and have reported all that happened before. */
  async tellAll(order: TapOrder): Promise<void> {
    const taps = new Set(this.addresses.values())
    await Promise.all(Array.from(taps, (tap) => tap.order(order)))
  }

  /** Passes on each report of a tap. @returns a function that ends this */
  listen(listener: (report: TapReport) => void): () => void {
    this.listeners.add(listener)
    return () => void this.listeners.delete(listener)
  }

  /** Returns the addresses that end with the run. */
  ownPorts(): number[] {
    return [...this.addresses].flatMap(([{ port }, tap]) => (tap === this.own ? [port] : []))
  }

  /** Returns the pids by name. */
  processes(): Record<string, number | null> {
    const holders = this.borrowed.map(({ holder }, at): [string, number] => [holderName(at), holder.pid])
    return { ...this.own.processes(), ...Object.fromEntries(holders) }
  }

  /** Returns the name of the relay process if it is still running. */
  close(): Promise<string[]> {
    for (const ports of this.borrowed) ports.giveBack()
    return this.own.close()
  }

  private async tapFor(address: TapAddress): Promise<Tap> {
    const holder = holderOf(address.port)
    if (!holder) {
      if (!(await isFree(address.port))) throw portTaken({ ...address, link: address.link ?? address.routes[0]!.proxy })
      return this.own
    }
    const known = this.borrowed.find((ports) => ports.holder.token === holder.token)
    if (known) return known
    const name = holderName(this.borrowed.length)
    const ports = new BorrowedPorts(holder, {
      report: (report) => this.read(report),
      stalled: (ms) => this.cluster.stalled(name, ms),
      broken: (what) => this.cluster.broken(what),
    })
    this.borrowed.push(ports)
    return ports
  }

  private lostPort(port: number): void {
    this.onEvent({ atNs: this.cluster.clock.nowNs(), kind: 'instrument', what: message.interventions.lostPort(port) })
  }

  private read(report: TapReport): void {
    const { atNs, calls, traffic, counts } = report
    for (const [proxy, now] of Object.entries(counts)) {
      const { used, served } = this.countsOf(proxy)
      const note = (sender: 'caller' | 'either') =>
        this.uses[sender].set(proxy, [...this.usesOf(proxy, sender), atNs].slice(-USES_KEPT))
      if (now.used > used) note('caller')
      if (now.used > used || now.served > served) note('either')
      for (const reason of closingReasons) {
        const connections = (now.closedFor[reason] ?? 0) - (this.countsOf(proxy).closedFor[reason] ?? 0)
        const link = this.routes.get(proxy)?.address.link ?? proxy
        if (connections > 0) this.onEvent({ atNs, kind: 'connections-closed', link, reason, connections })
      }
      this.counts.set(proxy, now)
    }
    if (report.hasSilent) this.hasSilentConnections = true
    this.closedPorts.read(report.ports ?? [], atNs)
    this.onRecords(calls.map(withoutFingerprints), traffic)
    for (const listener of this.listeners) listener(report)
  }
}

/** Only the attempts of a run keep fingerprints. */
function withoutFingerprints(call: LinkCall): LinkCall {
  if (!call.fingerprints) return call
  const { fingerprints: _fingerprints, ...rest } = call
  return rest
}

/** Returns the node or the client group at which a route begins. */
export const routeCaller = ({ proxy, node }: TapRoute): string => proxy.slice(0, -node.length - 1)

function tapAddressOf(address: LinkAddress, mesh: Mesh, links: ServiceLinks): TapAddress {
  const { port, link, speaks, followsLeader, from, nodes, portName } = address
  const routes = nodes.map((node): TapRoute => {
    const { http, peer } = mesh.nodes.find(({ id }) => id === node)!
    const proxy = proxyName(from, node)
    const own = speaks === 'routed' ? peer : portName === undefined ? http : links.portOf(node, portName)
    return {
      proxy,
      node,
      host: links.wiring.fixed[node]?.host ?? '127.0.0.1',
      port: own,
      ports: mesh.tapped.get(proxy)!,
    }
  })
  return { port, link, speaks, followsLeader, routes }
}

/** Returns the name under which the samples of a process that holds fixed ports are recorded. */
const holderName = (index: number): string => `relay-${index + 1}`
