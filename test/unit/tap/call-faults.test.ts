/** The faults of the catalogue on single HTTP calls, set by a plan or armed by name, between real sockets. */
import { createServer } from 'node:http'
import { describe, expect, it } from 'vitest'
import type { FaultValues } from '@shared/plan/plan'
import { serviceAnswerOf } from '@shared/run/records/call-outcomes'
import { type ArmedFault, type ArmedHit, CallWatch } from '../../../src-main/cluster/call-watch'
import { until } from '../../until'
import { addressOf, caller, served, tapped } from './tapped'

const post = (path: string): string => `POST ${path} HTTP/1.1\r\nHost: pay\r\nContent-Length: 0\r\n\r\n`

/** Starts a tap in front of replicas that note each call. They refuse `/taken`, and answer `/empty` without a body and `/slow` on request. */
async function payments(replicas = 1) {
  const arrived: string[] = []
  const slow: (() => void)[] = []
  const replica = () =>
    createServer(({ url }, response) => {
      arrived.push(url!)
      if (url === '/slow') slow.push(() => response.end())
      else if (url === '/taken') response.writeHead(409).end('taken')
      else if (url === '/empty') response.writeHead(204).end()
      else response.writeHead(201, { 'content-length': url!.length + 2 }).end(`<${url}>`)
    })
  const servers = await Promise.all(Array.from({ length: replicas }, () => served(replica())))
  const ports = servers.map(({ port }) => port)
  const tap = await tapped(ports, 'http')
  const { routes } = addressOf(tap.port, ports, 'http')

  async function begin(fault: string, values: FaultValues): Promise<void> {
    for (const { proxy } of routes) await tap.order({ type: 'hook', proxy, id: 'f', hook: { fault, values, seed: 1 } })
  }
  /** Sends one call on a new connection. Resolves with its status, or with how the connection ended. */
  async function send(path: string): Promise<string> {
    const { socket, seen } = await caller(tap.port)
    socket.write(post(path))
    const result = (): string | null => /(?<=^HTTP\/1.1 )\d{3}/.exec(seen.text)?.[0] ?? seen.ending
    await until('its end', () => result() !== null)
    return result()!
  }
  async function sendAll(...paths: string[]): Promise<string[]> {
    const results: string[] = []
    for (const path of paths) results.push(await send(path))
    return results
  }
  const relay = {
    tellAll: tap.order,
    listen: tap.listen,
    routeOf: (proxy: string) => ({ route: routes.find((route) => route.proxy === proxy)! }) as never,
  }
  const hits: ArmedHit[] = []
  const arm = (...faults: Omit<ArmedFault, 'link'>[]) =>
    CallWatch.begin(
      relay,
      faults.map((fault) => ({ link: 'web->pay', ...fault })),
      (hit) => hits.push(hit),
    )
  return { ...tap, arrived, slow, begin, sendAll, arm, hits }
}

describe('behind a pipelined call', () => {
  const PIPELINE = post('/before') + post('/charges') + post('/after')

  it.each([
    ['reset', 'cut'],
    ['silence', 'given-up'],
  ])('that is lost with a %s, no call arrives, and the one ahead is answered', async (as, ending) => {
    const { port, begin, arrived, recorded, calls } = await payments()
    await begin('lost-call', { as, route: '/charges' })
    const { socket, reads } = await caller(port)
    socket.write(PIPELINE)
    await reads(/<\/before>$/)
    if (as === 'silence') socket.resetAndDestroy()
    expect(await recorded(3)).toEqual(['answered POST /before 201', `${ending} POST /charges`, `${ending} POST /after`])
    expect(arrived).toEqual(['/before'])
    expect(calls.map(({ fault, isWithheld }) => ({ fault, isWithheld }))).toEqual([
      {},
      { fault: 'f', isWithheld: true },
      { isWithheld: true },
    ])
  })

  it('that is lost first in line, the calls of the same packet are recorded too', async () => {
    const { port, begin, arrived, recorded } = await payments()
    await begin('lost-call', { as: 'reset', route: '/before' })
    const { socket, ends } = await caller(port)
    socket.write(PIPELINE)
    expect([await ends(), arrived]).toEqual(['ECONNRESET', []])
    expect(await recorded(3)).toEqual(['cut POST /before', 'cut POST /charges', 'cut POST /after'])
  })

  it('whose answer is lost, the calls have arrived, and get no answer', async () => {
    const { port, begin, arrived, recorded, calls } = await payments()
    await begin('lost-answer', { as: 'reset', route: '/charges' })
    const { socket, seen, ends } = await caller(port)
    socket.write(PIPELINE)
    await ends()
    expect(await recorded(3)).toEqual(['answered POST /before 201', 'cut POST /charges', 'cut POST /after'])
    expect([arrived, seen.text.match(/<.*?>/g) ?? []]).toEqual([['/before', '/charges', '/after'], ['</before>']])
    expect(calls.filter(({ isWithheld }) => isWithheld)).toEqual([])
  })
})

