/** Client policies against small real servers: the requests that they send, and the outcomes of operations. */
import { setTimeout as after } from 'node:timers/promises'
import { afterEach, describe, expect, it } from 'vitest'
import { backoffMs, type ClientPolicies, longestOperationMs } from '@shared/plan/load/client'
import { encodeCommand } from '../../../src-main/raft/node/state/command'
import { StateMachine } from '../../../src-main/raft/node/state/machine'
import { createClient, type Client } from '../../../src-main/load/client'
import type { ClientRequest } from '../../../src-main/load/outcome'
import { RateLimiter } from '../../../src-main/load/policies/limits'
import { keyValueServer, reply, serve, type Call, type TestServer } from '../../integration/workload/servers'

const servers: TestServer[] = []
const clients: Client[] = []
afterEach(async () => {
  for (const client of clients.splice(0)) client.close()
  await Promise.all(servers.splice(0).map((server) => server.close()))
})

type Answer = Parameters<typeof serve>[0]
const now = () => Number(process.hrtime.bigint() % 10n ** 15n)

async function clientOf(policies: ClientPolicies, ...answers: (Answer | Promise<TestServer>)[]): Promise<Client> {
  for (const answer of answers) servers.push(await (typeof answer === 'function' ? serve(answer) : answer))
  const nodes = servers.map(({ port }, i) => ({ id: `n${i + 1}`, port }))
  const client = createClient(
    nodes,
    { connectTimeoutMs: 5000, readTimeoutMs: 5000, pool: null, ...policies },
    now,
    () => 0.5,
  )
  clients.push(client)
  return client
}

const get: ClientRequest = { op: 'get', key: 'k1', value: null, expect: null, client: 'c1', seq: 1 }
const append: ClientRequest = { ...get, op: 'append', value: 'x' }
const retry = { times: 2, backoff: 'fixed', waitMs: 5, maxWaitMs: 5, jitter: 'none', budget: null } as const
const callsOf = (server = servers[0]!): Call[] => server.calls
const refuse: Answer = (_, response) => reply(response, 503, { error: 'no quorum' })

