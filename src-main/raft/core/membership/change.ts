/**
 * Membership changes, one node at a time (Raft §6, dissertation §4.2 and §4.3). Each step is a log entry:
 *
 * - A new voter first becomes a learner that is `joining`, unless it is added `atOnce`. It has caught up when it
 *   acknowledges all entries that the log held when that round of catching up began, within the shortest election
 *   timeout.
 * - Then old and new voters decide together (`joint`). When this entry is committed, the leader appends the final
 *   membership.
 * - The removal of a voter starts with the joint step, also if it stays as a learner. Learners are added and removed in
 *   one step, because they change no majority.
 * - The first two steps have a time limit (`changeLimitMs`). When it expires, the membership from before the change
 *   returns. The old voters can decide that, because their majority is part of every joint one. A new leader finds the
 *   step in its log and continues it, with a time limit of its own. The final step is never undone.
 * - Changes of leader do not prolong the wait for a new voter that does not respond. Its limit runs from the time when
 *   the leader's log received the step.
 * - The removal of a node that is being added undoes the addition in the same way, at once.
 * - A leader that removed itself leads until that entry is committed. Then it tells a voter with all entries to
 *   campaign.
 */
import { becomeFollower, type Core, type Leader } from '../core'
import { majorityOf } from '../quorum'
import { appendToLog } from '../replication'
import { isActive, sendTimeoutNow } from '../transfer'
import type { ChangeInProgress, ChangeResult, Membership, MembershipChange, NodeId } from '../types'
import { encodeMembership, isJoint, nodeBeingAdded } from './membership'

const CHANGE_LIMIT_MS = 60_000

export function proposeChange(core: Core, leader: Leader, change: MembershipChange, force: boolean): ChangeResult {
  const { commit, members } = core
  if (commit < leader.noopIndex) return { ok: false, reason: 'not-ready' } // a change of an earlier leader could still take effect
  const { current } = members
  const inProgress = changeInProgress(core, leader)
  if (inProgress?.kind === 'add' && 'remove' in change && change.remove === inProgress.node) {
    appendMembership(core, leader, withoutLearner(beforeChange(current), change.remove))
    return { ok: true, index: core.log.last }
  }
  if (inProgress) return { ok: false, reason: 'busy', inProgress }
  const next = 'add' in change ? withAdded(current, change) : withRemoved(current, change.remove)
  if (typeof next === 'string') return { ok: false, reason: next }
  const lack = force ? null : missingQuorum(core, leader, current, next)
  if (lack) return { ok: false, reason: 'would-lose-quorum', ...lack }
  appendMembership(core, leader, next)
  return { ok: true, index: core.log.last }
}

/** Returns what prevents another change; null if nothing does. */
function changeInProgress({ commit, members }: Core, { transfer }: Leader): ChangeInProgress | null {
  const { current } = members
  if (transfer) return { kind: 'transfer', node: transfer.to }
  const added = nodeBeingAdded(current)
  if (added !== undefined) return { kind: 'add', node: added }
  if (isJoint(current)) return { kind: 'remove', node: current.outgoing.find((id) => !current.voters.includes(id))! }
  return commit < members.index ? { kind: 'commit' } : null
}

/**
 * Takes the next step of a change in progress, if it is possible, or undoes the change if its time limit has expired.
 */
export function advanceChange(core: Core): void {
  const { state, members, config, commit, nowMs } = core
  if (state.role !== 'leader') return
  const { current, index } = members
  if (isJoint(current)) {
    if (commit >= index)
      appendMembership(core, state, { voters: current.voters, outgoing: [], learners: current.learners })
    else if (nowMs >= state.change.deadlineMs) appendMembership(core, state, beforeChange(current))
  } else if (current.joining !== undefined) {
    if (commit >= index && hasCaughtUp(core, state, current.joining))
      appendMembership(core, state, jointWith(current, current.joining))
    else if (nowMs >= state.change.deadlineMs || isOverdue(core, state, current.joining))
      appendMembership(core, state, beforeChange(current))
  } else if (commit >= index && !current.voters.includes(config.id)) {
    stepDownAfterRemoval(core, state)
  }
}

/**
 * Returns whether a new voter does not respond, and the time limit has passed since this node learned of its addition.
 */
function isOverdue(core: Core, leader: Leader, joining: NodeId): boolean {
  const follower = leader.followers.get(joining)
  const isSilent = follower !== undefined && !isActive(core, follower)
  return isSilent && core.nowMs >= core.membershipSinceMs + changeLimitMs(core)
}

