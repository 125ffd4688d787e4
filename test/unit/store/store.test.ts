import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { seededRandom } from '@shared/stats/random'
import { migrations } from '../../../src-main/store/migrations'
import { newRunId } from '../../../src-main/store/runs'
import { openStore, type Store } from '../../../src-main/store/store'
import { model } from '../report/model'
import { parseHistory } from '../load/parse-history'
import { closing, event, header, operations, records } from './records'
import { newFolder } from '../../folder'

let dir: string
let path: string
let store: Store
beforeEach(() => {
  dir = newFolder()
  path = join(dir, 'data', 'faultline.db')
  store = openStore(path)
})
afterEach(() => {
  store.close()
})

function appendAll(run: string): void {
  const all = records(run)
  store.createRun(all.header)
  store.append(run, 'events', all.events.toReversed())
  store.append(run, 'acks', all.acks)
  store.append(run, 'nodeSamples', all.nodeSamples)
  store.append(run, 'labSamples', all.labSamples)
  store.append(run, 'probes', all.probes)
  store.append(run, 'calls', all.calls)
  store.append(run, 'traffic', all.traffic)
  store.append(run, 'readings', all.readings!)
  store.append(run, 'intervals', all.intervals.toReversed())
  store.append(run, 'operations', all.operations.toReversed())
}

const dead = () => false

describe('store', () => {
  it('returns every record as it was appended, in order of time, even after the file was closed', () => {
    appendAll('r1')
    appendAll('r2')
    store.closeRun('r1', closing)
    store.close()
    store = openStore(path)
    const expected = records('r1')
    const [phase, role, fault, exited] = expected.events
    // appended in reverse order; records with equal times keep the order in which they were appended
    expect(store.loadRecords('r1')).toStrictEqual({ ...expected, events: [phase, fault, role, exited] })
    expect(store.loadRecords('r2').closing).toBeNull()
  })

  it('keeps many calls in a few bytes each, reads them as often as needed, and deletes them with the records', () => {
    const random = seededRandom(1)
    const [call] = records('r1').calls
    const calls = Array.from({ length: 60_000 }, (_, index) => ({
      ...call!,
      atNs: index * 300_000 + Math.floor(random() * 1e6),
      tookMs: Math.floor(random() * 5000) / 1000,
    }))
    store.createRun(header('r1'))
    store.append('r1', 'calls', calls)
    store.append('r1', 'traffic', records('r1').traffic)
    const opened = store.openRecords('r1').calls
    expect([[...opened].length, [...opened].at(-1)]).toEqual([calls.length, calls.at(-1)])
    const database = new Database(path)
    expect(database.prepare('SELECT sum(length(body)) FROM link_calls').pluck().get()).toBeLessThan(12 * calls.length)
    database.close()
    store.deleteRecords('r1', 0)
    expect(store.loadRecords('r1')).toMatchObject({ calls: [], traffic: [] })
  })

  it('a copy of the database file alone contains a judged run completely, even while the database is open', () => {
    appendAll('r1')
    store.closeRun('r1', closing)
    store.saveModel('r1', model)
    copyFileSync(path, join(dir, 'copy.db'))
    const copy = openStore(join(dir, 'copy.db'))
    expect(copy.loadModel('r1')).toEqual(store.loadModel('r1'))
    expect(copy.loadRecords('r1')).toEqual(store.loadRecords('r1'))
    copy.close()
  })

  it('a run that was never closed is RUNNING while its engine runs, and otherwise ERRORED with all its records', () => {
    appendAll('r1')
    expect(store.listRuns(() => true)).toMatchObject([
      { run: 'r1', end: 'RUNNING', verdict: null, valid: null, invalid: [] },
    ])
    expect(store.listRuns(({ lab }) => lab !== '/data/labs/r1')).toMatchObject([{ run: 'r1', end: 'ERRORED' }])
    expect(store.unclosedRuns()).toEqual([header('r1')])
    expect(store.loadRecords('r1').operations).toHaveLength(operations.length)
    store.closeRun('r1', closing)
    expect(store.unclosedRuns()).toEqual([])
    expect(store.listRuns(() => true)).toMatchObject([{ end: 'CANCELED' }])
  })

  it('lists runs newest first, with their latest verdict', () => {
    store.createRun(header('old', 1_700_000_000_000))
    store.createRun(header('new', 1_700_000_005_000))
    store.saveModel('old', model)
    const unlabelled = {
      system: 'faultline',
      note: '',
      tags: [],
      duration_ms: null,
      seed: header('old').seed,
      stopped_by: null,
    }
    const figures = {
      availability: 0.9931,
      p99_ms: 31.8,
      response: { p99_ms: 31.8, failed_share: 76 / 11_003, failed_p50_ms: 2.6 },
      recovery: 'restored',
      recovery_ms: 310,
      faults: ['crash', 'latency', 'pause'],
      drill: null,
    }
    expect(store.listRuns(dead)).toStrictEqual([
      {
        ...unlabelled,
        figures: null,
        run: 'new',
        title: 'Title of new',
        started: '2023-11-14T22:13:25.000Z',
        sha256: 'ab'.repeat(32),
        end: 'ERRORED',
        verdict: null,
        valid: null,
        invalid: [],
      },
      {
        ...unlabelled,
        figures,
        run: 'old',
        title: 'Title of old',
        started: '2023-11-14T22:13:20.000Z',
        sha256: 'ab'.repeat(32),
        end: 'ERRORED',
        verdict: 'HELD',
        valid: true,
        invalid: [],
      },
    ])
    expect(store.loadModel('old')).toStrictEqual(model)
    expect(store.loadModel('new')).toBeNull()
  })

  it('lists an invalid run with the reason', () => {
    store.createRun(header('late'))
    store.saveModel('late', {
      ...model,
      report: { ...model.report, valid: false, invalid: ['Requests were sent late.'] },
    })
    expect(store.listRuns(dead)).toMatchObject([{ valid: false, invalid: ['Requests were sent late.'] }])
  })

  it('appends a batch completely or not at all', () => {
    store.createRun(header('r1'))
    const [good] = operations
    const bad = { ...good!, outcome: 'perhaps' as 'ok' }
    expect(() => store.append('r1', 'operations', [good!, bad])).toThrow(/CHECK/)
    expect(store.loadRecords('r1').operations).toEqual([])
  })

  it('a second engine can write its own run to the same file at the same time', () => {
    const other = openStore(path)
    store.createRun(header('r1'))
    other.createRun(header('r2'))
    store.append('r1', 'events', [event(1, 'mine')])
    other.append('r2', 'events', [event(1, 'theirs')])
    expect(other.loadRecords('r1').events).toEqual([event(1, 'mine')])
    expect(store.loadRecords('r2').events).toEqual([event(1, 'theirs')])
    other.close()
  })

  it('the history is written in order of start, readable by `check`, with the public keys only', () => {
    appendAll('r1')
    const file = join(dir, 'history.jsonl')
    store.writeHistory('r1', file)
    const text = readFileSync(file, 'utf8')
    const parsed = parseHistory(text)
    if (!('operations' in parsed)) throw new Error(parsed.error.message)
    expect(parsed.operations.map(({ start_ns }) => start_ns)).toEqual([100, 200, 300, 400, 500, 600, 700])
    expect(parsed.operations[2]).toMatchObject({ result: null })
    expect(text).not.toMatch(/settled|censored|attempts|"node"/)
    expect(text.endsWith('\n')).toBe(true)
  })

  it('names an unknown run in the error', () => {
    expect(() => store.append('nobody', 'events', [event(1, '')])).toThrow(/contains no run nobody/)
    expect(store.hasRun('nobody')).toBe(false)
  })
})

