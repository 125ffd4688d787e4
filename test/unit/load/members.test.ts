// Which member a client asks: all in turn if all serve, otherwise the one that leads, as far as the client knows.
import { afterEach, expect, it } from 'vitest'
import { createClient, type Client } from '../../../src-main/load/client'
import { describedApi } from '../../../src-main/load/described-api'
import { etcdApi } from '../../../src-main/load/etcd-api'
import type { ClientRequest } from '../../../src-main/load/outcome'
import { reply, serve, type TestServer } from '../../integration/workload/servers'

const get: ClientRequest = { op: 'get', key: 'k1', value: null, expect: null, client: 'c1', seq: 1 }
const now = () => Number(process.hrtime.bigint() % 10n ** 15n)

let servers: TestServer[] = []
let client: Client
afterEach(async () => {
  client.close()
  await Promise.all(servers.map((server) => server.close()))
})

/** @param failing members that answer with an error */
async function startMembers(
  count: number,
  failing: ReadonlyMap<number, { status: number; message: string }>,
): Promise<void> {
  servers = await Promise.all(
    Array.from({ length: count }, (_, i) =>
      serve((_call, response) => {
        const failure = failing.get(i)
        if (failure) reply(response, failure.status, { message: failure.message })
        else reply(response, 200, { header: { revision: '7' } })
      }),
    ),
  )
}

/** @returns the number of requests that each member received */
async function execute(operations: number): Promise<number[]> {
  const before = servers.map(({ calls }) => calls.length)
  for (let i = 0; i < operations; i++) await client.execute(get)
  return servers.map(({ calls }, i) => calls.length - before[i]!)
}

const settings = { connectTimeoutMs: 5_000, readTimeoutMs: 5_000, pool: null }
const nodesOf = () => servers.map(({ port }, i) => ({ id: `n${i + 1}`, port }))

it('each member serves the same share, and both neighbours take over from one that is stopping', async () => {
  const failing = new Map<number, { status: number; message: string }>()
  await startMembers(3, failing)
  client = createClient(nodesOf(), settings, now, () => 0, etcdApi('linearizable'))
  expect(await execute(30)).toEqual([10, 10, 10])
  failing.set(1, { status: 408, message: 'grpc: the client connection is closing' })
  expect(await execute(6)).toEqual([2, 2, 2]) // each client finds out by itself
  expect(await execute(30)).toEqual([15, 0, 15])
})

it('no client starts at a member that has no vote yet', async () => {
  await startMembers(3, new Map())
  client = createClient(
    nodesOf().map((node, i) => ({ ...node, hasVote: i < 2 })),
    settings,
    now,
    () => 0,
    etcdApi('linearizable'),
  )
  expect(await execute(20)).toEqual([10, 10, 0])
})

it('a client of a described system leaves a node that refuses, and one that follows the leader does not', async () => {
  const failing = new Map([[0, { status: 421, message: 'ask another one' }]])
  await startMembers(2, failing)
  const http = { kind: 'http', port: 'http', method: 'PUT', path: '/${key}', headers: {}, body: '' } as const
  const api = describedApi({
    write: { ask: http, ok: '^200' },
    read: { ask: { ...http, method: 'GET' }, ok: '^200 (.*)$', absent: null },
    elsewhere: '^421',
  })
  client = createClient(nodesOf(), settings, now, () => 0, api)
  expect(await execute(3)).toEqual([1, 2])
  failing.clear()
  client.follow('n1') // has no meaning for it
  expect(await execute(3)).toEqual([0, 3])
  client.close()

  failing.set(0, { status: 421, message: 'ask another one' })
  client = createClient(nodesOf(), { ...settings, followLeader: true }, now, () => 0, api)
  expect(await execute(3)).toEqual([3, 0])
  client.follow('n2')
  expect(await execute(3)).toEqual([0, 3])
  client.close()

  failing.clear()
  client = createClient(nodesOf(), { ...settings, followLeader: true, sticky: true }, now, () => 0, api)
  client.follow('n2')
  expect(await execute(3), 'a sticky client begins with the leader').toEqual([0, 3])
  client.follow('n1')
  expect(await execute(3), 'and stays when it is deposed').toEqual([0, 3])
  failing.set(1, { status: 421, message: 'ask another one' })
  expect(await execute(3)).toEqual([2, 1])
  failing.set(0, { status: 421, message: 'ask another one' })
  expect(await execute(3), 'it never asks a follower').toEqual([3, 0])
})

it.each([
  ['a newer write', 'put', [1, 0]],
  ['only a newer read', 'get', [0, 1]],
] as const)(
  'after an old write has failed, a client stays only if the node has served a newer write: %s',
  async (_, op, calls) => {
    const old = Promise.withResolvers<() => void>()
    servers = await Promise.all(
      [0, 1].map(() =>
        serve(({ key }, response) => (key === 'old' ? old.resolve(() => response.destroy()) : reply(response, 200))),
      ),
    )
    const ask = { kind: 'http', port: 'http', method: 'PUT', path: '/kv/${key}', headers: {}, body: '' } as const
    const requests = { write: { ask, ok: '^200' }, read: { ask, ok: '^200 (.*)$', absent: null }, elsewhere: null }
    client = createClient(nodesOf(), settings, now, () => 0, describedApi(requests))
    const oldWrite = client.execute({ ...get, op: 'put', key: 'old', value: 'v' })
    const fail = await old.promise
    expect(await client.execute({ ...get, op, value: 'v' })).toMatchObject({ outcome: 'ok', node: 'n1' })
    fail()
    expect(await oldWrite).toMatchObject({ outcome: 'unknown' })
    expect(await execute(1)).toEqual(calls)
  },
)
