// What the engine derives from an etcd member's status, metrics and traffic.
import { describe, expect, it } from 'vitest'
import { Answers } from '../../../src-main/cluster/peer-links/traffic'
import {
  statusEvents,
  longestFsyncMs,
  type MemberStatus,
  metricsIn,
} from '../../../src-main/systems/etcd/member-status'

const status = (role: MemberStatus['role'], term: number, leader: string | null): MemberStatus => ({
  role,
  term,
  leader,
  commit: 9,
  applied: 9,
})

describe('a changed status', () => {
  it('is a change of the role, and the loss of the leader is a campaign', () => {
    expect(
      statusEvents({ id: 'n1', preVote: true }, status('follower', 2, 'n2'), status('follower', 2, 'n2'), 5),
    ).toEqual([])
    expect(
      statusEvents({ id: 'n1', preVote: true }, status('follower', 2, 'n2'), status('candidate', 2, null), 5),
    ).toEqual([
      { atNs: 5, kind: 'campaign', node: 'n1', term: 3, pre: true },
      { atNs: 5, kind: 'role', node: 'n1', role: 'candidate', term: 2, leader: null },
    ])
    expect(
      statusEvents({ id: 'n1', preVote: true }, status('candidate', 3, null), status('leader', 3, 'n1'), 5),
    ).toEqual([{ atNs: 5, kind: 'role', node: 'n1', role: 'leader', term: 3, leader: 'n1' }])
  })
})

describe('the answers between members', () => {
  it('count only if the other side was heard since the last one', () => {
    let nowNs = 0
    const answers = new Answers(['n1', 'n2'], () => nowNs)
    const arrive = (atNs: number, from: string, to: string): number[][] => {
      nowNs = atNs
      answers.arrived(from, to)
      return answers.answeredNs.map((row) => [...row])
    }
    expect(arrive(1, 'n1', 'n2')).toEqual([
      [0, 0],
      [0, 0],
    ])
    expect(arrive(2, 'n2', 'n1')).toEqual([
      [0, 2],
      [0, 0],
    ])
    expect(arrive(3, 'n2', 'n1')).toEqual([
      [0, 2],
      [0, 0],
    ]) // n1 was not heard again: a link that is cut in one direction
    expect(arrive(4, 'n1', 'n2')[0]).toEqual([0, 2])
    expect(arrive(5, 'n2', 'n1')[0]).toEqual([0, 5])
  })
})

describe('the metrics', () => {
  const text = (
    short: number,
    long: number,
  ): string => `etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} ${short}
etcd_disk_wal_fsync_duration_seconds_bucket{le="0.128"} ${short + long}
etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} ${short + long}
etcd_disk_wal_fsync_duration_seconds_sum 0.25
etcd_disk_wal_fsync_duration_seconds_count ${short + long}
etcd_server_proposals_pending 3
etcd_server_heartbeat_send_failures_total 2
`
  it('have the number and the total duration of fsyncs', () => {
    expect(metricsIn(text(4, 1))).toMatchObject({ fsyncs: 5, fsyncMsSum: 250, pendingProposals: 3, lateHeartbeats: 2 })
  })
  it('show the longest fsync since the last reading, to its bucket', () => {
    const before = metricsIn(text(4, 1))
    expect(longestFsyncMs(null, before)).toBe(128)
    expect(longestFsyncMs(before, metricsIn(text(6, 1)))).toBe(1)
    expect(longestFsyncMs(before, metricsIn(text(6, 2)))).toBe(128)
    expect(longestFsyncMs(before, before)).toBe(0)
  })
})
