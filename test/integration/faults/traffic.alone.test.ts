/**
 * Traffic faults on real processes, measured from the generator's counters and from the recorded operations. They run
 * alone, because a generator that waits for a core misses the configured rates.
 */
import { expect, it } from 'vitest'
import type { OperationRecord } from '@shared/run/records/operation'
import { medianOf } from '@shared/stats/quantiles'
import { expectNothingLeft, runPlanOnce } from './run-plan'

const PLAN = `
faultline: 1
title: clients that ask otherwise
cluster: { nodes: 3, raft: { heartbeat: 50ms, electionTimeout: [500ms, 1s] } }
load:
  - { name: web, rate: 40/s, arrivals: constant, keys: 20, mix: { put: 50, get: 50 } }
  - { name: batch, rate: 20/s, arrivals: constant, keys: 20, keyPrefix: b, mix: { put: 100 } }
phases: { warmup: 1s, baseline: 1s, faults: 8s, recovery: 7s }
timeline:
  - { id: spike, at: 0s, for: 2s, fault: spike, rate: 120/s, target: web }
  - { id: large, at: 0s, for: 2s, fault: large-values, size: 64KB, target: batch }
  - { id: ramp, at: 3s, for: 3s, fault: ramp, to: 160/s, target: web }
  - { id: hot, at: 3s, for: 3s, fault: hot-key, share: 80%, target: batch }
  - { id: sluggish, at: 3s, for: 2500ms, fault: slow-clients, rate: 500B/s, target: batch }
  - { id: slow, at: 6s, for: 2s, fault: latency, latency: 150ms, path: client, target: all }
  - { id: pool, at: 6s, for: 2s, fault: pool, size: 1, target: batch }
  - { id: storm, at: 6s, for: 2s, fault: retries, times: 3, target: web }
  - { id: queued, when: pool_queue > 2, for: 1s, fault: spike, rate: 5x, target: web }
expect:
  - { metric: lost_writes, is: "== 0" }
`

const run = runPlanOnce(PLAN)

/** Returns the operations of a group that were due while the fault was active. */
function during(id: string, group: string): OperationRecord[] {
  const loadStartNs = run.events.find(({ kind }) => kind === 'load-start')!.atNs
  const [fromNs, toNs] = [
    run.event(id, 'acknowledged').atNs - loadStartNs,
    run.event(id, 'undo-requested').atNs - loadStartNs,
  ]
  return run.operations.filter(
    ({ client, intended_ns: atNs }) => client.startsWith(`${group}/`) && atNs > fromNs && atNs < toNs,
  )
}

/** Returns how many requests of a group were due per second while the fault was active. */
const ratePerS = (id: string, group: string): number =>
  during(id, group).length / ((run.event(id, 'undo-requested').atNs - run.event(id, 'acknowledged').atNs) / 1e9)

it('all faults have an effect, end, and leave nothing behind', () => {
  expect(run.report).toMatchObject({ end: 'COMPLETED', lost_writes: 0 })
  for (const id of ['spike', 'large', 'ramp', 'hot', 'sluggish', 'pool', 'storm']) {
    expect([id, ...run.stages(id)]).toEqual([
      id,
      'requested',
      'acknowledged',
      'observed',
      'measured',
      'undo-requested',
      'undone',
      'observed-gone',
    ])
  }
  expectNothingLeft(run)
})

it('a spike has the configured rate', () => {
  const { seen, asked } = run.size('spike')
  expect(asked).toBe(120)
  expect(Math.abs(seen - asked)).toBeLessThan(6)
  expect(Math.abs(ratePerS('spike', 'web') - 120)).toBeLessThan(10)
  expect(Math.abs(ratePerS('large', 'batch') - 20)).toBeLessThan(3) // the other group keeps its rate
})

it('a ramp reaches the configured rate at its end', () => {
  const { seen, asked } = run.size('ramp')
  expect(asked).toBe(160)
  expect(Math.abs(seen - asked)).toBeLessThan(16)
  expect(Math.abs(ratePerS('ramp', 'web') - 100)).toBeLessThan(10) // from 40/s to 160/s
})

it('values have the configured size, and are read back complete', () => {
  expect(run.size('large')).toMatchObject({ asked: 64, seen: 64 })
  const written = during('large', 'batch')
  expect(written.length).toBeGreaterThan(0)
  expect(written.every(({ value }) => value?.length === 64_000)).toBe(true)
  expect(run.operations.every(({ checked }) => checked)).toBe(true)
})

it('a hot key gets the configured share of the requests', () => {
  const { seen, asked } = run.size('hot')
  expect(asked).toBe(80)
  expect(Math.abs(seen - asked)).toBeLessThan(20) // 60 requests, drawn
  const hit = during('hot', 'batch')
  expect(hit.filter(({ key }) => key === 'bk0').length / hit.length).toBeCloseTo(seen / 100, 1)
})

it('requests wait for the only connection of the pool', () => {
  expect(run.size('pool')).toMatchObject({ asked: 1, seen: 1 })
  const unsent = during('pool', 'batch').filter(({ error }) => error === 'no connection in the pool')
  expect(unsent.length).toBeGreaterThan(0)
  expect(unsent.every(({ outcome }) => outcome === 'fail')).toBe(true)
})

it('slow clients send values and read responses at the configured rate', () => {
  const { seen, asked } = run.size('sluggish')
  expect(asked).toBe(500)
  expect(seen).toBeGreaterThan(400) // a busy machine's timers are late
  expect(seen).toBeLessThan(505)
  const took = during('sluggish', 'batch').map(({ start_ns, settled_ns }) => (settled_ns - start_ns) / 1e6)
  expect(medianOf(took)!.median).toBeGreaterThan(400) // 128 bytes to send and more to read at 500 bytes/s; the last requests are faster, since the fault ends
})

it('a fault can start when requests queue for a connection, and multiply the rate', () => {
  expect(run.event('queued', 'planned').detail).toContain('"pool_queue > 2" was met')
  expect(run.event('queued', 'planned').atNs).toBeGreaterThan(run.event('pool', 'acknowledged').atNs)
  expect(run.size('queued')).toMatchObject({ asked: 5, unit: 'x' })
  expect(Math.abs(run.size('queued').seen - 5)).toBeLessThan(1)
})
