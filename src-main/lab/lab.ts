/**
 * The lab folder of a running engine. The engine holds its lock. A ledger in it lists all processes and faults, and the
 * janitor process ends and undoes them if the engine dies.
 */
import type { ChildProcess } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdirSync, realpathSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Call } from '@shared/plan/schedule'
import { Secrets } from '@shared/descriptions/texts/secrets'
import type { Engine } from './containers/engine'
import { removeLabelled } from './containers/labels'
import { identify } from './janitor/identity'
import { type Ledger, type LedgerRecord, openLedger } from './janitor/ledger'
import { acquireLock, type Lock } from './janitor/lock'
import { logsIn, readLogFrom } from './janitor/log-limit'
import { setTimedLinesAside } from './janitor/log-times'
import { JANITOR_CONFIG_ENV, type JanitorConfig } from './janitor/protocol'
import { removeSharedMemory } from './janitor/shared-memory'
import { containersStay, type Failed, removeLab, sweep } from './janitor/sweep'
import { keepOpenFolders, removeOpenFolder } from './janitor/unprivileged'
import type { UserCommand } from './janitor/user-command'
import { hideForNow, withoutSecrets } from './processes/logs'
import type { DataFolder, EntryFile } from './processes/paths'
import { ended, launchEntry, type LaunchOptions, launchProgram, tell } from './processes/processes'

export interface LabOptions {
  /** folder for the nodes' data that is kept; default: a temporary one in the lab folder */
  keepDir?: string
  /** the processes whose log lines get times */
  timedLogs?: readonly string[]
  onJanitorRestart?: () => void
}

/** Where the output of the processes goes before the lab's folder is removed. */
export interface LogKeeper {
  /** gets the start and the end of each log that has content */
  dir: string
  /** reads a log whose lines have times */
  readTimed(name: string, file: string): void
}

const JANITOR_WITHIN_MS = 2_000

export class Lab {
  readonly id: string
  readonly dir: string
  readonly nodesDir: string
  /** `nodesDir` with its symbolic links resolved, from before any program could replace it by one */
  readonly realNodesDir: string
  /** bearer token of the control channels; also identifies the engine's processes */
  readonly token = randomBytes(24).toString('base64url')
  /** the credentials that requests have sent to the lab's services */
  readonly credentials = new Secrets()
  /** what `close` could not remove */
  readonly leftOver: Failed[] = []
  private readonly stopHiding = hideForNow(this.credentials)
  private readonly lock: Lock
  private readonly ledger: Ledger
  private janitor: ChildProcess | null = null
  /** names of the services that wait for their `start` command */
  private readonly stopped = new Set<string>()
  /** the container engines in which it has created things, by their endpoints */
  private readonly engines = new Map<string, Engine>()
  private keeper: LogKeeper | null = null
  /** by file: how much of it earlier keepers have got */
  private readonly handedBytes = new Map<string, number>()
  private closing = false
  private closed = false

  constructor(
    data: DataFolder,
    private readonly options: LabOptions = {},
  ) {
    this.id = `lab-${process.pid}-${randomBytes(4).toString('hex')}`
    this.dir = join(data.labs, this.id)
    mkdirSync(join(this.dir, 'logs'), { recursive: true, mode: 0o700 })
    const lock = acquireLock(this.dir)
    if (!lock) throw new FaultlineError('busy', message.archive.labLocked(this.dir))
    this.lock = lock
    this.ledger = openLedger(this.dir)
    this.ledger.append({ type: 'lab', token: this.token })
    this.nodesDir = options.keepDir ?? join(this.dir, 'nodes')
    mkdirSync(this.nodesDir, { recursive: true, mode: 0o700 })
    this.realNodesDir = realpathSync(this.nodesDir)
    this.startJanitor()
  }

  /** Keeps a credential out of all output of programs that is shown or stored. */
  readonly hide = (value: string, placeholder: string): void => this.credentials.hide(value, placeholder)

  logFile(name: string): string {
    return join(this.dir, 'logs', `${name}.log`)
  }

  /** Names who gets the output at the next `handOverLogs`, or when the lab closes. */
  keepLogs(keeper: LogKeeper): void {
    this.keeper = keeper
  }

  /** Gives the keeper what the processes have written since the keeper before it got its part. */
  handOverLogs(): void {
    const { keeper } = this
    this.keeper = null
    if (!keeper) return
    try {
      for (const name of logsIn(join(this.dir, 'logs'))) this.copyLog(name, keeper.dir)
    } catch {
      // The report is written next to them, and says what is wrong with the disk or the folder.
    }
    try {
      for (const name of this.options.timedLogs ?? []) keeper.readTimed(name, setTimedLinesAside(this.logFile(name)))
    } catch {
      // A log that can't be read must not stop the cleanup. The result then has fewer lines, or says that it has none.
    }
  }

  /** Whether the nodes' data outlasts the lab. */
  get keepsData(): boolean {
    return this.options.keepDir !== undefined
  }

  get janitorPid(): number | null {
    return this.janitor?.pid ?? null
  }

