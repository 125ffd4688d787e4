/** Under `mode: drop`, open connections fall silent and new ones hang, where a link has an address of its own. */
import { describe, expect, it } from 'vitest'
import { expectNothingLeft, runPlanOnce } from './run-plan'

const PLAN = `
faultline: 1
title: Lost packets
cluster: { nodes: 1 }
load: { rate: 40/s, arrivals: constant, mix: { put: 100 }, client: { connectTimeout: 400ms, readTimeout: 2500ms } }
phases: { warmup: 1s, baseline: 2s, faults: 11s, recovery: 7s }
blastRadius: { nodes: 1, allowQuorumLoss: true }
timeline:
  - { id: hole, at: 0s, for: 7s, fault: partition, mode: drop, path: client, target: n1 }
  - { id: hidden, at: 4s, for: 5s, fault: crash, target: n1 }
expect:
  - { metric: linearizable, is: "ok" }
`

// Only on Linux can a fault let new connections hang.
describe.skipIf(process.platform !== 'linux')('a client path that drops everything', () => {
  const run = runPlanOnce(PLAN)
  /** The different outcomes of the requests that began and ended between two events. */
  const outcomes = (from: { atNs: number }, to: { atNs: number }): string[] => [
    ...new Set(
      run.operations
        .filter(({ sentNs, settledNs }) => sentNs > from.atNs && settledNs < to.atNs)
        .map(({ outcome, error }) => `${outcome}: ${error}`),
    ),
  ]

  it('lets requests on open connections time out, and new connections never open', () => {
    const during = outcomes(run.event('hole', 'requested'), run.event('hole', 'undo-requested'))
    expect(during).toEqual(expect.arrayContaining(['unknown: timeout', 'fail: connect timeout']))
  })

  it('hides a crash behind it until it ends, and then the node refuses connections', () => {
    const [crashed, healed] = [run.event('hidden', 'acknowledged'), run.event('hole', 'undone')]
    expect(outcomes(crashed, run.event('hole', 'undo-requested'))).toEqual(['fail: connect timeout'])
    expect(outcomes(healed, run.event('hidden', 'undo-requested'))).toEqual(['fail: ECONNREFUSED'])
  })

  it('is confirmed without a caution, serves again, and leaves nothing behind', () => {
    expect(run.stages('hole')).toContain('observed')
    expect(run.event('hole', 'acknowledged').connectionsOpen).toBeUndefined()
    expect(run.operations.at(-1)).toMatchObject({ outcome: 'ok' })
    expect(run.report.fidelity.gates.map(({ gate }) => gate)).toContain('link_stall')
    expectNothingLeft(run)
  })
})
