/** What a real PostgreSQL says that it has committed, and that the application doesn't notice being followed. */
import { spawnSync } from 'node:child_process'
import { chmodSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { expect, it, vi } from 'vitest'
import type { Cluster } from '../../../src-main/cluster/cluster'
import { KEPT } from '../../../src-main/applications/data/postgresql-stream'
import { postgresqlFolders } from '../../../src-main/setup/environment.mjs'
import { until } from '../../until'
import { emptySandbox } from './command-line'
import { committedBy, describing, needs, withStores } from './stores'

vi.mock('../../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../../out/main', `${entry}.js`),
}))

const sandbox = emptySandbox()
const TIME = { timeout: 180_000 }
/** PostgreSQL refuses to run as root. */
const AS_USER = process.getuid?.() === 0 ? ['unshare', '--map-user=nobody'] : []
const GAP = expect.stringMatching(/^null all: Faultline had no connection/)

async function connect(cluster: Cluster, { node = 'db', user = 'app', database = 'app' } = {}): Promise<pg.Client> {
  const client = new pg.Client({ host: '127.0.0.1', port: cluster.node(node).http, user, database })
  await client.on('error', () => undefined).connect()
  return client
}

function withPostgresql(
  use: (tools: Parameters<Parameters<typeof withStores>[2]>[0] & Tools) => Promise<void>,
): Promise<void> {
  return withStores(sandbox.dir, describing('db: { use: postgresql, settings: { fsync: false } }'), async (stores) => {
    const clients: pg.Client[] = []
    const open: Tools['open'] = async (login) => clients[clients.push(await connect(stores.cluster, login)) - 1]!
    const app = await open()
    const after = (sql: string, client = app) => client.query(sql).then(() => committedBy(stores.data))
    await use({ ...stores, app, open, after }).finally(() => Promise.all(clients.map((client) => client.end())))
  })
}

interface Tools {
  app: pg.Client
  open(login?: Parameters<typeof connect>[1]): Promise<pg.Client>
  after(sql: string, client?: pg.Client): Promise<string[]>
}

it('gives each committed row with its old and new values, however it was written', TIME, async (context) => {
  needs(context, 'postgresql')
  await withPostgresql(async ({ data, app, open, after }) => {
    expect(
      await after(`create table accounts (id int primary key, balance int); insert into accounts values (1, null), (2, 5);
        create table cards (account int references accounts on delete cascade, note text); insert into cards values (2, null);
        create function debit() returns void language sql as 'update accounts set balance = balance - 5 where id = 1';
        create table visits (id int primary key, n int) partition by hash (id);
        ${[0, 1].map((n) => `create table visits_${n} partition of visits for values with (modulus 2, remainder ${n});`).join('')}
        create table files (id int primary key, n int, body text);
        insert into files select 1, 1, string_agg(md5(n::text), '') from generate_series(1, 30000) n;
        create schema "O'dd"; create table "O'dd"."a.b: ""c""" ("x]:y" text[], on_ bool, bits bit(2), primary key (on_, bits));
        create materialized view totals as select id, balance from accounts; create unique index on totals (id)`),
    ).toEqual([])

    const debit = (from: number | null, to: number) => [`accounts [1] id=1 balance=${from} -> id=1 balance=${to}`]
    expect(await after('update accounts set balance = coalesce(balance, 105) - 5 where id = 1')).toEqual(
      debit(null, 100),
    )
    expect(await after('select debit()')).toEqual(debit(100, 95))
    expect(
      await after('insert into accounts values (1, 0) on conflict (id) do update set balance = accounts.balance - 5'),
    ).toEqual(debit(95, 90))
    expect(await after('update accounts set balance = balance; refresh materialized view concurrently totals')).toEqual(
      [],
    )
    expect(await after('begin; savepoint s; select debit(); rollback to s; commit')).toEqual([])
    expect(await after('begin; select debit()')).toEqual([])
    expect(await after('commit')).toEqual(debit(90, 85))
    expect(await after(`update cards set note = 'it''s\n x[int]:1'; update cards set note = null`)).toEqual([
      `cards [null] account=2 note=null -> account=2 note=it's\n x[int]:1`,
      `cards [null] account=2 note=it's\n x[int]:1 -> account=2 note=null`,
    ])
    expect(await after('delete from accounts where id = 2')).toEqual([
      'accounts [2] id=2 balance=5 -> none',
      'cards [null] account=2 note=null -> none',
    ])
    expect(await after('insert into cards values (null, null); delete from cards')).toEqual([
      'cards [null] none -> account=null note=null',
      'cards [null] account=null note=null -> none',
    ])
    expect(await after('insert into visits values (1, 1), (3, 1); update visits set id = 2 where id = 1')).toEqual([
      'visits [1] none -> id=1 n=1',
      'visits [3] none -> id=3 n=1',
      'visits [1] id=1 n=1 -> none',
      'visits [2] none -> id=2 n=1',
    ])
    expect(await after(`insert into "O'dd"."a.b: ""c""" values ('{茶,null}', true, '10')`)).toEqual([
      `O'dd.a.b: "c" [["10","true"]] none -> x]:y={茶,NULL} on_=true bits=10`,
    ])

    await app.query('update files set n = 2; select debit()')
    await app.query('select debit()')
    const [file, first, second] = (await data.committed()).writes['db']!
    expect(file!.after).toEqual({ ...file!.before, n: '2' })
    expect(file!.after!['body']).toHaveLength(960_000)
    expect([file, second].map((write) => write!.transaction === first!.transaction)).toEqual([true, false])

    const hasty = await open()
    await hasty.query('set synchronous_commit = off')
    for (let balance = 75; balance > 0; balance -= 5)
      expect(await after('select debit()', hasty)).toEqual(debit(balance, balance - 5))

    expect(
      await after(
        'create table later (id int primary key, n int); insert into later values (1, 1); update later set n = 2',
      ),
    ).toEqual(['later [1] none -> id=1 n=1', 'later [1] id=1 n=1 -> id=1 n=2'])
    expect(await after('update later set n = 3')).toEqual(['later [1] id=1 n=2 -> id=1 n=3'])
  })
})

