import { describe, expect, it } from 'vitest'
import type { Guard, LiveMetric } from '@shared/plan/plan'
import { firstToFire } from '../../../src-main/run/conditions'

const guard: Guard = {
  when: 'availability < 20% for 2s',
  metric: 'availability',
  relation: '<',
  value: 0.2,
  forMs: 2_000,
  then: 'stop',
}
type Read = (metric: LiveMetric) => number | null
const is =
  (value: number | null): Read =>
  () =>
    value

/**
 * Lets guards read their metrics at these moments. Returns when one fires, which one, and the observed value; null =
 * none does.
 */
async function firing(guards: readonly Guard[], moments: readonly (readonly [atMs: number, read: Read])[]) {
  let index = -1
  const fired = await firstToFire(guards, 1e6, {
    read: (metric) => moments[index]![1](metric),
    nowMs: () => moments[index]?.[0] ?? Infinity,
    pause: async () => void index++,
    isHalted: () => false,
    hasLeader: () => true,
    electedSince: () => false,
  })
  return fired && { atMs: moments[index]![0], ...fired }
}

describe('a guard', () => {
  it('fires when its condition has held long enough, and reports the observed value', async () => {
    expect(
      await firing(
        [guard],
        [
          [0, is(0.1)],
          [1_800, is(0)],
          [2_000, is(0.05)],
        ],
      ),
    ).toEqual({ atMs: 2_000, guard, observed: 0.05 })
  })

  it('restarts its time when the condition is not met', async () => {
    expect(
      await firing(
        [guard],
        [
          [0, is(0.1)],
          [1_900, is(0.2)],
          [2_100, is(0.1)],
          [4_000, is(0.1)],
          [4_100, is(0.1)],
        ],
      ),
    ).toMatchObject({ atMs: 4_100, guard })
  })

  it('neither fires nor restarts its time while its metric has no value', async () => {
    expect(
      await firing(
        [guard],
        [
          [0, is(0.1)],
          [2_000, is(null)],
          [2_200, is(0.1)],
        ],
      ),
    ).toMatchObject({ atMs: 2_200, guard })
  })

  it('has its own metric and its own time', async () => {
    const queue: Guard = {
      when: 'queue > 500 for 1s',
      metric: 'queue',
      relation: '>',
      value: 500,
      forMs: 1_000,
      then: 'stop',
    }
    const read: Read = (metric) => (metric === 'queue' ? 501 : 1)
    expect(
      await firing(
        [guard, queue],
        [
          [0, read],
          [1_000, read],
        ],
      ),
    ).toEqual({ atMs: 1_000, guard: queue, observed: 501 })
  })
})
