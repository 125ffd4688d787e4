/**
 * The phases of a simulation. First the scheduled faults take place. Then everything heals, and the cluster must
 * converge within a limit of virtual time. At last clients start no more operations, and every open one must end.
 */
import { allMembers } from '../core/membership/membership'
import type { SimulatedCluster } from './cluster'
import { InvariantViolation } from './failure'
import type { FaultInjector } from './fault-injector'
import { checkBounds, checkMemory, checkReplicas, checkSnapshots } from './final-state'
import { BEAT_MS, OPERATIONS_MIN, type SimulationPlan, slowestMsOf, VIRTUAL_MS_MIN } from './plan'

/** How much longer the faults may last until the clients have started all operations. */
const EXTENSION_MAX_MS = 60_000
/** The same until a crash loses unsynced data. It may need many tries if writes are few and slow. */
const CRASH_MAX_MS = 600_000
/**
 * How long clients may then take for missing operations. With slow disks and distant nodes, each write takes many
 * seconds.
 */
const HEALED_MAX_MS = 1_800_000
const POLL_MS = 100
/** How long nodes have at the end to make snapshots that are due. */
const IDLE_MS = 3 * BEAT_MS
const LOCAL_READS_MS = 250
/** A node takes the time that a message spent with its peer from the peer's clock. */
const CLOCK_ERROR = 0.05
const CLOCK_ERROR_MS = 10
/** Time limit to converge, in longest election timeouts. The slowest part is a node that must catch up. */
const CONVERGE_TIMEOUTS = 30
/** How many writes of the slowest node this may take in addition. */
const CONVERGE_WRITES = 60

export class Phases {
  #phase: 'faults' | 'healed' | 'drained' = 'faults'
  /** Operations that have not ended. */
  #openOperations = 0
  /** Answered reads and writes before the heal. */
  #answeredBefore = { reads: 0, writes: 0 }
  /** The first error that a node reported. It ends the simulation. */
  #error: unknown = null

  constructor(
    private readonly plan: SimulationPlan,
    private readonly cluster: SimulatedCluster,
    private readonly faultInjector: FaultInjector,
  ) {}

