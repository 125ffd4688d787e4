/** The tap: owns the addresses of links to services, carries their connections, and reports what passes. */
import { randomUUID } from 'node:crypto'
import { singleCallFaults } from '@shared/plan/faults/single-calls'
import type { IdleConnection, LinkCall, LinkTraffic } from '@shared/run/records/calls'
import { proxyName } from './relay/proxy-name'
import type { GateSetting } from './relay/gate'
import type { Holder } from './relay/holder'
import { Address, type Replica } from './address'
import { monotonicNs } from './filter'
import type { TapHook } from './hooks'
import {
  type ArmedHook,
  type RouteEffects,
  NO_EFFECTS,
  type PortChange,
  type TapAddress,
  type TapConfig,
  type TapOrder,
  type TapReport,
  type TapRoute,
  together,
  SLOW_ANSWER,
  TRICKLE,
  type WaitingOnLink,
} from './messages'
import { Route } from './route'
import { WatchedPort } from './target'

const REPORT_EVERY_MS = 200
const PROXIED: RouteEffects = { up: 'toxic', down: 'toxic', isRefusing: false }

const FAULTS: Record<string, { hook?: TapHook | null }> = {
  ...singleCallFaults,
  [TRICKLE]: { hook: { before: 'request', act: () => ({ kind: 'trickle' }) } },
  [SLOW_ANSWER]: { hook: { before: 'request', act: ({ ms }) => ({ kind: 'delay', ms: ms as number }) } },
}

export interface TapListener {
  report(report: TapReport): void
  lostPort: GateSetting['lostPort']
}

export class Tap {
  /** by port */
  private readonly addresses = new Map<number, Address>()
  /** by proxy */
  private readonly routes = new Map<string, Route>()
  /** by host and port */
  private readonly targets = new Map<string, WatchedPort>()
  /** null = nothing is recorded */
  private originNs: number | null = null
  /** the effects of a route without faults */
  private least = NO_EFFECTS
  private calls: LinkCall[] = []
  private ports: PortChange[] = []
  /** by link, since the last report */
  private readonly traffic = new Map<string, LinkTraffic>()
  /** by proxy: its counts in the last report, as JSON */
  private readonly reported = new Map<string, string>()
  /** the ids of the armed faults */
  private armed: string[] = []
  /** the idle connections for the next report; null = no timeouts are being measured */
  private idle: IdleConnection[] | null = null
  /** null = no fingerprints are taken */
  private salt: string | null = null
  private messageSalt = ''
  private timer: NodeJS.Timeout | undefined
  private readonly gates: GateSetting

  /**
   * @param holder null = new connections can't be made to hang
   * @param faults the faults on single calls that orders can name, by kind
   */
  constructor(
    holder: Pick<Holder, 'set'> | null,
    private readonly listener: TapListener,
    private readonly faults = FAULTS,
  ) {
    this.gates = { holder, lostPort: listener.lostPort }
  }

  /**
   * Serves these addresses from now on, without faults. A connection stays open if its address still leads to the same
   * service. Call it again only after it has resolved.
   *
   * @throws if another program has one of the ports
   */
  async configure({ originNs, addresses, isAlwaysProxied = false, messageSalt }: TapConfig): Promise<void> {
    clearInterval(this.timer)
    this.originNs = originNs === null ? null : Number(originNs)
    this.least = isAlwaysProxied ? PROXIED : NO_EFFECTS
    this.calls = []
    this.ports = []
    this.armed = []
    this.idle = null
    this.salt = null
    this.messageSalt = messageSalt ?? randomUUID()
    this.traffic.clear()
    this.reported.clear()
    const routes = new Map(addresses.flatMap((address) => address.routes.map(({ proxy, ports }) => [proxy, ports])))
    for (const [proxy, ports] of routes) {
      const route = this.routes.get(proxy) ?? new Route(proxy, this.gates)
      this.routes.set(proxy, route)
      await route.configure(ports)
      if (ports) await route.setEffects(this.least)
    }
    const unused = [...this.addresses.values()].filter(
      ({ config }) => !addresses.some(({ port }) => port === config.port),
    )
    await Promise.all(
      [...addresses, ...unused.map(({ config }) => ({ ...config, routes: [] }))].map((one) => this.serve(one)),
    )
    for (const address of unused) {
      this.addresses.delete(address.config.port)
      await address.close()
    }
    await this.dropUnused()
    if (originNs !== null) this.timer = setInterval(() => this.report(), REPORT_EVERY_MS)
  }

