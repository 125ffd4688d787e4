/** The follower's side of replication: checks, repairs and extends the log as the leader demands (Raft §5.3). */
import { becomeFollower, type Core, raiseCommit, restartElectionTimer } from './core'
import { broken, LostLog } from './invariant'
import { onEntriesAppended, onEntriesTruncated } from './membership/effect'
import type { Entry, LogIndex, Message } from './types'

type Append = Extract<Message, { type: 'append' }>
type AppendReply = Extract<Message, { type: 'appendReply' }>

/** Handles an append of the current term. Its sender is the only leader of this term (election safety, Raft §5.2). */
export function onAppend(core: Core, message: Append): void {
  const { from, term, prevIndex, prevTerm, entries } = message
  if (core.leader !== null && core.leader !== from) {
    broken(`${core.config.id} onAppend`, `${core.leader} and ${from} lead term ${term}`)
  }
  becomeFollower(core, term, from)
  core.leaderContactMs = core.nowMs
  core.leaderRound = message.round
  restartElectionTimer(core)

  if (prevIndex < core.log.first - 1) {
    onAppendBeforeLog(core, message)
    return
  }
  if (core.log.term(prevIndex) !== prevTerm) {
    rejectAppend(core, message)
    return
  }
  appendMissing(core, prevIndex, entries)
  const lastNew = prevIndex + entries.length
  const commit = Math.min(message.commit, lastNew) // after that entry this log may still differ from the leader's
  if (commit > core.commit) raiseCommit(core, commit)
  acceptAppend(core, message, lastNew)
}

/**
 * Handles an append that begins before this log. The compacted entries are committed, so the leader has the same ones.
 * Only the rest is compared.
 */
function onAppendBeforeLog(core: Core, message: Append): void {
  const prevIndex = core.log.first - 1
  const prevTerm = core.log.lastTermBefore
  const known = prevIndex - message.prevIndex
  const last = message.entries[known - 1]
  if (last && last.term !== prevTerm) {
    broken(
      `${core.config.id} onAppend`,
      `entry ${prevIndex} has term ${prevTerm} in a snapshot, ${last.term} at its leader`,
    )
  }
  onAppend(core, { ...message, prevIndex, prevTerm, entries: message.entries.slice(known) })
}

/**
 * The leader reports that this node's log ends before `match`, which the node had confirmed.
 *
 * @throws LostLog unless the log has been filled again since
 */
export function onLogLost({ config, log }: Core, match: LogIndex): void {
  if (log.last >= match) return
  throw new LostLog(
    `its log ends at entry ${log.last}, but it had confirmed entries up to ${match}: its data was deleted or replaced. ` +
      `It has forgotten its votes, too. Remove ${config.id} from the cluster, start it, and add it again`,
  )
}

/**
 * Reports to the leader, without an append, which entries are durable here and match the leader's log. The reply
 * repeats the latest round of this term. If there was none, nothing is sent.
 */
export function reportProgress(core: Core): void {
  const { config, leader, leaderRound: round, log, commit } = core
  if (leader === null || leader === config.id || round === 0) return
  const match = Math.min(commit, log.durable)
  core.outbox.sendAfterPersist.push({ ...replyTo(core, { from: leader, round }), accepted: true, match })
}

/**
 * Rejects an append of an older term, so that its sender learns of the newer one.
 *
 * The reply names round 0. Its sender may lead the current term by the time it arrives, and would mistake an old round
 * or index for a new one.
 */
export function rejectStaleLeader(core: Core, message: Append): void {
  sendReply(core, { ...replyTo(core, message), round: 0 })
}

function rejectAppend(core: Core, message: Append): void {
  const { log } = core
  const found = log.term(message.prevIndex)
  const conflictTerm = found ?? 0
  // The hint never points to a committed entry: these match, and a leader that waits for a snapshot would take the
  // reply for an old one.
  const conflictIndex =
    found === null ? log.last + 1 : Math.max(log.firstOfTerm(found) ?? message.prevIndex, core.commit + 1)
  sendReply(core, { ...replyTo(core, message), accepted: false, match: message.prevIndex, conflictIndex, conflictTerm })
}

/**
 * Accepts an append.
 *
 * A heartbeat is answered at once, with the entries that are durable here, so that a slow disk does not look like a
 * dead node. An append with entries is answered when they are durable.
 */
function acceptAppend(core: Core, message: Append, lastNew: LogIndex): void {
  const reply: AppendReply = { ...replyTo(core, message), accepted: true, match: lastNew }
  if (message.entries.length > 0) core.outbox.sendAfterPersist.push(reply)
  else sendReply(core, { ...reply, match: Math.min(lastNew, core.log.durable) })
}

/** Sends a reply that promises nothing but the current term. */
function sendReply(core: Core, reply: AppendReply): void {
  if (core.persistence.durable.term === core.term) core.outbox.sendNow.push(reply)
  else core.outbox.sendAfterPersist.push(reply)
}

function replyTo(core: Core, { from, round }: Pick<Append, 'from' | 'round'>): AppendReply {
  const { term, config } = core
  const nothing = { accepted: false, match: 0, conflictIndex: 0, conflictTerm: 0 }
  return { type: 'appendReply', from: config.id, to: from, term, round, ...nothing }
}

/**
 * Appends the entries that this log lacks. It is truncated only at a real conflict, so that a late message can't remove
 * entries that a newer one brought (Raft §5.3).
 */
function appendMissing(core: Core, prevIndex: LogIndex, entries: readonly Entry[]): void {
  const { log } = core
  let known = 0
  while (known < entries.length && log.term(prevIndex + 1 + known) === entries[known]!.term) known++
  if (known === entries.length) return
  const from = prevIndex + 1 + known
  if (from <= log.last) {
    if (from <= core.commit) {
      broken(
        `${core.config.id} appendMissing`,
        `entry ${from} is committed (to ${core.commit}) and would be overwritten`,
      )
    }
    core.outbox.events.push({ kind: 'truncated', fromIndex: from, toIndex: log.last, term: core.term })
    log.truncate(from)
    core.persistence.truncated(from)
    onEntriesTruncated(core, from)
  }
  const missing = known === 0 ? entries : entries.slice(known)
  log.append(missing)
  onEntriesAppended(core, missing)
}
