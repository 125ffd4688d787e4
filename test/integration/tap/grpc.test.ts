/**
 * Real gRPC clients and servers in three languages, with and without the tap between them.
 *
 * Each order begins with `grpc`. `serve` starts a server and answers with its port. `connect PORT CONFIG` replaces the
 * channel. `call CALL…` makes calls at the same time, each written as `METHOD DEADLINE_MS MESSAGE…`. A call's result is
 * `0:BYTES_RECEIVED`, or the number of its code. `Pay` and `Look` are unary, and `Chat` streams both ways. The server
 * echoes a message, but answers `get=N` with N bytes and `fail=N` with that code. A client sends `put=N` as N bytes.
 */
import { existsSync } from 'node:fs'
import { describe, expect, it, type TestContext } from 'vitest'
import type { FaultValues } from '@shared/plan/plan'
import type { Speaks } from '@shared/protocols/protocols'
import { SLOW_ANSWER, TRICKLE } from '../../../src-main/tap/messages'
import { driversFolder } from '../../runner/drivers.mjs'
import { COMMANDS, programs, sourceOf, tapBefore } from './drivers'

const LANGUAGES = ['node', 'python', 'go'] as const
type Language = (typeof LANGUAGES)[number]

const PEERS = {
  ...COMMANDS,
  node: [process.execPath, sourceOf('grpc-peer.mjs')],
  python: [...COMMANDS.python.slice(0, -1), sourceOf('grpc_peer.py')],
}
const [clients, servers] = [programs(PEERS), programs(PEERS)]

/** a deadline that no call reaches */
const LONG = 60_000
const [PAY, LOOK] = ['GRPC /shop.v1.Shop/Pay', 'GRPC /shop.v1.Shop/Look']
/** larger than the windows with which a connection begins */
const BIG = 300_000
const HEALTHY = [`Look ${LONG} get=${BIG}`, `Look ${LONG} put=${BIG}`]
const HEALTHY_RESULTS = `0:${BIG} 0:${BIG}`

async function pair(client: Language, server: Language, context: TestContext, speaks: Speaks = 'grpc', config = {}) {
  context.skip(!existsSync(driversFolder('node')), 'the set-up has no drivers for node')
  const order = clients(client, context)
  const port = Number((await servers(server, context)('grpc', 'serve')).slice(3))
  const tap = await tapBefore(port, speaks)
  const connect = (to: number) => order('grpc', 'connect', to, JSON.stringify(config))
  const call = async (...calls: string[]) => (await order('grpc', 'call', ...calls)).slice(3)
  await connect(tap.port)
  expect(await call(`Look ${LONG} hello`)).toBe('0:5')
  const ended = async (count: number) => (await tap.recorded(count), tap.calls.splice(0))
  const [{ connection }] = await ended(1)
  return { tap, call, ended, connection, bypass: () => connect(port) }
}

const PAIRS = LANGUAGES.flatMap((client) => LANGUAGES.map((server) => [client, server] as const))
/** Each language is a client and a server once. */
const RING = LANGUAGES.map((client, at) => [client, LANGUAGES[(at + 1) % LANGUAGES.length]!] as const)

