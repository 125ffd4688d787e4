/** The port at which one caller reaches a service. Connections take turns among the replicas that listen. */
import type { Socket } from 'node:net'
import { calleeOf } from '@shared/call-by-call/settings'
import { traitsOf } from '@shared/protocols/protocols'
import { Gate, type GateSetting, type GateState, mildest, stateBefore } from './relay/gate'
import type { TappedConnection } from './connection'
import type { TapAddress } from './messages'
import type { Recording, Route } from './route'
import type { WatchedPort } from './target'

export interface Replica {
  node: string
  route: Route
  target: WatchedPort
}

export class Address {
  replicas: Replica[] = []
  private readonly gate: Gate
  private turn = 0
  private leader: string | null = null
  /** the connections to the leader, if the address follows it */
  private readonly toLeader = new Set<TappedConnection>()

  constructor(
    public config: TapAddress,
    gates: GateSetting,
    private readonly recording: Recording & { connected(): void },
  ) {
    this.gate = new Gate(config.port, gates, (socket) => this.accept(socket))
  }

  /** Makes the port follow its replicas. */
  update(): Promise<void> {
    return this.gate.set(mildest(this.usable().map(stateOf)))
  }

  close(): Promise<void> {
    return this.gate.close()
  }

  /** Leads to another node, if the address follows the leader. */
  async lead(node: string): Promise<void> {
    if (!this.config.followsLeader || node === this.leader) return
    this.leader = node
    for (const connection of this.toLeader) if (!connection.isDead) connection.cut('leader')
    await this.update()
  }

  private usable(): Replica[] {
    return this.config.followsLeader ? this.replicas.filter(({ node }) => node === this.leader) : this.replicas
  }

  /** A replica behind a drop keeps its turn, as behind a load balancer without health checks. */
  private accept(socket: Socket): void {
    this.recording.connected()
    const replicas = this.usable()
    for (let left = replicas.length; left > 0; left--) {
      const replica = replicas[this.turn++ % replicas.length]!
      if (stateOf(replica) !== 'refusing') return this.passOn(socket, replica)
      if (replica.route.state === 'refusing') replica.route.counts.up++
    }
    socket.on('error', () => undefined).resetAndDestroy() // it arrived just before the port closed
  }

  private passOn(socket: Socket, { node, route, target }: Replica): void {
    const { link, speaks } = this.config
    const isOfInterest = link !== null || (speaks !== 'routed' && traitsOf(speaks).callsApplication)
    const call: Recording['call'] = (one) => this.recording.call({ ...one, replica: node })
    const recording = link && calleeOf(link) === node ? this.recording : { ...this.recording, call }
    const connection = route.accept(socket, target, isOfInterest ? speaks : null, recording)
    if (!this.config.followsLeader) return
    this.toLeader.add(connection)
    socket.on('close', () => this.toLeader.delete(connection))
  }
}

const stateOf = ({ route, target }: Replica): GateState => stateBefore(target.isListening, route.state)
