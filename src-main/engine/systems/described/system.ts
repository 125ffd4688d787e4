/**
 * Runs a system that a file describes: a cluster, or services. Each is a group of nodes with commands. The members of a
 * cluster tell each other their addresses, so the router puts their connections on the proxies of their links.
 */
import { FaultlineError } from '@shared/failure'
import { isAbout, message } from '@shared/languages/message'
import { type Message, type Text, unpacked } from '@shared/languages/text'
import type { PlanService } from '@shared/plan/plan'
import { addressText } from '@shared/system/addresses'
import type { DescribedClient } from '@shared/system/client'
import { groupsOf } from '@shared/system/description'
import type { Place, Scene } from '@shared/system/placeholders'
import { processesOf } from '@shared/system/processes'
import { type Configured, type Layout, sceneOf, scenesOf, wholeScene } from '@shared/system/scenes'
import { type Secrets, variablesIn } from '@shared/system/secrets'
import { STOPPED_WITHIN_MS } from '../../../janitor/user-command'
import type { NodeReport } from '../../../node/protocol'
import { SERVICE_GRACE_MS } from '../../cluster/grace'
import type { LinkUse } from '../../cluster/link-use'
import { canRunDirectly, type Wiring } from '../../cluster/mesh'
import type { NodeProcess } from '../../cluster/node-process'
import type { ClusterContext, OperatorAnswer, System, SystemFactory } from '../../cluster/system'
import { hide, withoutSecrets } from '../../processes/logs'
import { type Running, tell } from '../../processes/processes'
import type { LinkState } from '../../relay/protocol'
import { LinkProcess } from '../links/link-process'
import { answerText, ask, askedText } from './ask'
import { type Bypass, findBypasses, howToLink } from './bypasses'
import { Clients } from './clients'
import { commandsOf, givenPorts } from './commands'
import { hasFolder, nodeFolder, prepareFolder } from './folders'
import { NodeProcesses } from './node-processes'
import { OutsideNode } from './outside-node'
import { Roles } from './roles'
import type { RoutedNode, RouterOrder } from './router'
import { type Part, RunningNode } from './running-node'
import { dependenciesOf, routedAddress, wiringOf } from './wiring'

const GONE_WITHIN_MS = 3_000
/** The end of an answer over TCP shows only by silence. */
const LOOK_WITHIN_MS = 300
/** A service that already runs may need a moment to notice that its links are open. */
const FOUND_WITHIN_MS = 2_000

/** @param services those of the plan */
export const describedSystem =
  (configured: Configured, services: readonly PlanService[], secrets: Secrets): SystemFactory =>
  (cluster) =>
    new Described(cluster, configured, services, secrets)

export class Described implements System {
  readonly healthPath = '/'
  readonly extraPorts: number
  readonly readyWithinMs: number
  readonly clientNode: string | null
  readonly isLeaderless: boolean
  readonly parts: System['parts']
  readonly wiring: Wiring | undefined
  readonly nodeProcesses: NodeProcesses
  /** one for each group of nodes; known once the system is open */
  scenes: Scene[] = []
  private clients: Clients | null = null
  private readonly router: LinkProcess
  private readonly roles: Roles
  /** by node: its processes since its last start */
  private readonly running = new Map<string, RunningNode>()
  private readonly outside = new Map<string, OutsideNode>()

  constructor(
    private readonly cluster: ClusterContext,
    private readonly configured: Configured,
    private readonly services: readonly PlanService[],
    private readonly secrets: Secrets,
  ) {
    const { description } = configured
    hide(variablesIn(description), secrets)
    const groups = groupsOf(description)
    this.extraPorts = 2 * Math.max(...groups.map(({ ports }) => ports.length)) - 1
    this.readyWithinMs = Math.max(...groups.map(({ readyWithinMs }) => readyWithinMs))
    this.clientNode = description.client.node
    this.isLeaderless = groups.every(({ status }) => status === null)
    this.wiring = description.services.length > 0 ? wiringOf(description, services) : undefined
    if (this.wiring && cluster.settings.direct && !canRunDirectly(this.wiring))
      throw new FaultlineError('usage', message.services.run.needsProxies)
    this.nodeProcesses = new NodeProcesses(
      cluster.lab,
      groups.flatMap(({ children }) => children),
    )
    const partsOf = (node: string): ReadonlyMap<string, Part> => this.running.get(node)?.parts ?? new Map()
    if (groups.some((group) => cluster.settings.nodes.some(({ id }) => processesOf(group, id).length > 1)))
      this.parts = partsOf
    this.router = new LinkProcess(cluster, 'router')
    this.roles = new Roles(cluster, {
      sceneOf: (node) => sceneOf(this.scenes, node),
      partsOf,
      usageOf: (node) => this.nodeProcesses.usageOf(node),
      linksOf: (node) => this.router.linksOf(node),
    })
  }

