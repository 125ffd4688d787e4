/**
 * Delays on one link add up in a real Toxiproxy, even when messages are sent faster than they arrive. It runs alone,
 * because it compares round trips to within 20 ms.
 */
import { once } from 'node:events'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Call } from '@shared/plan/schedule'
import { medianOf } from '@shared/stats/quantiles'
import { Proxies } from '../../../src-main/cluster/proxies'
import { freePorts } from '../../../src-main/lab/processes/ports'
import { until } from '../../until'
import { newFolder } from '../../folder'

const EVERY_MS = 10
const MESSAGES = 60
const MESSAGE_BYTES = 4

const toxic = (name: string, type: string, attributes: Record<string, number>): Call => ({
  method: 'POST',
  path: '/proxies/n1-n2/toxics',
  body: { name, type, stream: 'upstream', toxicity: 1, attributes },
})
const delay = (name: string, latency: number): Call => toxic(name, 'latency', { latency, jitter: 0 })
const remove = (name: string): Call => ({ method: 'DELETE', path: `/proxies/n1-n2/toxics/${name}`, body: null })

const dir = newFolder()
let proxies: Proxies
let echo: Server
let socket: Socket

beforeAll(async () => {
  const [api, link, end] = (await freePorts(3)) as [number, number, number]
  const lab = {
    token: 'a-token-of-this-test',
    logFile: (name: string) => join(dir, `${name}.log`),
    processStarted: () => undefined,
    processEnded: () => undefined,
  }
  const listener = { replaced: () => undefined, broken: () => undefined }
  proxies = new Proxies(lab, listener, () => performance.now() * 1e6)
  await proxies.start(
    api,
    [{ name: 'n1-n2', listen: `127.0.0.1:${link}`, upstream: `127.0.0.1:${end}` }],
    [delay('base', 80)],
  )
  echo = createServer(
    (peer) =>
      void peer
        .setNoDelay(true)
        .on('error', () => undefined)
        .pipe(peer),
  ).listen(end, '127.0.0.1')
  socket = connect({ port: link, host: '127.0.0.1', noDelay: true })
  await once(socket, 'connect')
})

afterAll(async () => {
  socket.destroy()
  echo.close()
  await proxies.stop()
})

/** Returns the median round trip of numbered messages on a link that always has several in transit. */
async function busyTripMs(): Promise<number> {
  const sentMs: number[] = []
  const tookMs: number[] = []
  let waiting = Buffer.alloc(0)
  const take = (bytes: Buffer): void => {
    waiting = Buffer.concat([waiting, bytes])
    for (; waiting.length >= MESSAGE_BYTES; waiting = waiting.subarray(MESSAGE_BYTES))
      tookMs.push(performance.now() - sentMs[waiting.readUInt32BE()]!)
  }
  socket.on('data', take)
  const sending = setInterval(() => {
    if (sentMs.length === MESSAGES) return clearInterval(sending)
    const message = Buffer.alloc(MESSAGE_BYTES)
    message.writeUInt32BE(sentMs.length)
    sentMs.push(performance.now())
    socket.write(message)
  }, EVERY_MS)
  await until('all messages are back', () => tookMs.length === MESSAGES)
  socket.off('data', take)
  return medianOf(tookMs)!.median
}

it('each fault changes the delay by its own part when it begins and ends', async () => {
  const steps: { call: Call; addsMs: number }[] = [
    { call: delay('first', 60), addsMs: 60 },
    { call: delay('second', 100), addsMs: 100 },
    { call: remove('first'), addsMs: -60 },
    { call: remove('second'), addsMs: -100 },
  ]
  let beforeMs = await busyTripMs()
  expect(beforeMs).toBeGreaterThan(70)
  for (const { call, addsMs } of steps) {
    await (call.method === 'DELETE' ? proxies.undo(call) : proxies.perform(call))
    const afterMs = await busyTripMs()
    expect((afterMs - beforeMs) / addsMs).toBeGreaterThan(0.7)
    expect((afterMs - beforeMs) / addsMs).toBeLessThan(1.4)
    beforeMs = afterMs
  }
})
