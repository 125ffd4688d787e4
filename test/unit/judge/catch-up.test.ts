/** The metric `caught_up`: how long a node needs after its return until it has what was committed meanwhile. */
import type { NodeSample, RunEvent } from '@shared/run/records/event'
import { expect, it } from 'vitest'
import { judge } from '../../../src-main/judge/judge'
import { atNs, crash, expectation, fault, plan, records } from './run'

const report = (ms: number, node: string, commit: number, applied = commit) =>
  ({ atNs: atNs(ms), node, commit, applied, links: [] }) as unknown as NodeSample
/** n1 reports every 200 ms, and commits an entry each ms; n2 is away from 17 s to 22 s, with entry 17,000. */
const reports = (n2AppliedAt: (ms: number) => number, toMs = 30_000) =>
  Array.from({ length: (toMs - 15_000) / 200 }, (_, i) => 15_000 + i * 200).flatMap((ms) => [
    report(ms, 'n1', ms),
    ...(ms < 17_000 ? [report(ms, 'n2', ms)] : ms > 22_300 ? [report(ms, 'n2', ms, n2AppliedAt(ms))] : []),
  ])
const crashed = fault('away', { requested: 17_000, acknowledged: 17_000, observed: 17_010, undone: 22_000 }, ['n2'])
const died: RunEvent = {
  kind: 'node-exited',
  atNs: atNs(17_005),
  node: 'n2',
  pid: 101,
  code: null,
  signal: 'SIGKILL',
  expected: true,
}
const started = (ms: number): RunEvent => ({ kind: 'node-started', atNs: atNs(ms), node: 'n2', pid: 200 })

function caughtUp(nodeSamples: NodeSample[], events: RunEvent[] = [...crashed, died, started(21_990)]) {
  const { expectations } = judge(
    records({ events, nodeSamples }),
    plan({ timeline: [crash('away', 2_000)], expect: [expectation('caught_up', '<= 2s', 2_000, { fault: 'away' })] }),
  ).report
  return { observed: expectations[0]!.observed, held: expectations[0]!.held }
}

it('counts from the start of the process until the node has applied what was committed by then', () => {
  // entry 21,800 was committed when it started at 21,990; n2 has it at 23,000
  expect(caughtUp(reports((ms) => (ms < 23_000 ? 21_799 : 21_800)))).toEqual({ observed: 1_010, held: true })
  expect(caughtUp(reports((ms) => (ms < 25_000 ? 17_000 : ms)))).toEqual({ observed: 3_010, held: false })
})

it('counts from the end of the fault if the process never ended', () => {
  expect(
    caughtUp(
      reports((ms) => (ms < 23_000 ? 17_000 : ms)),
      crashed,
    ),
  ).toEqual({ observed: 1_000, held: true })
})

it('of a node that never catches up exceeds its limit once that has passed', () => {
  expect(caughtUp(reports(() => 17_000))).toEqual({ observed: null, held: false })
})

it('has no value if the node stays down, or the system doesn’t report its indexes', () => {
  expect(
    caughtUp(
      reports((ms) => ms),
      [...crashed, died],
    ),
  ).toEqual({ observed: null, held: null })
  expect(caughtUp([])).toEqual({ observed: null, held: null })
})
