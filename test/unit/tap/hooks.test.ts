/** The tap offers calls to a fault of this test's own, before the request or before the answer, and does what it says. */
import { createServer, type RequestListener } from 'node:http'
import { type AddressInfo, createServer as createTcpServer, type Server } from 'node:net'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { CallAction, CallHook, OfferedCall } from '@shared/plan/faults/call-hook'
import { CallPerformer } from '../../../src-main/faults/calls'
import { until } from '../../until'
import { addressOf, caller, served, tapped, waited } from './tapped'

const TIMEOUT: CallAction = { kind: 'error', status: 504 }
const post = (path: string): string => `POST ${path} HTTP/1.1\r\nHost: pay\r\nContent-Length: 0\r\n\r\n`
const statusesIn = (text: string): string[] => text.match(/(?<=HTTP\/1.1 )\d+/g) ?? []

/** Starts a fault on the calls of `/charges` in front of a server, and connects a caller. */
async function faulty(server: Server, before: CallHook['before'], act: (call: OfferedCall) => CallAction | null) {
  const hook = { before, act: (_: unknown, call: OfferedCall) => act(call) } as CallHook
  const tap = await tapped([(await served(server)).port], 'http', undefined, { lose: { hook } })
  const setting = { fault: 'lose', values: { share: 1, route: '/charges' }, seed: 1 }
  await tap.order({ type: 'hook', proxy: 'web-pay1', id: 'f', hook: setting })
  return { ...tap, ...(await caller(tap.port)) }
}

/** A service that notes each call, and by default answers it with 201 and its path. */
function payments(handle: RequestListener = ({ url }, response) => response.writeHead(201).end(`<${url}>`)) {
  const arrived: string[] = []
  return { arrived, server: createServer(handle).on('request', ({ url }) => arrived.push(url!)) }
}

/** A server that answers each request with these bytes, one at a time. */
const trickling = (answer: string, isClosing = false): Server =>
  createTcpServer({ noDelay: true }, (socket) =>
    socket.on('data', async () => {
      for (const byte of answer) await new Promise((resolve) => socket.write(byte, () => setTimeout(resolve)))
      if (isClosing) socket.end()
    }),
  )

describe('a fault before the answer', () => {
  it('replaces the answers to calls that the service has carried out, and keeps the order and the connection', async () => {
    const { server, arrived } = payments()
    const offered: OfferedCall[] = []
    const { socket, seen, reads, recorded, counts } = await faulty(server, 'answer', (call) => {
      offered.push(call)
      return TIMEOUT
    })
    socket.write(post('/one') + post('/charges') + post('/two'))
    await reads(/<\/two>[^]*0\r\n\r\n/)
    expect(arrived).toEqual(['/one', '/charges', '/two'])
    expect([statusesIn(seen.text), seen.text.includes('</charges>')]).toEqual([['201', '504', '201'], false])
    expect(offered).toEqual([{ name: 'POST /charges', status: 201 }])
    expect(await recorded(3)).toEqual([
      'answered POST /one 201',
      'injected POST /charges 504',
      'answered POST /two 201',
    ])
    expect([counts['web-pay1']!.hooks, seen.ending]).toEqual([{ f: { offered: 1, matched: 1, hit: 1 } }, null])
  })

  it('changes no byte of an answer that its hook leaves alone', async () => {
    const answer = 'HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 402 Pay\r\nContent-Length: 2\r\n\r\nno'
    const onSuccess = ({ status }: OfferedCall) => (status === 201 ? TIMEOUT : null)
    const { socket, seen, reads, recorded, counts } = await faulty(trickling(answer), 'answer', onSuccess)
    socket.write(post('/charges'))
    await reads(/no$/)
    expect([seen.text, await recorded(1)]).toEqual([answer, ['answered POST /charges 402']])
    expect(counts['web-pay1']!.hooks).toEqual({ f: { offered: 1, matched: 0, hit: 0 } })
  })

  it.each([
    ['has a length', 'HTTP/1.1 201 OK\r\nContent-Length: 4\r\n\r\npaid', 'keep-alive'],
    ['ends with its connection', 'HTTP/1.0 201 OK\r\n\r\npaid', 'close'],
    ['changes the protocol', 'HTTP/1.1 101 OK\r\nUpgrade: paid\r\n\r\n', 'close'],
  ])('lets no byte through of an answer that %s', async (_, answer, connection) => {
    const server = trickling(answer, answer.includes('1.0'))
    const { socket, seen, reads } = await faulty(server, 'answer', () => TIMEOUT)
    socket.write(post('/charges'))
    await reads(/Faultline/)
    expect(seen.text).toMatch(new RegExp(String.raw`^HTTP/1.1 504 [^]*Connection: ${connection}\r\n\r\n\{.*\}\n$`))
  })

  it.each([
    [TIMEOUT, 'end', /^HTTP\/1.1 504 [^]*Connection: close\r\n\r\n\{.*\}\n$/, 'injected POST /charges 504'],
    [{ kind: 'reset' }, 'ECONNRESET', /^$/, 'cut POST /charges'],
  ] as const)('carries out %j on an answer that never ends', async (action, ending, text, call) => {
    let isStreaming = true
    const { server } = payments((_, response) => response.on('close', () => (isStreaming = false)).write('data: 1\n\n'))
    const { socket, seen, ends, recorded } = await faulty(server, 'answer', () => action)
    socket.write(post('/charges'))
    expect([await ends(), seen.text, await recorded(1)]).toEqual([ending, expect.stringMatching(text), [call]])
    await until('the end of the stream', () => !isStreaming)
  })

  describe('whose service dies in the middle of the body', () => {
    const dying = (): Server => trickling('HTTP/1.1 201 OK\r\nContent-Length: 4\r\n\r\npa', true)

    it('still sends its error', async () => {
      const { socket, seen, ends } = await faulty(dying(), 'answer', () => TIMEOUT)
      socket.write(post('/charges'))
      expect([await ends(), statusesIn(seen.text)]).toEqual(['end', ['504']])
    })

    it('still keeps its silence', async () => {
      const { socket, seen, recorded, counts } = await faulty(dying(), 'answer', () => ({ kind: 'silence' }))
      socket.write(post('/charges'))
      await until('the hit', () => counts['web-pay1']!.hooks['f']!.hit === 1)
      await waited(50)
      expect(seen).toEqual({ text: '', ending: null })
      socket.end()
      expect(await recorded(1)).toEqual(['given-up POST /charges'])
    })
  })

  it('hits no call whose caller has given up', async () => {
    let answer = (): unknown => undefined
    const { server, arrived } = payments((_, response) => (answer = () => response.end()))
    Object.assign(server, { httpAllowHalfOpen: true })
    const { socket, reads, recorded, counts } = await faulty(server, 'answer', () => TIMEOUT)
    socket.write(post('/charges'))
    await until('the call', () => arrived.length === 1)
    await waited(20)
    socket.end()
    await recorded(1)
    answer()
    await reads(/200/)
    expect([await recorded(1), counts['web-pay1']!.hooks['f']!.offered]).toEqual([['given-up POST /charges'], 0])
  })
})