describe.for(PAIRS)('%s calling %s', ([client, server]) => {
  it('gets the same results as without the tap, which records each call', async (context) => {
    const { call, ended, bypass, tap } = await pair(client, server, context, client === server ? 'tcp' : 'grpc')
    const calls = [`Pay ${LONG} fail=5`, ...HEALTHY, `Chat ${LONG} a bb get=${BIG}`, `Chat ${LONG} fail=14`]
    const results: string[] = []
    for (const one of calls) results.push(await call(one))
    const records = await ended(calls.length)
    await bypass()
    expect(results.join(' ')).toBe(`5 ${HEALTHY_RESULTS} 0:${BIG + 3} 14`)
    expect(await call(...calls)).toBe(results.join(' '))
    expect(records).toMatchObject([
      { request: PAY, protocol: 'grpc', kind: 'opaque', ending: 'answered', status: 404, error: 'NOT_FOUND' },
      { request: LOOK, ending: 'answered', status: 200 },
      { request: LOOK, ending: 'answered', status: 200 },
      { ending: 'answered', status: 200, isStreaming: true },
      { ending: 'answered', status: 503, error: 'UNAVAILABLE' },
    ])
    expect(records[0]!.deadlineMs! / LONG).toBeCloseTo(1, 0)
    expect(tap.unread()).toBe(0)
  })

  it('a fault hits one call, and the others on its connection go on', async (context) => {
    const { call, ended, tap, connection } = await pair(client, server, context)
    const faults: [string, FaultValues, string, object][] = [
      ['grpc-error', { code: 'ABORTED' }, '10', { ending: 'injected', error: 'ABORTED', isWithheld: true }],
      ['http-error', { status: 503 }, '14', { ending: 'injected', status: 503, error: 'UNAVAILABLE' }],
      ['lost-call', { as: 'reset' }, '14', { ending: 'cut', isWithheld: true }],
      ['lost-answer', { as: 'reset' }, '14', { ending: 'cut' }],
      ['lost-answer', { as: '504' }, '4', { ending: 'injected', error: 'DEADLINE_EXCEEDED' }],
      ['lost-answer', { as: '200' }, '0:0', { ending: 'injected', status: 200 }],
      ['cut-answer', {}, '14', { ending: 'cut' }],
      [SLOW_ANSWER, { ms: 50 }, `0:${BIG}`, { ending: 'answered', status: 200 }],
    ]
    for (const [fault, values, result, record] of faults) {
      await tap.once(fault, { ...values, route: '/shop.v1.Shop/Pay' })
      expect(await call(`Pay ${LONG} put=${BIG}`, ...HEALTHY), fault).toBe(`${result} ${HEALTHY_RESULTS}`)
      const records = await ended(3)
      expect(records.filter(({ fault }) => fault)).toMatchObject([{ request: PAY, ...record }])
      expect(records.map((one) => one.connection)).toEqual([connection, connection, connection])
    }

    for (const fault of ['lost-call', 'lost-answer', 'stalled-answer', TRICKLE]) {
      await tap.once(fault, { as: 'silence', route: '/shop.v1.Shop/P*' })
      const results = call(`Pay ${LONG} put=${BIG}`, ...HEALTHY)
      const healthy = { request: LOOK, status: 200 }
      expect(await ended(2)).toMatchObject([healthy, healthy])
      await tap.endSilence()
      const code = fault === TRICKLE && client === 'go' ? 13 : 14 // grpc-go reports the incomplete message
      expect(await results, fault).toBe(`${code} ${HEALTHY_RESULTS}`)
      expect(await ended(1)).toMatchObject([{ request: PAY, ending: 'cut', connection }])
    }

    await tap.once('lost-answer', { as: 'reset' })
    expect(await call(`Chat ${LONG} a b`)).toBe('14')
    expect(await call(...HEALTHY)).toBe(HEALTHY_RESULTS)
    expect((await ended(3)).map((one) => one.connection)).toEqual([connection, connection, connection])
    expect(tap.unread()).toBe(0)
  })
})

describe.for(RING)('%s calling %s', ([client, server]) => {
  it('a silent call is given up at its deadline', async (context) => {
    const { call, ended, tap } = await pair(client, server, context)
    for (const fault of ['lost-call', 'lost-answer']) {
      await tap.once(fault, { as: 'silence' })
      expect(await call('Pay 700 hello')).toBe('4')
      expect(await ended(1)).toMatchObject([{ request: PAY, ending: 'given-up' }])
    }
    expect(await call(...HEALTHY)).toBe(HEALTHY_RESULTS)
  })

  it('a retry policy waits as long as Retry-After says, and its tries have the same fingerprint', async (context) => {
    const retryPolicy = { maxAttempts: 2, initialBackoff: '0.001s', maxBackoff: '0.001s', backoffMultiplier: 1 }
    const name = [{ service: 'shop.v1.Shop' }]
    const config = { methodConfig: [{ name, retryPolicy: { ...retryPolicy, retryableStatusCodes: ['UNAVAILABLE'] } }] }
    const { call, ended, tap } = await pair(client, server, context, 'http', config)
    await tap.order({ type: 'fingerprint', salt: 'salt' })
    await tap.once('http-error', { status: 503, retryAfter: 300 })
    expect(await call(`Pay ${LONG} hello`)).toBe('0:5')
    expect(await call(`Pay ${LONG} other`)).toBe('0:5')
    const [first, retry, other] = await ended(3)
    expect((retry!.atNs - first!.atNs) / 1e6).toBeGreaterThan(290)
    expect(retry!.fingerprints!.request).toEqual({ body: expect.any(String) })
    expect(other!.fingerprints!.request).not.toEqual(retry!.fingerprints!.request)
    // On a busy computer, the error may come before the whole request.
    expect([undefined, retry!.fingerprints!.request]).toContainEqual(first!.fingerprints?.request)
  })
})

// Both clients ping when data arrives, and both servers allow two pings that are too early.
it.for([
  ['python', 'go'],
  ['go', 'python'],
] as const)('late data makes %s ping, but %s keeps the connection', async ([client, server], context) => {
  const { call, ended, tap, connection } = await pair(client, server, context)
  await tap.once(TRICKLE, {})
  expect(await call('Pay 1500 hello')).toBe('4')
  expect(await call(...HEALTHY)).toBe(HEALTHY_RESULTS)
  expect(await ended(3)).toMatchObject([{ ending: 'given-up' }, { connection }, { connection }])
})
