/** The generator's HTTP client and its parser, compared with `node:http` on drawn messages. */
import { once } from 'node:events'
import { createServer as createHttpServer, request } from 'node:http'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import { setImmediate as nextTurn } from 'node:timers/promises'
import fc from 'fast-check'
import { afterEach, describe, expect, it } from 'vitest'
import type { ExchangeResult, Exchange } from '../../../src-main/load/attempt'
import { HttpConnections } from '../../../src-main/load/http-attempt'
import { HttpParser } from '../../../src-main/load/http-parser'
import { Pace } from '../../../src-main/load/pace'

let skippedNs = 0
const now = (): number => performance.now() * 1e6 + skippedNs
const GET: Exchange = { method: 'GET', path: '/', headers: {}, body: null }
const OK = 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok'

const undo: (() => void)[] = []
afterEach(() => undo.splice(0).forEach((one) => one()))

async function clientOf(server: Server) {
  const sockets: Socket[] = []
  server.on('connection', (socket) => sockets.push(socket.on('error', () => undefined)))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  const pace = new Pace(now)
  const connections = new HttpConnections({ host: '127.0.0.1', port }, now, pace)
  undo.push(() => {
    connections.close()
    server.close()
    for (const socket of sockets) socket.destroy()
  })
  const ask = (exchange = GET, readTimeoutMs = 20_000): Promise<ExchangeResult> =>
    connections.attempt(exchange, { connectByNs: now() + 20e9, readTimeoutMs, deadlineNs: Infinity })
  return { ask, port, sockets, pace }
}

/** Starts a server that answers each piece of a request with bytes of its own choice. */
const scripted = (answer: (socket: Socket) => unknown) =>
  clientOf(createServer({ noDelay: true }, (socket) => socket.on('data', () => void answer(socket))))

function piecesOf(bytes: Buffer, cuts: readonly number[]): Buffer[] {
  const places = [0, ...cuts.map((cut) => cut % (bytes.length + 1)).toSorted((a, b) => a - b), bytes.length]
  return places.slice(1).map((end, index) => bytes.subarray(places[index], end))
}

const chunked = (parts: readonly string[], extension = '', trailer = ''): string =>
  parts.map((part) => `${Buffer.byteLength(part).toString(16)}${extension}\r\n${part}\r\n`).join('') +
  `0\r\n${trailer}\r\n`

const parts = fc.array(
  fc.oneof(
    fc.string({ unit: 'grapheme', minLength: 1 }),
    fc.constantFrom('\r\n\r\n', '0\r\n\r\n', OK, 'é'.repeat(40_000)),
  ),
  { maxLength: 4 },
)
const cuts = fc.array(fc.oneof(fc.nat(150), fc.nat()), { maxLength: 5 })

const answers = fc
  .record({
    method: fc.constantFrom('GET', 'GET', 'HEAD', 'DELETE'),
    interim: fc.constantFrom('', '', 'HTTP/1.1 100 Continue\r\n\r\n', 'HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n'),
    status: fc.constantFrom('200 OK', '200', '201 Créé', '204 No Content', '304 Not Modified', '404 Not Found', '503 '),
    version: fc.constantFrom('1.1', '1.1', '1.0'),
    other: fc.subarray(['Connection: close', 'X-Content-Length: 7', 'Empty:', 'X-A: content-length: 1']),
    framing: fc.constantFrom('Content-Length: ', 'content-length:', 'CONTENT-LENGTH:  ', 'chunks', 'trailer', 'close'),
    parts,
  })
  .map(({ method, interim, status, version, other, framing, parts: texts }) => {
    const isChunked = framing === 'chunks' || framing === 'trailer'
    const plain = texts.join('')
    const framed = isChunked
      ? ['Transfer-Encoding: chunked']
      : framing === 'close'
        ? []
        : [framing + Buffer.byteLength(plain)]
    const body = framing === 'trailer' ? chunked(texts, ';a=b', 'Sum: 1\r\n') : isChunked ? chunked(texts) : plain
    const head = [`HTTP/${version} ${status}`, ...other, ...framed, '', ''].join('\r\n')
    return { method, bytes: Buffer.from(interim + head + (method === 'HEAD' || /^[23]04/.test(status) ? '' : body)) }
  })

type Seen = { status: number; body: string } | 'lost'