  close(): Promise<void> {
    return this.configure({ originNs: null, addresses: [] })
  }

  /** Resolves when the order is in force, and all that happened before has been reported. */
  async carryOut(order: TapOrder): Promise<void> {
    await this.apply(order)
    if (order.type === 'waiting') this.idle?.push(...this.idleConnections())
    this.report({
      ...(order.type === 'waiting' && { waiting: this.waiting() }),
      ...(order.type === 'finish' && [...this.routes.values()].some((route) => route.hasSilent) && { hasSilent: true }),
    })
    if (order.type === 'finish') this.originNs = null
  }

  private apply(order: TapOrder): unknown {
    const addresses = [...this.addresses.values()]
    const updateAll = (): Promise<unknown> => Promise.all(addresses.map((address) => address.update()))
    switch (order.type) {
      case 'effects':
        return this.routes.get(order.proxy)?.setEffects(together(this.least, order.effects), updateAll)
      case 'hook': {
        const { proxy, id, hook } = order
        const route = this.routes.get(proxy)
        if (!hook || !route) return route?.removeHook(id)
        const { link } = addresses.find(({ replicas }) => replicas.some((one) => one.route === route))!.config
        const others = this.routesOf(link).filter((other) => other !== route)
        const tally = others.map((other) => other.tallyOf(id)).find(Boolean) ?? { calls: 0 }
        return route.addHook(id, this.faults[hook.fault]!.hook!, hook, { tally })
      }
      case 'arm':
        return order.hooks.forEach((hook) => this.arm(hook))
      case 'disarm':
        return this.disarm(order.ids, order.isAfterCrash)
      case 'time':
        this.idle ??= []
        return this.routes.forEach((route) => route.hideGiveUps(order.hidesGiveUps))
      case 'fingerprint':
        this.salt = order.salt
        return
      case 'close-idle':
        return this.routesOf(order.link).forEach((route) => route.closeIdle())
      case 'waiting':
        return
      case 'dead':
        return this.routes.get(order.proxy)?.makeDead(order.fault)
      case 'node': {
        const own = this.replicas().filter(({ node }) => node === order.node)
        for (const { target } of own)
          if (order.isStarted) target.expect()
          else target.lost()
        const calling = this.replicas().filter(({ node, route }) => route.proxy === proxyName(order.node, node))
        if (!order.isStarted) for (const { route } of calling) route.callerExited()
        return updateAll().then(() => order.isStarted || own.forEach(({ route }) => route.serviceExited()))
      }
      case 'leader':
        return Promise.all(addresses.map((address) => address.lead(order.node)))
      case 'finish':
        this.salt = null
        return this.routes.forEach((route) => route.finish())
      case 'resume':
        this.originNs = Number(order.originNs)
    }
  }

  private arm({ id, link, hook }: ArmedHook): void {
    const tally = { calls: 0 }
    this.armed.push(id)
    for (const route of this.routesOf(link)) {
      const onHit = (): void => this.report({ hits: [{ id, proxy: route.proxy }] })
      route.addHook(id, this.faults[hook.fault]!.hook!, hook, { tally, onHit })
    }
  }

  private disarm(chosen?: readonly string[], isAfterCrash = false): void {
    const ids = chosen ?? this.armed
    this.armed = this.armed.filter((id) => !ids.includes(id))
    for (const route of this.routes.values()) for (const id of ids) route.removeHook(id)
    for (const route of this.routes.values()) route.endSilences(chosen, isAfterCrash)
    if (!chosen) for (const route of this.routes.values()) route.resetDead()
  }

  /** Returns the routes between all replicas of a link. @param link null = those of all clients */
  private routesOf(link: string | null): Route[] {
    const addresses = [...this.addresses.values()].filter(({ config }) => config.link === link)
    return [...new Set(addresses.flatMap(({ replicas }) => replicas.map(({ route }) => route)))]
  }

  private waiting(): WaitingOnLink[] {
    return this.routesOfLinks().flatMap(([link, route]) =>
      route.waiting().map((call) => ({ link, ...call, atNs: call.atNs - this.originNs! })),
    )
  }

  private idleConnections(): IdleConnection[] {
    const atNs = monotonicNs() - this.originNs!
    return this.routesOfLinks().flatMap(([link, route]) =>
      route.idleTimesMs().map((idleMs) => ({ link, atNs, idleMs })),
    )
  }

