/**
 * Leadership transfer (dissertation §3.10). The leader refuses proposals, brings the target up to date and tells it to
 * campaign at once. If it hears of no newer term within an election timeout, it continues to lead, at least for now.
 */
import type { Core, Leader } from './core'
import { isJoint } from './membership/membership'
import { preferredLeader, yieldPause } from './priority'
import type { Progress } from './progress'
import type { NodeId, TransferResult } from './types'

export function beginTransfer(core: Core, leader: Leader, to: NodeId): TransferResult {
  const { config, members, nowMs, term } = core
  if (to === config.id) return { ok: false, reason: 'self' }
  const follower = leader.followers.get(to)
  if (!follower || !members.current.voters.includes(to)) return { ok: false, reason: 'not-a-voter' }
  const isChanging = isJoint(members.current) || core.commit < members.index
  if (leader.transfer || isChanging) return { ok: false, reason: 'busy' }
  if (!isActive(core, follower)) return { ok: false, reason: 'silent' }
  leader.transfer = { to, deadlineMs: nowMs + core.timeoutsMs[0], hasSentTimeoutNow: false }
  core.outbox.events.push({ kind: 'transfer', term, to, stage: 'begun' })
  advanceTransfer(core, leader)
  return { ok: true }
}

/**
 * Transfers leadership to the voter that suits best, because this node is about to stop.
 *
 * @returns that voter; null if no other one is ready
 */
export function handOver(core: Core, leader: Leader): NodeId | null {
  if (leader.transfer) return leader.transfer.to
  const ready = readyVoters(core, leader).toSorted((a, b) => a.lagMs - b.lagMs)
  const to = preferredLeader(
    { priority: -1, peerPriorities: core.config.peerPriorities ?? {} },
    ready.map(({ id }) => id),
  )
  return to !== null && beginTransfer(core, leader, to).ok ? to : null
}

/** Tells the target to campaign once it has all entries. */
export function advanceTransfer(core: Core, leader: Leader): void {
  const { transfer } = leader
  if (!transfer || transfer.hasSentTimeoutNow || leader.followers.get(transfer.to)?.match !== core.log.last) return
  transfer.hasSentTimeoutNow = true
  sendTimeoutNow(core, leader, transfer.to)
}

export function sendTimeoutNow(core: Core, leader: Leader, to: NodeId): void {
  leader.successors.add(to)
  core.outbox.sendNow.push({ type: 'timeoutNow', from: core.config.id, to, term: core.term })
}

/**
 * Ends a transfer whose time limit has expired, so that this leader accepts proposals again. A target that was told to
 * campaign, now or in an earlier transfer, may still do so, for example when its disk is slow.
 */
export function expireTransfer(core: Core): void {
  const { state, nowMs, term } = core
  if (state.role !== 'leader' || !state.transfer) return
  const { to, deadlineMs } = state.transfer
  if (nowMs < deadlineMs) return
  state.transfer = null
  core.outbox.events.push({ kind: 'transfer', term, to, stage: state.successors.has(to) ? 'unknown' : 'given-up' })
}

/**
 * Transfers leadership to a voter of higher priority, if one is ready (`priority.ts`). This is checked with each
 * heartbeat.
 */
export function yieldToHigherPriority(core: Core, leader: Leader): void {
  if (core.nowMs < core.yieldDueMs || leader.transfer) return
  const timeoutMs = core.timeoutsMs[1]
  const ready = readyVoters(core, leader).filter(({ lagMs }) => lagMs < core.timeoutsMs[0])
  const to = preferredLeader(
    core.config,
    ready.map(({ id }) => id),
  )
  if (to === null || !beginTransfer(core, leader, to).ok) return
  const { atMs, pause } = core.lastYield
  core.lastYield = { atMs: core.nowMs, pause: yieldPause(pause, (core.nowMs - atMs) / timeoutMs) }
  core.yieldDueMs = core.nowMs + core.lastYield.pause * timeoutMs
}

/** Returns the other voters that respond and have all committed entries. */
function readyVoters(core: Core, leader: Leader): Progress[] {
  const { members, commit } = core
  return [...leader.followers.values()].filter(
    (follower) =>
      members.current.voters.includes(follower.id) &&
      isActive(core, follower) &&
      follower.mode === 'replicate' &&
      follower.match >= commit,
  )
}

/** Returns whether a follower has replied within the shortest election timeout. */
export function isActive(core: Core, follower: Progress): boolean {
  return core.nowMs - (follower.lastReplyMs ?? follower.trackedSinceMs) < core.timeoutsMs[0]
}
