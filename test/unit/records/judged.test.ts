/** What `test/records` gives to other tests. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { openStore } from '../../../src-main/store/store'
import { newFolder } from '../../folder'
import { dataFolderWith, judgeRecord } from '../../records/judged'
import { listRecords, recordPath } from '../../records/records'

it('every record has its database', () => {
  expect(listRecords().filter((name) => !existsSync(recordPath(name, 'db.br')))).toEqual([])
})

it('a record is judged by the plan that a test gives it', () => {
  const { report, document } = judgeRecord('raft/stopped', (text) => text.replace('">= 95%"', '">= 1%"'))
  expect(report.expectations[0]!.expected).toMatch(/^>= 1\D/)
  expect(String(document.title)).toBe('Stopped by a guard')
})

it('a data folder has the run of a record with its result', () => {
  const { data, runs } = dataFolderWith('raft/stopped', newFolder())
  const store = openStore(join(data, 'faultline.db'))
  const { report } = store.loadModel(runs[0]!)!
  store.close()
  expect(report.availability).toEqual(judgeRecord('raft/stopped').report.availability)
})
