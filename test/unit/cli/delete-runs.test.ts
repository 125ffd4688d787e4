/** What `runs --delete` deletes of studies, and what it reports. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { runs } from '../../../src-main/cli/verbs/runs'
import { Archive } from '../../../src-main/run/archive/archive'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { ResultList } from '../../../src-main/run/archive/result-list'
import { newFolder } from '../../folder'
import { recordStudies } from '../store/studies'

/** finds every run, whatever the date is */
const OLD = { 'older-than': -Infinity }

beforeEach(async () => {
  const data = dataFolder({ FAULTLINE_DATA: newFolder() })
  vi.stubEnv('XDG_RUNTIME_DIR', data.root) // runs of other data folders on this machine don't matter here
  vi.stubEnv('FAULTLINE_DATA', data.root)
  await recordStudies(data.database)
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

/** Returns the JSON document, the warnings, and the entries that are left with their numbers of runs. */
async function deleted(ids: string[], options: object = {}) {
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  const out = { stream: process.stdout, line: vi.fn<() => void>(), document: vi.fn<(value: unknown) => void>() }
  const all = { delete: true, 'keep-results': false, ...options }
  await runs.forms[0]!.run({ argument: ids, options: all as never, out })
  using archive = await Archive.open()
  const left = new ResultList(archive).entries().map(({ run, study, repeat }) => [run, (study ?? repeat)!.runs.length])
  return { json: out.document.mock.calls[0]![0], warnings: stderr.mock.calls.join(''), left: Object.fromEntries(left) }
}

it('--older-than deletes runs and repeats, and keeps the results of check-ups and comparisons', async () => {
  const { json, left, warnings } = await deleted([], OLD)
  expect(left).toEqual({ checkup: 0, comparison: 0 })
  expect(json).toMatchObject({ deleted_studies: ['repeat'] })
  expect(warnings).toContain('comparison comparison has lost 9 of its 9 runs')
  expect((await deleted([], OLD)).left).toEqual(left)
})

it('a filter deletes the runs of a study that it finds', async () => {
  expect((await deleted([], { ...OLD, verdict: 'NOT HELD' })).left.comparison).toBe(6)
})

it('a run of a check-up is deleted with a warning', async () => {
  expect(await deleted(['checkup-0'])).toMatchObject({
    json: { deleted: 'checkup-0' },
    warnings: expect.stringContaining('check-up checkup has lost 1 of its 5 runs'),
    left: { checkup: 4 },
  })
})

it('a study is deleted by its id, unless its results are to be kept', async () => {
  const kept = await deleted(['checkup'], { 'keep-results': true })
  expect(kept).toMatchObject({ json: { deleted: 'checkup' }, warnings: '', left: { checkup: 5 } })
  expect(kept.json).not.toHaveProperty('deleted_studies')
  const { json, left } = await deleted(['checkup'])
  expect(json).toMatchObject({ deleted: 'checkup', deleted_studies: ['checkup'] })
  expect(left).toEqual({ comparison: 9, repeat: 2 })
})

it.each([[['repeat-0']], [['repeat-0', 'repeat-1']]])('runs of a repeat are refused: %j', async (ids) => {
  await expect(deleted(ids)).rejects.toMatchObject({ code: 'usage' })
})
