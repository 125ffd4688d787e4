/** What real MySQL and MariaDB servers have committed: rows with their values, and what the binlog lacks. */
import { delimiter, join } from 'node:path'
import mysql from 'mysql2/promise'
import { afterEach, expect, it, vi } from 'vitest'
import { MysqlReader } from '../../../src-main/applications/data/mysql'
import { findOnPath } from '../../../src-main/setup/run.mjs'
import { condaFolderOf } from '../../runner/conda.mjs'
import { until } from '../../until'
import { emptySandbox } from './command-line'
import { committedBy, describing, withStores } from './stores'

vi.mock('../../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../../out/main', `${entry}.js`),
}))

const sandbox = emptySandbox()
const TIME = { timeout: 180_000 }

afterEach(() => void vi.unstubAllEnvs())

const SERVERS = [
  { name: 'MariaDB', program: 'mariadbd', folder: '/usr/sbin' },
  { name: 'MySQL', program: 'mysqld', folder: condaFolderOf('mysqld') },
]

/** A type, a value, and the text of that value. */
const VALUES = [
  ['decimal(30, 2)', '-1234567890123456789012.50', '-1234567890123456789012.50'],
  ['bigint unsigned', '18446744073709551615', '18446744073709551615'],
  ['bigint', '-9007199254740993', '-9007199254740993'],
  ['float', '0.1', '0.1'],
  ['double', '-2.5', '-2.5'],
  ['bit(10)', '513', '513'],
  ['json', `'{"a": [1, "茶"], "n": 9007199254740993}'`, '{"a": [1, "茶"], "n": 9007199254740993}'],
  ['datetime(6)', `'2020-01-02 03:04:05.123456'`, '2020-01-02 03:04:05.123456'],
  ['timestamp null', `'2020-01-02 03:04:05'`, '2020-01-02 03:04:05'],
  ['date', `'2020-01-02'`, '2020-01-02'],
  ['time', `'03:04:05'`, '03:04:05'],
  ['binary(3)', '0xff01', '0xff0100'],
  ['blob', '0xfe', '0xfe'],
  ['text', `'茶🍵'`, '茶🍵'],
  ['varchar(9) character set latin1', `'é'`, 'é'],
  [`enum('new', 'paid')`, `'paid'`, 'paid'],
  ['int', 'null', null],
]

const connect = async (port: number, user = 'app') => {
  const options = { host: '127.0.0.1', port, user, password: 'faultline', database: 'app', multipleStatements: true }
  return (await mysql.createConnection({ ...options, allowPublicKeyRetrieval: true })).on('error', () => undefined)
}

