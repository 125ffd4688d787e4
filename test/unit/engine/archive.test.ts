/**
 * A damaged run is reported, and the others stay usable. Runs are deleted with their files, but never during a
 * measurement.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { runText } from '@shared/result/runs'
import { compareRuns, describeSideBySide } from '@shared/result/studies/side-by-side'
import type { ReportModel } from '@shared/run/report'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { judge as judgeRecords } from '../../../src-main/judge/judge'
import { Archive } from '../../../src-main/run/archive/archive'
import { dataFolder, type DataFolder } from '../../../src-main/lab/processes/paths'
import { acquireMeasuring } from '../../../src-main/lab/janitor/measuring'
import { textFormats } from '../../../src-main/report/formats'
import { openStore } from '../../../src-main/store/store'
import { newFolder } from '../../folder'
import { load, plan, records, REFUSED } from '../judge/run'
import { changed, model } from '../report/model'
import { closing, event, header, operations } from '../store/records'

let data: DataFolder
beforeEach(() => (data = dataFolder({ FAULTLINE_DATA: newFolder() })))

/** Stores a good run and one without a result. */
function recordTwo(lab: string): void {
  const store = openStore(data.database)
  store.createRun(header('good', 2))
  store.closeRun('good', closing)
  store.saveModel('good', model)
  store.createRun({ ...header('bad', 1), planText: 'faultline: 99\n', lab })
  store.close()
}

it('a damaged lab folder is reported, and the runs can still be listed', async () => {
  const lab = join(data.labs, 'lab-1')
  mkdirSync(lab, { recursive: true })
  writeFileSync(join(lab, 'lab.lock'), 'not a lock file '.repeat(100))
  utimesSync(lab, 0, 0)
  recordTwo(lab)
  const archive = await Archive.open(data)
  expect(archive.swept.failed).toEqual([
    { kind: 'folder', what: lab, why: expect.stringContaining('delete the folder') },
  ])
  expect(archive.list().map(({ run, end }) => [run, end])).toEqual([
    ['good', 'CANCELED'],
    ['bad', 'ERRORED'],
  ])
  archive.close()
})

it('a run with a plan that this version does not accept is reported, and the others open', async () => {
  recordTwo('')
  const archive = await Archive.open(data)
  await expect(archive.model('bad')).rejects.toMatchObject({
    code: 'missing',
    message: expect.stringContaining('does not accept its plan (line '),
    remedy: expect.stringContaining('0.1.0'),
  })
  expect(await archive.model('good')).toEqual(model)
  archive.close()
})

it('a run with a damaged result is judged again', () => {
  recordTwo('')
  const database = new Database(data.database)
  database.prepare("UPDATE run SET model = substr(model, 1, 100) WHERE run = 'good'").run()
  database.close()
  const store = openStore(data.database)
  expect(store.loadModel('good')).toBeNull()
  store.close()
})

it('deletes a run with its files, but not while another run is measuring', async () => {
  vi.stubEnv('XDG_RUNTIME_DIR', data.root) // runs of other data folders on this machine don't matter here
  recordTwo('')
  mkdirSync(join(data.runs, 'good'), { recursive: true })
  const archive = await Archive.open(data)
  const other = acquireMeasuring()
  await expect(archive.delete(['good'])).rejects.toMatchObject({ code: 'busy' })
  other!.release()
  await expect(archive.delete(['good', 'unknown'])).rejects.toMatchObject({ code: 'not-found' })
  expect(archive.list()).toHaveLength(2)
  await archive.delete(['good'])
  expect(archive.list().map(({ run }) => run)).toEqual(['bad'])
  expect(existsSync(join(data.runs, 'good'))).toBe(false)
  archive.close()
  vi.unstubAllEnvs()
})

