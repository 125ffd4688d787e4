/** The reader of HTTP/2 and gRPC on bytes that are made here: header compression, frames, and what a call shows. */
import fc from 'fast-check'
import hpack from 'hpack.js'
import { describe, expect, it } from 'vitest'
import { callName } from '@shared/protocols/call-name'
import { routeMatcher } from '@shared/protocols/route'
import { expectedOf } from '../../../src-main/tap/protocols'
import { PREFACE } from '../../../src-main/tap/protocols/http2/frames'
import { encodeStandalone, HeaderDecoder } from '../../../src-main/tap/protocols/http2/headers'
import { itReads, play, type Script, type Turn } from './reader-properties'

type Fields = Record<string, string>

const number = (value: number, bytes = 4): Buffer => Buffer.from(value.toString(16).padStart(2 * bytes, '0'), 'hex')
const frame = (type: number, flags: number, stream: number, ...parts: Buffer[]): Buffer => {
  const payload = Buffer.concat(parts)
  return Buffer.concat([number(payload.length, 3), Buffer.from([type, flags]), number(stream), payload])
}
const SETTINGS = frame(4, 0, 0)
const OPENING: Turn[] = [
  ['caller', Buffer.concat([PREFACE, SETTINGS])],
  ['service', SETTINGS],
]

/** Returns a function that makes the header frames of one side, with a table and Huffman codes. */
function headerFrames(isSplit = false) {
  const compressor = hpack.compressor.create({ table: { maxSize: 4_096 } })
  return (stream: number, fields: Fields, isLast = false): Buffer => {
    compressor.write(Object.entries(fields).map(([name, value]) => ({ name, value })))
    const block: Buffer = compressor.read()
    if (!isSplit) return frame(1, 4 | +isLast, stream, block)
    const paddedWithPriority = [number(2, 1), Buffer.alloc(5), block.subarray(0, 1), Buffer.alloc(2)]
    return Buffer.concat([
      frame(1, 8 | 32 | +isLast, stream, ...paddedWithPriority),
      frame(9, 4, stream, block.subarray(1)),
    ])
  }
}

const message = (bytes: number): Buffer => Buffer.concat([number(0, 1), number(bytes), Buffer.alloc(bytes, 7)])
const grpcHead = (path: string, more: Fields = {}): Fields => ({
  ...{ ':method': 'POST', ':path': path, 'content-type': 'application/grpc+proto' },
  ...more,
})
const OK = { ':status': '200' }

describe('header blocks', () => {
  const ASKED = ':method GET, :scheme http, :path /, :authority www.example.com'
  const REQUESTS = [
    ASKED,
    `${ASKED}, cache-control no-cache`,
    ':method GET, :scheme https, :path /index.html, :authority www.example.com, custom-key custom-value',
  ]
  const answered = (status: number, second: number): string =>
    `:status ${status}, cache-control private, date Mon, 21 Oct 2013 20:13:${second} GMT, location https://www.example.com`

  it.each([
    [
      'C.3',
      '828684410f7777772e6578616d706c652e636f6d 828684be58086e6f2d6361636865 828785bf400a637573746f6d2d6b65790c637573746f6d2d76616c7565',
      REQUESTS,
    ],
    [
      'C.4',
      '828684418cf1e3c2e5f23a6ba0ab90f4ff 828684be5886a8eb10649cbf 828785bf408825a849e95ba97d7f8925a849e95bb8e8b4bf',
      REQUESTS,
    ],
    [
      'C.6, after an update to its table of 256 bytes',
      '3fe101488264025885aec3771a4b6196d07abe941054d444a8200595040b8166e082a62d1bff6e919d29ad171863c78f0b97c8e9ae82ae43d3 4883640effc1c0bf ' +
        '88c16196d07abe941054d444a8200595040b8166e084a62d1bffc05a839bd9ab77ad94e7821dd7f2e6c7b335dfdfcd5b3960d5af27087f3672c1ab270fb5291f9587316065c003ed4ee5b1063d5007',
      [
        answered(302, 21),
        answered(307, 21),
        `${answered(200, 22)}, content-encoding gzip, set-cookie foo=ASDJKHQKBZXOQWEOPIUAXQWEOIU; max-age=3600; version=1`,
      ],
    ],
  ])('are read as in RFC 7541, %s', (_example, blocks, expected) => {
    const decoder = new HeaderDecoder()
    const read = blocks.split(' ').map((hex) => decoder.decode(Buffer.from(hex, 'hex'))!)
    expect(read.map((fields) => fields.map((field) => field.join(' ')).join(', '))).toEqual(expected)
  })

  it('keep every byte when they are written anew', () => {
    const text = fc.uint8Array({ maxLength: 300, size: 'max' }).map((bytes) => Buffer.from(bytes).toString('latin1'))
    fc.assert(
      fc.property(fc.array(fc.tuple(text, text)), (fields) => {
        expect(new HeaderDecoder().decode(encodeStandalone(fields))).toEqual(fields)
      }),
    )
  })

  it('are not read if they expand to more than a megabyte', () => {
    const entry = Buffer.concat([Buffer.from([0x40, 1, 97, 0x7f, 0x81, 0x1e]), Buffer.alloc(3_968, 97)])
    expect(new HeaderDecoder().decode(Buffer.concat([entry, Buffer.alloc(9, 0xbe)]))).toHaveLength(10)
    expect(new HeaderDecoder().decode(Buffer.concat([entry, Buffer.alloc(999, 0xbe)]))).toBeNull()
  })
})

