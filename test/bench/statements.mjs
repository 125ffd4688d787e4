/**
 * Measures what the tap costs for a statement: `node test/bench/statements.mjs --port 5432 [--user app] [--rounds 15]`,
 * with a PostgreSQL server of your own on 127.0.0.1. The statements only compute, and touch no table. With
 * `--mongodb`, the port is that of a MongoDB server without accounts. With `--amqp`, it is that of a broker with
 * the account `guest`, and a statement is a publish with its confirm, or a message from its publish to its consumer. With
 * `--grpc`, it is that of a gRPC server, and a statement is a unary call of `/shop.v1.Shop/Look`. The peers of
 * test/services/drivers echo it: type `grpc`, a tab and `serve` into one of them.
 *
 * The driver sends one statement at a time on three connections: directly, through a tap that only passes bytes, and
 * through one that reads them. They take turns, so the figures of one round can be compared. The tap has a process of its
 * own, as in a run.
 */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { cpus, loadavg } from 'node:os'
import { parseArgs } from 'node:util'
import amqplib from 'amqplib'
import { MongoClient } from 'mongodb'
import pg from 'pg'
import { runnerImport } from 'vite'
import { inRoot } from '../../src-main/setup/places.mjs'
import { library } from '../services/timeouts/library.mjs'

const STATEMENTS_PER_TURN = 300
const WARM_UP_ROUNDS = 5
const WAYS = ['direct', 'tap, bytes only', 'tap, reading']
const selectWith = (total) =>
  `SELECT o.id, o.total, o.state FROM (VALUES ($1::int, ${total}, 'paid')) o (id, total, state) WHERE o.id IN (1, 2, 3)`
let count = 0
const POSTGRESQL = {
  connect: (one) => new pg.Client({ host: '127.0.0.1', port: one, user }).connect(),
  // The tap remembers the shape of a text that it has seen.
  statements: {
    'the same': (client) => client.query(selectWith(9.5), [1]),
    'always new': (client) => client.query(selectWith(`${count++}.5`), [1]),
  },
  end: (client) => client.end(),
}
const ORDER = [{ $documents: [{ id: 1, total: 9.5, state: 'paid' }] }, { $match: { id: { $in: [1, 2, 3] } } }]
const MONGODB = {
  connect: (one) => MongoClient.connect(`mongodb://127.0.0.1:${one}/?directConnection=true`),
  statements: { aggregate: (client) => client.db().aggregate(ORDER).toArray() },
  end: (client) => client.close(),
}
const BODY = Buffer.from(selectWith(9.5))
const AMQP = {
  async connect(one) {
    const connection = await amqplib.connect(`amqp://127.0.0.1:${one}`, { noDelay: true })
    const [confirming, channel] = [await connection.createConfirmChannel(), await connection.createChannel()]
    const { queue } = await channel.assertQueue('', { exclusive: true })
    await channel.consume(queue, (message) => (channel.ack(message), channel.emit('consumed')))
    return { connection, confirming, channel, queue }
  },
  statements: {
    // No queue has this name, so the broker confirms at once.
    publish: ({ confirming }) => new Promise((resolve) => confirming.sendToQueue('nowhere', BODY, {}, resolve)),
    'publish and delivery': ({ channel, queue }) => (channel.sendToQueue(queue, BODY), once(channel, 'consumed')),
  },
  end: ({ connection }) => connection.close(),
}
const same = (bytes) => bytes
const GRPC = {
  connect(one) {
    const { Client, credentials } = library('@grpc/grpc-js')
    return new Client(`127.0.0.1:${one}`, credentials.createInsecure(), { 'grpc.enable_http_proxy': 0 })
  },
  statements: {
    unary: (client) =>
      new Promise((resolve, reject) => {
        const done = (error) => (error ? reject(error) : resolve())
        client.makeUnaryRequest('/shop.v1.Shop/Look', same, same, BODY, { deadline: Date.now() + 10_000 }, done)
      }),
  },
  end: (client) => client.close(),
}

const text = { type: 'string' }
const options = {
  port: text,
  user: text,
  mongodb: { type: 'boolean' },
  amqp: { type: 'boolean' },
  grpc: { type: 'boolean' },
  rounds: { ...text, default: '15' },
}
const { port, user, mongodb, amqp, grpc, rounds } = parseArgs({ options }).values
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
  const { Tap } = await load('src-main/tap/tap.ts')
  const { freePorts } = await load('src-main/lab/processes/ports.ts')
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
  const { connect, statements, end } = mongodb ? MONGODB : grpc ? GRPC : amqp ? AMQP : POSTGRESQL
  const clients = await Promise.all([Number(port), ...ports].map(connect))
  print('| text | way | µs for a statement | ratio to direct | processor time of the tap, µs |\n|---|---|---|---|---|')
  for (const [kind, send] of Object.entries(statements)) {
    const ways = WAYS.map((name, index) => ({ name, client: clients[index], timesUs: [], cpuUs: [] }))
    for (let round = -WARM_UP_ROUNDS; round < rounds; round++)
      for (const { client, timesUs, cpuUs } of ways) {
        const [before, tookUs] = [await ask('cpu'), await turnOf(client, send)]
        if (round < 0) continue
        timesUs.push(tookUs)
        cpuUs.push(((await ask('cpu')) - before) / STATEMENTS_PER_TURN)
      }
    for (const { name, timesUs, cpuUs } of ways) {
      const ratios = timesUs.map((us, round) => us / ways[0].timesUs[round])
      print(`| ${kind} | ${name} | ${spread(timesUs, 0)} | ${spread(ratios, 2)} | ${spread(cpuUs, 0)} |`)
    }
  }
  const { calls, bytes } = await ask('records')
  print(`${calls} statements recorded, ${(bytes / calls).toFixed(1)} bytes each`)
  print(`${cpus().length} cores (${cpus()[0].model}), Node ${process.versions.node}, load ${loadavg()[0].toFixed(1)}`)
  for (const client of clients) await end(client)
  tap.disconnect()
}

/** Resolves with the median time of a statement, in µs. */
async function turnOf(client, send) {
  const tookUs = []
  while (tookUs.length < STATEMENTS_PER_TURN) {
    const sentMs = performance.now()
    await send(client)
    tookUs.push(1_000 * (performance.now() - sentMs))
  }
  return median(tookUs)
}

function median(values) {
  return values.toSorted((a, b) => a - b)[values.length >> 1]
}

function spread(values, digits) {
  const [middle, least, most] = [median(values), Math.min(...values), Math.max(...values)].map((n) => n.toFixed(digits))
  return `${middle} (${least}–${most})`
}
