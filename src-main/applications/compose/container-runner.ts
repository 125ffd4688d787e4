/** Runs a node or a step as a container of the lab's project. */
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Runner } from '../../cluster/runner'
import { exited } from '../../lab/processes/processes'
import { stepFailure } from '../nodes/one-time-steps'
import { RestartPolicy } from './restart-policy'
import { type ContainerSetting, RunningContainer } from './running-container'

const say = message.containerNodes

/** The kill may have to wait for a start, and the engine takes down the container's network before it reports the exit. */
const KILLED_WITHIN_MS = 30_000

export class ContainerRunner implements Runner<RunningContainer> {
  readonly endsWithinMs = null
  readonly parts = new Map<string, never>()
  /** `Containers.close` kills all at once: their data is removed anyway, and many would ignore the stop signal */
  readonly atEnd = 'leave'
  readonly stopSignal: string
  readonly graceMs: number
  readonly startRemedy: Message | null
  private readonly policy: RestartPolicy
  /** since the last start */
  private running: RunningContainer | null = null
  private isEnded = false

  constructor(private readonly setting: ContainerSetting) {
    this.policy = new RestartPolicy(setting.spec.restart)
    this.stopSignal = setting.spec.stopSignal
    this.graceMs = setting.spec.stopGraceMs
    this.startRemedy = setting.spec.startRemedy
  }

  /** An engine that has failed reports no exit. */
  get killedWithinMs(): number {
    return this.running?.canExit === false ? 0 : KILLED_WITHIN_MS
  }

  private get signal(): AbortSignal {
    return this.setting.container.watch.signal
  }

  launch(): RunningContainer {
    this.policy.started()
    this.running = new RunningContainer(this.setting, this.running)
    return this.running
  }

  startFailure(): FaultlineError | null {
    const explanation = this.running?.explanation ?? this.setting.container.watch.failure
    return explanation ? new FaultlineError('missing', message.grammar.verbatim(explanation)) : null
  }

  beforeShutDown(running: RunningContainer): Promise<void> {
    return running.runStopHooks()
  }

  shutDown(running: RunningContainer): void {
    running.kill('SIGTERM')
  }

  /** Its ports stay open until it is dead. Otherwise callers would notice the crash before its time. */
  async beforeCrash(): Promise<void> {}

  hasProcesses(): boolean {
    return false
  }

  async restore(): Promise<void> {}

  isSuspended(): boolean {
    return !this.signal.aborted && (this.running?.isPaused ?? false)
  }

  async lastEffect(sinceNs: number): Promise<number> {
    return (await this.running?.lastEffect(sinceNs)) ?? -Infinity
  }

  /** No policy applies to a container that could not be started. */
  restartsAfterMs(): number | null {
    const { explanation, exitCode, exit, startedNs } = this.running!
    return explanation ? null : this.policy.afterExit(exitCode !== 0, (exit!.atNs - startedNs) / 1e6)
  }

  /**
   * Runs the container as a step. Its policy may repeat it after a failure, as for a migration that came too early.
   * @throws FaultlineError if it fails, or doesn't end in time
   */
  async runOnce(withinMs: number): Promise<void> {
    const { node, logFile } = this.setting
    const deadlineMs = performance.now() + withinMs
    const restMs = (): number => Math.max(0, Math.round(deadlineMs - performance.now()))
    while (!this.isEnded) {
      const running = this.launch()
      const isInTime = await exited(running, restMs())
      if (running.exitCode === 0) return
      const pauseMs = isInTime ? this.restartsAfterMs() : null
      if (pauseMs === null || pauseMs >= restMs())
        throw this.startFailure() ?? stepFailure(node, running, logFile, withinMs, say.allowStepMore(node))
      await delay(pauseMs, null, { ref: false })
    }
  }

  /** Kills the container. Resolves when its last output is in its log, or when that takes too long. */
  async end(): Promise<void> {
    this.isEnded = true
    this.running?.kill('SIGKILL')
    await Promise.race([this.running?.untilEnded(), delay(KILLED_WITHIN_MS, null, { ref: false })])
  }
}
