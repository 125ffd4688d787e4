/** The proxy of `faultline record`, between a real client and a real server. */
import { once } from 'node:events'
import { createServer, request } from 'node:http'
import { connect } from 'node:net'
import { gzipSync } from 'node:zlib'
import { expect, it, onTestFinished } from 'vitest'
import { freePorts, listening } from '../../../src-main/engine/processes/ports'
import { Recorder } from '../../../src-main/engine/systems/described/recording/recorder'
import { Recording } from '../../../src-main/engine/systems/described/recording/recording'
import { until } from '../../until'

async function recorderFor(handle, name = null) {
  const server = createServer(handle)
  const upstream = { host: '127.0.0.1', port: await listening(server), isTls: false, name, isInsecure: false }
  const recording = new Recording()
  const statuses = []
  const recorder = new Recorder(upstream, recording, (_, status) => statuses.push(status))
  const [port] = await freePorts(1)
  await recorder.listen(port)
  onTestFinished(() => {
    recorder.close()
    server.close().closeAllConnections()
  })
  return { server, url: recorder.url, port, exchanges: recording.exchanges, statuses }
}

it('passes a request and its compressed answer unchanged, and keeps both as text', async () => {
  const { url, exchanges } = await recorderFor(async (asked, response) => {
    const body = Buffer.concat(await asked.toArray())
    response.writeHead(201, ['Content-Encoding', 'gzip', 'Set-Cookie', 'a=1', 'Set-Cookie', 'b=2'])
    response.end(gzipSync(`${asked.headers.host} got ${body}`))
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
  const { url, exchanges, statuses } = await recorderFor((asked) => asked.socket.destroy())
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
  client.write('GET /live HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n')
  await until('the greeting arrives', () => received.endsWith('hello '))
  client.write('again')
  await until('the echo arrives', () => received.endsWith('hello again'))
  client.destroy()
  expect(exchanges[0].answer.status).toBe(101)
})

it('asks a service elsewhere by its own name, and leads its redirects back', async () => {
  const seen = []
  const { url, port, exchanges } = await recorderFor(({ headers }, response) => {
    seen.push(headers.host, headers.origin)
    response.writeHead(302, { location: 'http://shop.test/next' }).end()
  }, 'shop.test')
  const answer = await fetch(`${url}/a`, { method: 'POST', headers: { origin: url }, redirect: 'manual' })
  expect([seen, answer.headers.get('location')]).toEqual([['shop.test', 'http://shop.test'], `${url}/next`])
  expect(exchanges[0].url).toBe('http://shop.test/a')

  const [refused] = await once(request({ host: '127.0.0.1', port, headers: { host: 'other.test' } }).end(), 'response')
  expect([refused.resume().statusCode, exchanges.length]).toEqual([421, 1])
})
