/**
 * Runs a system that a file describes: a cluster, or services. Each is a group of nodes with commands. The members of a
 * cluster tell each other their addresses, so the router puts their connections on the proxies of their links.
 */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { type Text, unpacked } from '@shared/languages/text'
import type { Mixes } from '@shared/workload/workload'
import { serviceOf } from '@shared/plan/topology/services'
import { isContainer, servicesOf } from '@shared/descriptions/description'
import { addressText } from '@shared/descriptions/sections/addresses'
import { processesOf } from '@shared/plan/validation/processes'
import type { NodeLocation, PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { type Configured, type Layout, contextOf, contextsOf, wholeContext } from '@shared/descriptions/texts/contexts'
import { type Secrets, usedVariables } from '@shared/descriptions/texts/secrets'
import type { NodeReport } from '../raft/node/protocol'
import { platform } from '../lab/platform'
import type { LinkUse } from '../cluster/link-use'
import { canRunDirectly } from '../cluster/mesh'
import type { NodeProcess } from '../cluster/node-process'
import type { Runner } from '../cluster/runner'
import type {
  ClusterContext,
  Commands,
  Names,
  PeerLinks,
  Readiness,
  ServiceLinks,
  StartOrder,
  System,
  SystemFactory,
} from '../cluster/system'
import { hide, logEnd, withoutSecrets } from '../lab/processes/logs'
import { LinkProcess } from '../cluster/peer-links/link-process'
import { Clients } from './clients'
import { Containers } from './compose/containers'
import { directTrafficOf } from './compose/sockets'
import { SystemData } from './data/system-data'
import { type Bypass, findBypasses, howToLink } from './links/bypasses'
import { ConnectingSockets } from './links/connecting'
import type { RoutedNode } from './links/router'
import { routedAddress, wiringOf } from './links/wiring'
import { rememberProtocols } from './loading/seen-protocols'
import { AddressRunner } from './nodes/address-runner'
import { answerText, askNode, askedText } from './nodes/ask'
import { CommandRunner } from './nodes/command-runner'
import { givenPorts } from './nodes/commands'
import { nodeFolder } from './nodes/folders'
import { NodeProcesses } from './nodes/node-processes'
import { NodeSettings } from './nodes/node-settings'
import { runCommandStep, startOrderOf } from './nodes/one-time-steps'
import { certificateFilesOf, tlsRemedies } from './nodes/part-tls'
import { RoleWatch, type WatchedNode } from './nodes/roles'
import { seedFilesOf } from './nodes/seed-files'
import { noteOf, unansweredCalls } from './third-parties/findings'
import { HttpsProxy } from './third-parties/https-proxy'
import { directConnection, standInLinks, unusedStandIns } from './third-parties/unused-stand-ins'

const GONE_WITHIN_MS = 3_000
/** The end of an answer over TCP shows only by silence. */
const LOOK_WITHIN_MS = 300

export const describedSystem =
  (configured: Configured, secrets: Secrets, loads: Mixes = []): SystemFactory =>
  (cluster) =>
    new Described(cluster, configured, secrets, loads)

export class Described implements System<WatchedNode> {
  readonly extraPorts: number
  readonly isSlowToShutDown = false
  readonly readiness: Readiness
  readonly commands: Commands
  readonly deployments: NodeSettings
  readonly serviceLinks: ServiceLinks | undefined
  readonly peerLinks: PeerLinks = {
    processes: () => (this.router.child ? this.router.processes() : {}),
    set: (proxy, state) => this.router.order({ type: 'link', proxy, state }),
    ping: () => null,
  }
  readonly nodeProcesses: NodeProcesses
  readonly httpsProxy: HttpsProxy
  /** null = the description has no compose project */
  readonly containers: Containers | null
  /** one for each group of nodes; known once the system is open */
  contexts: PlaceholderContext[] = []
  startOrder: StartOrder | undefined
  data: SystemData | undefined
  private opened: Clients | null = null
  private hasWarnedOfStandIns = false
  /** by service */
  private madeFiles = new Map<string, Record<string, string>>()
  private readonly router: LinkProcess
  private readonly roles: RoleWatch

  constructor(
    private readonly cluster: ClusterContext,
    private readonly configured: Configured,
    private readonly secrets: Secrets,
    private readonly loads: Mixes,
  ) {
    const { description } = configured
    const { services, nodes, direct } = cluster.settings
    hide(usedVariables(description), secrets)
    const groups = contextsOf(configured, services).map((context) => context.description)
    this.extraPorts = 2 * Math.max(...groups.map(({ ports }) => ports.length)) - 1
    this.commands = {
      hasSeveralProcesses: groups.some((group) => nodes.some(({ id }) => processesOf(group, id).length > 1)),
      status: (node) => this.status(node),
    }
    this.deployments = new NodeSettings(configured, (node, chosen) =>
      contextOf(chosen === configured ? this.contexts : contextsOf(chosen, services, this.layout()), node),
    )
    const lasting = servicesOf(description).filter(({ kind }) => kind !== 'step')
    this.readiness = {
      withinMs: Math.max(...lasting.map((service) => service.description.readyWithinMs)),
      waitsFor: (node) => this.roles.unmet.get(node) ?? null,
      isServing: (node) => this.isServing(node),
      hindrance: () => this.hindrance(),
    }
    if (description.services.length > 0) {
      const wiring = wiringOf(description, services)
      if (direct && !canRunDirectly(wiring)) throw new FaultlineError('usage', message.services.run.needsProxies)
      const connecting = new ConnectingSockets(cluster, this)
      this.serviceLinks = {
        wiring,
        portOf: (node, name) => this.placeOf(node).ports[name]!.own,
        processes: () => ({
          ...(this.httpsProxy.child && this.httpsProxy.processes()),
          ...this.containers?.processes(),
        }),
        mayClosePorts: (node) =>
          this.isMember(node) ||
          (this.containers?.links.names.isAway(serviceOf(cluster.settings, node)!.name) ?? false),
        follow: async (order) => this.containers?.follow(order),
        connecting: (link) => connecting.on(link),
        checkStandIns: (use) => this.checkStandIns(use),
        check: (use) => this.checkLinks(use),
      }
    }
    this.httpsProxy = new HttpsProxy(cluster)
    this.containers = description.compose ? new Containers(cluster, configured, this.deployments) : null
    this.nodeProcesses = new NodeProcesses(
      cluster.lab,
      groups.flatMap(({ children }) => children),
      (command) => this.httpsProxy.variablesFor(command),
    )
    this.router = new LinkProcess(cluster, 'router')
    this.roles = new RoleWatch(cluster, {
      contextOf: (node) => this.deployments.launchOf(node)?.context ?? contextOf(this.contexts, node),
      usageOf: (node) => this.nodeProcesses.usageOf(node),
      linksOf: (node) => this.router.linksOf(node),
    })
  }

  get names(): Names | undefined {
    return this.containers?.links.names
  }

  get clients(): Clients {
    return this.opened!
  }

  /**
   * Starts the HTTPS proxy if a service needs it, the lab's copy of a compose project, and the router if there is a
   * cluster. Without proxies there is no router, and the nodes dial each other directly.
   */
  async open(signal: AbortSignal): Promise<void> {
    const { lab, mesh, settings } = this.cluster
    const layout = this.layout()
    this.contexts = contextsOf(this.configured, settings.services, layout)
    this.startOrder = startOrderOf(this.contexts, (context) =>
      isContainer(context.service)
        ? this.containers!.runStep(context)
        : runCommandStep(context, lab, this.nodeProcesses),
    )
    this.opened = new Clients(this.cluster, wholeContext(this.configured, this.contexts), this.loads)
    // The relay starts meanwhile and reads the contexts at once, so nothing may be awaited before they are set.
    this.madeFiles = await certificateFilesOf(this.configured.description)
    await this.httpsProxy.start(this.configured.description, this.contexts)
    await this.containers?.open(this.contexts, signal)
    if (this.serviceLinks) this.data = new SystemData(this.cluster, this.configured, this.contexts, this.containers)
    const members = mesh.nodes.filter(({ id }) => this.isMember(id))
    if (settings.direct || members.length === 0) return
    const nodes = members.map(({ id, peer }): RoutedNode => ({
      id,
      peer,
      ports: this.placeOf(id).ports,
      given: givenPorts(contextOf(this.contexts, id), id),
    }))
    const callers = (this.serviceLinks?.wiring.calls ?? [])
      .filter(({ to }) => this.isMember(to))
      .map(({ from }) => [
        from,
        Object.fromEntries(members.map(({ id }) => [id, layout.portOf(routedAddress(from, id))])),
      ])
    await this.router.start(
      nodes,
      (report) => {
        if (report.type === 'leak') this.cluster.leaked(unpacked(report.what))
        if (report.type === 'lost-port') this.cluster.broken(message.interventions.lostPort(report.port))
      },
      Object.fromEntries(callers),
    )
  }

  createRunner(node: NodeProcess): Runner<WatchedNode> {
    const context = contextOf(this.contexts, node.id)
    if (isContainer(context.service)) return this.containers!.createRunner(node, context)
    if (context.service?.at)
      return new AddressRunner(this.cluster, node, context, () => this.readiness.waitsFor(node.id))
    const seed = context.places[0]!.id === node.id ? seedFilesOf(context.service!, this.configured.home) : []
    return new CommandRunner(this.cluster, node, this.deployments, this.nodeProcesses, this.router, seed)
  }

  watch(node: NodeProcess, running: WatchedNode, report: (report: NodeReport) => void): void {
    void this.roles.follow(node, running, report)
  }

  async close(): Promise<Text[]> {
    this.opened?.close()
    const left = await this.nodeProcesses.killAll(GONE_WITHIN_MS)
    const others = await Promise.all([this.router.close(), this.httpsProxy.close(), this.containers?.close() ?? []])
    return [...left.map((pid) => message.processes.process(pid)), ...others.flat()]
  }

  /** Returns the open connections between services that pass no link. */
  async bypasses(): Promise<Bypass[]> {
    return findBypasses(this.contexts, await this.nodeProcesses.lookSoon())
  }

  /** The port that clients use is the node's HTTP port, so that client paths and the links of callers end there. */
  private layout(): Layout {
    const { lab, mesh } = this.cluster
    return {
      secrets: this.secrets,
      madeFilesOf: (service) => this.madeFiles.get(service) ?? {},
      portOf: (address) => mesh.addresses.find(({ name }) => name === address)!.port,
      placeOf: (id, group, service) => {
        const { http, extra } = mesh.nodes.find((node) => node.id === id)!
        const free = [...extra]
        const ports = group.ports.map((name) => {
          const own = name === group.client.port ? http : free.pop()!
          return [name, { own, public: mesh.direct || !this.isMember(id) ? own : free.pop()! }]
        })
        const at = service.at && { at: service.at }
        return { id, dir: nodeFolder(lab, group, id), ports: Object.fromEntries(ports), ...at }
      },
    }
  }

  private hindrance(): Text | null {
    const outputOf = (node: string): string => logEnd(this.cluster.lab.logFile(node))
    const causes = [this.containers?.egress?.summary() ?? [], tlsRemedies(this.contexts, outputOf)].flat()
    return causes.length > 1 ? message.grammar.lines(causes) : (causes[0] ?? null)
  }

  private async isServing(node: NodeProcess): Promise<boolean> {
    const { id } = node
    const { service } = contextOf(this.contexts, id)
    if (isContainer(service) && !(await this.containers!.isServing(node, service!))) return false
    return this.clients.isServing(id, this.roles.leads(id))
  }

  /** Whether a node belongs to a cluster. */
  private isMember(node: string): boolean {
    return serviceOf(this.cluster.settings, node)?.hasPeers ?? false
  }

  private async checkStandIns(use: LinkUse): Promise<void> {
    const links = standInLinks(this.configured.description.services)
    const unused = links.filter(({ link }) => !use.isUsed(link))
    if (this.cluster.settings.direct || unused.length === 0) return
    const pids = await this.nodeProcesses.lookSoon()
    for (const link of unused) {
      const { places } = this.contexts.find(({ service }) => service!.name === link.caller.name)!
      const own = places.flatMap(({ id }) => pids.get(id) ?? [])
      const reason = directConnection(link, await platform.socketsOf(own, 'tcp'))
      if (reason) return this.cluster.broken(reason)
    }
    if (!this.hasWarnedOfStandIns) for (const warning of unusedStandIns(links, use)) this.cluster.note('error', warning)
    this.hasWarnedOfStandIns = true
  }

  private async checkLinks(use: LinkUse): Promise<void> {
    if (this.cluster.settings.direct) return
    rememberProtocols(this.configured, use)
    await this.checkStandIns(use)
    const bypasses = (await this.bypasses()).filter(({ isDescribed }) => isDescribed)
    const { sentences } = message.grammar
    const direct = directTrafficOf((await this.containers?.sidecars.look()) ?? [])
    for (const { what, remedy } of [...bypasses, ...direct])
      this.cluster.leaked(sentences([message.systems.sentence(what), remedy]))
    const { services } = this.configured.description
    for (const finding of unansweredCalls(services, use)) this.cluster.note('error', noteOf(finding))
    for (const service of services)
      for (const call of service.calls.filter(({ isByName }) => service.at || isByName)) {
        const link = `${service.name}->${call.to}`
        const called = services.find(({ name }) => name === call.to)!
        const isStandIn = call.isByName && called.canned
        if (isStandIn || use.isUsed(link) || bypasses.some((bypass) => bypass.link === link)) continue
        const what = message.services.run.linkUnused(link)
        this.cluster.note('error', noteOf({ what, remedy: howToLink(service, called, call) }))
      }
  }

  private placeOf(node: string): NodeLocation {
    return contextOf(this.contexts, node).places.find(({ id }) => id === node)!
  }

  private status(node: string): { command: string; answer: Promise<Text> } {
    const context = contextOf(this.contexts, node)
    const asked = context.description.status?.ask ?? context.description.ready[0]?.ask
    if (!asked) return { command: '', answer: Promise.resolve(message.systems.node.noStatus(node)) }
    const { ports, at = { host: '127.0.0.1', port: ports[asked.port]!.own, isTls: false } } = this.placeOf(node)
    const text = askedText(asked, context, node, {})
    const command =
      asked.kind === 'http'
        ? `curl ${at.isTls ? 'https' : 'http'}://${addressText(at)}${text.slice(text.indexOf(' ') + 1)}`
        : `printf ${text} | nc -w1 ${at.host} ${at.port}`
    return {
      command,
      answer: askNode(asked, context, node, {}, () => false, LOOK_WITHIN_MS).then(
        (answer) => withoutSecrets(answer.text) || message.grammar.labelled(node, answerText(answer)),
      ),
    }
  }
}
