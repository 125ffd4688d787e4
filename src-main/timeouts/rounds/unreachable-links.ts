/**
 * Cuts links off until a round ends: new connections hang or are refused, or the open ones are dead. It follows the
 * sockets that try to connect.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { callLinks, serviceOf } from '@shared/plan/topology/services'
import type { RoundCall, Target } from '@shared/run/records/round'
import type { Cluster } from '../../cluster/cluster'
import type { RouteEffects } from '../../tap/messages'
import { proxyName } from '../../tap/relay/proxy-name'

/** The sockets are looked up so often that the error of a wait stays below this share of it. */
const ERROR_SHARE = 0.02
/** A pool needs a moment to notice that its connections are closed. ioredis connects again after 50 ms. */
const AFTER_CLOSING_MS = 120

interface HangingLink {
  target: Target
  hitFor: number
  /** by the id of each socket; null = it was connecting before */
  sockets: Map<string, RoundCall | null>
  /** when the last look began */
  lookedMs: number
}

export class UnreachableLinks {
  private readonly links: HangingLink[] = []
  /** the links that refuse connections, and those whose connections are dead */
  private readonly others = new Set<string>()
  private isRestored = false

  constructor(
    private readonly cluster: Cluster,
    private readonly nowMs: () => number,
  ) {}

  /** each attempt to connect, as a call that was hit */
  get calls(): RoundCall[] {
    return this.links.flatMap(({ sockets }) => [...sockets.values()].flatMap((call) => (call ? { ...call } : [])))
  }

  has(link: string): boolean {
    return this.others.has(link) || this.links.some(({ target }) => target.link === link)
  }

  /** Closes the connections of a link, and refuses new ones. */
  async refuse(link: string): Promise<void> {
    this.others.add(link)
    await this.set(link, { isRefusing: true })
    await delay(AFTER_CLOSING_MS)
  }

  /** Ends what `refuse` has begun. */
  async accept(link: string): Promise<void> {
    this.others.delete(link)
    await this.set(link, {})
  }

  /** Lets nothing pass the open connections of a link. They are reset when all faults are disarmed. */
  async makeDead(link: string): Promise<void> {
    this.others.add(link)
    for (const proxy of this.proxiesOf(link)) await this.cluster.relay.makeDead(proxy, link)
  }

  /** Lets new connections hang. It closes the idle ones, so that its next call needs a new one. */
  async add(target: Target, hitFor: number): Promise<void> {
    const before = (await this.connecting(target.link)).map((id) => [id, null] as const)
    this.links.push({ target, hitFor, sockets: new Map(before), lookedMs: this.nowMs() })
    await this.set(target.link, { isUnreachable: true })
    await this.cluster.relay.tellAll({ type: 'close-idle', link: target.link })
    // Some pools connect again at once.
    for (const endMs = this.nowMs() + AFTER_CLOSING_MS; this.nowMs() < endMs; await delay(5)) await this.look()
  }

  async look(): Promise<void> {
    if (this.isRestored) return
    const isDue = ({ sockets, lookedMs }: HangingLink): boolean => {
      const first = [...sockets.values()].find((call) => call !== null)
      return this.nowMs() - lookedMs >= ERROR_SHARE * (lookedMs - (first?.atMs ?? lookedMs))
    }
    await Promise.all(this.links.filter(isDue).map((link) => this.follow(link)))
  }

  async restore(): Promise<void> {
    this.isRestored = true
    for (const link of [...this.links.map(({ target }) => target.link), ...this.others]) await this.set(link, {})
  }

  private async follow(hanging: HangingLink): Promise<void> {
    const { target, hitFor, sockets, lookedMs: afterMs } = hanging
    const lastSeenMs = (hanging.lookedMs = this.nowMs())
    const ids = await this.connecting(target.link)
    const atMs = this.nowMs()
    const { link, call } = target
    for (const id of ids.filter((one) => !sockets.has(one)))
      sockets.set(id, { link, call, atMs, tookMs: 0, ending: 'open', hitFor, polled: { afterMs, lastSeenMs } })
    for (const [id, socket] of sockets) {
      if (socket?.ending !== 'open') continue
      if (ids.includes(id)) socket.polled = { ...socket.polled!, lastSeenMs }
      else Object.assign(socket, { ending: 'given-up', tookMs: atMs - socket.atMs })
    }
  }

  private async connecting(link: string): Promise<string[]> {
    return (await this.cluster.system.serviceLinks!.connecting(link)) ?? []
  }

  private async set(link: string, effects: Partial<RouteEffects>): Promise<void> {
    const { relay, links } = this.cluster
    for (const proxy of this.proxiesOf(link))
      await relay.setEffects(proxy, { ...links.toxics.effectsOf(proxy), ...effects })
  }

  private proxiesOf(link: string): string[] {
    const { settings } = this.cluster
    const nameOf = (node: string): string => serviceOf(settings, node)!.name
    return callLinks(settings).flatMap(({ from, to }) =>
      `${nameOf(from)}->${nameOf(to)}` === link ? proxyName(from, to) : [],
    )
  }
}
