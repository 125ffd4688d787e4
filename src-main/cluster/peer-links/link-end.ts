/**
 * What the processes of `protocol.ts` share: the end of all links to a node of a system that doesn't speak Faultline's
 * protocol. Behind a link's proxy, every connection arrives here.
 *
 * The system's own connections begin with a line that says where they come from and where they go. The engine's probes
 * and the pings of this process use the same proxies and are answered here, so that they measure the link and not the
 * system.
 */
import { createServer } from 'node:net'
import { FrameType } from '../../raft/node/peers/frame'
import { clusterHash } from '../../raft/node/peers/hello'
import { PeerListener } from '../../raft/node/peers/listener'
import { listening } from '../../lab/processes/ports'
import { passOn, whenRefused } from '../../lab/processes/sockets'
import { forwarderProcess } from '../../tap/relay/protocol'
import { ProxyLoops } from '../../tap/relay/proxy-loops'
import type { LinkedNode, LinksConfig, LinksReport } from './protocol'
import { LinkPings } from './traffic'

/** Reads the configuration of this process. It exits when the engine does. */
export function linkProcess<N extends LinkedNode>() {
  const { config, report, onOrder, ready } = forwarderProcess<LinksConfig<N>, LinksReport>()
  const ids = config.nodes.map(({ id }) => id)
  const hash = clusterHash(config.token)
  const nowNs = (): number => Number(process.hrtime.bigint() - BigInt(config.originNs))
  const pings = new LinkPings(ids, config.dial, hash, nowNs)
  const loops = new ProxyLoops()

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
    const server = createServer({ noDelay: true }, (socket) =>
      loops.accept(socket, ([from, service = '']) => {
        if (from === undefined) {
          frames.accept(socket)
          return void socket.resume()
        }
        const onward = passOn(socket, portOf(service), () => on.data && socket.on('data', () => on.data!(from)))
        whenRefused(onward, () => on.refused?.(service))
      }),
    )
    return listening(server, peer)
  }

  /** Begins to measure the links, and tells the engine that all servers listen. */
  function begin(takeWaitMs?: () => number): void {
    pings.start()
    setInterval(() => report({ type: 'links', links: pings.take() }), config.reportEveryMs)
    ready(takeWaitMs)
  }
  return { ...config, ids, nowNs, report, onOrder, loops, listenForLinks, begin }
}
