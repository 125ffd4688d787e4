/** One port of a service: decides whether each of its ambassadors accepts connections, and passes each on to the link of its caller. */
import { connect } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import { proxyName } from '../../../tap/relay/proxy-name'
import { type GateState, mildest, stateBefore } from '../../../tap/relay/gate'
import type { AddressBook } from './addresses'
import type { PortConfig } from './messages'
import { LocalReplica, type Replica } from './replicas'
import { beginsHttp1, type ConnectionCounts } from './seen'
import type { TunnelChannel } from './tunnel'

/** A tap opens its address a moment after the ambassador has opened its port. */
const [TAP_OPEN_WITHIN_MS, RETRY_AFTER_MS] = [100, 2]

/** What all ports of the bridge share. */
export interface Traffic {
  readonly seen: ConnectionCounts
  /** by proxy: what its faults do to a new connection; absent = nothing */
  readonly routes: ReadonlyMap<string, GateState>
  readonly addresses: Pick<AddressBook, 'containerAt' | 'exitsOf'>
}

export class ServicePort {
  /** others that have come to the shared ambassador, and must not feel its callers' faults; null = one without a link */
  private readonly guests = new Set<string | null>()
  /** resumes the connections that wait for a drop to end */
  private readonly silent: (() => void)[] = []
  private turn = 0

  /** @param onChange a caller has changed a state @param served the callers with an ambassador of their own */
  constructor(
    private readonly service: string,
    private readonly config: PortConfig,
    readonly replicas: readonly Replica[],
    private readonly traffic: Traffic,
    private readonly onChange: () => void,
    private readonly served: readonly string[] = [],
  ) {}

  /**
   * Returns the state of the port at one ambassador. The shared one refuses or drops only if it does so for all its
   * callers. Steps have ended before the first fault.
   *
   * @param caller that of the ambassador; null = the shared one
   */
  stateAt(caller: string | null): GateState {
    if (caller !== null) return this.stateFor(this.config.links.some(({ from }) => from === caller) ? caller : null)
    const linked = this.config.links.flatMap(({ from, isStep }) => (isStep || this.served.includes(from) ? [] : from))
    const callers = [...linked, ...this.guests]
    return callers.length > 0 ? mildest(callers.map((from) => this.stateFor(from))) : this.stateFor(null)
  }

  /** @param address the IP address of the caller @param owner the caller of the ambassador; null = it is the shared one */
  async accept(channel: TunnelChannel, address: string, owner: string | null = null): Promise<void> {
    const isHttp = new Promise((resolve) => channel.once('data', (first) => resolve(beginsHttp1(first))))
    const caller = await this.traffic.addresses.containerAt(address)
    if (!caller) return this.acceptStranger(channel, address)
    const link = this.config.links.find(({ from }) => from === caller.node)
    const { seen } = this.traffic
    const way = { from: caller.service, to: this.service, port: this.config.number, isKnown: link !== undefined }
    const { speaksHttp, sent, received } = seen.connected(way)
    void isHttp.then((is) => is && speaksHttp())
    if (owner === null && !caller.isStep && (!link || this.served.includes(link.from)))
      this.keepOpenFor(link?.from ?? null)
    if (!link) {
      for (const chunk of channel.earlyData()) sent(chunk)
      return this.passUnchanged(channel.on('data', sent).on('answer', received))
    }

    await this.passToLink(channel, link, `${way.from}->${way.to}`)
  }

  /** A connection that was accepted during a drop waits for its end with all its data. As in the tap, that is lost if its caller dies. */
  private async passToLink(channel: TunnelChannel, link: PortConfig['links'][number], name: string): Promise<void> {
    const { seen, addresses } = this.traffic
    const exits = addresses.exitsOf(link.from)
    if (this.stateFor(link.from) === 'dropping') seen.wronglyAccepted(name, 'not-dropped')
    while (this.stateFor(link.from) === 'dropping') await new Promise<void>((resolve) => this.silent.push(resolve))
    if (addresses.exitsOf(link.from) > exits) return channel.abort()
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

  /** Lets the connections go on whose drop has ended. */
  endSilences(): void {
    for (const resume of this.silent.splice(0)) resume()
  }

  /** It could reach a container without the lab too, but not a process of this computer or a host elsewhere. */
  private async acceptStranger(channel: TunnelChannel, address: string): Promise<void> {
    this.traffic.seen.stranger(address, this.service, this.config.number)
    if (this.replicas.some((replica) => replica instanceof LocalReplica)) channel.abort()
    else await this.passUnchanged(channel)
  }

  private keepOpenFor(guest: string | null): void {
    if (this.guests.has(guest)) return
    this.guests.add(guest)
    this.onChange()
  }

  /** Returns the state of a caller's address at the tap. @param from null = it has no link, and so no fault */
  private stateFor(from: string | null): GateState {
    const faultsTo = (node: string): GateState | undefined =>
      from === null ? undefined : this.traffic.routes.get(proxyName(from, node))
    return mildest(
      this.replicas.map(({ address, isListening }) => stateBefore(isListening, faultsTo(address.node) ?? 'open')),
    )
  }

  private async passUnchanged(channel: TunnelChannel): Promise<void> {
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

/** Connects a channel with a port. Resolves with false if the port refuses. */
function attachTo(channel: TunnelChannel, host: string, port: number): Promise<boolean> {
  const socket = connect({ host, port, noDelay: true, allowHalfOpen: true }).on('error', () => undefined)
  return new Promise((resolve) => {
    socket.once('close', () => resolve(false))
    socket.once('connect', () => {
      channel.attach(socket)
      resolve(true)
    })
  })
}
