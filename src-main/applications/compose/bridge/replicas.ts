/** A port of one node as it is reached on the host: a port of the bridge for a container, else the node's own. */
import type { Socket } from 'node:net'
import { Gate } from '../../../tap/relay/gate'
import { WatchedPort } from '../../../tap/target'
import type { PortConfig } from './messages'
import type { TunnelChannel } from './tunnel'

export type ReplicaAddress = PortConfig['replicas'][number]

export interface Replica {
  readonly address: ReplicaAddress
  readonly isListening: boolean
}

/** Listens only while the container does, so that the lab's other parts can take it for a local server. */
export class ContainerReplica implements Replica {
  isListening = false
  private readonly gate: Gate
  private readonly sockets = new Set<Socket>()

  /** @param open returns a new connection to the container */
  constructor(
    readonly address: ReplicaAddress,
    open: () => TunnelChannel,
    lostPort: (port: number) => void,
  ) {
    this.gate = new Gate(address.port, { holder: null, lostPort }, (socket) => {
      this.sockets.add(socket.once('close', () => this.sockets.delete(socket)))
      open().attach(socket)
    })
    void this.set(false)
  }

  set(isListening: boolean): Promise<void> {
    this.isListening = isListening
    return this.gate.set(isListening ? 'open' : 'refusing')
  }

  closeConnections(): void {
    for (const socket of this.sockets) socket.destroy()
  }
}

export class LocalReplica extends WatchedPort implements Replica {
  constructor(
    readonly address: ReplicaAddress,
    onChange: () => void,
  ) {
    super(address.host, address.port, onChange)
  }
}
