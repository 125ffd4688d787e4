/**
 * The port on which other nodes reach a port of a node. It listens only while the node's own port does. Otherwise a
 * dead node would accept connections, and a load balancer would not send its request to another one.
 */
import { createServer, type Server, type Socket } from 'node:net'
import { listening, untilAccepting } from '../../processes/ports'

export class PublicPort {
  private server: Server | null = null
  private waiting: AbortController | null = null

  /** @param onConnection receives each connection, paused */
  constructor(
    private readonly ports: { own: number; public: number },
    private readonly onConnection: (socket: Socket) => void,
  ) {}

  /** Refuses connections until the own port accepts them. @throws if the public port has been taken meanwhile */
  async follow(): Promise<void> {
    this.close()
    const { signal } = (this.waiting = new AbortController())
    if (!(await untilAccepting(this.ports.own, signal))) return
    this.server = createServer({ noDelay: true, pauseOnConnect: true }, this.onConnection)
    await listening(this.server, this.ports.public)
  }

  /** The own port has refused a connection: its program is stopping, or restarts by itself. */
  async refused(): Promise<void> {
    if (this.server) await this.follow()
  }

  /** Refuses new connections. Open ones stay. */
  close(): void {
    this.waiting?.abort()
    this.server?.close()
    this.server = null
  }
}
