/**
 * A port that accepts connections, refuses them, or lets them hang.
 *
 * When a drop begins or ends, the next listener opens before the previous one closes (SO_REUSEPORT). So no connection
 * is refused in between, and a SYN that the kernel repeats after the drop opens its connection.
 *
 * A port that refuses has no listener, so another program can take it. The gate marks it against other labs, and if it is
 * taken all the same, tries to get it back.
 */
import { once } from 'node:events'
import { createServer, type Server, type ServerOpts, type Socket } from 'node:net'
import { setImmediate as turn } from 'node:timers/promises'
import { dial, markPort } from '../../lab/processes/sockets'
import { type Holder, QUEUE_LENGTH } from './holder'

export type GateState = 'open' | 'refusing' | 'dropping'

/** The kernel lowers it to its own limit. A burst that the service would queue must not be lost here. */
const BACKLOG = 4_096
const RETRY_AFTER_MS = 10
/** A program that only looks for a free port gives it back sooner. */
const LOST_AFTER_MS = 250

export interface GateSetting {
  /** null = the port stays open during a drop */
  holder: Pick<Holder, 'set'> | null
  /** another program has kept the port for so long that callers are affected. The gate goes on trying */
  lostPort(port: number): void
}

export interface GateOptions {
  /** how connections are accepted */
  accept: ServerOpts
  /** false = other programs may need the UDP port with the same number, which a mark would take */
  isMarked: boolean
  /** that of the holder too; absent = 127.0.0.1 */
  host?: string
}

/** Returns the state of a port with several ways behind it: the mildest of theirs. */
export const mildest = (states: readonly GateState[]): GateState =>
  (['open', 'dropping'] as const).find((state) => states.includes(state)) ?? 'refusing'

/** Returns what a way does to a new connection. A drop hides that the service behind it is down. */
export const stateBefore = (isListening: boolean, way: GateState): GateState =>
  way === 'open' && !isListening ? 'refusing' : way

export class Gate {
  private server: Server | null = null
  /** during a drop: the connections that fill the queue */
  private fillers: Socket[] | null = null
  /** null = it has not been set yet */
  private wanted: GateState | null = null
  private changed: Promise<unknown> = Promise.resolve()
  private readonly unmark: () => void
  private retrying: NodeJS.Timeout | undefined
  /** since when another program has the port; Infinity = that was reported; null = none has it */
  private takenSinceMs: number | null = null

  constructor(
    private readonly port: number,
    private readonly setting: GateSetting,
    private readonly onConnection: (socket: Socket) => void,
    private readonly options: GateOptions = { accept: { allowHalfOpen: true }, isMarked: true },
  ) {
    this.unmark = options.isMarked ? markPort(port) : () => undefined
  }

  /**
   * Resolves when new connections are treated accordingly, unless another program has taken the port from the gate.
   * @throws if the first call can't open the port: it was never the gate's, so callers would reach a stranger
   */
  set(state: GateState): Promise<void> {
    const isFirst = this.wanted === null
    this.wanted = state
    const change = this.changed.then(() => this.become(state, isFirst))
    this.changed = change.catch(() => undefined) // the caller gets the error
    return change
  }

  async close(): Promise<void> {
    await this.set('refusing')
    this.unmark()
  }

  private async become(state: GateState, isFirst: boolean): Promise<void> {
    clearTimeout(this.retrying)
    try {
      await (state === 'dropping' && this.setting.holder ? this.drop() : this.serve(state))
      this.takenSinceMs = null
    } catch (error) {
      if (isFirst || (error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error
      this.retrySoon()
    }
  }

  /** No caller waits for a retry, so whatever makes it fail counts as a port that is still taken. */
  private retrySoon(): void {
    this.retrying = setTimeout(() => this.set(this.wanted!).catch(() => this.retrySoon()), RETRY_AFTER_MS)
    this.takenSinceMs ??= performance.now()
    if (performance.now() - this.takenSinceMs < LOST_AFTER_MS) return
    this.takenSinceMs = Infinity
    this.setting.lostPort(this.port)
  }

  private async serve(state: GateState): Promise<void> {
    if (state === 'refusing') this.stopAccepting()
    else if (!this.server) {
      const { accept, host = '127.0.0.1' } = this.options
      const server = createServer({ noDelay: true, ...accept }, this.onConnection)
      const address = { host, port: this.port, backlog: BACKLOG, reusePort: this.setting.holder !== null }
      await once(server.listen(address), 'listening')
      this.server = server
    }
    if (!this.fillers) return
    await this.setting.holder!.set(this.port, false)
    for (const socket of this.fillers) socket.destroy()
    this.fillers = null
  }

  private async drop(): Promise<void> {
    if (this.fillers) return
    await this.setting.holder!.set(this.port, true)
    this.stopAccepting()
    this.fillers = Array.from({ length: QUEUE_LENGTH }, () => dial(this.port))
    await turn() // on loopback, the call to connect completes the handshake
  }

  private stopAccepting(): void {
    this.server?.close()
    this.server = null
  }
}
