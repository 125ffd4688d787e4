/**
 * The inputs and outputs of the Raft core.
 *
 * The core is pure: it reads no clock, draws no random number and does no I/O. The caller passes in messages, ticks and
 * proposals together with the time, and takes a `Ready`. It sends `sendNow` at once, and `sendAfterPersist` only when
 * `persist` is durable.
 */

import type { Membership, NodeId } from './membership/membership'

export { decodeMembership, encodeMembership } from './membership/membership'
export type { Membership, NodeId } from './membership/membership'

/** A Raft term. It starts at 0 and never decreases. */
export type Term = number
/** A log index. The first entry has index 1; 0 means "no entry". */
export type LogIndex = number

/**
 * One entry of the log.
 * - `noop`: the first entry of a new leader (Raft §8).
 * - `command`: opaque bytes for the state machine.
 * - `config`: the membership from this entry on (`encodeMembership`). The state machine ignores it.
 */
export interface Entry {
  readonly index: LogIndex
  readonly term: Term
  readonly type: 'noop' | 'command' | 'config'
  readonly data: Uint8Array
}

/** What must survive a crash besides the log (persistent state, Raft figure 2). */
export interface HardState {
  term: Term
  vote: NodeId | null
}

/** Limits for the entries before a snapshot that stay in the log, for followers that lag a little. */
export interface KeptEntries {
  readonly entries: number
  readonly bytes: number
}

/** Describes a snapshot of everything up to `index`. The core never sees the data itself. */
export interface SnapshotMeta {
  readonly index: LogIndex
  /** Term of the entry at `index`. */
  readonly term: Term
  /** Membership at `index`. */
  readonly membership: Membership
}

export type Role = 'leader' | 'follower' | 'candidate'

interface Envelope {
  from: NodeId
  to: NodeId
  /** The sender's term. In a PreVote round, the term in which it would campaign. */
  term: Term
}

export type Message = Envelope &
  /**
   * `transfer`: the leader asked for this campaign (`timeoutNow`), so voters reply even if they still hear that leader.
   */
  (
    | { type: 'vote'; pre: boolean; transfer: boolean; lastIndex: LogIndex; lastTerm: Term }
    | { type: 'voteReply'; pre: boolean; granted: boolean }
    | {
        type: 'append'
        prevIndex: LogIndex
        prevTerm: Term
        entries: readonly Entry[]
        commit: LogIndex
        /**
         * Number of the leader's heartbeat round. A reply to it proves that the receiver still followed this leader
         * (ReadIndex).
         */
        round: number
        /**
         * How long ago, in ms, the leader sent the newest round that a quorum has acknowledged. Since then another node
         * may lead. Absent until the first such round.
         */
        quorumAgeMs?: number | undefined
      }
    | {
        type: 'appendReply'
        /** Round of the append; 0 if the append was of an older term, because it proves nothing in this one. */
        round: number
        accepted: boolean
        /**
         * Accepted: the follower's log matches the leader's up to here and is durable. This is prevIndex +
         * entries.length, or less in reply to a heartbeat while entries are being written. Rejected: the refused
         * prevIndex, which distinguishes a late rejection from a new one.
         */
        match: LogIndex
        /**
         * Rejected: where to look next. This is the follower's first index of its conflicting term (`conflictTerm`), or
         * its last index + 1 (term 0).
         */
        conflictIndex: LogIndex
        conflictTerm: Term
      }
    /** The leader tells this voter to campaign at once (dissertation §3.10). */
    | { type: 'timeoutNow' }
    /** This follower had confirmed all entries up to `match` in this term, and its log now ends before that. */
    | { type: 'logLost'; match: LogIndex }
    /**
     * Tells a node without a vote who the members are. `membership` is committed as of the entry at `index` with
     * `entryTerm`.
     */
    | { type: 'members'; index: LogIndex; entryTerm: Term; membership: Membership }
  )

