/**
 * What a leader knows about one follower (nextIndex and matchIndex, Raft figure 2).
 *
 * `match` only rises, and only to entries that the follower reported as durable, unless a learner lost its log. `next`
 * is a guess, which a rejection corrects. The mode says how entries are sent:
 * - `probe`: the guess is untested, so one append is sent at a time.
 * - `replicate`: appends are sent without waiting, up to a limit.
 * - `snapshot`: the next entries were compacted. The follower gets only heartbeats, until it accepts one because a
 *   snapshot has arrived.
 *
 * A lost message can't stop replication. Each heartbeat checks the entry before `next`, and the reply either confirms
 * the guess or leads back to probing. Nothing is sent again before such a reply: on a slow link the entries may still
 * be in transit, and sending them twice would delay the follower further.
 */
import type { LogIndex, NodeId, RaftConfig } from './types'
import { SendWindow } from './window'

/** Limits for one follower: appends in flight, and bytes of entries in them. */
type InflightBounds = Pick<RaftConfig, 'maxInflight' | 'maxInflightBytes'>

export class Progress {
  readonly id: NodeId
  match: LogIndex = 0
  /** The leader's newest round when `match` last rose. Replies to later rounds come from a log that reaches `match`. */
  matchRound = 0
  next: LogIndex
  mode: 'probe' | 'replicate' | 'snapshot' = 'probe'
  /** Newest round that this follower has acknowledged. */
  round = 0
  /** When the follower last replied in this term. */
  lastReplyMs: number | null = null
  /** A new round has begun, and its heartbeat has not been sent to this follower. */
  needsHeartbeat = false
  /** Mode `snapshot`: none is in transit. One is requested with a heartbeat, once the follower replies. */
  isSnapshotDue = false
  /**
   * Mode `snapshot`: the leader's newest round when the follower confirmed that it has the snapshot; Infinity = not
   * yet.
   * A follower that rejects a later round has lost it.
   */
  installedRound = Infinity
  /** The follower was sent a snapshot and still needs entries that the leader would otherwise compact. */
  isCatchingUp = false
  /** How long entries were committed before this follower had stored them, the last time that it lagged. */
  lagMs = 0
  /** Since when an entry is committed that this follower has not stored; null = it has all of them. */
  #lagsSinceMs: number | null = null
  /** Backoff timers: no heartbeat is sent before `untilMs`. `ms` is 0 while the follower replies. */
  readonly pause = { ms: 0, untilMs: 0 }
  /** When the leader began to track this follower. It stands in for `lastReplyMs` until there is a reply. */
  readonly trackedSinceMs: number
  /**
   * Mode `snapshot`: it has arrived once the follower reaches this index, even if the log was compacted further
   * meanwhile.
   */
  #snapshotIndex: LogIndex = 0
  /** Mode `probe`: an append is in flight, or a heartbeat must be answered first. */
  #isProbeInflight = false
  /** Mode `replicate`: last index and size of each append in flight, oldest first. */
  readonly #inflight: { last: LogIndex; bytes: number }[] = []
  #inflightBytes = 0
  readonly #bounds: InflightBounds
  /** Mode `replicate`: the follower has not replied for an election timeout. It gets only heartbeats until it does. */
  isSilent = false
  readonly window = new SendWindow()

  constructor(id: NodeId, next: LogIndex, bounds: InflightBounds, sinceMs = 0) {
    this.trackedSinceMs = sinceMs
    this.id = id
    this.next = next
    this.#bounds = bounds
  }

  /** Returns whether entries may be sent now. */
  canSendEntries(): boolean {
    if (this.mode === 'snapshot') return false
    if (this.mode === 'probe') return !this.#isProbeInflight
    const { maxInflight, maxInflightBytes = Infinity } = this.#bounds
    this.window.isFull = this.#inflightBytes >= Math.min(this.window.bytes, maxInflightBytes)
    return !this.isSilent && !this.window.isFull && this.#inflight.length < maxInflight
  }

