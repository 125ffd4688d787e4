/** The proxy of `faultline record`, between a real client and a real server. */
import { once } from 'node:events'
import { createServer, request } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import { connect } from 'node:net'
import { gzipSync } from 'node:zlib'
import { expect, it, onTestFinished } from 'vitest'
import { freePorts, listening } from '../../../src-main/lab/processes/ports'
import { RecordingProxy } from '../../../src-main/applications/recording/recorder'
import { Recording } from '../../../src-main/applications/recording/recording'
import { certificateFor } from '../../certificate'
import { until } from '../../until'

async function recorderFor(handle, { server = createServer(handle), limits, onFull, ...given } = {}) {
  const upstream = { host: '127.0.0.1', port: await listening(server), isTls: false, origin: null, ...given }
  const recording = new Recording(onFull, limits)
  const statuses = []
  const recorder = new RecordingProxy(upstream, recording, (_, status) => statuses.push(status))
  const [port] = await freePorts(1)
  await recorder.listen(port)
  onTestFinished(() => {
    recorder.close()
    server.close().closeAllConnections()
  })
  return { server, url: recorder.url, port, exchanges: recording.exchanges, statuses }
}

it('passes a request and its compressed answer unchanged, and keeps both as text', async () => {
  const { url, exchanges } = await recorderFor(async (incoming, response) => {
    const body = Buffer.concat(await incoming.toArray())
    response.writeHead(201, ['Content-Encoding', 'gzip', 'Set-Cookie', 'a=1', 'Set-Cookie', 'b=2'])
    response.end(gzipSync(`${incoming.headers.host} got ${body}`))
  })
  const answer = await fetch(`${url}/notes?x=1`, { method: 'POST', body: 'Grüße' })
  const text = `${new URL(url).host} got Grüße`
  expect([answer.status, answer.headers.getSetCookie(), await answer.text()]).toEqual([201, ['a=1', 'b=2'], text])
  expect(exchanges).toMatchObject([
    { method: 'POST', url: `${url}/notes?x=1`, body: 'Grüße', answer: { status: 201, body: text } },
  ])
})

it("gets the whole page although it is in the browser's cache", async () => {
  const { url, exchanges } = await recorderFor(({ headers }, response) =>
    headers['if-none-match'] ? response.writeHead(304).end() : response.end('page'),
  )
  await (await fetch(url, { headers: { 'If-None-Match': '"1"' } })).text()
  expect(exchanges[0].answer).toMatchObject({ status: 200, body: 'page' })
})

it('passes a body that is too large to keep', async () => {
  const { url, exchanges } = await recorderFor((_, response) => response.end(Buffer.alloc(5 * 2 ** 20, 'a')))
  expect((await (await fetch(url)).text()).length).toBe(5 * 2 ** 20)
  expect(exchanges[0].answer).toMatchObject({ status: 200, body: null })
})

it('passes a stream as it comes, and ends it when the client leaves', async () => {
  let isClosed = false
  const { url } = await recorderFor((_, response) => response.on('close', () => (isClosed = true)).write('data: 1\n\n'))
  const reader = (await fetch(url)).body.getReader()
  expect(Buffer.from((await reader.read()).value).toString()).toBe('data: 1\n\n')
  await reader.cancel()
  await until('the service sees the close', () => isClosed)
})

it('answers 502 if the service gives no answer, and records that there was none', async () => {
  const { url, exchanges, statuses } = await recorderFor((incoming) => incoming.socket.destroy())
  expect((await fetch(url)).status).toBe(502)
  expect([exchanges[0].answer, statuses]).toEqual([null, [null]])
})

it('passes a WebSocket in both directions', async () => {
  const { server, port, exchanges } = await recorderFor(() => undefined)
  server.on('upgrade', (_, socket) => {
    socket.write('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\nhello ')
    socket.on('error', () => undefined).pipe(socket)
  })
  const client = connect(port, '127.0.0.1')
  let received = ''
  client.on('data', (chunk) => (received += chunk))
  client.write(`GET /live HTTP/1.1\r\nHost: localhost:${port}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n`)
  await until('the greeting arrives', () => received.endsWith('hello '))
  client.write('again')
  await until('the echo arrives', () => received.endsWith('hello again'))
  client.destroy()
  expect(exchanges[0].answer.status).toBe(101)
})