it.for(SERVERS)('$name reports each committed row, and names what its binlog lacks', TIME, async (server, context) => {
  if (!findOnPath(server.program, server.folder)) context.skip(`${server.program} is not installed`)
  vi.stubEnv('PATH', [server.folder, '/usr/bin', '/bin'].join(delimiter))
  await withStores(sandbox.dir, describing('db: { use: mysql }'), async ({ cluster, data }) => {
    const port = cluster.node('db').http
    let app = await connect(port)
    const after = (sql: string) => app.query(sql).then(() => committedBy(data))
    const debit = 'update accounts set n = coalesce(n, 0) - 30 where id = 7'

    await app.query('create table accounts (id int primary key, n int); insert into accounts values (7, 100)')
    expect(await data.committed()).toEqual({ writes: { db: [] }, tables: [], unseen: [], stores: ['db'] })
    expect(await after(`${debit}; insert into accounts values (7, 0) on duplicate key update n = n - 30`)).toEqual([
      'accounts [7] id=7 n=100 -> id=7 n=70',
      'accounts [7] id=7 n=70 -> id=7 n=40',
    ])
    expect(await after(`update accounts set n = n; begin; ${debit}; rollback; begin; ${debit}`)).toEqual([])
    await app.query(`savepoint s; ${debit}; rollback to s; insert into accounts values (8, 1); commit; ${debit}`)
    const [first, ...later] = (await data.committed()).writes['db']!.map(({ transaction }) => transaction)
    expect(later.map((transaction) => transaction === first)).toEqual([true, false])
    expect(await after('update accounts set id = 9 where id = 8')).toEqual([
      'accounts [8] id=8 n=1 -> none',
      'accounts [9] none -> id=9 n=1',
    ])
    for (const [end, writes] of [
      ['rollback', 0],
      ['commit', 1],
    ] as const) {
      expect(await after(`xa start 'x'; ${debit}; xa end 'x'; xa prepare 'x'`)).toEqual([])
      expect(await after(`xa ${end} 'x'`)).toHaveLength(writes)
    }
    expect(await after(`xa start 'y'; ${debit}; xa end 'y'; xa commit 'y' one phase`)).toHaveLength(1)

    // tables that are made or altered later
    expect(await after('create table log (line text) engine = MyISAM; insert into log values (1)')).toEqual([
      'log [null] none -> line=1',
    ])
    expect(await after('flush logs; create database b; create table b.copy as select * from log')).toEqual([
      'b.copy [null] none -> line=1',
    ])
    await after('alter table log add at int first')
    expect(await after('update log set at = 2')).toEqual(['log [null] at=null line=1 -> at=2 line=1'])
    expect(await after('/* reset */ truncate table `b`.copy')).toEqual([expect.stringMatching(/^b.copy all: /)])
    expect(await after(`set binlog_format = statement; ${debit}; set binlog_format = row`)).toEqual([
      expect.stringMatching(/^null all: the binlog has a statement/),
    ])

    await app.query(`set time_zone = '+00:00'; create table kinds (${VALUES.map(([type], at) => `c${at} ${type}`)});
      insert into kinds values (${VALUES.map(([, value]) => value)})`)
    const [kinds] = (await data.committed()).writes['db']!
    expect(Object.values(kinds!.after!)).toEqual(VALUES.map(([, , text]) => text))

    await after(`create table cards (id int primary key, owner int, foreign key (owner) references accounts (id) on delete cascade);
      create table uses (card int, foreign key (card) references cards (id) on delete set null);
      insert into cards values (1, 9); insert into uses values (1)`)
    expect(await after(debit)).toHaveLength(1)
    // MySQL 9.6 has the rows of a cascade, and other servers don't.
    expect((await after('delete from accounts where id = 9')).sort()).toEqual([
      'accounts [9] id=9 n=1 -> none',
      expect.stringMatching(/^cards (\[1\] id=1 owner=9 -> none|updates: a foreign key)/),
      expect.stringMatching(/^uses (\[null\] card=1 -> card=null|updates: a foreign key)/),
    ])

    // An ordinary account can do what it does without a binlog, but can't be used to follow it.
    await app.query(
      `create user shop identified by 'faultline'; grant all on app.* to shop; grant select on *.* to shop`,
    )
    const shop = await connect(port, 'shop')
    await shop.query(`create function note() returns int begin insert into log values (3, 'f'); return 1; end;
      create trigger noted after insert on uses for each row do note(); insert into uses values (null)`)
    await shop.end()
    expect((await committedBy(data)).sort()).toEqual([
      'log [null] none -> at=3 line=f',
      'uses [null] none -> card=null',
    ])
    for (const right of ['usage', 'replication client']) {
      await app.query(`grant ${right} on *.* to shop; flush privileges`)
      const end = new AbortController()
      const login = { user: 'shop', password: 'faultline', database: 'app' }
      expect(await new MysqlReader().follow(port, login, end.signal).finally(() => end.abort())).toBeNull()
    }

    cluster.signal('db', 'SIGKILL')
    await until('it is down', () => cluster.node('db').state === 'down')
    expect(await committedBy(data)).toEqual(['null all: db is not running'])
    cluster.startNode('db')
    await until('it is back', () => cluster.node('db').state === 'running', 60_000)
    expect(await committedBy(data)).toEqual([expect.stringMatching(/^null all: Faultline had no connection/)])
    app = await connect(port)
    expect(await after('update accounts set n = 0')).toEqual([expect.stringMatching(/^accounts \[7\] .* -> id=7 n=0$/)])
    await app.end()
  })
})
