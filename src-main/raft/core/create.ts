/** Creates a core from the data on disk: checks it, then restores the log, the membership and the hard state. */
import { type Core, drawElectionTimeout, emptyOutbox } from './core'
import { broken } from './invariant'
import { RaftLog } from './log'
import { reportMembership } from './membership/effect'
import { MembershipHistory } from './membership/history'
import { decodeMembership } from './membership/membership'
import { Persistence } from './persistence'
import { PRIORITY_MAX } from './priority'
import type { Durable, Entry, HardState, LogIndex, Membership, RaftConfig, SnapshotMeta, Term } from './types'

/**
 * Returns a core for this configuration and disk.
 *
 * @throws BrokenInvariant if one of them is invalid
 */
export function createCore(config: RaftConfig, durable: Durable, nowMs: number): Core {
  checkConfig(config)
  const snapshot = durable.snapshot ?? null
  const found =
    snapshot === null
      ? { base: LOG_START, entries: durable.entries, isContinuous: true }
      : logAfterSnapshot(snapshot, durable.entries)
  const log = new RaftLog(found.entries, found.base)
  const lastTerm = found.entries.at(-1)?.term ?? 0
  const known = durable.hardState.term
  if (lastTerm > known) broken(`${config.id} create`, `the log has term ${lastTerm}, the hard state only ${known}`)
  const forced = durable.forced ?? null
  const { term, vote } = withTermOf(forced, withTermOf(snapshot, durable.hardState))
  const persistence = new Persistence(durable.hardState)
  if (snapshot !== null && !found.isContinuous) persistence.restored(snapshot)
  const max = config.electionTimeoutMs[1]
  const start = snapshot?.index ?? 0
  const core: Core = {
    config,
    log,
    members: membersOf(config, { snapshot, entries: found.entries, forced }),
    outbox: emptyOutbox(),
    persistence,
    nowMs,
    term,
    vote,
    leader: null,
    leaderContactMs: nowMs,
    leaderRound: 0,
    commit: start,
    applying: start,
    applied: start,
    timeoutsMs: config.electionTimeoutMs,
    shrinking: null,
    roundTrips: new Map(),
    electionTimeoutMs: max,
    electionDeadlineMs: nowMs + max,
    state: { role: 'follower' },
    voteStorage: { ownMs: 0, lateMs: 0, campaigns: [] },
    pendingTransferTo: null,
    yieldDueMs: nowMs,
    lastYield: { atMs: nowMs, pause: 0 },
    membershipSinceMs: nowMs,
    isDiskStalled: false,
    isFlushDue: false,
    reportedRole: null,
  }
  drawElectionTimeout(core)
  if (isOnlyVoter(core)) core.electionDeadlineMs = nowMs
  if (core.members.isForced) reportMembership(core, 'forced')
  return core
}

/**
 * Returns whether this node forms a quorum alone, so that it can campaign at once.
 *
 * The entry that made it the only voter must be committed. Until then, the leader that appended the entry may still
 * lead and hold a lease that relies on this node. If an operator made it the only voter, there is no such leader.
 */
function isOnlyVoter({ config, members, commit }: Core): boolean {
  const { voters, outgoing } = members.current
  return (
    voters.length === 1 &&
    voters[0] === config.id &&
    outgoing.length === 0 &&
    (members.index <= commit || members.isForced)
  )
}

function checkConfig(config: RaftConfig): void {
  const { id, voters, learners = [], heartbeatMs, priority = PRIORITY_MAX, timers } = config
  const [min, max] = config.electionTimeoutMs
  const names = [...voters, ...learners]
  if (voters.length === 0) broken(`${id} create`, 'there is no voter')
  if (new Set(names).size !== names.length) broken(`${id} create`, `a node is named twice: ${names.join(' ')}`)
  if (timers?.kind === 'adaptive' && !(timers.floorMs > 0 && timers.ceilingMs >= 2 * timers.floorMs)) {
    broken(
      `${id} create`,
      `adaptive timeouts from ${timers.floorMs} to ${timers.ceilingMs}: the ceiling has to be twice the floor`,
    )
  }
  if (!(priority >= 0 && priority <= PRIORITY_MAX)) broken(`${id} create`, `priority ${priority}`)
  if (!(min > 0 && min <= max && heartbeatMs > 0))
    broken(`${id} create`, `timeouts ${min}…${max}, heartbeat ${heartbeatMs}`)
}

/**
 * Returns the hard state, raised to the term of `from`.
 *
 * A snapshot or a forced membership is durable in its own file, perhaps before its term is. The node then starts in
 * that term with a free vote. It can't have voted in it, because a vote is sent only once its term is durable.
 */
function withTermOf(from: { term: Term } | null, hardState: HardState): HardState {
  return from !== null && from.term > hardState.term ? { term: from.term, vote: null } : hardState
}

/** The position before the first entry. */
const LOG_START = { index: 0, term: 0 }

interface LoadedLog {
  /** Position of the entry before `entries`. */
  base: { index: LogIndex; term: Term }
  entries: readonly Entry[]
  isContinuous: boolean
}

/**
 * Returns the entries that continue a snapshot.
 *
 * A log that does not reach the snapshot, or has another term there, is obsolete. It is left over from a crash after
 * the snapshot became durable and before the log was reset.
 */
function logAfterSnapshot({ index, term }: SnapshotMeta, entries: readonly Entry[]): LoadedLog {
  const base = { index, term }
  const first = entries[0]
  if (first === undefined) return { base, entries, isContinuous: false }
  if (first.index === index + 1) return { base, entries, isContinuous: true }
  if (first.index > index + 1) broken('create', `the log begins at ${first.index}, the snapshot ends at ${index}`)
  if (entries[index - first.index]?.term !== term) return { base, entries: [], isContinuous: false }
  return first.index === LOG_START.index + 1
    ? { base: LOG_START, entries, isContinuous: true }
    : { base: first, entries: entries.slice(1), isContinuous: true }
}

function membersOf(
  { voters, learners = [] }: RaftConfig,
  { snapshot, entries, forced }: Omit<Durable, 'hardState'>,
): MembershipHistory {
  const first: { index: LogIndex; term: Term; membership: Membership } = snapshot ?? {
    ...LOG_START,
    membership: { voters, outgoing: [], learners },
  }
  const members = new MembershipHistory(first.index, first.term, first.membership, forced)
  for (const { index, term, type, data } of entries)
    if (index > first.index && type === 'config') members.append(index, term, decodeMembership(data))
  return members
}
