/** Stored comparisons: what counts of a comparison that was cut off. */
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import type { Comparison } from '@shared/run/comparison'
import { openStore, type Store } from '../../../src-main/store/store'
import { newFolder } from '../../folder'

let dir: string
let store: Store
beforeEach(() => {
  dir = newFolder()
  store = openStore(join(dir, 'faultline.db'))
  store.comparisons.create({
    comparison: 'c1',
    title: 'Timeouts',
    planText: 'plan',
    seed: 7,
    trials: 10,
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
  store.comparisons.addTrial('c1', trial(0, 1, 200), 1.5)
  store.comparisons.addTrial('c1', trial(1, 1, null), 3)
  store.comparisons.markDisturbed('c1', 1, 'the computer was suspended')
  store.comparisons.addTrial('c1', trial(1, 1, 210), 4.5)
  store.close()
  store = openStore(join(dir, 'faultline.db'))
  const { records, end, seconds, seed } = store.comparisons.load('c1')!
  expect({ end, seconds, seed }).toEqual({ end: null, seconds: 4.5, seed: 7 })
  expect(records).toEqual({ trials: [{ ...trial(1, 1, 210), order: 3 }], disturbed: 2, calm: [] })
})

it('opens a finished comparison again for more trials', () => {
  const result = { comparison: 'c1' } as Comparison
  store.comparisons.close('c1', 'COMPLETED', 60, result)
  expect(store.comparisons.list()).toMatchObject([{ comparison: 'c1', end: 'COMPLETED', seconds: 60, result }])
  store.comparisons.reopen('c1', 30)
  expect(store.comparisons.load('c1')).toMatchObject({ end: null, trials: 30 })
  expect(store.comparisons.load('c2')).toBeNull()
})
