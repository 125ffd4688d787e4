/** Starts, signals and measures the processes of the nodes of a described system, also those that left their parent. */
import { setTimeout as delay } from 'node:timers/promises'
import type { ChildProcess } from 'node:child_process'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { commandMark } from '../../lab/janitor/marks'
import { NODE_ENV, NodeFinder } from '../../lab/janitor/node-finder'
import { platform } from '../../lab/platform'
import { isLoopback } from '../../lab/platform/addresses'
import { NAME_CHARS, type OpenSocket, USER_NAME } from '../../lab/platform/platform'
import type { Lab } from '../../lab/lab'
import { logEnd } from '../../lab/processes/logs'
import type { CommandToRun } from './commands'

const LOOK_EVERY_MS = 20
/** Stopped and killed processes start no others, so this many looks find all. */
const LOOKS_MAX = 20
/** New processes are measured after about this time. */
const MEASURED_WITHIN_MS = 1_000

/** the name in `run` of the process that has it, or has passed it on */
const PROCESS_ENV = 'FAULTLINE_PROCESS'

export class NodeProcesses {
  private readonly finder: NodeFinder
  /** by node: processor time of each process since the node's start, also of those that have ended */
  private readonly cpuMs = new Map<string, Map<number, number>>()
  /** names in `run` by session: each of these processes begins its own */
  private readonly sessions = new Map<number, string>()
  /** names in `run` by mark, which a daemon keeps when it begins a session of its own */
  private readonly marks = new Map<string, string>()
  /** null = the processes have changed since the last look */
  private last: { atMs: number; pids: Map<string, number[]> } | null = null

  /**
   * @param children programs that count as processes of their own, whichever process has started them
   * @param variablesFor returns variables that the lab adds to those of a command
   */
  constructor(
    private readonly lab: Lab,
    private readonly children: readonly string[] = [],
    private readonly variablesFor: (command: CommandToRun) => Record<string, string> = () => ({}),
  ) {
    this.finder = new NodeFinder(lab.token, lab.nodesDir)
  }

  /** Starts the processes of a node in the node's folder. They share its log. */
  start(commands: readonly CommandToRun[]): ChildProcess[] {
    for (const { node } of commands) this.cpuMs.set(node, new Map())
    return commands.map((command) => this.startOne(command))
  }

  /** Starts one more process of a node. @param log the name of its log, if that isn't the node's */
  startOne(command: CommandToRun, log = command.node): ChildProcess {
    const { node, name, program, args, env, dir, isUnprivileged } = command
    const user = isUnprivileged ? platform.unprivilegedUser() : null
    const mark = commandMark(this.lab.token, node, name)
    const child = this.lab.launchProgram(program, args, `${node} ${name}`, log, {
      env: {
        ...(user && { HOME: dir, USER: USER_NAME, LOGNAME: USER_NAME }),
        ...env,
        ...this.variablesFor(command),
        [NODE_ENV]: node,
        [PROCESS_ENV]: name,
      },
      cwd: dir,
      user,
      mark,
    })
    this.finder.add(node, child.pid!)
    this.sessions.set(child.pid!, name)
    this.marks.set(mark, name)
    this.last = null
    return child
  }

  /** Returns the pids of each node's processes. */
  look(): Map<string, number[]> {
    this.last = { atMs: performance.now(), pids: this.finder.look() }
    return this.last.pids
  }

  /** The same, without blocking the engine where a look takes long. */
  async lookSoon(): Promise<Map<string, number[]>> {
    const pids = await this.finder.lookSoon()
    this.last = { atMs: performance.now(), pids }
    return pids
  }

  /** Returns the pids of a node: all, or those of the process with this name and of its descendants. */
  pidsOf(node: string, name?: string): number[] {
    return this.named(name, this.look().get(node) ?? [])
  }

  /** The same, without blocking the engine where a look takes long. */
  async pidsSoon(node: string, name?: string): Promise<number[]> {
    return this.named(name, (await this.lookSoon()).get(node) ?? [])
  }

