// A time limit is the time limit, whichever way a request takes. The servers are real, and don't answer.
import { afterEach, expect, it } from 'vitest'
import type { ClientPolicies } from '@shared/plan/load/client'
import { createClient, type Client } from '../../../src-main/load/client'
import type { ClientRequest, Settled } from '../../../src-main/load/outcome'
import { reply, serve, type TestServer } from '../../integration/workload/servers'

const READ_MS = 300
const get: ClientRequest = { op: 'get', key: 'k1', value: null, expect: null, client: 'c1', seq: 1 }
const now = () => Number(process.hrtime.bigint() % 10n ** 15n)
type Answer = Parameters<typeof serve>[0]
const silence: Answer = () => undefined

const servers: TestServer[] = []
const clients: Client[] = []
afterEach(async () => {
  for (const client of clients.splice(0)) client.close()
  await Promise.all(servers.splice(0).map((server) => server.close()))
})

async function clientOf(policies: ClientPolicies, ...answers: Answer[]): Promise<Client> {
  for (const answer of answers) servers.push(await serve(answer))
  const nodes = servers.map(({ port }, i) => ({ id: `n${i + 1}`, port }))
  const client = createClient(
    nodes,
    { connectTimeoutMs: 5_000, readTimeoutMs: READ_MS, pool: null, ...policies },
    now,
    () => 0,
  )
  clients.push(client)
  return client
}

const tookMs = ({ startNs, settledNs }: Settled): number => (settledNs - startNs) / 1e6

it('for a request on a new connection, and on one that is open already', async () => {
  let isFrozen = false
  const client = await clientOf({}, (_, response) => isFrozen || reply(response, 200, { value: 'x', index: 1 }))
  expect(await client.execute(get)).toMatchObject({ outcome: 'ok' })
  isFrozen = true
  for (const connection of ['open', 'new']) {
    const settled = await client.execute(get)
    expect([connection, settled.isTimedOut, tookMs(settled)]).toEqual([connection, true, READ_MS])
  }
})

it('for a request that is redirected: the time before the redirect counts', async () => {
  const client = await clientOf(
    {},
    (_, response) => void setTimeout(() => reply(response, 421, { leader: 'n2', term: 1 }), 100),
    silence,
  )
  const settled = await client.execute(get)
  expect([settled.attempts, settled.isTimedOut, tookMs(settled)]).toEqual([2, true, READ_MS])
})

it('for each attempt of a request that is retried', async () => {
  const client = await clientOf(
    { retry: { times: 1, backoff: 'fixed', waitMs: 0, maxWaitMs: 0, jitter: 'none', budget: null } },
    silence,
  )
  const settled = await client.execute(get)
  expect(settled.attempts).toBe(2)
  expect(tookMs(settled)).toBeGreaterThanOrEqual(2 * READ_MS)
  expect(tookMs(settled)).toBeLessThan(3 * READ_MS)
})

it('for a hedged read: the second request adds no time', async () => {
  const client = await clientOf({ hedge: { afterMs: 150 } }, silence, silence)
  const settled = await client.execute(get)
  expect([settled.attempts, settled.isTimedOut]).toEqual([2, true])
  expect(tookMs(settled)).toBeLessThanOrEqual(READ_MS)
})
