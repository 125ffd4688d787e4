/** The tunnel between bridge and ambassador, with real sockets at both ends of each connection. */
import { createHash, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type Server, type Socket } from 'node:net'
import { buffer, text } from 'node:stream/consumers'
import { afterEach, describe, expect, it } from 'vitest'
import { listening } from '../../../../src-main/lab/processes/ports'
import { dial } from '../../../../src-main/lab/processes/sockets'
import { beginsHttp1 } from '../../../../src-main/applications/compose/bridge/seen'
import { Tunnel } from '../../../../src-main/applications/compose/bridge/tunnel'
import { until } from '../../../until'

const servers: Server[] = []
const sockets: Socket[] = []
afterEach(() => {
  for (const server of servers.splice(0)) server.close()
  for (const socket of sockets.splice(0)) socket.destroy()
})

function serve(onConnection: (socket: Socket) => void): Promise<number> {
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    sockets.push(socket.on('error', () => undefined))
    onConnection(socket)
  })
  servers.push(server)
  return listening(server)
}

/** Returns a function that connects to the service through a tunnel. */
async function through(service: (socket: Socket) => void): Promise<() => Socket> {
  const port = await serve(service)
  const ignored = { message: () => undefined, opened: () => undefined, closed: () => undefined }
  const far = await serve(
    (socket) =>
      new Tunnel(socket, 1, {
        ...ignored,
        opened(channel) {
          const onward = dial(port, true).on('connect', () => channel.attach(onward))
          sockets.push(onward)
        },
      }),
  )
  const near = new Tunnel(dial(far), 0, ignored)
  const front = await serve((socket) => near.open({}).attach(socket))
  return () => dial(front, true)
}

const hashOf = (bytes: Buffer): string => createHash('sha1').update(bytes).digest('hex')

describe('a connection through a tunnel', () => {
  it('carries more than its window unchanged, in both directions', async () => {
    const connect = await through((socket) => socket.pipe(socket))
    const bytes = randomBytes(12 << 20)
    expect(hashOf(await buffer(connect().end(bytes)))).toBe(hashOf(bytes))
  })

  it('gets its answer after a half-close', async () => {
    const connect = await through((socket) => socket.resume().on('end', () => socket.end(`${socket.bytesRead} bytes`)))
    expect(await text(connect().end('hello'))).toBe('5 bytes')
  })

  it('gets the greeting of a service that speaks first', async () => {
    const connect = await through((socket) => socket.end('220 ready'))
    expect(await text(connect())).toBe('220 ready')
  })

  it('is reset when the service resets it, and the other way round', async () => {
    const codes: unknown[] = []
    const connect = await through((socket) => {
      socket.on('error', ({ code }: NodeJS.ErrnoException) => codes.push(code))
      socket.on('data', (order) => (String(order) === 'reset' ? socket.resetAndDestroy() : socket.write('ok')))
    })
    const first = connect().resume()
    first.write('reset')
    expect(await once(first, 'error')).toMatchObject([{ code: 'ECONNRESET' }])
    const second = connect()
    second.write('hello')
    await once(second, 'data')
    second.resetAndDestroy()
    await until('the reset', () => codes.length > 0)
    expect(codes).toEqual(['ECONNRESET'])
  })

  it('holds its sender back while nobody reads it, and holds up no other connection', async () => {
    let stalled: Socket | undefined
    const connect = await through((socket) => (stalled ? socket.pipe(socket) : (stalled = socket)))
    const size = 64 << 20
    const sender = connect().end(Buffer.alloc(size))
    await until('the first connection', () => stalled !== undefined)
    expect(await buffer(connect().end(Buffer.alloc(size)))).toHaveLength(size)
    expect(sender.writableFinished).toBe(false)
    expect(await buffer(stalled!)).toHaveLength(size)
  })

  it('is held back with all others while the tunnel itself is not read', async () => {
    const ignored = { message: () => undefined, opened: () => undefined, closed: () => undefined }
    let far: Socket | undefined
    const socket = dial(await serve((accepted) => (far = accepted)))
    const tunnel = new Tunnel(socket, 0, ignored)
    const accepted: Socket[] = []
    const front = await serve((one) => {
      accepted.push(one)
      tunnel.open({}).attach(one)
    })
    const [count, bytes] = [60, Buffer.alloc(1 << 20)]
    sockets.push(socket, ...Array.from({ length: count }, () => dial(front).end(bytes)))
    await until(
      'all pause',
      () => accepted.length === count && accepted.every((one) => one.isPaused() || one.readableEnded),
    )
    expect(socket.writableLength).toBeLessThan(16 << 20)
    await until('the other end', () => far !== undefined)
    far!.resume()
    await until('all has arrived', () => far!.bytesRead > count * bytes.length)
  })

  it('works after thousands of others have been reset', async () => {
    const connect = await through((socket) => socket.pipe(socket))
    const reset = async (): Promise<void> => {
      const socket = connect()
      socket.write('x')
      await once(socket, 'data')
      socket.resetAndDestroy()
    }
    for (let round = 0; round < 30; round++) await Promise.all(Array.from({ length: 100 }, reset))
    expect(await text(connect().end('still there'))).toBe('still there')
  })
})

describe('the first bytes of a connection', () => {
  it.each([
    ['GET / HTTP/1.1\r\nHost: web\r\n\r\n', true],
    ['OPTIONS * HTTP/1.0\r\n\r\n', true],
    [`POST /${'a'.repeat(5_000)} HTTP/1.1\r\n`, true],
    ['PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n', false],
    ['GET /a/redis/key\r\n', false],
    ['*1\r\n$4\r\nPING\r\n', false],
    ['\x16\x03\x01', false],
  ])('tell HTTP/1 from other protocols (%#)', (first, isHttp) => {
    expect(beginsHttp1(Buffer.from(first, 'latin1'))).toBe(isHttp)
  })
})