it('counts or names what the log lacks, and goes on after a crash', TIME, async (context) => {
  needs(context, 'postgresql')
  await withPostgresql(async ({ cluster, data, open, after }) => {
    await after(
      'create table log (n int); create unlogged table cache (id int primary key, n int); insert into cache values (1, 1)',
    )
    expect(await after('insert into cache values (2, 1); update cache set n = 2 where id = 1')).toEqual([
      'cache +1 -0 ~1',
    ])
    expect(await after(`insert into log select generate_series(0, ${KEPT.changes})`)).toEqual([
      `log +${KEPT.changes + 1} -0 ~0`,
      expect.stringMatching(/^log updates: too much was written/),
    ])
    expect(await after('truncate log')).toEqual([expect.stringMatching(/^log all: .*TRUNCATE/)])
    expect(await after('create table plain as select 1 as n; update plain set n = 2')).toEqual([
      'plain [null] none -> n=1',
      'plain +0 -0 ~1',
      expect.stringMatching(/^plain updates: the server has not logged its old values/),
    ])
    expect(await after('drop table plain')).toEqual([expect.stringMatching(/^plain all: it was dropped/)])

    await (await open()).query('create database billing')
    const billing = await open({ database: 'billing' })
    expect(await after('create table bills (n int); insert into bills values (1)', billing)).toEqual([
      'billing.public.bills +1 -0 ~0',
    ])
    expect(await after('update bills set n = 2', billing)).toEqual(['billing.public.bills [null] n=1 -> n=2'])

    cluster.signal('db', 'SIGKILL')
    await until('it is down', () => cluster.node('db').state === 'down')
    expect(await committedBy(data)).toEqual(['null all: db is not running'])
    cluster.startNode('db')
    await until('it is back', () => cluster.node('db').state === 'running', 60_000)
    const again = await open()
    expect(await after('insert into log values (1)', again)).toEqual([GAP])
    expect(await after('update log set n = 2', again)).toEqual(['log [null] n=1 -> n=2'])
  })
})

