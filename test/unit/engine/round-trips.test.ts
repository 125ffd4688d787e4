/** Round trips to two servers, in place of a node and a proxy, that delay their responses by a known time. */
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterEach, expect, it } from 'vitest'
import { healthPing, pairedRoundTrips } from '../../../src-main/lab/probes/round-trips'

const servers: Server[] = []
afterEach(() => {
  for (const server of servers.splice(0)) server.close()
})

async function answering(afterMs: number | null): Promise<number> {
  const server = createServer((_request, response) => {
    if (afterMs !== null) setTimeout(() => response.end('{"ok":true}'), afterMs)
  })
  servers.push(server)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return (server.address() as AddressInfo).port
}

it('round trips come in pairs, and the delay of the proxy shows in each', async () => {
  const pairs = await pairedRoundTrips(healthPing, { direct: await answering(0), proxied: await answering(4) }, 60_000)
  expect(pairs).toHaveLength(200)
  for (const [, proxiedMs] of pairs) expect(proxiedMs).toBeGreaterThanOrEqual(3)
})

it('a warm-up that takes all its time still leaves a measurement', async () => {
  const pairs = await pairedRoundTrips(healthPing, { direct: await answering(0), proxied: await answering(30) }, 100)
  expect(pairs.length).toBeGreaterThan(0)
})

it('round trips without a response end with an error', async () => {
  await expect(
    pairedRoundTrips(healthPing, { direct: await answering(0), proxied: await answering(null) }, 200),
  ).rejects.toThrow('no answer within 500 ms')
})
