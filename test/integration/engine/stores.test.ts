/** The protocol `data` on real servers: snapshots, the statements and commands of checks, and what can't be read. */
import { symlinkSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import Database from 'better-sqlite3'
import { Redis } from 'ioredis'
import mysql from 'mysql2/promise'
import pg from 'pg'
import { afterEach, expect, it, vi } from 'vitest'
import type { Cluster } from '../../../src-main/cluster/cluster'
import type { SystemData } from '../../../src-main/applications/data/system-data'
import { condaFolderOf } from '../../runner/conda.mjs'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { findOnPath } from '../../../src-main/setup/run.mjs'
import { until } from '../../until'
import { CHARGES, expectAnswers, REDIS_CHECKS, REDIS_KEYS, SQL_CHECKS } from './check-answers'
import { emptySandbox } from './command-line'
import { describing, needs, unseenIn, withStores } from './stores'

vi.mock('../../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../../out/main', `${entry}.js`),
}))

const sandbox = emptySandbox()
const TIME = { timeout: 180_000 }
const HOSTILE = `x' or '1'='1'; --\\`

afterEach(() => void vi.unstubAllEnvs())

const unseen = async (data: SystemData): Promise<string[]> =>
  unseenIn(await data.snapshot()).map(({ store, table, extent, why }) => `${store} ${table} ${extent}: ${why}`)

async function first(data: SystemData, statement: string, values = {}, store = 'db'): Promise<unknown> {
  const answer = await data.query(store, statement, values)
  return answer.kind === 'rows' ? answer.rows[0] : String(answer.why)
}

async function crash(cluster: Cluster, data: SystemData, node: string): Promise<void> {
  cluster.signal(node, 'SIGKILL')
  await until('it is down', () => cluster.node(node).state === 'down')
  expect(await unseen(data)).toContain(`${node} null all: ${node} is not running`)
  cluster.startNode(node)
  await until('it is back', () => cluster.node(node).state === 'running', 60_000)
}

const DIGITS = Array.from({ length: 10 }, (_, digit) => `select ${digit} as d`).join(' union all ')
/** Selects 10 to this power of rows. */
const rows = (power: number): string =>
  `select ${Array.from({ length: power }, (_, at) => `${10 ** at} * d${at}.d`).join(' + ')} as n from ` +
  Array.from({ length: power }, (_, at) => `(${DIGITS}) d${at}`).join(', ')

async function postgresql(port: number, database = 'app') {
  const client = new pg.Client({ host: '127.0.0.1', port, user: 'app', database }).on('error', () => undefined)
  await client.connect()
  return { run: (sql: string) => client.query(sql), end: () => client.end() }
}

async function mysqlOrMariadb(port: number, database = 'app') {
  const options = { host: '127.0.0.1', port, user: 'app', password: 'faultline', database, multipleStatements: true }
  const client = (await mysql.createConnection(options)).on('error', () => undefined)
  return { run: (sql: string) => client.query(sql), end: () => client.end() }
}

const ofMysql = {
  use: 'mysql',
  connect: mysqlOrMariadb,
  lock: ['lock tables orders write', 'unlock tables'],
  other: 'billing.invoices',
  partitioned: 'create table visits (id int primary key) partition by hash (id) partitions 2',
  changesServer: 'set global max_connections = 17',
}
const SQL_SERVERS = [
  {
    name: 'PostgreSQL',
    use: 'postgresql',
    connect: postgresql,
    lock: ['begin; lock table orders', 'rollback'],
    other: 'billing.public.invoices',
    partitioned: `create table visits (id int primary key) partition by hash (id);
      ${[0, 1].map((n) => `create table visits_${n} partition of visits for values with (modulus 2, remainder ${n})`).join(';')}`,
    changesServer: 'alter system set max_connections = 17',
    program: null,
  },
  { ...ofMysql, name: 'MariaDB', program: ['mariadbd', '/usr/sbin'] },
  { ...ofMysql, name: 'MySQL', program: ['mysqld', condaFolderOf('mysqld')] },
]