describe('HTTP/2', () => {
  const call = fc.record({
    kind: fc.constantFrom('ok', 'error', 'refused', 'canceled', 'plain', 'graphql'),
    bytes: fc.nat(400),
    rank: fc.nat(),
  })
  const scripts = fc
    .tuple(fc.array(call, { maxLength: 8 }), fc.boolean(), fc.boolean())
    .map(([drawn, isSplit, isServerFirst]): Script => {
      const [asks, answers] = [headerFrames(isSplit), headerFrames(isSplit)]
      const calls = drawn.map((one, at) => ({ ...one, id: 2 * at + 1 }))
      const turns = isServerFirst ? OPENING.toReversed() : [...OPENING]
      const sent = (id: number, body: Buffer): Turn => ['caller', frame(0, 9, id, number(3, 1), body, Buffer.alloc(3))]
      for (const { id, kind } of calls) {
        const plain = { ':method': 'POST', ':path': `/p${id}?key=7`, 'content-type': 'application/json' }
        const json = { plain: '{"total":9}', graphql: '{"query":"query Gene { id }"}' }[kind as string]
        turns.push(['caller', asks(id, json ? plain : grpcHead(`/a.B/M${id}`))])
        if (json) turns.push(sent(id, Buffer.from(json)))
      }
      const summaries = calls
        .toSorted((a, b) => a.rank - b.rank)
        .map(({ id, kind, bytes }) => {
          if (kind !== 'plain' && kind !== 'graphql') turns.push(sent(id, message(bytes)))
          turns.push(['caller', frame(6, 0, 0, number(id, 8))])
          const end = (summary: string, ...parts: Buffer[]) => (turns.push(['service', Buffer.concat(parts)]), summary)
          const name = `GRPC /a.B/M${id}`
          if (kind === 'canceled') return (turns.push(['caller', frame(3, 0, id, number(8))]), `${name} → given-up`)
          if (kind === 'refused') return end(`${name} → REFUSED_STREAM`, frame(3, 0, id, number(7)))
          if (kind === 'error') return end(`${name} → NOT_FOUND`, answers(id, { ...OK, 'grpc-status': '5' }, true))
          if (kind === 'ok')
            return end(
              `${name} → 200`,
              answers(id, OK),
              frame(0, 0, id, message(bytes)),
              answers(id, { 'grpc-status': '0' }, true),
            )
          const summary = `POST /p${id}${kind === 'graphql' ? ' Gene' : ''} → 201`
          return end(summary, answers(id, { ':status': '103' }), answers(id, { ':status': '201' }), frame(0, 1, id))
        })
      return { turns, calls: summaries }
    })

  const head = encodeStandalone(Object.entries(grpcHead('/a.B/C')))
  function* flood(count: number, next: (id: number) => Turn[]): Iterable<Turn> {
    yield* OPENING
    yield ['caller', frame(1, 4, 1, head)]
    for (let at = 1; at <= count; at++) yield* next(2 * at + 1)
  }
  const data = frame(0, 0, 1, message(2 ** 20))
  const continuation = frame(9, 0, 3, Buffer.alloc(16_000))

  itReads(expectedOf('grpc'), {
    scripts,
    floods: {
      'a stream of large messages': () =>
        flood(60, () => [
          ['caller', data],
          ['service', data],
        ]),
      'calls that are never answered': () => flood(200_000, (id) => [['caller', frame(1, 5, id, head)]]),
      'a header block without an end': () =>
        flood(7_000, (id) => [['caller', id === 3 ? frame(1, 0, 3, head) : continuation]]),
    },
  })
})

