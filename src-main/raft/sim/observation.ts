/**
 * What the checks of a single node use of the simulation, and of the copy that `observed-core.ts` keeps of the node's
 * core.
 */
import type { LogIndex, NodeId, Role, Term } from '../core/types'
import type { Coverage } from './coverage'
import type { EventQueue } from './event-queue'
import type { HistoryHash } from './history-hash'
import type { Invariants } from './invariants'
import type { LogCopy } from './stored-log'

export interface SimulationObservation {
  readonly queue: EventQueue
  readonly invariants: Invariants
  readonly hash: HistoryHash
  readonly coverage: Coverage
  steps: number
  /**
   * The shortest possible election timeout. A node that heard a leader within this time must not help another
   * candidate.
   */
  readonly minElectionTimeoutMs: number
  /** Upper end of the range from which election timeouts are drawn; with adaptive timers, the lowest that it can be. */
  readonly maxElectionTimeoutMs: number
  /** Leaders serve reads by lease. */
  readonly hasLeases: boolean
  numberOf(node: NodeId): number
}

export interface ObservedStatus {
  readonly id: NodeId
  readonly role: Role
  readonly term: Term
  readonly commit: LogIndex
  /** the log as the core has handed it out for writing */
  readonly log: LogCopy
}
