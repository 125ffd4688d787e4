/** The leader's side of replication: sends entries, tracks the followers' progress and commits (Raft §5.3, §5.4.2). */
import { type Core, type Leader, raiseCommit } from './core'
import { broken } from './invariant'
import { onEntriesAppended, updateFollowers } from './membership/effect'
import { isVoter } from './membership/membership'
import type { Progress } from './progress'
import { reachedByQuorum } from './quorum'
import { requestSnapshot } from './snapshots'
import { advanceTransfer } from './transfer'
import type { Entry, LogIndex, Message } from './types'

type AppendReply = Extract<Message, { type: 'appendReply' }>

/** The entries sent last. Followers at the same position get the same array, so that the caller can encode it once. */
interface Batch {
  from: LogIndex
  entries: Entry[]
  bytes: number
}

/**
 * Sends every follower the entries that it lacks, and the heartbeat of a new round. The messages leave while the leader
 * writes its own log; it counts itself only when that is done (dissertation §10.2.1).
 */
export function sendAppends(core: Core, leader: Leader): void {
  let batch: Batch = { from: 0, entries: [], bytes: 0 }
  for (const follower of leader.followers.values()) {
    const isProbing = follower.mode === 'probe'
    let hasSent = false
    if (follower.next < core.log.first && !follower.waitsForReply(core.log.first)) requestSnapshot(core, follower)
    while (follower.canSendEntries() && follower.next <= core.log.last) {
      const from = follower.next
      const maxBytes = Math.min(core.config.maxBytesPerMessage, follower.window.messageBytes)
      if (batch.from !== from || batch.bytes > maxBytes) batch = batchFrom(core, from, maxBytes)
      sendAppend(core, leader, follower, batch.entries)
      follower.onEntriesSent(from + batch.entries.length - 1, batch.bytes)
      hasSent = true
    }
    // A follower answers a separate heartbeat without waiting for its disk. A probe needs none, because it is answered
    // anyway.
    if (follower.needsHeartbeat && !(isProbing && hasSent)) {
      sendAppend(core, leader, follower, [])
      follower.window.onHeartbeatSent(leader.rounds.current, core.nowMs)
    }
    follower.needsHeartbeat = false
  }
}

function batchFrom({ config, log }: Core, from: LogIndex, maxBytes: number): Batch {
  const entries = log.sliceBounded(from, config.maxEntriesPerMessage, maxBytes)
  return { from, entries, bytes: entries.reduce((sum, { data }) => sum + data.byteLength, 0) }
}

/** Handles a follower's reply of this term. */
export function onFollowerReply(core: Core, leader: Leader, follower: Progress, message: AppendReply): void {
  const { match, accepted } = message
  if (accepted && match > core.log.last)
    broken(`${core.config.id} onFollowerReply`, `${follower.id} has ${match} of ${core.log.last}`)
  if (hasLostLog(follower, message)) {
    onLogLost(core, follower, message.conflictIndex)
  } else if (hasLostSnapshot(follower, message)) {
    follower.postponeSnapshot()
  } else if (!accepted) {
    follower.onRejected(match, nextProbeIndex(core, message), core.log.first)
  } else if (follower.onAccepted(match)) {
    follower.matchRound = leader.rounds.current
    follower.measureLag(core.commit, core.nowMs)
    advanceCommit(core, leader)
  }
  advanceTransfer(core, leader)
  if (follower.next <= core.log.last) core.isFlushDue = true
}

/**
 * Returns whether the follower's log ends before an entry that it has confirmed. A reply to an earlier round may only
 * be late.
 */
function hasLostLog(
  { match, matchRound }: Progress,
  { accepted, round, conflictIndex, conflictTerm }: AppendReply,
): boolean {
  return !accepted && conflictTerm === 0 && conflictIndex <= match && round > matchRound
}

/** Returns whether the follower's log ends before a snapshot that it had installed. Its disk was emptied since. */
function hasLostSnapshot(
  { mode, installedRound, coveredIndex }: Progress,
  { accepted, round, conflictIndex }: AppendReply,
): boolean {
  return mode === 'snapshot' && !accepted && conflictIndex <= coveredIndex && round > installedRound
}

/**
 * The follower's disk was emptied or replaced. A learner gets all entries again. A voter must stop, and be removed and
 * added again: it has forgotten its votes, and entries may be committed because it had them.
 */
function onLogLost(core: Core, follower: Progress, next: LogIndex): void {
  const { config, term, members, outbox, log } = core
  const { id: to, match } = follower
  if (isVoter(members.current, to)) outbox.sendNow.push({ type: 'logLost', from: config.id, to, term, match })
  else follower.restartFrom(Math.max(next, log.first))
}

/**
 * Commits the entries that a majority has on disk, if the last of them is of the current term.
 *
 * Earlier entries are committed with it. They are never committed by counting replicas, because an older entry on a
 * majority may still be overwritten (Raft §5.4.2, figure 8).
 */
export function advanceCommit(core: Core, leader: Leader): void {
  const { members, config, log } = core
  const index = reachedByQuorum(members.current, (id) =>
    id === config.id ? log.durable : (leader.followers.get(id)?.match ?? 0),
  )
  if (index <= core.commit || log.term(index) !== core.term) return
  const isConfigNew = core.commit < members.index
  raiseCommit(core, index)
  for (const follower of leader.followers.values()) follower.measureLag(index, core.nowMs)
  if (isConfigNew && core.commit >= members.index) updateFollowers(core, leader, core.log.last + 1)
}

/**
 * Returns the next index to try after a rejection (Raft §5.3). If the leader has entries of the conflicting term, it is
 * the one after the last of them. Otherwise it is the follower's first index of that term.
 */
function nextProbeIndex(core: Core, { match: refused, conflictIndex, conflictTerm }: AppendReply): LogIndex {
  const last = conflictTerm > 0 ? core.log.lastOfTerm(conflictTerm) : null
  return last !== null && last < refused ? last + 1 : conflictIndex
}

function sendAppend(core: Core, leader: Leader, follower: Progress, entries: readonly Entry[]): void {
  const prevIndex = Math.max(follower.next, core.log.first) - 1 // `next` is before the log only while a snapshot is in transit
  const prevTerm = core.log.term(prevIndex)
  if (prevTerm === null)
    broken(`${core.config.id} sendAppend`, `${follower.id} would need ${prevIndex} of ${core.log.last}`)
  core.outbox.sendNow.push({
    type: 'append',
    from: core.config.id,
    to: follower.id,
    term: core.term,
    prevIndex,
    prevTerm,
    entries,
    commit: core.commit,
    round: leader.rounds.current,
    quorumAgeMs: leader.quorumAckMs === null ? undefined : core.nowMs - leader.quorumAckMs,
  })
}

/**
 * Appends entries of the current term to the leader's log. Followers get them with the next flush, all proposals until
 * then in one message.
 */
export function appendToLog(core: Core, leader: Leader, type: Entry['type'], data: readonly Uint8Array[]): void {
  const first = core.log.last + 1
  const entries = data.map((bytes, i) => ({ index: first + i, term: core.term, type, data: bytes }))
  core.log.append(entries)
  for (const bytes of data) leader.uncommittedBytes += bytes.byteLength
  core.isFlushDue = true
  if (type === 'config') onEntriesAppended(core, entries)
}
