/** Stored comparisons: what counts of a comparison that was cut off. */
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { afterEach, beforeEach, expect, it } from 'vitest'
import type { Comparison } from '@shared/run/studies/comparison'
import { migrations } from '../../../src-main/store/migrations'
import { recordedIds } from '../../../src-main/store/recorded-ids'
import { openStore, type Store } from '../../../src-main/store/store'
import { newFolder } from '../../folder'

let dir: string
let store: Store
beforeEach(() => {
  dir = newFolder()
  store = openStore(join(dir, 'faultline.db'))
  store.studies.create({
    study: 'c1',
    kind: 'trials',
    title: 'Timeouts',
    planText: 'plan',
    conditions: {},
    seeds: [7, 8],
    startedWallMs: 1_000,
  })
})
afterEach(() => {
  store.close()
})

const trial = (configuration: number, block: number, firstCommitMs: number | null) => ({
  configuration,
  block,
  leaderlessMs: 5,
  firstCommitMs,
})

it('keeps trials and time in another process, and leaves out the trials of disturbed blocks', () => {
  store.trials.add('c1', trial(0, 1, 200))
  store.trials.add('c1', trial(1, 1, null))
  store.trials.markDisturbed('c1', 1, 'the computer was suspended')
  store.trials.add('c1', trial(1, 1, 210))
  store.studies.setSeconds('c1', 4.5)
  store.close()
  store = openStore(join(dir, 'faultline.db'))
  expect(store.studies.load('c1')).toMatchObject({ end: null, seconds: 4.5, seeds: [7, 8] })
  expect(store.trials.load('c1')).toEqual({ trials: [{ ...trial(1, 1, 210), order: 3 }], disturbed: 2, calm: [] })
})

it('opens a finished comparison again for more trials', () => {
  const result = { comparison: 'c1' } as Comparison
  store.studies.close('c1', 'COMPLETED', 60, result)
  expect(store.studies.list('trials')).toMatchObject([{ study: 'c1', end: 'COMPLETED', seconds: 60, result }])
  store.studies.reopen('c1', [7, 8, 9])
  expect(store.studies.load('c1')).toMatchObject({ end: null, seeds: [7, 8, 9] })
  expect(store.studies.load('c2')).toBeNull()
})

it.each([7, 9])('a database of version %i keeps its comparisons with all trials, and its repeats', (version) => {
  const path = join(dir, 'earlier.db')
  const earlier = new Database(path)
  for (const sql of migrations.slice(0, version)) earlier.exec(sql)
  earlier.pragma(`user_version = ${version}`)
  earlier.exec(`
    INSERT INTO comparison VALUES (1, 'done', 'A', 'plan a', 7, 2, 1000, 60, 'COMPLETED', '{"comparison":"done"}'),
      (2, 'cut-off', 'B', 'plan b', 42, 500, 2000, 4.5, NULL, NULL);
    INSERT INTO trial VALUES (1, 1, 0, 1, 5, 200, NULL), (2, 2, 1, 1, 5, NULL, 'busy'), (3, 2, 1, 1, 5, 210, NULL);
    INSERT INTO calm VALUES (1, 0, 3, 20);`)
  if (version === 9)
    earlier.exec(`
      INSERT INTO run (id, run, title, plan_text, plan_sha256, seed, started_wall_ms, host, version, lab)
        VALUES (1, 'r1', 'C', '', '', 3, 0, '{}', '', '');
      INSERT INTO repeat VALUES (1, 'twice', 'C', 'plan c', '{"cores":2}', '[3,4]', 3000, 'CANCELED', 'a note', '["tag"]');
      INSERT INTO repeat_run VALUES (1, 1);`)
  earlier.close()
  expect(recordedIds(path, 'comparison')).toEqual(['cut-off', 'done'])

  store.close()
  store = openStore(path)
  expect(recordedIds(path, 'comparison')).toEqual(['cut-off', 'done'])
  expect(store.studies.list('trials')).toMatchObject([
    { study: 'cut-off', end: null, seconds: 4.5, result: null, seeds: Array.from({ length: 500 }, (_, i) => 42 + i) },
    { study: 'done', title: 'A', planText: 'plan a', end: 'COMPLETED', seeds: [7, 8], result: { comparison: 'done' } },
  ])
  expect(store.trials.load('done')).toEqual({
    trials: [{ ...trial(0, 1, 200), order: 1 }],
    disturbed: 0,
    calm: [{ configuration: 0, elections: 3, seconds: 20 }],
  })
  expect(store.trials.load('cut-off')).toMatchObject({ trials: [{ ...trial(1, 1, 210), order: 2 }], disturbed: 1 })
  const repeat = { study: 'twice', conditions: { cores: 2 }, seeds: [3, 4], note: 'a note', tags: ['tag'] }
  expect(store.studies.list('repeat')).toMatchObject(version === 9 ? [{ ...repeat, attempts: [{ run: 'r1' }] }] : [])
})
