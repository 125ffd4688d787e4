/**
 * Decides whether the cluster serves its clients, and names the cause if it does not. The functions are pure; times are
 * in ms.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { isNearlyAllBad } from '@shared/run/figures/impact'

const say = message.lab.service

export type ServiceLevel = 'SERVING' | 'DEGRADED' | 'NOT SERVING'

export interface ServiceState {
  state: ServiceLevel
  /** one line; empty while the cluster serves */
  reason: Message | ''
}

/** The measurements at one moment. */
export interface ServiceReadings {
  voters: number
  /** voters with a running process */
  running: number
  /** largest number of running voters that one of them reaches in both directions, including itself */
  reachable: number
  /** null = there is no leader that a quorum acknowledges */
  leader: { node: string; isCutFromClients: boolean } | null
  /** how long there has been no leader; 0 while there is one */
  leaderlessMs: number
  /** elections in quick succession, and how long they have been going on */
  elections: { count: number; forMs: number }
  /** ratio of good requests in the last second, 0…1; null = there were no requests */
  availability: number | null
  /** time since the last good request; null = there was none yet */
  unservedMs: number | null
  /** lowest availability of a healthy service, 0…1 */
  objective: number
  /** the time after which an answer is late; absent = there is no limit */
  timeLimitMs?: number | undefined
}

/**
 * With a known cause, an outage is reported after this time without a good request. Otherwise it takes a whole second.
 */
const SILENCE_MS = 400
const LEADERLESS_MS = 500
/** A single late heartbeat is ignored as long as requests succeed. */
const LATE_HEARTBEAT_MS = 300
const UNSTABLE_ELECTIONS = 3

/** Returns the state at one moment, without regard to earlier ones. */
export function serviceStateOf(now: ServiceReadings): ServiceState {
  const hasQuorum = now.leader !== null || now.reachable > now.voters / 2 // a quorum acknowledges the leader
  const isSilent = now.unservedMs === null || now.unservedMs >= SILENCE_MS
  const hasCause = !hasQuorum || now.leaderlessMs >= LEADERLESS_MS || now.leader?.isCutFromClients === true
  const isOut = isNearlyAllBad(now.availability) || (isSilent && hasCause)
  const isLed = now.leader !== null || now.leaderlessMs < LATE_HEARTBEAT_MS
  const isWell = isLed && (now.availability === null || now.availability >= now.objective)
  if (isWell && !isOut) return { state: 'SERVING', reason: '' }
  return { state: isOut ? 'NOT SERVING' : 'DEGRADED', reason: reasonOf(now, hasQuorum) }
}

/** The same for a system in which no node leads. */
export function stateWithoutLeader(
  now: Pick<ServiceReadings, 'voters' | 'running' | 'availability' | 'unservedMs' | 'objective' | 'timeLimitMs'>,
): ServiceState {
  const { voters, running, availability, unservedMs, objective } = now
  const isOut = isNearlyAllBad(availability) || (running === 0 && (unservedMs === null || unservedMs >= SILENCE_MS))
  if (!isOut && (availability === null || availability >= objective)) return { state: 'SERVING', reason: '' }
  return {
    state: isOut ? 'NOT SERVING' : 'DEGRADED',
    reason: running < voters ? say.nodesRunning(running, voters) : badShare(now),
  }
}

/** The same for services. Only the users' requests decide, since a dependency may be optional. */
export function stateOfServices(
  now: Pick<ServiceReadings, 'availability' | 'objective' | 'timeLimitMs'> & {
    /** nodes whose process has ended */
    down: readonly string[]
    /** the service that is a cluster, and how long it has had no leader; null = there is none */
    leaderless: { service: string; forMs: number } | null
  },
): ServiceState {
  const { availability, objective, down, leaderless } = now
  if (availability === null || availability >= objective) return { state: 'SERVING', reason: '' }
  const share = badShare(now)
  const reason =
    leaderless && leaderless.forMs >= LEADERLESS_MS
      ? say.serviceWithoutLeader(share, leaderless.service, leaderless.forMs)
      : down.length > 0
        ? say.servicesDown(share, [...down])
        : share
  return { state: isNearlyAllBad(availability) ? 'NOT SERVING' : 'DEGRADED', reason }
}

const badShare = ({ availability, timeLimitMs }: Pick<ServiceReadings, 'availability' | 'timeLimitMs'>): Message =>
  say.badRequests(Math.ceil((1 - (availability ?? 1)) * 100), timeLimitMs ?? null)

/** Returns the first cause that applies. Each cause explains those after it. */
function reasonOf(now: ServiceReadings, hasQuorum: boolean): Message {
  const { voters, running, leader, elections, availability } = now
  if (!hasQuorum && running <= voters / 2) return say.tooFewVoters(running, voters)
  if (!hasQuorum) return say.unreachable(now.reachable - 1, voters - 1)
  if (elections.count >= UNSTABLE_ELECTIONS)
    return say.unstable(elections.count, Math.max(1, Math.round(elections.forMs / 1000)))
  if (!leader) return say.noLeader(now.leaderlessMs)
  if (leader.isCutFromClients) return say.leaderCutOff(leader.node)
  if (availability === 0) return say.allBad(leader.node, now.unservedMs)
  return badShare(now)
}

const SEVERITY: readonly ServiceLevel[] = ['SERVING', 'DEGRADED', 'NOT SERVING']
/** An improvement must last this long before it is shown. */
export const IMPROVEMENT_HOLD_MS = 2_000

/** Shows the worst state of the last two seconds, so that the state does not flicker. */
export class HeldServiceState {
  /** last time of each state */
  private readonly lastMs = new Map<ServiceLevel, number>()
  private shown: ServiceLevel = 'SERVING'
  private sinceMs: number | null = null
  private betterSinceMs: number | null = null

  /** @returns the state to show, and since when it has been shown */
  update(nowMs: number, now: ServiceState): ServiceState & { sinceMs: number } {
    this.lastMs.set(now.state, nowMs)
    const worst =
      SEVERITY.findLast((level) => nowMs - (this.lastMs.get(level) ?? -Infinity) < IMPROVEMENT_HOLD_MS) ?? now.state
    if (worst !== this.shown || this.sinceMs === null) [this.shown, this.sinceMs] = [worst, nowMs]
    this.betterSinceMs = now.state === worst ? null : (this.betterSinceMs ?? nowMs)
    const reason = this.betterSinceMs === null ? now.reason : say.recovering(nowMs - this.betterSinceMs)
    return { state: worst, reason, sinceMs: this.sinceMs }
  }
}

/** Elections closer together than this belong to one series. */
const SERIES_GAP_MS = 3_000

/** Counts elections in quick succession. */
export class ElectionSeries {
  private total: number | null = null
  private count = 0
  private firstMs = 0
  private lastMs = -Infinity

  /** @param total all elections of the run so far */
  update(nowMs: number, total: number): ServiceReadings['elections'] {
    const begun = total - (this.total ?? total)
    this.total = total
    if (nowMs - this.lastMs > SERIES_GAP_MS) [this.count, this.firstMs] = [0, nowMs]
    if (begun > 0) {
      this.count += begun
      this.lastMs = nowMs
    }
    return { count: this.count, forMs: nowMs - this.firstMs }
  }
}