describe('opening', () => {
  it('refuses a database of a newer version and leaves it unchanged', () => {
    store.close()
    const newer = new Database(path)
    newer.pragma('user_version = 99')
    newer.close()
    expect(() => openStore(path)).toThrow(
      expect.objectContaining({ code: 'database-newer', message: expect.stringContaining('schema 99') }),
    )
    const again = new Database(path)
    expect(again.pragma('user_version', { simple: true })).toBe(99)
    again.close()
  })

  it('updates a database of the first version and keeps its records', () => {
    const old = join(dir, 'old.db')
    const first = new Database(old)
    first.exec(migrations[0]!)
    first.pragma('user_version = 1')
    first.exec(
      `INSERT INTO run (run, title, plan_text, plan_sha256, seed, started_wall_ms, host, version, lab) VALUES ('r1', 'T', '', 'ab', 1, 0, '{}', '0', '')`,
    )
    const columns =
      'run_id, client, key, op, outcome, intended_ns, start_ns, settled_ns, applies, censored, checked, attempts'
    first.exec(`INSERT INTO operation (${columns}) VALUES (1, 'c1', 'k1', 'get', 'fail', 1, 2, 3, 0, 0, 1, 1)`)
    first.close()
    const opened = openStore(old)
    expect(opened.loadRecords('r1')).toMatchObject({
      operations: [{ client: 'c1', key: 'k1', attempts: 1 }],
      probes: [],
      calls: [],
      traffic: [],
    })
    opened.close()
  })

  it('names a file that isn’t a database, with a remedy', () => {
    const file = join(dir, 'letters.db')
    writeFileSync(file, 'Dear database, '.repeat(500))
    expect(() => openStore(file)).toThrow(
      expect.objectContaining({
        code: 'database-corrupt',
        message: expect.stringContaining(file),
        remedy: expect.stringContaining('Move'),
      }),
    )
  })

  it('names a path that can’t be used, with a remedy', () => {
    writeFileSync(join(dir, 'file'), '')
    const remedy = expect.stringContaining('FAULTLINE_DATA')
    for (const place of [dir, join(dir, 'file', 'faultline.db')]) {
      expect(() => openStore(place)).toThrow(
        expect.objectContaining({ code: 'database-unusable', message: expect.stringContaining(place), remedy }),
      )
    }
  })

  it('explains damage that only shows while reading', () => {
    appendAll('r1')
    store.close()
    const reader = new Database(path)
    const { rootpage } = reader.prepare("SELECT rootpage FROM sqlite_schema WHERE name = 'event'").get() as {
      rootpage: number
    }
    reader.close()
    const bytes = readFileSync(path)
    bytes.fill(0xff, (rootpage - 1) * 4096, rootpage * 4096) // damages this table, not the schema
    writeFileSync(path, bytes)
    store = openStore(path)
    expect(() => store.loadRecords('r1')).toThrow(expect.objectContaining({ code: 'database-corrupt' }))
  })
})

describe('run id', () => {
  it('is readable and sorts by time', () => {
    const random = seededRandom(1, 'ids')
    const first = newRunId(Date.UTC(2026, 10, 23, 21, 38, 5, 999), random)
    const second = newRunId(Date.UTC(2026, 10, 23, 21, 38, 6), random)
    expect(first).toMatch(/^20261123-213805-[a-z0-9]{4}$/)
    expect([second, first].toSorted()).toEqual([first, second])
  })
})
