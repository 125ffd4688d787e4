import { describe, expect, it } from 'vitest'
import type { OperationKind, OperationRecord } from '@shared/run/records/operation'
import type { ExchangeResult } from '../../../src-main/load/attempt'
import { createLeaderBelief } from '../../../src-main/load/client'
import { faultlineApi } from '../../../src-main/load/faultline-api'
import { LastKnownValues } from '../../../src-main/load/register'
import { SessionPool } from '../../../src-main/load/sessions'

const { verdictOf, redirectOf } = faultlineApi
const moments = { begunNs: 1, startNs: 1, endNs: 2 }
const answer = (status: number, body: object | string = {}): ExchangeResult => ({
  ...moments,
  kind: 'answer',
  status,
  body: typeof body === 'string' ? body : JSON.stringify(body),
})
const lost = (isSent: boolean, isTimedOut = false): ExchangeResult => ({
  ...moments,
  kind: 'lost',
  isSent,
  isTimedOut,
  error: 'ECONNRESET',
})
const writes: OperationKind[] = ['put', 'delete', 'cas', 'append']

describe('outcomes', () => {
  it.each(writes)('a %s that could not be sent is fail, or unknown if an earlier attempt was', (op) => {
    expect(verdictOf(op, lost(false))).toMatchObject({ outcome: 'fail', error: 'ECONNRESET' })
    expect(verdictOf(op, lost(true))).toMatchObject({ outcome: 'unknown', isTimedOut: false })
    expect(verdictOf(op, lost(true, true))).toMatchObject({ outcome: 'unknown', isTimedOut: true })
  })

  it.each([...writes, 'get' as const])('a %s answered with 400, 409, 413, 421, 429 or 503 is fail', (op) => {
    for (const status of [400, 409, 413, 421, 429, 503]) {
      expect(verdictOf(op, answer(status))).toEqual({ outcome: 'fail', isTimedOut: false, error: String(status) })
    }
  })

  it('a 504 is unknown for a write, fail for a get, and a timeout for both', () => {
    for (const op of writes) {
      expect(verdictOf(op, answer(504))).toMatchObject({ outcome: 'unknown', isTimedOut: true, error: '504' })
    }
    expect(verdictOf('get', answer(504))).toMatchObject({ outcome: 'fail', isTimedOut: true })
  })

  it('a get without an answer is fail', () => {
    expect(verdictOf('get', lost(true)).outcome).toBe('fail')
  })

  it('a write with an unexpected answer is unknown', () => {
    const bodies = ['garbage', '', { index: 3 }, { prior: null, index: '3' }]
    for (const odd of [answer(500), answer(302), ...bodies.map((body) => answer(200, body))]) {
      expect(verdictOf('put', odd).outcome).toBe('unknown')
      expect(verdictOf('get', odd).outcome).toBe('fail')
    }
    expect(verdictOf('cas', answer(200, { index: 3, prior: null })).outcome).toBe('unknown')
  })

  it('have result, index, prior and swapped from the answer', () => {
    const read = { outcome: 'ok', isTimedOut: false, result: 'v', index: 7 }
    expect(verdictOf('get', answer(200, { value: 'v', index: 7 }))).toEqual(read)
    expect(verdictOf('get', answer(404, { value: null, index: 7 }))).toMatchObject({ outcome: 'ok', result: null })
    expect(verdictOf('get', answer(404, { error: 'no such path' })).outcome).toBe('fail')
    expect(verdictOf('put', answer(404, { value: null, index: 7 })).outcome).toBe('unknown')
    const deleted = answer(200, { index: 7, term: 1, prior: null })
    expect(verdictOf('delete', deleted)).toMatchObject({ outcome: 'ok', prior: null, index: 7 })
    const notSwapped = answer(200, { index: 7, prior: 'p', swapped: false })
    expect(verdictOf('cas', notSwapped)).toMatchObject({ outcome: 'ok', prior: 'p', swapped: false })
  })

  it('a 421 names the leader', () => {
    expect(redirectOf(answer(421, '{"error":"not leader","leader":"n2","term":4}'))).toEqual({ leader: 'n2', term: 4 })
    for (const body of ['{"leader":null,"term":4}', '{"leader":"n2"}', '', '[]', 'null'])
      expect(redirectOf(answer(421, body))).toBe('elsewhere')
  })
})

