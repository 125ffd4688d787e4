/**
 * Faults on real processes, measured from the times at which they exit, start and serve. Some return without their
 * data.
 */
import { describe, expect, it } from 'vitest'
import { expectNothingLeft, runPlanOnce } from './run-plan'

/**
 * This plan needs the machine alone. `rolling` and `patient` start three nodes within 7 s, and beside other clusters
 * the third one is too late.
 */
const PLAN = `
faultline: 1
title: processes end and come back
cluster: { nodes: 3, raft: { heartbeat: 50ms, electionTimeout: [300ms, 600ms] } }
load: { rate: 20/s, keys: 20 }
phases: { warmup: 0s, baseline: 1s, faults: 50s, recovery: 10s }
timeline:
  - { id: crash, at: 0s, for: 2s, fault: crash, restart: 500ms, target: n1 }
  - { id: restart, at: 2500ms, for: 2s, fault: restart, down: 600ms, target: n2 }
  - { id: loop, at: 5s, for: 2500ms, fault: crash-loop, period: 1s, up: 700ms, target: n3 }
  - { id: slow, at: 8500ms, for: 4500ms, fault: slow-start, delay: 1200ms, target: n1 }
  - { id: rolling, at: 14500ms, for: 7s, fault: rolling-restart, down: 200ms, pause: 100ms, target: all }
  - { id: held, at: 22s, for: 3s, fault: pause, target: n2 }
  - { id: resumed, at: 23s, for: 1s, fault: restart, down: 0s, target: n2 }
  - { id: killed, at: 25500ms, for: 3s, fault: crash, target: n3 }
  - { id: revived, at: 26500ms, for: 1s, fault: restart, down: 0s, target: n3 }
  - { id: patient, at: 29500ms, for: 7s, fault: timeouts, times: 2x, target: all }
  - { id: lost, at: 37s, for: 5s, fault: crash, target: follower, disk: empty, restart: 500ms }
  - { id: handed, at: 43s, for: 1s, fault: transfer, target: leader }
  - { id: former, at: 45s, for: 5s, fault: restart, target: same as handed, disk: empty, down: 200ms }
expect:
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
`

const run = runPlanOnce(PLAN)

const ALL_STAGES = ['requested', 'acknowledged', 'observed', 'measured', 'undo-requested', 'undone', 'observed-gone']

it('all faults have an effect and end, no acknowledged write is lost, and nothing is left behind', () => {
  expect(run.report).toMatchObject({ end: 'COMPLETED', verdict: 'HELD' })
  for (const id of ['crash', 'restart', 'loop', 'slow', 'rolling'])
    expect([id, ...run.stages(id)]).toEqual([id, ...ALL_STAGES])
  expect(run.events.filter((event) => event.kind === 'node-exited' && !event.expected)).toEqual([])
  expectNothingLeft(run)
})

describe('measured from the exit of a process to its next start:', () => {
  it.each([
    ['crash', 500, 1],
    ['restart', 600, 1],
    ['rolling', 200, 3],
  ])('%s is down as long as asked', (id, askedMs, n) => {
    const size = run.size(id)
    expect(size).toMatchObject({ what: 'time without a process', asked: askedMs, n, unit: 'ms' })
    // a busy engine notices the exit late, which shortens the measured time
    expect(size.seen).toBeGreaterThanOrEqual(askedMs / 2)
    expect(size.seen).toBeLessThan(askedMs + 1_000)
  })

  it('a crash is a SIGKILL; a restart lets the process exit with code 0', () => {
    expect(run.within('crash', 'node-exited').map(({ node, signal }) => [node, signal])).toEqual([['n1', 'SIGKILL']])
    expect(run.within('restart', 'node-exited').map(({ node, code, signal }) => [node, code, signal])).toEqual([
      ['n2', 0, null],
    ])
  })

  it('a crash loop kills the process once per period', () => {
    const kills = run.within('loop', 'node-exited')
    expect(kills.map(({ node, signal }) => [node, signal])).toEqual([
      ['n3', 'SIGKILL'],
      ['n3', 'SIGKILL'],
      ['n3', 'SIGKILL'],
    ])
    const size = run.size('loop')
    expect(size).toMatchObject({ asked: 700, n: 2 })
    expect(Math.abs(size.seen - 700)).toBeLessThan(300)
  })

  it('a slow start delays service by the configured time, and the next start is as fast as before', () => {
    const size = run.size('slow')
    expect(size).toMatchObject({ what: 'added start-up time', asked: 1200, n: 1, unit: 'ms' })
    expect(size.seen).toEqual(expect.any(Number)) // the duration of a start varies by more than that on a busy computer
    expect(startMs('slow', 'n1')).toBeGreaterThanOrEqual(1200)
    // the next restart, after the fault
    expect(startMs('rolling', 'n1')).toBeLessThan(startMs('slow', 'n1'))
  })

  it('a rolling restart waits until a node has caught up before it stops the next one', () => {
    const steps = run.events.flatMap((event) =>
      event.kind === 'node-exited' || event.kind === 'node-ready' ? [event] : [],
    )
    const [from, to] = [run.event('rolling', 'requested').atNs, run.event('rolling', 'undone').atNs]
    expect(steps.filter(({ atNs }) => atNs >= from && atNs <= to).map(({ kind, node }) => `${node} ${kind}`)).toEqual(
      ['n1', 'n2', 'n3'].flatMap((node) => [`${node} node-exited`, `${node} node-ready`]),
    )
    for (const next of ['n2', 'n3']) {
      const exit = run.within('rolling', 'node-exited').find(({ node }) => node === next)!
      const before = next === 'n2' ? 'n1' : 'n2'
      const ready = run.within('rolling', 'node-ready').find(({ node }) => node === before)!
      const committed = run.samples
        .filter(({ atNs }) => atNs <= ready.atNs)
        .reduce((most, { commit }) => Math.max(most, commit), 0)
      const applied = run.samples
        .filter(({ node, atNs }) => node === before && atNs > ready.atNs && atNs <= exit.atNs)
        .at(-1)!.applied
      expect(applied).toBeGreaterThanOrEqual(committed)
    }
  })
})

