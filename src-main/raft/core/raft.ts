/**
 * The Raft state machine, where every input enters. Each call first advances time. Then `step` applies the rules on
 * terms, and the handler of the role or message runs. Equal inputs give equal outputs.
 */
import { becomeFollower, type Core, emptyOutbox } from './core'
import { createCore } from './create'
import {
  ignoresVote,
  onElectionTimeout,
  onVoteDurable,
  onLateVote,
  onMembers,
  onTimeoutNow,
  onVote,
  onVoteReply,
} from './election'
import { onAppend, onLogLost, rejectStaleLeader } from './follower'
import { broken } from './invariant'
import {
  acknowledgeRounds,
  beginRound,
  checkDisk,
  onEntriesDurable,
  quorumDeadlineMs,
  readByLease,
  stepDownWithoutQuorum,
} from './leader'
import { advanceChange, proposeChange } from './membership/change'
import { onVoteOfNonVoter } from './membership/effect'
import { appendToLog, onFollowerReply, sendAppends } from './replication'
import { compact, restore, snapshotFailed, snapshotInstalled, snapshotMetaAt } from './snapshots'
import { observeRoundTrip, resumeHeartbeats } from './timers'
import { beginTransfer, expireTransfer, handOver, yieldToHigherPriority } from './transfer'
import type {
  ChangeResult,
  Durable,
  KeptEntries,
  LeaseResult,
  LogIndex,
  MembershipChange,
  Message,
  NodeId,
  ProposeResult,
  Raft,
  RaftConfig,
  ReadResult,
  Ready,
  SnapshotMeta,
  Status,
  TransferResult,
} from './types'

/**
 * Most entries that a leader keeps uncommitted. Without a quorum nothing commits, so this bounds the memory of a
 * partitioned leader.
 */
export const MAX_UNCOMMITTED_ENTRIES = 10_000
/** Room for 64 values of the largest size (1 MiB): about one second of writing on a laptop's disk. */
const MAX_UNCOMMITTED_BYTES = 64 * 1024 * 1024
/** The caller applies entries synchronously. More of them at once would delay its heartbeats. */
const MAX_APPLY_ENTRIES = 4096

/**
 * Creates a core that starts as a follower with a random election timeout.
 *
 * @param durable what the node's disk holds
 * @param nowMs time on the caller's monotonic clock, which all later calls use, too
 * @throws BrokenInvariant if the configuration or the data on disk is invalid
 */
export function createRaft(config: RaftConfig, durable: Durable, nowMs: number): Raft {
  return new RaftNode(createCore(config, durable, nowMs))
}

class RaftNode implements Raft {
  readonly #core: Core

  constructor(core: Core) {
    this.#core = core
  }

  paused(ms: number): void {
    this.#core.persistence.paused(ms)
  }

  tick(nowMs: number): void {
    const core = this.#enter(nowMs)
    const { state } = core
    if (state.role === 'leader') {
      if (core.nowMs >= state.heartbeatDueMs) {
        beginRound(core, state)
        yieldToHigherPriority(core, state)
      }
      advanceChange(core)
    } else if (core.nowMs >= core.electionDeadlineMs) {
      onElectionTimeout(core)
    }
  }

  nextTickMs(): number {
    const core = this.#core
    const { state } = core
    if (state.role !== 'leader') return core.electionDeadlineMs
    const nextMs = Math.min(state.heartbeatDueMs, state.transfer?.deadlineMs ?? Infinity)
    return core.config.checkQuorum ? Math.min(nextMs, quorumDeadlineMs(core, state)) : nextMs
  }

  receive(message: Message, nowMs: number): void {
    const core = this.#enter(nowMs)
    const { id } = core.config
    if (message.to !== id) broken(`${id} receive`, `a ${message.type} for ${message.to}`)
    if (message.from === id) return
    const { commit, term } = core
    if (core.state.role === 'leader') resumeHeartbeats(core, core.state, message.from)
    step(core, message)
    if (core.commit < commit || core.term < term) broken(`${id} receive`, `${message.type} took commit or term back`)
  }

