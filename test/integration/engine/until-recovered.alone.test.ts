/** `recovery: until recovered` on real nodes. A busy machine would keep responses slow, and the phase open. */
import { expect, it } from 'vitest'
import { expectNothingLeft, recordedRun } from '../faults/run-plan'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()

async function runOf(recovery: string, timeline: string) {
  const plan = `faultline: 1
title: Until recovered
cluster: { nodes: 3 }
load: { rate: 100/s }
phases: { warmup: 0s, baseline: 1s, faults: 1s, recovery: ${recovery}, hold: 1s }
timeline: [${timeline}]
guards: [{ when: "nodes_down > 2", then: stop }]
expect: [{ metric: recovery, is: "<= 1m" }, { metric: caught_up, is: "<= 1m" }]
`
  return { ...recordedRun(sandbox, await sandbox.run('run', sandbox.file('plan.yaml', plan), '--json')), sandbox }
}

it('ends the run after the crashed leader is back, with the recovery and the catch-up proven', async () => {
  const run = await runOf('until recovered or 2m', '{ id: crash, at: 0s, fault: crash, target: leader }')
  const { report, events } = run
  const [crashed] = report.faults[0]!.targets
  const back = events.findLast((event) => event.kind === 'node-ready' && event.node === crashed)!
  const recovered = events.find(({ kind }) => kind === 'recovered')!
  expect(report).toMatchObject({ end: 'COMPLETED', hold_ms: 1_000, ended_early: { limit_ms: 120_000 } })
  expect(report.expectations.map(({ held }) => held)).toEqual([true, true])
  expect(recovered.atNs - back.atNs).toBeGreaterThanOrEqual(1e9)
  expect(report.goodput.stretches.at(-1)!.to_ms).toBeCloseTo(2_000 + report.ended_early!.recovery_ms)
  expect(run.stderr).toMatch(/The recovery phase ends, because the requests sent over .* have shown steady service/)
  expectNothingLeft(run)
})

it('goes to the limit while a node is away, and says so', async () => {
  const run = await runOf('until recovered or 3s', '{ id: pause, at: 0s, until: end, fault: pause, target: follower }')
  expect(run.report.end).toBe('COMPLETED')
  expect(run.report).not.toHaveProperty('ended_early')
  expect(run.stderr).toContain('has reached its limit while waiting for the faults to end')
  expectNothingLeft(run)
})