it.for(SQL_SERVERS)('$name shows each committed change, and no other', TIME, async (server, context) => {
  const [program, folder] = server.program ?? []
  if (program && !findOnPath(program, folder!)) context.skip(`${program} is not installed`)
  if (program) vi.stubEnv('PATH', [folder, '/usr/bin', '/bin'].join(delimiter))
  needs(context, server.use)
  const text = describing(`db: { use: ${server.use} }`)
  await withStores(sandbox.dir, text, async ({ cluster, data, changesOf }) => {
    const port = cluster.node('db').http
    let app = await server.connect(port)
    const after = (sql: string) => changesOf(() => app.run(sql))

    await app.run('create table orders (id serial primary key, note text, t int); create table log (line text)')
    expect(await after(`insert into orders (note) values ('a'), ('b'), (null)`)).toEqual(['db orders +3 -0 ~0'])
    expect(await after(`update orders set note = '' where note is null`)).toEqual(['db orders +0 -0 ~1'])
    expect(await after(`update orders set note = note`)).toEqual([])
    expect(await after(`update orders set note = case id when 1 then 'b' else 'a' end where id < 3`)).toEqual([
      'db orders +0 -0 ~2',
    ])
    expect(await after(`delete from orders where id = 3; insert into orders (note) values ('c')`)).toEqual([
      'db orders +1 -1 ~0',
    ])
    expect(await after(`begin; insert into log values ('x'), ('x')`)).toEqual([])
    expect(await after('commit')).toEqual(['db log +2 -0 ~0'])
    expect(await after(`begin; delete from log; rollback`)).toEqual([])
    await app.run('create database billing')
    const billing = await server.connect(port, 'billing')
    expect(
      await changesOf(() => billing.run('create table invoices (n int); insert into invoices values (1)')),
    ).toEqual([`db ${server.other} +1 -0 ~0`])
    await billing.end()
    await app.run(`${server.partitioned}; create view notes as select note from orders`)
    expect(await after('insert into visits values (1), (2), (3), (4)')).toEqual(['db visits +4 -0 ~0'])
    expect(await after(`begin; insert into orders (note) values ('d'); rollback`)).toEqual([])
    expect(await unseen(data)).toEqual([])

    // statements of checks
    const count = 'select count(*) from orders where note = '
    expect(await first(data, 'select note, t from orders where id = ${id}', { id: '4' })).toEqual(['c', null])
    expect(await first(data, `${count}'\${note}'`, { note: 'c' })).toEqual(['1'])
    expect(await first(data, `${count}'\${note}'`, { note: HOSTILE })).toEqual(['0'])
    expect(await first(data, `select 'it''s \${a}, \${b}' -- \${c}`, { a: HOSTILE, b: '茶' })).toEqual([
      `it's ${HOSTILE}, 茶`,
    ])
    for (const write of ['delete from log', 'commit; delete from log', 'drop table log', server.changesServer])
      expect(await first(data, write)).toMatch(/^the statement (has failed|of a check has to begin with SELECT)/)
    for (const write of ['select 1; delete from log', 'with one as (select 1) delete from log'])
      expect(await first(data, write)).toMatch(/^the statement has failed/)
    expect(await first(data, 'select count(*) from log')).toEqual(['2'])
    expect(await first(data, 'select 1 from nothing')).toMatch(/^the statement has failed: .*nothing/)

    await app.run(CHARGES)
    await expectAnswers(data, 'sql', SQL_CHECKS[server.use as keyof typeof SQL_CHECKS])

    await app.run(`insert into log values ('y')`)
    await app.run(server.lock[0]!)
    expect((await unseen(data)).join()).toMatch(/^db (orders|null) all: .*lock/i)
    await app.run(server.lock[1]!)
    expect(await unseen(data)).toEqual([])

    await app.run(`create table events (id serial primary key, n int); insert into events (n) ${rows(5)};
      create table words (n int); insert into words ${rows(5)};
      create table huge (n int); insert into huge select n from words union all select 1`)
    expect(await unseen(data)).toEqual([
      expect.stringMatching(/^db events updates: .* newest rows/),
      expect.stringMatching(/^db huge all: it is too large/),
      expect.stringMatching(/^db words updates: .* only counted/),
    ])
    expect(await after('insert into events (n) values (1); insert into words values (1), (2)')).toEqual([
      'db events +1 -0 ~0',
      'db words +2 -0 ~0',
    ])

    const afterCrash = await changesOf(async () => {
      await crash(cluster, data, 'db')
      app = await server.connect(port)
      await app.run(`insert into log values ('z')`)
    })
    expect(afterCrash).toEqual(['db log +1 -0 ~0'])
    await app.end()
  })
})