  propose(data: readonly Uint8Array[], nowMs: number): ProposeResult {
    const core = this.#enter(nowMs)
    const { state, log, term } = core
    if (state.role !== 'leader') return { ok: false, reason: 'not-leader', leader: core.leader, term }
    if (state.transfer) return { ok: false, reason: 'transferring', leader: state.transfer.to, term }
    let bytes = state.uncommittedBytes
    for (const value of data) bytes += value.byteLength
    if (log.last - core.commit + data.length > MAX_UNCOMMITTED_ENTRIES || bytes > MAX_UNCOMMITTED_BYTES) {
      return { ok: false, reason: 'overloaded' }
    }
    const index = log.last + 1
    appendToLog(core, state, 'command', data)
    return { ok: true, index, term }
  }

  readIndex(read: number, nowMs: number): ReadResult {
    const core = this.#enter(nowMs)
    const { state } = core
    if (state.role !== 'leader') return { ok: false, reason: 'not-leader', leader: core.leader, term: core.term }
    state.reads.add(read)
    if (state.reads.needsRound()) core.isFlushDue = true
    return { ok: true }
  }

  readLease(read: number, nowMs: number): LeaseResult {
    const core = this.#enter(nowMs)
    const { state, leader, term } = core
    if (state.role !== 'leader') return { ok: false, reason: 'not-leader', leader, term }
    return readByLease(core, state, read) ? { ok: true } : { ok: false, reason: 'no-lease' }
  }

  transfer(to: NodeId, nowMs: number): TransferResult {
    const core = this.#enter(nowMs)
    const { state, leader, term } = core
    return state.role === 'leader' ? beginTransfer(core, state, to) : { ok: false, reason: 'not-leader', leader, term }
  }

  handOver(nowMs: number): NodeId | null {
    const core = this.#enter(nowMs)
    return core.state.role === 'leader' ? handOver(core, core.state) : null
  }

  changeMembership(change: MembershipChange, { force = false }: { force?: boolean }, nowMs: number): ChangeResult {
    const core = this.#enter(nowMs)
    const { state, leader, term } = core
    return state.role === 'leader'
      ? proposeChange(core, state, change, force)
      : { ok: false, reason: 'not-leader', leader, term }
  }

