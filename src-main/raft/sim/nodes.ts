/**
 * Several production nodes in one process and in virtual time: everything behind HTTP, on simulated disks and links. A
 * test prepares them, starts them, changes disks, links and lives, and waits for conditions:
 *
 *     const nodes = new SimulatedNodes({ raft: { snapshot: { entries: 40 } } })
 *     nodes.start()
 *     const leader = await nodes.leader()
 *     nodes.disk('n2').delayMs = () => 2_000
 *     expect(await nodes.put(leader, 'key', 'value')).toMatchObject({ kind: 'done' })
 *     await nodes.until('n2 has everything', () => nodes.status('n2').applied === nodes.status(leader).last)
 *
 * Equal seeds give equal histories. Time passes only inside `until`, `run`, and what uses them.
 */
import type { Message } from '@shared/languages/text'
import { seededRandom } from '@shared/stats/random'
import type { ReadAnswer, WriteAnswer } from '../node/answers'
import { assemble, type NodeParts } from '../node/assemble'
import { clocksOf } from '../node/clocks'
import { Failpoints } from '../node/failpoints'
import type { NodeConfig } from '../node/protocol'
import type { SnapshotResult } from '../node/snapshots/snapshotter'
import { readStartState } from '../node/start-state'
import { type KeyCommand, encodeCommand } from '../node/state/command'
import type { CoreEvent, Status } from '../core/types'
import { type SimulatedLink, SimulatedNetwork } from './connections'
import { EventQueue } from './event-queue'
import { SimulatedDisk } from './files'
import { SimulatedProcess } from './process'
import { StoredLog } from './stored-log'

export interface SimulatedNodesOptions {
  /** default: n1, n2, n3 */
  ids?: readonly string[]
  /** default: all */
  voters?: string[]
  learners?: string[]
  seed?: number
  raft?: Partial<NodeConfig['raft']>
  /** further settings of a node, read at each start */
  config?: (id: string) => Partial<NodeConfig>
  observer?: NodeObserver
}

/** What is told while it happens. */
export interface NodeObserver {
  /** The parts of a node are connected, and do not run yet. `nowMs` is the time on its own clock. */
  onAssembled?(id: string, parts: NodeParts, nowMs: number): void
  onEvent?(id: string, event: CoreEvent): void
  onSnapshot?(id: string, index: number, what: 'full' | 'changes' | 'installed'): void
  /** The node has ended by itself. */
  onEnd?(id: string, error: unknown): void
}

interface Life {
  process: SimulatedProcess
  failpoints: Failpoints
  /** null until the log is read */
  parts: NodeParts | null
}

const FIRST_PORT = 7_001
const LIMIT_MS = 60_000
const EVENTS_AT_ONCE_MAX = 100_000
/**
 * Resolves when all promises that can continue now have done so: Node.js runs this queue after that of the promises.
 */
const allPromises = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve))

export class SimulatedNodes {
  readonly ids: readonly string[]
  readonly queue = new EventQueue()
  readonly network: SimulatedNetwork
  /** what each node reported, with its id and time */
  readonly events: (CoreEvent & { node: string; atMs: number })[] = []
  readonly notes: string[] = []
  /** why nodes ended by themselves */
  readonly failures: string[] = []
  readonly syncs: { node: string; ms: number }[] = []
  readonly snapshots: { node: string; index: number; what: 'full' | 'changes' | 'installed' }[] = []
  private readonly disks = new Map<string, SimulatedDisk>()
  private readonly stores = new Map<string, StoredLog>()
  private readonly lives = new Map<string, Life>()
  private lifeCount = 0
  /** number of calls of `until` in progress, which share each step */
  private waiting = 0
  private step: Promise<void> | null = null
  private eventsNow = 0
  private eventsAtMs = -1

  constructor(private readonly options: SimulatedNodesOptions = {}) {
    this.ids = options.ids ?? ['n1', 'n2', 'n3']
    this.network = new SimulatedNetwork(this.queue, seededRandom(options.seed ?? 1, 'network'))
    for (const id of this.ids) {
      const stored = new StoredLog()
      const disk: SimulatedDisk = new SimulatedDisk(
        this.queue,
        (path, position, bytes) => stored.read(path, position, bytes),
        (path) => path.endsWith('snapshots') && stored.readManifest(disk.find('manifest.json')),
      )
      this.stores.set(id, stored)
      this.disks.set(id, disk)
    }
  }

  get nowMs(): number {
    return this.queue.nowMs
  }

