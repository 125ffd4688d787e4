// Carries out orders with pg, mysql2 and ioredis. test/integration/tap/drivers.ts describes the orders.
import { createInterface } from 'node:readline'
import { Redis, ReplyError } from 'ioredis'
import mysql from 'mysql2/promise'
import pg from 'pg'

const [host, user, password, database] = ['127.0.0.1', 'app', 'faultline', 'app']
const ignore = () => undefined
const reply = (line) => process.stdout.write(`${line}\n`)
const textOf = (rows) => (Array.isArray(rows) ? rows.map((row) => row.join(',')).join(';') : '')

const transactionsOf = (plain) => ({
  begin: () => plain('BEGIN'),
  commit: () => plain('COMMIT'),
  rollback: () => plain('ROLLBACK'),
})

async function postgresql(port) {
  const client = new pg.Client({ host, port, user, password, database }).on('error', ignore)
  await client.connect()
  const names = new Map()
  const query = async (config) => textOf((await client.query({ ...config, rowMode: 'array' })).rows)
  const plain = (text) => query({ text })
  function run(text, ...values) {
    if (!names.has(text)) names.set(text, `s${names.size}`)
    return query({ name: names.get(text), text, values })
  }
  return { ...transactionsOf(plain), plain, run, batch: inTurn(run), close: () => client.end() }
}

async function mysql2(port) {
  const client = await mysql.createConnection({ host, port, user, password, database, rowsAsArray: true })
  client.on('error', ignore)
  const plain = async (text) => textOf((await client.query(text))[0])
  const run = async (text, ...values) => textOf((await client.execute(text, values))[0])
  return { ...transactionsOf(plain), plain, run, batch: inTurn(run), close: () => client.destroy() }
}

async function ioredis(port, protocol) {
  const client = new Redis({ host, port, protocol, lazyConnect: true, retryStrategy: null })
  let refusal
  client.on('error', (error) => (refusal ??= error))
  await client.connect().catch((error) => Promise.reject(refusal ?? error))
  async function all(pipeline) {
    const results = await pipeline.exec()
    const failed = results.find(([error]) => error)
    if (failed) throw failed[0]
    return results.map(([, result]) => result).join(',')
  }
  const callsOf = (commands) =>
    commands.map((command) => command.split(' ').with(0, command.split(' ')[0].toLowerCase()))
  return {
    run: async (command) => String((await client.call(...command.split(' '))) ?? ''),
    batch: (...commands) => all(client.pipeline(callsOf(commands))),
    transaction: (...commands) => all(client.multi(callsOf(commands))),
    async hear(channel, text) {
      const listener = client.duplicate().on('error', ignore)
      const heard = new Promise((resolve) => listener.on('message', (_, message) => resolve(message)))
      await listener.subscribe(channel, 'other')
      await client.publish(channel, text)
      await heard
      await listener.unsubscribe()
      listener.disconnect()
      return heard
    },
    close: () => client.disconnect(),
  }
}

const inTurn =
  (run) =>
  async (text, ...values) => {
    for (const value of values) await run(text, value)
  }

const DRIVERS = {
  pg: postgresql,
  mysql2,
  ioredis: (port) => ioredis(port, 3),
  'ioredis-resp2': (port) => ioredis(port, 2),
}

let connection
for await (const line of createInterface(process.stdin)) {
  const [verb, ...fields] = line.split('\t')
  try {
    if (verb === 'connect') {
      await connection?.close()
      connection = undefined
      connection = await DRIVERS[fields[0]](Number(fields[1]))
    }
    reply(`ok ${verb === 'connect' ? '' : ((await connection[verb](...fields)) ?? '')}`)
  } catch (error) {
    const isOfMysql = error.sqlState !== undefined
    const code = isOfMysql ? error.errno : (error.code ?? error.message.split(' ')[0])
    const type = isOfMysql ? error.code : error instanceof ReplyError ? 'ReplyError' : error.constructor.name
    reply(`error ${type} ${code}`)
  }
}
process.exit()