/** An event that an operator may want to see on a timeline. */
export type CoreEvent =
  | { kind: 'role'; role: Role; term: Term; leader: NodeId | null }
  | { kind: 'campaign'; term: Term; pre: boolean }
  | { kind: 'quorumAck'; term: Term; sentMs: number }
  | { kind: 'quorumLost'; term: Term }
  | { kind: 'truncated'; fromIndex: LogIndex; toIndex: LogIndex; term: Term }
  /** The election timeout has passed without an append from the leader. */
  | { kind: 'suspected'; term: Term; leader: NodeId; silentMs: number }
  /** A PreVote round has ended. `isGone`: a majority does not hear the leader either. */
  | { kind: 'checked'; term: Term; leader: NodeId; isGone: boolean; silentMs: number }
  /** The shortest election timeout of this node has changed. */
  | { kind: 'timeoutChanged'; fromMs: number; toMs: number; reason: TimeoutReason }
  /**
   * How a leadership transfer goes.
   * - `given-up`: the target did not take over, and will not.
   * - `unknown`: the target was told to campaign, and has not done so in time. It still may.
   */
  | { kind: 'transfer'; term: Term; to: NodeId; stage: 'begun' | 'done' | 'given-up' | 'unknown' }
  /**
   * A membership took effect on this node.
   * - `learner`: a node is catching up.
   * - `joint`: old and new voters decide together.
   * - `final`: there is one set of voters again.
   * - `undone`: the membership from before the change is back.
   * - `forced`: an operator set the membership; the log ends at `index`.
   */
  | {
      kind: 'membership'
      term: Term
      index: LogIndex
      membership: Membership
      stage: 'learner' | 'joint' | 'final' | 'undone' | 'forced'
    }
  /**
   * The disk has not finished a write in time. The node gives up leadership and does not campaign until the disk
   * responds.
   */
  | { kind: 'diskStalled'; term: Term; silentMs: number; wasLeader: boolean }

export interface ReadState {
  /** The caller's identifier of this read. */
  read: number
  /** The read can be answered once this entry is applied. */
  index: LogIndex
}

/** What the caller has to do next. Taking it empties the core's outbox. */
export interface Ready {
  /** These promise only what is durable already. */
  sendNow: Message[]
  /**
   * The next write; null = nothing new must become durable. `entries` replace the log from entries[0].index on.
   * `restored`: the log restarts after this snapshot, and nothing that the disk held of it counts any more, before or
   * after the snapshot.
   */
  persist: { seq: number; hardState: HardState | null; entries: Entry[]; restored: SnapshotMeta | null } | null
  /**
   * Send these once this and all earlier `persist` are durable; at once if no write is outstanding. They promise a
   * term, a vote or entries that a crash could still revert (Raft figure 2: update stable storage before responding).
   */
  sendAfterPersist: Message[]
  /**
   * Newly committed entries that are durable on this node. They come in order, each exactly once; many of them are
   * spread over several Readys.
   */
  apply: Entry[]
  /**
   * Followers that need a snapshot. The caller streams its newest durable one, which covers at least `index`, the last
   * compacted entry. Each snapshot is requested once. The transfer ends with `restore` on the follower and
   * `snapshotInstalled` here, or with `snapshotFailed`.
   */
  snapshots: { to: NodeId; index: LogIndex }[]
  /** Reads for which the leadership was confirmed. */
  reads: ReadState[]
  /** Reads that this node can't serve any more because it stepped down. */
  failedReads: number[]
  events: CoreEvent[]
}

/**
 * How election timeouts and heartbeats adapt.
 * - `fixed`: not at all.
 * - `backoff`: a leader doubles the interval of heartbeats to a silent peer, up to `maxProbeMs`.
 * - `adaptive`: election timeouts follow the measured round trips, between `floorMs` and `ceilingMs`.
 */
export type Timers =
  | { kind: 'fixed' }
  | { kind: 'backoff'; maxProbeMs: number }
  | { kind: 'adaptive'; floorMs: number; ceilingMs: number }

