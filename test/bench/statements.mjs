/**
 * Measures what the tap costs for a statement: `node test/bench/statements.mjs --port 5432 [--user app] [--rounds 9]`,
 * with a PostgreSQL server of your own on 127.0.0.1. The statements only compute, and touch no table.
 *
 * The driver `pg` sends one statement at a time on three connections: directly, through a tap that only passes bytes, and
 * through one that reads them. They take turns, so the figures of one round can be compared. The tap has a process of its
 * own, as in a run.
 */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { cpus, loadavg } from 'node:os'
import { parseArgs } from 'node:util'
import pg from 'pg'
import { runnerImport } from 'vite'
import { inRoot } from '../../src-main/setup/places.mjs'

const STATEMENTS_PER_TURN = 1_000
const TEXT = `SELECT o.id, o.total, o.state FROM (VALUES ($1::int, 9.5, 'paid')) o (id, total, state) WHERE o.id IN (1, 2, 3)`

const text = { type: 'string' }
const options = { port: text, user: text, rounds: { ...text, default: '9' } }
const { port, user, rounds } = parseArgs({ options }).values
const load = async (path) =>
  (await runnerImport(inRoot(path), { resolve: { alias: { '@shared': inRoot('src-shared') } } })).module
const print = (line) => process.stdout.write(`${line}\n`)

if (port === undefined) {
  print('Name the port of a PostgreSQL server on 127.0.0.1: --port 5432')
  process.exit(2)
}
await (process.send ? serve() : measure())

/** Runs the tap, and answers each message with its processor time and what it has recorded. */
async function serve() {
  const { Tap } = await load('src-main/engine/relay/tap/tap.ts')
  const { freePorts } = await load('src-main/engine/processes/ports.ts')
  const { packedBatches } = await load('src-main/store/link-records.ts')
  const ports = await freePorts(2)
  const batches = []
  const report = ({ calls }) => calls.length > 0 && batches.push(JSON.stringify(calls))
  const tap = new Tap(null, { report, lostPort: () => process.exit(1) })
  const addresses = [null, 'web->db'].map((link, index) => ({
    ...{ port: ports[index], link, speaks: 'tcp' },
    routes: [{ proxy: `db${index}`, node: 'db', host: '127.0.0.1', port: Number(port), ports: null }],
  }))
  await tap.configure({ originNs: String(process.hrtime.bigint()), addresses })
  process.on('disconnect', () => process.exit())
  process.on('message', async (question) => {
    await tap.carryOut({ type: 'waiting' })
    const { user: own, system } = process.cpuUsage()
    if (question === 'cpu') return process.send(own + system)
    const calls = batches.map((batch) => JSON.parse(batch))
    process.send({ calls: calls.flat().length, bytes: Buffer.concat(calls.flatMap(packedBatches)).length })
  })
  process.send(ports)
}

async function measure() {
  const tap = fork(import.meta.filename, process.argv.slice(2))
  const [ports] = await once(tap, 'message')
  const ask = async (question) => (tap.send(question), (await once(tap, 'message'))[0])
  const ways = ['direct', 'tap, bytes only', 'tap, reading'].map((name, index) => ({
    ...{ name, timesUs: [], cpuUs: [] },
    client: new pg.Client({ host: '127.0.0.1', port: [Number(port), ...ports][index], user }),
  }))
  for (const { client } of ways) await client.connect()
  // The first three rounds warm up.
  for (let round = -3; round < rounds; round++)
    for (const { client, timesUs, cpuUs } of ways) {
      const [before, tookUs] = [await ask('cpu'), []]
      while (tookUs.length < STATEMENTS_PER_TURN) {
        const sentMs = performance.now()
        await client.query(TEXT, [1])
        tookUs.push(1_000 * (performance.now() - sentMs))
      }
      if (round < 0) continue
      timesUs.push(median(tookUs))
      cpuUs.push(((await ask('cpu')) - before) / STATEMENTS_PER_TURN)
    }
  const { calls, bytes } = await ask('records')
  print(
    '| way | µs for a statement | ratio to direct in the same round | processor time of the tap, µs |\n|---|---|---|---|',
  )
  for (const { name, timesUs, cpuUs } of ways) {
    const ratios = timesUs.map((us, round) => us / ways[0].timesUs[round])
    print(`| ${name} | ${spread(timesUs, 0)} | ${spread(ratios, 2)} | ${spread(cpuUs, 0)} |`)
  }
  print(`${calls} statements recorded, ${(bytes / calls).toFixed(1)} bytes each`)
  print(`${cpus().length} cores (${cpus()[0].model}), Node ${process.versions.node}, load ${loadavg()[0].toFixed(1)}`)
  for (const { client } of ways) await client.end()
  tap.disconnect()
}

function median(values) {
  return values.toSorted((a, b) => a - b)[values.length >> 1]
}

function spread(values, digits) {
  const [middle, least, most] = [median(values), Math.min(...values), Math.max(...values)].map((n) => n.toFixed(digits))
  return `${middle} (${least}–${most})`
}