describe('a retry', () => {
  it('of a write that was executed but not answered gets the stored answer, and the write has one effect', async () => {
    const machine = new StateMachine()
    let index = 0
    const client = await clientOf(
      { retry: { ...retry, waitMs: 100, maxWaitMs: 100 } },
      ({ key, body, client: id, seq }, response, socket) => {
        const session = { client: id!, seq: seq! }
        const data = encodeCommand({ op: 'append', key, value: Buffer.from(body), expect: null, session })
        const applied = machine.apply({ index: ++index, term: 1, type: 'command', data })
        if (index === 1) return void socket.destroy()
        if (applied.kind !== 'done') return reply(response, 409, { error: applied.kind })
        reply(response, 200, {
          index: applied.index,
          term: 1,
          prior: applied.prior && Buffer.from(applied.prior).toString(),
        })
      },
    )
    const sentNs = now()
    const settled = await client.execute(append)
    expect(settled).toMatchObject({ outcome: 'ok', index: 1, prior: null, attempts: 2, node: 'n1' })
    expect(settled.settledNs - settled.startNs).toBeGreaterThan(99e6) // since the first attempt
    expect(settled.startNs).toBeGreaterThanOrEqual(sentNs)
    expect(Buffer.from(machine.get('k1')!).toString()).toBe('x')
    expect(callsOf().map(({ client: id, seq }) => [id, seq])).toEqual([
      ['c1', 1],
      ['c1', 1],
    ])
  })

  it('that is rejected does not change the unknown outcome of an earlier attempt', async () => {
    const client = await clientOf({ retry }, (call, response, socket) =>
      callsOf().length === 1 ? void socket.destroy() : refuse(call, response, socket),
    )
    expect(await client.execute(append)).toMatchObject({ outcome: 'unknown', error: '503', attempts: 3 })
    expect(await client.execute({ ...append, client: 'c2' })).toMatchObject({
      outcome: 'fail',
      error: '503',
      attempts: 3,
    })
  })

  it('follows a changed number at once, also in clients that were not configured to retry', async () => {
    const client = await clientOf({}, refuse)
    const attempts = async (times: number | null): Promise<number> => {
      client.retry(times)
      return (await client.execute(get)).attempts
    }
    expect([await attempts(null), await attempts(1), await attempts(0)]).toEqual([1, 2, 1])
  })

  it('is not sent for an invalid request, nor beyond the maximum number', async () => {
    const client = await clientOf({ retry }, ({ key }, response) => reply(response, key === 'k1' ? 409 : 429))
    expect(await client.execute(append)).toMatchObject({ outcome: 'fail', attempts: 1 })
    expect(await client.execute({ ...append, key: 'k2' })).toMatchObject({ outcome: 'fail', attempts: 3 })
  })

  it('is limited by its budget: if every request fails, the load grows only by the budget', async () => {
    const client = await clientOf({ retry: { ...retry, budget: 0.1 } }, refuse)
    for (let i = 0; i < 200; i++) await client.execute(get)
    const retries = callsOf().length - 200
    expect(retries).toBeGreaterThanOrEqual(20)
    expect(retries).toBeLessThanOrEqual(10 + 20)
  })

  it('waits for the configured time', () => {
    const exponential = { ...retry, backoff: 'exponential', waitMs: 100, maxWaitMs: 500 } as const
    expect([1, 2, 3, 4, 9].map((n) => backoffMs(exponential, n))).toEqual([100, 200, 400, 500, 500])
    expect([1, 2, 3].map((n) => backoffMs(retry, n))).toEqual([5, 5, 5])
    const settings = { connectTimeoutMs: 1000, readTimeoutMs: 3000, pool: null }
    expect(longestOperationMs(settings, 3)).toBe(4000)
    expect(longestOperationMs({ ...settings, retry: exponential }, 3)).toBe(4000 + 100 + 5000 + 200 + 5000)
  })
})

describe('a circuit breaker', () => {
  it('opens when most attempts fail, then sends one request, and closes when that succeeds', async () => {
    let isWell = false
    const client = await clientOf({ breaker: { failures: 0.5, of: 4, openMs: 500 } }, (call, response, socket) =>
      isWell ? reply(response, 200, { value: 'x', index: 1 }) : refuse(call, response, socket),
    )
    for (let i = 0; i < 4; i++) expect((await client.execute(get)).error).toBe('503')
    const refused = await client.execute(get)
    expect(refused).toMatchObject({ outcome: 'fail', error: 'circuit open', attempts: 0, node: null })
    expect(refused.settledNs).toBeGreaterThanOrEqual(refused.begunNs)
    expect(callsOf()).toHaveLength(4)
    isWell = true
    await after(510)
    const all = await Promise.all(Array.from({ length: 5 }, () => client.execute(get)))
    expect(all.map(({ outcome }) => outcome)).toEqual(all.map(() => 'ok'))
  })
})

describe('a bulkhead', () => {
  it('limits the requests in flight and in its queue, and rejects the others', async () => {
    let underWay = 0
    let most = 0
    const client = await clientOf({ bulkhead: { size: 2, queue: 3 } }, (_, response) => {
      most = Math.max(most, ++underWay)
      setTimeout(() => (underWay--, reply(response, 200, { value: 'x', index: 1 })), 30)
    })
    const all = await Promise.all(Array.from({ length: 8 }, () => client.execute(get)))
    const allHandedNs = Math.max(...all.map(({ begunNs }) => begunNs))
    expect(most).toBe(2)
    expect(all.map(({ error }) => error ?? 'ok').sort()).toEqual([
      ...Array(3).fill('bulkhead full'),
      ...Array(5).fill('ok'),
    ])
    const [last] = all.filter(({ outcome }) => outcome === 'ok').toSorted((a, b) => b.startNs - a.startNs)
    expect(last!.startNs - last!.begunNs).toBeGreaterThan(55e6) // two turns of 30 ms
    expect(last!.startNs).toBeGreaterThan(allHandedNs)
  })
})

