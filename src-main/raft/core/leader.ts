/**
 * Leadership during one term. It begins with a no-op, is confirmed by heartbeat rounds, and ends when no quorum replies
 * (dissertation §6.2).
 */
import { becomeFollower, type Core, forgetVoteStorage, type Leader, reportRole } from './core'
import { changeLimitMs } from './membership/change'
import { updateFollowers } from './membership/effect'
import { encodeMembership } from './membership/membership'
import { quorumBallot, reachedByQuorum } from './quorum'
import { Reads, Rounds } from './reads'
import { advanceCommit, appendToLog } from './replication'
import { isHeartbeatDue } from './timers'
import { isActive, sendTimeoutNow } from './transfer'
import type { NodeId } from './types'

const NOTHING = new Uint8Array(0)

/** Becomes leader after a won election. */
export function becomeLeader(core: Core): void {
  const { config, log } = core
  const noopIndex = log.last + 1
  let uncommittedBytes = 0
  for (let i = core.commit + 1; i < noopIndex; i++) uncommittedBytes += log.entry(i).data.byteLength
  const leader: Leader = {
    role: 'leader',
    followers: new Map(),
    rounds: new Rounds(),
    reads: new Reads(),
    electedMs: core.nowMs,
    quorumAckMs: null,
    heartbeatDueMs: core.nowMs,
    noopIndex,
    uncommittedBytes,
    transfer: null,
    outpacedSinceMs: null,
    successors: new Set(),
    change: { deadlineMs: core.nowMs + changeLimitMs(core), catchUp: null },
  }
  core.state = leader
  core.yieldDueMs = Math.max(core.yieldDueMs, core.nowMs + core.timeoutsMs[1])
  core.leader = config.id
  forgetVoteStorage(core)
  updateFollowers(core, leader, noopIndex)
  reportRole(core)
  appendToLog(core, leader, 'noop', [NOTHING]) // only an entry of its own term commits earlier ones (Raft §5.4.2, §8)
  // From now on a log entry contains the forced membership. Nodes that receive this log need no operator.
  if (core.members.isForced) appendToLog(core, leader, 'config', [encodeMembership(core.members.current)])
  beginRound(core, leader)
}

/** Begins a heartbeat round, which also confirms the waiting reads. */
export function beginRound(core: Core, leader: Leader): void {
  const round = leader.rounds.begin(core.nowMs)
  leader.heartbeatDueMs = core.nowMs + core.config.heartbeatMs
  leader.reads.assign(round, Math.max(core.commit, leader.noopIndex))
  for (const follower of leader.followers.values()) {
    follower.isSilent = !isActive(core, follower)
    follower.needsHeartbeat = isHeartbeatDue(core, follower)
  }
  core.isFlushDue = true
  // The request may have been lost. A target that has followed it is in a newer term and ignores the repetition.
  if (leader.transfer?.hasSentTimeoutNow) sendTimeoutNow(core, leader, leader.transfer.to)
  acknowledgeRounds(core, leader) // a single voter is its own quorum
}

/** A follower has acknowledged a round. A quorum may have reached a newer one. */
export function acknowledgeRounds(core: Core, leader: Leader): void {
  const { members, config } = core
  const roundOf = (id: NodeId): number =>
    id === config.id ? leader.rounds.current : (leader.followers.get(id)?.round ?? 0)
  const sentMs = leader.rounds.acknowledge(reachedByQuorum(members.current, roundOf))
  if (sentMs !== null) {
    leader.quorumAckMs = sentMs
    const { events } = core.outbox
    if (events.at(-1)?.kind === 'quorumAck') events.pop() // the newest of several acknowledged rounds in one Ready is enough
    events.push({ kind: 'quorumAck', term: core.term, sentMs })
  }
  releaseReads(core, leader)
}

/**
 * Releases the reads whose round a quorum has acknowledged. None is released before an entry of this term is committed
 * (dissertation §6.4).
 */
function releaseReads(core: Core, leader: Leader): void {
  if (core.commit < leader.noopIndex) return
  for (const read of leader.reads.release(leader.rounds.acknowledged)) core.outbox.reads.push(read)
  if (leader.reads.needsRound()) core.isFlushDue = true
}

/**
 * Returns when CheckQuorum ends this leadership, unless a quorum replies before (dissertation §6.2).
 *
 * This is the *longest* election timeout after the last contact. By then every follower without contact has started an
 * election, and a shorter interruption deposes no leader.
 */
export function quorumDeadlineMs(core: Core, leader: Leader): number {
  const contactMs = (id: NodeId): number => {
    if (id === core.config.id) return core.nowMs
    const follower = leader.followers.get(id)
    return follower?.lastReplyMs ?? follower?.trackedSinceMs ?? leader.electedMs
  }
  return reachedByQuorum(core.members.current, contactMs) + core.timeoutsMs[1]
}

