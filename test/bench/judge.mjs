/**
 * Measures time and memory of the judge for long runs: `node test/bench/judge.mjs [MINUTES…]`, with Node 24.
 *
 * Writes runs with 500 requests per second into a database, and judges each one in a process of its own, in the same
 * way as the engine.
 * The requests are synthetic. Everything else repeats the records of a real run.
 */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** what Node allows at least on a computer with 8 GB */
const HEAP_MIB = 2_048
const RATE_PER_S = 500
const planOf = (minutes) => `faultline: 1
title: A long run
cluster: { nodes: 3 }
load: { rate: ${RATE_PER_S}/s }
phases: { warmup: 5s, baseline: 10s, faults: ${minutes * 60 - 30}s, recovery: 15s }
slos: [{ name: answers, good: { within: 100ms }, objective: 99% }]
expect: [{ metric: linearizable, is: "== ok" }, { metric: lost_writes, is: "== 0" }]
`

const [first = '5', ...more] = process.argv.slice(2)
if (first === '--judge') await judge(...more)
else for (const minutes of [first, ...more]) await measure(Number(minutes))

async function measure(minutes) {
  const { buildEntries } = await import('../integration/built.ts')
  const built = await buildEntries({
    plan: 'src-shared/plan/parse.ts',
    store: 'src-main/store/store.ts',
    thread: 'src-main/judge/judge-in-worker.ts',
    judge: 'src-main/judge/worker.ts',
  })
  const data = mkdtempSync(join(tmpdir(), 'faultline-judge-bench-'))
  try {
    await writeRun(built.dir, data, minutes)
    process.stdout.write(
      execFileSync(process.execPath, [
        `--max-old-space-size=${HEAP_MIB}`,
        fileURLToPath(import.meta.url),
        '--judge',
        data,
        built.dir,
        String(minutes),
      ]),
    )
  } finally {
    rmSync(data, { recursive: true, force: true })
    built.remove()
  }
}

async function writeRun(folder, data, minutes) {
  const { openStore } = await import(join(folder, 'store.js'))
  const { unpackRecord } = await import('../records/records.ts')
  const source = openStore(unpackRecord('raft/no-fault', mkdtempSync(join(data, 'record-'))))
  const real = source.loadRecords(source.listRuns(() => false)[0].run)
  source.close()

  const store = openStore(join(data, 'faultline.db'))
  const [run, endNs] = ['long', minutes * 60e9]
  const { loadStartNs } = real.closing
  store.createRun({ ...real.header, run, planText: planOf(minutes) })
  store.append(
    run,
    'events',
    real.events.filter(({ kind }) => !['load-end', 'phase'].includes(kind)),
  )
  const pieceNs = real.operations.at(-1).start_ns
  for (let fromNs = 0; fromNs < endNs; fromNs += pieceNs) {
    const later = (records) =>
      records
        .filter(({ atNs }) => atNs >= loadStartNs && atNs < loadStartNs + pieceNs)
        .map((record) => ({ ...record, atNs: record.atNs + fromNs }))
    store.append(run, 'acks', later(real.acks))
    store.append(run, 'labSamples', later(real.labSamples))
    store.append(run, 'probes', later(real.probes))
    store.append(
      run,
      'nodeSamples',
      later(real.nodeSamples).map((sample) => ({
        ...sample,
        links: sample.links.map((link) => ({
          ...link,
          lastReceivedNs: link.lastReceivedNs && link.lastReceivedNs + fromNs,
        })),
      })),
    )
  }
  const next = client()
  for (let i = 0; i < minutes * 60 * RATE_PER_S; i += 10_000)
    store.append(
      run,
      'operations',
      Array.from({ length: 10_000 }, (_, j) => next(i + j)),
    )
  store.closeRun(run, { ...real.closing, endedNs: loadStartNs + endNs + 1e9 })
  store.close()
}

/**
 * Returns a function that makes request i: reads and writes in turns, on 100 keys, with values of 128 bytes. Some
 * writes time out.
 */
function client() {
  const values = new Map()
  return (i) => {
    const [at, key, before] = [i * (1e9 / RATE_PER_S), `k${(i >> 1) % 100}`, values.get(`k${(i >> 1) % 100}`) ?? null]
    const request = {
      client: `client/${i % 20}`,
      key,
      intended_ns: at,
      start_ns: at + 1e5,
      end_ns: at + 2e6,
      settled_ns: at + 2e6,
      censored: false,
      checked: true,
      node: 'n1',
      attempts: 1,
    }
    if (i % 2 === 1) return { ...request, op: 'get', outcome: 'ok', result: before, index: i + 1 }
    const value = `${key} ${i}`.padEnd(128, 'x')
    if (i % 10_000 === 0)
      return { ...request, op: 'put', value, outcome: 'unknown', end_ns: null, settled_ns: at + 3e9, censored: true }
    values.set(key, value)
    return { ...request, op: 'put', value, outcome: 'ok', prior: before, index: i + 1 }
  }
}

async function judge(data, folder, minutes) {
  const [{ judgeInWorker }, { parsePlan }] = await Promise.all(
    ['thread', 'plan'].map((name) => import(join(folder, `${name}.js`))),
  )
  const startMs = performance.now()
  const { report } = await judgeInWorker(
    { database: join(data, 'faultline.db'), run: 'long' },
    parsePlan(planOf(Number(minutes)), () => null).plan,
  )
  const wallS = (performance.now() - startMs) / 1_000
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage()
  const { verdict, linearizable } = report
  const costs = `${wallS.toFixed(0)} s, ${((userCPUTime + systemCPUTime) / 1e6).toFixed(1)} s of CPU time, ${Math.round(maxRSS / 1_024)} MiB`
  process.stdout.write(`${minutes} min, ${linearizable.operations} operations, ${verdict}: ${costs}\n`)
}