describe('a rate limit', () => {
  it('spaces requests by its rate, allows a burst after a pause, and rejects requests that would wait too long', () => {
    const turns = new RateLimiter({ ratePerS: 10, burst: 3, waitMs: 150 })
    expect([0, 0, 0, 0, 0].map((at) => turns.reserve(at))).toEqual([0, 0, 0, 100, null])
    expect(turns.reserve(100)).toBe(100)
    expect([5000, 5000, 5000, 5000].map((at) => turns.reserve(at))).toEqual([0, 0, 0, 100])
  })

  it('rejects requests above its rate without sending them', async () => {
    const client = await clientOf({ rateLimit: { ratePerS: 0.1, burst: 2, waitMs: 0 } }, keyValueServer())
    const all = await Promise.all([1, 2, 3].map(() => client.execute(get)))
    expect(all.map(({ error, attempts }) => [error, attempts])).toEqual([
      [undefined, 1],
      [undefined, 1],
      ['over the rate limit', 0],
    ])
    expect(callsOf()).toHaveLength(2)
  })
})

describe('a hedged read', () => {
  it("takes the answer of the next node if the first one doesn't respond", async () => {
    const client = await clientOf({ hedge: { afterMs: 400 } }, () => undefined, keyValueServer())
    const settled = await client.execute(get)
    expect(settled).toMatchObject({ outcome: 'ok', node: 'n2', attempts: 2 })
    expect(settled.settledNs - settled.startNs).toBeGreaterThan(100e6) // since the first attempt
    // a slow node is still considered the leader
    expect(await client.execute(get)).toMatchObject({ node: 'n2', attempts: 2 })
  })

  it('is sent only once if the answer is in time, and so is a write', async () => {
    const late: Answer = (_, response) =>
      void setTimeout(() => reply(response, 200, { index: 1, term: 1, prior: null, value: null }), 60)
    const client = await clientOf({ hedge: { afterMs: 20 } }, late, keyValueServer())
    expect(await client.execute(append)).toMatchObject({ outcome: 'ok', node: 'n1', attempts: 1 })
    const patient = await clientOf({ hedge: { afterMs: 5000 } })
    expect(await patient.execute(get)).toMatchObject({ outcome: 'ok', node: 'n1', attempts: 1 })
  })
})

describe('a degraded read', () => {
  const leaderless: Answer = ({ path }, response) =>
    path.endsWith('?consistency=local')
      ? reply(response, 200, { value: 'old', index: 7, staleness_ms: 1200 })
      : reply(response, 421, { leader: null, term: 3 })

  it("goes to any node if no leader answers; the get stays failed and has that node's value beside it", async () => {
    const client = await clientOf({ fallback: 'local' }, leaderless, (_, __, socket) => void socket.destroy())
    const settled = await client.execute(get)
    expect(settled).toMatchObject({
      outcome: 'fail',
      error: '421',
      node: 'n1',
      degraded: { value: 'old', index: 7, staleness_ms: 1200 },
    })
    expect(settled.result).toBeUndefined()
    expect((await client.execute(append)).degraded).toBeUndefined()
  })

  it('also works while the circuit breaker is open', async () => {
    const client = await clientOf({ fallback: 'local', breaker: { failures: 0.5, of: 1, openMs: 60_000 } }, leaderless)
    expect(await client.execute(get)).toMatchObject({ error: '421', attempts: 2 })
    expect(await client.execute(get)).toMatchObject({ error: 'circuit open', attempts: 1, degraded: { value: 'old' } })
  })
})