/**
 * Steps down if no quorum has replied for an election timeout. This is checked before every input, because the process
 * may have been paused.
 */
export function stepDownWithoutQuorum(core: Core): void {
  const { state } = core
  if (state.role !== 'leader' || !core.config.checkQuorum || core.nowMs < quorumDeadlineMs(core, state)) return
  core.outbox.events.push({ kind: 'quorumLost', term: core.term })
  becomeFollower(core, core.term, null)
}

/** The leader counts itself for its own entries once they are durable. */
export function onEntriesDurable(core: Core): void {
  if (core.state.role !== 'leader') return
  advanceCommit(core, core.state)
  releaseReads(core, core.state)
}

/**
 * Steps down, or stops campaigning, when the disk stalls.
 *
 * A leader that can't write still commits through its followers' disks, and its heartbeats prevent an election. When a
 * quorum needs its own disk, the cluster stops and no node notices (hashicorp/raft#503, etcd#13527). So a write that
 * takes longer than an election timeout ends a leadership. The node does not campaign until its disk responds. It still
 * follows and votes, because those replies wait for the disk anyway.
 *
 * A leader steps down only if the others can do without it: a quorum of them has long stored entries that its own disk
 * has not. Otherwise every commit needs this disk, whichever node leads: in a cluster of one, or while too few of the
 * others run. If all disks are slow, another leader would be no better, and no election might succeed.
 */
export function checkDisk(core: Core): void {
  const { persistence, nowMs, config, timeoutsMs, state, term } = core
  const sinceMs = persistence.waitingSinceMs
  if (core.isDiskStalled || sinceMs === null) return
  const silentMs = nowMs - sinceMs
  const limitMs = config.diskStallMs ?? timeoutsMs[1]
  const wasLeader = state.role === 'leader'
  if (wasLeader && silentMs > limitMs / 4)
    state.outpacedSinceMs = isOutpaced(core, state) ? (state.outpacedSinceMs ?? nowMs) : null
  if (silentMs <= limitMs) return
  if (wasLeader && (state.outpacedSinceMs === null || nowMs - Math.max(state.outpacedSinceMs, sinceMs) < limitMs / 2))
    return
  core.isDiskStalled = true
  core.outbox.events.push({ kind: 'diskStalled', term, silentMs, wasLeader })
  // A candidate past PreVote continues. It only waits for its own vote to be durable, and has not sent any vote request
  // yet.
  if (wasLeader || (state.role === 'candidate' && state.pre)) becomeFollower(core, term, null)
}

/** Returns whether a quorum without this node is active and has stored entries that this disk has not. */
function isOutpaced(core: Core, leader: Leader): boolean {
  const ahead = new Set<NodeId>()
  for (const follower of leader.followers.values()) {
    if (follower.match > core.log.durable && isActive(core, follower)) ahead.add(follower.id)
  }
  return quorumBallot(core.members.current, ahead, new Set()) === 'won'
}

/**
 * Returns until when this leader may serve reads without a heartbeat round; -Infinity = it has no lease (dissertation
 * §6.4.1).
 *
 * No other node can be elected for the shortest election timeout after a quorum acknowledged a round, because that
 * quorum ignores candidates. The leader's clock may be slow and a voter's fast, each by the drift bound ε. So the lease
 * is the timeout times (1 − ε) / (1 + ε).
 *
 * It relies on four conditions:
 * - CheckQuorum and lease reads are enabled on every node.
 * - Voters ignore candidates for the shortest timeout after *any* leader's append and after their own start, whatever
 *   their term (`hasRecentLeader`).
 * - The lease counts from the moment when the round was *sent*.
 * - This leader told no node to campaign in this term, because voters answer such a candidate at once.
 */
function leaseUntilMs({ config }: Core, leader: Leader): number {
  const { lease, checkQuorum, electionTimeoutMs, timers } = config
  if (!lease || !checkQuorum || leader.quorumAckMs === null || leader.successors.size > 0) return -Infinity
  const driftShare = lease.driftPpm / 1e6
  const shortestMs = timers?.kind === 'adaptive' ? Math.min(timers.floorMs, electionTimeoutMs[0]) : electionTimeoutMs[0]
  return leader.quorumAckMs + (shortestMs * (1 - driftShare)) / (1 + driftShare)
}

/**
 * Serves a read if an entry of this term is committed and the lease holds.
 *
 * @returns whether the read was served
 */
export function readByLease(core: Core, leader: Leader, read: number): boolean {
  if (core.commit < leader.noopIndex || core.nowMs >= leaseUntilMs(core, leader)) return false
  core.outbox.reads.push({ read, index: core.commit })
  return true
}
