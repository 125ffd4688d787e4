/** The state of one Raft node, and its changes of role. The other rules are in the modules that take a `Core`. */
import { broken } from './invariant'
import type { RaftLog } from './log'
import type { MembershipHistory } from './membership/history'
import type { Persistence } from './persistence'
import { timeoutFactor } from './priority'
import type { Progress } from './progress'
import type { Reads, Rounds } from './reads'
import type { LogIndex, NodeId, RaftConfig, Ready, Role, Term, TimeoutReason } from './types'

interface Follower {
  role: 'follower'
}

export interface Candidate {
  role: 'candidate'
  /** A PreVote round: the term is not raised, and no vote is given (dissertation §9.6). */
  pre: boolean
  granted: Set<NodeId>
  refused: Set<NodeId>
  /** The leader whose silence led to this campaign, and the time of its last append. */
  suspect: { leader: NodeId; sinceMs: number } | null
}

export interface VoteStorage {
  /** This node's last write; 0 = none has finished. */
  ownMs: number
  /** The last vote that came too late; 0 = none did. */
  lateMs: number
  /** This node's newest campaigns, oldest first, and when they began. */
  campaigns: { term: Term; sinceMs: number }[]
}

/** A leadership transfer in progress (dissertation §3.10). */
export interface Transfer {
  to: NodeId
  deadlineMs: number
  /** The target has all entries and was told to campaign. */
  hasSentTimeoutNow: boolean
}

export interface Leader {
  role: 'leader'
  followers: Map<NodeId, Progress>
  rounds: Rounds
  reads: Reads
  electedMs: number
  /** When the newest round began that a quorum has acknowledged. */
  quorumAckMs: number | null
  heartbeatDueMs: number
  /**
   * Index of the no-op that began this term. From here on, the leader may commit by counting replicas (Raft §5.4.2).
   */
  noopIndex: LogIndex
  /** Size of the data in all entries after the commit index. */
  uncommittedBytes: number
  transfer: Transfer | null
  /** Since when a quorum without this node has stored entries that its own slow disk has not; see `checkDisk`. */
  outpacedSinceMs: number | null
  /**
   * Nodes that were told to campaign in this term, and may still do so. Voters grant that campaign even if they still
   * hear this leader, so the leader has no lease.
   */
  successors: Set<NodeId>
  /** State of a membership change in progress. */
  change: {
    /** When the current step is undone. */
    deadlineMs: number
    /** The current round of catching up. `target` was the end of the log when the round began. */
    catchUp: { target: LogIndex; sinceMs: number } | null
  }
}

/** What the caller has not taken yet. */
type Outbox = Omit<Ready, 'persist' | 'apply'>

export const emptyOutbox = (): Outbox => ({
  sendNow: [],
  sendAfterPersist: [],
  snapshots: [],
  reads: [],
  failedReads: [],
  events: [],
})

export interface Core {
  readonly config: RaftConfig
  readonly log: RaftLog
  readonly members: MembershipHistory
  /** When the membership last changed on this node, or when this process started. */
  membershipSinceMs: number
  outbox: Outbox
  readonly persistence: Persistence
  /** Latest time that the caller passed in. It never decreases. */
  nowMs: number
  term: Term
  vote: NodeId | null
  /** Leader of the current term; null while it is unknown. */
  leader: NodeId | null
  /** When the last append of any leader arrived; before the first one, when this process started. */
  leaderContactMs: number
  /** Newest heartbeat round received from `leader`; 0 = none. */
  leaderRound: number
  commit: LogIndex
  /** Last entry handed out in `Ready.apply`. */
  applying: LogIndex
  /** Last entry that the caller's state machine has applied. */
  applied: LogIndex
  /** Range from which election timeouts are drawn: the configured one, or the one that adaptive timers chose. */
  timeoutsMs: readonly [number, number]
  /**
   * Adaptive timers: a shorter range that has not taken effect yet. It is the longest of those measured since
   * `sinceMs`.
   */
  shrinking: { sinceMs: number; range: readonly [number, number]; reason: TimeoutReason } | null
  /** Latest round-trip time of each link, for adaptive timers only. */
  readonly roundTrips: Map<NodeId, { smoothedMs: number; varianceMs: number }>
  electionTimeoutMs: number
  electionDeadlineMs: number
  state: Follower | Candidate | Leader
  /** How long it takes to store a vote, as measured since this node last knew a leader. */
  readonly voteStorage: VoteStorage
  /** Target of the transfer that this node began as leader. It is kept until the next leader is known. */
  pendingTransferTo: NodeId | null
  /**
   * When this node, as leader, next looks for a voter of higher priority. The time outlasts a term, because an attempt
   * may end the leadership.
   */
  yieldDueMs: number
  /** The last such attempt, and for how many election timeouts this node then waits. */
  lastYield: { atMs: number; pause: number }
  /** The disk has not finished a write in time: this node neither leads nor campaigns. */
  isDiskStalled: boolean
  /** A leader may have messages for its followers. */
  isFlushDue: boolean
  /** The last role event. Only changes are reported. */
  reportedRole: { role: Role; term: Term; leader: NodeId | null } | null
}