  /**
   * Runs all phases.
   *
   * @throws Violation if the cluster does not converge, or whatever a step throws
   */
  async run(): Promise<void> {
    const { plan, faultInjector } = this
    const { nodes, invariants, history } = this.cluster
    faultInjector.schedule(plan.faultSchedule)
    nodes.start()
    this.#readLocally()
    await this.#runUntil(plan.faultsUntilMs)
    await this.#extendWhile(() => history.length < OPERATIONS_MIN || this.#lacksCrash(), EXTENSION_MAX_MS)
    await this.#extendWhile(() => this.#lacksCrash(), CRASH_MAX_MS)

    faultInjector.heal()
    this.#phase = 'healed'
    this.#answeredBefore = this.#answered()
    const target = invariants.committed.length + 1
    await this.#waitUntil(() => this.#hasConverged(target), 'converges after the heal')
    await this.#waitUntil(() => this.#servesClients(), 'serves clients after the heal')
    await this.#extendWhile(() => history.length < OPERATIONS_MIN, HEALED_MAX_MS) // makes up for operations that the faults prevented
    this.#phase = 'drained'
    await this.#waitUntil(
      () => this.#openOperations === 0 && this.#hasConverged(invariants.committed.length),
      'answers every client after the heal',
    )
    await this.#runUntil(Math.max(VIRTUAL_MS_MIN, this.cluster.queue.nowMs + IDLE_MS))
    checkReplicas(this.cluster)
    checkMemory(this.cluster)
    checkSnapshots(this.cluster)
    checkBounds(this.cluster, plan)
    for (const { core } of this.cluster.members) core?.countFrames()
  }

  fail(error: unknown): void {
    this.#error ??= error
  }

  /**
   * Returns whether a client may start another operation. Operations are spread over the phase of faults, and continue
   * after the heal.
   */
  mayStartOperation(): boolean {
    if (this.#phase !== 'faults') return this.#phase === 'healed'
    const { operations, faultsUntilMs } = this.plan
    const { history, queue } = this.cluster
    return history.length < operations * Math.min(1, queue.nowMs / (0.95 * faultsUntilMs)) + 5
  }

  /** Returns whether operations are missing that the faults prevented. */
  lacksOperations(): boolean {
    return this.#phase === 'healed' && (this.cluster.history.length < OPERATIONS_MIN || !this.#servesClients())
  }

  /** Returns whether clients must stop. */
  isDrained(): boolean {
    return this.#phase === 'drained'
  }

  operationStarted(): void {
    this.#openOperations++
  }

  operationEnded(): void {
    this.#openOperations--
  }

  /** Returns whether no crash has lost unsynced data yet, as every simulation with faults promises. */
  #lacksCrash(): boolean {
    const isPlanned = this.plan.faultSchedule.some(({ kind }) => kind === 'crash-while-writing')
    return isPlanned && this.cluster.coverage.count('crash that lost unsynced data') === 0
  }

  async #runUntil(untilMs: number): Promise<void> {
    await this.cluster.nodes.run(untilMs, () => this.#error !== null)
    if (this.#error !== null) throw this.#error
  }

  async #extendWhile(isIncomplete: () => boolean, maxMs: number): Promise<void> {
    const { queue } = this.cluster
    const untilMs = queue.nowMs + maxMs
    while (queue.nowMs < untilMs && isIncomplete()) await this.#runUntil(queue.nowMs + POLL_MS)
  }

  async #waitUntil(isDone: () => boolean, what: string): Promise<void> {
    const { plan } = this
    const { queue } = this.cluster
    const timeoutMs = plan.raft.timers.kind === 'adaptive' ? plan.raft.timers.ceilingMs : plan.raft.electionTimeoutMs[1]
    const deadlineMs =
      queue.nowMs +
      CONVERGE_TIMEOUTS * timeoutMs +
      CONVERGE_WRITES * slowestMsOf(plan) +
      2 * Math.max(...plan.clients.map((client) => client.deadlineMs))
    while (!isDone()) {
      if (queue.nowMs >= deadlineMs) throw new InvariantViolation('liveness', what, this.#describeNodes())
      await this.#runUntil(queue.nowMs + POLL_MS)
    }
  }

  /** Regularly reads from every node without its leader, and checks the age of the answers. */
  #readLocally(): void {
    const { members, invariants, queue } = this.cluster
    for (const member of members) {
      member.ask(({ driver }) => {
        const answer = driver.readLocal('k0')
        if (answer.kind !== 'read' || typeof answer.stalenessMs !== 'number') return
        invariants.checkLocalRead(member.id, answer.index, answer.stalenessMs * (1 + CLOCK_ERROR) + CLOCK_ERROR_MS)
      })
    }
    queue.after(LOCAL_READS_MS, () => this.#readLocally())
  }

  #hasConverged(target: number): boolean {
    const { members } = this.cluster
    const leader = this.cluster.leader()
    if (leader === null) return false
    const { voters, learners } = leader.parts.driver.status().membership
    return members.every((member) => {
      if (member.isGone) return true
      if (!member.isServing) return false
      const { applied, membership } = member.parts.driver.status()
      if (voters.includes(member.id) || learners.includes(member.id)) return applied >= target
      return !allMembers(membership).includes(member.id) // it knows that it was removed
    })
  }

  #answered(): { reads: number; writes: number } {
    const { coverage } = this.cluster
    return { reads: coverage.count('read served'), writes: coverage.count('write acknowledged') }
  }

  /** Returns whether clients could read and write since the heal. */
  #servesClients(): boolean {
    const { reads, writes } = this.#answered()
    return reads > this.#answeredBefore.reads && writes > this.#answeredBefore.writes
  }

  #describeNodes(): string {
    const nodes = this.cluster.members.map((member) => {
      if (!member.isServing) return `${member.id} ${member.isGone ? 'gone' : 'down'}`
      const { role, term, commit, applied, last, leader, membership } = member.parts.driver.status()
      const { voters, learners } = membership
      return `${member.id} ${role} of term ${term} under ${leader}, commit ${commit}, applied ${applied}, last ${last}, members ${voters.join('+')}/${learners.join('+')}`
    })
    return `${this.cluster.invariants.committed.length} committed; ${nodes.join('; ')}; ${this.#openOperations} operations open`
  }
}
