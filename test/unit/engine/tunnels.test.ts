/** The HTTPS proxy of one caller, with real sockets and certificates. */
import { once } from 'node:events'
import { createServer as createHttpServer, type IncomingMessage, request } from 'node:http'
import { createServer as createHttpsServer } from 'node:https'
import { createServer, type Server, type Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { text } from 'node:stream/consumers'
import { connect, createSecureContext } from 'node:tls'
import { expect, it, onTestFinished } from 'vitest'
import { listening } from '../../../src-main/lab/processes/ports'
import { certificatesFor } from '../../../src-main/applications/third-parties/certificates'
import { type Miss, tunnelServer } from '../../../src-main/applications/third-parties/tunnels'
import { until } from '../../until'

const HOST = 'api.provider.example'
const TARGET = `${HOST}:443`
const [ofLab, ofProvider] = await Promise.all([certificatesFor([HOST]), certificatesFor([HOST])])

function started(server: Server): Promise<number> {
  const sockets = new Set<Socket>()
  server.on('connection', (socket: Socket) => sockets.add(socket))
  onTestFinished(() => {
    server.close()
    for (const socket of sockets) socket.destroy()
  })
  return listening(server)
}

/** Starts a proxy whose only tunnel leads to `link`. */
async function proxyTo(link: Server, isStandIn: boolean) {
  const misses: Miss[] = []
  const tunnels = new Map([[TARGET, { port: await started(link), isStandIn }]])
  const port = await started(tunnelServer(tunnels, createSecureContext(ofLab), (miss) => misses.push(miss)))
  const ask = (method: string, path: string) => request({ host: '127.0.0.1', port, method, path, agent: false }).end()
  const open = async (target = TARGET) => (await once(ask('CONNECT', target), 'connect')) as [IncomingMessage, Socket]
  const secure = async (ca: string) => connect({ socket: (await open())[1], servername: HOST, ca })
  return { misses, ask, open, secure }
}

it('leaves TLS to the real host, whose certificate the caller verifies', async () => {
  const { secure } = await proxyTo(
    createHttpsServer(ofProvider, (_, response) => response.end('real')),
    false,
  )
  const socket = await secure(ofProvider.authority)
  socket.write('GET / HTTP/1.0\r\n\r\n')
  expect(await text(socket)).toMatch(/real$/)
})

it('gives the link of a stand-in plain bytes, and passes its close on', async () => {
  const { secure, misses } = await proxyTo(
    createServer((link) => link.once('data', (data) => link.end(`got ${String(data)}`))),
    true,
  )
  const socket = await secure(ofLab.authority)
  socket.write('plain')
  expect([await text(socket), misses]).toEqual(['got plain', []])
})

it('passes a reset of the link on to the caller of a stand-in', async () => {
  const { secure, misses } = await proxyTo(
    createServer((link) => link.once('data', () => link.resetAndDestroy())),
    true,
  )
  const socket = await secure(ofLab.authority)
  socket.write('plain')
  await expect(text(socket)).rejects.toMatchObject({ code: 'ECONNRESET' })
  expect(misses).toEqual([])
})

it('closes the link when the caller of a stand-in gives up', async () => {
  const link = createServer()
  const accepted = once(link, 'connection') as Promise<[Socket]>
  const socket = await (await proxyTo(link, true)).secure(ofLab.authority)
  socket.write('plain', () => socket.destroy())
  await once((await accepted)[0].on('error', () => undefined).resume(), 'close')
})

it('reports a caller that does not trust the authority', async () => {
  const { secure, misses } = await proxyTo(createServer(), true)
  await expect(text(await secure(ofProvider.authority))).rejects.toThrow(/certificate/)
  await until('the report', () => misses.length > 0)
  expect(misses).toEqual([{ why: 'distrusted', target: TARGET }])
})

it('does not take a caller that has trusted the authority, and later leaves a handshake, for one that does not', async () => {
  const link = createServer((socket) => socket.resume())
  const { secure, open, misses } = await proxyTo(link, true)
  const first = await secure(ofLab.authority)
  await once(first, 'secureConnect')
  await text(first.end('plain'))
  const accepted = once(link, 'connection') as Promise<[Socket]>
  const [, raw] = await open()
  // Only the first message of the handshake is sent.
  connect({ socket: new Duplex({ read() {}, write: (hello) => raw.write(hello) }), servername: HOST })
  raw.once('data', () => raw.destroy())
  await once(
    (await accepted)[0].on('error', () => undefined),
    'close',
  )
  expect(misses).toEqual([])
})

it('refuses and reports another host, and another port of a named one', async () => {
  const { open, ask, misses } = await proxyTo(createServer(), true)
  const targets = ['other.example:443', `${HOST}:8443`]
  for (const target of targets) expect((await open(target))[0].statusCode).toBe(403)
  expect((await once(ask('GET', 'https://third.example/'), 'response'))[0].statusCode).toBe(403)
  expect(misses).toEqual([...targets, 'third.example:443'].map((target) => ({ why: 'refused', target })))
  expect((await open('API.provider.example.:443'))[0].statusCode).toBe(200)
})

it('opens no tunnel while the link refuses connections', async () => {
  const link = createServer()
  const { open } = await proxyTo(link, true)
  link.close()
  expect((await open())[0].statusCode).toBe(502)
})

it('serves a client that sends the whole URL, and verifies the certificate of a real host for it', async () => {
  const standIn = await proxyTo(
    createHttpServer(({ url }, response) => response.end(url)),
    true,
  )
  expect(await text((await once(standIn.ask('GET', `https://${HOST}/a?b`), 'response'))[0])).toBe('/a?b')
  const real = await proxyTo(createHttpsServer(ofProvider), false)
  const [answer] = await once(real.ask('GET', `https://${HOST}/a`), 'response')
  expect(answer).toMatchObject({ statusCode: 502, statusMessage: expect.stringContaining('UNABLE_TO_VERIFY') })
})