describe('a call of gRPC', () => {
  function recordOf(request: Fields, answer: Fields | Buffer, messages = 1) {
    const sent = frame(0, 1, 1, ...Array<Buffer>(messages).fill(message(9)))
    return play(expectedOf('grpc'), [
      ...OPENING,
      ['caller', Buffer.concat([headerFrames()(1, request), sent])],
      ['service', Buffer.isBuffer(answer) ? answer : headerFrames()(1, answer, true)],
    ]).records[0]!
  }
  const DONE = { ...OK, 'grpc-status': '0' }

  it.each([
    ['2H', 7_200_000],
    ['3M', 180_000],
    ['5S', 5_000],
    ['250m', 250],
    ['99500u', 99.5],
    ['99000000n', 99],
    ['soon', undefined],
  ])('with the timeout %s has a deadline of %s ms', (timeout, ms) => {
    expect(recordOf(grpcHead('/a.B/C', { 'grpc-timeout': timeout }), DONE).deadlineMs).toBe(ms)
  })

  it('has the code that its client makes of a proxy’s answer without a status', () => {
    expect(recordOf(grpcHead('/a.B/C'), { ':status': '502' })).toMatchObject({ status: 503, error: 'UNAVAILABLE' })
    expect(recordOf(grpcHead('/a.B/C'), OK)).toMatchObject({ status: 500, error: 'UNKNOWN' })
  })

  it('is cut by a GOAWAY that leaves it out, and outlasts one that includes it', () => {
    const goaway = (lastStream: number): Buffer => frame(7, 0, 0, number(lastStream), number(0))
    expect(recordOf(grpcHead('/a.B/C'), goaway(0))).toMatchObject({ ending: 'cut', error: 'GOAWAY' })
    const drained = Buffer.concat([goaway(1), headerFrames()(1, DONE, true)])
    expect(recordOf(grpcHead('/a.B/C'), drained)).toMatchObject({ ending: 'answered', status: 200 })
  })

  it('shows whether it is housekeeping, streams, or has an idempotency key', () => {
    expect(recordOf(grpcHead('/grpc.health.v1.Health/Check'), DONE).kind).toBe('housekeeping')
    expect([1, 2].map((count) => recordOf(grpcHead('/a.B/C'), DONE, count).isStreaming)).toEqual([undefined, true])
    const keys = ['a', 'a', 'b'].map((key) => recordOf(grpcHead('/a.B/C', { 'idempotency-key': key }), DONE).keyHash)
    expect(keys.map((key) => keys.indexOf(key))).toEqual([0, 0, 2])
  })

  it('keeps the digits of its name, and is chosen by its path', () => {
    const name = 'GRPC /shop.v1.Cart/Add2'
    expect(callName(name)).toBe(name)
    const routes = ['/shop.v1.Cart/Add2', '/shop.v1.Cart/*', name, '/shop.v1.Cart/Add']
    expect(routes.map((route) => routeMatcher(route)(name))).toEqual([true, true, true, false])
  })
})
