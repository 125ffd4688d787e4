/**
 * The core's part in snapshots (Raft §7). It holds none: it only knows where its log begins and which followers need
 * earlier entries. The data travels from node to node outside of the core.
 */
import { becomeFollower, type Core } from './core'
import { reportProgress } from './follower'
import { broken } from './invariant'
import { reportMembership } from './membership/effect'
import { stageOf } from './membership/membership'
import type { Progress } from './progress'
import { isActive } from './transfer'
import type { KeptEntries, LogIndex, NodeId, SnapshotMeta } from './types'

/** Most memory for entries that a leader keeps for followers that catch up, beyond those that its caller keeps. */
export const HELD_BYTES_MAX = 32 * 1024 * 1024
/** About how much memory an entry takes besides its data. */
const ENTRY_OVERHEAD_BYTES = 128
const NOTHING_KEPT: KeptEntries = { entries: 0, bytes: 0 }
/**
 * Nothing is kept for a follower that was silent for longer. On a slow link, the reply to a large append may take
 * seconds.
 */
export const HELD_SILENCE_MS = 15_000

/**
 * Requests a snapshot for a follower that needs compacted entries: once, and again after a transfer failed. A silent
 * follower must reply first, and then gets the newest snapshot.
 */
export function requestSnapshot(core: Core, follower: Progress): void {
  const isSettled = follower.mode === 'snapshot' && !(follower.isSnapshotDue && follower.needsHeartbeat)
  if (isSettled) return
  const cut = core.log.first - 1
  follower.becomeSnapshot(cut)
  if (isActive(core, follower)) core.outbox.snapshots.push({ to: follower.id, index: cut })
  else follower.postponeSnapshot()
}

export function snapshotFailed(core: Core, to: NodeId): void {
  if (core.state.role !== 'leader') return
  const follower = core.state.followers.get(to)
  if (follower?.mode === 'snapshot') follower.postponeSnapshot()
}

export function snapshotInstalled(core: Core, to: NodeId): void {
  if (core.state.role !== 'leader') return
  const follower = core.state.followers.get(to)
  if (follower?.mode === 'snapshot') follower.installedRound = core.state.rounds.current
}

export function snapshotMetaAt(core: Core, index: LogIndex): SnapshotMeta | null {
  const term = core.log.term(index)
  return term === null || index < core.members.firstKnownIndex
    ? null
    : { index, term, membership: core.members.at(index) }
}

/**
 * Compacts the log up to `index`, except for `kept`, or less while a follower catches up. A snapshot can only cover
 * entries that are applied and durable on this node.
 */
export function compact(core: Core, index: LogIndex, kept: KeptEntries = NOTHING_KEPT): void {
  const { log, applied, config, members } = core
  if (index > applied || index > log.durable) {
    broken(`${config.id} compact`, `to ${index}, applied ${applied}, durable ${log.durable}`)
  }
  const cut = compactionIndex(core, index - log.countKept(index, kept))
  if (cut < log.first) return
  log.compact(cut)
  members.compact(cut)
}

/**
 * Returns up to which entry a leader compacts its log.
 *
 * It keeps the entries after a snapshot that it sends until the follower has received them, too. Otherwise the follower
 * would need one snapshot after another for as long as the load lasts (etcd pauses compaction as well). Beyond
 * `HELD_BYTES_MAX` the leader compacts anyway, and it keeps nothing for a dead follower.
 */
function compactionIndex(core: Core, index: LogIndex): LogIndex {
  const { log, state } = core
  if (state.role !== 'leader') return index
  let needed = index
  for (const follower of state.followers.values()) {
    const isSilent = core.nowMs - (follower.lastReplyMs ?? follower.trackedSinceMs) > HELD_SILENCE_MS
    if (!follower.isCatchingUp || isSilent) continue
    follower.isCatchingUp = follower.coveredIndex < index
    needed = Math.min(needed, Math.max(follower.coveredIndex, log.first - 1))
  }
  let heldBytes = 0
  for (const { data } of log.slice(needed + 1, index)) heldBytes += data.byteLength + ENTRY_OVERHEAD_BYTES
  return heldBytes > HELD_BYTES_MAX ? index : needed
}

/**
 * Restores a durable snapshot.
 *
 * @returns whether the core now continues from it; false if the log was already further
 */
export function restore(core: Core, meta: SnapshotMeta): boolean {
  if (meta.term > core.term) becomeFollower(core, meta.term, null)
  const isNew = meta.index > core.commit && core.state.role !== 'leader'
  if (isNew) installSnapshot(core, meta)
  reportProgress(core)
  return isNew
}

function installSnapshot(core: Core, meta: SnapshotMeta): void {
  const { log, members, persistence } = core
  const before = members.current
  const isOfThisHistory = log.term(meta.index) === meta.term
  // Otherwise the disk would have a gap between its log and the next entry.
  if (!isOfThisHistory || log.handed < meta.index) persistence.restored(meta)
  if (isOfThisHistory) {
    log.compact(meta.index)
    members.compact(meta.index)
  } else {
    log.reset(meta.index, meta.term)
    members.reset(meta.index, meta.term, meta.membership)
    if (JSON.stringify(before) !== JSON.stringify(members.current))
      reportMembership(core, stageOf(before, members.current))
  }
  core.commit = core.applying = core.applied = meta.index
}
