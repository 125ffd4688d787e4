/**
 * The port on which other nodes reach a port of a node. It listens only while the node's own port does. Otherwise a
 * dead node would accept connections, and a load balancer would not send its request to another one.
 */
import type { Socket } from 'node:net'
import { Gate, type GateOptions } from '../../tap/relay/gate'
import { WatchedPort } from '../../tap/target'

/** A node may use the number of a public port for UDP, which the router doesn't carry. */
const OPTIONS: GateOptions = { accept: { pauseOnConnect: true }, isMarked: false }

export class PublicPort {
  private readonly gate: Gate
  /** null = the process behind it is down */
  private target: WatchedPort | null = null

  /**
   * @param onConnection receives each connection, paused
   * @param lostPort is called if another program has taken the public port
   */
  constructor(
    private readonly ports: { own: number; public: number },
    onConnection: (socket: Socket) => void,
    lostPort: (port: number) => void,
  ) {
    this.gate = new Gate(ports.public, { holder: null, lostPort }, onConnection, OPTIONS)
  }

  /** Refuses connections until the own port accepts them. */
  follow(): Promise<void> {
    const closed = this.close()
    this.target = new WatchedPort('127.0.0.1', this.ports.own, () => void this.update())
    return closed
  }

  /** The own port has refused a connection: its program is stopping, or restarts by itself. */
  refused(): void {
    this.target?.lost()
  }

  /** Refuses new connections. Open ones stay. */
  close(): Promise<void> {
    this.target?.end()
    this.target = null
    return this.update()
  }

  private update(): Promise<void> {
    return this.gate.set(this.target?.isListening ? 'open' : 'refusing')
  }
}
