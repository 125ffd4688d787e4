/** A study is one entry in the list, under its system, and is deleted by its id. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { deletionOf, findEntries, rowsOf, subtitleOf } from '@shared/result/run-tree'
import { everyRun, type ListEntry, outcomeKinds, outcomeOf, runsOfStudy, type RunFilter } from '@shared/result/runs'
import { Archive } from '../../../src-main/run/archive/archive'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { ResultList } from '../../../src-main/run/archive/result-list'
import { systemNameOf } from '../../../src-main/store/run-list'
import { newFolder } from '../../folder'
import { header } from './records'
import { recordStudies } from './studies'

let archive: Archive
let list: ResultList
beforeEach(async () => {
  const data = dataFolder({ FAULTLINE_DATA: newFolder() })
  vi.stubEnv('XDG_RUNTIME_DIR', data.root) // runs of other data folders on this machine don't matter here
  vi.stubEnv('FAULTLINE_DATA', data.root)
  await recordStudies(data.database)
  archive = await Archive.open(data)
  list = new ResultList(archive)
})
afterEach(() => {
  archive.close()
  vi.unstubAllEnvs()
})

const entry = (id: string): ListEntry => list.entries().find(({ run }) => run === id)!
const namesIn = (id: string) => runsOfStudy(entry(id)).map(({ name }) => name)

function rows(filter: Partial<RunFilter> = {}, unfolded: Record<string, boolean> = {}): string[] {
  const found = findEntries(list.entries(), { ...everyRun, ...filter })
  return rowsOf(found, { column: 'started', isDescending: true }, new Map(Object.entries(unfolded)), true).map(
    ({ key, level }) => `${'>'.repeat(level - 1)}${key}`,
  )
}

it('lists each study once under its system, with the answer of its result', () => {
  expect(rows()).toEqual(['system shop', '>checkup', 'system faultline', '>comparison', '>repeat'])
  expect(rows({}, { 'system shop': false, repeat: true })).toEqual([
    ...['system shop', 'system faultline', '>comparison'],
    ...['>repeat', '>>repeat-1', '>>repeat-0'],
  ])
  expect(outcomeOf(entry('checkup'))).toMatchObject({ kind: 'NOT HELD', text: expect.stringMatching(/1 weakness/i) })
  expect(outcomeOf(entry('comparison'))).toMatchObject({ tone: 'good', text: expect.stringContaining('3s') })
  expect(subtitleOf(entry('comparison'))).toBe('Comparison · 9 runs')
})

it('names the runs of a study by what differs, and drops the tag that repeats their study', () => {
  expect(namesIn('repeat')).toEqual(['seed 1', 'seed 2'])
  expect(namesIn('comparison')).toContain('readTimeout 500ms, seed 3')
  expect(namesIn('checkup')).toContain('stock doesn’t answer')
  expect(new Set(namesIn('checkup')).size).toBe(5)
  expect(runsOfStudy(entry('checkup')).flatMap(({ tags }) => tags)).toEqual([])
})

it('a check-up that was cut off, or whose result is damaged, has no answer and keeps its runs', () => {
  archive.store.createRun({ ...header('long'), title: 'shop: stock is slow' })
  archive.store.studies.addRun('checkup', 'long', 'stock-slow for 10s with retries=2')
  expect(entry('checkup').verdict).toBe('NOT_HELD')
  archive.store.studies.close('checkup', 'ERRORED', 61, { rows: 7 })
  expect(entry('checkup')).toMatchObject({ verdict: null, study: { answer: null } })
  expect(namesIn('checkup')).toContain('stock is slow, for 10s, with retries=2')
  archive.store.studies.reopen('checkup', [1])
  expect(entry('checkup').end).toBe('CANCELED')
})

it('unfolds a study to the runs that match, unless it matches itself', () => {
  expect(rows({ search: 'repeat-1' })).toEqual(['system faultline', '>repeat', '>>repeat-1'])
  expect(rows({ search: "stock doesn't" })).toEqual(['system shop', '>checkup', expect.stringMatching(/^>>checkup-/)])
  expect(rows({ search: 'check-up' })).toEqual(['system shop', '>checkup'])
  expect(rows({ system: 'faultline', verdict: 'NOT HELD' })).toHaveLength(2 + 3)
})

it.each([
  [null, 'faultline'],
  ['etcd 3.6.17', 'etcd'],
  ['faultline 0.1.0 and etcd 3.6.17', 'faultline and etcd'],
  ['Redis 7 cluster (valkey-server)', 'Redis 7 cluster'],
])('the runs of %s stand under %s', (recorded, name) => expect(systemNameOf(recorded)).toBe(name))

it('a comparison shows its answer, but no filter for a verdict finds it', () => {
  expect(outcomeOf(entry('comparison'))).toMatchObject({ kind: null, tone: 'good' })
  for (const verdict of outcomeKinds)
    expect(findEntries([entry('comparison')], { ...everyRun, verdict }).filter(({ isWhole }) => isWhole)).toEqual([])
})

it('deletes a study by its id, and keeps it when all its runs are deleted', async () => {
  await archive.delete(['checkup', ...runsOfStudy(entry('comparison')).map(({ run }) => run)])
  expect(list.entries().map(({ run }) => run)).toEqual(['comparison', 'repeat'])
  expect(archive.list()).toHaveLength(2)
})

it('tells the window which studies a deletion would damage, and which it includes', () => {
  const [checkup, comparison, repeat] = list.entries() as [ListEntry, ListEntry, ListEntry]
  const find = (id: string) => [checkup, comparison, repeat].find(({ run }) => run === id)
  const [needed, included] = [runsOfStudy(checkup)[0]!, runsOfStudy(comparison)[0]!]
  expect(deletionOf([needed, comparison, included, ...runsOfStudy(repeat)], find)).toEqual({
    entries: [needed, comparison, repeat],
    runCount: 1 + 9 + 2,
    needing: [{ study: checkup, count: 1 }],
  })
})
