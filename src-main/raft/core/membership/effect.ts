/**
 * Puts memberships into effect. A node uses the newest one in its log, committed or not (Raft §6). Removed nodes are
 * told once their removal is committed, and again whenever they campaign.
 */
import type { Core, Leader } from '../core'
import { Progress } from '../progress'
import type { Entry, LogIndex, Message, NodeId } from '../types'
import type { Configuration } from './history'
import { allMembers, decodeMembership, isVoter, stageOf } from './membership'

/** Entries were appended to this node's log. */
export function onEntriesAppended(core: Core, entries: readonly Entry[]): void {
  for (const entry of entries) {
    if (entry.type !== 'config') continue
    const before = core.members.current
    core.members.append(entry.index, entry.term, decodeMembership(entry.data))
    reportMembership(core, stageOf(before, core.members.current))
    if (core.state.role === 'leader') updateFollowers(core, core.state, entry.index)
  }
}

/** The entries from `index` on were removed from this node's log. */
export function onEntriesTruncated(core: Core, index: LogIndex): void {
  if (core.members.truncate(index)) reportMembership(core, 'undone')
}

/**
 * Updates which followers a leader sends entries to: the members, and removed nodes until their removal is committed.
 * Then it tells them.
 *
 * @param next first entry to send to a new follower
 */
export function updateFollowers(core: Core, leader: Leader, next: LogIndex): void {
  const { config, members, commit } = core
  const wanted = new Set<NodeId>(allMembers(members.current))
  if (commit < members.index) for (const id of allMembers(members.at(commit))) wanted.add(id)
  for (const id of wanted) {
    if (id !== config.id && !leader.followers.has(id))
      leader.followers.set(id, new Progress(id, next, config, core.nowMs))
  }
  for (const id of leader.followers.keys()) {
    if (wanted.has(id)) continue
    sendMembers(core, id)
    leader.followers.delete(id)
  }
}

/**
 * Handles a vote request from a node without a vote in the newest committed membership, and tells that node the
 * membership.
 *
 * @returns whether the request and its term are ignored. They are if the node's log does not go beyond the committed
 * entries: it can't win, or now knows of its removal. Otherwise a removed node would depose one leader after another
 * (dissertation §4.2.3)
 */
export function onVoteOfNonVoter(
  core: Core,
  { from, lastIndex, lastTerm }: Extract<Message, { type: 'vote' }>,
): boolean {
  const { index, term, membership } = newestCommitted(core)
  if (isVoter(membership, from)) return false
  sendMembers(core, from)
  return lastTerm < term || (lastTerm === term && lastIndex <= index)
}

function sendMembers(core: Core, to: NodeId): void {
  const { index, term: entryTerm, membership } = newestCommitted(core)
  core.outbox.sendNow.push({ type: 'members', from: core.config.id, to, term: core.term, index, entryTerm, membership })
}

/**
 * Returns the newest committed membership that this node knows, as of the newest committed entry.
 *
 * The entry that introduced it would not be enough: a node whose addition was lost with its leader has that entry, too,
 * and would go on to believe that it is a member.
 */
function newestCommitted({ members, commit, log }: Core): Configuration {
  return members.learned ?? { index: commit, term: log.term(commit) ?? 0, membership: members.at(commit) }
}

/** Records the time of a membership change on this node, and reports the change. */
export function reportMembership(core: Core, stage: 'learner' | 'joint' | 'final' | 'undone' | 'forced'): void {
  core.membershipSinceMs = core.nowMs
  const { term, members, log } = core
  const index = stage === 'forced' ? log.last : members.index
  core.outbox.events.push({ kind: 'membership', term, index, membership: members.current, stage })
}