export interface RaftConfig {
  id: NodeId
  /**
   * Voters of the cluster's first configuration, equal on every node. A membership in the log or in a snapshot replaces
   * it.
   */
  voters: readonly NodeId[]
  /** Learners of the first configuration. Default: none. */
  learners?: readonly NodeId[]
  /** Default: fixed. */
  timers?: Timers
  /**
   * 0 to 100, default 100. A node of low priority campaigns later and yields leadership to higher ones (`priority.ts`).
   */
  priority?: number
  /** Priorities of the other nodes, 100 for those not listed. If absent, a leader never yields. */
  peerPriorities?: Readonly<Record<NodeId, number>>
  /**
   * Enables lease reads. They need CheckQuorum and this setting on every node. `driftPpm` bounds the clock error of
   * each node.
   */
  lease?: { driftPpm: number } | null
  /**
   * How long a write may take before the disk counts as stalled. Default: the longest election timeout. Infinity = no
   * limit.
   */
  diskStallMs?: number
  /** How long a step of a membership change may take before it is undone. Default: one minute. */
  changeLimitMs?: number
  heartbeatMs: number
  /** Shortest and longest election timeout. Each timeout is drawn uniformly between them. */
  electionTimeoutMs: readonly [number, number]
  preVote: boolean
  checkQuorum: boolean
  /** Uniform in [0, 1). The only source of randomness. */
  random: () => number
  /** Limits of one append message. */
  maxEntriesPerMessage: number
  maxBytesPerMessage: number
  /** Most appends in flight to one follower. */
  maxInflight: number
  /** Bytes of entries in flight to one follower from which on no further append is sent. Default: no limit. */
  maxInflightBytes?: number
}

export interface Status {
  id: NodeId
  role: Role
  term: Term
  leader: NodeId | null
  vote: NodeId | null
  commit: LogIndex
  applied: LogIndex
  first: LogIndex
  last: LogIndex
  durable: LogIndex
  electionTimeoutMs: number
  /**
   * Membership in effect on this node. It is committed once `commit` reaches `membershipIndex` (0 = the first
   * configuration, or a snapshot's).
   */
  membership: Membership
  membershipIndex: LogIndex
  /** Leaders only: the target of a leadership transfer in progress. */
  transferTo: NodeId | null
  isDiskStalled: boolean
  /** Leaders only: the progress of each follower. */
  progress: Record<
    NodeId,
    { match: LogIndex; next: LogIndex; lastReplyMs: number | null; mode: 'probe' | 'replicate' | 'snapshot' }
  >
}

/**
 * A refusal is a value, which the caller maps to HTTP. `index` is the position of the first value; the others follow
 * it.
 */
export type ProposeResult =
  | { ok: true; index: LogIndex; term: Term }
  | { ok: false; reason: 'not-leader'; leader: NodeId | null; term: Term }
  /** Leadership is being transferred to `leader`. Retry there. */
  | { ok: false; reason: 'transferring'; leader: NodeId; term: Term }
  | { ok: false; reason: 'overloaded' }

interface NotLeader {
  ok: false
  reason: 'not-leader'
  leader: NodeId | null
  term: Term
}

export type ReadResult = { ok: true } | NotLeader

/** `no-lease`: leadership is not certain enough at this moment. `readIndex` may still serve the read. */
/** Why adaptive timeouts have their value: the round trips of a link, or no link because the leader is silent. */
export type TimeoutReason = { peer: NodeId; smoothedMs: number; varianceMs: number } | null

export type LeaseResult = { ok: true } | NotLeader | { ok: false; reason: 'no-lease' }

/**
 * `busy`: another transfer or a membership change is in progress. `silent`: the target has not replied for an election
 * timeout.
 */
export type TransferResult =
  | { ok: true }
  | NotLeader
  | { ok: false; reason: 'self' | 'not-a-voter' | 'busy' | 'silent' }

/**
 * `asLearner`: the node gets no vote; a voter loses its vote and stays. `atOnce`: the node votes immediately, even if
 * it has not caught up or does not respond.
 */
export type MembershipChange = { add: NodeId; asLearner?: boolean; atOnce?: boolean } | { remove: NodeId }

/**
 * Why a change is refused:
 * - `busy`: another change or a leadership transfer is in progress. But the removal of a node that is being added
 *   cancels
 *   the addition.
 * - `not-ready`: no entry of this leader's term is committed yet.
 * - `would-lose-quorum`: the active voters are not a majority of the new set. `force` overrides this.
 * - `last-voter`: no voter would be left.
 */
export type ChangeResult =
  | { ok: true; index: LogIndex }
  | NotLeader
  | { ok: false; reason: 'busy'; inProgress: ChangeInProgress }
  | { ok: false; reason: 'not-ready' | 'already-member' | 'not-a-member' | 'last-voter' }
  | { ok: false; reason: 'would-lose-quorum'; answering: readonly NodeId[]; needed: number }

