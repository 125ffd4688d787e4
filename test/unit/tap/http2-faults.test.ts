/** Faults on single streams, between Node's own client and server of HTTP/2. Both end a session that breaks a rule. */
import { once } from 'node:events'
import { connect, createServer, type Http2Session, type OutgoingHttpHeaders, type Settings } from 'node:http2'
import { createServer as createNetServer } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import type { FaultValues } from '@shared/plan/plan'
import { dial } from '../../../src-main/lab/processes/sockets'
import { SLOW_ANSWER, TRICKLE } from '../../../src-main/tap/messages'
import { until } from '../../until'
import { served, tapped } from './tapped'

/** larger than the window of a connection */
const BIG = 200_000

/** The server answers `/N` with N bytes once it has the whole request, and never answers `/hang`. */
async function link(settings: Settings = {}) {
  const server = {
    paths: [] as string[],
    closed: [] as string[],
    pings: 0,
    answered: 0,
    sessions: [] as Http2Session[],
  }
  const http2 = createServer((request, response) => {
    server.paths.push(request.url)
    response.on('close', () => server.closed.push(request.url))
    if (request.url === '/hang') return
    const body = Buffer.alloc(Number.parseInt(request.url.slice(1)) || 0, 'x')
    response.setHeader('x-path', request.url)
    request.resume().on('end', () => response.end(body, () => server.answered++))
  })
  http2.on('session', (session) => server.sessions.push(session.on('ping', () => server.pings++)))
  const { port } = await served(http2)
  let isMute = false
  const mutable = createNetServer((socket) => {
    const onward = dial(port).on('data', (chunk) => isMute || socket.write(chunk))
    socket.pipe(onward.on('end', () => socket.end()))
  })
  const tap = await tapped([(await served(mutable)).port], 'http')
  const session = connect(`http://127.0.0.1:${tap.port}`, { settings }).on('error', () => undefined)
  onTestFinished(() => session.destroy())
  await once(session, 'remoteSettings')

  function ask(path: string, body?: string | Buffer, more: OutgoingHttpHeaders = {}) {
    const stream = session.request({ ':path': path, ':method': body ? 'POST' : 'GET', ...more })
    const got = { headers: {} as OutgoingHttpHeaders, bytes: 0 }
    stream.on('response', (headers) => (got.headers = headers)).on('data', ({ length }) => (got.bytes += length))
    if (body) stream.end(body)
    const result = new Promise<string>((resolve) =>
      stream
        .on('error', () => resolve(`reset ${stream.rstCode}`))
        .on('end', () => resolve(`${got.headers[':status']} ${got.headers['x-path'] ?? 'made up'} ${got.bytes}`)),
    )
    return { stream, got, result }
  }
  const begin = (fault: string, values: FaultValues) =>
    tap.order({ type: 'hook', proxy: 'web-pay1', id: 'f', hook: { fault, values, seed: 1 } })
  const ping = () => new Promise((resolve) => session.ping(resolve))
  return { ...tap, server, session, ask, begin, ping, mute: () => (isMute = true) }
}

const healthy = (bytes: number, query = ''): string => `200 /${bytes}${query} ${bytes}`

it.each([
  ['http-error', { status: 503 }, '503 made up 56', 'injected'],
  ['lost-call', { as: 'reset' }, 'reset 2', 'cut'],
  ['lost-answer', { as: '504' }, '504 made up 52', 'injected'],
  ['cut-answer', {}, 'reset 2', 'cut'],
  [SLOW_ANSWER, { ms: 20 }, healthy(BIG), 'answered'],
])(
  '%s hits many large calls, and those between them keep their headers and data',
  async (fault, values, result, ending) => {
    const { ask, begin, calls, recorded } = await link({ headerTableSize: 100 })
    await begin(fault, { ...values, route: `/${BIG}` })
    const upload = [Buffer.alloc(BIG), { 'content-type': 'image/png' }] as const
    for (let round = 0; round < 10; round++) {
      const asked = [ask(`/${BIG}`, ...upload), ask(`/${BIG + 1}?${round}`, ...upload), ask(`/${BIG}`)]
      expect(await Promise.all(asked.map((one) => one.result))).toEqual([result, healthy(BIG + 1, `?${round}`), result])
    }
    await recorded(30)
    expect(calls.filter((call) => call.fault).map((call) => call.ending)).toEqual(Array(20).fill(ending))
    expect(new Set(calls.map(({ connection, protocol }) => `${protocol} ${connection}`)).size).toBe(1)
  },
)

