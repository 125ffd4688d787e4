/** Runs a node as the commands that its description gives. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { NewLines } from '../../lab/janitor/new-lines'
import type { NodeProcess } from '../../cluster/node-process'
import type { Runner } from '../../cluster/runner'
import type { ClusterContext } from '../../cluster/system'
import { hasExited, tell } from '../../lab/processes/processes'
import type { LinkProcess } from '../../cluster/peer-links/link-process'
import { followable } from '../data/server-options'
import type { RouterOrder } from '../links/router'
import { changedVariables, commandsOf } from './commands'
import { hasFolder, prepareFolder, writeNodeFiles } from './folders'
import type { NodeProcesses } from './node-processes'
import type { NodeSettings } from './node-settings'
import { preparationOf } from './preparation'
import { type NodePartProcess, RunningNode } from './running-node'
import type { SeedFile } from './seed-files'

const say = message.systems

export class CommandRunner implements Runner<RunningNode> {
  readonly endsWithinMs = null
  /** since the last start */
  private running: RunningNode | null = null

  /**
   * @param router needs the pids of the node, and closes its public ports while it is down
   * @param seed the files that the node loads at its first start
   */
  constructor(
    private readonly cluster: ClusterContext,
    private readonly node: NodeProcess,
    private readonly settings: NodeSettings,
    private readonly processes: NodeProcesses,
    private readonly router: LinkProcess,
    private readonly seed: readonly SeedFile[],
  ) {}

  get parts(): ReadonlyMap<string, NodePartProcess> {
    return this.running?.parts ?? new Map()
  }

  launch(): RunningNode {
    const { lab, clock } = this.cluster
    const { id, lives } = this.node
    const start = this.settings.nextStart(id)
    const { context } = start
    const before = this.settings.launchOf(id)?.context ?? context
    const isFirst = lives.list.length === 0
    // Programs such as Sentinel keep their state in their config files, so a restart writes only those that have changed.
    if (isFirst || !hasFolder(lab, id)) prepareFolder(lab, context, id)
    const files = writeNodeFiles(context, id, before)
    const commands = commandsOf(context, id)
    if (commands.length === 0) throw new FaultlineError('usage', say.noCommand(id), say.addCommand)
    const running: RunningNode = new RunningNode(
      {
        place: context.places.find((place) => place.id === id)!,
        processes: this.processes,
        output: new NewLines(lab.logFile(id)),
        nowNs: () => clock.nowNs(),
        beforeKill: (ports) => this.router.order<RouterOrder>({ type: 'exited', node: id, ports }),
        preparation: preparationOf(lab, context, id, this.processes, isFirst ? this.seed : []),
        onChange: (part) => this.partChanged(running, part),
      },
      this.cluster.settings.followsCommits ? commands.map((command) => followable(command, context)) : commands,
      context.description.children,
    )
    this.running = running
    const changed = before === context ? [] : [...changedVariables(commandsOf(before, id), commands), ...files]
    this.settings.launched(id, { ...start, pid: running.pid!, changed })
    this.tellRouter({ type: 'started', node: id, pids: running.children.map(({ pid }) => pid!) })
    running.once('exit', () => {
      this.tellRouter({ type: 'exited', node: id })
      if (running.explanation) this.cluster.note('error', running.explanation)
    })
    return running
  }

  /** The node has ended because one of its commands has a mistake. */
  startFailure(): FaultlineError | null {
    const { running } = this
    return running?.explanation && hasExited(running) ? new FaultlineError('missing', running.explanation) : null
  }

  shutDown(running: RunningNode): void {
    running.kill('SIGTERM')
  }

  /** Closes the public ports first. Otherwise they would accept connections until the exit has been noticed. */
  beforeCrash(): Promise<void> {
    return this.router.order<RouterOrder>({ type: 'exited', node: this.node.id })
  }

  hasProcesses(): boolean {
    return this.processes.pidsOf(this.node.id).length > 0
  }

  /** The processes and their folder belong to the lab. */
  async restore(): Promise<void> {}

  /** While one process of a node is down, connections to its ports are refused. */
  private partChanged(running: RunningNode, { name, state, ports, child }: NodePartProcess): void {
    const { node } = this
    running.emit('change')
    if (state !== 'down' && state !== 'starting') return
    const isStarted = state === 'starting'
    node.pid = running.pid ?? node.pid
    this.cluster.note('info', (isStarted ? say.node.processStarted : say.node.processExited)(name, node.id))
    const pids = child ? [child.pid!] : []
    this.tellRouter({ node: node.id, ports, ...(isStarted ? { type: 'started', pids } : { type: 'exited' }) })
    const { client } = this.settings.launchOf(node.id)!.context.description
    if (ports.includes(client.port)) this.cluster.clientPortChanged(node, isStarted)
  }

  private tellRouter(order: RouterOrder): void {
    if (this.router.child) tell(this.router.child, order)
  }
}