function appendMembership(core: Core, leader: Leader, next: Membership): void {
  leader.change = { deadlineMs: core.nowMs + changeLimitMs(core), catchUp: null }
  appendToLog(core, leader, 'config', [encodeMembership(next)])
}

export function changeLimitMs({ config }: Core): number {
  return config.changeLimitMs ?? CHANGE_LIMIT_MS
}

type Adding = Extract<MembershipChange, { add: NodeId }>

function withAdded(
  { voters, learners }: Membership,
  { add: id, asLearner = false, atOnce = false }: Adding,
): Membership | 'already-member' | 'last-voter' {
  if (asLearner ? learners.includes(id) : voters.includes(id)) return 'already-member'
  if (voters.includes(id))
    return voters.length === 1
      ? 'last-voter'
      : { ...withoutVoter(voters, id), learners: [...learners, id], learnersBefore: learners }
  if (atOnce) return jointWith({ voters, outgoing: [], learners }, id)
  const all = learners.includes(id) ? learners : [...learners, id]
  return asLearner
    ? { voters, outgoing: [], learners: all }
    : { voters, outgoing: [], learners: all, joining: id, learnersBefore: learners }
}

function jointWith({ voters, learners, learnersBefore }: Membership, id: NodeId): Membership {
  return {
    voters: [...voters, id],
    outgoing: voters,
    learners: learners.filter((other) => other !== id),
    learnersBefore,
  }
}

/** Returns the membership from before the change in progress. */
function beforeChange(current: Membership): Membership {
  const { voters, outgoing, learners, learnersBefore } = current
  return { voters: isJoint(current) ? outgoing : voters, outgoing: [], learners: learnersBefore ?? learners }
}

function withoutLearner({ voters, learners }: Membership, id: NodeId): Membership {
  return { voters, outgoing: [], learners: learners.filter((other) => other !== id) }
}

function withRemoved(current: Membership, id: NodeId): Membership | 'not-a-member' | 'last-voter' {
  const { voters, learners } = current
  if (learners.includes(id)) return withoutLearner(current, id)
  if (!voters.includes(id)) return 'not-a-member'
  if (voters.length === 1) return 'last-voter'
  return { ...withoutVoter(voters, id), learners }
}

/** Returns the joint step that takes the vote of a node. */
function withoutVoter(voters: readonly NodeId[], id: NodeId): Pick<Membership, 'voters' | 'outgoing'> {
  return { voters: voters.filter((other) => other !== id), outgoing: voters }
}

/**
 * Returns null if the active voters form a majority of the new membership; otherwise those voters and how many are
 * needed.
 *
 * A voter that is being added does not count as active: it has proved nothing yet. A single voter may still add a
 * second one, because it could never grow otherwise.
 */
function missingQuorum(
  core: Core,
  leader: Leader,
  current: Membership,
  next: Membership,
): { answering: NodeId[]; needed: number } | null {
  const isGrowing = next.joining !== undefined
  if (isGrowing && current.voters.length === 1) return null
  const needed = majorityOf(isGrowing ? next.voters.length + 1 : next.voters.length)
  const answering = activeVoters(core, leader, next.voters)
  return answering.length < needed ? { answering, needed } : null
}

function activeVoters(core: Core, leader: Leader, voters: readonly NodeId[]): NodeId[] {
  return voters.filter((id) => {
    const follower = leader.followers.get(id)
    return follower ? isActive(core, follower) : id === core.config.id
  })
}

/**
 * Returns whether a new voter has caught up (dissertation §4.2.1). The number of rounds is not limited: the time limit
 * of the step ends a change that does not converge.
 */
function hasCaughtUp(core: Core, leader: Leader, id: NodeId): boolean {
  const { change, followers } = leader
  const match = followers.get(id)?.match ?? 0
  change.catchUp ??= { target: core.log.last, sinceMs: core.nowMs }
  if (match < change.catchUp.target) return false
  const tookMs = core.nowMs - change.catchUp.sinceMs
  change.catchUp = { target: core.log.last, sinceMs: core.nowMs }
  if (tookMs > core.timeoutsMs[0]) return false
  const voters = [...core.members.current.voters, id]
  return activeVoters(core, leader, voters).length >= majorityOf(voters.length)
}

function stepDownAfterRemoval(core: Core, leader: Leader): void {
  for (const follower of leader.followers.values()) {
    if (follower.match < core.log.last || !core.members.current.voters.includes(follower.id)) continue
    sendTimeoutNow(core, leader, follower.id)
    break
  }
  becomeFollower(core, core.term, null)
}
