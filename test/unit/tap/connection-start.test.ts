/** Names what the tap can't read. `first-bytes.json` has what real clients, and a NATS server, have sent first. */
import { connect } from 'node:http2'
import { duplexPair } from 'node:stream'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Speaks } from '@shared/protocols/protocols'
import { unreadFieldsOf, unreadSentences } from '@shared/protocols/unread'
import { ActiveHooks } from '../../../src-main/tap/hooks'
import { Onlooker } from '../../../src-main/tap/onlooker'
import { expectedOf } from '../../../src-main/tap/protocols'
import { RecognizingFilter } from '../../../src-main/tap/recognizing-filter'
import { until } from '../../until'
import recorded from './first-bytes.json'

type Turn = ['fromCaller' | 'toCaller', Buffer]

const ignore = (): void => undefined
const bytesOf = (name: keyof typeof recorded): Buffer => Buffer.from(recorded[name], 'base64')
const real = (name: keyof typeof recorded): Turn => ['fromCaller', bytesOf(name)]
const up = (text: string): Turn => ['fromCaller', Buffer.from(text, 'latin1')]
const down = (text: string): Turn => ['toCaller', Buffer.from(text, 'latin1')]

/** @returns the fields that a result would have for the connection */
function unreadIn(turns: Turn[], speaks: Speaks = 'tcp') {
  const readings = []
  const filter = new RecognizingFilter(
    expectedOf(speaks),
    { toService: ignore, toCaller: ignore, answer: ignore, cut: ignore },
    {
      record: ignore,
      mayHit: () => false,
      hooks: new ActiveHooks(''),
      unread: (unread, unreadProtocol) => readings.push({ unread, unreadProtocol }),
    },
  )
  for (const [way, chunk] of turns) filter[way](chunk)
  return unreadFieldsOf(readings)
}

const WEBSOCKET = [
  up('GET /health HTTP/1.1\r\nHost: web\r\n\r\n'),
  down('HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n'),
  up('GET /ws HTTP/1.1\r\nHost: web\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n'),
  down('HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n'),
  up('\x81\x82abcd\t\v'),
]

describe('a connection without a reader', () => {
  it.each<[string, Turn[]]>([
    ['kafka', [real('kafkajs')]],
    ['nats', [['toCaller', bytesOf('nats')], up('CONNECT {}\r\nPING\r\n')]],
    ['mqtt', [real('mqtt')]],
    ['memcached', [real('memcached')]],
    ['memcached', [real('memjs')]],
    ['memcached', [up('get a\r\n'), down('END\r\n'), up('get b\r\n')]],
    ['websocket', WEBSOCKET],
    ['sql-server', [real('tedious')]],
    ['cassandra', [real('cassandra')]],
    ['thrift', [real('thrift')]],
    ['fastcgi', [real('nginx')]],
    ['smtp', [down('220 mail ESMTP\r\n'), real('nodemailer')]],
  ])('is named %s (%#)', (name, turns) => {
    expect(unreadIn(turns)).toEqual({ unread: 'other', unread_protocol: name })
  })

  it('is named also on a link that is declared as something else', () => {
    expect(unreadIn(WEBSOCKET, 'http').unread_protocol).toBe('websocket')
    expect(unreadIn([real('kafkajs')], 'postgresql').unread_protocol).toBe('kafka')
  })

  it('has no name if its bytes are ambiguous or random', () => {
    expect(unreadIn([up('get a\r\n'), down('$-1\r\n'), up('get b\r\n')])).toEqual({ unread: 'other' })
    fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 64 }), (bytes) => {
        expect(unreadIn([['fromCaller', Buffer.from(bytes)]])).not.toHaveProperty('unread_protocol')
      }),
    )
  })
})

describe('TLS', () => {
  it.each([
    ['fetch-tls', 'http'],
    ['curl-tls', 'http'],
    ['grpc-tls', 'grpc'],
    ['grpcio-tls', 'grpc'],
    ['plain-tls', undefined],
  ] as const)('of %s shows the protocol %s inside', (client, inside) => {
    expect(unreadIn([real(client)])).toEqual({ unread: 'tls', unread_protocol: inside })
  })

  it('has the protocol of its service, or the one in which it was agreed', () => {
    expect(unreadIn([real('plain-tls')], 'redis').unread_protocol).toBe('redis')
    const agreed = [up('\0\0\0\x08\x04\xd2\x16\x2f'), down('S'), real('plain-tls')]
    expect(unreadIn(agreed)).toEqual({ unread: 'tls', unread_protocol: 'postgresql' })
  })
})

it('a copy of a connection shows its protocol before the first answer', () => {
  const found = []
  new Onlooker((one) => found.push(one)).see(...up('*1\r\n$4\r\nPING\r\n'))
  new Onlooker((one) => found.push(one)).see(...real('kafkajs'))
  expect(found).toEqual([{ protocol: 'redis' }, { unread: 'other', unread_protocol: 'kafka' }])
})

it('a copy of a connection shows gRPC', async () => {
  const found = new Set()
  const onlooker = new Onlooker(({ protocol }) => found.add(protocol))
  const [ofCaller, ofServer] = duplexPair()
  ofServer.on('data', (chunk) => onlooker.see('fromCaller', chunk))
  const session = connect('http://tally', { createConnection: () => ofCaller }).on('error', ignore)
  session.request({ ':method': 'POST', ':path': '/Tally/Add', 'content-type': 'application/grpc' }).on('error', ignore)
  await until('it is recognized', () => found.size > 0)
  session.destroy()
  expect([...found]).toEqual(['grpc'])
})

it('results name each cause once, with the step that helps', () => {
  const sentences = unreadSentences([
    { link: 'web->bus', unread: 'other', unread_protocol: 'kafka' },
    { link: 'web->db', unread: 'tls', unread_protocol: 'postgresql' },
    { link: 'jobs->bus', unread: 'other', unread_protocol: 'kafka' },
    { link: 'web->shop', unread: 'other', unread_protocol: 'compressed-mysql' },
    { link: 'web->old', unread: 'other', isPart: true },
    { link: 'web->api' },
  ])
  expect(sentences.map(String)).toEqual([
    'web→db uses TLS, in which the lab can’t read calls.',
    'To make them readable, set `sslmode=disable` in the caller.',
    'web→shop uses MySQL’s compression, which the lab can’t read.',
    'To make the calls readable, turn compression off in the caller’s driver.',
    'web→bus and jobs→bus use Kafka’s protocol, which the lab can’t read.',
    'Some connections on web→old use a protocol that the lab can’t read.',
    'Network faults still work there. To see whether the work gets done, declare a check of its effect.',
  ])
})
