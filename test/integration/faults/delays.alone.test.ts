/**
 * Delays on real processes: several on one link, and two of seconds on one client path. It runs alone, because a delay
 * is measured against the round trips before it, and other labs would lengthen those.
 */
import { expect, it } from 'vitest'
import { expectNothingLeft, runPlanOnce } from './run-plan'

const PLAN = `
faultline: 1
title: delays that meet
cluster:
  nodes: [{ id: n1, zone: a }, { id: n2, zone: a }, { id: n3, zone: b }]
  raft: { heartbeat: 100ms, electionTimeout: [1500ms, 2s], requestTimeout: 3s }
  network: { latency: 30ms }
zones: { links: { "a<->b": { latency: 30ms } } }
load: { rate: 20/s, client: { readTimeout: 6s } }
phases: { warmup: 0s, baseline: 4s, faults: 13s, recovery: 8s }
timeline:
  - { id: leader, at: 0s, for: 8s, fault: latency, target: "leader->*", latency: 50ms }
  - { id: named, at: 3s, for: 9s, fault: latency, target: "n2->*", latency: 80ms }
  - { id: third, at: 5s, for: 7s, fault: latency, target: "*->n1", latency: 40ms }
  - { id: long, at: 0s, for: 9s, fault: latency, target: n3, latency: 3s, path: client, stream: down }
  - { id: second, at: 0s, for: 9s, fault: latency, target: n3, latency: 2s, path: client, stream: down }
expect:
  - { metric: lost_writes, is: "== 0" }
`

const run = runPlanOnce(PLAN)

it.each([
  ['leader', 50],
  ['named', 80],
  ['third', 40],
  ['long', 3_000],
  ['second', 2_000],
])('%s is as long as configured, whatever other faults are on the link', (id, configuredMs) => {
  expect(run.stages(id).filter((stage) => stage !== 'measured')).toEqual([
    'requested',
    'acknowledged',
    'observed',
    'undo-requested',
    'undone',
    'observed-gone',
  ])
  const { seen, isWeaker } = run.size(id)
  expect(isWeaker).toBeUndefined()
  expect(seen / configuredMs).toBeGreaterThan(0.7)
  expect(seen / configuredMs).toBeLessThan(1.4)
})

it('the run is HELD, and no toxic is left', () => {
  expect(run.report).toMatchObject({ end: 'COMPLETED', verdict: 'HELD' })
  expectNothingLeft(run)
})
