/** The reader of AMQP 1.0, on conversations that are written frame by frame. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { expectedOf } from '../../../src-main/tap/protocols'
import { unsigned } from '../../../src-main/tap/protocols/amqp/frames'
import { Topology } from '../../../src-main/tap/protocols/amqp/topology'
import { amqp1 } from '../../../src-main/tap/protocols/amqp1/amqp1'
import { frameOf } from '../../../src-main/tap/protocols/amqp1/frames'
import { type Field, listOf, symbol, type TypeName } from '../../../src-main/tap/protocols/amqp1/values'
import { itReads, play, type Script, type Turn } from './reader-properties'

const up = (...frames: Buffer[]): Turn => ['caller', Buffer.concat(frames)]
const down = (...frames: Buffer[]): Turn => ['service', Buffer.concat(frames)]
const frame = (channel: number, name: TypeName, ...fields: Field[]): Buffer => frameOf(channel, listOf(name, ...fields))
const error = (condition: string): Buffer => listOf('error', symbol(`amqp:${condition}`), 'secret')
const [SASL, PLAIN] = [Buffer.from('AMQP\x03\x01\0\0'), Buffer.from('AMQP\0\x01\0\0')]
const data = (body: string): Buffer =>
  Buffer.concat([Buffer.from('005375b0', 'hex'), unsigned(body.length, 4), Buffer.from(body, 'latin1')])
const ANNOTATIONS = Buffer.from('005372c10100', 'hex')

/** The broker's channels and handles are those of the client plus this. */
const APART = 5
const begun = (channel: number): Turn[] => [up(frame(channel, 'begin')), down(frame(channel + APART, 'begin', channel))]

function attached(channel: number, handle: number, isConsumer: boolean, address: string | null): Turn[] {
  const nodes = [listOf('source', isConsumer ? address : 'mine'), listOf('target', isConsumer ? 'mine' : address)]
  const attach = (offset: number, role: boolean): Buffer =>
    frame(channel + offset, 'attach', `link ${handle}`, handle + offset, role, null, null, ...nodes)
  return [up(attach(0, isConsumer)), down(attach(APART, !isConsumer))]
}

/** Returns the frames of a message, with this much of it in each. */
function transfer(
  channel: number,
  handle: number,
  id: number,
  message: Buffer,
  { size = 1e9, isSettled = false } = {},
) {
  return Array.from({ length: Math.ceil(message.length / size) }, (_, at) => {
    const fields = [at === 0 ? id % 2 ** 32 : null, null, null, at === 0 && isSettled, (at + 1) * size < message.length]
    return frameOf(channel, listOf('transfer', handle, ...fields), message.subarray(at * size, (at + 1) * size))
  })
}
const settle = (channel: number, first: number, last: number, state: TypeName, ...fields: Field[]): Buffer =>
  frame(channel, 'disposition', true, first % 2 ** 32, last % 2 ** 32, true, listOf(state, ...fields))

/** Session 0 publishes with the handles 0 and, without an address, 1. Session 1 consumes. */
const OPENING: Script = {
  turns: [
    ...[up(SASL), down(SASL, frame(0, 'sasl-outcome', 0)), up(PLAIN, frame(0, 'open')), down(PLAIN, frame(0, 'open'))],
    ...[begun(0), begun(1), attached(0, 0, false, '/queues/jobs'), attached(0, 1, false, null)].flat(),
    ...attached(1, 0, true, 'jobs'),
  ],
  calls: ['session.begin', 'session.begin', 'link.attach jobs', 'link.attach', 'link.attach jobs'],
}
const deliver = (id: number, message: Buffer, options = {}): Buffer[] =>
  transfer(1 + APART, APART, id, message, options)

