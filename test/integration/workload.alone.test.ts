/**
 * The load generator as a process against real servers: outcomes, routing, open loop, and complete records.
 * These tests need the machine alone: they expect every request to be sent, and a starved generator omits late ones.
 */
import { afterEach, describe, expect, it } from 'vitest'
import type { OperationRecord } from '@shared/run/records/operation'
import { followingLoad } from '../../src-main/run/generator'
import { scheduledRequests } from '../scheduled-requests'
import { countIn, expectNothingLost, expectRetired } from './workload/expectations'
import { configOf, LOAD, nowNs, runLoad, type Running, startGenerator, startLoad } from './workload/generatorProcess'
import { freePort, keyValueServer, reply, serve, startStoppableServer, type TestServer } from './workload/servers'

const servers: TestServer[] = []
const pids: number[] = []

afterEach(async () => {
  for (const pid of pids.splice(0)) if (isAlive(pid)) process.kill(pid, 'SIGKILL')
  await Promise.all(servers.splice(0).map((server) => server.close()))
})

async function started(server: Promise<TestServer>): Promise<TestServer> {
  servers.push(await server)
  return server
}

const nodesOf = (...ports: number[]) => ports.map((port, i) => ({ id: `n${i + 1}`, port }))
const isWrite = ({ op }: OperationRecord) => op !== 'get'
/** For servers that don't answer. */
const HASTY = { connectTimeoutMs: 200, readTimeoutMs: 300, pool: null }

