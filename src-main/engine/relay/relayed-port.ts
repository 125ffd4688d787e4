/**
 * The address of one link, in front of its proxy.
 *
 * When a drop begins or ends, the next listener opens before the previous one closes (SO_REUSEPORT). So no connection
 * is refused in between, and a SYN that the kernel repeats after the drop opens its connection.
 */
import { once } from 'node:events'
import { createServer, type Server, type Socket } from 'node:net'
import { setImmediate as turn } from 'node:timers/promises'
import { dial, join } from '../processes/sockets'
import { type Holder, QUEUE_LENGTH } from './holder'
import type { LinkState, RelayConfig } from './protocol'

export class RelayedPort {
  private server: Server | null = null
  /** the connections that pass data, each with a function that separates its sockets and returns them */
  private readonly passing = new Set<() => Socket[]>()
  /** during a drop: the sockets that stay open until it ends */
  private silent: Socket[] | null = null
  private changed = Promise.resolve()

  constructor(
    private readonly ports: RelayConfig[string],
    private readonly holder: Holder,
  ) {}

  /** Resolves when new connections are treated accordingly. @throws if another program has taken the port */
  set(state: LinkState): Promise<void> {
    return (this.changed = this.changed.then(() => (state === 'dropping' ? this.drop() : this.serve(state))))
  }

  private async serve(state: LinkState): Promise<void> {
    if (state === 'refusing') this.stopAccepting()
    else if (!this.server) {
      this.server = createServer({ noDelay: true, allowHalfOpen: true }, (socket) => this.passOn(socket))
      await once(this.server.listen({ host: '127.0.0.1', port: this.ports.port, reusePort: true }), 'listening')
    }
    if (!this.silent) return
    await this.holder.set(this.ports.port, false)
    for (const socket of this.silent) socket.destroy() // they have lost data, so they can't continue
    this.silent = null
  }

  /** Neither data nor the end of a connection gets through, so a crash behind the cut goes unnoticed too. */
  private async drop(): Promise<void> {
    if (this.silent) return
    await this.holder.set(this.ports.port, true)
    this.stopAccepting()
    const cut = [...this.passing].flatMap((separate) => separate())
    this.passing.clear()
    for (const socket of cut) socket.resume()
    const fillers = Array.from({ length: QUEUE_LENGTH }, () => dial(this.ports.port))
    this.silent = [...cut, ...fillers]
    await turn() // on loopback, the call to connect completes the handshake
  }

  private stopAccepting(): void {
    this.server?.close()
    this.server = null
  }

  private passOn(socket: Socket): void {
    const onward = dial(this.ports.proxy, true)
    const separate = join(
      socket.on('error', () => undefined),
      onward,
    )
    const connection = (): Socket[] => {
      separate()
      return [socket, onward]
    }
    this.passing.add(connection)
    socket.on('close', () => this.passing.delete(connection))
  }
}