describe('an answer that is stopped after its head', () => {
  const HEAD = /^HTTP\/1.1 201 [^<]*content-length: 10\r\n[^<]*\r\n\r\n$/

  it('stalls without a byte of its body, until the caller gives up', async () => {
    const { port, begin, recorded, counts } = await payments()
    await begin('stalled-answer', {})
    const { socket, seen, reads } = await caller(port)
    socket.write(post('/charges'))
    await reads(/\r\n\r\n/)
    await until('the report', () => counts['web-pay1']!.hooks['f']!.hit === 1)
    expect(seen).toEqual({ text: expect.stringMatching(HEAD), ending: null })
    socket.resetAndDestroy()
    expect(await recorded(1)).toEqual(['given-up POST /charges 201'])
  })

  it.each([
    ['/charges', HEAD, 'cut POST /charges 201'],
    ['/empty', /^HTTP\/1.1 204 (?![^]*\r\n\r\n)/, 'cut POST /empty'],
  ])('of %s is never complete when it is cut off', async (path, text, call) => {
    const { port, begin, recorded, arrived, counts } = await payments()
    await begin('cut-answer', { route: path })
    const { socket, seen, ends, reads } = await caller(port)
    socket.write(post('/other'))
    await reads(/<\/other>$/)
    seen.text = ''
    socket.write(post(path))
    expect([await ends(), seen.text, arrived]).toEqual(['end', expect.stringMatching(text), ['/other', path]])
    expect(await recorded(2)).toEqual(['answered POST /other 201', call])
    expect(counts['web-pay1']!.closedFor).toEqual({ fault: 1 })
  })
})

it.each([
  ['lost-answer', { as: 'reset' }, undefined],
  ['lost-answer', { as: 'silence' }, undefined],
  ['lost-answer', { as: '504' }, 504],
  ['stalled-answer', {}, 409],
  ['cut-answer', {}, 409],
])('%s %j records what the service has answered, beside what the caller got', async (fault, values, status) => {
  const { port, begin, recorded, calls, counts } = await payments()
  await begin(fault, values)
  const { socket } = await caller(port)
  socket.write(post('/taken'))
  await until('the hit', () => counts['web-pay1']?.hooks['f']?.hit === 1)
  socket.resetAndDestroy()
  await recorded(1)
  expect([calls[0]!.status, serviceAnswerOf(calls[0]!)]).toEqual([status, { status: 409 }])
})

it('a call that never arrives has no answer of the service', async () => {
  const { begin, sendAll, recorded, calls } = await payments()
  await begin('http-error', { status: 409 })
  await sendAll('/charges')
  expect([await recorded(1), serviceAnswerOf(calls[0]!)]).toEqual([['injected POST /charges 409'], null])
})

it('a connection stays silent although its caller sends more calls than the tap follows', async () => {
  const { port, begin, counts, order, traffic } = await payments()
  await begin('lost-answer', { as: 'silence', first: 1 })
  const { socket, seen } = await caller(port)
  socket.write(post('/charges'))
  await until('the hit', () => counts['web-pay1']?.hooks['f']?.hit === 1)
  const more = post('/slow').repeat(10_010)
  socket.write(more)
  await until('all data', () => traffic.reduce((sum, { sentBytes }) => sum + sentBytes, 0) > more.length)
  await order({ type: 'waiting' })
  expect([seen, counts['web-pay1']!.unread]).toEqual([{ text: '', ending: null }, 0])
})

