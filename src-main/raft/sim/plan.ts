/**
 * Draws the plan of a simulation from its seed, before anything runs: nodes and their settings, clocks, network, disks,
 * clients and the fault schedule.
 */
import type { RaftSettings } from '@shared/raft'
import { drawIndex, seededRandom } from '@shared/stats/random'
import type { NodeConfig } from '../node/protocol'
import type { NodeId } from '../core/types'
import { drawFaultSchedule, FAULTS_UNTIL_MS, type SimulatedFault } from './fault-schedule'

export interface ClientPlan {
  keys: number
  sessions: boolean
  /** Reads use the leader's lease if it has one. */
  leases: boolean
  /** Length of the values that a put writes. */
  valueBytes: number
  thinkMs: number
  /** Share of operations that follow the previous one at once, 0 to 1. */
  burst: number
  /** Time limit of one attempt. */
  timeoutMs: number
  /** Time limit of all attempts. */
  deadlineMs: number
  backoffMs: number
  delayMs: number
  /** Share of replies that are lost, 0 to 1. */
  lostReplies: number
}

export interface LinkConditions {
  /** One way, drawn uniformly. */
  delayMs: readonly [number, number]
  /** Shares of frames that are lost, sent twice, and overtaken by the next one; 0 to 1, at most 1 in total. */
  loss: number
  replays: number
  late: number
}

export interface SimulationPlan {
  seed: number
  /** Voters at the start. */
  voters: number
  /** Learners at the start. */
  learners: number
  /** Voters, learners, and nodes that may be added. */
  nodes: number
  /** Settings of every node. */
  raft: Pick<
    RaftSettings,
    | 'heartbeatMs'
    | 'electionTimeoutMs'
    | 'preVote'
    | 'checkQuorum'
    | 'reads'
    | 'requestTimeoutMs'
    | 'timers'
    | 'snapshot'
  >
  /** Limits that a node process does not let users set. */
  limits: NonNullable<NodeConfig['test']> & { logBytes: number }
  /** By how much each node's clock is fast, in millionths. */
  clockPpm: readonly number[]
  conditions: LinkConditions
  /** How far each node is from the others, one way. */
  distancesMs: readonly number[]
  syncMs: readonly [number, number]
  /** By how much longer each write of a node takes. This stays so after the heal. */
  slowDisksMs: readonly number[]
  /** Leadership priority of each node, 0 to 100; null = leaders never yield. */
  priorities: readonly number[] | null
  clients: readonly ClientPlan[]
  operations: number
  faultsUntilMs: number
  faultSchedule: readonly SimulatedFault[]
}

export interface PlanOptions {
  faults: 'all' | 'none'
  /** Number of voters; null = drawn from the seed. */
  nodes: number | null
}

/** Largest error of a node's clock, in either direction. */
const DRIFT_PPM_MAX = 20_000
/** The same if leaders have leases: nodes rely on a clock that is at least this good. */
const LEASE_DRIFT_PPM_MAX = 1_000
/** Most events of a simulation would measure idle links otherwise. */
export const BEAT_MS = 500
export const OPERATIONS_MIN = 200
export const VIRTUAL_MS_MIN = 60_000
const SPARES_MAX = 2
/** Segments that a log may fill before a snapshot is due, if that does not depend on the number of entries. */
const LOG_SEGMENTS = 8

export const simulatedNodeId = (number: number): NodeId => `n${number + 1}`