  snapshotMeta(index: LogIndex): SnapshotMeta | null {
    return snapshotMetaAt(this.#core, index)
  }

  compact(index: LogIndex, kept?: KeptEntries): void {
    compact(this.#core, index, kept)
  }

  restore(meta: SnapshotMeta, nowMs: number): boolean {
    return restore(this.#enter(nowMs), meta)
  }

  snapshotFailed(to: NodeId): void {
    snapshotFailed(this.#core, to)
  }

  snapshotInstalled(to: NodeId): void {
    snapshotInstalled(this.#core, to)
  }

  observeRtt(peer: NodeId, smoothedMs: number, varianceMs: number, nowMs: number): void {
    observeRoundTrip(this.#enter(nowMs), peer, smoothedMs, varianceMs)
  }

  hasReady(): boolean {
    const { isFlushDue, outbox, persistence, term, vote, log } = this.#core
    const { sendNow, sendAfterPersist, snapshots, reads, failedReads, events } = outbox
    const waiting =
      sendNow.length + sendAfterPersist.length + snapshots.length + reads.length + failedReads.length + events.length
    return isFlushDue || waiting > 0 || persistence.hasWork(term, vote, log) || this.#applyUntil() > this.#core.applying
  }

  takeReady(): Ready {
    const core = this.#core
    if (core.state.role === 'leader') {
      if (core.state.reads.needsRound()) beginRound(core, core.state)
      if (core.isFlushDue) sendAppends(core, core.state)
    }
    core.isFlushDue = false
    const until = this.#applyUntil()
    const apply = core.log.slice(core.applying + 1, until)
    core.applying = until
    const { sendNow, sendAfterPersist, snapshots, reads, failedReads, events } = core.outbox // copying them with ... takes ten times as long
    core.outbox = emptyOutbox()
    const persist = core.persistence.take(core.term, core.vote, core.log, core.nowMs)
    return { sendNow, sendAfterPersist, snapshots, reads, failedReads, events, persist, apply }
  }

  persisted(seq: number, nowMs: number): void {
    const core = this.#enter(nowMs)
    const before = core.persistence.durable
    core.persistence.persisted(seq, core.log, core.nowMs)
    core.isDiskStalled = false
    if (core.persistence.durable !== before) onVoteDurable(core)
    onEntriesDurable(core)
    advanceChange(core)
  }

  applied(index: LogIndex): void {
    const core = this.#core
    if (index < core.applied || index > core.applying) {
      broken(`${core.config.id} applied`, `${index}, after ${core.applied}, of ${core.applying} handed out`)
    }
    core.applied = index
  }

  status(): Status {
    return statusOf(this.#core)
  }

  /**
   * Returns the last entry to apply. It must be committed, and durable on this node: a crash must not lose an entry
   * that the state machine has applied.
   */
  #applyUntil(): LogIndex {
    const { commit, log, applying } = this.#core
    return Math.max(applying, Math.min(commit, log.durable, applying + MAX_APPLY_ENTRIES))
  }

  /**
   * Advances the clock and ends what is overdue. A leader that was paused for too long must step down before it serves
   * a request.
   */
  #enter(nowMs: number): Core {
    const core = this.#core
    core.nowMs = Math.max(core.nowMs, nowMs)
    stepDownWithoutQuorum(core)
    expireTransfer(core)
    checkDisk(core)
    return core
  }
}

/** Applies the rules on terms to every message (Raft §5.1), then calls its handler. */
function step(core: Core, message: Message): void {
  if (message.type === 'vote' && onVoteOfNonVoter(core, message)) return
  if (message.term > core.term && !isPreVote(message)) {
    if (message.type === 'vote' && ignoresVote(core, message)) return // its term is not adopted either
    const isFromLeader = message.type === 'append' || message.type === 'timeoutNow' || message.type === 'logLost'
    becomeFollower(core, message.term, isFromLeader ? message.from : null)
  }
  switch (message.type) {
    case 'vote':
      return onVote(core, message)
    case 'timeoutNow':
      return message.term < core.term ? undefined : onTimeoutNow(core, message.from)
    case 'append':
      return message.term < core.term ? rejectStaleLeader(core, message) : onAppend(core, message)
    case 'voteReply':
      return message.term < core.term ? onLateVote(core, message) : onVoteReply(core, message)
    case 'logLost':
      return message.term < core.term ? undefined : onLogLost(core, message.match)
    case 'members':
      return onMembers(core, message) // the membership is committed, so the sender's term does not matter
    case 'appendReply':
      return message.term < core.term ? undefined : onAppendReply(core, message)
  }
}

/**
 * Returns whether the message is a PreVote request or a granted PreVote. Its term is the one in which the candidate
 * would campaign; no node has entered it yet.
 */
function isPreVote(message: Message): boolean {
  return (message.type === 'vote' && message.pre) || (message.type === 'voteReply' && message.pre && message.granted)
}

function onAppendReply(core: Core, message: Extract<Message, { type: 'appendReply' }>): void {
  const { state } = core
  if (state.role !== 'leader') return // it led this term and stepped down without a quorum
  const follower = state.followers.get(message.from)
  if (!follower || message.round === 0) return // round 0 replies to an append of an earlier term
  if (message.round > state.rounds.current)
    broken(`${core.config.id} onAppendReply`, `round ${message.round} never began`)
  follower.lastReplyMs = core.nowMs
  follower.isSilent = false
  follower.window.onReply(message.round, core.nowMs, core.timeoutsMs[0] / 2)
  follower.round = Math.max(follower.round, message.round)
  onFollowerReply(core, state, follower, message)
  acknowledgeRounds(core, state)
  advanceChange(core)
}

/** Returns a copy of the core's state, for status reports. */
function statusOf(core: Core): Status {
  const { config, state, log } = core
  const progress: Status['progress'] = {}
  if (state.role === 'leader') {
    for (const { id, match, next, lastReplyMs, mode } of state.followers.values())
      progress[id] = { match, next, lastReplyMs, mode }
  }
  return {
    id: config.id,
    role: state.role,
    term: core.term,
    leader: core.leader,
    vote: core.vote,
    commit: core.commit,
    applied: core.applied,
    first: log.first,
    last: log.last,
    durable: log.durable,
    electionTimeoutMs: core.electionTimeoutMs,
    membership: core.members.newest,
    membershipIndex: core.members.index,
    transferTo: state.role === 'leader' ? (state.transfer?.to ?? null) : null,
    isDiskStalled: core.isDiskStalled,
    progress,
  }
}
