/** One port of a stand-in: decides whether it accepts connections, and passes each on to the link of its caller. */
import { connect } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import { linkName } from '../../../../cluster/mesh'
import { type GateState, mildest, stateBefore } from '../../../../relay/gate'
import type { Addresses } from './addresses'
import type { ContainerConfig, PortConfig } from './messages'
import { LocalReplica, type Replica } from './replicas'
import { beginsHttp1, type Seen } from './seen'
import type { Channel } from './tunnel'

/** A tap opens its address a moment after the stand-in has opened its port. */
const [TAP_OPEN_WITHIN_MS, RETRY_AFTER_MS] = [100, 2]

/** What all ports of the bridge share. */
export interface Traffic {
  readonly seen: Seen
  /** by proxy: what its faults do to a new connection; absent = nothing */
  readonly routes: ReadonlyMap<string, GateState>
  readonly addresses: Pick<Addresses, 'containerAt'>
}

export class ServicePort {
  /** a container without a link uses the port, and must not feel the faults of the others */
  private hasUnlinkedCaller = false
  /** the connections that were given up or half-closed during a drop, each with its caller */
  private readonly silent = new Map<Channel, string>()
  private turn = 0

  /** @param onChange a caller has changed `state` */
  constructor(
    private readonly service: string,
    private readonly config: PortConfig,
    readonly replicas: readonly Replica[],
    private readonly traffic: Traffic,
    private readonly onChange: () => void,
  ) {}

  /** The port refuses or drops only if it does so for all callers. Steps have ended before the first fault. */
  get state(): GateState {
    const callers = this.config.links.flatMap(({ from, isStep }): (string | null)[] => (isStep ? [] : [from]))
    if (this.hasUnlinkedCaller || callers.length === 0) callers.push(null)
    return mildest(callers.map((from) => this.stateFor(from)))
  }

  /** @param address the IP address of the caller */
  async accept(channel: Channel, address: string): Promise<void> {
    const isHttp = new Promise((resolve) => channel.once('data', (first) => resolve(beginsHttp1(first))))
    const ended = new Promise<void>((resolve) => channel.once('end', resolve))
    const caller = await this.traffic.addresses.containerAt(address)
    if (!caller) return this.acceptStranger(channel, address)
    const link = this.config.links.find(({ from }) => from === caller.node)
    const { seen } = this.traffic
    const way = { from: caller.service, to: this.service, port: this.config.number, isKnown: link !== undefined }
    const { speaksHttp, sent } = seen.connected(way)
    void isHttp.then((is) => is && speaksHttp())
    if (!link) {
      for (const chunk of channel.earlyData()) sent(chunk)
      this.keepOpenFor(caller)
      return this.passUnchanged(channel.on('data', sent))
    }

    const name = `${way.from}->${way.to}`
    if (this.stateFor(link.from) === 'dropping') {
      seen.wronglyAccepted(name, 'not-dropped')
      // A caller that gives up would never have sent its request. One that half-closes looks the same, but still waits.
      if (await attachTo(channel, '127.0.0.1', link.port, ended)) return
      this.silent.set(channel, link.from)
      return this.endSilences()
    }
    const untilMs = performance.now() + TAP_OPEN_WITHIN_MS
    while (!(await attachTo(channel, '127.0.0.1', link.port))) {
      this.suspectLocals()
      if (this.stateFor(link.from) !== 'open' || performance.now() > untilMs) {
        seen.wronglyAccepted(name, 'not-refused')
        return channel.abort()
      }
      await delay(RETRY_AFTER_MS)
    }
  }

  /** Resets the silent connections whose drop has ended. */
  endSilences(): void {
    for (const [channel, from] of this.silent)
      if (this.stateFor(from) !== 'dropping') {
        this.silent.delete(channel)
        channel.abort()
      }
  }

  /** It could reach a container without the lab too, but not a process of this computer or a host elsewhere. */
  private async acceptStranger(channel: Channel, address: string): Promise<void> {
    this.traffic.seen.stranger(address, this.service, this.config.number)
    if (this.replicas.some((replica) => replica instanceof LocalReplica)) channel.abort()
    else await this.passUnchanged(channel)
  }

  private keepOpenFor({ isStep }: ContainerConfig): void {
    if (isStep || this.hasUnlinkedCaller) return
    this.hasUnlinkedCaller = true
    this.onChange()
  }

  /** Returns the state of a caller's address at the tap. @param from null = it has no link, and so no fault */
  private stateFor(from: string | null): GateState {
    const faultsTo = (node: string): GateState | undefined =>
      from === null ? undefined : this.traffic.routes.get(linkName(from, node))
    return mildest(
      this.replicas.map(({ address, isListening }) => stateBefore(isListening, faultsTo(address.node) ?? 'open')),
    )
  }

  private async passUnchanged(channel: Channel): Promise<void> {
    const listening = this.replicas.filter(({ isListening }) => isListening)
    const address = listening[this.turn++ % listening.length]?.address
    if (address && (await attachTo(channel, address.host, address.port))) return
    this.suspectLocals()
    channel.abort()
  }

  /** A local process may have closed its port without exiting. */
  private suspectLocals(): void {
    for (const replica of this.replicas) if (replica instanceof LocalReplica) replica.suspect()
  }
}

/** Connects a channel with a port. Resolves with false if the port refuses, or `givenUp` comes first. */
function attachTo(channel: Channel, host: string, port: number, givenUp?: Promise<void>): Promise<boolean> {
  const socket = connect({ host, port, noDelay: true, allowHalfOpen: true }).on('error', () => undefined)
  void givenUp?.then(() => socket.connecting && socket.destroy())
  return new Promise((resolve) => {
    socket.once('close', () => resolve(false))
    socket.once('connect', () => {
      channel.attach(socket)
      resolve(true)
    })
  })
}
