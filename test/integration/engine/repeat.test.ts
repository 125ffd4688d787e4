/** `run PLAN --repeat N`: one result of several runs, which continues after it was stopped. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Gate } from '@shared/run/gate'
import type { Repeat } from '@shared/run/repeat'
import type { RunSummary } from '@shared/run/report'
import { until } from '../../until'
import { emptySandbox, kill } from './command-line'

const PLAN = `faultline: 1
title: Quiet
cluster: { nodes: 1 }
load: { rate: 20/s }
phases: { warmup: 0s, baseline: 1s, faults: 1s, recovery: 0s }
expect: [{ metric: availability, is: ">= 50%" }]
`

const sandbox = emptySandbox()

it('a repeat that was stopped leaves nothing behind, continues with the same command, and is one entry in the list', async () => {
  const words = ['run', sandbox.file('plan.yaml', PLAN), '--repeat', '2', '--json']
  const going = sandbox.start(words)
  await until('the first run ends', () => going.stderr().includes('Run 1 of 2'))
  kill(going.pid, 'SIGINT')
  expect(await going.ended).toMatchObject({
    code: 130,
    stderr: expect.stringContaining('The same command continues the repeat.'),
  })
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })

  const { code, stdout, stderr } = await sandbox.run(...words)
  expect(code, stderr).toBe(0)
  const result = JSON.parse(stdout) as Repeat
  expect(stderr).toContain(`Continuing repeat ${result.repeat}, which was stopped after 1 of 2 runs.`)
  expect(result).toMatchObject({
    title: 'Quiet',
    held: 2,
    of: 2,
    expectations: [{ metric: 'availability', held: 2, of: 2 }],
  })
  expect(result.runs.filter(({ counts }) => counts).map(({ seed }) => seed)).toEqual([42, 43])

  const { runs } = JSON.parse((await sandbox.run('runs', '--json')).stdout) as { runs: RunSummary[] }
  expect(runs).toMatchObject([{ run: result.repeat, end: 'COMPLETED', verdict: 'HELD', repeat: { held: 2, of: 2 } }])
  expect(JSON.parse((await sandbox.run('show', result.repeat, '--json')).stdout)).toEqual(result)
})

it('a gate compares a plan with its baseline, and writes its files', async () => {
  const [plan, baseline, out] = [
    sandbox.file('plan.yaml', PLAN),
    join(sandbox.dir, 'baseline.json'),
    join(sandbox.dir, 'out'),
  ]
  expect(await sandbox.run('baseline', 'save', plan, '--repeat', '4', '--out', baseline)).toMatchObject({ code: 0 })

  const { code, stdout, stderr } = await sandbox.run(
    'gate',
    plan,
    '--baseline',
    baseline,
    '--repeat',
    '3',
    '--out',
    out,
    '--json',
  )
  expect(code, stderr).toBe(0)
  const gate = JSON.parse(stdout) as Gate
  expect(gate).toMatchObject({
    answer: 'passed',
    plans: [{ plan, held: 3, of: 3, expectations: [{ metric: 'availability', baseline: { answer: 'not worse' } }] }],
  })
  expect(JSON.parse(readFileSync(join(out, 'gate.json'), 'utf8'))).toEqual(gate)
  for (const name of ['summary.md', 'junit.xml', 'Quiet/report.html', 'Quiet/repeat.json'])
    expect(existsSync(join(out, name)), name).toBe(true)

  // A plan that does not pass runs as often again, in the same repeat.
  const missed = await sandbox.run('gate', plan, '--set', 'expect[0].is="<= 50%"', '--repeat', '1', '--json')
  expect(missed.code, missed.stderr).toBe(99)
  expect(JSON.parse(missed.stdout)).toMatchObject({ answer: 'failed', plans: [{ held: 0, of: 2 }] })
})