describe.each([
  ['request', []],
  ['answer', ['/charges']],
] as const)('a fault before the %s', (before, expected) => {
  it('resets the connection, which counts as closed by the lab', async () => {
    const { server, arrived } = payments()
    const { socket, seen, ends, recorded, counts } = await faulty(server, before, () => ({ kind: 'reset' }))
    socket.write(post('/charges'))
    expect([await ends(), seen.text, arrived]).toEqual(['ECONNRESET', '', expected])
    expect([await recorded(1), counts['web-pay1']!.closedFor]).toEqual([['cut POST /charges'], { fault: 1 }])
  })

  it('hits no call behind the one that it has reset', async () => {
    const { socket, ends, recorded, counts } = await faulty(payments().server, before, () => ({ kind: 'reset' }))
    socket.write(post('/charges').repeat(3))
    await ends()
    await recorded(1)
    const { hooks, closedFor } = counts['web-pay1']!
    expect([hooks, closedFor]).toEqual([{ f: { offered: 1, matched: 1, hit: 1 } }, { fault: 1 }])
  })

  it('leaves a caller that has half-closed in silence, until the run ends', async () => {
    const silence = await faulty(payments().server, before, () => ({ kind: 'silence' }))
    const { tap, socket, seen, ends, order, recorded, counts } = silence
    // Its close has to count as prompt, however busy the machine is.
    const clock = vi.spyOn(process.hrtime, 'bigint').mockReturnValue(process.hrtime.bigint())
    onTestFinished(() => clock.mockRestore())
    socket.end(post('/charges'))
    await until('the hit', () => counts['web-pay1']!.hooks['f']!.hit === 1)
    await waited(50)
    expect(seen).toEqual({ text: '', ending: null })
    await order({ type: 'finish' })
    expect(await recorded(1)).toEqual(['open POST /charges'])
    await tap.close()
    expect(await ends()).toBe('end')
  })

  it('leaves the caller in silence until it gives up, even if the service closes the connection', async () => {
    const { server, arrived } = payments()
    const { socket, seen, reads, ends, recorded, counts } = await faulty(server, before, () => ({ kind: 'silence' }))
    socket.write(post('/one'))
    await reads(/0\r\n\r\n/)
    seen.text = ''
    socket.write(post('/charges'))
    await until('the hit', () => counts['web-pay1']!.hooks['f']!.hit === 1)
    server.closeAllConnections()
    await waited(50)
    expect([seen, arrived.slice(1)]).toEqual([{ text: '', ending: null }, expected])
    socket.end()
    expect([await ends(), (await recorded(2))[1]]).toEqual(['end', 'given-up POST /charges'])
  })
})

it('a silence does not outlast its run on a port that stays open', async () => {
  const { server } = payments()
  const { tap, port, socket, ends, counts } = await faulty(server, 'request', () => ({ kind: 'silence' }))
  socket.write(post('/charges'))
  await until('the hit', () => counts['web-pay1']!.hooks['f']!.hit === 1)
  await tap.configure({
    originNs: null,
    addresses: [addressOf(port, [(server.address() as AddressInfo).port], 'http')],
  })
  expect(await ends()).toBe('end')
})

it('the undo of http-error that earlier releases have stored ends the fault', async () => {
  const setHook = vi.fn()
  const performer = new CallPerformer({ system: {}, relay: { setHook } } as never, null as never)
  await performer.undo({ method: 'TAP', path: 'web-pay1', body: { id: 'f', error: null } })
  expect(setHook.mock.calls).toEqual([['web-pay1', 'f', null]])
})
