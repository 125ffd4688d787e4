/** What a real Redis has committed: old and new values, what is no write, and the bounds. */
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { expect, it, type TestContext, vi } from 'vitest'
import type { Cluster } from '../../../src-main/cluster/cluster'
import type { Data } from '../../../src-main/cluster/data'
import { until } from '../../until'
import { emptySandbox } from './command-line'
import { committedBy, describing, needs, withStores } from './stores'

vi.mock('../../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../../out/main', `${entry}.js`),
}))

const sandbox = emptySandbox()
const TIME = { timeout: 120_000 }

interface Followed {
  cluster: Cluster
  data: Data
  app: Redis
  /** Sends the commands as one transaction, and returns what was committed. */
  after(...commands: string[]): Promise<string[]>
}

async function withRedis(context: TestContext, use: (followed: Followed) => Promise<void>): Promise<void> {
  needs(context, 'valkey')
  await withStores(sandbox.dir, describing('db: { use: valkey }'), async ({ cluster, data }) => {
    const app = new Redis(cluster.node('db').http, '127.0.0.1').on('error', () => undefined)
    const after = async (...commands: string[]): Promise<string[]> => {
      await app.multi(commands.map((command) => command.split(' '))).exec()
      return (await committedBy(data)).sort()
    }
    await use({ cluster, data, app, after }).finally(() => app.disconnect())
  })
}

it('reports the old and the new value of each entry, in each type and database', TIME, (context) =>
  withRedis(context, async ({ data, app, after }) => {
    await app.set('balance:7', 100)
    expect(await data.committed()).toEqual({ writes: { db: [] }, tables: [], unseen: [], stores: ['db'] })
    expect(await after('decrby balance:7 30')).toEqual(['balance:* [balance:7] value=100 -> value=70'])
    expect(await after('set balance:7 70', 'set balance:7 1 nx', 'lpush balance:7 a')).toEqual([])
    expect(await after('hset user:7 credit 5 item:9 a', 'sadd seen a', 'zadd due 1 a', 'xadd events 1-1 k v')).toEqual([
      'due [due a] none -> score=1',
      'events [events 1-1] none -> value={"k":"v"}',
      'seen [seen a] none -> value=a',
      'user:* [user:7 credit] none -> credit=5',
      'user:* [user:7 item:9] none -> item:*=a',
    ])
    await app.eval(`redis.call('hincrby', 'user:7', 'credit', -2) redis.call('zincrby', 'due', 0.5, 'a')`, 0)
    expect(await after()).toEqual(['due [due a] score=1 -> score=1.5', 'user:* [user:7 credit] credit=5 -> credit=3'])
    expect(await after('rpush jobs a b')).toHaveLength(2)
    expect(await after('rpush jobs b', 'lpop jobs')).toEqual([
      'jobs [jobs a 1] value=a -> none',
      'jobs [jobs b 2] none -> value=b',
    ])
    expect(await after('set seen a')).toEqual(['seen [seen a] value=a -> none', 'seen [seen] none -> value=a'])

    for (const byte of [0xfe, 0xff]) {
      await app.set(Buffer.from([0x62, 0x3a, 0xff]), Buffer.from([0x61, byte]))
      expect(await after()).toEqual([expect.stringMatching(`^b:.* -> value=a\\\\x${byte.toString(16)}$`)])
    }

    expect(await after('select 3', 'set balance:7 1', 'select 0')).toEqual([
      'balance:* (db 3) [balance:7] none -> value=1',
    ])
    expect(await after('swapdb 3 4')).toEqual([
      'balance:* (db 3) [balance:7] value=1 -> none',
      'balance:* (db 4) [balance:7] none -> value=1',
    ])
    expect(await after('select 4', 'flushdb', 'select 0')).toEqual(['balance:* (db 4) [balance:7] value=1 -> none'])
    expect(await after('flushall')).toContain('balance:* [balance:7] value=70 -> none')

    expect(await app.info('replication')).toContain('connected_slaves:0')
    expect(await app.config('GET', 'notify-keyspace-events')).toContain('')
  }),
)

it('marks the writes to a key with a time to live, and takes its expiry for no write', TIME, (context) =>
  withRedis(context, async ({ data, app, after }) => {
    await data.committed()
    await app.incr('rate:7')
    await until('the key was read without a time to live', async () => /cmdstat_get:/.test(await app.info('all')))
    expect(await after('expire rate:7 600')).toEqual(['rate:* [rate:7] none -> value=1 expires'])
    expect(await after('del rate:7')).toEqual(['rate:* [rate:7] value=1 -> none expires'])

    await after('set session:7 a ex 600')
    expect(await after('set lock:7 a nx', 'del lock:7', 'rpush jobs a', 'lpop jobs')).toEqual([])
    // Faultline has to read the key once with its last time to live.
    await after('pexpire session:7 1500')
    await until('the key has expired', async () => (await app.exists('session:7')) === 0)
    expect(await after()).toEqual([])
  }),
)

it('counts the entries of a large key, and names what a crash or too many keys have hidden', TIME, (context) =>
  withRedis(context, async ({ cluster, data, app, after }) => {
    await app.rpush('jobs', ...Array.from({ length: 10_001 }, String))
    expect(await after()).toEqual([])
    expect(await after('rpush jobs a b', 'set order:1 a')).toEqual([
      'jobs +2 -0 ~0',
      'jobs updates: it is large, so its rows are only counted',
      'order:* [order:1] none -> value=a',
    ])

    cluster.signal('db', 'SIGKILL')
    await until('it is down', () => cluster.node('db').state === 'down')
    expect(await committedBy(data)).toEqual(['null all: db is not running'])
    cluster.startNode('db')
    await until('it is back', () => cluster.node('db').state === 'running', 60_000)
    expect(await after()).toEqual([expect.stringMatching(/^null all: Faultline had no connection/)])
    expect(await after('set order:1 b')).toEqual(['order:* [order:1] none -> value=b'])

    await app.eval(`for n = 1, 100001 do redis.call('set', 'key:' .. n, '') end`, 0)
    for (let times = 0; times < 2; times++) expect(await after()).toEqual([expect.stringMatching(/^null all: /)])
    expect(await after()).toEqual(['null all: it has more than 20,000 keys'])
  }),
)
