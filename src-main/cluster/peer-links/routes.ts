/**
 * Joins each connection to a public port with the proxy of its link.
 *
 * Only the kernel's tables tell which node has dialed, and reading them takes milliseconds of CPU time. So a connection
 * waits for that only while a fault is on a link to its receiver. Otherwise it goes directly to the receiver, and moves
 * to its proxy later: when it has lasted a while, or before such a fault begins. One look-up serves all that are due.
 */
import type { Socket } from 'node:net'
import { dial, join, passOn, whenRefused } from '../../lab/processes/sockets'
import { firstLine, type ProxyLoops } from '../../tap/relay/proxy-loops'
import { proxyName } from '../../tap/relay/proxy-name'

/** Connections that are younger than this cost no look-up. */
const DIRECT_MS = 250

/** A connection whose dialer is not known yet. */
export interface Dialed {
  socket: Socket
  /** the receiving node, the name of its port, and its own port */
  to: string
  service: string
  own: number
}

interface Unrouted extends Dialed {
  sinceMs: number
  /** the connection's way to the receiver so far; null = it waits */
  direct: { onward: Socket; separate: () => void } | null
}

export interface RoutesContext {
  /** port of each link's proxy, by the name of the link: `n1-n2` */
  proxies: Readonly<Record<string, number>>
  /** they come back at the end of the links */
  loops: ProxyLoops
  /** Returns the node that has opened each connection; null for any other program. */
  dialersOf(sockets: readonly Socket[]): Promise<(string | null)[]>
  /** a node's own port has refused a connection */
  refused(node: string, service: string): void
}

export class Routes {
  private readonly unrouted = new Set<Unrouted>()
  /** the names of the links that are not clear */
  private readonly affected = new Set<string>()
  /** the connections that are moving to their proxy, with their receivers */
  private readonly moves = new Map<Promise<void>, string>()
  private lookUp: Promise<void> = Promise.resolve()
  private nextLookUp: Promise<void> | null = null
  private waitMsMax = 0

  constructor(private readonly context: RoutesContext) {
    const isOld = ({ sinceMs }: Unrouted): boolean => performance.now() - sinceMs >= DIRECT_MS
    setInterval(() => [...this.unrouted].some(isOld) && void this.routeAll(), DIRECT_MS).unref()
  }

  /** @param dialed its socket is paused */
  accept(dialed: Dialed): void {
    const { socket, to } = dialed
    const connection: Unrouted = { ...dialed, sinceMs: performance.now(), direct: null }
    this.unrouted.add(connection)
    socket.on('error', () => undefined).on('close', () => this.unrouted.delete(connection))
    if ([...this.affected].some((link) => link.endsWith(`-${to}`))) void this.routeAll()
    else connection.direct = this.connectDirectly(dialed)
  }

  /** Resolves when a fault on this link would reach all of its connections. */
  async setAffected(link: string, isAffected: boolean): Promise<void> {
    if (!isAffected) return void this.affected.delete(link)
    this.affected.add(link)
    const isReceiver = (node: string): boolean => link.endsWith(`-${node}`)
    if ([...this.unrouted].some(({ to }) => isReceiver(to))) await this.routeAll()
    await Promise.all([...this.moves].flatMap(([move, to]) => (isReceiver(to) ? [move] : [])))
  }

  /** Returns the longest time since the last call for which a connection has waited, also one that still does. */
  takeWaitMs(): number {
    for (const connection of this.unrouted) this.noteWait(connection)
    const { waitMsMax } = this
    this.waitMsMax = 0
    return waitMsMax
  }

  private noteWait({ direct, sinceMs }: Unrouted): void {
    if (!direct) this.waitMsMax = Math.max(this.waitMsMax, performance.now() - sinceMs)
  }

  private connectDirectly({ socket, to, service, own }: Dialed): Unrouted['direct'] {
    const onward = dial(own)
    whenRefused(onward, () => this.context.refused(to, service))
    return { onward, separate: join(socket, onward) }
  }

  /** Resolves after a look-up that begins now or later. Only one runs at a time. */
  private routeAll(): Promise<void> {
    this.nextLookUp ??= this.lookUp = this.lookUp.then(async () => {
      this.nextLookUp = null
      const due = [...this.unrouted]
      if (due.length === 0) return
      const dialers = await this.context.dialersOf(due.map(({ socket }) => socket))
      due.forEach((connection, at) => this.unrouted.delete(connection) && this.route(connection, dialers[at]!))
    })
    return this.nextLookUp
  }

  private route(connection: Unrouted, from: string | null): void {
    const { socket, to, service, direct } = connection
    const proxy = from === null ? undefined : this.context.proxies[proxyName(from, to)]
    this.noteWait(connection)
    if (proxy === undefined) connection.direct ??= this.connectDirectly(connection)
    else if (direct) this.move(connection, direct, proxy)
    else passOn(socket, proxy, (onward) => onward.write(firstLine(from!, service)))
  }

  /**
   * Opens a loop through the proxy, and switches both sockets to it in one step. Data flows directly until then, so its
   * order is kept.
   */
  private move({ socket, to }: Dialed, direct: NonNullable<Unrouted['direct']>, proxy: number): void {
    const move = new Promise<void>((resolve) => {
      const entry = this.context.loops.open(proxy, (exit) => {
        entry.off('close', broke)
        resolve()
        const isEnding = [socket, direct.onward].some(({ destroyed, writableEnded }) => destroyed || writableEnded)
        if (isEnding) return [entry, exit].forEach((unused) => unused.destroy())
        direct.separate()
        join(socket, entry)
        join(exit, direct.onward)
      })
      const broke = (): void => {
        resolve()
        socket.destroy() // as the proxy's other connections
      }
      entry.on('close', broke)
    })
    this.moves.set(move, to)
    void move.then(() => this.moves.delete(move))
  }
}