/** Returns the time from the last start of a node within a fault until it served. */
function startMs(id: string, node: string): number {
  const [started, ready] = [run.within(id, 'node-started'), run.within(id, 'node-ready')].map(
    (all) => all.findLast((event) => event.node === node)!.atNs,
  )
  return (ready! - started!) / 1e6
}

it('a restart helps a node that is suspended and one that is down, and the faults that held them still end', () => {
  expect(run.within('resumed', 'node-exited').map(({ node, signal }) => [node, signal])).toEqual([['n2', 'SIGKILL']])
  expect(run.within('revived', 'node-exited')).toEqual([])
  for (const [id, node] of [
    ['resumed', 'n2'],
    ['revived', 'n3'],
  ] as const) {
    const { atNs } = run.event(id, 'requested')
    expect(run.events.find((event) => event.kind === 'node-ready' && event.atNs > atNs)).toMatchObject({ node })
  }
  for (const id of ['held', 'killed'])
    expect([id, ...run.stages(id).slice(-2)]).toEqual([id, 'undone', 'observed-gone'])
})

it('longer election timeouts come with one restart of each node, and stay', () => {
  expect(run.stages('patient')).toEqual([
    'requested',
    'acknowledged',
    'observed',
    'undo-requested',
    'undone',
    'observed-gone',
  ])
  const steps = [...run.within('patient', 'node-exited'), ...run.within('patient', 'node-ready')].toSorted(
    (a, b) => a.atNs - b.atNs,
  )
  expect(steps.map(({ kind, node }) => `${node} ${kind}`)).toEqual(
    ['n1', 'n2', 'n3'].flatMap((node) => [`${node} node-exited`, `${node} node-ready`]),
  )
  expect(run.within('patient', 'timeout-changed').map(({ node, fromMs, toMs }) => [node, fromMs, toMs])).toEqual(
    ['n1', 'n2', 'n3'].map((node) => [node, 300, 600]),
  )
})

/** As an operator would do it. The run's expectations state that no acknowledged write is lost. */
describe('a node that returns without its data is replaced:', () => {
  it.each(['lost', 'former'])('%s: the node leaves, starts with an empty disk, and gets its vote back', (id) => {
    const [node] = run.event(id, 'requested').targets
    const voters = run
      .within(id, 'membership')
      .filter(({ stage }) => stage === 'final')
      .map((event) => event.voters)
    expect(voters.some((ids) => ids.length === 2 && !ids.includes(node!))).toBe(true)
    expect(voters.at(-1)!.toSorted()).toEqual(['n1', 'n2', 'n3'])
    expect(run.within(id, 'node-started').map((event) => event.node)).toEqual([node])
    expect(run.stages(id)).toEqual(ALL_STAGES)
  })

  it('the former leader is the node that has handed over', () => {
    expect(run.event('former', 'requested').targets).toEqual(run.event('handed', 'requested').targets)
  })
})

it('a run records the calls of its faults', () => {
  expect(run.calls('crash').map(({ method, path, after_ms }) => [method, path, after_ms])).toEqual([
    ['SIGNAL', 'n1', undefined],
    ['START', 'n1', 500],
  ])
})
