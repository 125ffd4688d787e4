/** Starts a description of test/services/timeouts without the lab, with a `Link` between each caller and its callee. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { MongoClient } from 'mongodb'
import { parse } from 'yaml'
import { Link } from './link.mjs'

/** PostgreSQL refuses to run as root. */
const UNPRIVILEGED = process.getuid() === 0 ? { uid: 65534, gid: 65534 } : {}

const PARTS = {
  postgresql: { protocol: 'postgresql', url: (address) => `postgres://app@${address}/app` },
  valkey: { protocol: 'redis', url: (address) => `redis://${address}` },
  mongodb: { protocol: 'mongodb', url: (address) => `mongodb://${address}/app?directConnection=true` },
  rabbitmq: { protocol: 'amqp', url: (address) => `amqp://guest:guest@${address}/%2F` },
}

/** keeps the files of a broker in its folder, and its ports on loopback */
const RABBITMQ = [
  ...[
    'HOME=${dir}',
    'RABBITMQ_MNESIA_BASE=${dir}',
    'RABBITMQ_LOG_BASE=${dir}',
    'RABBITMQ_ENABLED_PLUGINS_FILE=${dir}/none',
  ],
  ...['RABBITMQ_NODENAME=control@localhost', 'RABBITMQ_NODE_IP_ADDRESS=127.0.0.1', 'RABBITMQ_NODE_PORT=${port}'],
  ...['RABBITMQ_DIST_PORT=${second}', 'ERL_EPMD_PORT=${third}', 'ERL_EPMD_ADDRESS=127.0.0.1'],
  'RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-kernel inet_dist_use_interface {127,0,0,1} +S 1"',
]

/** Each system takes its ports from a range of its own, below those that the kernel gives away. */
let nextPort = 20_000 + (process.pid % 50) * 200

export async function start(file) {
  const { services, requests } = parse(readFileSync(file, 'utf8'), { merge: true })
  const root = mkdtempSync(join(tmpdir(), 'faultline-control-'))
  chmodSync(root, 0o755)
  const [ports, links, children] = [{}, new Map(), []]
  process.on('exit', () => {
    for (const { pid, exitCode } of children) if (exitCode === null) process.kill(-pid, 'SIGTERM')
    rmSync(root, { recursive: true, force: true, maxRetries: 5 })
  })

  const started = {}
  const startOnce = (name) => (started[name] ??= startService(name))

  async function startService(name) {
    const service = services[name]
    const dir = join(root, name)
    mkdirSync(dir)
    const port = (ports[name] = await freePort())
    const values = { dir, port, second: await freePort(), third: await freePort() }
    const placeholders = [...JSON.stringify(service).matchAll(/\$\{(\w+)/g)].map(([, word]) => word)
    for (const callee of new Set(placeholders.filter((word) => word in services))) {
      await startOnce(callee)
      const { use, speaks = 'http' } = services[callee]
      const link = new Link(PARTS[use]?.protocol ?? speaks, ports[callee])
      link.port = await freePort()
      await link.listen()
      links.set(`${name}->${callee}`, link)
      const address = (values[callee] = `127.0.0.1:${link.port}`)
      values[`${callee}.url`] = PARTS[use]?.url(address)
      values[`${callee}.hosts`] = Array(services[callee].replicas ?? 1).fill(address)
    }
    const fill = (text) => text.replaceAll(/\$\{([\w.]+)\}/g, (_, word) => values[word])
    for (const [file, text] of Object.entries(service.files ?? {})) writeFileSync(join(dir, file), fill(text))
    const env = Object.fromEntries(Object.entries(service.env ?? {}).map(([key, text]) => [key, fill(text)]))
    const options = { cwd: dirname(file), env: { ...process.env, ...env, PORT: port }, stdio: 'ignore', detached: true }
    if (service.use === 'postgresql') Object.assign(options, UNPRIVILEGED, { cwd: dir })
    children.push(spawn('sh', ['-c', `exec ${fill(commandOf(service, dir))}`], options))
    if (service.port !== 'none') await untilListening(name, port)
    if (service.use === 'postgresql') await sleep(1_000)
    if (service.use === 'mongodb') await initiate(port)
  }

  await Promise.all(Object.keys(services).map(startOnce))
  return { links, requests, ports }
}

function commandOf({ run = 'node callee.mjs', use }, dir) {
  if (use === 'valkey') return 'redis-server --bind 127.0.0.1 --port ${port} --dir ${dir} --save ""'
  if (use === 'mongodb') return 'mongod --bind_ip 127.0.0.1 --port ${port} --dbpath ${dir} --nounixsocket --replSet rs0'
  if (use === 'rabbitmq') return `env ${RABBITMQ.join(' ')} sh -c 'epmd & exec rabbitmq-server'`
  if (use !== 'postgresql') return run
  chmodSync(dir, 0o777)
  const create = 'initdb -N -A trust -U app data && echo CREATE DATABASE app | postgres --single -F -D data postgres'
  execFileSync('sh', ['-c', create], { cwd: dir, stdio: 'ignore', ...UNPRIVILEGED })
  return 'postgres -D data -p ${port} -h 127.0.0.1 -k "" -c dynamic_shared_memory_type=mmap'
}

/** Makes a replica set of one server, and resolves when that takes writes. */
async function initiate(port) {
  const client = new MongoClient(PARTS.mongodb.url(`127.0.0.1:${port}`))
  const admin = client.db('admin')
  await admin.command({ replSetInitiate: { _id: 'rs0', members: [{ _id: 0, host: `127.0.0.1:${port}` }] } })
  while (!(await admin.command({ hello: 1 })).isWritablePrimary) await sleep(200)
  await client.close()
}

async function freePort() {
  for (;;) {
    const port = nextPort++
    const server = createServer().listen(port, '127.0.0.1')
    if (await once(server, 'listening').catch(() => null)) return once(server.close(), 'close').then(() => port)
  }
}

async function untilListening(name, port) {
  for (const limit = performance.now() + 120_000; performance.now() < limit; await sleep(200)) {
    const socket = connect(port, '127.0.0.1')
    if (await once(socket, 'connect').catch(() => null)) return void socket.destroy()
  }
  throw new Error(`${name} has not started`)
}