/** Each step takes the ids of the latest publish and of the latest delivery. */
type Step = (last: { publish: number; delivery: number }, body: Buffer) => Script
const STEPS: Step[] = [
  () => ({ turns: [up(frameOf(0), frame(0, 'flow')), down(frameOf(0))], calls: [] }),
  (last, body) => {
    const [first, ...rest] = transfer(0, 0, ++last.publish, body, { size: 7 })
    const addressed = Buffer.concat([listOf('properties', null, null, '/exchanges/shop/order%2E17'), body])
    return {
      turns: [
        up(first!, ...transfer(0, 1, ++last.publish, addressed, { isSettled: true }), ...rest),
        down(settle(APART, last.publish - 1, last.publish, 'accepted')),
      ],
      calls: ['PUBLISH shop order.* → sent', 'PUBLISH jobs'],
    }
  },
  (last, body) => ({
    turns: [
      up(...[1, 2, 3, 4].flatMap(() => transfer(0, 0, ++last.publish, body))),
      down(
        settle(APART, last.publish, last.publish, 'rejected'),
        settle(APART, last.publish - 2, last.publish - 1, 'released'),
      ),
      down(settle(APART, last.publish - 3, last.publish + 1e9, 'accepted')),
    ],
    calls: ['PUBLISH jobs → NACK', 'PUBLISH jobs → NO_ROUTE', 'PUBLISH jobs → NO_ROUTE', 'PUBLISH jobs'],
  }),
  (last, body) => ({
    turns: [
      down(
        ...[false, false, false, true].flatMap((isSettled) => deliver(++last.delivery, body, { isSettled, size: 50 })),
      ),
      up(settle(1, last.delivery - 1, last.delivery - 1, 'modified', true)),
      up(settle(1, last.delivery - 2, last.delivery - 2, 'modified', true, true)),
      up(settle(1, last.delivery - 3, last.delivery, 'accepted')),
    ],
    calls: ['DELIVER jobs → sent', 'DELIVER jobs → REQUEUED', 'DELIVER jobs → REJECTED', 'DELIVER jobs'],
  }),
  (last, body) => ({
    turns: [
      up(transfer(0, 0, ++last.publish, body, { size: 3 })[0]!, frame(0, 'transfer', 0, ...Array(8).fill(null), true)),
    ],
    calls: ['PUBLISH jobs → given-up'],
  }),
  (_last, body) => ({
    turns: [
      ...[...begun(2), ...attached(2, 0, false, 'ORDERS'), up(...transfer(2, 0, 0, body))],
      ...[down(frame(2 + APART, 'detach', APART, true, error('not-found'))), up(frame(2, 'detach', 0))],
      ...[down(frame(2 + APART, 'end', error('internal-error'))), up(frame(2, 'end'))],
    ],
    calls: ['session.begin', 'link.attach ORDERS', 'PUBLISH ORDERS → NOT_FOUND', 'session.end → INTERNAL_ERROR'],
  }),
  (_last, body) => ({
    turns: [
      ...[...begun(2), ...attached(2, 0, true, 'jobs'), down(...transfer(2 + APART, APART, 0, body))],
      ...[up(frame(2, 'detach', 0), frame(2, 'end')), down(frame(2 + APART, 'detach', APART), frame(2 + APART, 'end'))],
    ],
    calls: ['session.begin', 'link.attach jobs', 'DELIVER jobs → given-up', 'link.detach', 'session.end'],
  }),
]

const bodies = fc.uint8Array({ maxLength: 250 }).map((bytes) => data(Buffer.from(bytes).toString('latin1')))

describe('AMQP 1.0', () =>
  itReads(expectedOf('amqp'), {
    scripts: fc.array(fc.tuple(fc.constantFrom(...STEPS), bodies), { maxLength: 4 }).map((steps) => {
      const last = { publish: 2 ** 32 - 3, delivery: 2 ** 32 - 3 } // the ids wrap around
      const all = [OPENING, ...steps.map(([step, body]) => step(last, body))]
      return { turns: all.flatMap(({ turns }) => turns), calls: all.flatMap(({ calls }) => calls) }
    }),
    floods: {
      *'a header section of 100 MB in one frame'() {
        const piece = Buffer.alloc(1e6)
        yield* OPENING.turns
        yield up(unsigned(1e9, 4), frame(0, 'transfer', 0, 0).subarray(4), Buffer.from('005370d020000000', 'hex'))
        for (let count = 0; count < 100; count++) yield ['caller', piece]
      },
      *'links whose names and addresses have 100 kB'() {
        yield* OPENING.turns
        for (let handle = 2; handle < 300; handle++) {
          const long = `${handle}`.padEnd(1e5, 'x')
          yield up(frame(0, 'attach', long, handle, false, null, null, null, listOf('target', long)))
        }
      },
    },
  }))

