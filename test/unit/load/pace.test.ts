/**
 * Slow clients against a real server: a limit delays what they send and read, and its end removes the delay at once.
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { HttpConnections } from '../../../src-main/load/http-attempt'
import { Pace, type PaceLimit } from '../../../src-main/load/pace'
import { reply, serve, type TestServer } from '../../integration/workload/servers'

const now = (): number => performance.now() * 1e6
let server: TestServer
beforeAll(async () => {
  server = await serve((_, response) => reply(response, 200, { value: 'x'.repeat(988) })) // 1,000 bytes with its JSON
})
afterAll(async () => {
  await server.close()
})

async function tookMs(limit: PaceLimit | null, whileGoing: (pace: Pace) => void = () => undefined): Promise<number> {
  const pace = new Pace(now)
  pace.limit = limit
  const exchange = { method: 'PUT', path: '/kv/k', headers: { 'Content-Length': 1000 }, body: 'y'.repeat(1000) }
  const connections = new HttpConnections({ host: '127.0.0.1', port: server.port }, now, pace)
  const going = connections.attempt(exchange, { connectByNs: now() + 1e9, readTimeoutMs: 10_000, deadlineNs: Infinity })
  whileGoing(pace)
  const made = await going
  connections.close()
  expect(made).toMatchObject({ kind: 'answer', status: 200 })
  expect(server.calls.at(-1)!.body).toBe(exchange.body)
  return (made.endNs - made.startNs) / 1e6
}

// the last fifth of a value has no delay after it
it.each([
  ['up', 160],
  ['down', 200],
  ['both', 360],
] as const)('1,000 bytes at 4,000 B/s, %s: take more than %i ms', async (stream, leastMs) => {
  expect(await tookMs({ bytesPerS: 4000, stream })).toBeGreaterThan(leastMs) // without a limit it takes a few ms
})

it.each(['up', 'down'] as const)('a transfer continues at full speed when the limit ends, %s', async (stream) => {
  const ended = tookMs({ bytesPerS: 100, stream }, (pace) => void setTimeout(() => (pace.limit = null), 100))
  expect(await ended).toBeLessThan(5_000) // it would take ten seconds with the limit
})