const seenByNode = (port: number, method: string): Promise<Seen> =>
  new Promise((resolve) => {
    const asked = request({ host: '127.0.0.1', port, method, agent: false }, (response) => {
      const pieces: Buffer[] = []
      response.on('data', (piece: Buffer) => pieces.push(piece))
      response.on('end', () => resolve({ status: response.statusCode!, body: Buffer.concat(pieces).toString() }))
      response.on('error', () => resolve('lost'))
    })
    asked.on('error', () => resolve('lost')).end()
  })

describe('the client', () => {
  it('reads the same answers as node:http, also in pieces and cut off', async () => {
    let pieces: Buffer[] = []
    const { ask, port, sockets } = await scripted(async (socket) => {
      for (const piece of pieces) {
        socket.write(piece)
        await nextTurn()
      }
      socket.end()
    })
    await fc.assert(
      fc.asyncProperty(answers, cuts, fc.option(fc.nat(), { freq: 2 }), async ({ method, bytes }, places, end) => {
        pieces = piecesOf(end === null ? bytes : bytes.subarray(0, end % bytes.length), places)
        const made = await ask({ ...GET, method, headers: { Connection: 'close' } })
        const seen = made.kind === 'lost' ? 'lost' : { status: made.status, body: made.body }
        expect(seen).toEqual(await seenByNode(port, method))
        for (const socket of sockets.splice(0)) socket.destroy()
      }),
      { numRuns: 300 },
    )
  }, 120_000)

  it('sends requests that node:http reads as they were meant, all on one connection', async () => {
    const server = createHttpServer({ keepAliveTimeout: 0 }, async (asked, answer) => {
      const body = Buffer.concat(await asked.toArray()).toString()
      answer.end(JSON.stringify({ method: asked.method, path: asked.url, value: asked.headers['x-value'], body }))
    })
    const { ask, sockets } = await clientOf(server)
    const requests = fc.record({
      method: fc.constantFrom('GET', 'POST', 'PUT', 'PATCH', 'DELETE'),
      path: fc.webPath().map((path) => path || '/'),
      value: fc.string().map((value) => value.trim()),
      body: fc.option(parts.map((texts) => texts.join(''))),
    })
    await fc.assert(
      fc.asyncProperty(requests, async ({ method, path, value, body }) => {
        const made = await ask({ method, path, headers: { 'X-Value': value }, body })
        expect(made.kind === 'answer' && JSON.parse(made.body)).toEqual({ method, path, value, body: body ?? '' })
      }),
    )
    expect(sockets).toHaveLength(1)
  }, 120_000)

  it.each([
    ['-ERR unknown command\r\n', 'not HTTP'],
    ['\0\0\x12\x04', 'not HTTP'],
    ['HTTP/1.1 abc\r\n\r\n', 'not HTTP'],
    ['HTTP/1.1 200 OK\r\nno colon\r\n\r\n', 'invalid HTTP header'],
    ['HTTP/1.1 200 OK\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\nok', 'invalid Content-Length'],
    ['HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n', 'invalid Content-Length'],
    ['HTTP/1.1 200 OK\r\nContent-Length: 2\r\nTransfer-Encoding: chunked\r\n\r\n', 'invalid Content-Length'],
    ['HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n', 'invalid HTTP chunk'],
    ['HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nok\r\n', 'invalid HTTP chunk'],
    [`HTTP/1.1 200 OK\r\nX: ${'x'.repeat(70_000)}`, 'HTTP headers too long'],
  ])('refuses garbage at once, as node:http does (%#)', async (bytes, error) => {
    const { ask, port } = await scripted((socket) => socket.write(bytes))
    expect(await ask()).toMatchObject({ kind: 'lost', isSent: true, isTimedOut: false, error })
    expect(await seenByNode(port, 'GET')).toBe('lost')
  })

  it.each([
    ['an ordinary answer', OK, 1],
    ['Connection: close', OK.replace('\r\n', '\r\nConnection: Close\r\n'), 2],
    ['HTTP/1.0', OK.replace('1.1', '1.0'), 2],
    ['HTTP/1.0 with keep-alive', OK.replace('1.1 200 OK', '1.0 200 OK\r\nConnection: keep-alive'), 1],
    ['an answer that nobody asked for', `${OK}HTTP/1.1 408 Timeout\r\n\r\n`, 2],
  ])('after %s, two requests use the right number of connections', async (_name, bytes, count) => {
    const { ask, sockets } = await scripted((socket) => socket.write(bytes))
    for (const made of [await ask(), await ask()]) expect(made).toMatchObject({ status: 200, body: 'ok' })
    expect(sockets).toHaveLength(count)
  })

  it('does not use a connection that the server has closed, or is about to close', async () => {
    const { ask, sockets } = await scripted((socket) =>
      socket.write(OK.replace('\r\n', '\r\nKeep-Alive: timeout=60\r\n')),
    )
    await ask()
    await once(sockets[0]!.end(), 'close')
    expect(await ask()).toMatchObject({ status: 200 })
    skippedNs += 59.5e9
    expect(await ask()).toMatchObject({ status: 200 })
    expect(sockets).toHaveLength(3)
  })

  it('counts a request on a connection that turns out to be dead as sent, and does not repeat it', async () => {
    let requests = 0
    const { ask } = await scripted((socket) => (++requests === 1 ? socket.write(OK) : socket.destroy()))
    await ask()
    expect(await ask()).toMatchObject({ kind: 'lost', isSent: true, error: 'ECONNRESET' })
    expect(requests).toBe(2)
  })

  it('never takes a late answer for that of the next request', async () => {
    let answer = 'HTTP/1.1 500 Late'
    const { ask, sockets } = await scripted((socket) => socket.write(answer))
    expect(await ask(GET, 50)).toMatchObject({ kind: 'lost', isSent: true, isTimedOut: true, error: 'timeout' })
    answer = OK
    sockets[0]?.write('\r\n\r\n')
    expect(await ask()).toMatchObject({ status: 200, body: 'ok' })
  })

  it('does not reuse a connection whose request was answered before it was sent in full', async () => {
    const { ask, pace, sockets } = await clientOf(createServer((socket) => socket.once('data', () => socket.write(OK))))
    pace.limit = { bytesPerS: 20, stream: 'up' }
    expect(await ask({ ...GET, method: 'PUT', body: 'x'.repeat(10_000) })).toMatchObject({ status: 200 })
    expect(await ask()).toMatchObject({ status: 200 })
    expect(sockets).toHaveLength(2)
  })

  it('reads an answer to its end while it is slow, although the server has closed the connection', async () => {
    const { ask, pace } = await scripted((socket) => socket.end(`HTTP/1.1 200 OK\r\n\r\n${'x'.repeat(100)}`))
    pace.limit = { bytesPerS: 1_000, stream: 'down' }
    expect(await ask()).toMatchObject({ status: 200, body: 'x'.repeat(100) })
    expect(pace.moved.pacedBytes).toBe(100)
  })
})

