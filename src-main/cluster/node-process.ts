/** The engine's view of one node: its process, its newest reports, and the history of its processes. */
import { message } from '@shared/languages/message'
import type { RaftSettings } from '@shared/raft'
import type { NodeSample, RunEvent } from '@shared/run/records/event'
import type { Failpoint, FailpointKind } from '@shared/plan/faults/failpoint'
import type { Role } from '@shared/vocabulary/runs'
import type { ForcedMembers } from '../raft/node/protocol'
import type { Running } from '../lab/processes/processes'

/** `starting` until the log is replayed; `paused` = suspended by the engine with SIGSTOP. */
export type ProcessState = 'starting' | 'running' | 'paused' | 'down'

export interface NodeProcess {
  id: string
  /** port of the HTTP API */
  http: number
  /** port of the peer listener */
  peer: number
  /** port on which the first client group reaches the node */
  client: number
  child: Running | null
  pid: number | null
  state: ProcessState
  role: Role
  /** by the newest membership that took effect on this node; without a vote, its role is learner instead of follower */
  hasVote: boolean
  term: number
  /** the leader as far as this node knows */
  leader: string | null
  /** the last time that a quorum acknowledged its heartbeats, ns since the origin */
  lastAckNs: number | null
  /** the minimum of its election timeout; null until an operator or adaptive timers change it */
  timeoutMs: number | null
  sample: NodeSample | null
  /** the node's reports of the last two minutes, oldest first */
  history: NodeSample[]
  /** active failpoints by the id of their fault: they are set again after a restart */
  failpoints: Map<string, Failpoint>
  /** all failpoints so far, with their times in ns since the origin; `endedNs` is Infinity for the active ones */
  failpointTimes: { fault: string; failpoint: Failpoint; setNs: number; endedNs: number }[]
  lives: Lives
  /** the node's newest snapshot, and when that became durable */
  snapshot: { index: number; atNs: number } | null
  /** the membership that an operator has forced on it; applied at each start */
  forced: ForcedMembers | null
  /** multiple of the planned election timeout that its process gets at each start */
  timeouts: number
  /** true if the node's disk was emptied: the node no longer knows the cluster as one of its first members */
  isNew: boolean
}

/**
 * What an operator changes for the next start of a node and all later ones: its membership, its election timeout, or
 * its disk.
 */
export type StartChange = ForcedMembers | Pick<NodeProcess, 'timeouts'> | { disk: 'empty' }

/** Returns the Raft settings with a multiple of the election timeout. */
export function raftWith(raft: RaftSettings, timeouts: number): RaftSettings {
  const {
    electionTimeoutMs: [shortestMs, longestMs],
    timers,
  } = raft
  const longer = (ms: number): number => Math.round(timeouts * ms)
  return {
    ...raft,
    electionTimeoutMs: [longer(shortestMs), longer(longestMs)],
    timers:
      timers.kind === 'adaptive'
        ? { ...timers, floorMs: longer(timers.floorMs), ceilingMs: longer(timers.ceilingMs) }
        : timers,
  }
}

/** Notes the election timeout that an operator has given a starting node. Every start resets what the records know of it. */
export function startedTimeout(node: NodeProcess, raft: RaftSettings, atNs: number): RunEvent[] {
  if (node.timeouts === 1) return []
  const [fromMs, toMs] = [raft.electionTimeoutMs[0], raftWith(raft, node.timeouts).electionTimeoutMs[0]]
  node.timeoutMs = toMs
  return [{ atNs, kind: 'timeout-changed', node: node.id, fromMs, toMs, reason: message.lab.cluster.byOperator }]
}

const HISTORY_NS = 120e9

export function remember(node: NodeProcess, sample: NodeSample): void {
  node.sample = sample
  node.history.push(sample)
  if (node.history[0]!.atNs < sample.atNs - HISTORY_NS) node.history.shift()
}

export function freshNode(
  id: string,
  ports: { http: number; peer: number; client: number },
  hasVote: boolean,
): NodeProcess {
  return {
    id,
    ...ports,
    child: null,
    pid: null,
    state: 'down',
    role: roleOf('follower', hasVote),
    hasVote,
    term: 0,
    leader: null,
    lastAckNs: null,
    timeoutMs: null,
    sample: null,
    history: [],
    failpoints: new Map(),
    failpointTimes: [],
    lives: new Lives(),
    snapshot: null,
    forced: null,
    timeouts: 1,
    isNew: false,
  }
}

/** Distinguishes learners from followers: nodes report `follower` in both cases. */
export function roleOf(reported: Role, hasVote: boolean): Role {
  return reported === 'follower' && !hasVote ? 'learner' : reported
}

/** Returns the running node that leads in the newest term. A leader of an older term is stale. */
export function currentLeader(nodes: readonly NodeProcess[]): NodeProcess | null {
  let best: NodeProcess | null = null
  for (const node of nodes) {
    if (node.state === 'down' || node.state === 'paused' || node.role !== 'leader') continue
    if (!best || node.term > best.term) best = node
  }
  return best
}

/** Whether this node still considers itself the leader although there is one in a newer term. */
export function isStaleLeader(node: NodeProcess, nodes: readonly NodeProcess[]): boolean {
  return (
    node.role === 'leader' &&
    nodes.some((other) => other !== node && other.role === 'leader' && other.state !== 'down' && other.term > node.term)
  )
}

/** Failpoints that end the node's process: it stops itself or is killed in the middle of a write. */
const fatal: readonly FailpointKind[] = ['disk-full', 'disk-error', 'torn-write', 'bit-flip']

/** Whether one of these failpoints explains an exit of the process. */
export function areFatal(failpoints: ReadonlyMap<string, Failpoint>): boolean {
  return [...failpoints.values()].some(({ kind }) => fatal.includes(kind))
}

/** One process of a node, from start to exit. Times are in ns since the origin. */
export interface Life {
  startedNs: number
  /** when its log was replayed and it began to serve; null = not yet, or never */
  readyNs: number | null
  /** when it was told to stop gracefully; absent = never */
  toldNs?: number
  exitedNs: number | null
  /** the error for which it stopped itself */
  fatalError: string | null
  /** incomplete bytes at the end of the log that it truncated at its start */
  tornBytes: number
}

/** Enough for a crash loop of an hour. */
const LIVES_MAX = 8_000

/** All processes of a node, one after another. */
export class Lives {
  private readonly all: Life[] = []

  started(atNs: number): void {
    this.all.push({ startedNs: atNs, readyNs: null, exitedNs: null, fatalError: null, tornBytes: 0 })
    if (this.all.length > LIVES_MAX) this.all.shift()
  }

  /** Adds what has become known of the newest process. */
  update(facts: Partial<Life>): void {
    Object.assign(this.all.at(-1)!, facts)
  }

  /** Returns how long the newest process took to exit, if it was told to. */
  stopping(): { stoppingMs?: number } {
    const { toldNs, exitedNs } = this.all.at(-1)!
    return toldNs === undefined || exitedNs === null ? {} : { stoppingMs: (exitedNs - toldNs) / 1e6 }
  }

  /** oldest first */
  get list(): readonly Life[] {
    return this.all
  }

  /** Returns the exits since a moment, each with the process that followed it, if any. */
  endsSince(fromNs: number): { exitedNs: number; fatalError: string | null; next: Life | null }[] {
    return this.all.flatMap(({ exitedNs, fatalError }, index) =>
      exitedNs !== null && exitedNs >= fromNs ? [{ exitedNs, fatalError, next: this.all[index + 1] ?? null }] : [],
    )
  }
}
