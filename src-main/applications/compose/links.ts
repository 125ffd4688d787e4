/**
 * Puts the connections of containers on the lab's links. In the engine, an ambassador has the names and ports of each service.
 * On the host, the bridge passes their connections to the taps, and listens at the ports of the nodes that are containers.
 */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { type Description, isContainer, type Service } from '@shared/descriptions/description'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { addressName, type Configured } from '@shared/descriptions/texts/contexts'
import { Forwarder } from '../../cluster/forwarder'
import { portsOf } from '../../cluster/mesh'
import type { ClusterContext } from '../../cluster/system'
import { freePorts } from '../../lab/processes/ports'
import type { FollowedOrder } from '../../tap/messages'
import type { BridgeConfig, BridgeOrder, BridgeReport, PortConfig, SeenLink } from './bridge/messages'
import type { LabProject } from './lab-project'
import { ServiceNames } from './names'
import { type Ambassador, startAmbassadors } from './ambassadors'
import { leakOf } from './unknown-links'

export type { SeenLink }

const say = message.containerLinks

const EXIT_WITHIN_MS = 2_000
/** A port is polled until it listens, and a file may declare a range of thousands. The survey finds those in use. */
const DECLARED_PORTS_MAX = 32

export class ContainerLinks {
  readonly names: ServiceNames
  private readonly bridge: Forwarder<BridgeReport>
  private ambassadors: Ambassador[] = []
  /** by service: the numbers of its ambassador's ports */
  private readonly numbers = new Map<string, Set<number>>()
  /** the ports on the host that the mesh or the bridge has */
  private readonly taken: Set<number>
  private readonly links = new Map<string, SeenLink>()
  private readonly closed = new AbortController()

  /** Resolves when the names of all services resolve. @throws FaultlineError */
  static async start(
    cluster: ClusterContext,
    project: LabProject,
    contexts: readonly PlaceholderContext[],
    configured: Configured,
    signal: AbortSignal,
  ): Promise<ContainerLinks> {
    const links = new ContainerLinks(cluster, project, contexts, configured)
    try {
      await links.open(signal)
      return links
    } catch (error) {
      await links.close()
      throw error
    }
  }

  private constructor(
    private readonly cluster: ClusterContext,
    private readonly project: LabProject,
    private readonly contexts: readonly PlaceholderContext[],
    private readonly configured: Configured,
  ) {
    this.bridge = new Forwarder(cluster, 'bridge')
    this.names = new ServiceNames(cluster, {
      ambassadorsOf: (service) => this.ambassadorsOf(service),
      order: (order) => this.order(order),
      closed: this.closed.signal,
    })
    this.taken = new Set([...portsOf(cluster.mesh, undefined), ...cluster.mesh.addresses.map(({ port }) => port)])
  }

  /** The container of a node or a step runs. Its ports on the host open as it listens. */
  nodeStarted(node: string): Promise<void> {
    return this.order({ type: 'container', node, isRunning: true })
  }

  /** Resolves when the ports of the node refuse connections. */
  nodeExited(node: string): Promise<void> {
    return this.order({ type: 'container', node, isRunning: false })
  }

  /** Makes the ports of the ambassadors refuse or drop connections when the addresses of the taps do. */
  follow(order: FollowedOrder): Promise<void> {
    return this.order(order)
  }

  /** Lets callers reach a port that the description doesn't have. Their connections pass unchanged. */
  async addPort(service: string, number: number): Promise<void> {
    const numbers = this.numbers.get(service)
    if (!numbers || numbers.has(number)) return
    numbers.add(number)
    const context = this.contexts.find((one) => one.service!.name === service)!
    await this.order({ type: 'port', service, port: await this.portOf(context, number) })
  }

  /** Returns the IP addresses at which containers reach a service. */
  async addressesOf(service: string): Promise<string[]> {
    return (await Promise.all(this.ambassadorsOf(service).map((one) => one.knownAddresses()))).flat()
  }

  /** Returns the connections that containers have opened so far. The last ones are missing for a moment. */
  seen(): SeenLink[] {
    return [...this.links.values()]
  }

  /** Returns the pid of the bridge by name. */
  processes(): Record<string, number | null> {
    return this.bridge.processes()
  }

  /** Ends the bridge, and with it the ambassadors. Returns its name if it is still running. */
  close(): Promise<string[]> {
    this.closed.abort()
    return this.bridge.close()
  }