describe('the load generator', () => {
  it('carries out exactly the requests of its seed, each at or after its intended start', async () => {
    const server = await started(keyValueServer())
    const load = { mix: { put: 30, get: 30, delete: 10, cas: 20, append: 10 }, arrivals: 'poisson' as const }
    const result = await runLoad({ nodes: nodesOf(server.port), durationMs: 1500, load })
    expectNothingLost(result, result.totals)
    expect(result.totals.notSent).toBe(0)
    expect(result.operations.every(({ outcome, checked }) => outcome === 'ok' && checked)).toBe(true)

    const operations = [...result.operations].sort((a, b) => a.intended_ns - b.intended_ns)
    const planned = [...scheduledRequests(42, { ...LOAD, ...load }, 1500)]
    const recorded = operations.map(({ intended_ns, op, key, value = null }) => [intended_ns, op, key, value])
    expect(recorded).toEqual(planned.map(({ intendedNs, op, key, value }) => [intendedNs, op, key, value]))
    expect(operations.filter(({ op, swapped }) => op === 'cas' && swapped).length).toBeGreaterThan(0)
    expect(countIn(result.intervals.map(({ responseHistogram }) => responseHistogram))).toBe(operations.length)
    const lastBatch = result.batches.at(-1)!
    expect(lastBatch.cpuMs).toBeGreaterThan(0)
    expect(lastBatch.rssBytes).toBeGreaterThan(0)
    expect(lastBatch).toMatchObject({ inFlight: 0, overdue: 0, oldestMs: null })
  })

  it('sends a second load from the same process, which writes other keys under other client ids', async () => {
    const server = await started(keyValueServer())
    const first = configOf({ nodes: nodesOf(server.port), durationMs: 200 })
    const running = await startLoad(first)
    pids.push(running.child.pid!)
    await running.until('done', ({ done }) => done !== null)
    const earlier = running.operations.splice(0)
    Object.assign(running, { done: null, isReady: false })
    running.send({ type: 'next', config: followingLoad(first, 2) })
    await running.until('ready again', ({ isReady }) => isReady)
    running.send({ type: 'start', atNs: nowNs() + 20e6 })
    await running.until('done again', ({ done }) => done !== null)
    expect(running.done).toMatchObject({ intended: earlier.length, notSent: 0 })
    expect(running.operations).toHaveLength(earlier.length)
    const used = new Set(earlier.flatMap(({ key, client }) => [key, client]))
    expect(running.operations.filter(({ key, client }) => used.has(key) || used.has(client))).toEqual([])
  })

  it('numbers the writes of a client 1, 2, 3 … and leaves reads without a session', async () => {
    const server = await started(keyValueServer())
    await runLoad({ nodes: nodesOf(server.port) })
    const seqs = new Map<string, number[]>()
    for (const { method, client, seq } of server.calls) {
      if (method === 'GET') expect([client, seq]).toEqual([undefined, undefined])
      else seqs.set(client!, [...(seqs.get(client!) ?? []), seq!])
    }
    expect(seqs.size).toBeGreaterThan(0)
    for (const numbers of seqs.values()) expect(numbers).toEqual(numbers.map((_, i) => i + 1))
  })

  it('follows a 421 that names a leader, and sends later requests there', async () => {
    const leader = await started(keyValueServer())
    const follower = await started(
      serve((_, response) => reply(response, 421, { error: 'not leader', leader: 'n2', term: 3 })),
    )
    const result = await runLoad({ nodes: nodesOf(follower.port, leader.port) })
    expectNothingLost(result, result.totals)
    expect(result.operations.every(({ outcome, node }) => outcome === 'ok' && node === 'n2')).toBe(true)
    const [first, ...others] = [...result.operations].sort((a, b) => a.start_ns - b.start_ns)
    expect(first!.attempts).toBe(2)
    expect(others.filter(({ attempts }) => attempts === 1).length).toBeGreaterThan(others.length / 2)
    expect(follower.calls.length + leader.calls.length).toBe(
      result.operations.reduce((sum, { attempts }) => sum + attempts, 0),
    )
  })

  it('fails after three redirects', async () => {
    const naming = (leader: string) => started(serve((_, response) => reply(response, 421, { leader, term: 1 })))
    const circle = await Promise.all(['n2', 'n3', 'n1'].map(naming))
    const result = await runLoad({ nodes: nodesOf(...circle.map(({ port }) => port)), durationMs: 300 })
    expectNothingLost(result, result.totals)
    const ends = result.operations.map(({ outcome, attempts, error }) => `${outcome} ${attempts} ${error}`)
    expect(new Set(ends)).toEqual(new Set(['fail 4 421']))
  })

  it('ends the attempt at a 421 without a leader, and the next operation tries the next node', async () => {
    const electing = await started(
      serve((_, response) => reply(response, 421, { error: 'no leader', leader: null, term: 1 })),
    )
    const leader = await started(keyValueServer())
    const result = await runLoad({ nodes: nodesOf(electing.port, leader.port) })
    expectNothingLost(result, result.totals)
    const failed = result.operations.filter(({ outcome }) => outcome === 'fail')
    expect(failed.map(({ attempts, error, node }) => [attempts, error, node])).toEqual(
      failed.map(() => [1, '421', 'n1']),
    )
    expect(electing.calls.length).toBe(failed.length)
    expect(leader.calls.length).toBeGreaterThan(failed.length)
  })

  it('counts 400, 409, 413, 429 and 503 as fail and 504 as unknown for writes, and tries no other node', async () => {
    const statuses = [400, 409, 413, 429, 503, 504]
    let answered = 0
    const next = () => statuses[answered++ % statuses.length]!
    const server = await started(serve((_, response) => reply(response, next(), { error: 'no' })))
    const other = await started(keyValueServer())
    const result = await runLoad({ nodes: nodesOf(server.port, other.port) })
    expectNothingLost(result, result.totals)
    expect(other.calls).toEqual([])
    expect(new Set(result.operations.map(({ error }) => Number(error)))).toEqual(new Set(statuses))
    for (const op of result.operations) {
      expect(op.outcome).toBe(op.error === '504' && isWrite(op) ? 'unknown' : 'fail')
      expect(op.censored).toBe(op.error === '504')
      expect(op.end_ns).toBe(op.outcome === 'unknown' ? null : op.settled_ns)
    }
  })

  it('counts a write as unknown if the connection closes after the request, retires its client, and tries the next node', async () => {
    const closing = await started(serve((_, __, socket) => socket.destroy()))
    const leader = await started(keyValueServer())
    const result = await runLoad({ nodes: nodesOf(closing.port, leader.port), load: { mix: { ...LOAD.mix, get: 10 } } })
    expectNothingLost(result, result.totals)
    const lost = result.operations.filter(({ outcome }) => outcome !== 'ok')
    expect(lost.length).toBe(closing.calls.length)
    expect(lost.length).toBeGreaterThan(0)
    for (const op of lost)
      expect([op.outcome, op.censored, op.node]).toEqual([isWrite(op) ? 'unknown' : 'fail', false, null])
    expectRetired(result.operations)
  })

  it('counts a write as unknown if it was sent on a pooled connection that had died', async () => {
    const seen = new WeakSet<object>()
    const server = await started(
      serve(({ method }, response, socket) => {
        if (seen.has(socket)) return void socket.resetAndDestroy()
        seen.add(socket)
        reply(response, 200, method === 'GET' ? { value: null, index: 1 } : { index: 1, term: 1, prior: null })
      }),
    )
    const result = await runLoad({ nodes: nodesOf(server.port) })
    expectNothingLost(result, result.totals)
    const lost = result.operations.filter(({ outcome }) => outcome !== 'ok')
    expect(lost.filter(isWrite).length).toBeGreaterThan(0)
    for (const op of lost) expect(op.outcome).toBe(isWrite(op) ? 'unknown' : 'fail')
    // an automatic retry of the HTTP client would show up as a call without an operation
    expect(server.calls.length).toBe(result.operations.length)
  })

  it('counts a refused connection as fail, even for writes, since no byte was sent', async () => {
    const result = await runLoad({ nodes: nodesOf(await freePort(), await freePort()), durationMs: 500 })
    expectNothingLost(result, result.totals)
    expect(new Set(result.operations.map(({ outcome, error }) => `${outcome} ${error}`))).toEqual(
      new Set(['fail ECONNREFUSED']),
    )
  })

  it('settles a request without a response at its deadline, redirects included, and reports overdue requests', async () => {
    const silent = await started(serve(() => undefined))
    const follower = await started(
      serve((_, response) => setTimeout(() => reply(response, 421, { leader: 'n2', term: 1 }), 50)),
    )
    const load = { client: { connectTimeoutMs: 600, readTimeoutMs: 1500, pool: null } }
    const result = await runLoad({ nodes: nodesOf(follower.port, silent.port), durationMs: 1000, load })
    expectNothingLost(result, result.totals)
    expect(result.operations.some(({ attempts }) => attempts === 2)).toBe(true)
    for (const op of result.operations) {
      expect([op.outcome, op.censored, op.error]).toEqual([isWrite(op) ? 'unknown' : 'fail', true, 'timeout'])
      expect(op.settled_ns - op.start_ns).toBe(1500e6)
    }
    expect(Math.max(...result.batches.map(({ overdue }) => overdue))).toBeGreaterThan(0)
    expect(Math.max(...result.batches.map(({ oldestMs }) => oldestMs ?? 0))).toBeGreaterThan(1000) // a request is overdue after a second
    expectRetired(result.operations)
  })

  it('leaves a server that was stopped by a signal after the first timeout', async () => {
    const port = await freePort()
    const stopped = await startStoppableServer(port)
    pids.push(stopped.pid!)
    const healthy = await started(keyValueServer())
    const running = await load({ nodes: nodesOf(port, healthy.port), durationMs: 2500, load: { client: HASTY } })
    await running.until('an answer of n1', ({ operations }) => operations.some(({ node }) => node === 'n1'))
    stopped.kill('SIGSTOP')
    await running.until('an answer of n2', ({ operations }) => operations.some(({ node }) => node === 'n2'))
    await running.until('done', ({ done }) => done !== null)
    expectNothingLost(running, running.done!)
    const timedOut = running.operations.filter(({ outcome }) => outcome !== 'ok')
    expect(timedOut.length).toBeGreaterThan(0)
    for (const op of timedOut) {
      expect([op.outcome, op.censored]).toEqual([isWrite(op) ? 'unknown' : 'fail', true])
      expect(op.settled_ns - op.start_ns).toBe(300e6)
    }
  })

  it('counts the requests that it could not send because too many were in flight', async () => {
    const silent = await started(serve(() => undefined))
    const client = { connectTimeoutMs: 1500, readTimeoutMs: 100, pool: 1 } // the others wait for the only connection
    const result = await runLoad({ nodes: nodesOf(silent.port), durationMs: 1000, load: { ratePerS: 1500, client } })
    expectNothingLost(result, result.totals)
    expect(result.totals.intended).toBe(1500)
    expect(result.totals.notSent).toBeGreaterThanOrEqual(450)
    expect(Math.max(...result.batches.map(({ inFlight }) => inFlight))).toBeLessThanOrEqual(1000)
  })

  it('starts no request after a stop, and settles those in flight', async () => {
    const silent = await started(serve(() => undefined))
    const running = await load({ nodes: nodesOf(silent.port), durationMs: 60_000, load: { client: HASTY } })
    await running.until('requests in flight', ({ batches }) => batches.some(({ inFlight }) => inFlight > 10))
    running.send({ type: 'stop' })
    await running.until('done', ({ done }) => done !== null)
    expectNothingLost(running, running.done!)
    expect(running.done!.intended).toBe(silent.calls.length)
    expect(running.operations.every(({ censored }) => censored)).toBe(true)
  })

  it('exits when its engine exits', async () => {
    const server = await started(keyValueServer())
    const running = await load({ nodes: nodesOf(server.port), durationMs: 60_000 })
    await running.until('operations', ({ operations }) => operations.length > 10)
    running.child.disconnect()
    expect(await running.exited).toBe(0)
  })

  it('runs several groups on one clock, each with its own schedule, clients and nodes', async () => {
    const [web, batch] = [await started(keyValueServer()), await started(keyValueServer())]
    const loads = [
      { ...LOAD, name: 'web' },
      { ...LOAD, name: 'batch', ratePerS: 40, arrivals: 'poisson' as const, keyPrefix: 'b' },
    ]
    const groups = loads.map((own, i) => ({
      load: own,
      clientPrefix: `${own.name}/`,
      nodes: nodesOf([web, batch][i]!.port),
    }))
    const result = await runLoad({ groups, durationMs: 1500 })
    expectNothingLost(result, result.totals)
    expect(result.totals.notSent).toBe(0)
    for (const own of loads) {
      const recorded = result.operations
        .filter(({ client }) => client.startsWith(`${own.name}/`))
        .map(({ intended_ns, op, key }) => [intended_ns, op, key])
      const planned = [...scheduledRequests(42, own, 1500)].map(({ intendedNs, op, key }) => [intendedNs, op, key])
      expect(recorded.toSorted((a, b) => Number(a[0]) - Number(b[0]))).toEqual(planned)
    }
    expect(batch.calls.length).toBe(result.operations.filter(({ key }) => key.startsWith('b')).length)
    expect(new Set(result.operations.map(({ value }) => value).filter(Boolean)).size).toBe(
      result.operations.filter(isWrite).length,
    )
  })

  it('applies a change at once, confirms it, and returns to the old load when it ends', async () => {
    const server = await started(keyValueServer())
    const running = await load({ nodes: nodesOf(server.port), durationMs: 5000 })
    await running.until('operations', ({ operations }) => operations.length > 50)
    running.send({ type: 'change', order: 1, group: 'client', id: 'spike', change: { kind: 'rate', ratePerS: 500 } })
    running.send({ type: 'change', order: 2, group: 'nobody', id: 'spike', change: { kind: 'rate', ratePerS: 500 } })
    await running.until('operations at the new rate', ({ operations }) => operations.length > 700)
    running.send({ type: 'change', order: 3, group: 'client', id: 'spike', change: null })
    await running.until('done', ({ done }) => done !== null)
    expect(running.changed.map(({ order, failure }) => [order, failure])).toEqual([
      [1, null],
      [2, 'there is no client group nobody'],
      [3, null],
    ])
    expectNothingLost(running, running.done!)
    expect(running.done!.notSent).toBe(0)
    const gapsMs = running.operations
      .map(({ intended_ns }) => intended_ns / 1e6)
      .toSorted((a, b) => a - b)
      .map((at, i, all) => at - (all[i - 1] ?? at - 10))
    // 100/s, then 500/s, then 100/s, evenly spaced; only the gaps at the changes are mixed
    const shape = gapsMs
      .map((gap) => (Math.abs(gap - 10) < 1e-3 ? 'slow ' : Math.abs(gap - 2) < 1e-3 ? 'fast ' : 'mixed '))
      .join('')
    expect(shape).toMatch(/^(slow ){50,}(mixed )?(fast ){500,}(mixed )?(slow )+$/)
  })

  it('reads responses and obeys commands while the rate exceeds its capacity, and counts the omitted requests', async () => {
    const server = await started(keyValueServer())
    const running = await load({ nodes: nodesOf(server.port), durationMs: 60_000 })
    await running.until('operations', ({ operations }) => operations.length > 20)
    const spike = { kind: 'rate', ratePerS: 100_000 } as const
    running.send({ type: 'change', order: 1, group: 'client', id: 'spike', change: spike })
    await running.until('a batch during the overload', ({ batches }) =>
      batches.some(({ groups }) => groups[0]!.intended > spike.ratePerS),
    )
    running.send({ type: 'change', order: 2, group: 'client', id: 'spike', change: null })
    await running.until('the end of the change', ({ changed }) => changed.length === 2)
    await running.until(
      'a second after the overload in which every request is answered',
      ({ intervals }) => intervals.at(-1)?.ok === LOAD.ratePerS,
    )
    running.send({ type: 'stop' })
    await running.until('done', ({ done }) => done !== null)
    expectNothingLost(running, running.done!)
    expect(running.done!.notSent).toBeGreaterThan(0)
  })

  it('accepts the end of a change even after a stop', async () => {
    const server = await started(keyValueServer())
    const running = await load({ nodes: nodesOf(server.port), durationMs: 20_000 })
    await running.until('operations', ({ operations }) => operations.length > 5)
    running.send({ type: 'change', order: 1, group: 'client', id: 'spike', change: { kind: 'rate', ratePerS: 500 } })
    running.send({ type: 'stop' })
    await running.until('done', ({ done }) => done !== null)
    running.send({ type: 'change', order: 2, group: 'client', id: 'spike', change: null })
    await running.until('both answers', ({ changed }) => changed.length === 2)
    expect(running.changed.map(({ failure }) => failure)).toEqual([null, null])
    expect(running.fatal).toBeNull()
  })

  it('waits for a pooled connection from the intended start, and fails without sending if that takes too long', async () => {
    const held: (() => void)[] = []
    let inUse = 0
    let inUseMax = 0
    const slow = await started(
      serve((_, response) => {
        inUseMax = Math.max(inUseMax, ++inUse)
        held.push(() => (inUse--, reply(response, 200, { index: 1, prior: null, value: null })))
        setTimeout(() => held.shift()?.(), 100)
      }),
    )
    // three connections and 100 ms per request: 30 of 100 requests per second
    const client = { connectTimeoutMs: 200, readTimeoutMs: 1000, pool: 3 }
    const result = await runLoad({ nodes: nodesOf(slow.port), durationMs: 2000, load: { client } })
    expectNothingLost(result, result.totals)
    expect(inUseMax).toBe(3)
    expect(result.totals.notSent).toBe(0)
    const unsent = result.operations.filter(({ error }) => error === 'no connection in the pool')
    expect(unsent.length).toBeGreaterThan(20)
    for (const op of unsent) {
      expect([op.outcome, op.censored]).toEqual(['fail', true])
      expect(Math.round((op.settled_ns - op.start_ns) / 1e6)).toBe(200)
    }
    expect(slow.calls.length).toBe(result.operations.length - unsent.length)
    const answered = result.operations.filter(({ outcome }) => outcome === 'ok')
    expect(answered.some((op) => op.settled_ns - op.intended_ns > 250e6)).toBe(true)
    expect(Math.max(...result.batches.map(({ groups }) => groups[0]!.waiting))).toBeGreaterThan(3)
    expect(result.batches.every(({ groups }) => groups[0]!.pool === 3)).toBe(true)
  })

  it('records one operation, however many requests its policies send for it', async () => {
    let answered = 0
    const healthy = await started(keyValueServer())
    const flaky = await started(
      serve((_, response, socket) => (++answered % 3 === 0 ? socket.destroy() : reply(response, 503))),
    )
    const retry = { times: 6, backoff: 'fixed', waitMs: 10, maxWaitMs: 10, jitter: 'full', budget: null } as const
    const client = {
      ...LOAD.client,
      retry,
      breaker: { failures: 0.9, of: 100, openMs: 50 },
      bulkhead: { size: 50, queue: 50 },
      fallback: 'local' as const,
    }
    const result = await runLoad({ nodes: nodesOf(flaky.port, healthy.port), load: { client } })
    expectNothingLost(result, result.totals)
    expect(result.totals.notSent).toBe(0)
    expect(result.operations.every(({ outcome }) => outcome === 'ok')).toBe(true)
    expect(Math.max(...result.operations.map(({ attempts }) => attempts))).toBeGreaterThan(1)
    expect(flaky.calls.length + healthy.calls.length).toBe(
      result.operations.reduce((sum, { attempts }) => sum + attempts, 0),
    )
  })

  it('sends values and reads responses at the configured rate, and at full speed afterwards', async () => {
    const server = await started(
      serve((_, response) => reply(response, 200, { index: 1, prior: null, value: 'x'.repeat(1000) })),
    )
    const valueSizeBytes = 1000
    const running = await load({
      nodes: nodesOf(server.port),
      durationMs: 3000,
      load: { valueSizeBytes, mix: { put: 100, get: 0, delete: 0, cas: 0, append: 0 } },
    })
    running.send({
      type: 'change',
      order: 1,
      group: 'client',
      id: 'slow',
      change: { kind: 'pace', bytesPerS: 4000, stream: 'both' },
    })
    await running.until('slow answers', ({ operations }) => operations.length > 20)
    running.send({ type: 'change', order: 2, group: 'client', id: 'slow', change: null })
    await running.until('done', ({ done }) => done !== null)
    expectNothingLost(running, running.done!)
    // 1,000 bytes each way at 4,000 bytes/s; a timer is at most 1 ms early
    const tookMs = running.operations
      .toSorted((a, b) => a.start_ns - b.start_ns)
      .map(({ start_ns, settled_ns }) => (settled_ns - start_ns) / 1e6)
    expect(tookMs[5]).toBeGreaterThan(450)
    expect(Math.min(...tookMs.slice(-20))).toBeLessThan(400)
  })

  it('reports an invalid configuration, and exits with 1', async () => {
    const load = { ...LOAD, valueSizeBytes: 10 }
    const running = startGenerator(JSON.stringify(configOf({ nodes: nodesOf(20_000), load })))
    expect(await running.exited).toBe(1)
    expect(running.fatal).toContain('valueSizeBytes is 10')
    expect(running.stderr).toContain('valueSizeBytes is 10')
  })
})

async function load(part: Parameters<typeof startLoad>[0]): Promise<Running> {
  const running = await startLoad(part)
  pids.push(running.child.pid!)
  return running
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch {
    return false // ESRCH: it has ended
  }
}