  /**
   * The last entry that this follower does not need from the log: it has the entry, or gets it with a snapshot in
   * transit.
   */
  get coveredIndex(): LogIndex {
    return this.mode === 'snapshot' ? this.#snapshotIndex : this.match
  }

  /** An append with entries up to `last` was sent; `bytes` is their size. */
  onEntriesSent(last: LogIndex, bytes: number): void {
    if (this.mode === 'probe') {
      this.#isProbeInflight = true
      return
    }
    this.#inflight.push({ last, bytes })
    this.#inflightBytes += bytes
    this.next = last + 1
  }

  /** The next entries were compacted, and a snapshot that covers at least `index` was requested. */
  becomeSnapshot(index: LogIndex): void {
    this.mode = 'snapshot'
    this.isCatchingUp = true
    this.#snapshotIndex = index
    this.installedRound = Infinity
    this.isSnapshotDue = false
    this.#clearInflight()
  }

  /** The transfer failed, or none was started because the follower is silent. */
  postponeSnapshot(): void {
    this.isSnapshotDue = true
    this.isCatchingUp = false
  }

  /**
   * The entries before `first` were compacted. A silent follower may have them, which its reply will say.
   *
   * @returns whether to wait for that reply
   */
  waitsForReply(first: LogIndex): boolean {
    if (this.mode === 'snapshot' || (this.lastReplyMs !== null && !this.isSilent)) return false
    this.next = Math.max(this.next, first)
    return true
  }

  /** The leader has committed up to `commit`, or this follower has stored more. */
  measureLag(commit: LogIndex, nowMs: number): void {
    if (this.match < commit) {
      this.#lagsSinceMs ??= nowMs
    } else if (this.#lagsSinceMs !== null) {
      this.lagMs = nowMs - this.#lagsSinceMs
      this.#lagsSinceMs = null
    } else {
      this.lagMs = 0 // it had stored the entry before that was committed
    }
  }

  /** The follower lost its log and gets all entries again. */
  restartFrom(next: LogIndex): void {
    this.match = 0
    this.mode = 'probe'
    this.next = next
    this.#clearInflight()
  }

  /**
   * The follower has accepted an append.
   *
   * @returns whether `match` rose
   */
  onAccepted(match: LogIndex): boolean {
    const rose = match > this.match
    this.match = Math.max(this.match, match)
    if (this.mode === 'probe' || (this.mode === 'snapshot' && this.match >= this.#snapshotIndex)) {
      this.mode = 'replicate'
      this.#isProbeInflight = false
      this.next = this.match + 1
    }
    this.next = Math.max(this.next, this.match + 1)
    while (this.#inflight.length > 0 && this.#inflight[0]!.last <= this.match) {
      const { bytes } = this.#inflight.shift()!
      this.#inflightBytes -= bytes
      this.window.onConfirmed(bytes)
    }
    return rose
  }

  /**
   * The follower has no entry at `refused`, or another one than the leader.
   *
   * @param retryAt where the follower's hint says to look next
   * @param first first entry of the leader's log. It is tried before a snapshot is sent, since the hint is only a guess
   * @returns false for a late reply, which says nothing new
   */
  onRejected(refused: LogIndex, retryAt: LogIndex, first: LogIndex): boolean {
    // A follower that looks for entries after the snapshot has the snapshot. The reply that said so was lost.
    if (refused <= this.match || (this.mode === 'snapshot' && retryAt <= this.#snapshotIndex)) return false
    if (this.mode === 'probe' && refused !== this.next - 1) return false
    this.mode = 'probe'
    this.#clearInflight()
    const guess = Math.max(this.match + 1, Math.min(retryAt, refused))
    this.next = refused >= first ? Math.max(guess, first) : guess
    return true
  }

  #clearInflight(): void {
    this.#isProbeInflight = false
    this.#inflight.length = 0
    this.#inflightBytes = 0
  }
}