describe('on a link with two replicas', () => {
  const CALLS = ['/charges', '/other', '/other', '/charges', '/charges', '/charges']

  it.each([
    ['http-error', { status: 503, first: 2 }, ['503', '201', '201', '503', '201', '201']],
    ['lost-answer', { as: '200', nth: 3 }, ['201', '201', '201', '201', '200', '201']],
    ['lost-answer', { as: '504', nth: 3 }, ['201', '201', '201', '201', '504', '201']],
  ])('%s with %j counts the calls to both together', async (fault, values, results) => {
    const { begin, sendAll } = await payments(2)
    await begin(fault, { ...values, route: '/charges' })
    expect(await sendAll(...CALLS)).toEqual(results)
  })
})

it('a fault that fits no call remembers the names that passed, without their ids', async () => {
  const { begin, sendAll, recorded, counts } = await payments()
  await begin('lost-answer', { as: 'reset', statement: 'POST' })
  expect(await sendAll('/orders/1', '/orders/2', '/charges')).toEqual(['201', '201', '201'])
  await recorded(3)
  const others = ['POST /orders/{id}', 'POST /charges']
  expect(counts['web-pay1']!.hooks['f']).toEqual({ offered: 0, matched: 0, hit: 0, others })
})

describe('armed faults', () => {
  const call = 'POST /orders/{id}'

  it('count from arming, over all replicas, and also count the calls that another one hits', async () => {
    const { arm, sendAll, arrived, hits } = await payments(2)
    await sendAll('/orders/0')
    const watch = await arm(
      { id: 'a', call, nth: 1, fault: 'lost-call', values: { as: 'reset' } },
      { id: 'b', call, nth: 2, fault: 'lost-answer', values: { as: '504' } },
      { id: 'c', call, nth: 3, fault: 'http-error' },
      { id: 'missed', call: 'POST /orders', nth: 1, fault: 'lost-call' },
    )
    const paths = ['/orders/1', '/orders/2', '/orders/3', '/orders/4']
    expect(await sendAll(...paths)).toEqual(['ECONNRESET', '504', '503', '201'])
    expect(arrived).toEqual(['/orders/0', '/orders/2', '/orders/4'])
    const seen = await watch.read()
    expect(seen.calls.map(({ fault }) => fault)).toEqual(['a', 'b', 'c', undefined])
    expect(hits.map(({ id, caller, callee }) => `${id} ${caller} ${callee}`)).toEqual([
      'a web pay2',
      'b web pay1',
      'c web pay2',
    ])
    expect([seen.hits, seen.open]).toEqual([hits, []])
  })

  it('hit a call whose id is a word that the request has sent', async () => {
    const { arm, sendAll } = await payments()
    await arm({ id: 'f', call, words: ['alice'], nth: 1, fault: 'http-error' })
    expect(await sendAll('/orders/open', '/orders/alice')).toEqual(['201', '503'])
  })

  it('hold an answer after the call has acted, and reset its connection when they are disarmed', async () => {
    const { port, arm, sendAll, arrived, hits, counts } = await payments()
    const watch = await arm(
      { id: 'held', call, nth: 1, fault: 'lost-answer' },
      { id: 'later', call, nth: 2, fault: 'lost-call' },
    )
    const { socket, seen, ends } = await caller(port)
    socket.write(post('/orders/1'))
    await until('the hit', () => hits.length === 1)
    expect([arrived, seen]).toEqual([['/orders/1'], { text: '', ending: null }])
    expect(await watch.read()).toMatchObject({ calls: [], open: [{ link: 'web->pay', request: 'POST /orders/1' }] })
    await watch.disarm()
    expect([await ends(), seen.text, await sendAll('/orders/2')]).toEqual(['ECONNRESET', '', ['201']])
    expect(await watch.read()).toMatchObject({ calls: [{ ending: 'cut', fault: 'held' }, { status: 201 }], open: [] })
    expect(counts['web-pay1']!.closedFor).toEqual({ silence: 1 })
  })

  it.each([
    [true, '504'],
    [false, '200'],
  ])('with isPoll %s give a call that was waiting already the status %s', async (isPoll, status) => {
    const { arm, sendAll, slow } = await payments()
    const answered = sendAll('/slow')
    await until('its arrival', () => slow.length === 1)
    await arm({ id: 'f', call: 'POST /slow', nth: 1, fault: 'lost-answer', values: { as: '504' }, isPoll })
    slow[0]!()
    expect(await answered).toEqual([status])
  })
})
