import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { decodeMessage, encodeMessage } from '../../../../src-main/raft/node/peers/message'
import type { Entry, Message } from '../../../../src-main/raft/core/types'

const whole = fc.maxSafeNat()
const envelope = { from: fc.constant('n1'), to: fc.constant('n2'), term: whole }
const entries = fc.array(
  fc.record({
    term: whole,
    type: fc.constantFrom('noop', 'command', 'config'),
    data: fc.uint8Array({ maxLength: 50 }),
  }),
  { maxLength: 6 },
)
const ids = fc.uniqueArray(fc.string({ minLength: 1 }), { maxLength: 5 })
const membership = fc.record({
  voters: fc.uniqueArray(fc.string({ minLength: 1 }), { minLength: 1 }),
  outgoing: ids,
  learners: ids,
})

const messages: fc.Arbitrary<Message> = fc.oneof(
  fc.record({
    ...envelope,
    type: fc.constant('vote' as const),
    pre: fc.boolean(),
    transfer: fc.boolean(),
    lastIndex: whole,
    lastTerm: whole,
  }),
  fc.record({ ...envelope, type: fc.constant('timeoutNow' as const) }),
  fc.record({ ...envelope, type: fc.constant('logLost' as const), match: whole }),
  fc.record({ ...envelope, type: fc.constant('members' as const), index: whole, entryTerm: whole, membership }),
  fc.record({ ...envelope, type: fc.constant('voteReply' as const), pre: fc.boolean(), granted: fc.boolean() }),
  fc
    .record({
      ...envelope,
      type: fc.constant('append' as const),
      prevIndex: fc.nat(),
      prevTerm: whole,
      entries,
      commit: whole,
      round: whole,
    })
    .map((message) => ({
      ...message,
      entries: message.entries.map(({ term, type, data }, i): Entry => ({
        index: message.prevIndex + 1 + i,
        term,
        type,
        data,
      })),
    })),
  fc.record({
    ...envelope,
    type: fc.constant('appendReply' as const),
    round: whole,
    accepted: fc.boolean(),
    match: whole,
    conflictIndex: whole,
    conflictTerm: whole,
  }),
)

describe('peer messages', () => {
  it('are decoded as they were encoded, with any space for headers', () => {
    fc.assert(
      fc.property(messages, fc.nat(40), (message, roomBytes) => {
        expect(plain(decodeMessage(encodeMessage(message, roomBytes), roomBytes, 'n1', 'n2'))).toEqual(plain(message))
      }),
    )
  })

  it('that are too short or too long are rejected', () => {
    fc.assert(
      fc.property(messages, fc.nat(), (message, cut) => {
        const bytes = encodeMessage(message, 0)
        expect(decodeMessage(bytes.subarray(0, cut % bytes.length), 0, 'n1', 'n2')).toBeNull()
        expect(decodeMessage(Buffer.concat([bytes, Buffer.alloc(1)]), 0, 'n1', 'n2')).toBeNull()
      }),
    )
  })

  it('of random bytes never make the decoder throw', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 120 }), (bytes) => void decodeMessage(Buffer.from(bytes), 0, 'n1', 'n2')),
    )
  })

  it('with numbers beyond 2^53 are rejected, not rounded', () => {
    const bytes = encodeMessage({ type: 'voteReply', from: 'n1', to: 'n2', term: 1, pre: false, granted: true }, 0)
    bytes.fill(0xff, 2, 10)
    expect(decodeMessage(bytes, 0, 'n1', 'n2')).toBeNull()
  })
})

/** Replaces buffers and byte arrays by their content, so that both compare equal. */
function plain(message: Message | null): unknown {
  if (message?.type !== 'append') return message
  return { ...message, entries: message.entries.map((entry) => ({ ...entry, data: [...entry.data] })) }
}
