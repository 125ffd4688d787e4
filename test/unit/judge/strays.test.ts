/**
 * Stray failures after the service is back. In all runs, a crash takes effect at 17,010 ms, and requests fail from
 * 17,020 to 17,220 ms.
 */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { keyFigures } from '@shared/result/outcome'
import { faults } from '@shared/result/sections/faults'
import { judge } from '../../../src-main/judge/judge'
import { afterLuck } from '../../recompute/luck.mjs'
import { recoveryOf, yardstick } from '../../recompute/recovery.mjs'
import { REFUSED, crash, expectation, fault, load, plan, records } from './run'

const STAGES = { requested: 17_000, acknowledged: 17_010, observed: 17_030, undone: 22_000 }
type IsBad = (ms: number) => boolean
const during =
  (fromMs: number, forMs: number): IsBad =>
  (ms) =>
    ms >= fromMs - 1e-6 && ms < fromMs + forMs - 1e-6

function judged(later: IsBad, ratePerS = 100, untilMs?: number) {
  const operations = load((_, ms) => (during(17_020, 200)(ms) || later(ms) ? REFUSED : {}), untilMs, ratePerS)
  const model = judge(
    records({ events: fault('c1', STAGES), operations }),
    plan({
      loads: plan().loads.map((group) => ({ ...group, ratePerS })),
      timeline: [crash('c1', 2_000)],
      expect: [expectation('recovery', '<= 1s', 1_000, { fault: 'c1' })],
    }),
  )
  return { model, operations, found: model.report.faults[0]!, held: model.report.expectations[0]!.held }
}

describe.each([50, 100, 200, 500])('at %i requests per second', (rate) => {
  const intervalMs = 1_000 / rate
  const control = () => judged(() => false, rate).found

  it('a clean recovery has no stray failures', () => {
    expect(control()).toMatchObject({ restored_ms: 17_222, recovered_ms: 17_222 })
    expect(control()).not.toHaveProperty('stray_failures')
  })

  it.each([1, 2, 3])('%i failures in a row after 3 s are reported, and move no recovery time', (requests) => {
    const { found, held } = judged(during(20_040, requests * intervalMs), rate)
    const strays = { requests, first_ms: 20_040, last_ms: 20_040 + (requests - 1) * intervalMs }
    expect([found, held]).toEqual([{ ...control(), stray_failures: strays }, true])
  })

  it('a second outage of 150 ms counts', () => {
    const { found, held } = judged(during(20_040, 160), rate)
    expect([found.restored_ms, found.stray_failures, held]).toEqual([20_202, undefined, false])
  })

  it('short bursts that keep coming are no strays', () => {
    const { found, held } = judged((ms) => ms > 17_220 && ms < 30_000 && ms % 1_000 < 3 * intervalMs - 1e-6, rate)
    expect(found.restored_ms).toBeGreaterThan(25_000)
    expect(held).toBe(false)
  })

  it('a third of the requests failing for a second counts', () => {
    const { held } = judged((ms) => during(20_000, 1_000)(ms) && Math.round(ms / intervalMs) % 3 === 0, rate)
    expect(held).toBe(false)
  })
})

it('three failures in a row are an outage where they leave clients without an answer for 100 ms', () => {
  expect(judged(during(20_000, 150), 20).found.restored_ms).toBe(20_152)
})

it('a stray failure in the bin in which the outage ends doesn’t move the recovery time', () => {
  expect(judged(during(17_290, 2), 500).found).toMatchObject({ restored_ms: 17_222, stray_failures: { requests: 1 } })
})

it('a failure before 20 good requests belongs to the outage', () => {
  const { found } = judged(during(17_300, 10))
  expect([found.restored_ms, found.stray_failures]).toEqual([17_312, undefined])
})

it('the strays end where the service fails again, after the hold', () => {
  const { found } = judged((ms) => [during(20_040, 30), during(26_000, 10), during(30_000, 500)].some((is) => is(ms)))
  expect(found).toMatchObject({ restored_ms: 17_222, stray_failures: { requests: 4, last_ms: 26_000 } })
})

it('stray failures don’t raise the lower bound of a recovery that was observed too briefly', () => {
  const { found, held } = judged(during(20_040, 30), 100, 21_000)
  expect(found).toMatchObject({ restored_ms: null, restored_not_before_ms: 17_222, stray_failures: { requests: 3 } })
  expect(held).toBeNull()
})

it('the result names them beside the recovery time', () => {
  const { model } = judged(during(20_040, 30))
  expect(keyFigures(model.report)[2]).toMatchObject({ value: 220, note: expect.stringContaining('3 stray failures') })
  expect(JSON.stringify(faults(model))).toContain(
    'The crash of n1: 3 stray failures after the service was back, 3.03 s to 3.05 s',
  )
})

it('the second implementation finds the same recovery and strays after any bursts of failures', () => {
  const burst = fc.tuple(fc.integer({ min: 1_722, max: 2_600 }), fc.integer({ min: 1, max: 12 }))
  fc.assert(
    fc.property(fc.array(burst, { maxLength: 6 }), (bursts) => {
      const isBad: IsBad = (ms) => bursts.some(([at, length]) => during(10 * at, 10 * length)(ms))
      const { found, operations } = judged(isBad, 100, 34_000)
      const run = {
        plan: {
          slos: [],
          ratePerS: 100,
          electionTimeoutMs: [150, 300],
          phases: { baseline: { fromMs: 5_000, toMs: 15_000 } },
        },
        operations: operations.map(({ op, outcome, intended_ns, settled_ns }) => ({
          ...{ op, outcome, intendedMs: intended_ns / 1e6, settledMs: settled_ns / 1e6 },
          latencyMs: outcome === 'ok' ? 2 : 4_000,
        })),
      }
      const measure = yardstick(run, { fromMs: 5_000, toMs: 34_190 })
      const span = { fromMs: 17_010, toMs: 34_190, undoneMs: STAGES.undone, observedToMs: 34_190 }
      const { restoredMs, strays } = afterLuck(recoveryOf(measure, span, span.toMs), measure, span)
      expect([found.restored_ms, found.stray_failures]).toEqual([restoredMs, strays])
    }),
    { numRuns: 25 },
  )
})
