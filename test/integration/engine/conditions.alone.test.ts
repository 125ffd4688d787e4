/** Conditional faults, guards, and two runs with the same seed, on real processes. */
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { substitute } from '@shared/plan/expand'
import type { Call, Schedule } from '@shared/plan/schedule'
import { type FaultEvent, recordedRun, type RecordedRun } from '../faults/run-plan'
import { kill, Sandbox, untilLogged } from './command-line'
import { ledgerOf } from './mid-run'

const sandbox = new Sandbox()
/** for a second run at the same time */
const other = new Sandbox()
afterAll(() => Promise.all([sandbox.close(), other.close()]))

const PLAN = `
faultline: 1
title: one after the other
seed: 7
cluster: { nodes: 5 }
load: { rate: 20/s, keys: 10 }
phases: { warmup: 0s, baseline: 1s, faults: 7s, recovery: 7s }
timeline:
  - { id: crash-1, at: 500ms, for: 3s, fault: crash, target: leader }
  - { id: after-1, when: leader elected, for: 2s, fault: latency, latency: 50ms, target: "leader->*" }
  - { id: never-1, when: queue > 100000, within: 3s, for: 1s, fault: latency, latency: 1ms, target: n1->n2 }
  - { id: slow-1, at: 4s, for: 2s, fault: latency, latency: 2ms, target: n1<->n2 }
  - { id: cut-1, at: 0s, for: 1s, fault: partition, mode: refuse, target: n1<->n3 }
  - { id: again-1, at: 5s, for: 1s, fault: restart, target: leader }
  - { id: last, at: 4500ms, for: 1500ms, fault: pause, target: follower }
monkey:
  gap: [500ms, 1s]
  faults:
    - { fault: latency, latency: 5ms, target: follower, for: [500ms, 1s], weight: 3 }
    - { fault: partition, mode: stall, path: client, target: any, for: 500ms }
expect:
  - { metric: linearizable, is: "ok" }
`

/** Labs that start at the same moment in one range can choose the same ports. */
function halvesOfOwnPorts(): Record<string, string>[] {
  const [first, last] = process.env['FAULTLINE_PORTS']!.split('-').map(Number) as [number, number]
  const middle = Math.floor((first + last) / 2)
  return [{ FAULTLINE_PORTS: `${first}-${middle}` }, { FAULTLINE_PORTS: `${middle + 1}-${last}` }]
}

interface LeaseLine {
  type: string
  id: string
  undo: Call[]
}