it('a delivery has the hash of its publish, whatever the broker adds and wherever frames split it', () => {
  fc.assert(
    fc.property(bodies, fc.integer({ min: 1, max: 60 }), (body, size) => {
      const bare = Buffer.concat([listOf('properties', 'id'), body])
      const delivered = Buffer.concat([listOf('header', true, null, null, null, 1), ANNOTATIONS, bare])
      const { records } = play(expectedOf('amqp'), [
        ...OPENING.turns,
        up(...[bare, Buffer.concat([bare, data('x')])].flatMap((one, id) => transfer(0, 0, id, one))),
        down(settle(APART, 0, 1, 'accepted'), ...deliver(0, delivered, { size })),
        up(settle(1, 0, 0, 'accepted')),
      ])
      const [publish, other, delivery] = records.slice(-3)
      expect(delivery).toMatchObject({
        keyHash: publish!.keyHash!,
        message: { hash: publish!.message!.hash, isRedelivered: true },
      })
      expect(other!.message).not.toEqual(publish!.message)
    }),
  )
})

it.each([
  ['numbers of 64 bits', ['801000000000000001', '801000000000000002'].map((hex) => Buffer.from(hex, 'hex'))],
  ['long texts', ['1', '2'].map((end) => end.padStart(2_000))],
])('two messages differ whose ids are %s that differ only at the end', (_name, ids) => {
  const messages = ids.map((id: Field) => Buffer.concat([listOf('properties', id), data('')]))
  const publishes = messages.flatMap((message, id) => transfer(0, 0, id, message, { isSettled: true }))
  const { records } = play([amqp1], [...OPENING.turns, up(...publishes)])
  expect(new Set(records.slice(-2).map(({ keyHash }) => keyHash)).size).toBe(2)
})

it('a message is transient only if its header and the declaration of its queue say so', () => {
  const [broker, risks] = [{}, [] as unknown[]]
  const ignore = (): void => undefined
  const ended = ({ message }: { message?: { risks?: string[] } }) => message && risks.push(message.risks)
  const listener = { began: ignore, answered: ignore, ended, salt: () => '' }
  const { fromCaller, fromService } = amqp1.openTwoWay(listener as never, broker)
  const read = ([sender, bytes]: Turn): void => {
    for (let at = 0; at < bytes.length;) at = (sender === 'caller' ? fromCaller : fromService).read(bytes, at)
  }
  const publish = (...header: Buffer[]) =>
    read(up(...transfer(0, 0, risks.length, Buffer.concat([...header, data('')]))))
  OPENING.turns.forEach(read)
  publish(listOf('header', false))
  Topology.of(broker, '/').declareQueue('jobs', { isDurable: true, storesAll: false })
  for (const header of [[], [listOf('header', true)], [listOf('header')]]) publish(...header)
  expect(risks).toEqual([undefined, undefined, undefined, ['transient-message']])
})

it('under redelivery, each message of an accepted range gets an outcome of its own', () => {
  const turns = [down(...[0, 1].flatMap((id) => deliver(id, data('x')))), up(settle(1, 0, 1, 'accepted'))]
  const { sent } = play([amqp1], [...OPENING.turns, ...turns], {
    fault: { fault: 'redelivery', values: { statement: 'DELIVER', nth: 2 } },
  })
  const outcomes = [listOf('accepted'), listOf('modified', true)]
  const expected = Buffer.concat(outcomes.map((state, id) => frame(1, 'disposition', true, id, null, true, state)))
  expect(sent().caller.subarray(-expected.length)).toEqual(expected)
})

it('a connection is no longer read once it prepares for transactions', () => {
  const attach = frame(0, 'attach', 'txn', 2, false, null, null, null, listOf('coordinator'))
  expect(play([amqp1], [...OPENING.turns, up(attach)]).unread).toEqual(['other'])
})
