/** Kills the callers that an attempt names, and brings back every node that is down. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { callerOf } from '@shared/call-by-call/settings'
import { linkNames, serviceOf } from '@shared/plan/topology/services'
import type { Cluster } from '../../cluster/cluster'
import { logTail } from '../../lab/processes/logs'

const say = message.attempts.run

const CHECK_EVERY_MS = 10
/** A service may exit at once while its predecessor's locks or ports are being released. */
const STARTS_MAX = 5
const BETWEEN_STARTS_MS = 500

export interface Waiting {
  readonly reason: object | null
  orAfter(ms: number): Promise<void>
}

export class Nodes {
  /** killed, and not started yet */
  private readonly killed = new Map<string, Promise<void>>()
  private readonly crashed = new Set<string>()
  /** by node: how often it had been started when it was last seen running */
  private readonly starts = new Map<string, number>()

  constructor(
    private readonly cluster: Cluster,
    private readonly halt: Waiting,
  ) {
    for (const { id, lives } of this.own) this.starts.set(id, lives.list.length)
  }

  /** Returns the nodes that the lab has started, and may signal. */
  private get own(): Cluster['nodes'] {
    const { nodes, settings } = this.cluster
    return nodes.filter(({ id, lives }) => lives.list.length > 0 && serviceOf(settings, id)!.control === 'signals')
  }

  /** grows with each start of a node */
  get startCount(): number {
    return this.own.reduce((sum, { lives }) => sum + lives.list.length, 0)
  }

  /** Returns the nodes at which these links begin, if the lab may kill them. */
  callersOf(links: readonly string[]): string[] {
    return this.ofServices(links.map(callerOf))
  }

  /** Returns the replicas of these services, if the lab may kill them. */
  ofServices(names: readonly string[]): string[] {
    return this.own.flatMap(({ id }) => (names.includes(serviceOf(this.cluster.settings, id)!.name) ? id : []))
  }

  /** Resolves when it has sent SIGKILL. `bringBack` has to follow, and gets any error. */
  async kill(id: string): Promise<void> {
    const { cluster, killed } = this
    const signal = async (): Promise<void> => {
      await cluster.runnerOf(id).beforeCrash()
      await cluster.signal(id, 'SIGKILL')
    }
    if (!killed.has(id)) killed.set(id, signal())
    await killed.get(id)!.catch(() => undefined)
  }

  /**
   * Starts the nodes that were killed or have exited, and resolves when all are ready.
   *
   * @returns whether there were any
   * @throws FaultlineError `missing` if one doesn't become ready
   */
  async bringBack(): Promise<boolean> {
    const away = () =>
      this.own.filter(
        ({ id, state, lives }) =>
          this.killed.has(id) || state !== 'running' || lives.list.length > this.starts.get(id)!,
      )
    if (away().length === 0) return false
    const deadlineMs = performance.now() + this.cluster.system.readiness.withinMs
    while (!this.halt.reason && away().length > 0)
      await Promise.all(this.firstToStart(away().map(({ id }) => id)).map((id) => this.start(id, deadlineMs)))
    return true
  }

  /** Whether `takeCrashed` would return any. */
  get hasCrashed(): boolean {
    return this.crashed.size > 0
  }

  /** Returns the nodes that have exited by themselves since the last call. */
  takeCrashed(): string[] {
    const crashed = [...this.crashed]
    this.crashed.clear()
    return crashed
  }

  /** Whether a node at the start of a link was between a later start and its readiness. */
  readonly wasStarting = (link: string, atNs: number): boolean =>
    this.callersOf([link]).some((id) => {
      const life = this.cluster.node(id).lives.list.findLast(({ startedNs }) => startedNs <= atNs)
      return life !== undefined && atNs < (life.readyNs ?? Infinity)
    })

  /** Returns the nodes that call none of the others. A consumer may exit at once while its broker is down. */
  private firstToStart(ids: readonly string[]): readonly string[] {
    const { settings } = this.cluster
    const links = new Set(linkNames(settings))
    const calls = (id: string, other: string): boolean =>
      links.has(`${serviceOf(settings, id)!.name}->${serviceOf(settings, other)!.name}`)
    const independent = ids.filter((id) => !ids.some((other) => calls(id, other)))
    return independent.length > 0 ? independent : ids
  }

  private async start(id: string, deadlineMs: number): Promise<void> {
    const { cluster, halt } = this
    const node = cluster.node(id)
    if (!this.killed.has(id)) this.crashed.add(id)
    await this.killed.get(id)
    this.killed.delete(id)
    const isReady = (): boolean => node.state === 'running' && !cluster.isEnding(id)
    for (let starts = 0; !halt.reason && !isReady() && !this.killed.has(id);) {
      const isDown = node.state === 'down' && !cluster.runnerOf(id).hasProcesses()
      if (performance.now() > deadlineMs || (isDown && starts === STARTS_MAX)) throw this.notBack(id)
      if (isDown && starts++ > 0) await halt.orAfter(BETWEEN_STARTS_MS)
      if (isDown && node.state === 'down' && !halt.reason) cluster.startNode(id)
      await halt.orAfter(CHECK_EVERY_MS)
    }
    this.starts.set(id, node.lives.list.length)
    if (performance.now() > deadlineMs) throw this.notBack(id)
  }

  /** The log explains a node that has exited; the check of readiness explains one that still runs. */
  private notBack(id: string): FaultlineError {
    const { lab, system } = this.cluster
    const waitsFor = this.cluster.node(id).state === 'down' ? null : system.readiness.waitsFor(id)
    return new FaultlineError('missing', say.notBack(id, waitsFor ?? logTail(lab.logFile(id))))
  }
}
