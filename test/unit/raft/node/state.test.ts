import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  type KeyCommand,
  decodeCommand,
  encodeCommand,
  type Session,
} from '../../../../src-main/raft/node/state/command'
import { KeyValues } from '../../../../src-main/raft/node/state/key-values'
import { type Applied, StateMachine, VALUE_BYTES_MAX } from '../../../../src-main/raft/node/state/machine'
import { EXPIRED_PER_SESSION } from '../../../../src-main/raft/node/state/sessions'
import type { Entry } from '../../../../src-main/raft/core/types'

describe('commands', () => {
  const key = fc.string({ unit: 'binary', minLength: 1, maxLength: 40 })
  const bytes = fc.uint8Array({ maxLength: 60 })
  const session = fc.record({ client: fc.string({ maxLength: 20 }), seq: fc.maxSafeNat() })
  const command: fc.Arbitrary<KeyCommand> = fc.record({
    op: fc.constantFrom('put', 'delete', 'cas', 'append'),
    key,
    value: bytes,
    expect: fc.option(bytes),
    session: fc.option(session),
  })

  it('are decoded as they were encoded', () => {
    fc.assert(
      fc.property(command, (sent) => {
        expect(plain(decodeCommand(encodeCommand(sent)))).toEqual(plain(sent))
      }),
    )
  })

  it('of random bytes have no effect', () => {
    fc.assert(
      fc.property(
        bytes,
        (garbage) => void new StateMachine().apply({ index: 1, term: 1, type: 'command', data: garbage }),
      ),
    )
    expect(decodeCommand(Buffer.alloc(4))).toBeNull()
    expect(decodeCommand(Buffer.alloc(64, 0xff))).toBeNull()
  })
})

describe('the state machine', () => {
  it('answers each write with its index and the previous value', () => {
    const { write } = machine()
    expect(write('put', 'a', '1')).toEqual({ kind: 'done', index: 1, term: 7, prior: null, swapped: null })
    expect(write('put', 'a', '2')).toMatchObject({ index: 2, prior: '1' })
    expect(write('append', 'a', '3')).toMatchObject({ prior: '2' })
    expect(write('append', 'new', 'x')).toMatchObject({ prior: null })
    expect(write('delete', 'a')).toMatchObject({ prior: '23' })
    expect(write('delete', 'a')).toMatchObject({ prior: null })
  })

  it('swaps only if the value is the expected one, which may be none', () => {
    const { write, get } = machine()
    expect(write('cas', 'a', '1', null, 'other')).toMatchObject({ swapped: false, prior: null })
    expect(write('cas', 'a', '1', null, null)).toMatchObject({ swapped: true, prior: null })
    expect(write('cas', 'a', '2', null, null)).toMatchObject({ swapped: false, prior: '1' })
    expect(write('cas', 'a', '2', null, '1')).toMatchObject({ swapped: true, prior: '1' })
    expect(get('a')).toBe('2')
  })

  it('rejects an append that would make a value larger than 1 MiB', () => {
    const { write, get } = machine()
    write('put', 'a', 'x'.repeat(VALUE_BYTES_MAX))
    expect(write('append', 'a', 'y')).toEqual({ kind: 'too-large' })
    expect(get('a')).toHaveLength(VALUE_BYTES_MAX)
  })

  it('throws on an entry out of order', () => {
    const state = new StateMachine()
    const noop = (index: number): Entry => ({ index, term: 1, type: 'noop', data: new Uint8Array(0) })
    state.apply(noop(1))
    expect(() => state.apply(noop(1))).toThrow('entry 1 after 1')
    expect(() => state.apply(noop(3))).toThrow('entry 3 after 1')
  })
})