  /** Returns the routes between services, each with its link. */
  private routesOfLinks(): (readonly [string, Route])[] {
    const links = new Set([...this.addresses.values()].flatMap(({ config }) => config.link ?? []))
    return [...links].flatMap((link) => this.routesOf(link).map((route) => [link, route] as const))
  }

  private replicas(): Replica[] {
    return [...this.addresses.values()].flatMap(({ replicas }) => replicas)
  }

  private async serve(config: TapAddress): Promise<void> {
    const address = this.addressFor(config)
    const replicas = config.routes.map((one) => ({
      node: one.node,
      route: this.routes.get(one.proxy)!,
      target: this.targetOf(one),
    }))
    await Promise.all(replicas.map(({ target }) => target.firstCheck))
    Object.assign(address, { config, replicas })
    await address.update()
  }

  private async dropUnused(): Promise<void> {
    const used = this.replicas()
    for (const [name, target] of this.targets) {
      if (used.some((replica) => replica.target === target)) continue
      this.targets.delete(name)
      target.end()
    }
    for (const [proxy, route] of this.routes) {
      if (used.some((replica) => replica.route === route)) continue
      this.routes.delete(proxy)
      await route.close()
    }
  }

  private addressFor(config: TapAddress): Address {
    const address: Address =
      this.addresses.get(config.port) ??
      new Address(config, this.gates, {
        connected: () => this.count(address, 'connections', 1),
        carried: (way, bytes) => this.count(address, way === 'up' ? 'sentBytes' : 'receivedBytes', bytes),
        unread: (unread, unreadProtocol) => {
          const reading = this.readingOf(address)
          if (reading && !reading.unreadProtocol)
            Object.assign(reading, { unread }, unreadProtocol && { unreadProtocol })
        },
        isTimed: () => this.idle !== null,
        salt: () => this.salt,
        messageSalt: () => this.messageSalt,
        closedIdle: (closedBy, idleMs) => {
          const { link } = address.config
          if (link !== null && this.originNs !== null)
            this.idle?.push({ link, atNs: monotonicNs() - this.originNs, idleMs, closedBy })
        },
        call: (call) => {
          const { link } = address.config
          if (link !== null && this.originNs !== null)
            this.calls.push({ link, ...call, atNs: call.atNs - this.originNs })
        },
      })
    this.addresses.set(config.port, address)
    return address
  }

  private targetOf({ host, port }: TapRoute): WatchedPort {
    const name = `${host} ${port}`
    const target: WatchedPort = this.targets.get(name) ?? new WatchedPort(host, port, () => this.follow(target))
    this.targets.set(name, target)
    return target
  }

  private follow(target: WatchedPort): void {
    for (const address of this.addresses.values())
      if (address.replicas.some((replica) => replica.target === target)) void address.update()
    const replica = this.replicas().find((one) => one.target === target)
    if (replica === undefined || this.originNs === null) return
    const { port, isListening: isOpen } = target
    this.ports.push({ node: replica.node, port, isOpen, atNs: monotonicNs() - this.originNs })
  }

  /** Returns the reading that the traffic of an address adds to; null = it is not recorded. */
  private readingOf({ config: { link } }: Address): LinkTraffic | null {
    if (link === null || this.originNs === null) return null
    let traffic = this.traffic.get(link)
    if (!traffic) this.traffic.set(link, (traffic = { link, atNs: 0, connections: 0, sentBytes: 0, receivedBytes: 0 }))
    return traffic
  }

  private count(address: Address, what: 'connections' | 'sentBytes' | 'receivedBytes', more: number): void {
    const reading = this.readingOf(address)
    if (reading) reading[what] += more
  }

  private report(more: Pick<TapReport, 'hits' | 'waiting' | 'hasSilent'> = {}): void {
    if (this.originNs === null) return
    const atNs = monotonicNs() - this.originNs
    const counts: TapReport['counts'] = {}
    for (const route of this.routes.values()) {
      const json = JSON.stringify(route.counts)
      if (this.reported.get(route.proxy) !== json) counts[route.proxy] = structuredClone(route.counts)
      this.reported.set(route.proxy, json)
    }
    const traffic = Array.from(this.traffic.values(), (reading) => ({ ...reading, atNs }))
    this.traffic.clear()
    const ports = this.ports.length > 0 && { ports: this.ports.splice(0) }
    const idle = this.idle?.length ? { idle: this.idle.splice(0) } : {}
    const calls = this.calls.splice(0)
    this.listener.report({ type: 'tapped', atNs, calls, traffic, counts, ...ports, ...idle, ...more })
  }
}
