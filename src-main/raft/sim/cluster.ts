/** The parts of a simulated cluster, as its clients, its fault schedule and the phases of a run use them. */
import type { Operation } from '@shared/run/records/operation'
import type { NodeParts } from '../node/assemble'
import type { NodeId } from '../core/types'
import type { Coverage } from './coverage'
import type { EventQueue } from './event-queue'
import type { HistoryHash } from './history-hash'
import type { Invariants } from './invariants'
import type { SimulatedNodes } from './nodes'
import type { ObservedCore } from './observed-core'

export interface SimulatedCluster {
  readonly queue: EventQueue
  readonly nodes: SimulatedNodes
  readonly members: readonly Member[]
  readonly invariants: Invariants
  readonly coverage: Coverage
  readonly hash: HistoryHash
  /** Every operation of every client, in the order in which they started. */
  readonly history: Operation[]
  /** Returns for how long a node works on a request, at most. */
  requestTimeoutMs(node: number): number
  /** Random numbers for faults, uniform in [0, 1). */
  readonly random: () => number
  /** Returns the leader of the newest term among the nodes that run, or null. */
  leader(): Member | null
}

/** A node of the cluster, whether it runs or not. */
export class Member {
  /** null unless the node serves */
  core: ObservedCore | null = null
  /** An operator has given this node up, and it never starts again. */
  isGone = false
  /** It led when it made its newest snapshot, and may have kept the log before it for a follower that catches up. */
  hasKeptLog = false

  constructor(
    readonly id: NodeId,
    readonly number: number,
    private readonly nodes: SimulatedNodes,
  ) {}

  /** Whether a process exists. It may still read its log. */
  get isRunning(): boolean {
    return this.nodes.isRunning(this.id)
  }

  get isServing(): boolean {
    return this.nodes.isServing(this.id)
  }

  get isPaused(): boolean {
    return this.isRunning && this.nodes.process(this.id).isFrozen
  }

  get parts(): NodeParts {
    return this.nodes.parts(this.id)
  }

  /** The process is about to end. */
  leave(): void {
    this.core?.countFrames()
    this.core = null
  }

  /** Passes a request to the process, as its HTTP server would. Returns false if the node does not serve. */
  ask(request: (parts: NodeParts) => void): boolean {
    if (!this.isServing) return false
    const { parts } = this
    this.nodes.process(this.id).serve('socket', () => request(parts))
    return true
  }
}
