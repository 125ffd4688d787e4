/** What `test/records` gives to other tests. */
import { existsSync, writeFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import Database from 'better-sqlite3'
import { expect, it } from 'vitest'
import { openStore } from '../../../src-main/store/store'
import { newFolder } from '../../folder'
import { dataFolderWith, judgeRecord } from '../../records/judged'
import { packDatabase } from '../../records/pack'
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

it('a new record has the measurements of a run, but not its result or the path of its data folder', () => {
  const { data, runs } = dataFolderWith('raft/stopped', newFolder())
  const source = new Database(join(data, 'faultline.db'))
  source.prepare('UPDATE run SET title = ?').run(`${hostname()} wrote to ${data}/runs`)
  writeFileSync(join(data, 'packed.db'), brotliDecompressSync(packDatabase(data, runs[0])))
  const packed = new Database(join(data, 'packed.db'))
  const events = (database: Database.Database) => database.prepare('SELECT * FROM event').all()
  expect(events(packed)).toEqual(events(source))
  expect(packed.prepare('SELECT title, model FROM run').all()).toEqual([
    { title: `${hostname()} wrote to /data/runs`, model: null },
  ])
  for (const database of [source, packed]) database.close()
})
