/**
 * The list of runs: notes, tags and key figures, also of runs from earlier versions, and the space that deleted runs
 * free.
 */
import { statSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { beforeEach, describe, expect, it } from 'vitest'
import { migrations } from '../../../src-main/store/migrations'
import { recordedIds } from '../../../src-main/store/recorded-ids'
import { openStore } from '../../../src-main/store/store'
import { model } from '../report/model'
import { closing, header, operations } from './records'
import { newFolder } from '../../folder'

let dir: string
let path: string
beforeEach(() => {
  dir = newFolder()
  path = join(dir, 'faultline.db')
})

const dead = (): boolean => false
const labels = { note: 'after the upgrade', tags: ['nightly', 'n = 5'] }

/**
 * Creates a database as the version before key figures left it: one judged run, and no space returned to the file
 * system.
 */
function createEarlier(): void {
  const database = new Database(path)
  for (const sql of migrations.slice(0, 4)) database.exec(sql)
  database.pragma('user_version = 4')
  const insert =
    'INSERT INTO run (run, title, plan_text, plan_sha256, seed, started_wall_ms, host, version, lab, verdict, valid, model) VALUES'
  database.prepare(`${insert} ('r1', 'T', '', 'ab', 1, 0, '{}', '0', '', 'HELD', 1, ?)`).run(JSON.stringify(model))
  database.close()
}

describe('a note and tags', () => {
  it('stay when the run is judged again, and a later judgment stays when they change', () => {
    const store = openStore(path)
    store.createRun(header('r1'))
    store.closeRun('r1', closing)
    store.saveLabels('r1', labels)
    expect(store.listRuns(dead)).toMatchObject([{ ...labels, figures: null, duration_ms: 66_235 }])
    store.saveModel('r1', model)
    store.saveLabels('r1', { ...labels, note: '' })
    expect(store.listRuns(dead)).toMatchObject([
      { note: '', tags: labels.tags, figures: { availability: model.report.availability.requests } },
    ])
    store.close()
  })
})

describe('a database of an earlier version', () => {
  it('gets the recovery of its drills again, and keeps the figures of its other runs', () => {
    const database = new Database(path)
    const version = migrations.findIndex((step) => step.includes('SET response = NULL'))
    for (const sql of migrations.slice(0, version)) database.exec(sql)
    database.pragma(`user_version = ${version}`)
    database.exec(`
      INSERT INTO run (id, run, title, plan_text, plan_sha256, seed, started_wall_ms, host, version, lab, verdict) VALUES
        (1, 'run', 'T', '', 'ab', 1, 0, '{}', '0', '', 'HELD'), (2, 'drill', 'T', '', 'ab', 1, 0, '{}', '0', '', 'HELD');
      INSERT INTO run_entry (run_id, response, drill) VALUES (1, '{}', 'null'), (2, '{}', '{"points":94}')`)
    database.close()
    const store = openStore(path)
    expect(store.runsWithoutFigures()).toEqual(['drill'])
    store.close()
  })

  it('gets the key figures of its runs once', () => {
    createEarlier()
    const store = openStore(path)
    expect(store.listRuns(dead)).toMatchObject([{ run: 'r1', verdict: 'HELD', figures: null }])
    expect(store.runsWithoutFigures()).toEqual(['r1'])
    store.addFigures('r1')
    expect(store.listRuns(dead)).toMatchObject([
      { figures: { p99_ms: model.report.latency_ms.p99, faults: ['crash', 'latency', 'pause'] } },
    ])
    expect(store.runsWithoutFigures()).toEqual([])
    store.close()
  })
})

describe('a deleted run', () => {
  for (const [version, create] of [
    ['this', () => undefined],
    ['an earlier', createEarlier],
  ] as const) {
    it(`takes its records along and makes a database of ${version} version smaller`, () => {
      create()
      const store = openStore(path)
      for (const run of ['kept', 'deleted']) {
        store.createRun(header(run))
        for (let i = 0; i < 200; i++)
          store.append(
            run,
            'operations',
            operations.map((operation) => ({ ...operation, value: 'x'.repeat(1_000) })),
          )
      }
      store.saveLabels('deleted', labels)
      store.freeSpace()
      const before = statSync(path).size
      store.deleteRun('deleted')
      store.freeSpace()
      expect(statSync(path).size).toBeLessThan(before * 0.6)
      expect(store.hasRun('deleted')).toBe(false)
      expect(() => store.loadRecords('deleted')).toThrow(/contains no run deleted/)
      expect(store.loadRecords('kept').operations).toHaveLength(200 * operations.length)
      store.close()
      const database = new Database(path)
      expect(database.prepare('SELECT count(*) FROM run_entry').pluck().get()).toBe(0)
      database.close()
    })
  }
})

it('the ids for the Tab key are read without changing a missing or earlier database', () => {
  expect(recordedIds(path, 'run')).toEqual([])
  createEarlier()
  expect(recordedIds(path, 'run')).toEqual(['r1'])
  expect(new Database(path).pragma('user_version', { simple: true })).toBe(4)
})