export function planOf(seed: number, { faults, nodes }: PlanOptions): SimulationPlan {
  const random = seededRandom(seed, 'plan')
  const between = (min: number, max: number): number => min + random() * (max - min)
  const chance = (share: number): boolean => random() < share
  const hasFaults = faults === 'all'
  const voters = nodes ?? [3, 3, 3, 3, 4, 5, 5, 7][drawIndex(random, 8)]!
  const spares = hasFaults ? Math.min(drawIndex(random, SPARES_MAX + 1), Math.max(0, 7 - voters)) : 0
  const all = voters + spares
  const heartbeatMs = Math.round(between(100, 400))
  const electionMinMs = Math.round(heartbeatMs * between(3, 6))
  const electionTimeoutMs: [number, number] = [electionMinMs, Math.round(electionMinMs * between(1.5, 2.5))]
  const checkQuorum = chance(0.7)
  const sessions = chance(0.8)
  const timers = drawTimers(random, heartbeatMs, electionMinMs)
  const client = (): ClientPlan => ({
    keys: 2 + drawIndex(random, 6),
    sessions: sessions || chance(0.3),
    leases: checkQuorum && chance(0.4),
    valueBytes: chance(0.15) ? 200 * 2 ** drawIndex(random, 6) : 0,
    thinkMs: between(300, 1500),
    burst: between(0.2, 0.7),
    timeoutMs: electionMinMs * between(0.5, 3),
    deadlineMs: electionMinMs * between(4, 15),
    backoffMs: between(10, electionMinMs / 2),
    delayMs: between(0.5, 10),
    lostReplies: hasFaults && chance(0.5) ? between(0.01, 0.1) : 0,
  })
  const driftPpm = checkQuorum ? LEASE_DRIFT_PPM_MAX : DRIFT_PPM_MAX
  const plan = {
    seed,
    voters,
    learners: chance(0.3) ? spares : 0,
    nodes: all,
    raft: {
      heartbeatMs,
      electionTimeoutMs,
      preVote: chance(0.8),
      checkQuorum,
      reads: 'linearizable' as const,
      requestTimeoutMs: electionMinMs * between(2, 12),
      timers,
      snapshot: {
        entries: chance(0.75) ? 4 + drawIndex(random, 40) : null,
        ageMs: chance(0.2) ? between(500, 10_000) : null,
        keptEntries: drawIndex(random, 12),
        chainMax: 1 + drawIndex(random, 5),
      },
    },
    limits: {
      beatMs: BEAT_MS,
      segmentBytes: 2 ** (9 + drawIndex(random, 5)),
      core: {
        maxEntriesPerMessage: 1 + drawIndex(random, 16),
        maxInflight: 1 + drawIndex(random, 8),
        changeLimitMs: electionMinMs * between(1, 15),
      },
    },
    clockPpm: Array.from({ length: all }, () => (hasFaults && chance(0.5) ? Math.round(between(-1, 1) * driftPpm) : 0)),
    conditions: drawConditions(random, hasFaults, between(1, heartbeatMs / 4)),
    distancesMs: drawDistances(random, all, timers.kind === 'adaptive' ? 0.8 * electionMinMs : heartbeatMs / 8),
    syncMs: [0.1, between(0.5, 20)] as const,
    slowDisksMs: drawSlowDisks(random, hasFaults ? all : 0, electionMinMs),
    priorities: chance(0.25) ? Array.from({ length: all }, () => 50 * drawIndex(random, 3)) : null,
    clients: Array.from({ length: 3 + drawIndex(random, 4) }, client),
    operations: OPERATIONS_MIN + drawIndex(random, 80),
    faultsUntilMs: hasFaults ? FAULTS_UNTIL_MS : FAULTS_UNTIL_MS / 2,
  }
  const limits = {
    ...plan.limits,
    logBytes: plan.raft.snapshot.entries === null ? LOG_SEGMENTS * plan.limits.segmentBytes : Infinity,
  }
  return {
    ...withSlowNodes({ ...plan, limits }),
    faultSchedule: hasFaults ? drawFaultSchedule(random, all, electionMinMs) : [],
  }
}

function drawTimers(random: () => number, heartbeatMs: number, electionMinMs: number): RaftSettings['timers'] {
  const kind = (['fixed', 'fixed', 'backoff', 'adaptive'] as const)[drawIndex(random, 4)]!
  if (kind === 'backoff') return { kind, maxProbeMs: heartbeatMs * 4 }
  return kind === 'adaptive' ? { kind, floorMs: electionMinMs / 2, ceilingMs: electionMinMs * 10 } : { kind }
}

/** Returns how much longer the slowest node takes to store and confirm an entry. */
export function slowestMsOf({ slowDisksMs, distancesMs }: Pick<SimulationPlan, 'slowDisksMs' | 'distancesMs'>): number {
  return Math.max(0, ...slowDisksMs, ...distancesMs.map((ms) => 2 * ms))
}

/**
 * Returns the plan with limits that slow disks and distant nodes can meet: several entries in each message, and clients
 * that wait for it.
 */
function withSlowNodes<T extends Omit<SimulationPlan, 'faultSchedule'>>(plan: T): T {
  const slowestMs = slowestMsOf(plan)
  if (slowestMs === 0) return plan
  const { core } = plan.limits
  const clients = plan.clients.map((client) => ({
    ...client,
    timeoutMs: client.timeoutMs + 4 * slowestMs,
    deadlineMs: client.deadlineMs + 12 * slowestMs,
  }))
  const raft = { ...plan.raft, requestTimeoutMs: plan.raft.requestTimeoutMs + 8 * slowestMs }
  return {
    ...plan,
    raft,
    limits: { ...plan.limits, core: { ...core, maxEntriesPerMessage: 16, maxInflight: 8 } },
    clients,
  }
}

/** In one of ten simulations, about half of the disks are always slow, some of them slower than an election. */
function drawSlowDisks(random: () => number, nodes: number, electionMinMs: number): number[] {
  const share = random() < 0.1 ? 0.5 : 0
  return Array.from({ length: nodes }, () => (random() < share ? electionMinMs * (0.3 + 1.7 * random()) : 0))
}

/**
 * In one of ten simulations, most nodes are far from each other. A vote may then take longer than an election timeout,
 * if timeouts adapt.
 */
function drawDistances(random: () => number, nodes: number, maxMs: number): number[] {
  const share = random() < 0.1 ? 0.7 : 0
  return Array.from({ length: nodes }, () => (random() < share ? random() * maxMs : 0))
}

function drawConditions(random: () => number, hasFaults: boolean, delayMs: number): LinkConditions {
  const isLossy = hasFaults && random() < 0.5
  return {
    delayMs: [delayMs * random(), delayMs],
    loss: isLossy ? random() * 0.08 : 0,
    replays: isLossy ? random() * 0.1 : 0,
    late: isLossy ? random() * 0.1 : 0,
  }
}
