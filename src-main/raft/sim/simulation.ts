/**
 * Runs one simulation: a cluster of production nodes in virtual time, from a plan to a result. The same plan always
 * gives the same history.
 */
import type { Failpoint } from '@shared/plan/faults/failpoint'
import type { Operation } from '@shared/run/records/operation'
import { seededRandom } from '@shared/stats/random'
import type { NodeParts } from '../node/assemble'
import type { NodeConfig } from '../node/protocol'
import type { CoreEvent, NodeId } from '../core/types'
import { SimulatedClient } from './clients'
import { type SimulatedCluster, Member } from './cluster'
import { CoreEventCoverage, Coverage, type CoverageEvent } from './coverage'
import { type SimulationFailure, toSimulationFailure, InvariantViolation } from './failure'
import { FaultInjector } from './fault-injector'
import { readSnapshot } from './final-state'
import { HistoryHash } from './history-hash'
import { Invariants } from './invariants'
import { SimulatedLinks } from './links'
import { type NodeObserver, SimulatedNodes } from './nodes'
import type { SimulationObservation } from './observation'
import { ObservedCore } from './observed-core'
import { Phases } from './phases'
import { simulatedNodeId, OPERATIONS_MIN, type SimulationPlan, VIRTUAL_MS_MIN } from './plan'

/**
 * Checks whether the clients' history is linearizable. It is passed in, because only `judge-history.ts` may import the
 * analysis.
 */
export type JudgeHistory = (history: readonly Operation[]) => { verdict: 'ok' | 'violated' | 'unknown'; key?: string }

export interface SimulationResult {
  seed: number
  failure: SimulationFailure | null
  digest: [number, number]
  steps: number
  elections: number
  virtualMs: number
  operations: number
  covered: CoverageEvent[]
}

const ROUNDING_MS = 1

export function runSimulation(plan: SimulationPlan, judge: JudgeHistory): Promise<SimulationResult> {
  return new Simulation(plan, judge).run()
}

class Simulation implements SimulationObservation, SimulatedCluster, NodeObserver {
  readonly nodes: SimulatedNodes
  readonly members: readonly Member[]
  readonly hash = new HistoryHash()
  readonly coverage = new Coverage()
  readonly invariants: Invariants
  readonly history: Operation[] = []
  readonly random: () => number
  steps = 0
  readonly minElectionTimeoutMs: number
  readonly maxElectionTimeoutMs: number
  #elections = 0
  readonly #coreEvents: CoreEventCoverage
  readonly #links: SimulatedLinks
  readonly #faultInjector: FaultInjector
  readonly #phases: Phases
  readonly #clients: readonly SimulatedClient[]

  constructor(
    private readonly plan: SimulationPlan,
    private readonly judge: JudgeHistory,
  ) {
    const { coverage } = this
    const { seed, raft } = plan
    const stream = (name: string): (() => number) => seededRandom(seed, name)
    const ids = plan.clockPpm.map((_ppm, i) => simulatedNodeId(i))
    const learners = ids.slice(plan.voters, plan.voters + plan.learners)
    this.random = stream('faults')
    const [min, max] = raft.electionTimeoutMs
    this.minElectionTimeoutMs = raft.timers.kind === 'adaptive' ? raft.timers.floorMs : min
    this.maxElectionTimeoutMs = raft.timers.kind === 'adaptive' ? 2 * raft.timers.floorMs : max
    this.nodes = new SimulatedNodes({
      ids,
      voters: ids.slice(0, plan.voters),
      learners,
      seed,
      raft,
      config: (id) => this.#configOf(id),
      observer: this,
    })
    this.members = ids.map((id, i) => new Member(id, i, this.nodes))
    this.invariants = new Invariants(
      (id) => this.nodes.stored(id),
      () => this.queue.nowMs,
    )
    this.#coreEvents = new CoreEventCoverage(coverage, plan.voters)
    this.#links = new SimulatedLinks(this.nodes, plan.conditions, plan.distancesMs, seed)
    this.#faultInjector = new FaultInjector(this, this.#links, plan, stream('disk'))
    this.#phases = new Phases(plan, this, this.#faultInjector)
    this.#clients = plan.clients.map(
      (client, i) => new SimulatedClient(`c${i + 1}`, client, this, this.#phases, stream(`c${i + 1}`)),
    )
    if (plan.clockPpm.some((ppm) => ppm !== 0)) coverage.hit('clock drifted')
  }

  get queue(): SimulatedNodes['queue'] {
    return this.nodes.queue
  }