/** `commit`: the last step of a change is not committed yet. */
export type ChangeInProgress = { kind: 'add' | 'remove' | 'transfer'; node: NodeId } | { kind: 'commit' }

/** The interface of the core. `createRaft` in `raft.ts` returns one. */
export interface Raft {
  /**
   * This process did not run for the last `ms`. Call this before anything else; the disk is not blamed for that time.
   */
  paused(ms: number): void
  /** Advances time: runs the election and heartbeat timers and CheckQuorum. */
  tick(nowMs: number): void
  /** Returns when `tick` next has something to do. */
  nextTickMs(): number
  receive(message: Message, nowMs: number): void
  propose(data: readonly Uint8Array[], nowMs: number): ProposeResult
  /** Requests a linearizable read (ReadIndex, dissertation §6.4). One round confirms several reads. */
  readIndex(read: number, nowMs: number): ReadResult
  /** Serves a read at once, without a round, if the leader's lease holds (dissertation §6.4.1). */
  readLease(read: number, nowMs: number): LeaseResult
  /**
   * Transfers leadership (dissertation §3.10). Proposals are refused meanwhile. The transfer ends after an
   * election timeout, whatever its result.
   */
  transfer(to: NodeId, nowMs: number): TransferResult
  /**
   * This node is about to stop. If it leads, it transfers leadership to the voter that suits best.
   *
   * @returns that voter; null if this node does not lead, or no other voter is ready
   */
  handOver(nowMs: number): NodeId | null
  /** Adds or removes one node. `status().membership` and events show the progress. */
  changeMembership(change: MembershipChange, options: { force?: boolean }, nowMs: number): ChangeResult
  /**
   * Returns what a snapshot of the state at `index` must record. Null if the log does not hold that entry, or if an
   * older snapshot covers it.
   */
  snapshotMeta(index: LogIndex): SnapshotMeta | null
  /**
   * Drops entries up to `index`, which a durable snapshot covers, except for the last ones within the limits of `kept`
   * (default: none). A leader keeps more while a follower catches up from a snapshot. `status().first` says where the
   * log now begins.
   */
  compact(index: LogIndex, kept?: KeptEntries): void
  /**
   * Restores a snapshot of the leader that is durable on this node.
   *
   * @returns true: the core now continues from the snapshot, and the state machine must load it before it applies more
   * entries. false: this node was already further, and its state machine stays as it is
   */
  restore(meta: SnapshotMeta, nowMs: number): boolean
  /** The transfer of a snapshot to this follower has failed. It is requested again with the next heartbeat. */
  snapshotFailed(to: NodeId): void
  /** This follower has confirmed that a snapshot is installed. If it returns without it, it gets another one. */
  snapshotInstalled(to: NodeId): void
  /** Reports the round-trip time to a peer, smoothed as in RFC 6298. Only adaptive timers use it. */
  observeRtt(peer: NodeId, smoothedMs: number, varianceMs: number, nowMs: number): void
  hasReady(): boolean
  takeReady(): Ready
  /** All writes up to this `persist.seq` are durable. */
  persisted(seq: number, nowMs: number): void
  /** The state machine has applied all entries up to `index`. */
  applied(index: LogIndex): void
  status(): Status
}

/**
 * What a node finds on its disk.
 *
 * The snapshot may be of a later term than the hard state; entries may not. `entries` may begin before the end of the
 * snapshot, because these entries are kept for followers that lag. Then the first one only says what the second one
 * follows. All entries are dropped if the one at the snapshot's index is missing or has another term: the snapshot
 * became durable, and its `restored` did not.
 */
export interface Durable {
  hardState: HardState
  /** Null or absent: the log begins at index 1. */
  snapshot?: SnapshotMeta | null
  /** An operator set the voters of this node. */
  forced?: ForcedMembership | null
  entries: readonly Entry[]
}

/**
 * The voters from `term` on, set by an operator for a cluster that lost its quorum for good.
 *
 * Memberships in logs and snapshots of earlier terms no longer count. The node starts in this term and keeps its log;
 * the election among the survivors decides whose log prevails. This is unsafe: acknowledged entries that never reached
 * the survivors are lost, and an old quorum that returns would decide on its own.
 */
export interface ForcedMembership {
  readonly term: Term
  readonly voters: readonly NodeId[]
}
