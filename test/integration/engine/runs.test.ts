/** Lists, labels, compares and deletes recorded runs with the command line. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, it } from 'vitest'
import type { RunSummary } from '@shared/run/run-summary'
import { openStore } from '../../../src-main/store/store'
import { model } from '../../unit/report/model'
import { closing, header } from '../../unit/store/records'
import { recordStudies } from '../../unit/store/studies'
import { emptySandbox } from './command-line'

const { report } = model

const sandbox = emptySandbox()
beforeEach(() => {
  const store = openStore(join(sandbox.data, 'faultline.db'))
  for (const [run, elections] of [
    ['run-a', 103],
    ['run-b', 0],
  ] as const) {
    store.createRun(header(run))
    store.closeRun(run, closing)
    store.saveModel(run, { ...model, report: { ...report, run, elections } })
  }
  store.close()
})

async function listed(...words: string[]): Promise<RunSummary[]> {
  const ended = await sandbox.call('runs', ...words, '--json')
  expect(ended.code, ended.stderr).toBe(0)
  return (JSON.parse(ended.stdout) as { runs: RunSummary[] }).runs
}

it('a note and tags are set, kept separately, and found again', async () => {
  await listed('run-a', '--set-note', 'after the upgrade', '--set-tags', 'nightly, weekly')
  expect(await listed('run-a', '--set-tags', 'nightly')).toMatchObject([
    { note: 'after the upgrade', tags: ['nightly'], figures: { availability: 0.9931, p99_ms: 31.8, recovery_ms: 310 } },
  ])
  expect((await listed('--tag', 'nightly')).map(({ run }) => run)).toEqual(['run-a'])
  expect((await listed('--search', 'upgrade crash')).map(({ run }) => run)).toEqual(['run-a'])
  expect(await listed('--verdict', 'not-held')).toEqual([])
})

it('a deleted run is gone', async () => {
  const ended = await sandbox.call('runs', 'run-a', '--delete')
  expect(ended).toMatchObject({ code: 0, stdout: expect.stringMatching(/^Deleted run run-a/) })
  expect((await listed()).map(({ run }) => run)).toEqual(['run-b'])
  expect(await sandbox.call('runs', 'run-a', '--delete')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('There is no run "run-a"'),
  })
})

it('several runs are deleted at once, by id or by age, with or without their results', async () => {
  expect(await sandbox.call('runs', '--delete')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('The run to change is missing.'),
  })
  expect(await sandbox.call('runs', '--delete', '--older-than', '30')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('such as 30d'),
  })
  expect(await listed('--older-than', '10000d')).toEqual([])
  const kept = await sandbox.call('runs', 'run-a', 'run-b', '--delete', '--keep-results', '--json')
  expect(JSON.parse(kept.stdout)).toEqual({ deleted: ['run-b', 'run-a'], freed_bytes: expect.any(Number) })
  expect((await sandbox.call('show', 'run-a')).stdout).toContain('The records of this run were deleted on')
  await sandbox.call('runs', '--delete', '--older-than', '30d')
  expect(await listed()).toEqual([])
})

it('a study is one line, lists its runs by its id, and is deleted only by its id', async () => {
  await recordStudies(join(sandbox.data, 'faultline.db'))
  const { stdout } = await sandbox.call('runs')
  expect(stdout).toMatch(/^comparison .*Which timeout\? +\(Comparison · 9 runs\)/m)
  expect(stdout).not.toContain('comparison-0')
  expect((await sandbox.call('runs', 'comparison')).stdout).toMatch(/^comparison-\d+ .*└ readTimeout 3s, seed 2/m)
  expect(await listed()).toContainEqual(
    expect.objectContaining({ run: 'checkup-0', part_of: 'checkup', system: 'shop', tags: ['checkup'] }),
  )
  expect(await sandbox.call('runs', 'checkup-0', '--delete')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('check-up checkup has lost 1 of its 5 runs'),
  })
  expect(await sandbox.call('runs', 'repeat-0', '--delete')).toMatchObject({ code: 2 })
  expect(await sandbox.call('runs', '--delete', '--older-than', '1d', '--search', 'comparison-1')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('comparison comparison has lost 1 of its 9 runs'),
  })
  await sandbox.call('runs', '--delete', '--older-than', '1d')
  expect(await listed()).toEqual([])
  const named = await sandbox.call('runs', 'checkup', 'comparison', '--delete', '--json')
  expect(JSON.parse(named.stdout)).toMatchObject({ deleted_studies: ['checkup', 'comparison'] })
  expect((await sandbox.call('runs')).stdout).toContain('There are no recorded runs yet.')
})

it('two runs are compared, and the comparison is exported', async () => {
  const ended = await sandbox.call('compare', 'run-a', 'run-b', '--out', sandbox.dir, '--json')
  expect(ended.code, ended.stderr).toBe(0)
  expect(JSON.parse(ended.stdout)).toMatchObject({
    runs: ['run-a', 'run-b'],
    summary: 'Same plan and seed: 103 → 0 elections',
    differences: [],
    warnings: [],
  })
  expect(JSON.parse(readFileSync(join(sandbox.dir, 'comparison.json'), 'utf8'))).toEqual(JSON.parse(ended.stdout))
  expect(readFileSync(join(sandbox.dir, 'comparison.html'), 'utf8')).toContain('103 → 0 elections')
})

it('--plan finds the runs of a plan by its title', async () => {
  expect(await listed('--plan', 'Title of run-a')).toMatchObject([{ run: 'run-a' }])
  expect(await listed('--plan', 'Title of')).toEqual([])
})