  /** Starts nodes that are not running, all by default. They read their logs as time passes. */
  start(...ids: string[]): void {
    for (const id of ids.length > 0 ? ids : this.ids) if (!this.lives.has(id)) void this.live(id)
  }

  /** SIGKILL: the files keep what was written. */
  kill(id: string): void {
    const process = this.end(id)
    if (process !== null) this.disk(id).finish(process)
  }

  /**
   * A power failure: the disk also loses what was not synced.
   *
   * @param random see `SimulatedDisk.failPower`
   */
  crash(id: string, random?: () => number): ReturnType<SimulatedDisk['failPower']> {
    this.end(id)
    const disk = this.disk(id)
    const fate = disk.failPower(random)
    this.stored(id).readManifest(disk.find('manifest.json'))
    return fate
  }

  /** SIGSTOP, and SIGCONT after `ms`. */
  freeze(id: string, ms: number): void {
    this.life(id).process.freeze(ms)
  }

  disk(id: string): SimulatedDisk {
    return this.disks.get(id)!
  }

  /** Returns what a node's disk holds of its log. */
  stored(id: string): StoredLog {
    return this.stores.get(id)!
  }

  link(from: string, to: string): SimulatedLink {
    return this.network.link(from, to)
  }

  /** Returns a running node's parts. */
  parts(id: string): NodeParts {
    const { parts } = this.life(id)
    if (parts === null) throw new Error(`${id} is still starting`)
    return parts
  }

  failpoints(id: string): Failpoints {
    return this.life(id).failpoints
  }

  process(id: string): SimulatedProcess {
    return this.life(id).process
  }

  isRunning(id: string): boolean {
    return this.lives.has(id)
  }

  isServing(id: string): boolean {
    return (this.lives.get(id)?.parts ?? null) !== null
  }

  status(id: string): Status {
    return this.parts(id).driver.status()
  }

  put(id: string, key: string, value: string | Buffer): Promise<WriteAnswer> {
    return this.write(id, { op: 'put', key, value: Buffer.from(value as string), expect: null, session: null })
  }

  /** The outcome is unknown if the node dies before it answers. */
  write(id: string, command: KeyCommand): Promise<WriteAnswer> {
    return this.answer<WriteAnswer>(id, { kind: 'unknown', reason: `${id} has died` }, (settle) =>
      this.parts(id).driver.write(encodeCommand(command), settle),
    )
  }

  read(id: string, key: string): Promise<ReadAnswer> {
    return this.answer<ReadAnswer>(id, { kind: 'unavailable', reason: `${id} has died` }, (settle) =>
      this.parts(id).driver.read(key, 'linearizable', settle),
    )
  }

  /** Makes a snapshot, as an operator would. */
  async snapshot(id: string): Promise<SnapshotResult> {
    const made = this.parts(id).snapshotter.make()
    let isDone = false
    const end = (): void => void (isDone = true)
    made.then(end, end)
    await this.until('the snapshot is made', () => isDone)
    return made
  }

  /** Waits for a leader that has committed an entry of its term, and returns its id. */
  async leader(limitMs = LIMIT_MS): Promise<string> {
    const find = (): string | undefined => this.ids.find((id) => this.isServing(id) && this.leads(id))
    await this.until('there is a leader', () => find() !== undefined, limitMs)
    return find()!
  }

  /** Waits until all running nodes have applied the same log. */
  async settled(limitMs = LIMIT_MS): Promise<void> {
    const leader = await this.leader(limitMs)
    const { last } = this.status(leader)
    const running = [...this.lives.keys()]
    await this.until(
      'all nodes have applied the same log',
      () => running.every((id) => this.isServing(id) && this.status(id).applied >= last),
      limitMs,
    )
  }

  /**
   * Lets time pass until the condition holds. Several calls may wait at once.
   * @throws after `limitMs` of virtual time
   */
  async until(what: string, holds: () => boolean, limitMs = LIMIT_MS): Promise<void> {
    const endMs = this.nowMs + limitMs
    this.waiting++
    try {
      while (!holds()) {
        if (this.nowMs >= endMs)
          throw new Error(
            `not within ${limitMs} ms: ${what}\n${[...this.failures, ...this.notes.slice(-10)].join('\n')}`,
          )
        await (this.step ??= this.takeStep(endMs))
      }
    } finally {
      this.waiting--
    }
  }

  /** Lets time pass until `untilMs`, or until the condition holds. */
  async run(untilMs: number, isDone: () => boolean = () => false): Promise<void> {
    while (!isDone() && this.runNext(untilMs)) {
      if (this.queue.hasServed) await allPromises()
      this.queue.hasServed = false
    }
  }

