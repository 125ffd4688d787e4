/** The address of one link or client path of a cluster, in front of its proxy. */
import type { Socket } from 'node:net'
import { dial, join } from '../../lab/processes/sockets'
import { Gate, type GateSetting } from './gate'
import type { LinkState, RelayedPorts } from './protocol'

export class RelayedPort {
  private readonly gate: Gate
  /** the connections that pass data, each with a function that separates its sockets and returns them */
  private readonly passing = new Set<() => Socket[]>()
  /** during a drop: the sockets that stay open until it ends */
  private dropped: Socket[] = []

  constructor(
    private readonly ports: RelayedPorts[string],
    gates: GateSetting,
  ) {
    this.gate = new Gate(ports.port, gates, (socket) => this.passOn(socket))
  }

  /** Resolves when all connections are treated accordingly. */
  async set(state: LinkState): Promise<void> {
    await this.gate.set(state === 'refusing' || state === 'dropping' ? state : 'open')
    if (state === 'dropping') return this.drop()
    for (const socket of this.dropped.splice(0)) socket.destroy() // they have lost data, so they can't continue
  }

  /** Neither data nor the end of a connection gets through, so a crash behind the cut goes unnoticed too. */
  private drop(): void {
    const cut = [...this.passing].flatMap((separate) => separate())
    this.passing.clear()
    for (const socket of cut) socket.resume()
    this.dropped = [...this.dropped, ...cut]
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
