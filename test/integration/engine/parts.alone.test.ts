/** MySQL, MariaDB, MongoDB and RabbitMQ with their real client libraries, and the seed data of all parts. */
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, it, type TestContext } from 'vitest'
import type { Report } from '@shared/run/report'
import type { UpLine } from '../../../src-main/run/up'
import { platform } from '../../../src-main/lab/platform'
import { isLoopback } from '../../../src-main/lab/platform/addresses'
import { condaFolderOf } from '../../runner/conda.mjs'
import { postgresqlFolders } from '../../../src-main/setup/environment.mjs'
import { cacheFolder, inRoot } from '../../../src-main/setup/places.mjs'
import { findOnPath } from '../../../src-main/setup/run.mjs'
import { until } from '../../until'
import { emptySandbox, kill } from './command-line'

const sandbox = emptySandbox()
const NOTHING = { processes: [], labs: [] }
/** longer than `readyWithin` of RabbitMQ, so that the part's own message is seen */
const START_MS = 190_000
const PATH = process.env['PATH']!.split(delimiter)

const caller = (url: string): string =>
  JSON.stringify({ run: `node "${inRoot('test', 'services', 'stored.mjs')}"`, env: { URL: url } })

const describing = (services: string[], requests = '{ list: { to: web, http: GET / } }'): string =>
  sandbox.file('ours.yaml', `system: 1\nname: Ours\nrequests: ${requests}\nservices:\n  ${services.join('\n  ')}\n`)

const has = (program: string, folders = [...PATH, '/usr/sbin']): boolean =>
  findOnPath(program, folders.join(delimiter)) !== null

function needs({ skip }: TestContext, programs: readonly string[], folders?: string[]): void {
  for (const program of programs) if (!has(program, folders)) skip(`${program} is not installed`)
}

/** As people write them for the image, and as mysqldump writes a trigger. */
const MYSQL_SEED = {
  '1-schema.sql': `CREATE DATABASE orders;
CREATE USER
  'shop'@'%' IDENTIFIED BY 'unused';
FLUSH PRIVILEGES;
USE orders;
CREATE TABLE items (id INT PRIMARY KEY AUTO_INCREMENT, name TEXT);
DELIMITER ;;
/*!50003 CREATE*/ /*!50017 DEFINER=\`dba\`@\`10.%\`*/ /*!50003 TRIGGER small BEFORE INSERT ON items FOR EACH ROW BEGIN
  SET NEW.name = LOWER(NEW.name);
END */;;
DELIMITER ;
`,
  '2-rows.sql.gz': gzipSync(
    "INSERT INTO items (name) VALUES ('TEA'), ('\ncreate user x'), ('\ncreate database orders;');",
  ),
  '3-more.sh': `mysql -uroot -p"$MYSQL_ROOT_PASSWORD" "$MYSQL_DATABASE" <<< "INSERT INTO items (name) VALUES ('茶')"`,
}

function writeSeed(folder: string, files: Record<string, string | Buffer>): void {
  mkdirSync(join(sandbox.dir, folder))
  for (const [name, content] of Object.entries(files)) writeFileSync(join(sandbox.dir, folder, name), content)
}

const mysql = {
  use: 'mysql',
  url: "mysql://shop:%20p%40ss'%5Cw%0Ax%20@${db}/orders",
  seed: MYSQL_SEED,
  seeded: ['tea', '\ncreate user x', '\ncreate database orders;', '茶'],
}
const SERVERS = [
  { ...mysql, name: 'MariaDB', programs: ['mariadbd', 'mariadb'], folders: ['/usr/sbin', '/usr/bin'] },
  { ...mysql, name: 'MySQL', programs: ['mysqld', 'mysql'], folders: [condaFolderOf('mysqld')] },
  {
    name: 'MongoDB',
    use: 'mongodb, settings: { replicaSet: true }',
    programs: ['mongod', 'mongoimport'],
    folders: PATH,
    url: 'mongodb://root:ex%22am%5Cple@${db}/orders?authSource=admin&directConnection=true',
    seed: { 'items.json': '[{ "_id": 1, "name": "tea" }, { "_id": 2, "name": "茶" }]' },
    seeded: ['tea', '茶'],
  },
  {
    name: 'RabbitMQ',
    use: 'rabbitmq',
    programs: ['rabbitmq-server'],
    folders: PATH,
    url: 'amqp://shop:se%22c%5Cr%0Aet%20@${db}/orders',
    seed: null,
    seeded: [],
  },
]

it.for(SERVERS)(
  '$name serves a caller with an account of its own, keeps its data through a crash, and leaves nothing',
  { timeout: 2 * START_MS + 60_000 },
  async ({ use, programs, folders, url, seed, seeded }, context) => {
    needs(context, programs, folders)
    if (seed) writeSeed('init', seed)
    const file = describing([`web: ${caller(url)}`, `db: { use: ${use}${seed ? ', seed: init' : ''} }`])
    const home = join(sandbox.dir, 'home')
    mkdirSync(home)
    sandbox.file('home/.my.cnf', '[client]\nport=1\nno-such-option\n[mysqld]\nno-such-option\n')
    const going = sandbox.start(['up', '--system', file, '--trust'], {
      HOME: home,
      XDG_CACHE_HOME: dirname(cacheFolder()),
      PATH: [...folders, ...PATH].join(delimiter),
    })
    await until('it is up', () => going.stdout().includes('\n') || going.child.exitCode !== null, START_MS)
    expect(going.child.exitCode, going.stderr()).toBe(null)
    const { nodes, admin, token } = JSON.parse(going.stdout()) as UpLine
    const web = nodes[0]!.client
    const call = (path: string) =>
      fetch(admin + path, { method: 'POST', headers: { authorization: `Bearer ${token}` } })
    const list = async (): Promise<unknown> => (await fetch(web)).json()

    expect(await (await fetch(`${web}/milk`, { method: 'POST' })).json()).toEqual([])
    expect(await list()).toEqual([...seeded, 'milk'])
    const listening = (await platform.socketsOf(sandbox.processes(), 'tcp')).filter(
      ({ remotePort }) => remotePort === 0,
    )
    expect(listening.filter(({ address }) => !isLoopback(address))).toEqual([])

    await call('/nodes/db/calls/SIGKILL')
    await until('the caller notices the crash', async () => !(await fetch(web)).ok)
    await call('/nodes/db/start')
    await until('it is back', async () => (await fetch(web)).ok, START_MS)
    expect(await list()).toEqual([...seeded, 'milk'])

    kill(going.pid, 'SIGTERM')
    await going.ended
    expect(sandbox.leftovers()).toEqual(NOTHING)
    expect(readdirSync(home)).toEqual(['.my.cnf'])
  },
)

