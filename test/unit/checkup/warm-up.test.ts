/** What a check-up does with the warm-up of its run without a fault. */
import { expect, it } from 'vitest'
import { checkedUp } from './drawn'

const LENGTH = { ms: 60_000, limit_ms: 60_000 }
const trouble = {
  ...{ rate_per_s: 40, request: 'order', service: 'gateway', within_ms: 500 },
  ...{ requests: 40, failed: 0, late: 30, error: null },
}

it('later runs and their plans start at the rate that it has found', async () => {
  const overload = { ...trouble, answered_per_s: 10 }
  const warm_up = { end: 'steady', ...LENGTH, rates: { users: 5 }, overload } as const
  const { result, row, plans } = await checkedUp('shop', (id) => (id === 'no-fault' ? { warm_up } : {}), {
    only: ['payments-down'],
  })
  expect(plans.at(-1)!.loads).toMatchObject([{ ratePerS: 5, mayBeLowered: true }])
  expect(row('payments-down').plan).toContain('rate: up to 5/s')
  expect(result.warm_up).toEqual(warm_up)
})

it('a system that has stayed bad gets no second run', async () => {
  const warm_up = { end: 'bad', ...LENGTH, rates: { users: 40 }, trouble } as const
  const { variants } = await checkedUp('shop', () => ({ warm_up, bad_baseline: true }))
  expect(variants).toEqual(['no-fault'])
})

it('accepts a fixed warm-up, and a rate that is never lowered', async () => {
  const set = ['phases.warmup=10s', 'load[0].rate=20/s']
  const [plan] = (await checkedUp('shop', undefined, { set, stopAfter: 3 })).plans
  expect([plan!.phases.warmupMs, plan!.phases.steadyWithinMs]).toEqual([10_000, undefined])
  expect(plan!.loads[0]).not.toHaveProperty('mayBeLowered')
})