it('Redis shows the members of its keys by pattern, and takes only commands that read', TIME, async (context) => {
  needs(context, 'valkey')
  await withStores(sandbox.dir, describing('db: { use: valkey }'), async ({ cluster, data, changesOf }) => {
    const app = new Redis(cluster.node('db').http, '127.0.0.1').on('error', () => undefined)
    const after = (...commands: string[]) =>
      changesOf(async () => {
        for (const [name, ...args] of commands.map((command) => command.split(' '))) await app.call(name!, ...args)
      })

    expect(await after('set order:17 a', 'set order:18 a', 'set session:9fQ2x a ex 600')).toEqual([
      'db order:* +2 -0 ~0',
      'db session:* +1 -0 ~0 expires',
    ])
    expect(await after('set order:17 b', 'set order:18 a')).toEqual(['db order:* +0 -0 ~1'])
    expect(await after('rpush jobs a a b', 'hset stock tea 1 milk 2', 'sadd seen a', 'zadd due 1 a')).toEqual([
      'db due +1 -0 ~0',
      'db jobs +3 -0 ~0',
      'db seen +1 -0 ~0',
      'db stock +2 -0 ~0',
    ])
    expect(
      await after('lpop jobs', 'rpush jobs c', 'hincrby stock tea 1', 'zadd due 2 a', 'xadd events * a b'),
    ).toEqual(['db due +0 -0 ~1', 'db events +1 -0 ~0', 'db jobs +1 -1 ~0', 'db stock +0 -0 ~1'])
    expect(await after('select 3', 'set order:1 a', 'select 0')).toEqual(['db order:* (db 3) +1 -0 ~0'])

    const expiring = async (): Promise<void> => {
      await until('the key has expired', async () => (await app.exists('order:19')) === 0)
    }
    await app.set('order:19', 'a', 'PX', 300)
    expect(await changesOf(expiring)).toEqual([])
    await app.set('order:20', 'a', 'EX', 600)
    expect(await after('del order:20')).toEqual(['db order:* +0 -1 ~0'])

    expect(await first(data, 'GET order:${id}', { id: '17' })).toEqual(['b'])
    expect(await first(data, 'EXISTS order:${id}', { id: '0 order:17' })).toEqual(['0'])
    expect(await first(data, 'GET nothing')).toEqual([null])
    expect(await first(data, 'LPOP jobs')).toBe('LPOP is not a command of Redis that only reads')
    expect(await first(data, 'GET jobs')).toMatch(/WRONGTYPE/)
    await after(...REDIS_KEYS)
    await expectAnswers(data, 'redis', REDIS_CHECKS)

    await app.rpush('jobs', ...Array.from({ length: 10_000 }, String))
    expect(await unseen(data)).toEqual([expect.stringMatching(/^db jobs updates: .* only counted/)])
    expect(await after('lpop jobs')).toEqual(['db jobs +0 -1 ~0'])
    await app.mset(...Array.from({ length: 20_000 }, (_, at) => [`key:${at}`, '']).flat())
    expect(await unseen(data)).toEqual(['db null all: it has more than 20,000 keys'])
    await app.replicaof('127.0.0.1', cluster.node('web').http)
    expect(await unseen(data)).toEqual([expect.stringMatching(/^db null all: it is a replica/)])
    app.disconnect()

    await crash(cluster, data, 'db')
    expect(await data.snapshot()).toEqual({ db: { kind: 'read', tables: {}, atMs: expect.any(Number) } })
  })
})