  /** Explains the exit of a command that could not be executed, or that went into the background; else null. */
  explainExit({ node, name, program }: CommandToRun, exitCode: number | null): Message | null {
    if (platform.wasNotExecuted(program, exitCode, () => logEnd(this.lab.logFile(node))))
      return message.processes.cannotExecute(node, program)
    const programs = exitCode === 0 ? this.pidsOf(node, name).map((pid) => this.finder.stateOf(pid)!.name) : []
    return programs.length === 0 ? null : message.processes.leftDaemon(node, [...new Set(programs)])
  }

  private named(name: string | undefined, pids: number[]): number[] {
    return name === undefined ? pids : pids.filter((pid) => this.processNameOf(pid, pids) === name)
  }

  private processNameOf(pid: number, ofNode: readonly number[]): string | undefined {
    const { name: program = '', parent, session } = this.finder.stateOf(pid) ?? {}
    return (
      this.children.find((name) => name.slice(0, NAME_CHARS) === program.slice(0, NAME_CHARS)) ??
      (ofNode.includes(parent!) ? this.processNameOf(parent!, ofNode) : undefined) ??
      this.sessions.get(session!) ??
      this.marks.get(this.finder.markOf(pid) ?? '') ??
      platform.variableOf(pid, PROCESS_ENV)?.value ??
      undefined
    )
  }

  /** Returns the TCP sockets on which the same processes listen. */
  async listenersOf(node: string, name?: string): Promise<OpenSocket[]> {
    const pids = await this.pidsSoon(node, name)
    return (await platform.socketsOf(pids, 'tcp')).filter(({ remotePort }) => remotePort === 0)
  }

  /** Returns the ports of a node that other computers can reach. */
  async portsOpenToOthers(node: string): Promise<number[]> {
    const open = (await this.listenersOf(node)).filter(({ address }) => !isLoopback(address))
    return [...new Set(open.map(({ port }) => port))]
  }

  /** Signals the same processes, also those that start in the meantime. @returns their pids */
  signal(node: string, signal: NodeJS.Signals, name?: string): number[] {
    const done = new Set(this.named(name, this.finder.knownPids(node)))
    for (const pid of done) signalPid(pid, signal)
    for (let looks = 0; looks < LOOKS_MAX; looks++) {
      const left = this.pidsOf(node, name).filter((pid) => !done.has(pid))
      if (left.length === 0) break
      for (const pid of left) signalPid(pid, signal)
      for (const pid of left) done.add(pid)
    }
    return [...done]
  }

  /** Returns the processor time of a node since its start, and its memory now. */
  usageOf(node: string): { cpuMs: number; rssBytes: number } {
    const cpuMs = this.cpuMs.get(node)!
    let rssBytes = 0
    for (const [pid, usage] of platform.usageOf(this.recentPids().get(node) ?? [])) {
      cpuMs.set(pid, usage.cpuMs)
      rssBytes += usage.rssBytes
    }
    return { cpuMs: [...cpuMs.values()].reduce((sum, ms) => sum + ms, 0), rssBytes }
  }

  /** Returns the pids of the last look, and renews an old one in the background. */
  private recentPids(): Map<string, number[]> {
    if (this.last === null) return this.look()
    if (performance.now() - this.last.atMs >= MEASURED_WITHIN_MS) {
      this.last.atMs = Infinity
      this.lookSoon().catch(() => (this.last = null)) // the next caller looks itself, and gets the error
    }
    return this.last.pids
  }

  /** Kills all processes of all nodes, and looks again until none is left. @returns the pids that are still there */
  async killAll(withinMs: number): Promise<number[]> {
    const deadline = Date.now() + withinMs
    for (let isQuiet = false; ;) {
      const left = [...this.look().values()].flat()
      if (left.length === 0 && isQuiet) return []
      if (Date.now() > deadline) return left
      isQuiet = left.length === 0 // a process that was just forked may only be found the second time
      for (const pid of left) signalPid(pid, 'SIGKILL')
      await delay(LOOK_EVERY_MS)
    }
  }
}

function signalPid(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
  }
}
