/**
 * Measures how long it takes to learn what a request has written: `node test/bench/commits.mjs [PART…] [--rows 1000]`.
 * Each store runs as a part, with half of its rows in one of 50 tables. `committed()` and a snapshot take turns after the
 * same write. A snapshot reads large data only in part, so its line says how many tables it has not seen in full.
 * It needs a build, and an idle computer.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { Redis } from 'ioredis'
import { MongoClient } from 'mongodb'
import mysql from 'mysql2/promise'
import pg from 'pg'
import { createServer } from 'vite'
import { inRoot } from '../../src-main/setup/places.mjs'

const TABLES = 50
const ROUNDS = 21

const sizesOf = (rows) =>
  Array.from({ length: TABLES }, (_, at) => Math.round(rows / (at === 0 ? 2 : 2 * (TABLES - 1))))
const DEBIT = `begin; update t0 set balance = balance - 5 where id = 7; insert into t1 (balance) values (5); commit`
const tableOf = (at) => `create table t${at} (id serial primary key, balance int, note text)`

/** By part: fills the server at a port, and returns how to write to it and how to leave it. */
const STORES = {
  async postgresql(port, rows) {
    const client = new pg.Client({ host: '127.0.0.1', port, user: 'app' })
    await client.connect()
    for (const [at, size] of sizesOf(rows).entries())
      await client.query(`${tableOf(at)};
        insert into t${at} (balance, note) select 1000, md5(n::text) from generate_series(1, ${size}) n`)
    return { write: () => client.query(DEBIT), end: () => client.end() }
  },
  async mysql(port, rows) {
    const login = { host: '127.0.0.1', port, user: 'app', password: 'faultline', database: 'app' }
    const client = await mysql.createConnection({ ...login, multipleStatements: true })
    await client.query('create table n (n int)')
    await client.query('insert into n values ?', [Array.from({ length: 1_000 }, (_, n) => [n])])
    for (const [at, size] of sizesOf(rows).entries())
      await client.query(`${tableOf(at)};
        insert into t${at} (balance, note) select 1000, md5(a.n) from n a, n b limit ${size}`)
    await client.query('drop table n')
    return { write: () => client.query(DEBIT), end: () => client.end() }
  },
  async mongodb(port, rows) {
    const client = new MongoClient(`mongodb://127.0.0.1:${port}/app`)
    const table = (at) => client.db().collection(`t${at}`)
    for (const [at, length] of sizesOf(rows).entries())
      await table(at).insertMany(Array.from({ length }, (_, id) => ({ id, balance: 1_000, note: 'x'.repeat(32) })))
    const debit = () => table(0).updateOne({ id: 7 }, { $inc: { balance: -5 } })
    return { write: () => debit().then(() => table(1).insertOne({ balance: 5 })), end: () => client.close() }
  },
  async valkey(port, rows) {
    const client = new Redis(port, '127.0.0.1')
    for (const [at, size] of sizesOf(rows).entries())
      await client.eval(`for n = 1, ARGV[2] do redis.call('set', ARGV[1] .. n, 1000) end`, 0, `t${at}:`, size)
    return { write: () => client.multi().decrby('t0:7', 5).incr('t1:1').exec(), end: () => client.quit() }
  },
}

const options = { rows: { type: 'string', multiple: true, default: ['1000', '1000000'] } }
const { values, positionals } = parseArgs({ options, allowPositionals: true })
/** The lab starts its own programs from the build. */
const fromBuild = {
  name: 'from-build',
  transform: (code, id) =>
    id.endsWith('processes/paths.ts')
      ? code.replace('join(built,', `join(${JSON.stringify(inRoot('out/main'))},`)
      : null,
}
const settings = { resolve: { alias: { '@shared': inRoot('src-shared') } }, plugins: [fromBuild] }
// The drivers are imported late, so the source has to stay loadable.
const server = { middlewareMode: true, watch: null, ws: false }
const vite = await createServer({ ...settings, server, configFile: false, optimizeDeps: { noDiscovery: true } })
const stores = await vite.ssrLoadModule(inRoot('test/integration/engine/stores.ts'))

for (const part of positionals.length > 0 ? positionals : Object.keys(STORES))
  for (const rows of values.rows) await measure(part, Number(rows))
process.stdout.write(`load average ${loadavg()[0].toFixed(1)}\n`)
await vite.close()

async function measure(part, rows) {
  const dir = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  try {
    await stores.withStores(dir, stores.describing(`db: { use: ${part} }`), async ({ cluster, data }) => {
      const { write, end } = await STORES[part](cluster.node('db').http, rows)
      const first = await timed(() => data.committed())
      const [after, idle, snapshots] = [[], [], []]
      for (let round = 0; round < ROUNDS; round++) {
        await write()
        after.push(await timed(() => data.committed()))
        idle.push(await timed(() => data.committed()))
        snapshots.push(await timed(() => data.snapshot()))
      }
      await end()
      const { db } = snapshots.at(-1).result
      const partly = db.kind === 'read' ? Object.values(db.tables).filter(({ why }) => why).length : 'all'
      const writes = after.at(-1).result.writes.db?.length ?? 'not followed, so no'
      process.stdout.write(
        `${part}, ${rows} rows: committed ${medianOf(after)} (${writes} writes), ${medianOf(idle)} without a write, ` +
          `${medianOf([first])} at first; snapshot ${medianOf(snapshots)} (${partly} tables not seen in full)\n`,
      )
    })
  } finally {
    rmSync(dir, { recursive: true, force: true })
  }
}

async function timed(work) {
  const fromMs = performance.now()
  const result = await work()
  return { result, ms: performance.now() - fromMs }
}

function medianOf(samples) {
  const times = samples.map(({ ms }) => ms).toSorted((a, b) => a - b)
  return `${times[times.length >> 1].toFixed(1)} ms`
}
