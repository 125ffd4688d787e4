/**
 * Holds each linearizable read from its arrival until its answer. Reads that arrive in one turn of the event loop share
 * one ReadIndex request or one lease check. Once leadership is confirmed, they wait until the state machine reaches
 * that index.
 */
import type { Raft, ReadState } from '../core/types'
import type { ReadAnswer, ReadConsistency, Refused } from './answers'
import type { StateMachine } from './state/machine'

export const PENDING_READS_MAX = 10_000

interface PendingRead {
  key: string
  settle: (answer: ReadAnswer) => void
}

interface ReadGroup {
  /** identifies the group to the core */
  handle: number
  deadlineMs: number
  reads: PendingRead[]
}

export class PendingReads {
  private readonly arrived: Record<ReadConsistency, PendingRead[]> = { linearizable: [], lease: [] }
  /** oldest first; an array for the same reason as in `pending-writes.ts` */
  private readonly groups: ReadGroup[] = []
  /** leadership is confirmed, but the entries up to the read index are not all applied */
  private confirmed: ReadState[] = []
  private lastHandle = 0
  size = 0

  constructor(private readonly requestTimeoutMs: number) {}

  add(key: string, settle: (answerConfirmed: ReadAnswer) => void, consistency: ReadConsistency = 'linearizable'): void {
    if (this.size >= PENDING_READS_MAX) return settle({ kind: 'overloaded' })
    this.size++
    this.arrived[consistency].push({ key, settle })
  }

  requestIndexes(raft: Raft, nowMs: number): void {
    if (this.arrived.lease.length > 0) this.requestIndex('lease', raft, nowMs)
    if (this.arrived.linearizable.length > 0) this.requestIndex('linearizable', raft, nowMs)
  }

  private requestIndex(consistency: ReadConsistency, raft: Raft, nowMs: number): void {
    const handle = ++this.lastHandle
    this.groups.push({ handle, deadlineMs: nowMs + this.requestTimeoutMs, reads: this.arrived[consistency] })
    this.arrived[consistency] = []
    let result = consistency === 'lease' ? raft.readLease(handle, nowMs) : raft.readIndex(handle, nowMs)
    // A leader without a valid lease asks its quorum: slower, and just as correct.
    if (!result.ok && result.reason === 'no-lease') result = raft.readIndex(handle, nowMs)
    if (!result.ok) this.refuse(handle, { kind: 'not-leader', leader: result.leader, term: result.term })
  }

  confirm(states: readonly ReadState[]): void {
    for (const state of states) this.confirmed.push(state)
  }

  refuse(handle: number, refusal: Refused): void {
    for (const { settle } of this.take(handle)) settle(refusal)
  }

  /** Answers each confirmed read whose index has been applied. */
  answerConfirmed(machine: StateMachine): void {
    if (this.confirmed.length === 0) return
    const ahead: ReadState[] = []
    for (const state of this.confirmed) {
      if (state.index > machine.applied) ahead.push(state)
      else
        for (const { key, settle } of this.take(state.read))
          settle({ kind: 'read', value: machine.get(key), index: machine.applied })
    }
    this.confirmed = ahead
  }

  nextDeadlineMs(): number {
    return this.groups[0]?.deadlineMs ?? Infinity
  }

  expire(nowMs: number): void {
    while (this.nextDeadlineMs() <= nowMs) {
      const { handle } = this.groups[0]!
      this.confirmed = this.confirmed.filter(({ read }) => read !== handle) // while nothing is applied, they would pile up
      this.refuse(handle, {
        kind: 'unavailable',
        reason: `no quorum confirmed this leader within ${this.requestTimeoutMs} ms`,
      })
    }
  }

  stop(): void {
    const refusal: Refused = { kind: 'unavailable', reason: 'the node is stopping' }
    for (const { handle } of [...this.groups]) this.refuse(handle, refusal)
    for (const { settle } of [...this.arrived.lease.splice(0), ...this.arrived.linearizable.splice(0)]) settle(refusal)
    this.size = 0
  }

  private take(handle: number): PendingRead[] {
    const at = this.groups.findIndex((group) => group.handle === handle)
    const [group] = at < 0 ? [] : this.groups.splice(at, 1)
    if (group === undefined) return [] // already answered at its deadline
    this.size -= group.reads.length
    return group.reads
  }
}