it('stands in the way of no statement, and adds nothing to the database', TIME, async (context) => {
  needs(context, 'postgresql')
  await withPostgresql(async ({ data, app, open, after }) => {
    await app.query(`create role shop login createdb; grant all on schema public to shop;
      create function refuse() returns event_trigger language plpgsql as $$ begin
        if current_user <> 'shop' and current_setting('application_name') <> '' then raise 'not mine'; end if; end $$;
      create event trigger watch on ddl_command_start execute function refuse()`)
    const [shop, reader] = [await open({ user: 'shop' }), await open({ user: 'shop' })]
    await shop.query('create table log (n int); insert into log values (1)')
    await shop.query('create database tenant')
    await reader.query('begin; select from log')
    const objects = `select ${['class', 'proc', 'namespace', 'event_trigger', 'publication'].map((name) => `(select count(*) from pg_${name}) as ${name}`)}`
    const before = (await app.query(objects)).rows
    expect(await committedBy(data)).toEqual([])
    expect((await app.query(objects)).rows).toEqual(before)
    expect(await after('update log set n = 2', shop)).toEqual(['log [null] n=1 -> n=2'])
    await reader.query('commit')

    for (const migration of [
      'create index concurrently on log (n)',
      'alter table log alter n type bigint, add id serial primary key',
      'vacuum full log',
    ])
      expect(await after(migration, shop)).toEqual([])
    expect(await after('update log set n = 3', shop)).toEqual(['log [1] n=2 id=1 -> n=3 id=1'])
    for (const statement of ['create database copy template tenant', 'drop database tenant', 'drop database copy'])
      expect(await after(statement, shop)).toEqual([GAP])
    expect(await after('delete from log', shop)).toEqual(['log [1] n=3 id=1 -> none'])
  })
})

it('follows a server that the description starts, unless its data is outside the lab', TIME, async (context) => {
  needs(context, 'postgresql')
  if (AS_USER.length > 0 && spawnSync(AS_USER[0]!, [...AS_USER.slice(1), 'true']).status !== 0)
    context.skip('root can’t act as another user here')
  const script = `#!/bin/sh
    export PATH="$PATH:${postgresqlFolders().join(':')}"
    as="${AS_USER.join(' ')}"
    [ -z "$ELSEWHERE" ] || { mkdir "$ELSEWHERE" && ln -s "$ELSEWHERE" "$2"; }
    $as initdb -N -A trust -U app "$2" && exec $as postgres "$@"`
  chmodSync(sandbox.file('postgres', script), 0o755)
  const serverIn = (folder: string, options = '', env = {}): string =>
    JSON.stringify({
      run: `./postgres -D ${folder} -F -p \${port} -c unix_socket_directories= ${options}`,
      speaks: 'postgresql',
      env: { POSTGRES_USER: 'app', POSTGRES_DB: 'postgres', ...env },
    })
  const users = serverIn(`"${join(sandbox.dir, 'users')}"`, '-c wal_level=logical')
  const linked = serverIn('${dir}/data', '', { ELSEWHERE: join(sandbox.dir, 'linked') })
  const text = describing(`own: ${serverIn('${dir}/data')}`, `users: ${users}`, `linked: ${linked}`)
  await withStores(sandbox.dir, text, async ({ cluster, data }) => {
    const clients: pg.Client[] = []
    for (const node of ['own', 'users', 'linked'])
      await until('it takes logins', () =>
        connect(cluster, { node, database: 'postgres' }).then(
          (one) => clients.push(one) > 0,
          () => false,
        ),
      )
    const each = (sql: string) => Promise.all(clients.map((client) => client.query(sql)))
    await each('create table log (n int)')
    await data.committed()
    await each('insert into log values (1)')
    expect(await data.committed()).toEqual({
      writes: { own: [expect.objectContaining({ table: 'log', after: { n: '1' } })] },
      tables: ['linked', 'users'].map((store) => ({ store, table: 'log', gained: 1, lost: 0, changed: 0 })),
      unseen: [],
      stores: ['own', 'users', 'linked'],
    })
    const identities = await each(`select relreplident from pg_class where relname = 'log'`)
    expect(identities.map(({ rows }) => rows[0].relreplident)).toEqual(['f', 'd', 'd'])
    await Promise.all(clients.map((client) => client.end()))
  })
})
