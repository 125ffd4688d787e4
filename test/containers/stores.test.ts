/** The data of containers: a server is known by its command, and its password comes from the project. */
import { execFileSync } from 'node:child_process'
import { copyFileSync, mkdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { Redis } from 'ioredis'
import { MongoClient } from 'mongodb'
import { expect, it, vi } from 'vitest'
import { inRoot } from '../../src-main/setup/places.mjs'
import { findOnPath } from '../../src-main/setup/run.mjs'
import { BASE_IMAGE } from '../container-engine/images.mjs'
import { emptySandbox } from '../integration/engine/command-line'
import { committedBy, unseenIn, withStores } from '../integration/engine/stores'
import { until } from '../until'

vi.mock('../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../out/main', `${entry}.js`),
}))

const sandbox = emptySandbox()
const PASSWORD = 'open "sesame" 7'

it('reads the servers of a compose project with their own passwords, and says which it cannot', async () => {
  sandbox.file('redis.conf', `# requirepass old\nrequirepass '${PASSWORD}'\n${'# a long comment\n'.repeat(1_000)}`)
  sandbox.file(
    'Dockerfile',
    `FROM ${BASE_IMAGE}\nENTRYPOINT ["env", "/usr/local/bin/redis-server"]\nCMD ["redis-server"]`,
  )
  const services = {
    argument: { command: ['redis-server', '--requirepass', PASSWORD] },
    variable: { command: ['sh', '-c', 'exec redis-server --requirepass "$$KEY"'], environment: { KEY: PASSWORD } },
    file: { command: 'redis-server /redis.conf', volumes: ['./redis.conf:/redis.conf:ro'] },
    // as in the official images, whose entry point puts the server in front of options
    derived: {
      image: undefined,
      build: '.',
      command: ['--requirepass', PASSWORD],
    },
    hidden: { command: ['sh', '-c', 'exec redis-server --requirepass "$$(hostname)"'] },
    other: { command: ['node', '-e', 'net.createServer().listen(6379)'] },
  }
  const names = Object.keys(services)
  const each = (entry: (name: string) => object) => Object.fromEntries(names.map((name) => [name, entry(name)]))
  const project = { services: each((name) => ({ image: BASE_IMAGE, expose: [6379], ...services[name] })) }
  sandbox.file('compose.yaml', JSON.stringify(project))
  const description = {
    system: 1,
    name: 'Stores',
    compose: './compose.yaml',
    services: { ...each(() => ({ port: 6379, speaks: 'tcp' })), web: { answers: { 'GET /': 200 } } },
    requests: { view: { to: 'web', http: 'GET /' } },
  }
  await withStores(sandbox.dir, JSON.stringify(description), async ({ cluster, data, changesOf }) => {
    for (const name of names.slice(0, 4)) {
      const app = new Redis(cluster.node(name).http, '127.0.0.1', { password: PASSWORD })
      expect(await changesOf(() => app.rpush('jobs', 'a'))).toEqual([`${name} jobs +1 -0 ~0`])
      expect(await data.query(name, 'LLEN jobs')).toMatchObject({ kind: 'rows', rows: [['1']] })
      app.disconnect()
    }
    expect(unseenIn(await data.snapshot()).map(({ store, why }) => `${store}: ${why}`)).toEqual([
      'hidden: it has refused each account that its variables and its command name',
      'other: Faultline doesn’t recognize this service as PostgreSQL, MySQL, MongoDB or Redis',
    ])
  })
})

it('reads a MongoDB that demands the root account of its variables', async ({ skip }) => {
  const program = findOnPath('mongod') ?? skip('MongoDB is not installed')
  const libraries = execFileSync('ldd', [program], { encoding: 'utf8' }).match(/(?<==> )\/\S+/g) ?? []
  mkdirSync(join(sandbox.dir, 'server'))
  for (const file of [program, ...libraries, inRoot('resources/systems/parts/mongodb-setup.mjs')])
    copyFileSync(file, join(sandbox.dir, 'server', basename(file)))
  const script = `(until node /server/mongodb-setup.mjs 27017 false; do sleep 0.2; done) &
    exec /server/mongod --auth --bind_ip_all --dbpath /tmp --quiet`
  const account = { MONGO_INITDB_ROOT_USERNAME: 'boss', MONGO_INITDB_ROOT_PASSWORD: PASSWORD }
  const db = {
    image: BASE_IMAGE,
    command: ['sh', '-c', script],
    environment: { ...account, ACCOUNTS: `boss admin ${PASSWORD}`, LD_LIBRARY_PATH: '/server' },
    volumes: ['./server:/server:ro'],
    expose: [27017],
  }
  sandbox.file('compose.yaml', JSON.stringify({ services: { db } }))
  const description = {
    system: 1,
    name: 'Documents',
    compose: './compose.yaml',
    services: { db: { port: 27017, speaks: 'mongodb' }, web: { answers: { 'GET /': 200 } } },
    requests: { view: { to: 'web', http: 'GET /' } },
  }
  await withStores(sandbox.dir, JSON.stringify(description), async ({ cluster, data }) => {
    await until('the account', async () => (await committedBy(data)).length === 0, 60_000)
    const auth = { username: 'boss', password: PASSWORD }
    await using app = new MongoClient(`mongodb://127.0.0.1:${cluster.node('db').http}`, { auth })
    await app
      .db('shop')
      .collection('orders')
      .insertOne({ _id: 7, state: 'paid' } as never)
    expect(await committedBy(data)).toEqual(['shop.orders [7] none -> _id=7 state=paid'])
    expect(await data.query('db', 'db.orders.find({}, { state: 1 })')).toMatchObject({ rows: [['paid']] })
  })
})
