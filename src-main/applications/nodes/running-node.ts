/**
 * A node of a described system from one start to its exit. For the cluster, its processes count as one: if any of them
 * ends, all do. The exception is a process that a fault names, which stops and starts while the others run.
 */
import type { ChildProcess } from 'node:child_process'
import { EventEmitter } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Kill } from '@shared/run/figures/interventions'
import type { NodeLocation } from '@shared/descriptions/texts/placeholders'
import type { NewLines } from '../../lab/janitor/new-lines'
import { platform } from '../../lab/platform'
import { type GracePeriod, SUSPENDED } from '../../cluster/grace'
import { Lives, type ProcessState } from '../../cluster/node-process'
import type { NodePart } from '../../cluster/runner'
import { isAccepting } from '../../lab/processes/ports'
import { hasExited, type Running } from '../../lab/processes/processes'
import type { CommandToRun } from './commands'
import type { NodeProcesses } from './node-processes'
import type { PreparationStep } from './preparation'

const EXIT_EVERY_MS = 5
const START_EVERY_MS = 50
const KILLED_WITHIN_MS = 2_000

export interface NodeSetting {
  place: NodeLocation
  processes: NodeProcesses
  /** the node's log, without what earlier starts have printed */
  output: NewLines
  nowNs(): number
  /** follows when the node has passed `ready` */
  preparation: readonly PreparationStep[]
  /** closes the public ports with these names, which would otherwise accept connections until the exit is noticed */
  beforeKill(ports: string[]): Promise<void>
  /** a fault has changed the state of a process, or the process is back */
  onChange(part: NodePartProcess): void
}

export class RunningNode extends EventEmitter implements Running {
  exitCode: number | null = null
  signalCode: NodeJS.Signals | null = null
  readonly parts: ReadonlyMap<string, NodePartProcess>
  /** set if it has ended because of a mistake in a command */
  explanation: Message | null = null
  /** true once the node was told to stop, so its processes may exit in any order */
  isStopping = false
  /** how the first process has ended */
  private ending: [code: number | null, signal: NodeJS.Signals | null] | null = null

  /** @param children programs that the processes start themselves */
  constructor(
    readonly setting: NodeSetting,
    commands: readonly CommandToRun[],
    children: readonly string[],
  ) {
    super()
    const started = setting.processes.start(commands)
    const parts = [
      ...commands.map((command, index) => new NodePartProcess(this, command.name, command, started[index]!)),
      ...children.map((name) => new NodePartProcess(this, name, null, null)),
    ]
    this.parts = new Map(parts.map((part) => [part.name, part]))
  }

  /** the processes that the engine has started, and that are still there */
  get children(): ChildProcess[] {
    return [...this.parts.values()].flatMap(({ child }) => (child && !hasExited(child) ? [child] : []))
  }

  get output(): NewLines {
    return this.setting.output
  }

  get pid(): number | undefined {
    return this.children[0]?.pid
  }

  get isEnding(): boolean {
    return this.ending !== null
  }

  /** Runs the steps of its preparation. If one fails, the node ends with that explanation. */
  async prepare(onStep: (doing: Message) => void): Promise<void> {
    const isOver = (): boolean => this.isEnding || this.isStopping
    for (const { doing, run } of this.setting.preparation) {
      if (isOver()) return
      onStep(doing)
      const problem = await run()
      if (problem === null || isOver()) continue
      this.explanation = problem
      this.end(1, null)
    }
  }

  /** Signals all processes of the node. */
  kill(signal: NodeJS.Signals | number = 'SIGTERM'): boolean {
    const { processes, place } = this.setting
    if (hasExited(this)) return false
    this.isStopping ||= signal === 'SIGTERM'
    // If faults have killed each process already, no exit will follow.
    if (signal === 'SIGKILL' || (signal === 'SIGTERM' && this.children.length === 0)) this.end(null, signal)
    else processes.signal(place.id, signal as NodeJS.Signals)
    return true
  }

  /** Kills the other processes after one has ended. The node exits with the last of them. */
  end(code: number | null, signal: NodeJS.Signals | null): void {
    if (hasExited(this)) return
    this.ending ??= [code, signal]
    this.setting.processes.signal(this.setting.place.id, 'SIGKILL')
    if (this.children.length > 0) return
    ;[this.exitCode, this.signalCode] = this.ending
    this.emit('exit', ...this.ending)
  }
}

export class NodePartProcess implements NodePart {
  state: ProcessState = 'running'
  readonly lives = new Lives()
  ports: string[] = []
  /** set from a fault's signal until the exit */
  private exiting: Promise<void> | null = null

