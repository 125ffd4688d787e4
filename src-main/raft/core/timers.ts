/**
 * Adaptive election timeouts, which follow the network (Dynatune, arXiv 2507.15154), and backoff of heartbeats.
 *
 * The shortest timeout is ten times what TCP would wait for a reply, SRTT + 4·RTTVAR (Jacobson; RFC 6298), since an
 * election timeout should be 10 to 20 one-way delays. It is at least three heartbeats, so that two may be lost, and
 * stays between floor and ceiling. The longest timeout is twice the shortest. A follower uses the link to its leader, a
 * leader the link to its slowest voter. Without a leader, every voter's link counts, because any of their votes may be
 * needed.
 *
 * Timeouts grow at once and shrink late. One that is too short deposes a healthy leader; one that is too long costs
 * little. So shorter timeouts must be measured for a while, and the longest of them is then used.
 *
 * When the leader falls silent, the configured range returns, unless votes take longer to arrive.
 */
import type { Core, Leader } from './core'
import { allVoters } from './membership/membership'
import type { Progress } from './progress'
import { isActive } from './transfer'
import type { NodeId, RaftConfig, TimeoutReason } from './types'

const SCALE = 10
const DEVIATIONS = 4
const HEARTBEATS_MIN = 3
/** Changes below this share, or below these milliseconds, are noise. */
const CHANGE_SHARE_MIN = 0.1
const CHANGE_MS_MIN = 5
const SHRINK_AFTER_MS = 2_000

/** Returns the range of election timeouts for a link with this round-trip time. */
export function adaptiveRange(
  { floorMs, ceilingMs }: { floorMs: number; ceilingMs: number },
  heartbeatMs: number,
  smoothedMs: number,
  varianceMs: number,
): readonly [number, number] {
  const wantedMs = Math.max(floorMs, HEARTBEATS_MIN * heartbeatMs, SCALE * (smoothedMs + DEVIATIONS * varianceMs))
  const shortestMs = Math.min(ceilingMs / 2, wantedMs)
  return [shortestMs, 2 * shortestMs]
}

export function observeRoundTrip(core: Core, peer: NodeId, smoothedMs: number, varianceMs: number): void {
  const { timers, heartbeatMs } = core.config
  if (timers?.kind !== 'adaptive') return
  core.roundTrips.set(peer, { smoothedMs, varianceMs })
  const wanted = wantedTimeouts(core, timers, heartbeatMs)
  if (!wanted) return
  const [from, to] = [core.timeoutsMs[0], wanted.range[0]]
  const isNoise = Math.abs(to - from) < Math.max(CHANGE_SHARE_MIN * from, CHANGE_MS_MIN)
  if (to < from && !isNoise) return shrinkTimeouts(core, wanted)
  core.shrinking = null
  if (!isNoise) setTimeouts(core, wanted)
}

function shrinkTimeouts(core: Core, { range, reason }: Timeouts): void {
  const before = core.shrinking ?? { sinceMs: core.nowMs, range, reason }
  const longest = range[0] >= before.range[0] ? { sinceMs: before.sinceMs, range, reason } : before
  core.shrinking = longest
  if (core.nowMs - longest.sinceMs >= SHRINK_AFTER_MS) setTimeouts(core, longest)
}

/** The leader was silent for an election timeout. Its link does not matter until it is measured again. */
export function forgetLeaderLink(core: Core, leader: NodeId): void {
  const { timers, heartbeatMs, electionTimeoutMs } = core.config
  if (timers?.kind !== 'adaptive') return
  core.roundTrips.delete(leader)
  const next = candidateTimeouts(
    slowestLink(core, timers, heartbeatMs, allVoters(core.members.current)),
    electionTimeoutMs,
  )
  if (core.timeoutsMs[0] !== next.range[0]) setTimeouts(core, next)
}

interface Timeouts {
  range: readonly [number, number]
  reason: TimeoutReason
}

type Adaptive = Extract<NonNullable<RaftConfig['timers']>, { kind: 'adaptive' }>

/** Returns the timeouts that follow from the links that matter now; null = none was measured. */
function wantedTimeouts(core: Core, timers: Adaptive, heartbeatMs: number): Timeouts | null {
  const { leader, state, members, config } = core
  if (leader !== null && state.role !== 'leader') return slowestLink(core, timers, heartbeatMs, [leader])
  const slowest = slowestLink(core, timers, heartbeatMs, allVoters(members.current))
  return state.role === 'leader' ? slowest : candidateTimeouts(slowest, config.electionTimeoutMs)
}

/** A node without a leader waits for as long as votes take, and at least for the configured time. */
function candidateTimeouts(slowest: Timeouts | null, configured: readonly [number, number]): Timeouts {
  return slowest && slowest.range[0] > configured[0] ? slowest : { range: configured, reason: null }
}

function slowestLink(
  { roundTrips }: Core,
  timers: Adaptive,
  heartbeatMs: number,
  peers: readonly NodeId[],
): Timeouts | null {
  let slowest: Timeouts | null = null
  for (const peer of peers) {
    const link = roundTrips.get(peer)
    if (!link) continue
    const { smoothedMs, varianceMs } = link
    const range = adaptiveRange(timers, heartbeatMs, smoothedMs, varianceMs)
    if (slowest !== null && range[0] <= slowest.range[0]) continue
    slowest = { range, reason: { peer, smoothedMs, varianceMs } }
  }
  return slowest
}

/**
 * Sets a new range. The running timer stays as it is; from its next start on, it has the same place in the new range.
 */
function setTimeouts(core: Core, { range, reason }: Timeouts): void {
  const [fromMs, toMs] = [core.timeoutsMs[0], range[0]]
  core.timeoutsMs = range
  core.shrinking = null
  core.electionTimeoutMs *= toMs / fromMs
  core.outbox.events.push({ kind: 'timeoutChanged', fromMs, toMs, reason })
}

/**
 * Returns whether a follower gets the heartbeat of a new round.
 *
 * With backoff timers, the interval of heartbeats to a silent peer doubles up to a limit, so that a dead node costs
 * little. A peer that returns must not wait so long that it campaigns (hashicorp/raft#494). So any message from it ends
 * the backoff, and a PreVote is one. Without PreVote, the limit stays below the shortest election timeout.
 */
export function isHeartbeatDue(core: Core, follower: Progress): boolean {
  const { timers, heartbeatMs, preVote } = core.config
  if (timers?.kind !== 'backoff') return true
  const { pause } = follower
  if (isActive(core, follower)) {
    pause.ms = 0
    return true
  }
  if (core.nowMs < pause.untilMs) return false
  const boundMs = preVote ? timers.maxProbeMs : Math.min(timers.maxProbeMs, core.timeoutsMs[0] / 2)
  pause.ms = Math.max(heartbeatMs, Math.min(2 * Math.max(pause.ms, heartbeatMs), boundMs))
  pause.untilMs = core.nowMs + pause.ms
  return true
}

/** A message came from this peer, whatever it says: its heartbeats resume. */
export function resumeHeartbeats(core: Core, leader: Leader, from: NodeId): void {
  const follower = leader.followers.get(from)
  if (!follower || follower.pause.ms === 0) return
  follower.pause.ms = follower.pause.untilMs = 0
  follower.needsHeartbeat = true
  core.isFlushDue = true
}
