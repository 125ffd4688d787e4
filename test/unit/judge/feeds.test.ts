/** A link on which only the called service sends is in use. */
import { expect, it } from 'vitest'
import type { LinkCall, LinkTraffic } from '@shared/run/records/calls'
import { atNs, expectation, TOTAL_MS } from './run'
import { callAt, FROM_MS, isInFault, judgeShop, service, TO_MS } from './shop'

const LINK = 'web->prices'
const SECONDS = Array.from({ length: TOTAL_MS / 1_000 }, (_, at) => at * 1_000 + 10)
const readingAt = (ms: number, sentBytes: number, receivedBytes: number): LinkTraffic => ({
  link: LINK,
  atNs: atNs(ms),
  connections: 0,
  sentBytes,
  receivedBytes,
})
const pushes = (timesMs: number[]): LinkTraffic[] => timesMs.map((ms) => readingAt(ms, 0, 20))

const judged = (moreTraffic: LinkTraffic[], speaks: 'http' | 'tcp' = 'tcp', moreCalls: LinkCall[] = []) =>
  judgeShop({
    services: [service('web', ['payments', 'prices']), service('payments'), service('prices', [], speaks)],
    plan: { expect: [{ ...expectation('feeds.resumed', '<= 3s', 3_000), fault: 'f' }] },
    fault: { link: LINK },
    moreTraffic,
    moreCalls,
  }).report

it.each(['http', 'tcp'] as const)('a feed over %s is used, and meets the fault on its link', (speaks) => {
  const report = judged(pushes(SECONDS.filter((ms) => !isInFault(ms))), speaks)
  expect(report).toMatchObject({ verdict: 'HELD', expectations: [{ observed: 10 }] })
  expect(report.unused_links).not.toContain(LINK)
  expect(report.links![1]).toMatchObject({ link: LINK, feed: true, used_by: null })
})

it('a feed that does not resume after the fault is named', () => {
  const { expectations } = judged(pushes([...SECONDS.filter((ms) => ms < FROM_MS), TO_MS + 500]))
  expect(expectations).toMatchObject([{ held: false, places: [LINK] }])
})

it.each<[string, LinkTraffic[]]>([
  ['nothing', []],
  ['a single notice', pushes([5_000])],
  ['pings with slow answers', SECONDS.flatMap((ms) => [readingAt(ms, 6, 0), readingAt(ms + 600, 0, 6)])],
  ['pings whose answers span two readings', SECONDS.flatMap((ms) => [readingAt(ms, 6, 3), readingAt(ms + 200, 0, 3)])],
])('a link that carries %s is no feed, and its fault is not exercised', (_, traffic) => {
  const { links, faults } = judged(traffic)
  expect([links![1]!.feed, faults[0]!.unexercised]).toEqual([undefined, true])
})

const slowCall = (ms: number, tookMs: number): LinkCall => callAt(ms, { link: LINK, request: 'GET /prices', tookMs })
const SOON_MS = FROM_MS - 3_000

it.each<[string, LinkTraffic[], LinkCall[]]>([
  [
    'a download',
    [readingAt(SOON_MS, 60, 0), ...pushes([200, 400, 600, 800].map((ms) => SOON_MS + ms))],
    [slowCall(SOON_MS - 10, 700)],
  ],
  [
    'three blocking calls at once',
    [readingAt(SOON_MS, 60, 0), ...pushes([600, 1_200, 1_800].map((ms) => SOON_MS + ms))],
    [500, 1_100, 1_700].map((tookMs) => slowCall(SOON_MS - 10, tookMs)),
  ],
  ['data for the start of its caller', pushes([-900, -700, -500]), []],
  ['the last answers after the load', pushes([200, 400, 600].map((ms) => TOTAL_MS + ms)), []],
])('a link that carries %s is no feed that could stop', (_, traffic, calls) => {
  const { links, expectations } = judged(traffic, 'http', calls)
  expect([links![1]!.feed, expectations[0]!.observed]).toEqual([undefined, 0])
})

it('a stream that its server has ended during the fault is still a feed', () => {
  const before = pushes(SECONDS.filter((ms) => ms < FROM_MS))
  const { links, expectations } = judged(before, 'http', [slowCall(-500, FROM_MS + 600)])
  expect([links![1]!.feed, expectations[0]!.held]).toEqual([true, false])
})

it('two late answers on a busy link that is not read are no feed that has stopped', () => {
  const isPause = (ms: number): boolean => ms > SOON_MS && ms <= SOON_MS + 600
  const all = Array.from({ length: TOTAL_MS / 200 }, (_, at) => at * 200)
  const { expectations } = judged(all.map((ms) => readingAt(ms, isPause(ms) ? 0 : 60, 60)))
  expect(expectations).toMatchObject([{ observed: 0 }])
})