/** Each part, with its keys and the sets of programs with which it can run. */
const LINKED = {
  mysql: ['seed: items.sql', ['mysqld', 'mysql'], ['mariadbd', 'mariadb']],
  mongodb: ['settings: { replicaSet: true }', ['mongod']],
  rabbitmq: ['', ['rabbitmq-server']],
} as const

it('a fault on the link reaches the client of each server', { timeout: START_MS + 60_000 }, async (context) => {
  const installed = Object.entries(LINKED).filter(([, [, ...sets]]) => sets.some((set) => set.every((one) => has(one))))
  const parts = installed.map(([part]) => part)
  if (parts.length === 0) context.skip('none of the servers is installed')
  for (const part of Object.keys(LINKED)) if (!parts.includes(part)) await context.annotate(`${part} is not installed`)
  sandbox.file('items.sql', 'CREATE TABLE items (id INT, name TEXT);')
  describing(
    [
      ...parts.map((part) => `${part}_web: ${caller(`\${${part}.url}`)}`),
      ...installed.map(([part, [keys]]) => `${part}: { use: ${part}, ${keys} }`),
    ],
    JSON.stringify(Object.fromEntries(parts.map((part) => [part, { to: `${part}_web`, http: 'GET /' }]))),
  )
  const plan = {
    faultline: 1,
    title: 't',
    cluster: { system: './ours.yaml' },
    load: { rate: '15/s' },
    phases: { warmup: '1s', baseline: '2s', faults: '3s', recovery: '1s' },
    timeline: parts.map((id) => ({ id, at: '0s', for: '3s', fault: 'partition', mode: 'refuse', target: `*->${id}` })),
    expect: parts.flatMap((op) => [
      { metric: 'availability', op, phase: 'baseline', is: '> 50%' },
      { metric: 'availability', op, phase: 'faults', is: '< 50%' },
    ]),
  }
  const { stdout, stderr } = await sandbox.run(
    'run',
    sandbox.file('plan.yaml', JSON.stringify(plan)),
    '--trust',
    '--json',
  )
  expect(stdout, stderr).not.toBe('')
  const report = JSON.parse(stdout) as Report
  expect(
    report.expectations.map(({ held }) => held),
    stdout,
  ).toEqual(plan.expect.map(() => true))
})

/** Returns the output of a start that fails. */
async function failureOf(db: string, ...callers: string[]): Promise<string> {
  const file = describing([`web: ${caller('postgres://shop@${db}/orders')}`, ...callers, `db: { ${db} }`])
  const { code, stdout } = await sandbox.run('system', 'try', file, '--trust')
  expect([code, stdout.includes('start  web'), sandbox.leftovers()], stdout).toEqual([99, false, NOTHING])
  return stdout
}

it('loads dumps and scripts into PostgreSQL as they are, and fails the start at the first error', async (context) => {
  needs(context, ['postgres', 'initdb', 'psql'], [...PATH, ...postgresqlFolders()])
  writeSeed('init', {
    '1.sql': `CREATE ROLE staff;
CREATE USER shop
  WITH PASSWORD 'a' IN ROLE staff;
CREATE DATABASE orders OWNER shop;
\\connect orders
CREATE TABLE items (name text);
grant select on items to bob;
GRANT SELECT ON items TO a, B;`,
    '2.sql': `ALTER TABLE public.items OWNER TO "Old Owner";
COPY public.items (name) FROM stdin;
create user shop ;
\\.
`,
    '3.sh': `psql --username clerk --dbname books -c 'SELECT 1'
psql --username "$POSTGRES_USER" --dbname "$POSTGRES_DB" -c "INSERT INTO items VALUES ('milk')"`,
    '4.sql': "SELECT string_agg(name, ' and ')::int FROM items;",
  })
  const other = 'other: { run: node a, env: { DB_HOST: "${db.host}", DB_USER: clerk, DB_NAME: books } }'
  expect(await failureOf('use: postgresql, seed: init', other)).toMatch(
    /db could not load the seed init\/4\.sql: .*"create user shop ; and milk"/,
  )
})

it('loads commands into Valkey, and fails the start at the first error', async (context) => {
  needs(context, has('valkey-server') ? ['valkey-cli'] : ['redis-server', 'redis-cli'])
  sandbox.file('keys.redis', '# a comment\nSET drink "green tea"\r\nINCR drink')
  expect(await failureOf('use: valkey, seed: keys.redis')).toMatch(/the seed keys\.redis: .*value is not an integer/)
})
