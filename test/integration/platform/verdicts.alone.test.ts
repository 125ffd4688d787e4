/** Runs end with the same verdict on /proc and on `ps` and `lsof`. */
import { describe, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { implementations } from '../../as-macos'
import { emptySandbox } from '../engine/command-line'
import { NOTHING } from '../engine/mid-run'
import { CLUSTERS, planFor } from './plans'

const sandbox = emptySandbox()

const CASES = [
  {
    system: 'a cluster',
    fault: 'fault: pause, target: leader',
    expectation: '{ metric: elections, is: ">= 1" }, { metric: linearizable, is: "ok" }',
    verdict: 'HELD',
  },
  {
    system: 'a described cluster',
    fault: 'fault: partition, mode: stall, target: leader',
    expectation: '{ metric: elections, is: ">= 1" }',
    verdict: 'HELD',
  },
  {
    system: 'the shop',
    fault: 'fault: pause, target: payments',
    expectation: '{ metric: availability, op: order, fault: it, during: fault, is: ">= 99%" }',
    verdict: 'NOT_HELD',
  },
] as const

const ATTEMPTS = 3

/** Repeats a run that a stall has made invalid, as a study does. On a busy machine, `ps` and `lsof` take long. */
async function validRun(plan: string, env: Record<string, string>, attempt = 1): Promise<Report> {
  const { stdout, stderr } = await sandbox.start(['run', sandbox.file('plan.yaml', plan), '--json'], env).ended
  expect(stdout, stderr).not.toBe('')
  const report = JSON.parse(stdout) as Report
  const hasStalled = report.fidelity.gates.some(({ gate, passed }) => gate.endsWith('_stall') && !passed)
  return hasStalled && attempt < ATTEMPTS ? validRun(plan, env, attempt + 1) : report
}

describe.each(Object.entries(implementations()))('on %s', (_name, env) => {
  it.each(CASES)('$system: $verdict', async ({ system, fault, expectation, verdict }) => {
    const plan = planFor(CLUSTERS[system], `{ id: it, at: 0s, for: 3500ms, ${fault} }`, expectation)
    const report = await validRun(plan, env)
    expect(report).toMatchObject({ end: 'COMPLETED', invalid: [], verdict })
    expect(report.faults).toMatchObject([{ effective_ms: expect.any(Number), undone_ms: expect.any(Number) }])
    expect(report.cpu.map(({ process }) => process)).toContain('toxiproxy')
    expect(report.cpu.filter(({ rss_bytes_max }) => rss_bytes_max === 0)).toEqual([])
    expect(sandbox.leftovers()).toEqual(NOTHING)
  })
})
