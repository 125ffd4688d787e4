/** Reads the status and the metrics of an etcd member, and finds the events that explain a new status. */
import type { RunEvent } from '@shared/run/records/event'
import type { Role } from '@shared/vocabulary/runs'
import { ask as askHttp } from '../../lab/processes/http'

export interface MemberStatus {
  role: Role
  term: number
  /** name of the leader as far as this member knows */
  leader: string | null
  commit: number
  applied: number
}

/**
 * Returns the status in an answer of a member.
 *
 * @param own etcd's id of this member
 * @param before its last status; null = this is the first
 * @param memberName returns the name of a member by etcd's id, or null if it is not known yet
 */
export function statusIn(
  body: Record<string, unknown>,
  own: string,
  before: MemberStatus | null,
  memberName: (memberId: string) => string | null,
): MemberStatus {
  const leaderId = typeof body['leader'] === 'string' && body['leader'] !== '0' ? body['leader'] : null
  const numberOf = (field: string): number => Number(body[field] ?? 0)
  return {
    role: leaderId === own ? 'leader' : leaderId === null ? roleWithoutLeader(before) : 'follower',
    term: numberOf('raftTerm'),
    leader: leaderId && memberName(leaderId),
    commit: numberOf('raftIndex'),
    applied: numberOf('raftAppliedIndex'),
  }
}

/**
 * A leader that steps down is a follower at first. A follower loses its leader when it stands for election, or votes
 * for another candidate.
 */
const roleWithoutLeader = (before: MemberStatus | null): Role =>
  before === null || before.role === 'leader' || (before.role === 'follower' && before.leader === null)
    ? 'follower'
    : 'candidate'

/**
 * Returns the events that explain a new status.
 * @param preVote whether the member asks for pre-votes before it stands for election
 */
export function statusEvents(
  { id: node, preVote }: { id: string; preVote: boolean },
  before: MemberStatus | null,
  now: MemberStatus,
  atNs: number,
): RunEvent[] {
  const { role, term, leader } = now
  if (before !== null && before.role === role && before.term === term && before.leader === leader) return []
  const campaigns: RunEvent[] =
    role === 'candidate' && before?.role !== 'candidate'
      ? [{ atNs, kind: 'campaign', node, term: term + 1, pre: preVote }]
      : []
  return [...campaigns, { atNs, kind: 'role', node, role, term, leader }]
}

// Reads the figures of a member that only its Prometheus metrics have.
export interface MemberMetrics {
  fsyncs: number
  fsyncMsSum: number
  /** fsyncs by the upper limit of their duration, ms; cumulative, as Prometheus has them */
  fsyncsUpToMs: [number, number][]
  pendingProposals: number
  /** heartbeats that this leader sent more than two intervals late: its disk or its processor was busy */
  lateHeartbeats: number
}

const WITHIN_MS = 1_000

/** @returns null without an answer in time */
export async function readMetrics(port: number): Promise<MemberMetrics | null> {
  const { status, text } = await askHttp(port, '/metrics', WITHIN_MS)
  return status === 0 ? null : metricsIn(text) // a member that is down, paused or starting has no metrics
}

export function metricsIn(text: string): MemberMetrics {
  const valueOf = (name: string): number => Number(new RegExp(`^${name} (\\S+)$`, 'm').exec(text)?.[1] ?? 0)
  const buckets = text.matchAll(/^etcd_disk_wal_fsync_duration_seconds_bucket\{le="([\d.e+-]+)"\} (\d+)$/gm)
  return {
    fsyncs: valueOf('etcd_disk_wal_fsync_duration_seconds_count'),
    fsyncMsSum: 1_000 * valueOf('etcd_disk_wal_fsync_duration_seconds_sum'),
    fsyncsUpToMs: [...buckets].map(([, limit, count]) => [1_000 * Number(limit), Number(count)]),
    pendingProposals: valueOf('etcd_server_proposals_pending'),
    lateHeartbeats: valueOf('etcd_server_heartbeat_send_failures_total'),
  }
}

/** Returns the upper limit of the longest fsync between two readings, ms; 0 = there was none. */
export function longestFsyncMs(before: MemberMetrics | null, now: MemberMetrics): number {
  const countBefore = (limitMs: number): number => before?.fsyncsUpToMs.find(([limit]) => limit === limitMs)?.[1] ?? 0
  const added = now.fsyncs - (before?.fsyncs ?? 0)
  if (added <= 0) return 0
  const limit = now.fsyncsUpToMs.find(([limitMs, count]) => count - countBefore(limitMs) >= added)
  return limit?.[0] ?? 2 * (now.fsyncsUpToMs.at(-1)?.[0] ?? 0)
}
