/**
 * A running cluster: one process per node, and one proxy per directed link and client path. It starts, signals,
 * restarts and stops nodes, and forwards their reports. It knows nothing about timelines, faults or runs.
 */
import { join } from 'node:path'
import { FaultlineError, errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { learnersOf, votersOf } from '@shared/plan/targets/outage'
import { isSpare, serviceOf } from '@shared/plan/topology/services'
import type { ClosedConnections, Kill } from '@shared/run/figures/interventions'
import type { NodeExit } from '@shared/run/records/event'
import type { PlanService } from '@shared/services/service'
import { isStopped } from '../lab/janitor/identity'
import { removeOwnFolder } from '../lab/janitor/own-folder'
import type { NodeReport } from '../raft/node/protocol'
import { platform } from '../lab/platform'
import type { Lab } from '../lab/lab'
import { CONTROL_PROBES, controlProbes, controlReading, nodeOfClientTarget } from '../lab/probes/health'
import type { LinkEnd } from '../lab/probes/link'
import { Prober } from '../lab/probes/prober'
import type { RunClock } from '../lab/processes/clock'
import { logTail } from '../lab/processes/logs'
import { ended, exited, type Running } from '../lab/processes/processes'
import type { RunningToxiproxy } from '../lab/processes/toxiproxy'
import type { LinkState } from '../tap/relay/protocol'
import { Burners } from './burners'
import { ClientPaths } from './client-paths'
import { Disks } from './disks'
import { portsBeside } from './fixed-ports'
import { type GracePeriod, GracePeriods, MEMBER_GRACE_MS, SERVICE_GRACE_MS, SUSPENDED } from './grace'
import type { ClusterListener } from './listener'
import { applyNodeEvent, MemberWatch } from './members'
import { proxyName } from '../tap/relay/proxy-name'
import { clientPort, dialPort, type Mesh, planMesh, portsNeeded, portsOf } from './mesh'
import {
  areFatal,
  currentLeader,
  freshNode,
  type NodeProcess,
  remember,
  roleOf,
  type StartChange,
  startedTimeout,
} from './node-process'
import { Proxies } from './proxies'
import { Relay } from './relay'
import { Restarts } from './restarts'
import type { Runner } from './runner'
import { Startup } from './startup'
import type { ClusterContext, ClusterSettings, System } from './system'

const { cluster: say, states } = message.lab
const { labelled } = message.grammar
const { outOfMemory } = message.containerNodes

const STOP_GRACE_MS = 2_000
const ABORT_EVERY_MS = 100

export class Cluster implements ClusterContext {
  readonly nodes: NodeProcess[] = []
  readonly prober = new Prober(() => this.clock.nowNs())
  readonly members: MemberWatch
  readonly burners: Burners
  readonly disks = new Disks(this)
  readonly system: System
  readonly relay = new Relay(
    this,
    (calls, traffic) => this.listener.linkRecords?.(calls, traffic),
    (event) => this.listener.event(event),
  )
  gracePeriods = new GracePeriods()
  readonly restarts = new Restarts((id) => this.startNode(id))
  isUp = false
  /** The run that uses the cluster sets it. */
  isRunOver = (): boolean => false
  private readonly runners = new Map<string, Runner>()
  /** the nodes that the lab has started and not told to stop since, also if they have exited */
  private readonly wanted = new Set<string>()
  private planned: Mesh | null = null
  private startup: Startup | null = null
  private stopping = false
  private proxies: Proxies | null = null
  private clientPaths: ClientPaths | null = null

  constructor(
    readonly lab: Lab,
    readonly clock: RunClock,
    readonly settings: ClusterSettings,
    private readonly listener: ClusterListener,
  ) {
    this.burners = new Burners(lab, this.disturbed)
    this.members = new MemberWatch(votersOf(settings.nodes), learnersOf(settings.nodes))
    this.system = settings.system(this)
  }

  /** Starts the proxies, then all nodes that wait for no other. `ready` starts the rest. */
  async start(isAborted = (): boolean => false): Promise<void> {
    const { nodes, direct, groups } = this.settings
    const relayed = platform.canHangConnections ? (this.settings.relayed ?? []) : []
    const extra = this.system.extraPorts
    const wiring = this.system.serviceLinks?.wiring
    const shape = {
      ids: [...nodes.map(({ id }) => id), ...(wiring?.steps ?? [])],
      groups,
      direct,
      extra,
      relayed,
      wiring,
    }
    const ports = await portsBeside(wiring, portsNeeded(shape) + (direct ? 0 : 1))
    const mesh = planMesh(shape, ports)
    this.planned = mesh
    if (!direct) {
      this.proxies = new Proxies(
        this.lab,
        {
          replaced: this.disturbed,
          broken: (what) => this.broken(what),
          setLink: (proxy, state) => this.setLink(proxy, state),
          setEffects: (proxy, effects) => this.relay.setEffects(proxy, effects),
          isPaused: (proxy) =>
            this.nodes.some(({ id, state }) => state === 'paused' && proxy.endsWith(proxyName('', id))),
        },
        () => this.clock.nowNs(),
      )
      if (!wiring) this.clientPaths = new ClientPaths(this.proxies, groups, this.disturbed)
    }
    const voters = votersOf(nodes)
    for (const node of mesh.nodes.filter(({ id }) => !wiring?.steps.includes(id))) {
      this.nodes.push(
        freshNode(
          node.id,
          { http: node.http, peer: node.peer, client: clientPort(mesh, groups[0]!, node) },
          voters.includes(node.id),
        ),
      )
    }
    const aborting = new AbortController()
    const watch = setInterval(() => isAborted() && aborting.abort(), ABORT_EVERY_MS)
    // If one fails, the others still have to finish, or they would start processes after the cleanup.
    const started = await Promise.allSettled([
      this.proxies?.start(ports.at(-1)!, mesh.proxies, this.settings.baseToxics),
      this.system.open(aborting.signal),
      this.relay.start(this.system.serviceLinks),
    ])
    clearInterval(watch)
    if (aborting.signal.aborted) return
    for (const one of started) if (one.status === 'rejected') throw one.reason
    await this.proxies?.announceStanding()
    // A spare node has ports and proxies, but no process until a fault or an operator starts it.
    const isSpare = ({ id }: NodeProcess): boolean => nodes.some((node) => node.id === id && node.spare)
    for (const node of this.nodes) {
      this.runners.set(node.id, this.system.createRunner(node))
      if (isSpare(node)) this.clientPortChanged(node, false)
    }
    const first = this.nodes.filter((node) => !isSpare(node))
    this.startup = new Startup(this, first, (name, state) => this.listener.step?.(name, state))
    this.startup.startDue()
    this.startControlProbes()
  }

  /** Prepares for another run. Its faults are measured against what came before them, which must be its own baseline. */
  resume(): Promise<void> {
    this.gracePeriods = new GracePeriods()
    for (const node of this.nodes) node.history = []
    this.startControlProbes()
    return this.relay.resume()
  }

  private startControlProbes(): void {
    this.prober.start(CONTROL_PROBES, controlProbes(this.nodes, this.system.clients.healthRequest), (reading) =>
      this.listener.probe?.(controlReading(reading, (id) => this.node(id).pid)),
    )
  }

  /** Whether a node can lead or follow. */
  readonly hasRole = (id: string): boolean => this.serviceOf(id).isLed

  private serviceOf(id: string): PlanService {
    return serviceOf(this.settings, id)!
  }

  /** It is known once the cluster has been started. */
  runnerOf(id: string): Runner {
    return this.runners.get(id)!
  }

  /** Whether any node has several processes. Otherwise a fault that names a process acts on the whole node. */
  get hasSeveralProcesses(): boolean {
    return this.system.commands?.hasSeveralProcesses ?? false
  }

  /** Tells the new state of a proxy to the process in front of it, if there is one. */
  private async setLink(proxy: string, state: LinkState): Promise<void> {
    const isPeerLink = this.nodes.some(({ id }) => proxy.startsWith(proxyName(id, '')))
    if (proxy in this.mesh.relayed) await this.relay.setLink(proxy, state)
    else if (isPeerLink) await this.system.peerLinks?.set(proxy, state)
  }

  /** Returns the pids of the lab's processes that carry connections, by name. */
  forwarders(): Record<string, number | null> {
    return {
      toxiproxy: this.toxiproxy?.child.pid ?? null,
      ...this.relay.processes(),
      ...this.system.peerLinks?.processes(),
      ...this.system.serviceLinks?.processes(),
    }
  }

  /** The ports and proxies. They are known once the cluster has been started. */
  get mesh(): Mesh {
    return this.planned!
  }

  get toxiproxy(): RunningToxiproxy | null {
    return this.proxies?.running ?? null
  }

  /** Performs all calls that change Toxiproxy. @throws FaultlineError `usage` in a cluster without proxies */
  get links(): Proxies {
    if (!this.proxies) throw new FaultlineError('usage', say.noToxiproxy)
    return this.proxies
  }

  /** Returns what a probe needs to connect to the link from one node to another. */
  linkEnd(from: string, to: string): LinkEnd {
    return {
      name: `${from}->${to}`,
      port: dialPort(this.mesh, from, this.node(to)),
      to,
      token: this.lab.token,
      nowMs: () => this.clock.nowNs() / 1e6,
    }
  }

  /**
   * Returns the name of the proxy that a probe's target goes through: a link `n1->n2`, or the client path `client-n1`.
   */
  proxyOf(target: string): string {
    const [from, to] = target.split('->')
    return to === undefined ? proxyName(this.settings.groups[0]!, nodeOfClientTarget(target)) : proxyName(from!, to)
  }

  node(id: string): NodeProcess {
    const node = this.nodes.find((candidate) => candidate.id === id)
    if (!node) throw new Error(`there is no node ${id}`)
    return node
  }

  /** Returns the port on which a client group reaches a node. */
  readonly clientPort = (group: string, id: string): number => clientPort(this.mesh, group, this.node(id))

  /** Sets what an operator has changed for a node that is down. It applies to the next start and every later one. */
  configure(id: string, change: StartChange): void {
    const node = this.node(id)
    if ('disk' in change) {
      removeOwnFolder(join(this.lab.nodesDir, id))
      Object.assign(node, { isNew: true, forced: null, snapshot: null })
    } else Object.assign(node, 'voters' in change ? { forced: change } : change)
  }

  /** Starts a node that is down. It keeps its id, ports and data. */
  startNode(id: string): void {
    const node = this.node(id)
    if (node.state !== 'down') throw new FaultlineError('usage', say.notDown(id, states[node.state]))
    this.restarts.cancel(id)
    this.wanted.add(id)
    const child = this.runnerOf(id).launch()
    this.system.watch(node, child, (report) => this.report(node, report))
    const pid = child.pid ?? null // a container has none, nor has a service that the lab didn't start
    Object.assign(node, {
      child,
      pid,
      state: 'starting',
      role: this.hasRole(id) ? roleOf('follower', node.hasVote) : 'running',
      leader: null,
      lastAckNs: null,
      timeoutMs: null,
      sample: null,
    })
    node.lives.started(this.clock.nowNs())
    // A container may be replaced before it starts, and then has another id.
    const process = () => ({ node: id, pid, ...(child.container && { container: child.container }) })
    const started = (atNs: number): void => {
      node.lives.update({ startedNs: atNs })
      this.listener.event({ atNs, kind: 'node-started', ...process() })
    }
    if (child.container) child.once('start', started)
    else started(this.clock.nowNs())
    for (const event of startedTimeout(node, this.settings.raft, this.clock.nowNs())) this.listener.event(event)
    this.clientPortChanged(node, true)
    child.on('exit', (code, signal) => node.child === child && this.exited(node, child, { ...process(), code, signal }))
  }

  private exited(node: NodeProcess, { exit }: Running, end: Omit<NodeExit, 'kind' | 'expected'>): void {
    const { id } = node
    const staysDown = this.stopping || this.expectedExits.delete(id) || areFatal(node.failpoints) || this.hasLeft(id)
    // A runner kills a container whose hook has failed. During the first start, that is reported as a failed start.
    const expected = exit ? exit.wasSignalled && (staysDown || this.isUp) : staysDown
    const restartMs = staysDown ? null : (this.runnerOf(id).restartsAfterMs?.() ?? null)
    if (restartMs !== null) this.restarts.plan(id, restartMs)
    Object.assign(node, { child: null, pid: null, state: 'down' })
    this.clientPortChanged(node, false)
    const atNs = exit?.atNs ?? this.clock.nowNs()
    node.lives.update({ exitedNs: atNs })
    const facts = { ...(exit?.isOutOfMemory && { isOutOfMemory: true }), ...(restartMs !== null && { restarts: true }) }
    this.listener.event({ atNs, kind: 'node-exited', ...end, expected, ...facts, ...node.lives.stopping() })
    if (expected) return
    const how = exit?.isOutOfMemory ? outOfMemory(id) : message.lab.process.exited(id, end.code, end.signal)
    this.note('error', labelled(how, logTail(this.lab.logFile(id))))
  }

  clientPortChanged(node: NodeProcess, isStarted: boolean): void {
    this.tellTaps(this.relay.nodeChanged(node.id, isStarted))
    if (isStarted) this.clientPaths?.nodeStarted(node)
    else this.clientPaths?.nodeExited(node)
  }

  private tellTaps(confirmed: Promise<void>): void {
    confirmed.catch((error: unknown) => this.stopping || this.disturbed(errorText(error)))
  }

  /** A removed member stops by itself. Only an operator can remove one. */
  private hasLeft(id: string): boolean {
    return this.system.operators !== undefined && !this.members.has(id)
  }

  private readonly expectedExits = new Set<string>()

  /** Sends a signal to a node's process. After SIGKILL, its exit is expected. Does nothing if the node is down. */
  signal(id: string, signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void {
    const node = this.node(id)
    if (signal === 'SIGKILL') this.restarts.cancel(id)
    if (!node.child) return
    node.child.kill(signal)
    if (signal === 'SIGKILL' && node.child) this.expectedExits.add(id)
    if (signal === 'SIGSTOP') node.state = 'paused'
    if (signal === 'SIGCONT' && node.state === 'paused') node.state = 'running'
  }

  /** Whether the operating system or the container engine says that the node is suspended. */
  isSuspended(id: string): boolean {
    const { pid } = this.node(id)
    return this.runnerOf(id).isSuspended?.() ?? (pid !== null && isStopped(pid))
  }

  /** Whether a spare node isn't meant to run: it was never started, or it was stopped again. */
  isIdleSpare(id: string): boolean {
    return !this.wanted.has(id) && isSpare(this.settings, id)
  }

  /** Whether the node was killed or told to stop, and its process has not exited yet. */
  isEnding(id: string): boolean {
    return this.expectedExits.has(id)
  }

  /**
   * Stops a node gracefully. A process that is suspended or doesn't exit in time is killed, as `systemctl stop` does.
   * Resolves when it has exited, with the reason if it was killed.
   * @throws FaultlineError `instrument` if it is still there
   */
  async stopNode(id: string, grace = this.graceOf(id), isRestart = false): Promise<Kill | null> {
    const node = this.node(id)
    const { child } = node
    this.restarts.cancel(id)
    if (!isRestart) this.wanted.delete(id)
    if (!child) return null
    this.expectedExits.add(id)
    const runner = this.runnerOf(id)
    if (runner.beforeShutDown && node.state !== 'paused') await this.gracePeriods.after(runner.beforeShutDown(child))
    const isPaused = node.state === 'paused'
    node.lives.update({ toldNs: this.clock.nowNs() })
    if (!isPaused) runner.shutDown(child)
    const { endsWithinMs: commandMs, stopSignal } = runner
    const kill = commandMs !== null ? null : isPaused ? SUSPENDED : await grace((ms) => exited(child, ms))
    if (await ended(child, commandMs ?? 0, runner.killedWithinMs)) {
      const hadExited = child.exit && child.signalCode !== 'SIGKILL' // in time, but its engine reported that later
      return kill && !hadExited ? { ...kill, ...(stopSignal && { stopSignal }) } : null
    }
    this.expectedExits.delete(id)
    throw new FaultlineError('instrument', say.notStopped(id, commandMs ?? kill!.afterMs))
  }

  /** @param graceMs null = the default for this node */
  graceOf(id: string, graceMs: number | null = null): GracePeriod {
    const usualMs = this.serviceOf(id).hasPeers ? MEMBER_GRACE_MS : SERVICE_GRACE_MS
    return this.gracePeriods.of(graceMs ?? this.runnerOf(id).graceMs ?? usualMs)
  }

  /** Returns all ports that this cluster can listen on. */
  ports(): number[] {
    if (!this.planned) return []
    const api = this.toxiproxy ? [this.toxiproxy.port] : []
    return [...portsOf(this.planned, this.system.serviceLinks?.wiring), ...this.relay.ownPorts(), ...api]
  }

  leader(): NodeProcess | null {
    return currentLeader(this.nodes)
  }

  /** Starts the remaining nodes, and resolves when the load can start. @throws FaultlineError `missing` if it can't */
  async ready(isAborted: () => boolean): Promise<void> {
    await this.startup!.finish(isAborted)
    this.isUp = true
  }

  /** In place of `ready`, for a caller that knows better when a node has started: starts those that wait for no other. */
  startDue(hasStarted: (node: string) => boolean): void {
    this.startup!.startDue(hasStarted)
  }

  /** Stops every process gracefully, and kills it if that takes too long. Returns the names of those still running. */
  async stop(): Promise<Text[]> {
    this.stopping = true
    this.prober.stop()
    this.clientPaths?.stop()
    this.system.data?.close()
    for (const { id } of this.nodes) this.restarts.cancel(id)
    const left = await this.burners.endAll()
    await Promise.all(
      this.nodes.map(async ({ id, child, state }) => {
        const runner = this.runnerOf(id)
        if (!child || runner.atEnd === 'leave') return
        if (state === 'paused') this.signal(id, 'SIGCONT')
        if (this.system.isSlowToShutDown && !this.lab.keepsData) child.kill('SIGKILL')
        else runner.shutDown(child)
        if (!(await ended(child, STOP_GRACE_MS, runner.killedWithinMs))) left.push(id)
      }),
    )
    const failed = (error: unknown): void => this.broken(errorText(error)) // the rest has to be closed all the same
    await Promise.all([...this.runners.values()].map((runner) => runner.restore().catch(failed)))
    return [...left, ...(await this.system.close()), ...(await this.relay.close())]
  }

  /** Stops Toxiproxy with all proxies and toxics. Call it after `stop`. Resolves with whether it has exited. */
  stopProxies(): Promise<boolean> {
    this.stopping = true
    return this.proxies?.stop() ?? Promise.resolve(true)
  }

  broken(what: Text): void {
    this.listener.broken(what)
  }

  /** Records that the lab itself has disturbed the measurement. */
  private readonly disturbed = (what: Text): void =>
    this.listener.event({ atNs: this.clock.nowNs(), kind: 'instrument', what })

  stalled(process: string, ms: number): void {
    this.listener.stall?.(process, ms)
  }

  intervened(connections: ClosedConnections): void {
    this.listener.event({ atNs: this.clock.nowNs(), kind: 'connections-closed', ...connections })
  }

  leaked(what: Text): void {
    this.listener.event({ atNs: this.clock.nowNs(), kind: 'leak', what })
  }

  note(level: 'info' | 'warning' | 'error', text: Text): void {
    this.listener.event({ atNs: this.clock.nowNs(), kind: 'note', level, text })
  }

  private report(node: NodeProcess, report: NodeReport): void {
    switch (report.type) {
      case 'ready':
        node.lives.update({ readyNs: report.atNs, tornBytes: report.tornBytes })
        if (node.state === 'starting') node.state = 'running'
        this.tellTaps(this.relay.nodeChanged(node.id, true))
        this.listener.event({
          atNs: report.atNs,
          kind: 'node-ready',
          node: node.id,
          pid: node.child?.pid === undefined ? null : report.pid,
          boot: report.boot,
        })
        return
      case 'event':
        for (const event of applyNodeEvent(node, report.event, this)) this.listener.event(event)
        this.tellTaps(this.relay.follow(this.leader()?.id ?? null))
        return
      case 'ack':
        node.lastAckNs = report.ack.atNs
        this.listener.ack?.(report.ack)
        return
      case 'sample':
        remember(node, { ...report.sample, role: roleOf(report.sample.role, node.hasVote) })
        this.listener.sample?.(node.sample!)
        return
      case 'traces':
        return this.listener.traces?.(node.id, report)
      case 'failpoint-answer': // the system waits for it
        return
      case 'fatal': {
        if (areFatal(node.failpoints)) this.expectedExits.add(node.id)
        node.lives.update({ fatalError: report.message })
        this.listener.event({ atNs: report.atNs, kind: 'last-words', node: node.id, text: report.message })
        return
      }
    }
  }
}