  get client(): DescribedClient | undefined {
    return this.clients?.described
  }

  get healthRequest(): string | null | undefined {
    return this.clients!.healthRequest
  }

  /** Starts the router, if there is a cluster. Without proxies there is none, and the nodes dial each other directly. */
  async open(): Promise<void> {
    const { mesh, settings } = this.cluster
    const layout = this.layout()
    this.scenes = scenesOf(this.configured, this.services, layout)
    this.clients = new Clients(this.cluster, wholeScene(this.configured, this.scenes), this.services)
    const members = mesh.nodes.filter(({ id }) => this.isMember(id))
    if (settings.direct || members.length === 0) return
    const nodes = members.map(({ id, peer }): RoutedNode => ({
      id,
      peer,
      ports: this.placeOf(id).ports,
      given: givenPorts(sceneOf(this.scenes, id), id),
    }))
    const callers = (this.wiring?.calls ?? [])
      .filter(({ to }) => this.isMember(to))
      .map(({ from }) => [
        from,
        Object.fromEntries(members.map(({ id }) => [id, layout.portOf(routedAddress(from, id))])),
      ])
    await this.router.start(
      nodes,
      (report) => report.type === 'leak' && this.cluster.leaked(unpacked(report.what)),
      Object.fromEntries(callers),
    )
  }

