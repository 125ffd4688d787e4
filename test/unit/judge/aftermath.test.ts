/** What is reported about the time after a fault, which is in force from 17 s to 25 s. */
import { expect, it } from 'vitest'
import { FROM_MS, judgeShop, REFUSED, TO_MS } from './shop'

const failingUntil = (toMs: number) =>
  judgeShop({ course: (op, ms) => (op === 'order' && ms >= FROM_MS && ms < toMs ? REFUSED : undefined) }).report

it('is absent if the fault misses, or if service returns with its end', () => {
  expect(judgeShop().report).not.toHaveProperty('aftermath')
  expect(failingUntil(TO_MS + 500)).not.toHaveProperty('aftermath')
})

it('covers the time until service is back, with the error of each request and the calls on each link', () => {
  const [after] = failingUntil(TO_MS + 4_000).aftermath!
  expect(after).toMatchObject({ fault: 'f', from_ms: TO_MS })
  expect(after!.requests).toMatchObject([
    { name: 'order', error: { requests: 40 } },
    { name: 'search', availability: 1 },
  ])
  // The first good order is the last one that it covers.
  expect(after!.links[0]).toMatchObject({ link: 'web->payments', requests: 41, calls: 1 })
})