  /** Starts one of Faultline's own processes. @param config is passed as JSON, by the name of its variable */
  launch(
    entry: EntryFile,
    name: string,
    config: Record<string, object>,
    v8Flags: readonly string[] = [],
  ): ChildProcess {
    const env = Object.fromEntries(Object.entries(config).map(([variable, value]) => [variable, JSON.stringify(value)]))
    return this.recorded(
      name,
      launchEntry(entry, { name, token: this.token, logFile: this.logFile(name), env, v8Flags }),
    )
  }

  /** Starts another program. @param log name of its log */
  launchProgram(
    path: string,
    args: string[],
    name: string,
    log: string,
    options: Pick<LaunchOptions, 'env' | 'cwd' | 'user' | 'mark'>,
  ): ChildProcess {
    return this.recorded(
      name,
      launchProgram(path, args, { name, token: this.token, logFile: this.logFile(log), ...options }),
    )
  }

  private recorded(name: string, child: ChildProcess): ChildProcess {
    const pid = child.pid!
    this.processStarted(name, pid)
    child.once('exit', () => this.processEnded(pid))
    return child
  }

  processStarted(name: string, pid: number): void {
    const identity = identify(pid, this.token)
    if (identity) this.ledger.append({ type: 'process-started', name, identity })
  }

  processEnded(pid: number): void {
    if (!this.closed) this.appendEnd({ type: 'process-ended', pid })
  }

  /**
   * Must be called before the fault is applied. The record is durable, so that a crash leaves nothing that can't be
   * undone.
   */
  faultRecorded(id: string, fault: string, undo: Call[], untilWallMs: number): void {
    this.ledger.append({ type: 'lease', id, fault, undo, until: untilWallMs })
  }

  /** Must be called before a service is stopped that the lab didn't start. The janitor starts it if the engine dies. */
  serviceStopped(name: string, start: UserCommand): void {
    this.ledger.append({ type: 'service-stopped', name, start })
    this.stopped.add(name)
  }

  serviceStarted(name: string): void {
    this.stopped.delete(name)
    if (!this.closed) this.appendEnd({ type: 'service-started', name })
  }

  /** Must be called before anything is created in a container engine. What has the lab's label is removed at its end. */
  usesEngine(engine: Engine): void {
    if (this.engines.has(engine.endpoint)) return
    this.ledger.append({ type: 'container-engine', lab: this.id, address: engine.address })
    this.engines.set(engine.endpoint, engine)
  }

  faultUndone(id: string): void {
    this.appendEnd({ type: 'lease-undone', id })
  }

  /**
   * Records an end. A full disk is ignored, because it must not stop the cleanup: undoing something a second time does
   * no harm.
   */
  private appendEnd(record: LedgerRecord): void {
    try {
      this.ledger.append(record)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error
    }
  }

  /**
   * Removes the lab's containers, ends the janitor and removes the folder. A second call does nothing.
   *
   * @param areProcessesGone otherwise they are killed first. The folder stays if one of them survives, so that the next
   *   start tries again.
   * @returns whether the janitor has ended
   */
  async close(areProcessesGone = true): Promise<boolean> {
    if (this.closing) return true
    this.closing = true
    const inEngines = await this.removeContainers() // while the janitor still watches
    if (this.janitor) tell(this.janitor, { type: 'done' })
    const janitorGone = !this.janitor || (await ended(this.janitor, JANITOR_WITHIN_MS))
    this.closed = true
    this.ledger.close()
    this.handOverLogs()
    this.stopHiding()
    if (areProcessesGone && inEngines.length === 0 && this.stopped.size === 0) {
      removeSharedMemory(this.nodesDir)
      if (this.options.keepDir !== undefined) keepOpenFolders(this.token, this.options.keepDir)
      removeOpenFolder(this.token)
      removeLab(this.dir, this.lock)
    } else {
      this.lock.release()
      this.leftOver.push(...(await sweep(this.dir, inEngines)).failed)
    }
    return janitorGone
  }

  /** @returns the engines in which some may be left; the folder then stays for the next cleanup */
  private async removeContainers(): Promise<Failed[]> {
    const failed: Failed[] = []
    for (const [endpoint, engine] of this.engines)
      await removeLabelled(engine, this.id).catch((error: unknown) => failed.push(containersStay(endpoint, error)))
    return failed
  }

  private copyLog(name: string, to: string): void {
    const { text: log, toByte } = readLogFrom(join(this.dir, 'logs', name), this.handedBytes.get(name) ?? 0)
    this.handedBytes.set(name, toByte)
    if (log.length === 0) return
    mkdirSync(to, { recursive: true })
    const text = log.toString()
    const scrubbed = withoutSecrets(text)
    writeFileSync(join(to, name), scrubbed === text ? log : scrubbed)
  }

  private startJanitor(): void {
    const config: JanitorConfig = {
      labDir: this.dir,
      timedLogs: this.options.timedLogs?.map((name) => this.logFile(name)),
    }
    const janitor = this.launch('janitor', 'janitor', { [JANITOR_CONFIG_ENV]: config })
    this.janitor = janitor
    janitor.on('exit', () => {
      if (this.closing) return
      this.startJanitor()
      this.options.onJanitorRestart?.()
    })
  }
}