  /** The port that clients use is the node's HTTP port, so that client paths and the links of callers end there. */
  private layout(): Layout {
    const { lab, mesh } = this.cluster
    return {
      secrets: this.secrets,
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

  /** Whether a node belongs to a cluster. */
  private isMember(node: string): boolean {
    return this.services.find(({ nodes }) => nodes.includes(node))?.hasPeers ?? true
  }

  hasRole(node: string): boolean {
    return !this.isLeaderless && this.isMember(node)
  }

  startsAfter(node: string): string[] {
    return dependenciesOf(node, this.services)
  }

  /** Returns why a node has ended, if one of its commands has a mistake. */
  explanationOf(node: string): Message | null {
    return this.running.get(node)?.explanation ?? null
  }

  /** Nobody will start a service that should already run, so there is no point in waiting for it to listen. */
  startFailure(): FaultlineError | null {
    for (const { id, state, lives } of this.cluster.nodes) {
      const explanation = this.explanationOf(id)
      if (explanation) return new FaultlineError('missing', explanation)
      const { at } = this.placeOf(id)
      const isLate = this.cluster.clock.nowNs() - (lives.list[0]?.startedNs ?? Infinity) > FOUND_WITHIN_MS * 1e6
      if (at && state === 'starting' && isLate && isAbout(this.waitsFor(id) ?? '', 'services.run.nothingAt'))
        return new FaultlineError(
          'missing',
          message.services.run.notRunning(id, addressText(at)),
          message.services.run.startIt(id),
        )
    }
    return null
  }

  /** Returns the open connections between services that pass no link. */
  async bypasses(): Promise<Bypass[]> {
    return findBypasses(this.scenes, await this.nodeProcesses.lookSoon())
  }

  async checkLinks(use: LinkUse): Promise<void> {
    if (!this.wiring || this.cluster.settings.direct) return // the router watches the links of a cluster
    const bypasses = (await this.bypasses()).filter(({ isDescribed }) => isDescribed)
    const { sentences } = message.grammar
    for (const { what, remedy } of bypasses) this.cluster.leaked(sentences([message.systems.sentence(what), remedy]))
    for (const service of this.configured.description.services.filter(({ at }) => at))
      for (const call of service.calls) {
        const link = `${service.name}->${call.to}`
        if (use.isUsed(link) || bypasses.some((bypass) => bypass.link === link)) continue
        this.cluster.note(
          'error',
          sentences([message.services.run.linkUnused(link), howToLink(service, call.to, call)]),
        )
      }
  }

  endsWithinMs(node: string): number | undefined {
    return this.outside.has(node) ? STOPPED_WITHIN_MS : undefined
  }

  graceMs(node: string): number | undefined {
    return this.isMember(node) ? undefined : SERVICE_GRACE_MS
  }

  launch(node: NodeProcess, report: (report: NodeReport) => void): Running {
    const scene = sceneOf(this.scenes, node.id)
    const running = scene.service?.at ? this.adopt(node, scene) : this.start(node, scene)
    void this.roles.follow(node, running, report)
    return running
  }

  /** Runs the user's `start` command if a fault has stopped the service. */
  private adopt({ id }: NodeProcess, scene: Scene): OutsideNode {
    const running = new OutsideNode(this.cluster, scene, id, this.outside.get(id)?.restore() ?? null)
    this.outside.set(id, running)
    return running
  }

  /** Starts all processes of a node. */
  private start(node: NodeProcess, scene: Scene): RunningNode {
    const { lab, clock } = this.cluster
    // Programs such as Sentinel keep their state in their config files, so a restart must not write these again.
    if (node.lives.list.length === 0 || !hasFolder(lab, node.id)) prepareFolder(lab, scene, node.id)
    const commands = commandsOf(scene, node.id)
    if (commands.length === 0)
      throw new FaultlineError('usage', message.systems.noCommand(node.id), message.systems.addCommand)
    const running: RunningNode = new RunningNode(
      {
        place: this.placeOf(node.id),
        processes: this.nodeProcesses,
        nowNs: () => clock.nowNs(),
        beforeKill: (ports) => this.router.order<RouterOrder>({ type: 'exited', node: node.id, ports }),
        onChange: (part) => this.partChanged(node, running, part),
      },
      commands,
      scene.description.children,
    )
    this.running.set(node.id, running)
    this.tellRouter({ type: 'started', node: node.id, pids: running.children.map(({ pid }) => pid!) })
    running.once('exit', () => {
      this.tellRouter({ type: 'exited', node: node.id })
      if (running.explanation) this.cluster.note('error', running.explanation)
    })
    return running
  }

  /** While one process of a node is down, connections to its ports are refused. */
  private partChanged(node: NodeProcess, running: RunningNode, { name, state, ports, child }: Part): void {
    running.emit('change')
    if (state !== 'down' && state !== 'starting') return
    const isStarted = state === 'starting'
    node.pid = running.pid ?? node.pid
    this.cluster.note(
      'info',
      isStarted
        ? message.systems.node.processStarted(name, node.id)
        : message.systems.node.processExited(name, node.id),
    )
    const pids = child ? [child.pid!] : []
    this.tellRouter({ node: node.id, ports, ...(isStarted ? { type: 'started', pids } : { type: 'exited' }) })
    if (ports.includes(sceneOf(this.scenes, node.id).description.client.port))
      this.cluster.clientPortChanged(node, isStarted)
  }

  setLink(link: string, state: LinkState): Promise<void> {
    return this.router.order({ type: 'link', proxy: link, state })
  }

  /** Closes the public ports first. Otherwise they would accept connections until the exit has been noticed. */
  beforeCrash({ id }: NodeProcess): Promise<void> {
    return this.router.order<RouterOrder>({ type: 'exited', node: id })
  }

  hasProcesses(node: string): boolean {
    return this.nodeProcesses.pidsOf(node).length > 0
  }

  private tellRouter(order: RouterOrder): void {
    if (this.router.child) tell(this.router.child, order)
  }

  private placeOf(node: string): Place {
    return sceneOf(this.scenes, node).places.find(({ id }) => id === node)!
  }

  portOf(node: string, name: string): number {
    return this.placeOf(node).ports[name]!.own
  }

  waitsFor(node: string): Message | undefined {
    return this.roles.unmet.get(node)
  }

  isServing({ id }: NodeProcess): Promise<boolean> {
    return this.clients!.isServing(id, this.roles.leads(id))
  }

  shutDown(child: Running): void {
    child.kill('SIGTERM')
  }

  signal(node: NodeProcess, signal: NodeJS.Signals): void {
    node.child?.kill(signal)
  }

  status(node: string): { command: string; answer: Promise<Text> } {
    const scene = sceneOf(this.scenes, node)
    const asked = scene.description.status?.ask ?? scene.description.ready[0]?.ask
    if (!asked) return { command: '', answer: Promise.resolve(message.systems.node.noStatus(node)) }
    const { ports, at = { host: '127.0.0.1', port: ports[asked.port]!.own, isTls: false } } = this.placeOf(node)
    const text = askedText(asked, scene, node, {})
    const command =
      asked.kind === 'http'
        ? `curl ${at.isTls ? 'https' : 'http'}://${addressText(at)}${text.slice(text.indexOf(' ') + 1)}`
        : `printf ${text} | nc -w1 ${at.host} ${at.port}`
    return {
      command,
      answer: ask(asked, scene, node, {}, () => false, LOOK_WITHIN_MS).then(
        (answer) => withoutSecrets(answer.text) || message.grammar.labelled(node, answerText(answer)),
      ),
    }
  }

  async operate(node: NodeProcess): Promise<OperatorAnswer> {
    return { kind: 'declined', why: message.processes.operator.noOperations(node.id) }
  }

  async setFailpoint(node: NodeProcess): Promise<void> {
    throw new FaultlineError('usage', message.processes.operator.noFailpoints(node.id))
  }

  processes(): Record<string, number | null> {
    return this.router.child ? this.router.processes() : {}
  }

  async close(): Promise<Text[]> {
    this.clients?.close()
    await Promise.all([...this.outside.values()].map((node) => node.restore()))
    const left = await this.nodeProcesses.killAll(GONE_WITHIN_MS)
    return [...left.map((pid) => message.processes.process(pid)), ...(await this.router.close())]
  }
}