describe('the parser', () => {
  it('finds the end of each of several requests, wherever the bytes are cut', () => {
    const requests = fc.tuple(parts, fc.boolean()).map(([texts, isChunked]) => {
      const body = texts.join('')
      const framed = isChunked
        ? `Transfer-Encoding: chunked\r\n\r\n${chunked(texts)}`
        : `Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`
      return { body, text: `POST /a?b=c HTTP/1.1\r\nHost: x\r\n${framed}` }
    })
    fc.assert(
      fc.property(fc.array(requests, { maxLength: 3 }), cuts, (sent, places) => {
        const found: typeof sent = []
        const [body, all]: [Buffer[], Buffer[]] = [[], []]
        let isOver = false as boolean
        const parser = new HttpParser('requests', {
          head: (head) => expect([head.method, head.target, head.header('host')]).toEqual(['POST', '/a?b=c', 'x']),
          body: (bytes, from, to) => body.push(bytes.subarray(from, to)),
          end: () => (isOver = true),
        })
        for (const piece of piecesOf(Buffer.from(sent.map(({ text }) => text).join('')), places))
          for (let at = 0; at < piece.length; isOver = false) {
            all.push(piece.subarray(at, (at = parser.read(piece, at))))
            if (isOver)
              found.push({ body: String(Buffer.concat(body.splice(0))), text: String(Buffer.concat(all.splice(0))) })
          }
        expect(found).toEqual(sent)
      }),
    )
  })

  it.each(['\x16\x03\x01', '*1\r\n', 'PRI * HTTP/2.0\r\n', 'PING\r\n'])('tells %j from a request at once', (text) => {
    const parser = new HttpParser('requests', { head: () => undefined, end: () => undefined })
    parser.read(Buffer.from(text))
    expect(parser.state).toBe('broken')
  })
})