it('reads the primary of a cluster, and no service that the lab has not started', TIME, async (context) => {
  needs(context, 'valkey-sentinel')
  const text = describing('db: { use: valkey-sentinel, settings: { downAfter: 1s } }')
  await withStores(sandbox.dir, text, async ({ cluster, data, changesOf }) => {
    const write = async (key: string): Promise<void> => {
      const app = new Redis(cluster.leader()!.http, '127.0.0.1')
      await app.set(key, '1').finally(() => app.disconnect())
    }
    expect(await changesOf(() => write('before'))).toEqual(['db before +1 -0 ~0'])
    const old = cluster.leader()!.id
    cluster.signal(old, 'SIGKILL')
    await until('another node leads', () => (cluster.leader()?.id ?? old) !== old, 60_000)
    expect(await changesOf(() => write('after'))).toEqual(['db after +1 -0 ~0'])

    const others = describing(`theirs: { at: "127.0.0.1:${cluster.leader()!.http}", speaks: tcp }`)
    await withStores(sandbox.dir, others, async (second) => {
      const why = 'Faultline didn’t start this service, so it doesn’t read its data'
      expect(await unseen(second.data)).toEqual([`theirs null all: ${why}`])
      expect(await first(second.data, 'GET after', {}, 'theirs')).toBe(why)
    })
    expect(await first(data, 'GET after')).toEqual(['1'])
  })
})

it('reads SQLite in the folder of a node, and only names the data that it leaves alone', TIME, async () => {
  // A server is known by the name of its program.
  symlinkSync(process.execPath, join(sandbox.dir, 'rabbitmq-server'))
  const run = `"${join(sandbox.dir, 'rabbitmq-server')}" "${inRoot('test', 'services', 'stored.mjs')}"`
  const broker = JSON.stringify({ run, speaks: 'tcp', env: { URL: 'sqlite::memory:' } })
  const stored = (path: string): string =>
    JSON.stringify({ run: `node "${inRoot('test', 'services', 'stored.mjs')}"`, env: { URL: `sqlite:${path}` } })
  const text = describing(`own: ${stored('${dir}/app.db')}`, `users: ${stored('users.db')}`, `db: ${broker}`)
  await withStores(sandbox.dir, text, async ({ cluster, data, changesOf }) => {
    const add = (node: string) => fetch(`http://127.0.0.1:${cluster.node(node).http}/tea`, { method: 'POST' })
    for (let times = 0; times < 3; times++)
      expect(await changesOf(() => add('own'))).toEqual(['own items (app.db) +1 -0 ~0'])
    const other = new Database(join(cluster.lab.nodesDir, 'own', 'app.db'))
    const after = (sql: string) => changesOf(async () => other.exec(sql))
    expect(await after(`begin; update items set name = 'milk' where id = 2`)).toEqual([])
    expect(await after('commit')).toEqual(['own items (app.db) +0 -0 ~1'])
    other.close()
    expect(await changesOf(() => add('users'))).toEqual([])
    expect(await unseen(data)).toEqual([
      'db null all: Faultline can’t read the data of RabbitMQ',
      expect.stringMatching(/^users null all: its SQLite database is not in the folder/),
    ])
  })
})

it('runs the command of a check beside the links, and keeps its values out of a shell', TIME, async () => {
  writeFileSync(
    join(sandbox.dir, 'audit.mjs'),
    `const [url, ...rest] = process.argv.slice(2)
    console.log(JSON.stringify([new URL(url).port, (await fetch(url)).status, ...rest]))
    process.exit(3)`,
  )
  await withStores(sandbox.dir, describing(), async ({ cluster, data }) => {
    expect(await data.run('node audit.mjs ${web.url} ${note}', { note: HOSTILE })).toEqual({
      kind: 'exited',
      code: 3,
      output: `${JSON.stringify([String(cluster.node('web').http), 200, HOSTILE])}\n`,
    })
    const whyOf = async (command: string): Promise<string> => JSON.stringify(await data.run(command, { note: HOSTILE }))
    expect(await whyOf(`sh -c 'echo \${note}'`)).toMatch(/unknown.*characters that the shell would interpret/)
    expect(await whyOf('./absent')).toMatch(/unknown.*could not be started/)
    expect(await whyOf(`sh -c 'kill $$'`)).toMatch(/unknown.*ended by SIGTERM/)
    expect(await data.run(`sh -c 'sleep 100 & echo done'`)).toEqual({ kind: 'exited', code: 0, output: 'done\n' })
    expect(await data.snapshot()).toEqual({})
  })
})
