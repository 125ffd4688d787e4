/**
 * Holds each write from its arrival until its answer. Writes queue up until the driver proposes them as one batch. Each
 * is answered when its log entry is applied, when this node loses leadership, or at its deadline.
 */
import type { Entry, Raft } from '../core/types'
import type { WriteAnswer } from './answers'
import type { Applied } from './state/machine'

/** More than two seconds of the highest rate that a node reaches. Further writes would time out anyway. */
export const PENDING_WRITES_MAX = 10_000
/** Memory for writes that wait to be proposed. The core accepts twice as much in one batch. */
export const QUEUED_BYTES_MAX = 32 * 1024 * 1024

type Settle = (answer: WriteAnswer) => void

/**
 * Writes that were proposed together, at the log indexes from `first` on.
 *
 * They are kept as a few large records in an array, not as one map entry per write. A V8 map that grows and shrinks
 * keeps its former tables, and all requests in them, alive through several garbage collections.
 */
interface ProposedBatch {
  first: number
  term: number
  /** when each write arrived */
  arrivedMs: number[]
  /** undefined once answered */
  settles: (Settle | undefined)[]
  /** place of the first write that may be unanswered */
  next: number
  unanswered: number
}

const emptyQueue = () => ({ data: [] as Uint8Array[], settles: [] as Settle[], arrivedMs: [] as number[], bytes: 0 })

export class PendingWrites {
  private queued = emptyQueue()
  /** ordered by index and by deadline, since all writes have the same timeout */
  private proposed: ProposedBatch[] = []
  private proposedCount = 0

  constructor(private readonly requestTimeoutMs: number) {}

  get size(): number {
    return this.proposedCount + this.queued.data.length
  }

  /** Some writes wait to be proposed. */
  get hasQueued(): boolean {
    return this.queued.data.length > 0
  }

  /** Some writes were proposed and wait to be applied. */
  get hasProposed(): boolean {
    return this.proposedCount > 0
  }

  add(data: Uint8Array, settle: Settle, nowMs: number): void {
    if (this.size >= PENDING_WRITES_MAX || this.queued.bytes >= QUEUED_BYTES_MAX) return settle({ kind: 'overloaded' })
    this.queued.data.push(data)
    this.queued.arrivedMs.push(nowMs)
    this.queued.bytes += data.byteLength
    this.queued.settles.push(settle)
  }

  /** Passes all queued writes to the core as one batch. */
  propose(raft: Pick<Raft, 'propose'>, nowMs: number): void {
    if (this.queued.data.length === 0) return
    const { data, arrivedMs, settles } = this.takeQueued()
    const result = raft.propose(data, nowMs)
    if (!result.ok) {
      const refusal: WriteAnswer =
        result.reason === 'overloaded'
          ? { kind: 'overloaded' }
          : { kind: 'not-leader', leader: result.leader, term: result.term }
      for (const settle of settles) settle(refusal)
      return
    }
    // Another leader overwrote our older writes at these indexes, and now we overwrite that leader's entries.
    this.settleAsUnknown(
      ({ first, settles: { length } }) => first + length > result.index,
      'the entry was overwritten',
      result.index,
    )
    this.proposed.push({
      first: result.index,
      term: result.term,
      arrivedMs,
      settles,
      next: 0,
      unanswered: settles.length,
    })
    this.proposedCount += settles.length
  }

  applied(entry: Entry, answer: Applied): void {
    for (let at = 0; at < this.proposed.length; at++) {
      const proposed = this.proposed[at]!
      const place = entry.index - proposed.first
      if (place < 0) return
      if (place >= proposed.settles.length) continue // a snapshot replaced these entries; they are settled as unknown later
      const settle = proposed.settles[place]
      if (settle === undefined) continue // overwritten: a later batch may hold this index
      proposed.settles[place] = undefined
      proposed.next = place + 1 // entries are applied in order
      proposed.unanswered--
      this.proposedCount--
      if (proposed.unanswered === 0) this.proposed.splice(at, 1)
      if (proposed.term !== entry.term || answer.kind === 'nothing') {
        settle({ kind: 'unknown', reason: 'another entry was committed in its place' })
      } else {
        settle(answer)
      }
      return
    }
  }

  /**
   * Settles writes of terms that this node no longer leads: they may be committed or overwritten by others.
   *
   * @param leadsTerm the term that this node leads now; null if it is not the leader
   */
  steppedDown(leadsTerm: number | null): void {
    this.settleAsUnknown(
      ({ term }) => term !== leadsTerm,
      'the leader stepped down before the write was known to be committed',
    )
  }

  /** when `expire` must be called next */
  nextDeadlineMs(): number {
    const [oldest] = this.proposed
    return (oldest?.arrivedMs[oldest.next] ?? this.queued.arrivedMs[0] ?? Infinity) + this.requestTimeoutMs
  }

  expire(nowMs: number): void {
    if (this.nextDeadlineMs() > nowMs) return
    const arrivedUntilMs = nowMs - this.requestTimeoutMs
    for (const proposed of this.proposed) {
      if (!(proposed.arrivedMs[proposed.next]! <= arrivedUntilMs)) break
      const end = countUntil(proposed.arrivedMs, arrivedUntilMs)
      this.settleAsUnknown(
        (one) => one === proposed,
        `not known to be committed within ${this.requestTimeoutMs} ms`,
        proposed.first,
        proposed.first + end,
      )
      proposed.next = end
    }
    const expired = countUntil(this.queued.arrivedMs, arrivedUntilMs)
    if (expired === 0) return
    const reason = `the log accepted no entries for ${this.requestTimeoutMs} ms`
    this.queued.arrivedMs.splice(0, expired)
    for (const { byteLength } of this.queued.data.splice(0, expired)) this.queued.bytes -= byteLength
    for (const settle of this.queued.settles.splice(0, expired)) settle({ kind: 'unavailable', reason })
  }

  stop(): void {
    for (const settle of this.takeQueued().settles) settle({ kind: 'unavailable', reason: 'the node is stopping' })
    this.settleAsUnknown(() => true, 'the node stopped before the write was known to be committed')
  }

  /** Settles the writes of the matching batches, from index `fromIndex` on and before `endIndex`, as unknown. */
  private settleAsUnknown(
    matches: (proposed: ProposedBatch) => boolean,
    reason: string,
    fromIndex = 0,
    endIndex = Infinity,
  ): void {
    for (const proposed of this.proposed.filter(matches)) {
      for (
        let place = Math.max(0, fromIndex - proposed.first);
        place < Math.min(proposed.settles.length, endIndex - proposed.first);
        place++
      ) {
        const settle = proposed.settles[place]
        if (settle === undefined) continue
        proposed.settles[place] = undefined
        proposed.unanswered--
        this.proposedCount--
        settle({ kind: 'unknown', reason })
      }
    }
    this.proposed = this.proposed.filter(({ unanswered }) => unanswered > 0)
  }

  private takeQueued(): ReturnType<typeof emptyQueue> {
    const { queued } = this
    this.queued = emptyQueue()
    return queued
  }
}

/** Returns how many of these ascending times are not after `ms`. */
function countUntil(times: readonly number[], ms: number): number {
  const later = times.findIndex((time) => time > ms)
  return later < 0 ? times.length : later
}
