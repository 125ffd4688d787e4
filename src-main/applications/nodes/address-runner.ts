/**
 * Runs a service that the lab didn't start (`at`). It gets no signal: only the commands of the description
 * stop and start it, and its address tells whether they have worked.
 */
import type { ChildProcess } from 'node:child_process'
import { EventEmitter } from 'node:events'
import { closeSync, openSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError, errorText } from '@shared/failure'
import { isAbout, message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { addressText } from '@shared/descriptions/sections/addresses'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { runUserCommand, STOPPED_WITHIN_MS, STOPS_ENV, type UserCommand } from '../../lab/janitor/user-command'
import type { NodeProcess } from '../../cluster/node-process'
import type { Runner } from '../../cluster/runner'
import type { ClusterContext } from '../../cluster/system'
import { logTail } from '../../lab/processes/logs'
import { isAcceptingAt, untilAccepting } from '../../lab/processes/ports'
import { hasExited, type Running } from '../../lab/processes/processes'
import { commandFrom } from './commands'

const say = message.services.run
const LOOK_EVERY_MS = 20
/** A service that already runs may need a moment to notice that its links are open. */
const FOUND_WITHIN_MS = 2_000

export class AddressRunner implements Runner<OutsideNode> {
  readonly endsWithinMs = STOPPED_WITHIN_MS
  readonly atEnd = 'leave'
  readonly parts = new Map<string, never>()
  /** since the last start */
  private running: OutsideNode | null = null

  /** @param waitsFor returns what the service has not done yet while it starts */
  constructor(
    private readonly cluster: ClusterContext,
    private readonly node: NodeProcess,
    private readonly context: PlaceholderContext,
    private readonly waitsFor: () => Text | null,
  ) {}

  /** Runs the user's `start` command if a fault has stopped the service. */
  launch(): OutsideNode {
    this.running = new OutsideNode(this.cluster, this.context, this.node.id, this.running?.restore() ?? null)
    return this.running
  }

  /** Nobody will start a service that should already run, so there is no point in waiting for it to listen. */
  startFailure(): FaultlineError | null {
    const { id, state, lives } = this.node
    const isLate = this.cluster.clock.nowNs() - (lives.list[0]?.startedNs ?? Infinity) > FOUND_WITHIN_MS * 1e6
    if (state !== 'starting' || !isLate || !isAbout(this.waitsFor() ?? '', 'services.run.nothingAt')) return null
    return new FaultlineError('missing', say.notRunning(id, addressText(this.context.service!.at!)), say.startIt(id))
  }

  shutDown(running: OutsideNode): void {
    running.kill('SIGTERM')
  }

  async beforeCrash(): Promise<void> {}

  hasProcesses(): boolean {
    return false
  }

  async restore(): Promise<void> {
    await this.running?.restore()
  }
}

/** The service from one start to its end. */
class OutsideNode extends EventEmitter implements Running {
  readonly pid = undefined
  exitCode: number | null = null
  readonly signalCode = null
  /** resolves when `stop` has ended; null = it was never run */
  private stopping: Promise<void> | null = null
  private isRestored = false

  constructor(
    private readonly cluster: ClusterContext,
    private readonly context: PlaceholderContext,
    private readonly id: string,
    /** resolves when `start` has begun; null = the service ran already */
    private readonly starting: Promise<void> | null,
  ) {
    super()
  }

  get isEnding(): boolean {
    return this.exitCode !== null || this.isRestored
  }

  /** Runs `stop`. @throws FaultlineError `usage` for a signal that no command can replace */
  kill(signal: NodeJS.Signals | number = 'SIGTERM'): boolean {
    if (signal === 'SIGCONT') return true
    if (signal === 'SIGSTOP' || !this.context.service!.commands) throw new FaultlineError('usage', say.notOurs(this.id))
    if (this.stopping) return true
    this.stopping = this.stop().catch((error: unknown) => this.cluster.broken(errorText(error)))
    return true
  }

  /** Runs `start` if the service was stopped. Resolves when the command has begun. */
  async restore(): Promise<void> {
    if (this.isRestored) return
    this.isRestored = true
    await this.starting
    if (!this.stopping) return
    await this.stopping
    const child = this.run(this.command('start'))
    this.cluster.lab.serviceStarted(this.id)
    if (child.pid === undefined) this.cluster.broken(this.failure('start', child))
    child.once(
      'exit',
      (code) => code !== 0 && code !== null && this.cluster.note('error', this.failure('start', child)),
    )
  }

  /** The service has exited as soon as its address refuses connections, although the command may take longer. */
  private async stop(): Promise<void> {
    const { at } = this.context.places[0]!
    // A service that is still starting would miss the command, and come up during the fault.
    await this.starting
    if (this.starting) await untilAccepting(at!.port, AbortSignal.timeout(STOPPED_WITHIN_MS / 2), at!.host)
    this.cluster.lab.serviceStopped(this.id, this.command('start'))
    const command = this.command('stop')
    const child = this.run({ ...command, env: { ...command.env, [STOPS_ENV]: this.cluster.lab.token } })
    const deadlineMs = performance.now() + STOPPED_WITHIN_MS
    const hasFailed = (): boolean => child.pid === undefined || (hasExited(child) && child.exitCode !== 0)
    for (; performance.now() < deadlineMs; await delay(LOOK_EVERY_MS)) {
      const isOver = hasFailed()
      if (this.exitCode === null && !(await isAcceptingAt(at!))) this.emit('exit', (this.exitCode = 0), null)
      if (isOver || (this.exitCode !== null && hasExited(child))) break
    }
    if (child.pid !== undefined && !hasExited(child)) child.kill('SIGKILL')
    if (this.exitCode !== null) return
    this.cluster.broken(hasFailed() ? this.failure('stop', child) : say.stillListens(this.id, addressText(at!)))
  }

  /** Secrets are filled in only when the command runs. */
  private command(key: 'stop' | 'start'): UserCommand {
    const context = { ...this.context, secrets: undefined }
    const { program, args, env, dir } = commandFrom(key, context.service!.commands![key], context, this.id)!
    return { program, args, env, dir }
  }

  private run(command: UserCommand): ChildProcess {
    const log = openSync(this.cluster.lab.logFile(this.id), 'a')
    try {
      return runUserCommand(command, log)
    } finally {
      closeSync(log)
    }
  }

  private failure(key: 'stop' | 'start', { exitCode, signalCode }: ChildProcess): Message {
    const how = signalCode ?? message.processes.exitCode(exitCode)
    return say.commandFailed(key, this.id, how, logTail(this.cluster.lab.logFile(this.id)))
  }
}