describe('a plan with timed, conditional and random faults', () => {
  let first: RecordedRun
  let second: RecordedRun
  /** the ledger's entries of the first run, one for each fault */
  let leases: LeaseLine[]
  beforeAll(async () => {
    const file = sandbox.file('plan.yaml', PLAN)
    const [ports, otherPorts] = halvesOfOwnPorts()
    const going = sandbox.start(['run', file, '--json', '--verbose'], ports)
    const otherEnd = other.start(['run', file, '--json'], otherPorts).ended
    await untilLogged(going, 'Phase recovery begins')
    leases = ledgerOf(sandbox)
      .text.trim()
      .split('\n')
      .map((line) => JSON.parse(line) as LeaseLine)
      .filter(({ type }) => type === 'lease')
    first = recordedRun(sandbox, await going.ended)
    second = recordedRun(other, await otherEnd)
  })

  it('starts a conditional fault when its condition is true, and ends it after its duration', () => {
    const elected = first.events.find(
      (event) =>
        event.kind === 'role' && event.role === 'leader' && event.atNs > first.event('crash-1', 'requested').atNs,
    )!
    const planned = first.event('after-1', 'planned')
    expect(planned.detail).toBe('"leader elected" was met: a new leader was elected')
    expect(planned.atNs).toBeGreaterThanOrEqual(elected.atNs)
    const result = first.report.faults.find(({ id }) => id === 'after-1')!
    expect(result.planned_ms).toBeGreaterThan(1_500)
    expect(result.effective_ms).toBeGreaterThan(result.planned_ms!)
    expect(result.undone_ms! - result.planned_ms!).toBeGreaterThanOrEqual(2_000)
    expect(first.event('after-1', 'requested').roles).toMatchObject({ leader: (elected as { node: string }).node })
  })

  it('skips a fault whose condition never became true, and is INCONCLUSIVE', () => {
    expect(first.event('never-1', 'failed').detail).toBe('not started: "queue > 100000" was not met before 4.0 s')
    expect(first.report).toMatchObject({ end: 'COMPLETED', verdict: 'INCONCLUSIVE' })
    expect(first.report.faults.find(({ id }) => id === 'never-1')).toMatchObject({
      planned_ms: null,
      requested_ms: null,
    })
    expect(first.stages('last')).toContain('observed')
  })

  it('has the same faults at the same times on the same ranks with the same seed', () => {
    const drawn = ({ report, events }: RecordedRun) =>
      report.faults
        .filter(({ id }) => id !== 'after-1')
        .map(({ id, fault, planned_ms, targets }) => {
          const roles = Object.entries(
            events.find(
              (event): event is FaultEvent => event.kind === 'fault' && event.id === id && event.roles !== undefined,
            )?.roles ?? {},
          )
          return {
            id,
            fault,
            planned_ms,
            targets: targets.map((target) => roles.find(([, node]) => node === target)?.[0] ?? target),
          }
        })
    expect(drawn(first).length).toBeGreaterThan(5)
    expect(drawn(first).map(({ id }) => id)).toContain('monkey-2')
    expect(drawn(second)).toEqual(drawn(first))
  })

  it('makes the same calls as the dry run with the recorded roles', async () => {
    const dry = JSON.parse(
      (await sandbox.run('plan', 'expand', join(sandbox.dir, 'plan.yaml'), '--json')).stdout,
    ) as Schedule
    expect(dry.schedule.map(({ id }) => id).toSorted()).toEqual(first.report.faults.map(({ id }) => id).toSorted())
    const applied = dry.schedule.filter(({ id }) => id !== 'never-1')
    expect(leases.map(({ id }) => id).toSorted()).toEqual(applied.map(({ id }) => id).toSorted())
    for (const { id, undo } of applied) {
      const { roles } = first.event(id, 'requested')
      expect(leases.find((lease) => lease.id === id)!.undo).toEqual(substitute(undo, roles ?? {}))
    }
    const { calls } = dry.schedule.find(({ id }) => id === 'crash-1')!
    const { roles, targets } = first.event('crash-1', 'requested')
    expect(substitute(calls, roles!)).toEqual([{ method: 'SIGNAL', path: targets[0], body: 'SIGKILL' }])
  })

  it('resumes a paused node before it removes toxics that end at the same time', () => {
    expect(first.event('last', 'undone').atNs).toBeLessThanOrEqual(first.event('slow-1', 'undo-requested').atNs)
  })

  it('leaves nothing behind', () => {
    expect(first.report.cleanup.done).toBe(first.report.cleanup.of)
    expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  })
})

describe('a node that ends by itself', () => {
  it('counts in the blast radius and in guards', async () => {
    const file = sandbox.file(
      'guarded.yaml',
      `
faultline: 1
title: one too many
cluster: { nodes: 3 }
load: { rate: 20/s, keys: 10 }
phases: { warmup: 0s, baseline: 1s, faults: 10s, recovery: 7s }
timeline:
  - { id: pause-1, at: 500ms, for: 5s, fault: pause, target: n1 }
expect:
  - { metric: linearizable, is: "ok" }
guards:
  - { when: "nodes_down >= 1 for 4s", then: stop }
`,
    )
    const going = sandbox.start(['run', file, '--json', '--verbose'])
    await untilLogged(going, 'Load begins')
    const n3 = sandbox.byEntry('node.js').find((pid) => going.stderr().includes(`n3 was started (pid ${pid})`))!
    kill(n3, 'SIGKILL')
    const ended = await going.ended
    const { report, events } = recordedRun(sandbox, ended)
    expect(events.flatMap((event) => (event.kind === 'fault' ? [[event.stage, event.detail]] : []))).toEqual([
      ['failed', 'blast radius: n1, n3 would be out at the same time; the plan allows 1'],
    ])
    expect(report).toMatchObject({
      end: 'CANCELED',
      verdict: 'INCONCLUSIVE',
      stopped_by: 'guard: nodes_down >= 1 for 4s',
    })
    expect(report.faults[0]).toMatchObject({
      not_shown: 'blast radius: n1, n3 would be out at the same time; the plan allows 1',
    })
    expect(events.find(({ kind }) => kind === 'guard')).toMatchObject({ observed: 1, unit: 'count' })
    expect(events.filter(({ kind }) => kind === 'load-end')).toHaveLength(1)
    expect(ended.stderr).toContain('Guard "nodes_down >= 1 for 4s" stops the run (observed 1)')
    expect(ended.code).toBe(98)
  })
})