describe('an old run', () => {
  const missed = changed(({ report }) => {
    report.verdict = 'NOT_HELD'
    report.expectations[1] = { ...report.expectations[1]!, observed: 3_210, held: false }
  })
  /** A judge that comes to this result, and counts how often it is called. */
  const judgeOf = (result: ReportModel) => vi.fn(() => Promise.resolve(result))

  function recordOld(): void {
    const store = openStore(data.database)
    store.createRun({ ...header('old'), planText: readFileSync('resources/plans/quick.yaml', 'utf8') })
    store.append('old', 'events', [event(1, 'started')])
    store.closeRun('old', closing)
    store.saveModel('old', model)
    store.close()
  }

  it('keeps its reported verdict and figures, and shows what today’s rules make of it', async () => {
    recordOld()
    const judge = judgeOf(missed)
    const archive = await Archive.open(data, judge, () => 'today')
    const listed = archive.list()
    expect(await archive.judgeAgain('old')).toBe(true)
    expect(await archive.judgeAgain('old')).toBe(true)
    expect(judge).toHaveBeenCalledOnce()
    const { report } = await archive.model('old')
    expect(report).toMatchObject({
      verdict: 'HELD',
      expectations: model.report.expectations,
      judged_again: { verdict: 'NOT_HELD' },
    })
    expect(archive.list()).toEqual(listed)
    archive.close()
    const opened = await openedAgain('old')
    expect(compareRuns([opened, model], noDescriptions).warnings).toContainEqual(
      expect.stringContaining('judged by earlier rules'),
    )
    const text = textFormats.md(opened)
    expect(text).toContain('Judged again by today’s rules: NOT HELD (was HELD).')
    expect(text).toContain('| recovery of crash-1 \\<= 2s | 310 ms ✓ met | 3.21 s ✕ not met |')
  })

  describe('without response times', () => {
    /** A database of version 9 has key figures of the run, but no response times among them. */
    function recordWithoutTimes(): void {
      const failing = load((_, ms) => (ms >= 20_000 && ms < 20_900 ? REFUSED : {}))
      const judged = judgeRecords(records({ operations: failing }), plan())
      delete judged.report.response_ms
      const store = openStore(data.database)
      store.createRun({ ...header('old'), planText: 'faultline: 1\ntitle: T\nphases: { warmup: 5s }\n' })
      store.append('old', 'events', [event(1, 'started')])
      store.append('old', 'operations', failing)
      store.closeRun('old', closing)
      store.saveModel('old', judged)
      store.close()
      const database = new Database(data.database)
      database.exec('UPDATE run_entry SET response = NULL')
      database.close()
    }

    it('gets them from its records for the list, and keeps them when these are deleted', async () => {
      recordWithoutTimes()
      using archive = await Archive.open(data)
      await archive.completeList(() => true)
      expect(archive.list()[0]!.figures).toMatchObject({
        p99_ms: 3_000,
        response: { p99_ms: 2, failed_share: 0.02, failed_p50_ms: 2 },
      })
      archive.store.deleteRecords('old', 0)
      expect((await archive.model('old')).report.response_ms).toMatchObject({ all: { p99: 2 } })
    })

    it('shows no P99 if its records were deleted before', async () => {
      recordWithoutTimes()
      using archive = await Archive.open(data)
      archive.store.deleteRecords('old', 0)
      await archive.completeList(() => true)
      expect(runText('p99', archive.list()[0]!)).toBe('–')
      expect(archive.store.runsWithoutFigures()).toEqual([])
      expect(textFormats.md(await archive.model('old'))).toContain('no longer known without the records')
    })
  })

  async function openedAgain(run: string): Promise<ReportModel> {
    const archive = await Archive.open(data, judgeOf(model), () => 'today')
    const opened = await archive.model(run)
    archive.close()
    return opened
  }

  it('looks as before if today’s rules lead to the same result', async () => {
    recordOld()
    const archive = await Archive.open(data, judgeOf(structuredClone(model)), () => 'today')
    await archive.judgeAgain('old')
    expect(await archive.model('old')).toEqual(model)
    archive.close()
  })

  it('whose engine was killed is judged for the list, so that opening it changes nothing there', async () => {
    const store = openStore(data.database)
    store.createRun({ ...header('killed'), planText: readFileSync('resources/plans/quick.yaml', 'utf8') })
    store.close()
    const archive = await Archive.open(data, judgeOf(structuredClone(missed)), () => 'today')
    await archive.completeList(() => true)
    expect(archive.list()).toMatchObject([{ run: 'killed', verdict: 'NOT_HELD', figures: { recovery: 'restored' } }])
    archive.close()
  })

  it('keeps the result that its own engine reports while it is judged for the list', async () => {
    const store = openStore(data.database)
    store.createRun({ ...header('ending'), planText: readFileSync('resources/plans/quick.yaml', 'utf8') })
    const judge = () => {
      store.saveModel('ending', model)
      return Promise.resolve(structuredClone(missed))
    }
    const archive = await Archive.open(data, judge, () => 'today')
    await archive.completeList(() => true)
    expect(archive.list()).toMatchObject([{ verdict: 'HELD' }])
    archive.close()
    store.close()
  })

  it('opens without waiting for a judge that takes long', async () => {
    recordOld()
    const judge = vi.fn(
      (_run: unknown, _plan: unknown, { signal }: { signal?: AbortSignal } = {}) =>
        new Promise<ReportModel>((_, reject) => signal!.addEventListener('abort', () => reject(new Error('ended')))),
    )
    const archive = await Archive.open(data, judge, () => 'today')
    expect(await archive.judgeAgain('old', 1)).toBe(false)
    expect(await archive.model('old')).toEqual(model)
    archive.close()
  })
})

describe('a run whose records were deleted', () => {
  it('still opens, exports and compares, and says so', async () => {
    vi.stubEnv('XDG_RUNTIME_DIR', data.root)
    const store = openStore(data.database)
    for (const run of ['kept', 'old']) {
      store.createRun(header(run, run === 'old' ? 1 : 2))
      for (let i = 0; i < 100; i++)
        store.append(
          run,
          'operations',
          operations.map((operation) => ({ ...operation, value: 'x'.repeat(1_000) })),
        )
      store.append(run, 'events', [event(1, 'started')])
      store.closeRun(run, closing)
      store.saveModel(run, { ...model, report: { ...model.report, run } })
    }
    store.close()
    mkdirSync(join(data.runs, 'old'), { recursive: true })
    for (const file of ['report.html', 'history.jsonl']) writeFileSync(join(data.runs, 'old', file), 'x'.repeat(10_000))
    const archive = await Archive.open(data)
    const listed = archive.list()
    const freedBytes = await archive.delete(['old'], { keepResults: true })
    expect(freedBytes).toBeGreaterThan(100 * operations.length * 1_000)
    expect(readdirSync(join(data.runs, 'old'))).toEqual(['report.html'])
    expect(archive.list()).toEqual([listed[0], { ...listed[1]!, records_deleted: expect.stringMatching(/^20\d\d-/) }])
    expect(await archive.judgeAgain('old')).toBe(true)
    const [kept, old] = [await archive.model('kept'), await archive.model('old')]
    expect(textFormats.md(old)).toContain('The records of this run were deleted on ')
    expect(textFormats.md(kept)).not.toContain('records of this run were deleted')
    expect(describeSideBySide([old, kept], noDescriptions).title).toBeTruthy()
    expect(archive.store.loadRecords('kept').operations).toHaveLength(100 * operations.length)
    archive.close()
    vi.unstubAllEnvs()
  })
})
