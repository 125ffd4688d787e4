/** Comparisons and searches that run a plan itself, on a real node. A busy machine may make their runs invalid. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { RunSummary } from '@shared/run/run-summary'
import type { FigureResult } from '@shared/run/studies/run-comparison'
import { until } from '../../until'
import { emptySandbox, kill } from './command-line'

const PLAN = `faultline: 1
title: Quiet
cluster: { nodes: 1 }
phases: { warmup: 0s, baseline: 1s, faults: 1s, recovery: 0s }
expect: [{ metric: availability, is: ">= 50%" }]
`

const sandbox = emptySandbox()

it('options compare any value of a plan; the comparison is stopped, continued, stored and deleted as a whole', async () => {
  const out = join(sandbox.dir, 'out')
  const options = ['--vary', 'load.rate=20/s,80/s', '--by', 'goodput', '--trials', '1', '--out', out, '--json']
  const words = ['compare', sandbox.file('plan.yaml', PLAN), ...options]
  const going = sandbox.start(words)
  await until('the first run ends', () => going.stderr().includes('Run 1 of 2, rate'))
  kill(going.pid, 'SIGINT')
  const stopped = await going.ended
  expect(stopped.code, stopped.stderr).toBe(130)
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })

  const { code, stdout, stderr } = await sandbox.run(...words)
  const result = JSON.parse(stdout) as FigureResult
  expect(stderr).toContain(`Continuing comparison ${(JSON.parse(stopped.stdout) as FigureResult).comparison}`)
  expect(code, stderr).toBe(result.valid ? 0 : 98)
  expect(result).toMatchObject({
    end: 'COMPLETED',
    by: 'goodput',
    configurations: [20, 80].map((rate) => ({ settings: { 'load.rate': `${rate}/s` }, trials: 1 })),
    recommendation: { name: null },
  })
  for (const [i, { usable, figure }] of result.configurations.entries())
    expect(figure && Math.abs(figure.median! / [20, 80][i]! - 1) < 0.5).toBe(usable === 1 ? true : null)
  expect(readFileSync(join(out, 'trials.csv'), 'utf8').trimEnd().split('\n')).toHaveLength(3)
  expect(JSON.parse((await sandbox.call('show', result.comparison, '--json')).stdout)).toEqual(result)

  const listed = async () => (JSON.parse((await sandbox.call('runs', '--json')).stdout) as { runs: RunSummary[] }).runs
  expect((await listed())[0]).toMatchObject({
    title: expect.stringMatching(/^Quiet \(rate/),
    tags: [result.comparison],
  })
  expect(await sandbox.call('runs', '--delete', result.comparison)).toMatchObject({ code: 0 })
  expect(await listed()).toEqual([])
})
