/** The reader of AMQP 0-9-1, on conversations that are written frame by frame. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { amqp } from '../../../src-main/tap/protocols/amqp/amqp'
import { FRAME, frameOf, shortText, unsigned } from '../../../src-main/tap/protocols/amqp/frames'
import { type Method, methodFrame, settling } from '../../../src-main/tap/protocols/amqp/methods'
import { patternOf } from '../../../src-main/tap/protocols/amqp/names'
import { Topology } from '../../../src-main/tap/protocols/amqp/topology'
import { itReads, play, type Script, type Turn } from './reader-properties'

const up = (...frames: Buffer[]): Turn => ['caller', Buffer.concat(frames)]
const down = (...frames: Buffer[]): Turn => ['service', Buffer.concat(frames)]
const [ZERO, NO_TABLE, HEARTBEAT] = [unsigned(0, 2), unsigned(0, 4), frameOf(FRAME.heartbeat, 0)]
const bits = (value: number): Buffer => unsigned(value, 1)
const texts = (...all: string[]): Buffer[] => all.map(shortText)

const asked = (channel: number, method: Method, fields: Buffer[] = [], reply: Buffer[] = []): Turn[] => [
  up(methodFrame(channel, method, ...fields)),
  down(methodFrame(channel, `${method}-ok` as Method, ...reply)),
]
const closing = (channel: number, code: number): Buffer =>
  methodFrame(channel, channel ? 'channel.close' : 'connection.close', unsigned(code, 2), shortText('secret'), NO_TABLE)

/** Returns a header, and the body in frames of this size. */
function content(channel: number, body: string, size = 100): Buffer[] {
  const header = frameOf(FRAME.header, channel, unsigned(60 << 16, 4), unsigned(body.length, 8), ZERO)
  const parts = body.match(new RegExp(`.{1,${size}}`, 'gs')) ?? []
  return [header, ...parts.map((part) => frameOf(FRAME.body, channel, Buffer.from(part, 'latin1')))]
}
const publish = (channel: number, body = 'x', size?: number): Buffer[] => [
  methodFrame(channel, 'basic.publish', ZERO, ...texts('', 'jobs'), bits(0)),
  ...content(channel, body, size),
]
const deliver = (tag: number, consumer = 'c', body = 'x'): Buffer[] => [
  methodFrame(3, 'basic.deliver', shortText(consumer), unsigned(tag, 8), bits(0), ...texts('', 'jobs')),
  ...content(3, body),
]
const consume = (tag: string, flags: number): Turn[] =>
  asked(3, 'basic.consume', [ZERO, ...texts('jobs', ''), bits(flags), NO_TABLE], texts(tag))

const GREETING = up(Buffer.from('AMQP\0\0\x09\x01'))
/** Channel 1 has confirms, channel 2 has none, and channel 3 has the consumers `c` and `auto`. */
const OPENING: Script = {
  turns: [
    GREETING,
    ...asked(0, 'connection.open', [...texts('/', ''), bits(0)]),
    ...asked(1, 'confirm.select', [bits(0)]),
    ...consume('c', 0),
    ...consume('auto', 2),
  ],
  calls: ['confirm.select', 'basic.consume jobs', 'basic.consume jobs'],
}

const interleaved = (a: Buffer[], b: Buffer[]): Buffer[] =>
  Array.from({ length: a.length + b.length }, (_, at) => [a[at] ?? [], b[at] ?? []]).flat(2)

/** Each step takes the numbers of the latest publish and of the latest delivery. */
type Step = (last: { publish: number; delivery: number }, body: string) => Script
const STEPS: Step[] = [
  () => ({ turns: [up(HEARTBEAT), down(HEARTBEAT)], calls: [] }),
  (last, body) => ({
    turns: [
      up(...interleaved(publish(2, body, 7), publish(1, body, 7))),
      down(settling(1, 'basic.ack', ++last.publish)),
    ],
    calls: ['PUBLISH jobs → sent', 'PUBLISH jobs'],
  }),
  (last, body) => ({
    turns: [
      up(...publish(1, body), ...publish(1), ...publish(1)),
      down(settling(1, 'basic.nack', last.publish + 2), settling(1, 'basic.ack', (last.publish += 3), 1)),
    ],
    calls: ['PUBLISH jobs → NACK', 'PUBLISH jobs', 'PUBLISH jobs'],
  }),
  (last, body) => ({
    turns: [
      up(...publish(1, `other ${body}`), ...publish(1, body)),
      down(methodFrame(1, 'basic.return', unsigned(312, 2), ...texts('NO_ROUTE', '', 'jobs')), ...content(1, body)),
      down(settling(1, 'basic.ack', (last.publish += 2), 1)),
    ],
    calls: ['PUBLISH jobs', 'PUBLISH jobs → NO_ROUTE'],
  }),
  (last, body) => ({
    turns: [
      down(...['c', 'c', 'c', 'auto'].flatMap((consumer) => deliver(++last.delivery, consumer, body))),
      up(settling(3, 'basic.reject', last.delivery - 2, 1), settling(3, 'basic.ack', 0, 1)),
    ],
    calls: ['DELIVER jobs → sent', 'DELIVER jobs → REQUEUED', 'DELIVER jobs', 'DELIVER jobs'],
  }),
  () => ({
    turns: [
      up(methodFrame(3, 'basic.get', ZERO, shortText('jobs'), bits(0))),
      down(methodFrame(3, 'basic.get-empty', shortText(''))),
    ],
    calls: ['GET jobs → empty'],
  }),
  () => ({
    turns: [up(...publish(4)), down(closing(4, 404)), up(methodFrame(4, 'channel.close-ok'))],
    calls: ['PUBLISH jobs → sent', 'channel.close → NOT_FOUND'],
  }),
]

