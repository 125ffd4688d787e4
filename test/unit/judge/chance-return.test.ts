/** Service is back during a fault only if chance doesn't explain its good requests. The fault lasts from 17 s to 25 s. */
import { expect, it } from 'vitest'
import { accountOf } from '@shared/result/opening/account'
import { keyFigures } from '@shared/result/outcome'
import { expectation } from './run'
import { FROM_MS, isInFault, judgeShop, REFUSED, type Shop, TO_MS } from './shop'

const plan = { expect: [expectation('availability', '>= 50%', 0.5)] }
const failing = (isBad: (op: string, ms: number) => boolean, more: Shop = {}) =>
  judgeShop({ plan, course: (op, ms) => (isInFault(ms) && isBad(op, ms) ? REFUSED : undefined), ...more })
const account = (model: ReturnType<typeof failing>): string => String(accountOf(model))

/** Returns the same numbers from 0 to 1 for the same seed. */
const randomOf = (seed: number) => () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647

it.each([0.07, 0.1, 0.15])('service is not back while a share of %f goes on failing', (share) => {
  for (let seed = 1; seed <= 8; seed++) {
    const random = randomOf(seed * 7_919)
    const { restored_ms: restoredMs } = failing(() => random() < share).report.faults[0]!
    expect(restoredMs ?? Infinity, `seed ${seed}`).toBeGreaterThan(TO_MS - 500)
  }
})

it('a lucky streak until the end of the fault is no return', () => {
  const model = failing((op, ms) => op === 'order' && [17_000, 18_500, 20_000, 21_500].includes(ms), { orderEvery: 25 })
  expect(model.report.faults[0]!.restored_ms).toBe(TO_MS + 4)
  expect(account(model)).toContain('Service was back when the fault ended.')
})

it('a fallback that takes over is a return, also for a rare request', () => {
  for (const orderEvery of [5, 25]) {
    const model = failing((op, ms) => op === 'order' && ms < FROM_MS + 2_000, { orderEvery })
    expect(model.report.faults[0]!.restored_ms).toBe(FROM_MS + 2_004)
  }
})

it('stray failures after a real return keep its time, and are told', () => {
  const model = failing((_, ms) => ms < FROM_MS + 1_000 || ms === 21_000 || ms === 23_020)
  expect(account(model)).toMatch(/Service was back after 1\.0\d s\. 2 more requests got no good answer after that\./)
})

it('requests are said to have continued only if all were good', () => {
  const recovery = (isBad: (op: string, ms: number) => boolean) => keyFigures(failing(isBad).report).at(-1)
  expect(recovery((_, ms) => ms === 19_020 || ms === 23_020)).toMatchObject({
    value: 'no outage',
    note: 'even so, 2 requests got no good answer',
  })
  expect(recovery(() => false)).toMatchObject({ value: 'no outage', note: 'requests continued to succeed' })
})
