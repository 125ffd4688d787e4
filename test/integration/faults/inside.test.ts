/**
 * Faults inside the processes of nodes: clocks, resources and disks. Each is measured from the reports of the nodes.
 */
import { describe, expect, it } from 'vitest'
import type { NodeSample } from '@shared/run/records/event'
import { expectNothingLeft, runPlanOnce } from './run-plan'

const PLAN = `
faultline: 1
title: every fault inside a node
cluster: { nodes: 3, raft: { heartbeat: 50ms, electionTimeout: [500ms, 1s] } }
load: { rate: 20/s, keys: 20 }
phases: { warmup: 1s, baseline: 2s, faults: 29s, recovery: 7s }
timeline:
  - { id: step, at: 0s, for: 2s, fault: clock-step, step: -1h, target: n1 }
  - { id: drift, at: 0s, for: 3s, fault: clock-drift, ppm: 50000, target: n2 }
  - { id: rate, at: 3500ms, for: 2s, fault: timer-rate, rate: 200%, target: leader }
  - { id: stall, at: 6s, for: 3s, fault: loop-stall, stall: 200ms, period: 500ms, target: n1 }
  - { id: memory, at: 6s, for: 3s, fault: memory, size: 100MiB, target: n2 }
  - { id: burn, at: 6500ms, for: 2s, fault: cpu, share: 30%, target: n3 }
  - { id: slow, at: 9500ms, for: 2s, fault: fsync-slow, delay: 40ms, target: n1 }
  - { id: growing, at: 9500ms, for: 3s, fault: fsync-slow, delay: 10ms, grow: 20ms, target: n2 }
  - { id: full, at: 13s, for: 2s, fault: disk-full, target: n1 }
  - { id: broken, at: 16s, for: 2s, fault: disk-error, target: n2 }
  - { id: hangs, at: 19s, for: 2s, fault: disk-hang, target: leader }
  - { id: torn, at: 21500ms, for: 2s, fault: torn-write, target: n3 }
  - { id: flipped, at: 24500ms, for: 4500ms, fault: bit-flip, target: n1 }
expect:
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
`
const FAULTS = [...PLAN.matchAll(/id: ([a-z]+)/g)].map(([, id]) => id!)

const run = runPlanOnce(PLAN)

it('no acknowledged write is lost, no process ends unexpectedly, and nothing is left behind', () => {
  expect(run.report).toMatchObject({ end: 'COMPLETED', lost_writes: 0 })
  expect(run.events.filter((event) => event.kind === 'node-exited' && !event.expected)).toEqual([])
  expectNothingLeft(run)
})

it.each(FAULTS)('%s has an effect, and it ends with the fault', (id) => {
  const stages = run.stages(id).filter((stage) => stage !== 'measured')
  expect(stages).toEqual(['requested', 'acknowledged', 'observed', 'undo-requested', 'undone', 'observed-gone'])
})

describe('clocks:', () => {
  const within = (from: number, to: number, node: string): NodeSample[] =>
    run.samples.filter((sample) => sample.node === node && sample.atNs > from && sample.atNs < to)
  const during = (id: string): NodeSample[] =>
    within(
      run.event(id, 'acknowledged').atNs,
      run.event(id, 'undo-requested').atNs,
      run.event(id, 'requested').targets[0]!,
    )

  it('a clock step changes the wall clock only', () => {
    expect(run.size('step')).toMatchObject({ asked: -3_600_000, unit: 'ms' })
    expect(Math.abs(run.size('step').seen + 3_600_000)).toBeLessThan(500)
    for (const sample of during('step'))
      expect([sample.monotonicNs, sample.timersNs]).toEqual([sample.atNs, sample.atNs])
    expect(run.within('step', 'role')).toEqual([]) // it causes no election
  })

  it('a drift changes the monotonic clock; reports keep the true time', () => {
    const { seen, asked } = run.size('drift')
    expect(asked).toBe(50_000)
    expect(Math.abs(seen / asked - 1)).toBeLessThan(0.01)
    const samples = during('drift')
    const [first, last] = [samples[0]!, samples.at(-1)!]
    const aheadMs = (sample: NodeSample): number => (sample.monotonicNs - sample.atNs) / 1e6
    expect(aheadMs(last) - aheadMs(first)).toBeCloseTo(((last.atNs - first.atNs) / 1e6) * 0.05, 0)
    const { atNs: endedNs } = run.event('drift', 'undone')
    const after = within(endedNs, run.event('memory', 'requested').atNs, 'n2')
    expect(aheadMs(after.at(-1)!)).toBe(aheadMs(after[0]!)) // it keeps its offset, and runs at the true rate
    expect(Math.abs(after.at(-1)!.wallMs - last.wallMs - (after.at(-1)!.atNs - last.atNs) / 1e6)).toBeLessThan(500)
  })

  it('timers at twice the rate send twice the heartbeats', () => {
    const { seen, asked } = run.size('rate')
    expect(asked).toBe(2)
    expect(Math.abs(seen - 2)).toBeLessThan(0.02)
    const [leader] = run.event('rate', 'requested').targets
    const roundsPerS = (samples: readonly NodeSample[]): number => {
      const [first, last] = [samples[0]!, samples.at(-1)!]
      const sent = (sample: NodeSample): number => Math.min(...sample.links.map((link) => link.sent))
      return (sent(last) - sent(first)) / ((last.atNs - first.atNs) / 1e9)
    }
    const before = roundsPerS(
      within(run.event('rate', 'requested').atNs - 2e9, run.event('rate', 'requested').atNs, leader!),
    )
    // heartbeats are 20 a second; every write of the load adds a message that is none
    expect(roundsPerS(during('rate')) - before).toBeGreaterThan(5)
  })
})

