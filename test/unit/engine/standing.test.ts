/** The health probe with one open connection, against servers that respond, fall silent, stop and return. */
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import { afterEach, beforeEach, expect, it } from 'vitest'
import type { Outcome } from '../../../src-main/lab/probes/prober'
import { standingHealthProbe } from '../../../src-main/lab/probes/health'

const ANSWER = 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok'
const ignore = () => undefined

let server: Server
let port = 0
let sockets: Socket[]
let answer: (socket: Socket) => void
let abort: AbortController

beforeEach(async () => {
  abort = new AbortController()
  answer = (socket) => void socket.write(ANSWER)
  await serve()
})

afterEach(async () => {
  abort.abort()
  await stop()
})

async function serve(): Promise<void> {
  sockets = []
  server = createServer((socket) => {
    sockets.push(socket)
    socket.on('error', ignore)
    socket.on('data', () => answer(socket))
  })
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve))
  port = (server.address() as AddressInfo).port
}

async function stop(): Promise<void> {
  for (const socket of sockets) socket.destroy()
  await new Promise((resolve) => server.close(resolve))
}

it('uses one connection, and opens a new one when it is lost', async () => {
  const ask = asker()
  for (let i = 0; i < 3; i++) expect(await ask()).toEqual({ value: expect.any(Number) })
  expect(sockets).toHaveLength(1)
  await stop()
  expect(await ask()).toEqual({ failure: 'refused' })
  await serve()
  expect(await ask()).toEqual({ value: expect.any(Number) })
  expect(sockets).toHaveLength(1)
})

it('opens a new connection if the old one closes instead of a response', async () => {
  const ask = asker()
  await ask()
  answer = (socket) => (socket === sockets[0] ? void socket.destroy() : void socket.write(ANSWER))
  expect(await ask()).toEqual({ value: expect.any(Number) })
  expect(sockets).toHaveLength(2)
})

it('stops waiting at its deadline, and does not mistake a late response for the next one', async () => {
  const ask = asker(1_000)
  answer = ignore
  expect(await ask()).toEqual({ failure: 'timeout' })
  answer = (socket) => void socket.write(ANSWER)
  expect(await ask()).toEqual({ value: expect.any(Number) })
  expect(sockets).toHaveLength(2)
})

it('does not mistake the rest of a response for the next one', async () => {
  const ask = asker(1_000)
  answer = (socket) => void socket.write(ANSWER.slice(0, 20))
  await ask()
  answer = ignore
  expect(await ask()).toEqual({ failure: 'timeout' })
  expect(sockets).toHaveLength(2)
})

it('ends at once when aborted, and leaves no open connection', async () => {
  const ask = asker()
  await ask()
  const closed = new Promise((resolve) => sockets[0]!.once('close', resolve))
  answer = ignore
  const asked = ask()
  abort.abort()
  expect(await asked).toEqual({ failure: 'closed' })
  await closed
})

function asker(withinMs = 60_000): () => Promise<Outcome> {
  const probe = standingHealthProbe('n1', port, withinMs)
  return () => probe.take(abort.signal, ignore)
}