const bodies = fc.uint8Array({ maxLength: 250 }).map((bytes) => Buffer.from(bytes).toString('latin1'))

describe('AMQP', () =>
  itReads(amqp, {
    scripts: fc.array(fc.tuple(fc.constantFrom(...STEPS), bodies), { maxLength: 6 }).map((steps) => {
      const last = { publish: 0, delivery: 0 }
      const all = [OPENING, ...steps.map(([step, body]) => step(last, body))]
      return { turns: all.flatMap(({ turns }) => turns), calls: all.flatMap(({ calls }) => calls) }
    }),
    floods: {
      *'a body of 100 MB in one frame'() {
        const piece = Buffer.alloc(1e6)
        yield* OPENING.turns
        yield up(publish(1)[0]!, frameOf(FRAME.header, 1, NO_TABLE, unsigned(1e9, 8), ZERO))
        yield up(bits(FRAME.body), unsigned(1, 2), unsigned(1e9, 4))
        for (let count = 0; count < 100; count++) yield ['caller', piece]
      },
      *'consumers that are canceled without a reply'() {
        yield* OPENING.turns
        for (let count = 0; count < 100_000; count++) {
          const tag = shortText(`${count}`.padStart(200))
          const consume = methodFrame(3, 'basic.consume', ZERO, shortText(''), tag, bits(8), NO_TABLE)
          yield up(consume, methodFrame(3, 'basic.cancel', tag, bits(1)))
        }
      },
      *'publishes that are never confirmed'() {
        const some = up(...Array.from({ length: 1_000 }, () => publish(1, '')).flat())
        yield* OPENING.turns
        for (let count = 0; count < 200; count++) yield some
      },
    },
  }))

const played = (turns: Turn[], fault?: string, values = {}) => {
  const all = play([amqp], [...OPENING.turns, ...turns], fault ? { fault: { fault, values } } : {})
  const opening = play([amqp], OPENING.turns).sent()
  const sentBy = (side: Turn[0]): Buffer => all.sent()[side].subarray(opening[side].length)
  return { ...all, calls: all.calls.slice(OPENING.calls.length), sentBy }
}

it('after a refusal, the confirm of a range reaches the publisher with its own numbers', () => {
  const turns = [up(...['a', 'b', 'c'].flatMap((body) => publish(1, body))), down(settling(1, 'basic.ack', 2, 1))]
  const { calls, sentBy } = played(turns, 'broker-error', { error: 'nack', nth: 2 })
  expect(sentBy('caller')).toEqual(Buffer.concat([...publish(1, 'a'), ...publish(1, 'c')]))
  expect(sentBy('service')).toEqual(Buffer.concat([settling(1, 'basic.ack', 1), settling(1, 'basic.ack', 3)]))
  expect(calls).toEqual(['PUBLISH jobs → NACK', 'PUBLISH jobs', 'PUBLISH jobs'])
})

it('a nack waits until the delivery that is under way is complete', () => {
  const [method, ...rest] = deliver(1, 'auto')
  const { calls } = played([down(method!), up(...publish(1)), down(...rest)], 'broker-error', { error: 'nack' })
  expect(calls).toEqual(['DELIVER jobs → sent', 'PUBLISH jobs → NACK'])
})

it('after a lost publish only the confirms ahead of it pass, and not even a heartbeat', () => {
  const confirm = settling(1, 'basic.ack', 1)
  const turns = [up(...publish(1), ...publish(1), ...publish(2), HEARTBEAT), down(confirm, HEARTBEAT)]
  const { sentBy, filter, records } = played(turns, 'lost-call', { as: 'silence', statement: 'PUBLISH', nth: 2 })
  expect([sentBy('caller'), sentBy('service')]).toEqual([Buffer.concat(publish(1)), confirm])
  expect(records.at(-2)).toMatchObject({ ending: 'sent', isWithheld: true })
  expect(filter.waiting()).toMatchObject([{ request: 'PUBLISH jobs', fault: 'f', isWithheld: true }])
})

