/** A repeat is one entry in the list of runs, and is deleted as a whole. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { Verdict } from '@shared/run/report'
import { Archive } from '../../../src-main/run/archive/archive'
import { observedIn } from '../../../src-main/export/elsewhere/observed'
import { dataFolder, type DataFolder } from '../../../src-main/lab/processes/paths'
import { sha256Of } from '../../../src-main/files/text-files'
import { compareStudies, storedStudy } from '../../../src-main/engine/stored-studies'
import { openStore } from '../../../src-main/store/store'
import { changed } from '../report/model'
import { closing, header } from './records'
import { newFolder } from '../../folder'

let data: DataFolder
beforeEach(() => {
  data = dataFolder({ FAULTLINE_DATA: newFolder() })
  vi.stubEnv('XDG_RUNTIME_DIR', data.root) // runs of other data folders on this machine don't matter here
})
afterEach(() => {
  vi.unstubAllEnvs()
})

/**
 * Stores a run on its own and a repeat of three: one held, one did not, and one was disturbed and not run again yet.
 */
function recordRepeat(): void {
  const store = openStore(data.database)
  const run = (id: string, seed: number, verdict: Verdict, valid = true): void => {
    store.createRun({ ...header(id, 1_000 * seed), seed, planSha256: sha256Of(header(id, 0).planText) })
    store.closeRun(id, { ...closing, end: 'COMPLETED', stoppedBy: null })
    store.saveModel(
      id,
      changed(({ report }) =>
        Object.assign(report, {
          run: id,
          verdict,
          valid,
          plan: { ...report.plan, seed },
          latency_ms: { ...report.latency_ms, p99: 10 * seed },
        }),
      ),
    )
  }
  run('alone', 1, 'HELD')
  store.studies.create({
    study: 'all',
    kind: 'repeat',
    title: 'Crash',
    planText: '',
    conditions: { version: '1' },
    seeds: [2, 3, 4],
    startedWallMs: 2_000,
  })
  for (const [id, seed, verdict, valid] of [
    ['a', 2, 'HELD', true],
    ['b', 3, 'NOT_HELD', true],
    ['c', 4, 'HELD', false],
  ] as const) {
    run(id, seed, verdict, valid)
    store.studies.addRun('all', id)
  }
  store.studies.close('all', 'CANCELED', 0, null)
  store.close()
}

it('lists a repeat as one entry with its runs and the medians of those that count', async () => {
  recordRepeat()
  const archive = await Archive.open(data)
  archive.label('all', { note: 'before the upgrade', tags: ['nightly'] })
  expect(archive.entries()).toMatchObject([
    {
      ...{
        run: 'all',
        title: 'Crash',
        end: 'CANCELED',
        verdict: 'NOT_HELD',
        valid: true,
        note: 'before the upgrade',
        tags: ['nightly'],
      },
      figures: { p99_ms: 25 },
      repeat: { held: 1, not_held: 1, of: 2, planned: 3, runs: [{ run: 'a' }, { run: 'b' }, { run: 'c' }] },
    },
    { run: 'alone' },
  ])
  archive.close()
})

it('deletes a repeat with its runs, and never a single run of it', async () => {
  recordRepeat()
  const archive = await Archive.open(data)
  await expect(archive.delete(['b'])).rejects.toMatchObject({ message: expect.stringContaining('part of repeat all') })
  await archive.delete(['b'], { keepResults: true })
  expect(archive.list()).toHaveLength(4)
  await archive.delete(['all'])
  expect(archive.entries().map(({ run }) => run)).toEqual(['alone'])
  expect(archive.store.studies.list('repeat')).toEqual([])
  archive.close()
})

it('says for an export what the plan has shown here: a repeat says more than a run', async () => {
  recordRepeat()
  const archive = await Archive.open(data)
  const { planText } = archive.store.loadHeader('alone').header
  expect(await observedIn(archive, planText)).toMatch(
    /^The expectations were not met in 1 of 2 runs.* availability: expected .*, median /,
  )
  await archive.delete(['all'])
  expect(await observedIn(archive, planText)).toMatch(/^HELD: /)
  expect(await observedIn(archive, `${planText} `)).toBeNull()
  archive.close()
})

it('counts a write that a disturbed run lost, in the list and in the result of a stored repeat', async () => {
  recordRepeat()
  using archive = await Archive.open(data)
  const disturbed = archive.store.loadModel('c')!
  disturbed.report.verdict = 'NOT_HELD'
  disturbed.report.expectations[3] = { metric: 'lost_writes', expected: '== 0', observed: 2, held: false }
  archive.store.saveModel('c', disturbed)
  const tally = { held: 1, not_held: 2, of: 3 }
  expect(archive.entries()[0]!.repeat).toMatchObject(tally)
  expect((await archive.repeat('all'))!.result).toMatchObject(tally)
})

it('finds a study by its id, and compares it by the rules of its kind', async () => {
  recordRepeat()
  using archive = await Archive.open(data)
  const common = { title: 'Other', planText: '', conditions: {}, seeds: [1], startedWallMs: 0 }
  archive.store.studies.create({ ...common, study: 'search', kind: 'search' })
  archive.store.studies.create({ ...common, study: 'checkup', kind: 'checkup' })
  archive.store.studies.close('checkup', 'COMPLETED', 1, { title: 'Other' })

  expect(await storedStudy(archive, 'all')).toMatchObject({ title: 'Crash', result: { repeat: 'all' } })
  expect(await storedStudy(archive, 'alone')).toBeNull()
  await expect(storedStudy(archive, 'search')).rejects.toMatchObject({ code: 'not-found' }) // it has no result

  expect(await compareStudies(archive, ['alone', 'all'])).toHaveProperty('document')
  expect(await compareStudies(archive, ['alone', 'a'])).toBeNull()
  for (const ids of [
    ['all', 'alone', 'a'],
    ['all', 'checkup'],
  ])
    await expect(compareStudies(archive, ids)).rejects.toMatchObject({ code: 'usage' })
})