  /** @param command null = another process of the node starts it */
  constructor(
    private readonly node: RunningNode,
    readonly name: string,
    private readonly command: CommandToRun | null,
    public child: ChildProcess | null,
  ) {
    this.lives.started(node.setting.nowNs())
    if (child) this.watch(child)
  }

  get isEnding(): boolean {
    return this.exiting !== null
  }

  pids(): number[] {
    const { processes, place } = this.node.setting
    return processes.pidsOf(place.id, this.name)
  }

  async signal(signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT' | 'SIGTERM'): Promise<boolean> {
    const { processes, place } = this.node.setting
    if (this.state === 'running') {
      const listened = (await processes.listenersOf(place.id, this.name)).map(({ port }) => port)
      this.ports = Object.keys(place.ports).filter((name) => listened.includes(place.ports[name]!.own))
      if (signal === 'SIGKILL') await this.node.setting.beforeKill(this.ports)
    }
    const pids = hasExited(this.node) ? [] : processes.signal(place.id, signal, this.name)
    if (pids.length === 0) return false
    if (signal === 'SIGSTOP') this.change('paused')
    else if (signal !== 'SIGCONT') this.exiting ??= this.untilExited(pids)
    else if (this.state === 'paused') this.change('running')
    return true
  }

  async stop(grace: GracePeriod): Promise<Kill | null> {
    if (this.state !== 'paused') await this.signal('SIGTERM')
    const kill = this.state === 'paused' ? SUSPENDED : await grace((ms) => this.exitsWithin(ms))
    if (kill) await this.signal('SIGKILL')
    await this.expectExit()
    return kill
  }

  async start(): Promise<void> {
    await this.expectExit()
    if (this.state !== 'down' || this.command === null || this.node.isEnding) return
    this.child = this.node.setting.processes.startOne(this.command)
    this.watch(this.child)
    void this.untilListening()
  }

  private watch(child: ChildProcess): void {
    child.once('exit', (code, signal) => {
      const { node } = this
      if (this.exiting !== null && !node.isEnding) return
      if (!node.isEnding && !node.isStopping) node.explanation = node.setting.processes.explainExit(this.command!, code)
      if (node.isStopping && signal === 'SIGTERM') void this.endWithDescendants()
      else node.end(code, signal)
    })
  }

  /**
   * Ends the node when the programs that this command has started are gone too. A wrapper, such as a shell or `go run`,
   * dies of SIGTERM at once, while they may still drain. The SIGKILL after the grace period ends this wait.
   */
  private async endWithDescendants(): Promise<void> {
    const { node } = this
    const { processes, place } = node.setting
    // The last command also waits for the programs that count as processes of their own.
    const awaited = () => processes.pidsSoon(place.id, node.children.length > 0 ? this.name : undefined)
    while (!node.isEnding && (await awaited()).length > 0) await delay(START_EVERY_MS)
    node.end(null, 'SIGTERM')
  }

  private async untilExited(pids: readonly number[]): Promise<void> {
    const isThere = (): boolean => (this.child !== null && !hasExited(this.child)) || platform.statesOf(pids).size > 0
    do await delay(EXIT_EVERY_MS)
    while (isThere() && !hasExited(this.node))
    this.lives.update({ exitedNs: this.node.setting.nowNs() })
    this.exiting = null
    this.change('down')
    if (this.command === null) void this.untilRestarted()
  }

  /** Waits for the process that is in charge of this one to start it again. */
  private async untilRestarted(): Promise<void> {
    while (!this.node.isEnding && this.pids().length === 0) await delay(START_EVERY_MS)
    if (!this.node.isEnding) await this.untilListening()
  }

  /** A process that has just started counts as running when its ports accept connections again. */
  private async untilListening(): Promise<void> {
    const { place, nowNs } = this.node.setting
    this.lives.started(nowNs())
    this.change('starting')
    const life = this.lives.list.at(-1)
    const isStarting = (): boolean =>
      this.state === 'starting' && life === this.lives.list.at(-1) && !this.node.isEnding
    const accepts = (name: string): Promise<boolean> => isAccepting(place.ports[name]!.own)
    while (isStarting() && (await Promise.all(this.ports.map(accepts))).includes(false)) await delay(START_EVERY_MS)
    if (!isStarting()) return
    this.lives.update({ readyNs: nowNs() })
    this.change('running')
  }

  private async expectExit(): Promise<void> {
    if (await this.exitsWithin(KILLED_WITHIN_MS)) return
    throw new FaultlineError('instrument', message.systems.node.notKilled(this.name, this.node.setting.place.id))
  }

  private async exitsWithin(ms: number): Promise<boolean> {
    await Promise.race([this.exiting, delay(ms, null, { ref: false })])
    return this.exiting === null
  }

  private change(state: ProcessState): void {
    this.state = state
    if (!this.node.isEnding) this.node.setting.onChange(this)
  }
}
