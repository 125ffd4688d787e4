/**
 * What the processes of `protocol.ts` share: the end of all links to a node of a system that doesn't speak Faultline's
 * protocol. Behind a link's proxy, every connection arrives here.
 *
 * The system's own connections begin with a line that says where they come from and where they go. The engine's probes
 * and the pings of this process use the same proxies and are answered here, so that they measure the link and not the
 * system.
 */
import { connect, createServer, type Socket } from 'node:net'
import { FrameType } from '../../../node/peers/frame'
import { clusterHash } from '../../../node/peers/hello'
import { PeerListener } from '../../../node/peers/listener'
import { listening } from '../../processes/ports'
import { type LinkedNode, LINKS_CONFIG_ENV, type LinksConfig, type LinksReport } from './protocol'
import { LinkPings } from './traffic'

/**
 * The first byte of a connection that carries the system's own traffic. Those of probes and pings begin with a frame.
 */
const MARK = '>'

/** Returns the line that begins a connection of the system. */
export const firstLine = (from: string, service = ''): string => `${MARK}${from} ${service}\n`

/** Reads the configuration of this process. It exits when the engine does. */
export function linkProcess<N extends LinkedNode>() {
  const config = JSON.parse(process.env[LINKS_CONFIG_ENV] ?? 'null') as LinksConfig<N> | null
  if (config === null || !process.send) {
    process.stderr.write(`This process is started by the engine. It needs an IPC channel and ${LINKS_CONFIG_ENV}\n`)
    process.exit(2)
  }
  process.on('disconnect', () => process.exit(0))
  const ids = config.nodes.map(({ id }) => id)
  const hash = clusterHash(config.token)
  const nowNs = (): number => Number(process.hrtime.bigint() - BigInt(config.originNs))
  const pings = new LinkPings(ids, config.dial, hash, nowNs)
  const report = (message: LinksReport): void => {
    if (process.connected) process.send!(message, undefined, undefined, () => undefined) // a closed channel ends this process
  }

  /**
   * Listens where the links to a node end.
   *
   * @param portOf returns the node's own port for a connection of the system
   * @param on.data called when data from another node has arrived
   * @param on.refused called when the node's own port has refused a connection
   */
  function listenForLinks(
    { id, peer }: N,
    portOf: (service: string) => number,
    on: { data?: (from: string) => void; refused?: (service: string) => void },
  ): Promise<number> {
    const others = new Set(ids.filter((other) => other !== id))
    const frames = new PeerListener(
      id,
      others,
      hash,
      {
        onConnection: () => undefined,
        onPayload: (from, type, payload) => type === FrameType.ping && pings.arrived(from, id, payload),
        onBad: () => undefined, // the sender notices the closed connection
      },
      () => nowNs() / 1e6,
    )
    const server = createServer({ noDelay: true }, (socket) => {
      socket.on('error', () => socket.destroy())
      let first = Buffer.alloc(0)
      const read = (chunk: Buffer): void => {
        first = Buffer.concat([first, chunk])
        const isSystem = first[0] === MARK.charCodeAt(0)
        const lineEnd = first.indexOf('\n')
        if (isSystem && lineEnd < 0) return // a fault may cut the line into pieces
        socket.off('data', read).pause()
        if (!isSystem) {
          socket.unshift(first)
          frames.accept(socket)
          return void socket.resume()
        }
        const [from = '', service = ''] = first.toString('latin1', 1, lineEnd).split(' ')
        if (lineEnd + 1 < first.length) socket.unshift(first.subarray(lineEnd + 1))
        const onward = passOn(socket, portOf(service), () => on.data && socket.on('data', () => on.data!(from)))
        whenRefused(onward, () => on.refused?.(service))
      }
      socket.on('data', read)
    })
    return listening(server, peer)
  }

  /** Begins to measure the links, and tells the engine that all servers listen. */
  function begin(): void {
    pings.start()
    setInterval(() => report({ type: 'links', links: pings.take() }), config!.reportEveryMs)
    report({ type: 'ready' })
  }
  return { ...config, ids, nowNs, report, listenForLinks, begin }
}

/**
 * Connects a socket with a local port. If one of the two ends, the other one does.
 *
 * @param onOpen called before data passes
 */
export function passOn(socket: Socket, port: number, onOpen?: (onward: Socket) => void): Socket {
  const onward = connect({ host: '127.0.0.1', port, noDelay: true })
  onward.on('connect', () => {
    onOpen?.(onward)
    socket.pipe(onward).pipe(socket)
  })
  onward.on('error', () => socket.destroy())
  onward.on('close', () => socket.destroy())
  socket.on('close', () => onward.destroy())
  return onward
}

export function whenRefused(socket: Socket, call: () => void): void {
  socket.on('error', (error: NodeJS.ErrnoException) => error.code === 'ECONNREFUSED' && call())
}
