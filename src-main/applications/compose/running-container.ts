/**
 * A container from one start to its exit. It takes signals as a process does, but they act only later: one command
 * after the other goes to the engine, whose state confirms each. Times are those of the effect, on the run's clock.
 */
import { EventEmitter } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import { errorText, FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { EngineError } from '../../lab/containers/engine'
import { NewLines } from '../../lab/janitor/new-lines'
import { withoutSecrets } from '../../lab/processes/logs'
import type { Usage, WatchedNode } from '../nodes/roles'
import type { Container, Inspection } from './container'
import { type ContainerEvent, isRefusal } from './engine-watch'
import type { HealthCheck } from './health-check'
import { type HookTime, runHooks } from './hooks'
import type { ContainerSpec } from './lab-project'

const say = message.containerNodes

/** 128 + the number of SIGKILL */
const KILLED = 137
/** what `docker run` exits with if the engine can't start a container */
const NOT_STARTED = 125
/** The last lines arrive before the exit is reported, or just after it. */
const OUTPUT_WITHIN_MS = 1_000
/** A hook ends with its container, whose exit the engine reports later. */
const EXIT_AFTER_HOOK_MS = 1_000
const SHORT_ID_CHARS = 12

type Exit = NonNullable<WatchedNode['exit']>

export interface ContainerSetting {
  node: string
  container: Container
  health: HealthCheck
  logFile: string
  spec: ContainerSpec
  nowNs(): number
  /** Whether the first start of the whole system is over. */
  isSystemUp(): boolean
  /** Whether the lab has begun to end. */
  isClosing(this: void): boolean
  /** It is about to start, and may be replaced until this resolves. */
  beforeStart(): Promise<void>
  /** It runs now. The next command waits for this. */
  onStarted(): Promise<void>
  /** It could not be started, or a hook has failed. */
  onFailure(why: Text): void
  /** It is dead. The engine reports that a few hundred milliseconds before it has cleaned up and `exit` follows. */
  onDead(): void
}

export class RunningContainer extends EventEmitter implements WatchedNode {
  readonly pid = undefined
  container: string
  readonly output: NewLines
  exitCode: number | null = null
  signalCode: NodeJS.Signals | null = null
  exit: Exit | null = null
  startedNs = -Infinity
  /** set if the engine has refused to start it, or `post_start` has failed */
  explanation: Text | null = null
  isPaused = false
  /** as the engine has last reported it */
  cpuMs = 0
  /** the commands so far; it never rejects */
  private commands: Promise<void>
  /** resolves when `exit` was emitted, or when the engine has failed */
  private ended: Promise<void> = Promise.resolve()
  private hooks: Promise<void> = Promise.resolve()
  private effectNs = -Infinity
  /** the last command that the engine has not carried out */
  private refusal: { atNs: number; why: Text } | null = null
  /** when `pre_stop` began, or the stop signal was sent */
  private stoppedNs = Infinity
  /** when SIGKILL was sent */
  private killedNs: number | null = null
  /** when its health check was first run */
  private checkedNs: number | null = null
  private isDead = false
  /** as it was just after the start */
  private started: Inspection | null = null
  /** the engine's time of the last event of each kind */
  private readonly eventsMs = new Map<string, number>()
  private usage: Usage | null = null

  /** @param before the same container since its previous start */
  constructor(
    private readonly setting: ContainerSetting,
    before: RunningContainer | null,
  ) {
    super()
    const { container, logFile } = setting
    this.container = container.id.slice(0, SHORT_ID_CHARS)
    this.output = new NewLines(logFile)
    this.commands = before?.commands ?? Promise.resolve()
    // A restart under load must not wait for other containers.
    this.enqueue('start', setting.isSystemUp() ? () => this.start() : () => this.startInTurn())
  }

  get isEnding(): boolean {
    return this.isDead || this.setting.container.watch.signal.aborted
  }

  /** Whether an exit is still to be expected of it. */
  get canExit(): boolean {
    return !this.setting.container.watch.signal.aborted && !(this.isDead && this.started === null)
  }

  kill(signal: NodeJS.Signals | number = 'SIGTERM'): boolean {
    if (this.isEnding) return false
    if (signal === 'SIGSTOP') this.enqueue('pause', () => this.setPaused(true))
    else if (signal === 'SIGCONT') this.enqueue('unpause', () => this.setPaused(false))
    else this.enqueue('kill', () => this.signal(signal === 'SIGTERM' ? this.setting.spec.stopSignal : String(signal)))
    return true
  }

  /** Runs `pre_stop`. A hook may stop the container itself. */
  async runStopHooks(): Promise<void> {
    await this.commands
    if (this.isEnding) return
    this.stoppedNs = Math.min(this.stoppedNs, this.setting.nowNs())
    const failure = await this.failureOfHooks('pre_stop')
    if (failure !== null) this.setting.onFailure(failure)
  }

  /**
   * Resolves when the commands so far have acted, with the time of the last effect.
   * @throws FaultlineError `instrument` if the engine has not carried out a command since that time
   */
  async lastEffect(sinceNs: number): Promise<number> {
    await this.commands
    if (this.refusal && this.refusal.atNs >= sinceNs)
      throw new FaultlineError('instrument', message.grammar.verbatim(this.refusal.why))
    if ((this.killedNs !== null && !this.refusal) || this.isDead) await this.ended
    return this.effectNs
  }

  /** Resolves when it has exited, or the engine has failed. */
  async untilEnded(): Promise<void> {
    await this.commands
    await this.ended
  }

  async unmetCheck(): Promise<Message | null> {
    await this.hooks
    if (this.started === null || this.isEnding) return null
    const { health, nowNs } = this.setting
    this.checkedNs ??= nowNs()
    const [runningMs, failingMs] = [(nowNs() - this.startedNs) / 1e6, (nowNs() - this.checkedNs) / 1e6]
    return health.failure(this.started.Config, { runningMs, failingMs })
  }

  takeUsage(): Usage | null {
    const { usage } = this
    this.usage = null
    return usage
  }

  private enqueue(action: string, command: () => Promise<void>): void {
    this.commands = this.commands
      .then(() => (this.isEnding ? undefined : command()))
      .catch((error: unknown) => this.failed(action, error))
  }

  private failed(action: string, error: unknown): void {
    const { container, node, nowNs } = this.setting
    const { watch } = container
    const why = watch.failed(error, (reason) => say.engine.refused(watch.engine.name, action, node, reason))
    if (why !== null) this.refusal = { atNs: nowNs(), why }
  }

  /** If the lab ends before its turn, it counts as killed, so that nobody waits for its exit. */
  private startInTurn(): Promise<void> {
    const { container, isClosing, nowNs } = this.setting
    return container.watch.engine.inTurn(async () => {
      if (this.isEnding) return
      if (!isClosing()) return this.start()
      const atNs = (this.killedNs = nowNs())
      this.begin(atNs)
      this.end(KILLED, { atNs, wasSignalled: true, isOutOfMemory: false })
    })
  }

  private async start(): Promise<void> {
    const { container, logFile, node, nowNs } = this.setting
    await this.setting.beforeStart()
    this.container = container.id.slice(0, SHORT_ID_CHARS)
    container.watch.listen(container.id, (event) => this.notice(event))
    const { copied, end } = await container.copyOutput(logFile, (await container.inspect()).Config.Tty)
    const sentNs = nowNs()
    try {
      await container.command('start')
    } catch (error) {
      end()
      this.isDead = true
      // Later in the run, an exit would count against the system, though it is the engine that has failed.
      if (!isRefusal(error) || this.setting.isSystemUp()) throw error
      this.explanation = say.notStarted(node, withoutSecrets(error.reason))
      this.begin(nowNs())
      return this.end(NOT_STARTED, { atNs: nowNs(), wasSignalled: false, isOutOfMemory: false })
    }
    this.started = await container.inspect()
    this.begin(container.watch.toRunNs(this.started.State.StartedAt, sentNs))
    this.ended = this.follow(copied)
      .catch((error: unknown) => this.failed('wait', error))
      .finally(end)
    if (!this.started.State.Running) return
    this.hooks = this.runStartHooks()
    await this.setting.onStarted()
  }

  /** Hooks are not among the commands, since a kill must not wait for them. */
  private async runStartHooks(): Promise<void> {
    const failure = await this.failureOfHooks('post_start')
    if (failure === null || this.stoppedNs < Infinity) return
    this.explanation = failure
    this.kill('SIGKILL')
    await this.untilEnded() // or it would count as ready meanwhile
  }

  /** Resolves with why a hook has failed; null = none has, or it was cut short by the end of the container. */
  private async failureOfHooks(when: HookTime): Promise<Text | null> {
    const { container, node, spec } = this.setting
    const failure = await runHooks(container, node, when, spec.hooks[when]).then(() => null, errorText)
    if (failure !== null) await Promise.race([this.ended, delay(EXIT_AFTER_HOOK_MS)])
    return this.isEnding || this.killedNs !== null ? null : failure
  }

  private begin(atNs: number): void {
    this.startedNs = this.effectNs = atNs
    this.emit('start', atNs)
  }

  /** Waits for the exit. @param copied resolves after its last line of output */
  private async follow(copied: Promise<void>): Promise<void> {
    const { container } = this.setting
    const measuring = new AbortController()
    this.measure(measuring.signal).catch(() => undefined) // the run goes on without these figures
    await container.untilExited().finally(() => measuring.abort())
    this.noticeDeath()
    const { State } = await container.inspect()
    await Promise.race([copied, delay(OUTPUT_WITHIN_MS, null, { ref: false })])
    const killedNs = State.ExitCode === KILLED ? this.killedNs : null
    const atNs = container.watch.toRunNs(State.FinishedAt, killedNs ?? this.startedNs)
    // The flag stays set if the kernel has killed only a child, and the container went on.
    const isOutOfMemory = State.OOMKilled && State.ExitCode === KILLED && killedNs === null
    // A signal may have been sent to a container whose own exit was not reported yet.
    const wasSignalled = killedNs !== null || atNs >= this.stoppedNs
    this.end(State.ExitCode, { atNs, wasSignalled, isOutOfMemory })
  }

  private end(code: number, exit: Exit): void {
    this.isDead = true
    this.isPaused = false
    this.exit = exit
    this.effectNs = exit.atNs
    if (code === KILLED && (this.killedNs !== null || exit.isOutOfMemory)) this.signalCode = 'SIGKILL'
    else this.exitCode = code
    this.emit('exit', this.exitCode, this.signalCode)
    if (this.explanation) this.setting.onFailure(this.explanation)
  }

  private async measure(signal: AbortSignal): Promise<void> {
    for await (const usage of this.setting.container.usage(signal)) [this.usage, this.cpuMs] = [usage, usage.cpuMs]
  }

  private async signal(signal: string): Promise<void> {
    const { container, nowNs } = this.setting
    if (signal === 'SIGKILL') this.killedNs ??= nowNs()
    else this.stoppedNs = Math.min(this.stoppedNs, nowNs())
    // Docker kills a paused container as it is. Podman may refuse that, or leave it frozen.
    if (container.watch.engine.name === 'Podman') await this.setPaused(false)
    await container.command('kill', { signal }).catch((error: unknown) => this.excuse(error))
  }

  private async setPaused(isPaused: boolean): Promise<void> {
    if (this.isPaused === isPaused) return
    const { container, nowNs } = this.setting
    const action = isPaused ? 'pause' : 'unpause'
    const sentNs = nowNs()
    this.eventsMs.delete(action)
    await container.command(action).catch((error: unknown) => this.excuse(error))
    const returnedNs = nowNs()
    const { State } = await container.inspect()
    if (!isAlive(State)) return
    if (State.Paused !== isPaused) throw new EngineError(say.engine.notInState(State.Status), 200, State.Status)
    this.isPaused = isPaused
    const eventMs = this.eventsMs.get(action)
    this.effectNs = Math.min(returnedNs, eventMs === undefined ? Infinity : container.watch.toRunNs(eventMs, sentNs))
  }

  /** A command may be refused because the container has just exited. @throws the error otherwise */
  private async excuse(error: unknown): Promise<void> {
    if (!isRefusal(error) || (!this.isDead && isAlive((await this.setting.container.inspect()).State))) throw error
  }

  private notice({ action, signal, engineMs }: ContainerEvent): void {
    if (engineMs < (this.started?.State.StartedAt ?? Infinity)) return // of its previous start
    this.eventsMs.set(action, engineMs)
    if (action === 'die' || (action === 'kill' && signal === '9')) this.noticeDeath()
  }

  private noticeDeath(): void {
    if (this.isDead) return
    this.isDead = true
    this.setting.onDead()
  }
}

/** For Podman, a paused container is not running. */
const isAlive = ({ Running, Paused }: Inspection['State']): boolean => Running || Paused