/**
 * Becomes a follower in `term` under `leader`; null = not known yet. A newer term clears the vote (Raft §5.1).
 *
 * A new leader brings a new election timeout, which applies when the timer next restarts. The node with the shortest
 * one usually wins an election. If the others kept theirs, the crash of each leader would take longer to notice than
 * that of the one before.
 */
export function becomeFollower(core: Core, term: Term, leader: NodeId | null): void {
  if (term < core.term) broken(`${core.config.id} becomeFollower`, `term would fall from ${core.term} to ${term}`)
  const former = core.state
  if (term > core.term) {
    core.term = term
    core.vote = null
    core.leaderRound = 0
  }
  if (leader !== core.leader || leader === null) core.leaderRound = 0
  if (leader !== core.leader && leader !== null) core.electionTimeoutMs = randomTimeoutMs(core)
  core.leader = leader
  if (leader !== null) forgetVoteStorage(core)
  core.state = { role: 'follower' }
  if (former.role === 'leader') {
    for (const read of former.reads.drain()) core.outbox.failedReads.push(read)
    if (former.transfer) core.pendingTransferTo = former.transfer.to
    drawElectionTimeout(core) // a leader has no election timer that could continue
  }
  reportRole(core)
}

/**
 * Draws a new election timeout and starts it now.
 *
 * Only an append from the current leader, a granted vote or a new election may restart the timer (Raft §5.2). Otherwise
 * a node that can't win could delay those that can.
 */
export function drawElectionTimeout(core: Core): void {
  core.electionTimeoutMs = randomTimeoutMs(core)
  restartElectionTimer(core)
}

function randomTimeoutMs({ timeoutsMs: [min, max], config }: Core): number {
  return (min + config.random() * (max - min)) * timeoutFactor(config.priority)
}

export function restartElectionTimer(core: Core): void {
  core.electionDeadlineMs = core.nowMs + core.electionTimeoutMs
}

/** A leader is known, so the next election starts without these measurements. */
export function forgetVoteStorage({ voteStorage }: Core): void {
  voteStorage.ownMs = voteStorage.lateMs = 0
  voteStorage.campaigns.length = 0
}

export function reportRole(core: Core): void {
  const { reportedRole, term, leader, pendingTransferTo: to } = core
  if (to !== null && leader !== null) {
    core.pendingTransferTo = null
    core.outbox.events.push({ kind: 'transfer', term, to, stage: leader === to ? 'done' : 'given-up' })
  }
  const role = core.state.role
  if (reportedRole && reportedRole.role === role && reportedRole.term === term && reportedRole.leader === leader) return
  core.reportedRole = { role, term, leader }
  core.outbox.events.push({ kind: 'role', role, term, leader })
}

/** Raises the commit index. It never decreases and never passes the end of the log. */
export function raiseCommit(core: Core, index: LogIndex): void {
  if (index <= core.commit || index > core.log.last) {
    broken(`${core.config.id} commit`, `from ${core.commit} to ${index} in a log that ends at ${core.log.last}`)
  }
  if (core.state.role === 'leader') {
    for (let i = core.commit + 1; i <= index; i++) core.state.uncommittedBytes -= core.log.entry(i).data.byteLength
  }
  core.commit = index
}
