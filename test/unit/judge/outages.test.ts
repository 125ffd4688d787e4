/**
 * Short outages have an impact at every rate, and scattered failures have none. The same crash takes effect at 17,010
 * ms in all runs.
 */
import { describe, expect, it } from 'vitest'
import { judge } from '../../../src-main/judge/judge'
import { outageRequestsMin } from '../../../src-main/judge/recovery'
import { REFUSED, crash, expectation, fault, load, plan, records } from './run'

const STAGES = { requested: 17_000, acknowledged: 17_010, observed: 17_030, undone: 22_000 }

function judgedAt(ratePerS: number, change: Parameters<typeof load>[0]) {
  const { report } = judge(
    records({ events: fault('c1', STAGES), operations: load(change, undefined, ratePerS) }),
    plan({
      loads: plan().loads.map((group) => ({ ...group, ratePerS })),
      timeline: [crash('c1', 2_000)],
      expect: [expectation('recovery', '<= 50ms', 50, { fault: 'c1' })],
    }),
  )
  return {
    found: report.faults[0]!,
    onsets: report.onsets_ms!,
    held: report.expectations[0]!.held,
    observed: report.expectations[0]!.observed,
  }
}

describe.each([20, 30, 50, 100, 500])('at %i requests per second', (rate) => {
  const intervalMs = 1_000 / rate

  it('a crash that fails every request for 240 ms has an impact, and a recovery time of at least that', () => {
    const { found, onsets, held, observed } = judgedAt(rate, (_, ms) => (ms >= 17_020 && ms < 17_260 ? REFUSED : {}))
    expect(held).toBe(false)
    expect(onsets).toEqual([found.onset_ms])
    expect(found.onset_ms).toBeGreaterThanOrEqual(17_020)
    expect(found.onset_ms).toBeLessThan(17_020 + intervalMs)
    // the first good request is due within one interval after the outage, and answered after 2 ms
    expect(found.restored_ms).toBeGreaterThanOrEqual(17_262)
    expect(found.restored_ms).toBeLessThan(17_262 + intervalMs)
    expect(observed).toBeCloseTo(found.restored_ms! - 17_010, 3)
  })

  it('five failures in a row have an impact, and end with the next good answer', () => {
    const { found, onsets } = judgedAt(rate, (_, ms) =>
      ms >= 17_400 && ms < 17_400 + 5 * intervalMs - 0.001 ? REFUSED : {},
    )
    expect(onsets).toEqual([found.onset_ms])
    expect([found.onset_ms, found.restored_ms]).toEqual([17_400, expect.closeTo(17_402 + 5 * intervalMs, 2)])
  })

  it('single failures, one in 25 requests, have no impact', () => {
    const { found, onsets, held, observed } = judgedAt(rate, (_, ms) =>
      ms >= 17_020 && Math.round(ms / intervalMs) % 25 === 0 ? REFUSED : {},
    )
    expect([found.onset_ms, found.censored_at_ms, onsets, observed, held]).toEqual([null, null, [], 0, true])
  })

  it('the impact is not measured if hardly any request was sent after the fault', () => {
    const { found, held, observed } = judgedAt(rate, (_, ms) =>
      ms < 17_000 || Math.round(ms / intervalMs) % 10 === 0 ? {} : null,
    )
    expect([found.onset_ms, observed, held]).toEqual([null, null, null])
    expect(found.censored_at_ms).toBeGreaterThan(17_010)
  })
})

describe('a fault whose calls take seconds', () => {
  const judged = (fromMs: number, toMs: number) => {
    const events = fault('c1', { requested: 17_000, acknowledged: 20_000, observed: 20_500, undone: 22_000 })
    const operations = load((_, ms) => (ms >= fromMs && ms < toMs ? REFUSED : {}))
    return judge(records({ events, operations }), plan({ timeline: [crash('c1', 2_000)] })).report.faults[0]
  }

  it('takes effect when an outage begins during these calls', () => {
    expect(judged(18_000, 18_300)).toMatchObject({
      requested_ms: 17_000,
      effective_ms: 18_000,
      onset_ms: 18_000,
      restored_ms: 18_302,
    })
  })

  it('takes effect when all are acknowledged if the outage begins before or after them', () => {
    expect(judged(16_000, 16_300)).toMatchObject({ effective_ms: 20_000, onset_ms: null })
    expect(judged(20_100, 20_400)).toMatchObject({ effective_ms: 20_000, onset_ms: 20_100 })
  })
})

describe('the number of consecutive bad requests that are an outage', () => {
  it('is three after a baseline without failures', () => {
    expect(outageRequestsMin(1 / 1_002, 4_500)).toBe(3)
    expect(outageRequestsMin(1 / 202, 900)).toBe(3)
  })

  it('grows with the baseline’s failures, so that chance explains it in at most one of 1,000 runs', () => {
    for (const badRatio of [0.01, 0.05, 0.2, 0.5]) {
      const requests = outageRequestsMin(badRatio, 4_500)
      expect(4_500 * badRatio ** requests).toBeLessThanOrEqual(0.001)
      expect(4_500 * badRatio ** (requests - 1)).toBeGreaterThan(0.001)
    }
  })
})