it('an error of the channel reaches the publisher unchanged, also just after a lost publish', () => {
  const turns = [up(methodFrame(1, 'basic.qos'), ...publish(1), ...publish(1)), down(closing(1, 404))]
  const { sentBy } = played(turns, 'lost-call', { as: 'silence', statement: 'PUBLISH', nth: 2 })
  expect(sentBy('service')).toEqual(closing(1, 404))
})

it('the broker gets no byte of a refused publish, even if the fault ends before its body', () => {
  const [method, header, body] = publish(2) as [Buffer, Buffer, Buffer]
  const { filter, hooks, sentBy } = played([up(method, header)], 'broker-error', { error: 'nack' })
  hooks.clear()
  for (const piece of [body.subarray(0, 3), body.subarray(3), HEARTBEAT]) filter.fromCaller(piece)
  expect(sentBy('caller')).toEqual(HEARTBEAT)
})

it('a fault on answers does not count the calls to which none is due', () => {
  const turns = [up(...publish(2), ...publish(1)), down(settling(1, 'basic.ack', 1))]
  expect(played(turns, 'lost-answer', { as: 'silence', statement: 'PUBLISH', nth: 1 }).filter.isSilenced).toBe(true)
})

it('an error of the connection answers the calls that wait, and cuts the deliveries', () => {
  const { calls } = played([up(...publish(1)), down(...deliver(1), closing(0, 320))])
  expect(calls).toEqual(['PUBLISH jobs → CONNECTION_FORCED', 'DELIVER jobs → cut'])
})

it('a consumer at work waits for nothing, and gives its messages up with its channel', () => {
  expect(played([down(...deliver(1))]).filter.isWaiting).toBe(false)
  const { calls } = played([down(...deliver(1)), up(closing(3, 200)), down(methodFrame(3, 'channel.close-ok'))])
  expect(calls).toEqual(['channel.close', 'DELIVER jobs → given-up'])
})

it('an exclusive queue is a risk only while its connection lasts', () => {
  const service = {}
  const declared = asked(3, 'queue.declare', [ZERO, shortText('jobs'), bits(4), NO_TABLE], texts('jobs'))
  const owner = play([amqp], [...OPENING.turns, ...declared], { service })
  const risks = () => play([amqp], [...OPENING.turns, up(...publish(2))], { service }).records.at(-1)!.message!.risks
  expect(risks()).toEqual(['no-confirms', 'transient-message', 'transient-queue'])
  owner.filter.cut()
  expect(risks()).toEqual(['no-confirms'])
})

it('a delivery that crosses the cancel of its consumer keeps its queue', () => {
  const turns = [up(methodFrame(3, 'basic.cancel', shortText('auto'), bits(1))), down(...deliver(1, 'auto'))]
  expect(played(turns).calls).toEqual(['basic.cancel → sent', 'DELIVER jobs → sent'])
})

it.each([
  ['orders', 'orders'],
  ['ORDER_CREATED', 'ORDER_CREATED'],
  ['order.17.paid', 'order.*.paid'],
  ['robot-shop', 'robot-shop'],
  ['user.ann@example.com.login', 'user.*.login'],
  ['amq.gen-JzTYaBRgKO-HjmUJjawLg', 'amq.gen-*'],
  ['amq.rabbitmq.reply-to.g1h2AA.abc==', 'amq.rabbitmq.reply-to.*'],
  ['3f2a6c1e-0b7d-4e55-9a1c-7d2e8b9f0a11.reply.celery.pidbox', '*.reply.celery.pidbox'],
  ['reply_4711', 'reply_*'],
])('%s is named %s', (name, pattern) => expect(patternOf(name)).toBe(pattern))

it.each([
  ['a.*', 'a.b', true],
  ['a.*', 'a.b.c', false],
  ['a.#', 'a', true],
  ['#.c', 'a.b.c', true],
  ['a.#.d', 'a.b.c', false],
])('the binding %s and the key %s match: %s, also through a second exchange', (bound, key, isRouted) => {
  const topology = new Topology()
  topology.bind('amq.fanout', { to: 'exchange', name: 'amq.topic', key: '' })
  topology.bind('amq.topic', { to: 'queue', name: 'jobs', key: bound })
  expect(topology.route('amq.fanout', key)).toEqual(isRouted ? ['jobs'] : [])
})
