/** What the tap does and reports only while timeouts are measured. */
import { createServer } from 'node:http'
import { createServer as createTcpServer, type Socket } from 'node:net'
import { describe, expect, it } from 'vitest'
import type { HookSetting } from '@shared/plan/faults/call-hook'
import type { IdleConnection } from '@shared/run/records/calls'
import { EXCHANGE, TRICKLE } from '../../../src-main/tap/messages'
import { until } from '../../until'
import { caller, served, tapped, waited } from './tapped'

const GET = 'GET /item HTTP/1.1\r\nHost: pay\r\n\r\n'
const SILENCE = { fault: 'lost-call', values: { as: 'silence', nth: 1 }, seed: 0, call: 'GET /item' }

async function timed(server: Parameters<typeof served>[0], speaks: 'http' | 'tcp' = 'http') {
  const tap = await tapped([(await served(server)).port], speaks)
  const idle: IdleConnection[] = []
  tap.listen((report) => idle.push(...(report.idle ?? [])))
  await tap.order({ type: 'time', hidesGiveUps: false })
  const arm = (hook: HookSetting, id = 'f') => tap.order({ type: 'arm', hooks: [{ id, link: 'web->pay', hook }] })
  const closed = async () => {
    await until('a close', () => tap.order({ type: 'waiting' }).then(() => idle.some(({ closedBy }) => closedBy)))
    return idle.filter(({ closedBy }) => closedBy)
  }
  /** Sends on a new connection, and resolves when the tap has seen it. */
  const send = async (text = GET) => {
    const used = () => tap.counts['web-pay1']?.used ?? 0
    const before = await tap.order({ type: 'waiting' }).then(used)
    const connection = await caller(tap.port)
    connection.socket.write(text)
    await until('the data', () => tap.order({ type: 'waiting' }).then(() => used() >= before + 2))
    return connection
  }
  return { ...tap, idle, arm, closed, send }
}

const answering = () => createServer({ keepAliveTimeout: 0 }, (_request, response) => response.end('ok'))

describe('a fault on the retries of a call', () => {
  it('hits one more call each time that the caller has given up, and lets others pass meanwhile', async () => {
    const { arm, send, recorded } = await timed(answering())
    await arm({ ...SILENCE, repeats: 'after-give-up' })
    const first = await send()
    await (await send()).reads(/ok$/)
    first.socket.resetAndDestroy()
    await recorded(2)
    const retry = await send()
    await (await send()).reads(/ok$/)
    retry.socket.resetAndDestroy()
    expect((await recorded(4)).map((call) => call.split(' ')[0])).toEqual([
      'answered',
      'given-up',
      'answered',
      'given-up',
    ])
  })

  it('hits all calls from the nth on', async () => {
    const { arm, send, recorded } = await timed(answering())
    await arm({ ...SILENCE, fault: 'http-error', values: { status: 503, nth: 2 }, repeats: 'always' })
    for (let count = 0; count < 3; count++) await send().then(({ reads }) => reads(/HTTP/))
    expect(await recorded(3)).toEqual(['answered GET /item 200', 'injected GET /item 503', 'injected GET /item 503'])
  })

  it('ends alone, and leaves the calls of other faults held', async () => {
    const { arm, send, order, recorded, calls } = await timed(answering())
    await arm(SILENCE, 'one')
    const first = await send()
    await arm(SILENCE, 'two')
    const second = await send()
    await order({ type: 'disarm', ids: ['one'] })
    expect(await first.ends()).toBe('ECONNRESET')
    await recorded(1)
    expect([calls.map(({ fault }) => fault), second.seen.ending]).toEqual([['one'], null])
  })
})

it('lets an answer trickle until the caller gives up', async () => {
  const { arm, send, recorded } = await timed(answering())
  await arm({ ...SILENCE, fault: TRICKLE, values: { nth: 1 } })
  const { socket, reads } = await send()
  await reads(/Content-Length: 1000000\r\n\r\n {3}/)
  socket.resetAndDestroy()
  expect(await recorded(1)).toEqual(['given-up GET /item'])
})

it('hides from a service that its caller has left, until it is told to stop', async () => {
  const sockets: Socket[] = []
  const { order, send, recorded } = await timed(createServer(({ socket }) => sockets.push(socket)))
  await order({ type: 'time', hidesGiveUps: true })
  const { socket } = await send()
  await until('the request', () => sockets.length === 1)
  socket.resetAndDestroy()
  await recorded(1)
  await waited(100)
  expect(sockets[0]!.destroyed).toBe(false)
  await order({ type: 'time', hidesGiveUps: false })
  await until('the close', () => sockets[0]!.destroyed)
})

describe('idle connections', () => {
  it.each(['caller', 'server'] as const)('are reported with their idle time when the %s closes one', async (side) => {
    const sockets: Socket[] = []
    const { send, closed } = await timed(answering().on('connection', (socket) => sockets.push(socket)))
    const { socket, reads } = await send()
    await reads(/ok$/)
    await waited(200)
    ;(side === 'caller' ? socket : sockets.at(-1)!).end()
    const [{ closedBy, idleMs }] = (await closed()) as [IdleConnection]
    expect([closedBy, idleMs >= 195]).toEqual([side, true])
  })

  it('do not include one that is given up while its call waits', async () => {
    const { arm, send, recorded, idle } = await timed(answering())
    await arm(SILENCE)
    const { socket } = await send()
    await waited(200)
    socket.resetAndDestroy()
    await recorded(1)
    expect(idle.filter(({ closedBy }) => closedBy)).toEqual([])
  })

  it('are closed on order, while those with a call stay open', async () => {
    const { arm, send, order } = await timed(answering())
    const unused = await send()
    await unused.reads(/ok$/)
    await arm(SILENCE)
    const held = await send()
    await order({ type: 'close-idle', link: 'web->pay' })
    expect([await unused.ends(), held.seen.ending]).toEqual(['end', null])
  })
})

it('takes an exchange of data for a call on a connection that it can not read', async () => {
  const arrived: string[] = []
  const echo = createTcpServer((socket) =>
    socket.on('data', (data) => arrived.push(String(data)) && socket.write(data)),
  )
  const { arm, send, recorded, calls } = await timed(echo, 'tcp')
  const { socket, reads } = await send('~ one\n')
  await reads(/one/)
  await arm({ ...SILENCE, call: EXCHANGE })
  socket.write('~ two\n')
  await waited(100)
  socket.end()
  expect(await recorded(2)).toEqual(['answered', 'given-up'])
  expect([arrived, calls[1]!.fault]).toEqual([['~ one\n'], 'f'])
})