describe('the presumed leader', () => {
  it('changes to the node that an answer names', () => {
    const belief = createLeaderBelief(['n1', 'n2', 'n3'])
    expect(belief.named(0, 'n3', 2)).toBe(2)
    expect(belief.current()).toBe(2)
  })

  it('changes to the next node once, even if many operations fail at the same one', () => {
    const belief = createLeaderBelief(['n1', 'n2', 'n3'])
    for (let i = 0; i < 50; i++) belief.failed(0)
    expect(belief.current()).toBe(1)
    belief.failed(1)
    belief.failed(2)
    expect(belief.current()).toBe(0)
  })

  it('does not change because of an answer from an older term', () => {
    const belief = createLeaderBelief(['n1', 'n2', 'n3'])
    belief.named(0, 'n3', 5)
    expect(belief.named(0, 'n2', 4)).toBe(1)
    expect(belief.current()).toBe(2)
  })

  it('changes to the next node if an answer names its own node or an unknown one', () => {
    const belief = createLeaderBelief(['n1', 'n2', 'n3'])
    expect(belief.named(0, 'n1', 1)).toBeNull()
    expect(belief.current()).toBe(1)
    expect(belief.named(1, 'n9', 1)).toBeNull()
    expect(belief.current()).toBe(2)
  })
})

describe('client sessions', () => {
  it('have one id for each operation in flight, and reuse it afterwards', () => {
    const sessions = new SessionPool('')
    const [a, b] = [sessions.take(), sessions.take()]
    expect([a.id, b.id]).toEqual(['c1', 'c2'])
    sessions.giveBack(a, 'executed')
    expect(sessions.take()).toEqual({ id: 'c1', seq: 2 })
  })

  it('reuse a sequence number that was not executed, because a session begins with 1', () => {
    const sessions = new SessionPool('')
    sessions.giveBack(sessions.take(), 'kept')
    expect(sessions.take()).toEqual({ id: 'c1', seq: 1 })
  })

  it('never reuse an id whose last write is unknown', () => {
    const sessions = new SessionPool('')
    sessions.giveBack(sessions.take(), 'lost')
    expect(sessions.take()).toEqual({ id: 'c2', seq: 1 })
  })
})

describe('the last known value of a key', () => {
  const ok = (fields: Partial<OperationRecord>) => ({ key: 'k1', outcome: 'ok', ...fields }) as OperationRecord

  it('is the value after the newest answer', () => {
    const seen = new LastKnownValues()
    expect(seen.value('k1')).toBeNull()
    seen.note(ok({ op: 'put', value: 'a', index: 1 }))
    expect(seen.value('k1')).toBe('a')
    seen.note(ok({ op: 'append', value: 'b', prior: 'a', index: 2 }))
    expect(seen.value('k1')).toBe('ab')
    seen.note(ok({ op: 'cas', value: 'c', prior: 'ab', swapped: false, index: 3 }))
    expect(seen.value('k1')).toBe('ab')
    seen.note(ok({ op: 'cas', value: 'c', prior: 'ab', swapped: true, index: 4 }))
    expect(seen.value('k1')).toBe('c')
    seen.note(ok({ op: 'get', result: 'd', index: 9 }))
    seen.note(ok({ op: 'put', value: 'late', index: 8 }))
    expect(seen.value('k1')).toBe('d')
    seen.note(ok({ op: 'delete', prior: 'd', index: 10 }))
    expect(seen.value('k1')).toBeNull()
  })

  it('is not changed by failed or unknown operations', () => {
    const seen = new LastKnownValues()
    seen.note({ ...ok({ op: 'put', value: 'a' }), outcome: 'unknown' })
    expect(seen.value('k1')).toBeNull()
  })
})
