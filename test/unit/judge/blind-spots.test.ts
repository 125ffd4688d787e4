/** A run says which confirmed writes a fault may have lost, and only those. */
import { expect, it } from 'vitest'
import { adviceFor } from '@shared/result/opening/advice'
import { atNs, expectation } from './run'
import { type Call, type Course, FROM_MS, isInFault, judgeShop, REFUSED, type Shop, TO_MS } from './shop'

const CHARGE: Call = { isChanging: true }
const REFUSED_CHARGE: Call = { ...CHARGE, ending: 'injected', status: 503, isWithheld: true }

/** Each order charges a card, unless the fault is in force. The cache belongs to no order. */
const judged = (during: (ms: number) => Course, more: Shop = {}) =>
  judgeShop({
    course: (op, ms) => (op !== 'order' ? undefined : isInFault(ms) ? during(ms) : { calls: [CHARGE] }),
    plan: { expect: [expectation('availability', '>= 50%', 0.5)] },
    ...more,
  })

it.each<[string, (ms: number) => Course]>([
  ['gets an error', () => ({ calls: [REFUSED_CHARGE] })],
  ['is given up', () => ({ calls: [{ ...CHARGE, ending: 'given-up' }] })],
  ['fails for every third order', (ms) => ({ calls: [ms % 300 === 0 ? REFUSED_CHARGE : CHARGE] })],
  ['is never sent, because the call before it fails', () => ({ calls: [{ request: 'GET /token', status: 503 }] })],
])('an order that is confirmed although its charge %s is not judged', (_, during) => {
  const model = judged(during)
  expect(model.report.blind_spots).toMatchObject([
    { kind: 'undelivered-writes', names: ['order'], link: 'web->payments' },
  ])
  expect(String(model.report.summary)).toMatch(/^HELD: Not everything was judged\. order requests were confirmed/)
  expect(String(adviceFor(model))).toMatch(/^Declare a check/)
})

it.each<[string, (ms: number) => Course]>([
  ['the fault does no harm', () => ({ calls: [CHARGE] })],
  ['the user gets the error', () => ({ ...REFUSED, calls: [REFUSED_CHARGE] })],
  ['a retry gets through', () => ({ calls: [REFUSED_CHARGE, { ...CHARGE, afterMs: 2 }] })],
  ['only the answer is lost', () => ({ calls: [{ ...CHARGE, ending: 'cut', lostAnswer: { status: 201 } }] })],
  [
    'the order waits until the fault has ended',
    (ms) => ({ tookMs: TO_MS - ms + 9, calls: [REFUSED_CHARGE, { ...CHARGE, afterMs: TO_MS - ms + 1 }] }),
  ],
])('there is no doubt if %s', (_, during) => {
  expect(judged(during).report).not.toHaveProperty('blind_spots')
})

it('a service that orders only read from may be away', () => {
  const read: Call = { request: 'GET /prices' }
  const course = (op: string, ms: number): Course | undefined =>
    op === 'order' ? { calls: [isInFault(ms) ? { ...read, status: 503 } : read] } : undefined
  expect(judgeShop({ course }).report).not.toHaveProperty('blind_spots')
})

it('on a link that can’t be read, missing answers show it, and any write may be the one that needs the link', () => {
  const silent = (isSilent: boolean) =>
    judgeShop({ fault: { link: 'web->cache' }, course: (_op, ms) => ({ isCacheSilent: isSilent && isInFault(ms) }) })
  expect(silent(true).report.blind_spots).toMatchObject([{ names: ['order'], link: 'web->cache' }])
  expect(silent(false).report).not.toHaveProperty('blind_spots')
})

const crashOf = (node: string): Shop => ({
  fault: { kind: 'crash', node },
  events: [
    { kind: 'node-exited', atNs: atNs(FROM_MS), node, pid: 101, code: null, signal: 'SIGKILL', expected: true },
    { kind: 'node-started', atNs: atNs(TO_MS), node, pid: 200 },
  ],
})

it('writes are unchecked after a crash of the service in which they end, but not of one that passes them on', () => {
  expect(judged(() => REFUSED, crashOf('payments')).report.blind_spots).toMatchObject([
    { kind: 'unchecked-writes', names: ['order'] },
  ])
  expect(judged(() => REFUSED, crashOf('web')).report).not.toHaveProperty('blind_spots')
})
