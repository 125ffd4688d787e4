/** All voters are lost for good. An operator forces a new cluster from a learner that was cut off a second before. */
import { expect, it } from 'vitest'
import { expectNothingLeft, runPlanOnce } from './run-plan'

const PLAN = `
faultline: 1
title: every voter is lost
cluster:
  nodes: [{ id: a }, { id: b }, { id: c }, { id: d, learner: true }]
  raft: { heartbeat: 50ms, electionTimeout: [500ms, 1s] }
blastRadius: { nodes: 3, allowQuorumLoss: true }
load: { rate: 50/s, keys: 50, mix: { put: 90, get: 10 } }
phases: { warmup: 0s, baseline: 1s, faults: 7s, recovery: 7s }
timeline:
  - { id: cut-off, at: 0s, for: 2500ms, fault: partition, mode: drop, target: "*->d" }
  - { id: lost, at: 1s, for: good, fault: crash, target: voters }
  - { id: forced, at: 3s, for: 4s, fault: force-members, target: d }
expect:
  - { metric: lost_writes, is: "== 0" }
`

const run = runPlanOnce(PLAN)

it('the survivor is the only voter, leads, and serves again', () => {
  expect(run.stages('forced')).toEqual([
    'requested',
    'acknowledged',
    'observed',
    'undo-requested',
    'undone',
    'observed-gone',
  ])
  const words = run.events.filter((event) => event.kind === 'membership' && event.stage === 'forced')
  expect(words.map((event) => 'voters' in event && event.voters)).toEqual([['d']])
  const fault = run.report.faults.find(({ id }) => id === 'forced')!
  expect(fault.restored_ms).not.toBeNull()
})

it('acknowledged writes that had not reached the survivor count as lost, so that the expectation fails', () => {
  expect(run.report.lost_writes).toBeGreaterThan(0)
  expect(run.report.verdict).toBe('NOT_HELD')
})

it('no more writes are lost than were acknowledged while the survivor was cut off', () => {
  expect(run.report.lost_writes).toBeLessThan(150) // 45 writes per second for one second, with a margin for a busy machine
})

it('the old voters stay down until the run ends, even after the phase in which they were killed', () => {
  expect(run.stages('lost').at(-1)).toBe('observed-gone')
  expect(run.event('lost', 'undo-requested').atNs - run.event('lost', 'requested').atNs).toBeGreaterThan(10.5e9)
})

it('the cleanup is complete, including the old voters', () => {
  expect(run.report.end).toBe('COMPLETED')
  expectNothingLeft(run)
})