it('answers a request that offers HTTP/2, as those of Java do', async () => {
  const { port, exchanges } = await recorderFor(async (incoming, response) =>
    response.end(String(await incoming.toArray())),
  )
  const headers = { connection: 'Upgrade, HTTP2-Settings', upgrade: 'h2c', 'http2-settings': 'AAEAAEAA' }
  const [answer] = await once(request({ host: '127.0.0.1', port, method: 'POST', headers }).end('{"a":1}'), 'response')
  expect([String(await answer.toArray()), exchanges[0].body]).toEqual(['{"a":1}', '{"a":1}'])
})

it('passes the bytes of headers unchanged, also many and in an answer without a body', async () => {
  const name = Buffer.from('Grüße').toString('latin1')
  const { url } = await recorderFor(null, {
    server: createServer({ maxHeaderSize: 65_536 }, (incoming, response) =>
      response.writeHead(Number(incoming.url.slice(1)), { name }).end(Buffer.alloc(0)),
    ),
  })
  for (const [method, status] of [
    ['GET', 200],
    ['HEAD', 200],
    ['GET', 204],
  ]) {
    const answer = await fetch(`${url}/${status}`, { method, headers: { cookie: `a=${'b'.repeat(20_000)}` } })
    expect([answer.status, answer.headers.get('name')]).toEqual([status, name])
  }
})

it('keeps no body that is not text', async () => {
  const { url, exchanges } = await recorderFor((incoming, response) =>
    incoming.resume().on('end', () => response.end()),
  )
  await fetch(url, { method: 'POST', body: Buffer.from([0x89, 0x50, 0xff, 0]) })
  expect(exchanges[0].body).toBeNull()
})

it('says once that the recording is full, and still passes requests', async () => {
  let told = 0
  const limits = { exchanges: 1, bytes: 10_000 }
  const { url, exchanges } = await recorderFor((_, response) => response.end(), { limits, onFull: () => told++ })
  for (let count = 0; count < 3; count++) expect((await fetch(url)).status).toBe(200)
  expect([exchanges.length, told]).toEqual([1, 1])
})

it('gives a service elsewhere its own name, and leads its redirects and cookies back', async () => {
  const seen = []
  const answerWithRedirect = ({ headers }, response) => {
    seen.push(headers.host, headers.origin)
    response.writeHead(302, { location: 'http://shop.test?next', 'set-cookie': 'a=1; Domain=shop.test; Path=/' }).end()
  }
  const { url, exchanges } = await recorderFor(answerWithRedirect, { origin: 'http://shop.test' })
  const { headers } = await fetch(`${url}/a`, { method: 'POST', headers: { origin: url }, redirect: 'manual' })
  expect(seen).toEqual(['shop.test', 'http://shop.test'])
  expect([headers.get('location'), headers.get('set-cookie')]).toEqual([`${url}?next`, 'a=1; Path=/'])
  expect(exchanges[0].url).toBe('http://shop.test/a')
})

it('checks the certificate of a service that uses HTTPS', async () => {
  const pair = certificateFor('localhost')
  const statusWith = async (ca) => {
    const server = createTlsServer(pair, (_, response) => response.end())
    const { url } = await recorderFor(null, { server, host: 'localhost', isTls: true, origin: 'https://localhost', ca })
    return (await fetch(url)).status
  }
  expect([await statusWith(pair.cert), await statusWith(undefined)]).toEqual([200, 502])
})

it('records nothing for another host name, or for a page from another computer', async () => {
  const { port, exchanges } = await recorderFor((_, response) => response.end())
  const statusWith = async (headers) =>
    (await once(request({ host: '127.0.0.1', port, headers }).end(), 'response'))[0].resume().statusCode
  expect(await statusWith({ host: `other.test:${port}` })).toBe(421)
  expect(await statusWith({ 'sec-fetch-site': 'cross-site', origin: 'https://other.test' })).toBe(200)
  expect(exchanges).toEqual([])
  await statusWith({ 'sec-fetch-site': 'cross-site', origin: 'http://localhost:3000' })
  expect(exchanges).toHaveLength(1)
})
