/**
 * Accepts the peers' connections. A connection has no peer until its hello arrives. A new connection replaces the older
 * one of the same peer, whose data may have been delayed for long. A bad frame closes the connection.
 */
import { type Connection, type Network, realHost } from '../host'
import { FrameReader, FrameType } from './frame'
import { decodeHello, type Hello } from './hello'
import { encodeProbeAnswer, PROBE } from './probe'

/** Longer than any delay of a link, so that a delayed hello or a slow probe is still accepted. */
const IDLE_TIMEOUT_MS = 90_000
/** One per peer, a replacement for each, and some others. */
const CONNECTIONS_MAX = 128

export interface ListenerEvents {
  /** a peer has connected; its frames are numbered from 1 again */
  onConnection: (from: string) => void
  onPayload: (from: string, type: number, payload: Buffer) => void
  /** a connection was closed because of what arrived on it; `from` is null before the hello */
  onBad: (from: string | null, reason: string) => void
}

export class PeerListener {
  private server: { close(): unknown } | null = null
  private readonly sockets = new Set<Connection>()
  private readonly byPeer = new Map<string, Connection>()

  constructor(
    private readonly self: string,
    private readonly peers: ReadonlySet<string>,
    private readonly hash: Buffer,
    private readonly events: ListenerEvents,
    private readonly nowMs: () => number,
    private readonly network: Network = realHost().network,
  ) {}

  /** @throws if the port is taken */
  async listen(port: number): Promise<void> {
    this.server = await this.network.listen(port, CONNECTIONS_MAX, (socket) => this.accept(socket))
  }

  isConnected(peer: string): boolean {
    return this.byPeer.has(peer)
  }

  close(): void {
    this.server?.close()
    for (const socket of this.sockets) socket.destroy()
  }

  /** Takes a connection that another server has accepted. */
  accept(socket: Connection): void {
    let from: string | null = null
    let isProbe = false
    const giveUp = (reason: string): void => {
      if (socket.destroyed) return
      socket.destroy()
      this.events.onBad(from, reason)
    }
    const reader = new FrameReader((type, payload) => {
      if (socket.destroyed || isProbe) return // frames after the one that closed the connection
      if (from !== null) {
        if (type === FrameType.hello) giveUp('it sent a second hello')
        else this.events.onPayload(from, type, payload)
        return
      }
      const hello = type === FrameType.hello ? decodeHello(this.hash, payload) : null
      const reason = this.problemWith(hello)
      if (hello === null || reason !== null) return giveUp(reason ?? 'its first frame is not a hello of this cluster')
      isProbe = hello.from === PROBE
      if (isProbe) return
      from = hello.from
      this.byPeer.get(from)?.destroy()
      this.byPeer.set(from, socket)
      socket.setTimeout(0)
      this.events.onConnection(from)
    })
    this.sockets.add(socket)
    socket.setTimeout(IDLE_TIMEOUT_MS, () =>
      giveUp(isProbe ? 'the probe sent nothing' : `it sent no hello within ${IDLE_TIMEOUT_MS / 1_000} s`),
    )
    socket.on('data', (chunk) => {
      const arrivedMs = this.nowMs()
      const bad = isProbe ? null : reader.push(chunk)
      if (isProbe) socket.write(encodeProbeAnswer({ arrivedMs, bytes: socket.bytesRead }))
      else if (bad !== null) giveUp(bad)
    })
    socket.on('error', () => socket.destroy())
    socket.on('close', () => {
      this.sockets.delete(socket)
      if (from !== null && this.byPeer.get(from) === socket) this.byPeer.delete(from)
    })
  }

  private problemWith(hello: Hello | null): string | null {
    if (hello === null) return 'its first frame is not a hello of this cluster'
    if (hello.to !== this.self) return `its hello is for ${hello.to}`
    return hello.from === PROBE || this.peers.has(hello.from)
      ? null
      : `its hello is from ${hello.from}, which is not a peer`
  }
}