it('a call is chosen by its operation, and has the key and the fingerprint that it would have in HTTP/1', async () => {
  const { ask, begin, order, port, calls, recorded, server } = await link()
  await order({ type: 'fingerprint', salt: 'salt' })
  await begin('http-error', { status: 429, retryAfter: 2_000, route: 'POST /graphql Pay' })
  const headers = { 'content-type': 'application/json', 'idempotency-key': 'k' }
  const [pay, look] = ['mutation Pay { pay }', 'query Look { id }'].map((query) => JSON.stringify({ query }))
  const asked = [ask('/graphql', pay, headers), ask('/3'), ask('/graphql', look, headers)]
  await Promise.all(asked.map((one) => one.result))
  await fetch(`http://127.0.0.1:${port}/graphql`, { method: 'POST', body: pay, headers }).catch(() => undefined)
  expect(asked[0]!.got.headers).toMatchObject({ ':status': 429, 'retry-after': '2' })
  expect(server.paths).toEqual(['/3', '/graphql'])
  expect(await recorded(4)).toContain('answered POST /graphql Look 200')
  const [first, second] = calls.filter(({ request }) => request === 'POST /graphql Pay')
  expect(Object.keys(first!.fingerprints!.request)).toEqual(['header:idempotency-key', 'body:query'])
  expect(second).toMatchObject({ keyHash: first!.keyHash!, fingerprints: first!.fingerprints })
})

it('a stalled answer has its head, and a trickle goes on, until the caller cancels them', async () => {
  const { ask, begin, recorded } = await link()
  await begin('stalled-answer', { route: '/7' })
  const stalled = ask('/7')
  await once(stalled.stream, 'response')
  await begin(TRICKLE, { route: '/8' })
  const trickling = ask('/8')
  await until('three bytes', () => trickling.got.bytes >= 3)
  expect([await ask(`/${BIG}`).result, stalled.got.bytes]).toEqual([healthy(BIG), 0])
  for (const { stream } of [stalled, trickling]) stream.close(8)
  expect((await recorded(3)).slice(1)).toEqual(['given-up GET /7 200', 'given-up GET /8'])
})

it('a delayed answer arrives although its server has stopped gracefully meanwhile', async () => {
  const { ask, begin, server, recorded, session } = await link()
  const told = once(session, 'goaway')
  await begin(SLOW_ANSWER, { ms: 500 })
  const late = ask('/5')
  await until('the answer', () => server.answered === 1)
  server.sessions.at(-1)!.close()
  await told
  expect(await late.result).toBe(healthy(5))
  expect(await recorded(1)).toEqual(['answered GET /5 200'])
})

it('a delayed answer keeps to a window that its caller has lowered meanwhile', async () => {
  const { ask, begin, server, session } = await link()
  await begin(SLOW_ANSWER, { ms: 500 })
  const late = ask('/60000')
  await until('the answer', () => server.answered === 1)
  session.settings({ initialWindowSize: 1_000 })
  expect(await late.result).toBe(healthy(60_000))
})

it('the server gets no ping for a lost call, and yet a ping is answered only while the server is', async () => {
  const { ask, begin, ping, server, session, mute, order, recorded } = await link()
  await ping()
  await begin('lost-call', { as: 'silence', route: '/1' })
  ask('/1')
  await ask('/2').result
  expect([await ping(), await ping(), server.pings]).toEqual([null, null, 1])
  mute()
  const settings = once(server.sessions.at(-1)!, 'remoteSettings')
  const unanswered = ping()
  await settings
  await order({ type: 'disarm' })
  await recorded(2)
  session.destroy()
  expect(await unanswered).toMatchObject({ code: 'ERR_HTTP2_PING_CANCEL' })
})

it('while give-ups are hidden, the server learns of a canceled stream only afterwards', async () => {
  const { ask, order, server, recorded } = await link()
  await order({ type: 'time', hidesGiveUps: true })
  const { stream } = ask('/hang')
  await until('the request', () => server.paths.length === 1)
  stream.close(8)
  expect(await recorded(1)).toEqual(['given-up GET /hang'])
  await ask('/1').result
  expect(server.closed).not.toContain('/hang')
  await order({ type: 'time', hidesGiveUps: false })
  await until('the reset', () => server.closed.includes('/hang'))
})
