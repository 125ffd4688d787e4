/** The router's decisions, on real sockets: which connections wait for a look-up, and which pass their link's proxy. */
import { createServer, type Server, type Socket } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { listening } from '../../../src-main/lab/processes/ports'
import { dial, passOn } from '../../../src-main/lab/processes/sockets'
import { ProxyLoops } from '../../../src-main/tap/relay/proxy-loops'
import { Routes } from '../../../src-main/cluster/peer-links/routes'
import { until } from '../../until'

/** Listens until the test ends. */
function serve(onConnection: (socket: Socket) => void): Promise<number> {
  const server: Server = createServer({ pauseOnConnect: true }, (socket) => {
    onTestFinished(() => void socket.destroy())
    onConnection(socket.on('error', () => undefined))
  })
  onTestFinished(() => void server.close())
  return listening(server)
}

/** n1 dials an echo server on n2. Look-ups end only when the test answers them. */
async function network() {
  const seen = { proxied: '', lookUps: [] as { size: number; answer: () => void }[] }
  const own = await serve((socket) => socket.pipe(socket))
  const loops = new ProxyLoops()
  const end = await serve((socket) => {
    loops.accept(socket, () => passOn(socket, own))
    socket.resume()
  })
  const proxy = await serve((socket) => {
    let isInFirstLine = true
    const note = (chunk: Buffer): void => {
      seen.proxied += chunk.subarray(isInFirstLine ? chunk.indexOf('\n') + 1 : 0)
      isInFirstLine = false
    }
    passOn(socket, end, () => socket.on('data', note))
  })
  const routes = new Routes({
    proxies: { 'n1-n2': proxy },
    loops,
    dialersOf: (sockets) =>
      new Promise((resolve) =>
        seen.lookUps.push({ size: sockets.length, answer: () => resolve(sockets.map(() => 'n1')) }),
      ),
    refused: () => undefined,
  })
  let accepted = 0
  const port = await serve((socket) => {
    accepted++
    routes.accept({ socket, to: 'n2', service: 'http', own })
  })
  async function open() {
    const client = { socket: dial(port), echoed: '' }
    client.socket.on('data', (chunk) => (client.echoed += chunk))
    onTestFinished(() => void client.socket.destroy())
    const before = accepted
    await until('the connection is accepted', () => accepted > before)
    return client
  }
  return { routes, seen, open }
}

it('a connection waits for no look-up while the links to its receiver are clear', async () => {
  const { routes, open } = await network()
  await routes.setAffected('n2-n1', true)
  const client = await open()
  client.socket.write('ping')
  await until('it is answered', () => client.echoed === 'ping')
  expect(routes.takeWaitMs()).toBe(0)
})

it('an open connection moves to its proxy before a fault begins, and loses no byte', async () => {
  const { routes, seen, open } = await network()
  const client = await open()
  let sent = ''
  const sending = setInterval(() => client.socket.write((sent += `${sent.length},`).split(',').at(-2)! + ','), 1)
  const affected = routes.setAffected('n1-n2', true)
  await until('it is looked up, while data flows', () => seen.lookUps.length > 0 && client.echoed.length > 20)
  seen.lookUps[0]!.answer()
  await affected
  clearInterval(sending)
  client.socket.write('end')
  await until('all is answered', () => client.echoed.endsWith('end'))
  expect(client.echoed).toBe(`${sent}end`)
  expect(seen.proxied).toMatch(/end$/)
})

it('a connection that lasts moves to its proxy by itself', async () => {
  const { seen, open } = await network()
  const client = await open()
  await until('it is looked up', () => seen.lookUps.length > 0)
  seen.lookUps[0]!.answer()
  await until('data passes the proxy', () => client.socket.write('.') && seen.proxied !== '')
})

it('during a fault, connections wait for one look-up together, and their wait is reported', async () => {
  const { routes, seen, open } = await network()
  await routes.setAffected('n1-n2', true)
  const clients = [await open(), await open(), await open()]
  const sinceMs = performance.now()
  for (const { socket } of clients) socket.write('a')
  seen.lookUps[0]!.answer()
  await until('the others are looked up', () => seen.lookUps.length === 2)
  expect(seen.lookUps.map(({ size }) => size)).toEqual([1, 2])
  const waitedMs = performance.now() - sinceMs
  expect(routes.takeWaitMs()).toBeGreaterThanOrEqual(waitedMs)
  expect(clients[2]!.echoed).toBe('')
  seen.lookUps[1]!.answer()
  await until('all are answered', () => clients.every(({ echoed }) => echoed === 'a'))
  expect(seen.proxied).toBe('aaa')
})
