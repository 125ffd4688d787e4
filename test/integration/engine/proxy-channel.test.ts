/** A connection enters and leaves its proxy without losing or reordering a byte, and keeps its half-close. */
import { createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { faultOf } from '@shared/plan/faults'
import { addition, type ToxicKind } from '@shared/plan/faults/proxy-calls'
import { Proxies } from '../../../src-main/cluster/proxies'
import { freePorts } from '../../../src-main/lab/processes/ports'
import { Tap } from '../../../src-main/tap/tap'
import { newFolder } from '../../folder'
import { addressOf, caller, served, waited } from '../../unit/tap/tapped'
import { until } from '../../until'

const PROXY = 'web-pay1'

/** Starts a tap and a real Toxiproxy in front of a service, which echoes by default. */
async function link({
  isAlwaysProxied = false,
  speaks = 'tcp' as 'tcp' | 'http',
  serve = (socket: Socket): unknown => socket.pipe(socket),
} = {}) {
  const service = await served(createServer({ allowHalfOpen: true }, serve))
  const [port, proxy, end, probe, api] = (await freePorts(5)) as [number, number, number, number, number]
  const address = addressOf(port, [service.port], speaks)
  address.routes[0]!.ports = { proxy, end, probe }
  const ignore = (): void => undefined
  const tap = new Tap(null, { report: ignore, lostPort: ignore })
  const folder = newFolder()
  const proxies = new Proxies(
    { token: 'test', logFile: (name) => join(folder, name), processStarted: ignore, processEnded: ignore },
    {
      replaced: ignore,
      broken: ignore,
      setEffects: (name, effects) => tap.carryOut({ type: 'effects', proxy: name, effects }),
    },
    () => 0,
  )
  onTestFinished(() => Promise.all([tap.close(), proxies.stop()]).then(ignore))
  await tap.configure({ originNs: null, addresses: [address], isAlwaysProxied })
  await proxies.start(
    api,
    [{ name: PROXY, listen: `127.0.0.1:${proxy}`, upstream: `127.0.0.1:${end}`, hasTap: true }],
    [],
  )
  return { port, proxies }
}

const LATENCY: ToxicKind = { type: 'latency', attributes: { latency: 40, jitter: 20 } }
const DROP: ToxicKind = { type: 'timeout', attributes: { timeout: 0 } }
const TOXICS: ToxicKind[] = [
  LATENCY,
  { type: 'slicer', attributes: { average_size: 3, size_variation: 1, delay: 100 } },
  { type: 'bandwidth', attributes: { rate: 20 } },
  { type: 'bandwidth', attributes: { rate: 0 } },
  DROP,
]

it('a stream stays whole through drops that begin and end while its data is in the proxy', async () => {
  const { port, proxies } = await link()
  const { socket, seen } = await caller(port)
  let [sent, lines] = ['', 0]
  const timer = setInterval(() => {
    sent += `${++lines}\n`
    socket.write(`${lines}\n`)
  }, 1)
  onTestFinished(() => clearInterval(timer))
  const sendsMore = (count: number, from = lines): Promise<void> => until('more lines', () => lines > from + count)
  for (const stream of ['upstream', 'downstream'] as const) {
    await proxies.perform(addition(PROXY, `late-${stream}`, stream, LATENCY).call)
    for (const count of [5, 150]) {
      const { call, undo } = addition(PROXY, 'drop', stream, DROP)
      await sendsMore(60)
      await proxies.perform(call)
      await sendsMore(count)
      await proxies.undo(undo)
    }
  }
  clearInterval(timer)
  await until('all of it', () => seen.text.length >= sent.length || seen.ending !== null)
  expect(seen).toEqual({ text: sent, ending: null })
})

it('a stream stays whole while toxics come and go in both directions, and outlives Toxiproxy', async () => {
  const { port, proxies } = await link()
  const { socket, seen } = await caller(port)
  let [sent, lines] = ['', 0]
  const send = (): void => {
    const line = `${lines++}\n`
    sent += line
    socket.write(line)
  }
  const timer = setInterval(send, 1)
  onTestFinished(() => clearInterval(timer))
  const sendsMore = (from = lines): Promise<void> => until('more lines', () => lines > from + 60)
  for (const [at, toxic] of TOXICS.entries())
    for (const stream of ['upstream', 'downstream'] as const) {
      const { call, undo } = addition(PROXY, `${stream}${at}`, stream, toxic)
      await proxies.perform(call)
      await sendsMore()
      await proxies.undo(undo)
      await sendsMore()
    }
  clearInterval(timer)
  await until('all of it', () => seen.text.length >= sent.length)
  await proxies.stop()
  send()
  await until('the last line', () => seen.text.length >= sent.length || seen.ending !== null)
  expect(seen).toEqual({ text: sent, ending: null })
})

it('a caller that has closed its side still gets a large answer through a delay', async () => {
  const { port, proxies } = await link()
  for (const stream of ['upstream', 'downstream'] as const)
    await proxies.perform(addition(PROXY, stream, stream, LATENCY).call)
  const { socket, seen, ends } = await caller(port)
  socket.end('x'.repeat(5e6))
  expect([await ends(), seen.text.length]).toEqual(['end', 5e6])
})

describe.each(['tcp', 'http'] as const)('on a link that speaks %s', (speaks) => {
  const STALL: ToxicKind = { type: 'bandwidth', attributes: { rate: 0 } }
  const LONG: ToxicKind = { type: 'latency', attributes: { latency: 60_000, jitter: 0 } }
  const REQUEST = 'GET / HTTP/1.1\r\n\r\n'

  /** Starts a link to a service that greets each connection, and keeps what arrives on it. */
  async function greeted(toxic: ToxicKind) {
    const got: string[] = []
    const serve = (socket: Socket): void => {
      const at = got.push('') - 1
      socket.on('data', (data) => (got[at] += String(data))).write('220 ready\r\n')
    }
    const { port, proxies } = await link({ speaks, serve })
    await until('the first check of the tap', () => got.length === 1)
    const { call, undo } = addition(PROXY, 'fault', 'upstream', toxic)
    await proxies.perform(call)
    return { port, seen: () => got.slice(1), undo: () => proxies.undo(undo) }
  }

  it.each([STALL, LONG])('a service gets no connection while $type holds it back', async (toxic) => {
    const { port, seen, undo } = await greeted(toxic)
    const [speaking, silent, gone] = [await caller(port), await caller(port), await caller(port)]
    speaking.socket.write(REQUEST)
    gone.socket.write('POST / HTTP/1.1\r\n\r\n')
    await waited(300)
    gone.socket.end()
    await waited(50)
    expect(seen()).toEqual([])
    await undo()
    await Promise.all([speaking.reads(/220/), silent.reads(/220/)])
    await until('both requests', () => seen().filter(Boolean).length === 2)
    expect(seen().toSorted()).toEqual(['', REQUEST, 'POST / HTTP/1.1\r\n\r\n'])
  })

  it.each(TOXICS.slice(0, 3))('a service that speaks first is heard through $type', async (toxic) => {
    const { port, seen } = await greeted(toxic)
    const { socket, reads } = await caller(port)
    await reads(/220 ready/)
    socket.write('HELO\r\n')
    await until('the reply', () => seen()[0] === 'HELO\r\n')
  })
})

it('slicing ends without a hang while callers give up', async () => {
  const { port, proxies } = await link()
  const { pid } = proxies.running!.child
  const slicer: ToxicKind = { type: 'slicer', attributes: { average_size: 10, size_variation: 0, delay: 2_000 } }
  const { call, undo } = addition(PROXY, 'sliced', 'downstream', slicer)
  for (let round = 0; round < 10; round++) {
    await proxies.perform(call)
    const callers = await Promise.all(Array.from({ length: 40 }, () => caller(port)))
    for (const { socket } of callers) socket.write('x'.repeat(10_000))
    await Promise.all(callers.map(({ reads }) => reads(/x/)))
    callers.forEach(({ socket }, at) => setTimeout(() => socket.resetAndDestroy(), at))
    await waited(20)
    await proxies.undo(undo)
    expect(proxies.running!.child.pid).toBe(pid)
  }
})

it('a reset with a long delay comes after that delay, and ends without a hang while a connection waits for it', async () => {
  const { port, proxies } = await link()
  const { pid } = proxies.running!.child
  const context = { id: 'f', drawn: { links: [{ from: 'web', to: 'pay1' }], clients: [] }, clientGroups: [] }
  const { calls, undo } = faultOf('reset').calls({ ...context, values: { delay: 3_000, stream: 'both' } })
  for (const call of calls) await proxies.perform(call)
  const [early, sinceMs] = [await caller(port), performance.now()]
  early.socket.write('lost')
  expect([await early.ends(), early.seen.text]).toEqual(['ECONNRESET', ''])
  expect(performance.now() - sinceMs).toBeGreaterThan(2_900)
  const late = await caller(port)
  late.socket.write('late')
  await waited(100)
  for (const call of undo) await proxies.undo(call)
  await late.reads(/late/)
  expect(proxies.running!.child.pid).toBe(pid)
})

it('a toxic that another program adds acts on connections, if the tap expects that', async () => {
  const { port, proxies } = await link({ isAlwaysProxied: true })
  await proxies.running!.api.perform(
    addition(PROXY, 'theirs', 'downstream', { type: 'limit_data', attributes: { bytes: 3 } }).call,
  )
  const { socket, seen, ends } = await caller(port)
  socket.write('abcdef')
  await ends()
  expect(seen.text).toBe('abc')
})
