/** The tap records HTTP calls, and answers some of them with errors. */
import { Agent, createServer, type IncomingMessage, request, type RequestListener } from 'node:http'
import { connect as connectHttp2, createServer as createHttp2Server } from 'node:http2'
import { createServer as createTcpServer } from 'node:net'
import { text } from 'node:stream/consumers'
import { describe, expect, it, onTestFinished } from 'vitest'
import { seededRandom } from '@shared/stats/random'
import type { TapOrder } from '../../../src-main/tap/messages'
import { until } from '../../until'
import { attempt, caller, served, tapped, waited } from './tapped'

/** Returns the order that begins the fault `http-error`, or ends it. */
const httpError = (values: object | null, seed = 1): TapOrder => ({
  type: 'hook',
  proxy: 'web-pay1',
  id: 'down',
  hook: values && {
    fault: 'http-error',
    values: { status: 503, share: 1, route: null, retryAfter: null, ...values },
    seed,
  },
})

/** Answers with the path and the length of the body. It never answers `/hang`. */
async function payments(handle?: RequestListener) {
  const arrived: string[] = []
  const server = createServer(
    handle ??
      (async (incoming, response) => {
        arrived.push(incoming.url!)
        const body = await text(incoming).catch(() => '')
        if (incoming.url !== '/hang') response.end(`<${incoming.url} ${body.length}>`)
      }),
  )
  const service = await served(server)
  const tap = await tapped([service.port], 'http')
  const fail = (values: object | null, seed?: number) => tap.order(httpError(values, seed))
  const agent = new Agent({ keepAlive: true, maxSockets: 1 })
  onTestFinished(() => agent.destroy())
  const call = (path: string, method = 'GET', body?: Buffer) =>
    new Promise<IncomingMessage>((resolve, reject) => {
      const onResponse = (response: IncomingMessage) => response.resume().on('end', () => resolve(response))
      request({ agent, host: '127.0.0.1', port: tap.port, path, method }, onResponse).on('error', reject).end(body)
    })
  const connections = () => tap.traffic.reduce((sum, one) => sum + one.connections, 0)
  return { ...tap, server, service, arrived, fail, call, connections }
}

const get = (path: string, more = '') => `GET ${path} HTTP/1.1\r\nHost: pay\r\n${more}\r\n`

describe('the record of a call', () => {
  it('has its method, path and status, but neither host nor query', async () => {
    const { call, recorded } = await payments()
    await call('/charges?card=4111', 'POST', Buffer.from('{}'))
    await call('/charges/1', 'HEAD')
    await call('http://user:secret@pay/refunds;session=1')
    expect(await recorded(3)).toEqual([
      'answered POST /charges 200',
      'answered HEAD /charges/1 200',
      'answered GET /refunds 200',
    ])
  })

  it('says who has ended it: the caller, the service, or the end of the run', async () => {
    const { port, arrived, calls, recorded, order, server } = await payments()
    const hang = async () => {
      const [{ socket }, before] = [await caller(port), arrived.length]
      socket.write(get('/hang'))
      await until('the call', () => arrived.length > before)
      return socket
    }
    const impatient = await hang()
    await waited(50)
    impatient.destroy()
    await recorded(1)
    await hang()
    server.closeAllConnections()
    await recorded(2)
    await hang()
    await order({ type: 'finish' })
    expect(await recorded(3)).toEqual(['given-up GET /hang', 'cut GET /hang', 'open GET /hang'])
    expect(calls[0]!.tookMs).toBeGreaterThanOrEqual(50)
  })

  it('is complete for an answer that ends with its connection', async () => {
    const old = createTcpServer((socket) => socket.on('data', () => socket.end('HTTP/1.0 200 OK\r\n\r\nall')))
    const { port, recorded } = await tapped([(await served(old)).port], 'http')
    const { socket, ends } = await caller(port)
    socket.write(get('/'))
    await ends()
    expect(await recorded(1)).toEqual(['answered GET / 200'])
  })

  it('ends with an upgrade, after which bytes pass unread', async () => {
    const { port, server, recorded, fail } = await payments()
    server.on('upgrade', (_, socket) => {
      socket.write('HTTP/1.1 101 Switching Protocols\r\nUpgrade: echo\r\nConnection: Upgrade\r\n\r\n')
      socket.pipe(socket)
    })
    const { socket, reads } = await caller(port)
    socket.write(get('/ws', 'Upgrade: echo\r\nConnection: Upgrade\r\n'))
    await reads(/101/)
    await fail({})
    socket.write(get('/inside'))
    await reads(/GET \/inside/)
    expect(await recorded(1)).toEqual(['answered GET /ws 101'])
  })
})

