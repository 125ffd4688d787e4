/** Local reads at a node that was cut off are stale. A run that judges them as linearizable has to detect that. */
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Violation } from '@shared/run/figures/data-checks'
import type { Report } from '@shared/run/report'
import { Sandbox } from './command-line'

/** Readers stay with n1 as long as it answers. */
const planWith = (reads: 'local' | 'linearizable'): string => `
faultline: 1
title: reads at a node that was cut off
seed: 7
cluster: { nodes: 3, raft: { reads: ${reads} } }
load:
  - { name: writers, rate: 40/s, mix: { put: 1 }, keys: 3 }
  - { name: readers, rate: 40/s, mix: { get: 1 }, keys: 3 }
phases: { warmup: 0s, baseline: 1s, faults: 4s, recovery: 7s }
timeline:
  - { id: cut-1, at: 500ms, for: 3s, fault: partition, mode: drop, target: n1 }
expect:
  - { metric: linearizable, is: "ok" }
`

const sandboxes: Sandbox[] = []
let local: Awaited<ReturnType<typeof runWith>>
let confirmed: typeof local
beforeAll(async () => {
  ;[local, confirmed] = await Promise.all([runWith('local'), runWith('linearizable')])
})
afterAll(async () => {
  for (const sandbox of sandboxes) await sandbox.close()
})

async function runWith(reads: Parameters<typeof planWith>[0]) {
  const sandbox = new Sandbox()
  sandboxes.push(sandbox)
  const ended = await sandbox.run(
    'run',
    sandbox.file('plan.yaml', planWith(reads)),
    '--out',
    join(sandbox.dir, 'out'),
    '--json',
  )
  expect(ended.stdout, ended.stderr).not.toBe('')
  return {
    sandbox,
    code: ended.code,
    report: JSON.parse(ended.stdout) as Report,
    history: join(sandbox.dir, 'out', 'history.jsonl'),
  }
}

it('stale reads are detected, with the operations that prove it', async () => {
  const { sandbox, code, report, history } = local
  expect(report.linearizable.verdict, JSON.stringify(report.linearizable)).toBe('violated')
  expect(report.expectations).toMatchObject([{ metric: 'linearizable', observed: 'violated', held: false }])
  expect(code).toBe(report.valid ? 99 : 98)

  const checked = await sandbox.run('check', history, '--json')
  expect(checked.code).toBe(99)
  const { violation } = JSON.parse(checked.stdout) as { violation: Violation }
  expect(violation.operations.some(({ op, outcome }) => op === 'get' && outcome === 'ok')).toBe(true)
  expect(violation.operations.length).toBeLessThanOrEqual(violation.prefix.operations)
  expect(checked.stderr).toContain(
    `No order explains the first ${violation.prefix.operations} operations on key "${violation.key}"`,
  )
})

it('the same readers find no violation at nodes that confirm their leadership', () => {
  const { code, report } = confirmed
  expect(report.linearizable).toMatchObject({ verdict: 'ok' })
  expect(code).toBe(report.valid ? 0 : 98)
})
