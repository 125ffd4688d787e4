/** A fault on a link counts only if the service has met it. */
import { expect, it } from 'vitest'
import type { FaultValues } from '@shared/plan/plan'
import { exerciseOfNodes, LinkExercise } from '../../../src-main/faults/exercise'
import type { TappedWay } from '../../../src-main/faults/tapped'
import { NO_COUNTS, type RouteCounts } from '../../../src-main/tap/messages'

interface Case {
  fault?: string
  values?: FaultValues
  way?: Partial<TappedWay>
  /** what the tap counts during the fault, which lasts from 20 s to 25 s */
  counts?: Partial<RouteCounts>
  /** when the link was used before, in s */
  usedS?: number[]
  /** only the service has sent at those times */
  isFeed?: true
  replicas?: number
}

function whyNot({
  fault = 'latency',
  values = {},
  way,
  counts,
  usedS = [],
  isFeed,
  replicas = 1,
}: Case): string | null {
  const routes = Array.from({ length: replicas }, () => ({ proxy: 'web-db' }))
  const ways = [
    { name: 'web->db', stream: 'up', turnsAway: false, address: { routes }, route: routes[0], ...way } as TappedWay,
  ]
  let now = NO_COUNTS
  const usesOf = (_: string, sender: string) =>
    isFeed && sender === 'caller' ? [] : usedS.map((seconds) => seconds * 1e9)
  const relay = { countsOf: () => now, usesOf }
  const exercise = new LinkExercise(relay, { id: 'f', fault, values }, ways, 20e9)
  now = { ...NO_COUNTS, ...counts }
  return exercise.whyNot(25e9)?.toString() ?? null
}

const BUSY = [19.3, 19.5, 19.7, 19.9]
const refusal = { fault: 'partition', way: { turnsAway: true } }
const errors = (matched: number, hit: number, offered = matched) => ({ hooks: { f: { offered, matched, hit } } })
const counted = (values: FaultValues, matched: number, lastNumber: number): Case => ({
  ...{ fault: 'lost-answer', values },
  counts: { hooks: { f: { offered: matched, matched, hit: 0, lastNumber } } },
})

it.each<[string, Case]>([
  ['data has met it', { counts: { up: 1 } }],
  ['it refuses connections on a link that was busy until then', { ...refusal, usedS: BUSY }],
  ['it refuses connections on a link that was used every second', { ...refusal, usedS: [16.5, 17.5, 18.5] }],
  ['it has cut off a call that a pool was waiting for', { ...refusal, counts: { up: 1 } }],
  ['it closes a feed', { ...refusal, values: { mode: 'refuse' }, usedS: BUSY, isFeed: true }],
  ['a call got its error', { fault: 'http-error', counts: errors(9, 1) }],
])('a fault was exercised if %s', (_, one) => expect(whyNot(one)).toBeNull())

it.each<[string, Case, RegExp]>([
  ['the link was only used before it', { usedS: BUSY }, /no call used web->db/],
  ['it acts on answers, and none came', { way: { stream: 'down' }, counts: { up: 5 } }, /no call used/],
  ['a breaker had opened two seconds before the refusal', { ...refusal, usedS: BUSY.map((s) => s - 2) }, /breaker/],
  ['the link is used more rarely than the refusal lasts', { ...refusal, usedS: [6, 12, 18] }, /no call used/],
  ['the calls went to another replica', { ...refusal, usedS: BUSY, replicas: 2 }, /no call used/],
  [
    'it drops only calls, and a feed flows on',
    { ...refusal, values: { mode: 'drop' }, usedS: BUSY, isFeed: true },
    /no call used/,
  ],
  ['no connection closed', { fault: 'slow-close', counts: { up: 5 } }, /was closed/],
  ['no call was drawn', { fault: 'http-error', counts: errors(3, 0) }, /none of 3 calls/],
  ['its hook left all calls alone', { fault: 'http-error', counts: errors(0, 0, 5) }, /none of 5 calls met/],
  ['the link carries TLS', { fault: 'http-error', counts: { ...errors(0, 0), unread: 4 } }, /TLS or another protocol/],
  ['its statements use TLS', { fault: 'lost-call', values: { statement: 'COMMIT' }, counts: { unread: 4 } }, /TLS/],
  ['too few calls began during it', counted({ nth: 5 }, 7, 4), /met 4 matching calls, but not number 5/],
  ['its call was given up before the answer', counted({ nth: 5 }, 39, 40), /no answer to call number 5 /],
  ['none of its first calls was answered', counted({ first: 2 }, 0, 2), /no answer to the first 2 calls/],
  ['it met only answers to earlier calls', counted({ first: 2 }, 1, 0), /no call that this fault can hit began/],
])('a fault was not exercised if %s', (_, one, why) => expect(whyNot(one)).toMatch(why))

/** @param usedS when each replica was called before its crash at 20 s */
function whyNotCrash(node: string, usedS: Record<string, number[]>, followsLeader = false) {
  const mesh = { addresses: [{ from: 'web', nodes: ['db1', 'db2'], followsLeader }] }
  const relay = { countsOf: () => NO_COUNTS, usesOf: (proxy: string) => (usedS[proxy] ?? []).map((s) => s * 1e9) }
  return exerciseOfNodes({ mesh, relay }, [node], 20e9)?.whyNot(25e9)?.toString() ?? null
}

it('a crash was exercised only if that replica was in use', () => {
  expect(whyNotCrash('db1', { 'web-db1': BUSY })).toBeNull()
  expect(whyNotCrash('db2', { 'web-db1': BUSY })).toMatch(/no call to db2 was seen/)
  expect(whyNotCrash('db1', { 'web-db1': [1, 1.2, 1.4] })).toMatch(/no call to db1 was seen/)
})

it('a follower takes part in the calls to its leader', () =>
  expect(whyNotCrash('db2', { 'web-db1': BUSY }, true)).toBeNull())