describe('a client session', () => {
  it('returns the stored answer for a repeated write, which has no effect', () => {
    const { write, get } = machine()
    const first = write('append', 'a', 'x', { client: 'c', seq: 1 })
    expect(write('append', 'a', 'x', { client: 'c', seq: 1 })).toEqual(first)
    expect(get('a')).toBe('x')
  })

  it('rejects a repeated append that was rejected before, even if it would fit now', () => {
    const { write } = machine()
    write('put', 'a', 'x'.repeat(VALUE_BYTES_MAX))
    expect(write('append', 'a', 'y', { client: 'c', seq: 1 })).toEqual({ kind: 'too-large' })
    write('delete', 'a')
    expect(write('append', 'a', 'y', { client: 'c', seq: 1 })).toEqual({ kind: 'too-large' })
  })

  it('rejects a lower sequence number', () => {
    const { write, get } = machine()
    write('put', 'a', '1', { client: 'c', seq: 1 })
    write('put', 'a', '5', { client: 'c', seq: 5 })
    expect(write('put', 'a', '3', { client: 'c', seq: 3 })).toEqual({ kind: 'old-sequence' })
    expect(get('a')).toBe('5')
  })

  it('begins with sequence number 1; later ones of an unknown client are not executed', () => {
    const { write, get } = machine()
    expect(write('put', 'a', '2', { client: 'c', seq: 2 })).toEqual({ kind: 'session-expired' })
    expect(get('a')).toBeNull()
    expect(write('put', 'a', '1', { client: 'c', seq: 1 })).toMatchObject({ kind: 'done' })
  })

  it('expires when there are too many, the least recently used one first', () => {
    const { write } = machine(2)
    write('put', 'a', '1', { client: 'old', seq: 1 })
    write('put', 'a', '2', { client: 'used', seq: 1 })
    write('put', 'a', '3', { client: 'old', seq: 1 }) // a repeat counts as use
    write('put', 'a', '4', { client: 'third', seq: 1 })
    expect(write('put', 'a', '5', { client: 'used', seq: 2 })).toEqual({ kind: 'session-expired' })
    expect(write('put', 'a', '6', { client: 'old', seq: 2 })).toMatchObject({ kind: 'done' })
  })

  it('rejects the first write again if the session has expired', () => {
    const { write, get } = machine(2)
    write('append', 'a', 'x', { client: 'c', seq: 1 })
    for (let i = 0; i < 20; i++) write('put', 'b', '', { client: `other ${i}`, seq: 1 })
    expect(write('append', 'a', 'x', { client: 'c', seq: 1 })).toEqual({ kind: 'session-expired' })
    expect(get('a')).toBe('x')
  })

  it('is forgotten after a limited number of others, and its client can begin again', () => {
    const { write } = machine(1)
    write('put', 'a', '', { client: 'c', seq: 1 })
    for (let i = 0; i <= 2 * EXPIRED_PER_SESSION; i++) write('put', 'b', '', { client: `other ${i}`, seq: 1 })
    expect(write('put', 'a', '', { client: 'c', seq: 1 })).toMatchObject({ kind: 'done' })
  })

  it('gives the same answers on two nodes that apply the same log', () => {
    const step = fc.record({
      op: fc.constantFrom('put', 'append', 'delete') as fc.Arbitrary<'put' | 'append' | 'delete'>,
      client: fc.constantFrom('a', 'b', 'c'),
      seq: fc.integer({ min: 1, max: 4 }),
    })
    fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
        const [one, two] = [machine(2), machine(2)]
        for (const { op, client, seq } of steps) {
          expect(one.write(op, 'k', `${client}${seq}`, { client, seq })).toEqual(
            two.write(op, 'k', `${client}${seq}`, { client, seq }),
          )
        }
        expect(one.get('k')).toEqual(two.get('k'))
      }),
    )
  })
})

it('the store behaves like a map, and a view keeps the content of its moment', () => {
  const step = fc.record({
    op: fc.constantFrom('set', 'delete', 'view'),
    key: fc.string({ maxLength: 2 }),
    value: fc.nat(250),
  })
  fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      const [values, model] = [new KeyValues(), new Map<string, Uint8Array>()]
      const views = [{ view: values.view(), expected: new Map(model) }]
      for (const { op, key, value } of steps) {
        if (op === 'view') views.push({ view: values.view(), expected: new Map(model) })
        else if (op === 'delete') expect(values.delete(key)).toBe(model.delete(key))
        else {
          values.set(key, Uint8Array.of(value))
          model.set(key, Uint8Array.of(value))
        }
      }
      for (const { view, expected } of [...views, { view: values, expected: model }]) {
        expect(view.size).toBe(expected.size)
        expect(new Map(view)).toEqual(expected)
        for (const key of model.keys()) expect(view.get(key)).toEqual(expected.get(key))
      }
    }),
  )
})

function machine(sessionsMax?: number) {
  const state = new StateMachine(sessionsMax)
  const write = (
    op: KeyCommand['op'],
    key: string,
    value = '',
    session: Session | null = null,
    expected: string | null = null,
  ) => {
    const data = encodeCommand({
      op,
      key,
      value: Buffer.from(value),
      expect: expected === null ? null : Buffer.from(expected),
      session,
    })
    return readable(state.apply({ index: state.applied + 1, term: 7, type: 'command', data }))
  }
  const get = (key: string) => text(state.get(key))
  return { write, get }
}

function readable(applied: Applied): unknown {
  return applied.kind === 'done' ? { ...applied, prior: text(applied.prior) } : applied
}

function text(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : Buffer.from(bytes).toString()
}

function plain(command: KeyCommand | null): unknown {
  return command && { ...command, value: [...command.value], expect: command.expect && [...command.expect] }
}