describe('resources:', () => {
  it('a blocked event loop delays its timers', () => {
    const { seen, asked, n } = run.size('stall')
    expect([asked, n > 2]).toEqual([200, true])
    expect(seen).toBeGreaterThan(170) // the measurement may miss up to 20 ms
    const [fromNs, toNs] = [run.event('stall', 'acknowledged').atNs, run.event('stall', 'undo-requested').atNs]
    const cpuMs = run.samples
      .filter(({ node, atNs }) => node === 'n1' && atNs > fromNs && atNs < toNs)
      .map((sample) => sample.cpuMs)
    expect(cpuMs.at(-1)! - cpuMs[0]!).toBeGreaterThan(100) // the process is busy, not asleep
  })

  it('memory is resident during the fault, and is released afterwards', () => {
    const { seen, asked } = run.size('memory')
    expect(asked).toBe(100)
    expect(Math.abs(seen - asked)).toBeLessThan(25)
  })

  it('a CPU burner gets processor time, and its process ends with the fault', () => {
    const { seen, asked, n } = run.size('burn')
    expect([asked, n > 3]).toEqual([30, true])
    expect(seen).toBeGreaterThan(0) // how much it gets depends on the load of the machine
    expect(seen).toBeLessThan(2 * asked)
  })
})

describe('disks:', () => {
  const exitsIn = (id: string) => run.within(id, 'node-exited').map(({ node, code, signal }) => [node, code, signal])
  const notesIn = (id: string) => run.within(id, 'note', 'requested', 'observed-gone').map(({ text }) => text)

  describe('a slow fsync', () => {
    it.each(['slow', 'growing'])('%s adds at least the configured delay', (id) => {
      const { seen, asked, n } = run.size(id)
      expect(n).toBeGreaterThan(3)
      expect(asked).toBeGreaterThanOrEqual(id === 'slow' ? 40 : 20)
      expect(seen).toBeGreaterThanOrEqual(asked * 0.8)
      const beforeMs = run.samples
        .filter(({ atNs }) => atNs < run.event(id, 'requested').atNs)
        .map(({ fsyncMsMax }) => fsyncMsMax)
      expect(seen).toBeGreaterThan(beforeMs.toSorted((a, b) => a - b)[Math.floor(beforeMs.length / 2)]!)
    })
  })

  it('a full or broken disk ends the node with code 74 at its next write, and the message of the system is recorded', () => {
    expect(exitsIn('full')).toEqual([['n1', 74, null]])
    expect(run.event('full', 'observed').detail).toMatch(
      /wal-\d+\.log: write of batch \d+ at offset \d+ failed: .*ENOSPC: no space left on device/,
    )
    expect(exitsIn('broken')).toEqual([['n2', 74, null]])
    expect(run.event('broken', 'observed').detail).toContain('EIO: i/o error')
  })

  it('a hanging disk ends no process: the write completes after the fault', () => {
    expect(exitsIn('hangs')).toEqual([])
    const [node] = run.event('hangs', 'requested').targets
    const [fromNs, toNs] = [run.event('hangs', 'acknowledged').atNs, run.event('hangs', 'undo-requested').atNs]
    const during = run.samples.filter((sample) => sample.node === node && sample.atNs > fromNs && sample.atNs < toNs)
    expect(Math.max(...during.map(({ fsyncPendingMs }) => fsyncPendingMs))).toBeGreaterThan(1_000)
    expect(new Set(during.slice(1).map(({ fsyncs }) => fsyncs)).size).toBe(1)
  })

  it('a torn write is found and cut off at the next start', () => {
    expect(exitsIn('torn')).toEqual([['n3', null, 'SIGKILL']])
    expect(
      Number(/torn bytes cut from the logs: (\d+)$/.exec(run.event('torn', 'observed-gone').detail!)![1]),
    ).toBeGreaterThan(0)
    expect(notesIn('torn').join()).toMatch(/the log ended in \d+ bytes that were never synced; the node removed them/)
  })

  it('a flipped bit keeps the node from starting until it is corrected; the error names file and offset', () => {
    expect(exitsIn('flipped')).toEqual([
      ['n1', null, 'SIGKILL'],
      ['n1', 65, null],
    ])
    expect(run.event('flipped', 'observed').detail).toMatch(/wal-\d{8}\.log: a damaged record.* at offset \d+/)
    expect(notesIn('flipped').join()).toMatch(/the flipped bit in the byte at \d+ of wal-\d{8}\.log was restored/)
  })
})