  async run(): Promise<SimulationResult> {
    let failure: SimulationFailure | null = null
    try {
      for (const client of this.#clients) client.think()
      await this.#phases.run()
      this.#judge()
    } catch (error) {
      failure = toSimulationFailure(error, { step: this.steps, atMs: this.queue.nowMs })
    }
    const { queue, history, coverage } = this
    if (queue.nowMs >= VIRTUAL_MS_MIN) coverage.hit('60 s of virtual time')
    if (history.length >= OPERATIONS_MIN) coverage.hit('200 client operations')
    const networkFaults = [
      'partition',
      'one-way partition',
      'link cut',
      'path clogged',
      'storm of loss and replays',
    ] as const
    if (networkFaults.reduce((sum, kind) => sum + coverage.count(kind), 0) >= 2) coverage.hit('two network faults')
    this.#coreEvents.finish((index, term) => this.invariants.committed[index - 1]?.entry.term === term)
    if (coverage.count('snapshot installed') + coverage.count('membership change finished') > 0) {
      coverage.hit('snapshot installed or membership change finished')
    }
    return {
      seed: this.plan.seed,
      failure,
      digest: this.hash.digest(),
      steps: this.steps,
      elections: this.#elections,
      virtualMs: queue.nowMs,
      operations: history.length,
      covered: coverage.events(),
    }
  }

  /** Leaders of such clusters rely on leases even if no client uses them. */
  get hasLeases(): boolean {
    return this.plan.raft.checkQuorum
  }

  requestTimeoutMs(node: number): number {
    return this.plan.raft.requestTimeoutMs / (1 + this.plan.clockPpm[node]! / 1e6)
  }

  numberOf(id: NodeId): number {
    return Number(id.slice(1)) - 1
  }

  leader(): Member | null {
    let best: Member | null = null
    for (const member of this.members) {
      const { core } = member
      if (core?.role === 'leader' && (best?.core == null || core.term > best.core.term)) best = member
    }
    return best
  }

  onAssembled(id: NodeId, parts: NodeParts, nowMs: number): void {
    const { startState } = parts
    const member = this.members[this.numberOf(id)]!
    if (startState.tornBytes > 0) this.coverage.hit('torn write cut')
    this.#faultInjector.onStarted(member, startState)
    const disk = this.nodes.disk(id)
    const isSnapshotDamaged = (): boolean => readSnapshot(disk, startState.store.manifest) === null
    member.core = new ObservedCore(
      id,
      parts,
      startState.durable,
      this.nodes.stored(id),
      this,
      () => disk.busyMs,
      isSnapshotDamaged,
      nowMs - ROUNDING_MS,
    )
  }

  onEvent(id: NodeId, event: CoreEvent): void {
    if (event.kind === 'quorumAck') return
    if (event.kind === 'role' && event.role === 'leader') this.#elections++
    this.#coreEvents.record(this.members[this.numberOf(id)]!.core?.role === 'leader', event)
  }

  onSnapshot(id: NodeId, _index: number, what: 'full' | 'changes' | 'installed'): void {
    const member = this.members[this.numberOf(id)]!
    member.hasKeptLog = member.core?.role === 'leader'
    if (what === 'installed') return
    this.coverage.hit('snapshot made')
    this.#faultInjector.onSnapshot(member)
  }

  onEnd(id: NodeId, error: unknown): void {
    const member = this.members[this.numberOf(id)]!
    member.core = null
    if (!this.#faultInjector.hasCaused(member, error)) this.#phases.fail(error)
  }

  #configOf(id: NodeId): Partial<NodeConfig> {
    const { plan } = this
    const number = this.numberOf(id)
    const peerPriorities = plan.priorities
      ? Object.fromEntries(plan.priorities.map((priority, i) => [simulatedNodeId(i), priority]))
      : undefined
    const clock: Record<string, Failpoint> =
      plan.clockPpm[number] === 0 ? {} : { clock: { kind: 'clock-drift', ppm: plan.clockPpm[number]! } }
    return {
      raft: { ...plan.raft, priority: plan.priorities?.[number], peerPriorities },
      test: plan.limits,
      sampleEveryMs: Infinity, // a simulation has no report that needs samples
      failpoints: { ...clock, ...this.#links.failpointsOf(id), ...this.#faultInjector.failpointsOf(number) },
      forced: this.#faultInjector.forced,
    }
  }

  #judge(): void {
    const { verdict, key } = this.judge(this.history)
    if (verdict === 'unknown') this.coverage.hit('history undecided')
    if (verdict === 'violated')
      throw new InvariantViolation('safety', 'linearizable', `no order explains what clients saw of key ${key}`)
  }
}
