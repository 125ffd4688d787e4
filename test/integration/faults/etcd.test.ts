/** A plan on real etcd members: every kind of fault takes effect and ends, and the run is judged like any other. */
import { describe, expect, it } from 'vitest'
import { findEtcd } from '../../../src-main/setup/etcd.mjs'
import { expectNothingLeft, runPlanOnce } from './run-plan'

const { ok: hasEtcd } = await findEtcd({ make: false })

const FAULTS = ['slow', 'cut', 'paused', 'moved', 'crashed', 'added', 'compacted', 'saved', 'removed', 'patient']

describe.skipIf(!hasEtcd)('a run on etcd', () => {
  // A fault ends at its planned time, however late it took effect. Beside other labs, the calls of a cut take over a
  // second. etcd accepts a new member only when the others have been connected for 5 s.
  const run = runPlanOnce(`
faultline: 1
title: Faults on etcd
cluster: { system: etcd, nodes: [{ id: n1 }, { id: n2 }, { id: n3 }, { id: n4, spare: true }], raft: { heartbeat: 100ms, electionTimeout: [500ms, 1s] } }
load: { rate: 20/s, keys: 20, mix: { put: 40, get: 40, cas: 10, delete: 10 } }
phases: { warmup: 1s, baseline: 3s, faults: 37s, recovery: 8s }
timeline:
  - { id: slow, at: 0s, for: 4s, fault: latency, latency: 150ms, target: "n1<->n2" }
  - { id: cut, at: 5s, for: 4s, fault: partition, mode: drop, target: follower }
  - { id: paused, at: 11s, for: 2500ms, fault: pause, target: follower }
  - { id: moved, at: 14s, for: 3s, fault: transfer, target: leader }
  - { id: crashed, at: 17s, for: 2s, fault: crash, target: leader }
  - { id: added, at: 21s, for: 7s, fault: add-node, target: n4 }
  - { id: compacted, at: 22s, for: 3s, fault: defragment, target: follower }
  - { id: saved, at: 22s, for: 3s, fault: snapshot, target: leader }
  - { id: removed, at: 28s, for: 3s, fault: remove-node, target: follower }
  - { id: patient, at: 31s, for: 6s, fault: timeouts, times: 2x, target: n4 }
expect:
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
  - { metric: recovery, fault: crashed, is: "<= 30s" } # later faults may delay it on a busy machine
`)

  it('holds, names the system, and leaves nothing behind', () => {
    expect(run.report, JSON.stringify(run.report.expectations)).toMatchObject({
      end: 'COMPLETED',
      verdict: 'HELD',
      host: { system: expect.stringMatching(/^etcd \d+\.\d+/) },
    })
    expectNothingLeft(run)
  })
  it.each(FAULTS)('observes the effect of %s', (id) => {
    expect(run.stages(id)).toContain('observed')
    expect(run.stages(id)).not.toContain('failed')
  })
  it('records that connections between members still open under a drop, and are closed at its end', () => {
    expect(run.event('cut', 'acknowledged').connectionsOpen).toBe(true)
    expect(run.report.closing_drops).toEqual(['cut'])
  })
  it('measures the delay of the link and the time of the election', () => {
    expect(run.size('slow')).toMatchObject({ asked: 150, unit: 'ms' })
    expect(run.size('slow').seen).toBeGreaterThan(100)
    const crashed = run.report.faults.find(({ id }) => id === 'crashed')!
    expect(crashed.elected_ms! - crashed.effective_ms!).toBeGreaterThan(0)
    expect(run.report.leaderless_ms!.longest).toBeGreaterThan(100)
  })
  it('follows the membership', () => {
    const { voters } = run.events.findLast((event) => event.kind === 'membership')!
    expect(voters).toHaveLength(3)
    expect(voters).toContain('n4')
  })
})

/** Readers stay with the first member as long as it answers; writers leave it as soon as it doesn't. */
const STALE = `
faultline: 1
title: Reads on a member that was cut off
cluster: { system: etcd, nodes: 3, raft: { reads: local } }
load:
  - { name: writers, rate: 60/s, mix: { put: 1 }, keys: 3, client: { connectTimeout: 500ms, readTimeout: 500ms } }
  - { name: readers, rate: 60/s, mix: { get: 1 }, keys: 3 }
phases: { warmup: 1s, baseline: 1s, faults: 4s, recovery: 7s }
timeline: [{ id: cut, at: 0s, for: 3s, fault: partition, mode: drop, target: n1 }]
expect: [{ metric: linearizable, is: "ok" }]
`

describe.skipIf(!hasEtcd)('serializable reads that are judged as linearizable', () => {
  const run = runPlanOnce(STALE)

  it('are a violation', () => {
    expect(run.report.linearizable.verdict).toBe('violated')
    expect(run.report.verdict).toBe('NOT_HELD')
  })
})
