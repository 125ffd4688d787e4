/** A link on which only the called service sends is in use. */
import { expect, it } from 'vitest'
import type { LinkTraffic } from '@shared/run/records/calls'
import { atNs, expectation, TOTAL_MS } from './run'
import { FROM_MS, isInFault, judgeShop, service, TO_MS } from './shop'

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

const judged = (moreTraffic: LinkTraffic[], speaks: 'http' | 'tcp' = 'tcp') =>
  judgeShop({
    services: [service('web', ['payments', 'prices']), service('payments'), service('prices', [], speaks)],
    plan: { expect: [{ ...expectation('feeds.resumed', '<= 3s', 3_000), fault: 'f' }] },
    fault: { link: LINK },
    moreTraffic,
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
