import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { Worker } from 'node:worker_threads'
import { build as buildHistogram, encodeIntoCompressedBase64 } from 'hdr-histogram-js'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { judge } from '../../../src-main/judge/judge'
import { judgeInWorker, JudgeThread } from '../../../src-main/judge/judge-in-worker'
import { openStore } from '../../../src-main/store/store'
import { buildEntries } from '../../integration/built'
import { load, plan, records, TOTAL_MS } from './run'
import { newFolder } from '../../folder'

let built: Awaited<ReturnType<typeof buildEntries>>
const dir = newFolder()
beforeAll(async () => {
  built = await buildEntries({ judge: 'src-main/judge/worker.ts' })
})
afterAll(() => built.remove())

it('the thread returns the same result as the function', async () => {
  const histogram = buildHistogram()
  histogram.recordValue(700)
  const counts = { intended: 100, ok: 100, fail: 0, unknown: 0, responseHistogram: '' }
  // Only the decoding of histograms could differ in the bundled library.
  const { header, closing, events, acks, operations, intervals } = records({
    intervals: [{ second: 10, ...counts, sendLagHistogram: encodeIntoCompressedBase64(histogram) }],
  })
  const recorded = { database: join(dir, 'faultline.db'), run: header.run }
  const store = openStore(recorded.database)
  store.createRun(header)
  store.append(header.run, 'events', events)
  store.append(header.run, 'acks', acks)
  store.append(header.run, 'intervals', intervals)
  store.append(header.run, 'operations', operations)
  store.closeRun(header.run, closing!)
  const model = await judgeInWorker(recorded, plan(), { entry: pathToFileURL(join(built.dir, 'judge.js')) })
  const direct = judge(store.loadRecords(header.run), plan())
  store.close()
  const timeless = ({ report, rules: _, ...rest }: typeof model) => ({
    ...rest,
    report: { ...report, linearizable: { ...report.linearizable, seconds: 0 } },
  })
  expect(timeless(model)).toEqual(timeless(direct))
  expect(model.report.fidelity.send_lag_ms_p99).toBe(0.7)
})

it('judges a run whose operations don’t fit into memory at once', async () => {
  const long = (text: string | null | undefined) => text && text.padEnd(4_000, '.')
  const { header, closing, events, acks } = records({ operations: [] })
  const operations = load(() => ({}), TOTAL_MS, 200).map((operation) => ({
    ...operation,
    value: long(operation.value)!,
    prior: long(operation.prior),
  }))
  const recorded = { database: join(dir, 'long.db'), run: header.run }
  const store = openStore(recorded.database)
  store.createRun(header)
  store.append(header.run, 'events', events)
  store.append(header.run, 'acks', acks)
  store.append(header.run, 'operations', operations)
  store.closeRun(header.run, closing!)
  store.close()
  const worker = new Worker(join(built.dir, 'judge.js'), {
    resourceLimits: { maxOldGenerationSizeMb: 64 },
  })
  worker.postMessage({ ...recorded, plan: plan() })
  const { report } = await new Promise<Awaited<ReturnType<typeof judgeInWorker>>>((resolve, reject) =>
    worker.once('message', resolve).once('error', reject),
  ).finally(() => worker.terminate())
  expect(report).toMatchObject({
    lost_writes: 0,
    linearizable: { verdict: 'ok', operations: 10_000, keys_by_index: 10 },
  })
})

const NO_RUN = { database: '', run: '' }

it('one thread judges several runs', async () => {
  const database = join(dir, 'several.db')
  const { header, closing } = records({ operations: [] })
  const store = openStore(database)
  const thread = new JudgeThread(pathToFileURL(join(built.dir, 'judge.js')))
  onTestFinished(() => {
    thread.end()
    store.close()
  })
  for (const run of ['first', 'second']) {
    store.createRun({ ...header, run })
    store.closeRun(run, closing!)
    expect((await thread.judge({ database, run }, plan())).report.run).toBe(run)
  }
})

it('a failing thread rejects the promise', async () => {
  const broken = join(dir, 'broken.mjs')
  writeFileSync(broken, 'throw new Error("planted")')
  await expect(judgeInWorker(NO_RUN, plan(), { entry: pathToFileURL(broken) })).rejects.toThrow('planted')
  const silent = join(dir, 'silent.mjs')
  writeFileSync(silent, 'process.exitCode = 0')
  await expect(judgeInWorker(NO_RUN, plan(), { entry: pathToFileURL(silent) })).rejects.toThrow(
    'before it sent a result',
  )
})