describe('error answers', () => {
  it('never reach the service, and leave the connection open, even after a large body', async () => {
    const { call, fail, arrived, recorded, connections } = await payments()
    await call('/before')
    await fail({ status: 429, retryAfter: 2_000 })
    const refused = await call('/charges', 'POST', Buffer.alloc(20e6))
    await call('/charges', 'HEAD')
    await fail(null)
    await call('/after')
    expect([refused.statusCode, refused.headers['retry-after']]).toEqual([429, '2'])
    expect(await recorded(4)).toEqual([
      'answered GET /before 200',
      'injected POST /charges 429',
      'injected HEAD /charges 429',
      'answered GET /after 200',
    ])
    expect([arrived, connections()]).toEqual([['/before', '/after'], 1])
  })

  it('leave no idle connection at the service, which may serve only one at a time', async () => {
    const { port, server, call, fail, arrived } = await payments()
    const open = new Set<unknown>()
    server.on('connection', (socket) => open.add(socket.on('close', () => open.delete(socket))))
    await waited(50)
    const early = await caller(port)
    await until('its connection', () => open.size === 1)
    await fail({ route: '/charges' })
    early.socket.write(get('/charges'))
    await Promise.all([early.reads(/503/), call('/charges')])
    await until('no connection', () => open.size === 0)
    await waited(200)
    expect(open.size).toBe(0)
    early.socket.write(get('/prices'))
    await early.reads(/<\/prices 0>/)
    expect(arrived).toEqual(['/prices'])
  })

  it('leave no connection open when the service exits', async () => {
    const { port, fail, service, order } = await payments()
    await fail({})
    const { socket, reads, ends } = await caller(port)
    socket.write(get('/'))
    await reads(/503/)
    service.kill()
    await order({ type: 'node', node: 'pay1', isStarted: false })
    expect(await ends()).toBe('end')
  })

  it('leave no connection on which a call reaches the next process of the service', async () => {
    const { port, fail, server, service, order, arrived, call } = await payments()
    await fail({})
    const { socket, reads, ends } = await caller(port)
    socket.write(get('/'))
    await reads(/503/)
    await fail(null)
    service.kill()
    await order({ type: 'node', node: 'pay1', isStarted: false })
    await ends()
    await served(server, service.port)
    await order({ type: 'node', node: 'pay1', isStarted: true })
    await until('its address', async () => (await attempt(port)) === 'open')
    socket.write(get('/lost'))
    await waited(50)
    await call('/again')
    expect(arrived).toEqual(['/again'])
  })

  it('are not sent on a dead connection', async () => {
    const { port, fail, order, recorded } = await payments()
    const { socket, seen, reads } = await caller(port)
    socket.write(get('/'))
    await reads(/200/)
    await order({ type: 'dead', proxy: 'web-pay1', fault: 'dead' })
    await fail({})
    socket.write(get('/lost'))
    await waited(50)
    socket.end()
    expect(await recorded(2)).toEqual(['answered GET / 200', 'given-up GET /lost'])
    expect(seen.text).not.toContain('503')
  })

  it('go to the calls that the seed draws, and the counts are those that caller and service see', async () => {
    const statuses = async (seed: number) => {
      const { call, fail, arrived, counts, order } = await payments()
      await fail({ share: 0.3 }, seed)
      const all: number[] = []
      while (all.length < 200) all.push((await call('/')).statusCode!)
      await order({ type: 'finish' })
      const injected = all.filter((status) => status === 503).length
      expect([counts['web-pay1']!.hooks, arrived.length]).toEqual([
        { down: { offered: 200, matched: 200, hit: injected } },
        200 - injected,
      ])
      expect(Math.abs(injected - 60)).toBeLessThan(20)
      return all
    }
    const first = await statuses(1)
    const random = seededRandom(1, 'http-error/down/web-pay1') // as in the runs of earlier releases
    expect(first).toEqual(first.map(() => (random() < 0.3 ? 503 : 200)))
    expect(await statuses(1)).toEqual(first)
    expect(await statuses(2)).not.toEqual(first)
  })

  it.each([
    ['at once', Infinity],
    ['byte by byte', 1],
  ])('keep their place among pipelined calls that arrive %s', async (_, bytes) => {
    const { port, fail, arrived } = await payments()
    await fail({ route: '/bad' })
    const chunked = 'POST /bad HTTP/1.1\r\nHost: pay\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nGET /\r\n0\r\n\r\n'
    const sent = get('/one') + chunked + get('/bad?again') + get('/two')
    const { socket, seen, reads } = await caller(port)
    for (let at = 0; at < sent.length; at += bytes) {
      socket.write(sent.slice(at, at + bytes))
      await new Promise((resolve) => setImmediate(resolve))
    }
    await reads(/<\/two 0>/)
    expect(seen.text.match(/(?<=HTTP\/1.1 )\d+/g)).toEqual(['200', '503', '503', '200'])
    expect(arrived).toEqual(['/one', '/two'])
  })

  it('ask for a body that the caller holds back, and close the connection if the caller wants that', async () => {
    const { port, fail } = await payments()
    await fail({ status: 500 })
    const { socket, seen, reads, ends } = await caller(port)
    socket.write(
      'PUT /big HTTP/1.1\r\nHost: pay\r\nExpect: 100-continue\r\nConnection: close\r\nContent-Length: 3\r\n\r\n',
    )
    await reads(/100 Continue/)
    socket.write('abc')
    expect([await ends(), seen.text]).toEqual(['end', expect.stringContaining('500 Internal Server Error')])
  })

  it('are completed although the service closes the connection, which it takes for idle', async () => {
    const { port, fail, server, counts, call } = await payments()
    const { socket, reads } = await caller(port)
    await call('/') // the service has accepted both connections by now
    await fail({})
    socket.write('PUT /big HTTP/1.1\r\nHost: pay\r\nContent-Length: 6\r\n\r\nabc')
    await until('the head', () => counts['web-pay1']!.hooks['down']?.hit === 1)
    server.closeAllConnections()
    await waited(20)
    socket.write('def')
    await reads(/503[^]*Connection: close/)
  })

  it('hit a call of HTTP/2 on the same port too', async () => {
    const server = createHttp2Server((_, response) => response.end('fine'))
    const { port, order, counts, recorded } = await tapped([(await served(server)).port], 'http')
    await order(httpError({}))
    const session = connectHttp2(`http://127.0.0.1:${port}`)
    expect(await text(session.request({ ':path': '/' }))).toContain('Service Unavailable')
    session.destroy()
    expect(await recorded(1)).toEqual(['injected GET / 503'])
    expect(counts['web-pay1']).toMatchObject({ hooks: { down: { matched: 1 } }, unread: 0 })
  })
})
