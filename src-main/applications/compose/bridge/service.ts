/** The bridge's side of one service: keeps the ports of its ambassadors, and the ports of its containers on the host, up to date. */
import { setTimeout as delay } from 'node:timers/promises'
import type { Engine } from '../../../lab/containers/engine'
import { Control } from './control'
import type { Absence, BridgeReport, LookUp, PortConfig, ServiceConfig } from './messages'
import { ContainerReplica, LocalReplica, type Replica, type ReplicaAddress } from './replicas'
import { ServicePort, type Traffic } from './service-port'

/** The time for a close to pass the tap, which then records a waiting call as cut off, not as given up. */
const PASSES_TAP_MS = 20

export class BridgedService {
  /** by the caller of each ambassador; null = the shared one */
  private readonly controls = new Map<string | null, Control>()
  /** by number */
  private readonly ports = new Map<number, ServicePort>()
  /** by running container: its IP address */
  private readonly nodes = new Map<string, string>()
  private absence: Absence = null

  constructor(
    readonly config: ServiceConfig,
    private readonly traffic: Traffic,
    private readonly report: (report: BridgeReport) => void,
  ) {}

  async connect(engine: Engine, token: string): Promise<void> {
    const connected = this.config.ambassadors.map(async (ambassador) => {
      const control = await Control.connect(engine, ambassador, token, {
        opened: (channel, { address, port }) => void this.ports.get(port)!.accept(channel, address, ambassador.caller),
        listening: (node, port, isListening) => {
          const replica = this.ports.get(port)!.replicas.find(({ address }) => address.node === node)
          void this.setListening(replica as ContainerReplica, isListening && this.nodes.has(node) && !this.absence)
        },
        lookedUp: (resolves) => this.report({ type: 'looked-up', service: this.config.name, resolves }),
        lostPort: (port) => this.report({ type: 'lost-port', port }),
        closed: () => this.report({ type: 'lost-ambassador', id: ambassador.id }),
      })
      this.controls.set(ambassador.caller, control)
    })
    await Promise.all(connected)
    await Promise.all(this.config.ports.map((port) => this.addPort(port)))
  }

  addPort(config: PortConfig): Promise<void> {
    const replicas = config.replicas.map((address) => this.replicaAt(address, config.number))
    const served = this.config.ambassadors.flatMap(({ caller }) => caller ?? [])
    const port = new ServicePort(this.config.name, config, replicas, this.traffic, () => void this.update(), served)
    this.ports.set(config.number, port)
    return this.update()
  }

  containerStarted(node: string, address: string): Promise<void> {
    this.nodes.set(node, address)
    return this.update()
  }

  async containerExited(node: string): Promise<void> {
    this.nodes.delete(node)
    await Promise.all([
      this.closePorts(this.containers().filter(({ address }) => address.node === node)),
      this.update(),
    ])
  }

  /** Follows the start or the exit of a local process. */
  processChanged(node: string, isStarted: boolean): Promise<void> {
    for (const replica of this.replicas())
      if (replica instanceof LocalReplica && replica.address.node === node) replica[isStarted ? 'expect' : 'lost']()
    return this.update()
  }

  /** Closes the ports and connections of its ambassador and its containers as their death would, or opens the ports again. */
  async setAbsence(absence: Absence): Promise<void> {
    const begins = absence !== null && this.absence === null
    this.absence = absence
    await this.update()
    if (!begins) return
    await this.closePorts(this.containers())
    for (const replica of this.containers()) replica.closeConnections()
    await delay(PASSES_TAP_MS)
    await Promise.all(Array.from(this.controls.values(), (control) => control.order({ type: 'close-connections' })))
  }

  /** Resolves when the ports of its ambassadors are as its nodes and the faults on its links demand. */
  async update(): Promise<void> {
    for (const port of this.ports.values()) port.endSilences()
    const changes = Array.from(this.controls, ([caller, control]) => {
      const ports = Array.from(this.ports, ([number, port]) => [number, this.absence ?? port.stateAt(caller)] as const)
      const nodes = this.absence || caller !== null ? [] : this.nodes
      return control.become({ type: 'state', ports: Object.fromEntries(ports), nodes: Object.fromEntries(nodes) })
    })
    await Promise.all(changes)
  }

  lookUp(order: LookUp): Promise<void> {
    return this.shared.order(order)
  }

  takeStallMs(): number {
    return Math.max(...Array.from(this.controls.values(), (control) => control.takeStallMs()))
  }

  /** Only the shared ambassador connects to the containers. */
  private get shared(): Control {
    return this.controls.get(null)!
  }

  private replicaAt(address: ReplicaAddress, number: number): Replica {
    const lostPort = (port: number): void => this.report({ type: 'lost-port', port })
    if (this.config.isContainer)
      return new ContainerReplica(address, () => this.shared.open(address.node, number), lostPort)
    const replica: Replica = new LocalReplica(address, () => this.changed(replica))
    return replica
  }

  private closePorts(replicas: readonly ContainerReplica[]): Promise<unknown> {
    return Promise.all(replicas.map((replica) => this.setListening(replica, false)))
  }

  private async setListening(replica: ContainerReplica, isListening: boolean): Promise<void> {
    if (replica.isListening === isListening) return
    await replica.set(isListening)
    this.changed(replica)
  }

  private changed({ address: { node, port }, isListening }: Replica): void {
    this.report({ type: 'listening', node, port, isListening })
    void this.update()
  }

  private replicas(): Replica[] {
    return [...this.ports.values()].flatMap(({ replicas }) => replicas)
  }

  private containers(): ContainerReplica[] {
    return this.replicas().filter((replica) => replica instanceof ContainerReplica)
  }
}