  pass(ms: number): Promise<void> {
    let isOver = false
    this.queue.after(ms, () => (isOver = true))
    return this.until(`${ms} ms have passed`, () => isOver, ms + 1)
  }

  private async takeStep(endMs: number): Promise<void> {
    if (this.waiting > 1) await allPromises() // everybody who waits checks the condition before time goes on
    this.runNext(endMs)
    await allPromises()
    this.step = null
  }

  private runNext(untilMs: number): boolean {
    const hasRun = this.queue.runNext(untilMs)
    this.eventsNow = this.nowMs === this.eventsAtMs ? this.eventsNow + 1 : 0
    this.eventsAtMs = this.nowMs
    if (this.eventsNow > EVENTS_AT_ONCE_MAX)
      throw new Error(`time stands still at ${this.nowMs} ms: some node repeats itself without a pause`)
    return hasRun
  }

  private leads(id: string): boolean {
    const { role, term, commit } = this.status(id)
    return role === 'leader' && this.parts(id).raft.snapshotMeta(commit)?.term === term
  }

  private async answer<T>(id: string, atDeath: T, ask: (settle: (answer: T) => void) => void): Promise<T> {
    const { process } = this.life(id)
    let answer: T | null = null
    ask((settled) => (answer = settled))
    await this.until('the request is answered', () => answer !== null || process.isDead)
    return answer ?? atDeath
  }

  private life(id: string): Life {
    const life = this.lives.get(id)
    if (life === undefined) throw new Error(`${id} is not running`)
    return life
  }

  private end(id: string): SimulatedProcess | null {
    const process = this.lives.get(id)?.process ?? null
    if (process === null) return null
    this.lives.delete(id)
    process.isDead = true
    this.network.onDeath(process)
    return process
  }

  /** Does what `Node.start` does, without HTTP. */
  private async live(id: string): Promise<void> {
    const { seed = 1, observer = {} } = this.options
    const random = seededRandom(seed, `${id}, life ${++this.lifeCount}`)
    const process = new SimulatedProcess(id, this.queue, this.disk(id), this.network, random)
    const config = this.configOf(id)
    const failpoints = new Failpoints(config.failpoints, process)
    const life: Life = { process, failpoints, parts: null }
    this.lives.set(id, life)
    this.queue.hasServed = true
    const clocks = clocksOf(process.clock, failpoints)
    const fail = (error: unknown): void => {
      if (this.lives.get(id) !== life) return
      this.failures.push(`${id}: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`)
      this.kill(id)
      observer.onEnd?.(id, error)
    }
    try {
      const startState = await readStartState(config, failpoints, process)
      const listeners = {
        onEvent: (event: CoreEvent) => {
          if (event.kind !== 'quorumAck') this.events.push({ node: id, atMs: this.nowMs, ...event })
          observer.onEvent?.(id, event)
        },
        onSample: () => undefined,
        onSync: (ms: number) => void this.syncs.push({ node: id, ms }),
        onSnapshot: (index: number, what: 'full' | 'changes' | 'installed') => {
          this.snapshots.push({ node: id, index, what })
          observer.onSnapshot?.(id, index, what)
        },
        onNote: (_level: string, text: Message) => void this.notes.push(`${id}: ${text}`),
        onDiskFailure: fail,
        onBug: fail,
      }
      const parts = assemble(config, failpoints, `boot ${this.lifeCount}`, clocks, startState, listeners, process)
      await parts.transport.start(config.peerPort)
      observer.onAssembled?.(id, parts, clocks.timers.nowMs())
      life.parts = parts
      parts.driver.start()
      parts.sampler.start()
    } catch (error) {
      fail(error)
    }
  }

  private configOf(id: string): NodeConfig {
    const { voters = [...this.ids], learners = [], raft, config } = this.options
    const portOf = (other: string): number => FIRST_PORT + this.ids.indexOf(other)
    const special = config?.(id)
    return {
      id,
      dir: `/${id}`,
      token: 'simulated',
      originNs: '0',
      httpPort: 1,
      peerPort: portOf(id),
      peers: this.ids.filter((other) => other !== id).map((other) => ({ id: other, port: portOf(other) })),
      voters,
      learners,
      ...special,
      raft: {
        heartbeatMs: 50,
        electionTimeoutMs: [150, 300],
        preVote: true,
        checkQuorum: true,
        reads: 'linearizable',
        requestTimeoutMs: 2_000,
        ...raft,
        ...special?.raft,
      },
    }
  }
}
