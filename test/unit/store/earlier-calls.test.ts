/** Calls of earlier versions get the facts that every reader expects. */
import { expect, it } from 'vitest'
import type { SeenCall } from '@shared/run/records/attempt'
import type { LinkCall } from '@shared/run/records/calls'
import { commitOf, wasCommitted } from '../../../src-main/call-by-call/search/calls'
import { completeCall, completeSeenCalls } from '../../../src-main/store/earlier-calls'

const CALL = { link: 'web->db', atNs: 0, tookMs: 1, ending: 'answered' } as const

it.each<[Partial<LinkCall>, Partial<LinkCall>]>([
  [{ request: 'GET /orders' }, { protocol: 'http', kind: 'read' }],
  [
    { request: 'POST /orders', isChanging: true },
    { protocol: 'http', kind: 'write' },
  ],
  [
    { request: 'COMMIT', protocol: 'mysql', isChanging: true },
    { kind: 'transaction', transactionStep: 'commit' },
  ],
  [{ request: 'SET a = ?', protocol: 'postgresql' }, { kind: 'housekeeping' }],
  [{ request: 'SET order:*', protocol: 'redis', isChanging: true }, { kind: 'write' }],
  [{ request: 'BRPOP jobs', protocol: 'redis', isChanging: true }, { kind: 'delivery' }],
])('completes %j', (stored, facts) => expect(completeCall({ ...CALL, ...stored })).toMatchObject(facts))

it.each<Partial<LinkCall>>([
  { ending: 'given-up' },
  { request: 'SELECT ?', protocol: 'postgresql', connection: 4, kind: 'read' },
])('leaves %j as it is', (stored) => expect(completeCall({ ...CALL, ...stored })).toEqual({ ...CALL, ...stored }))

it('puts a statement into the transaction of the next COMMIT on its link, also of one that was still waiting', () => {
  const calls = [
    { link: 'web->db', call: 'DELETE FROM a', protocol: 'mysql', ending: 'answered' },
    { link: 'worker->db', call: 'DELETE FROM b', protocol: 'mysql', ending: 'answered' },
    { link: 'web->db', call: 'COMMIT', ending: 'open' },
  ] as SeenCall[]
  completeSeenCalls(calls)
  expect(calls.map((call) => commitOf(call, calls))).toEqual([calls[2], null, null])
})

it('counts a statement as committed if its caller was killed while it waited for the answer to COMMIT', () => {
  const calls = [
    { link: 'web->db', call: 'DELETE FROM a', protocol: 'postgresql', ending: 'answered' },
    { link: 'web->db', call: 'COMMIT', ending: 'given-up', hitBy: 0 },
  ] as SeenCall[]
  completeSeenCalls(calls)
  expect(wasCommitted(calls[0]!, calls)).toBe(true)
})