  private async open(signal: AbortSignal): Promise<void> {
    const { project, contexts } = this
    const called = contexts.filter(({ service }) => canBeCalled(service!, this.configured.description))
    for (const { service, places } of called) {
      const { ports, expected } = service!.composed!
      const exposed = isContainer(service) ? project.specOf(places[0]!.id).imagePorts : []
      const declared = [...new Set([...expected.ports, ...exposed])].slice(0, DECLARED_PORTS_MAX)
      this.numbers.set(service!.name, new Set([...Object.values(ports), ...declared]))
    }
    const wanted = Array.from(this.numbers, ([name, numbers]) => ({ name, ports: [...numbers] }))
    const further = project.ownAmbassadors.map((own) => ({ ...wanted.find(({ name }) => name === own.service)!, own }))
    const { token, ambassadors } = await startAmbassadors(project, this.cluster.lab.id, [...wanted, ...further], signal)
    this.ambassadors = ambassadors
    const services = called.map(async (context, at) => ({
      name: context.service!.name,
      isContainer: isContainer(context.service),
      ambassadors: this.ambassadorsOf(context.service!.name).map(({ id, controlPort, caller = null }) => ({
        id,
        controlPort,
        caller,
      })),
      ports: await Promise.all(wanted[at]!.ports.map((number) => this.portOf(context, number))),
    }))
    const config: BridgeConfig = {
      engine: project.engine.address,
      token,
      services: await Promise.all(services),
      containers: this.containers().map(({ node, service }) => ({
        node,
        service: service.name,
        id: project.nameOf(node),
        isStep: service.kind === 'step',
      })),
    }
    const launched = new AbortController()
    const exits = ambassadors.map(async (ambassador) => {
      throw new FaultlineError('instrument', await this.endOf(ambassador, launched.signal))
    })
    await Promise.race([this.bridge.launch(config, (report) => this.read(report)), ...exits]).finally(() =>
      launched.abort(),
    )
  }

  /** The shared one comes first. */
  private ambassadorsOf(service: string): Ambassador[] {
    return this.ambassadors.filter((ambassador) => ambassador.service === service)
  }

  private containers(): { node: string; service: Service }[] {
    return this.contexts.flatMap(({ service, places }) =>
      isContainer(service) ? places.map(({ id }) => ({ node: id, service: service! })) : [],
    )
  }

  /** A port that the description doesn't have gets ports of its own on the host, and no links. */
  private async portOf({ service, places, description }: PlaceholderContext, number: number): Promise<PortConfig> {
    const { name: to, composed } = service!
    const name = Object.keys(composed!.ports).find((one) => composed!.ports[one] === number)
    const replicas = places.map(async ({ id, ports, at }) => ({
      node: id,
      host: at?.host ?? '127.0.0.1',
      port: name === undefined ? await this.freePort() : ports[name]!.own,
    }))
    const links = this.containers().flatMap(({ node, service: { kind } }) => {
      const wanted = addressName(node, to, name === description.client.port ? undefined : name)
      const address = name && this.cluster.mesh.addresses.find((one) => one.name === wanted)
      return address ? [{ from: node, port: address.port, isStep: kind === 'step' }] : []
    })
    return { number, replicas: await Promise.all(replicas), links }
  }

  private async freePort(): Promise<number> {
    const [port] = (await freePorts(1)) as [number]
    if (this.taken.has(port)) return this.freePort()
    this.taken.add(port)
    return port
  }

  private order(order: BridgeOrder): Promise<void> {
    return this.bridge.order(order)
  }

  private read(report: BridgeReport): void {
    const { cluster } = this
    if (this.closed.signal.aborted) return
    switch (report.type) {
      case 'listening': {
        // The taps would notice by themselves, but later.
        const node = cluster.nodes.find(({ id }) => id === report.node)
        if (node && (report.isListening || report.port === node.http))
          cluster.clientPortChanged(node, report.isListening)
        return
      }
      case 'seen':
        for (const link of report.links) this.note(link)
        for (const connections of report.intervened) cluster.intervened(connections)
        return
      case 'looked-up':
        return this.names.lookedUp(report.service, report.resolves)
      case 'stranger':
        return cluster.leaked(say.stranger(report.address, report.service, report.port))
      case 'lost-ambassador':
        return void this.ambassadorLost(report.id)
      case 'lost-port':
        return cluster.broken(message.interventions.lostPort(report.port))
    }
  }

  private note(link: SeenLink): void {
    const name = `${link.from} ${link.to} ${link.port}`
    const isNew = !this.links.has(name)
    this.links.set(name, link)
    if (!isNew || link.isKnown) return
    const nodes = this.containers().filter(({ service }) => service.name === link.to)
    const leak = leakOf(link, this.configured, nodes.length)
    if (leak) this.cluster.leaked(leak)
  }

  private async ambassadorLost(id: string): Promise<void> {
    const ambassador = this.ambassadors.find((one) => one.id === id)!
    const { service } = ambassador
    const what = await this.endOf(ambassador, AbortSignal.timeout(EXIT_WITHIN_MS)).catch(() => say.standInLost(service))
    if (!this.closed.signal.aborted) this.cluster.broken(what)
  }

  /** Resolves when an ambassador has exited, with a sentence about it. */
  private async endOf(ambassador: Ambassador, signal: AbortSignal): Promise<Message> {
    const code = await ambassador.exit(signal)
    const [exited, lines] = [say.standInExited(ambassador.service, code), await ambassador.lastLines()]
    return lines ? message.grammar.labelled(exited, lines) : exited
  }
}

/**
 * Before the survey, any container may turn out to listen. Afterwards, a worker keeps its name if another service depends
 * on it: nginx doesn't start unless the names of its upstreams resolve.
 */
function canBeCalled(service: Service, { compose, services }: Description): boolean {
  if (Object.keys(service.composed!.ports).length > 0) return true
  const isAwaited = services.some(({ after }) => after.includes(service.name))
  return isContainer(service) && service.kind !== 'step' && (!compose!.isSurveyed || isAwaited)
}
