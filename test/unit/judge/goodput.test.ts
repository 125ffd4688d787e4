/** Goodput, attempts, degraded reads and pool advice. */
import { describe, expect, it } from 'vitest'
import type { NodeSample } from '@shared/run/records/event'
import type { OperationRecord } from '@shared/run/records/operation'
import { judge } from '../../../src-main/judge/judge'
import { atNs, crash, expectation, fault, load, plan, records, REFUSED, TOTAL_MS } from './run'

const inForce = (ms: number) => ms >= 20_000 && ms < 25_000
const events = fault('crash-1', {
  requested: 20_000,
  acknowledged: 20_000,
  observed: 20_100,
  undone: 25_000,
  'observed-gone': 25_100,
})

describe('goodput and attempts', () => {
  const operations = load((_, ms) =>
    inForce(ms) ? { ...REFUSED, attempts: 4 } : ms >= 25_000 && ms < 35_000 ? { attempts: 2 } : {},
  )
  const expect_ = [
    expectation('goodput', '>= 90/s', 90, { fault: 'crash-1' }),
    expectation('attempts', '<= 2', 2, { phase: 'baseline' }),
    expectation('attempts', '<= 1', 1, { phase: 'faults' }),
  ]
  const { report } = judge(
    records({ events, operations }),
    plan({ timeline: [crash('crash-1', 5_000)], expect: expect_ }),
  )

  it('are reported for the whole run, and before, during and after each fault', () => {
    expect(report.goodput).toMatchObject({ asked_per_s: 100, good_per_s: 88.889, attempts: 4500 + 500 * 3 + 1000 })
    expect(report.goodput!.stretches).toMatchObject([
      { part: 'before', fault: null, from_ms: 5_000, to_ms: 15_000, good_per_s: 100, attempts_per_operation: 1 },
      {
        part: 'during',
        fault: 'crash-1',
        from_ms: 20_000,
        to_ms: 25_000,
        asked_per_s: 100,
        good_per_s: 0,
        attempts_per_operation: 4,
      },
      {
        part: 'after',
        fault: 'crash-1',
        from_ms: 25_000,
        to_ms: TOTAL_MS,
        good_per_s: 100,
        attempts_per_operation: 1.4,
      },
    ])
  })

  it('can be expected', () => {
    // from the fault on: 5 s without answers, then 25 s with 100 per second
    expect(report.expectations.map(({ observed, held }) => [observed, held])).toEqual([
      [83.333, false],
      [1, true],
      [2.25, false],
    ])
  })
})

describe('degraded reads', () => {
  /** Old values, returned by an isolated node. */
  const stale = (_: OperationRecord, ms: number): Partial<OperationRecord> =>
    inForce(ms)
      ? { ...REFUSED, op: 'get', value: undefined, degraded: { value: 'v0', index: 2, staleness_ms: ms - 20_000 } }
      : {}

  it('are counted separately: neither as available, nor as lost writes, nor as violations', () => {
    const { report } = judge(records({ operations: load(stale) }), plan())
    expect(report.degraded).toEqual({ reads: 500, share: 500 / 4500, staleness_ms: { p50: 2_490, max: 4_990 } })
    expect(report.availability.requests).toBeCloseTo(4000 / 4500)
    expect(report.requests.fail).toBe(500)
    expect([report.linearizable.verdict, report.lost_writes]).toEqual(['ok', 0])
  })

  it('would be violations if they counted as answers', () => {
    const asAnswers = load((operation, ms) =>
      inForce(ms) ? { ...stale(operation, ms), outcome: 'ok', result: 'v0', index: operation.index } : {},
    )
    const { report } = judge(records({ operations: asAnswers }), plan())
    expect(report.linearizable.verdict).toBe('violated')
  })
})

describe('pool advice', () => {
  it('is cores × (1 + wait/service), from the CPU time and the answers of the baseline', () => {
    // five nodes take 1 % of a core each: 0.5 ms for each of 100 requests a second, which take 2 ms; after the baseline
    // all of it
    const samples = ['n1', 'n2', 'n3', 'n4', 'n5'].flatMap((node) =>
      Array.from(
        { length: 51 },
        (_, s) =>
          ({
            atNs: atNs(s * 1000),
            node,
            boot: node,
            cpuMs: s <= 15 ? s * 10 : s * 1000,
            rssBytes: 1,
            links: [],
          }) as Partial<NodeSample> as NodeSample,
      ),
    )
    const { report } = judge(records({ nodeSamples: samples }), plan())
    expect(report.pool).toEqual({
      connections: 8,
      cores: 2,
      service_ms: 0.5,
      wait_ms: 1.5,
      busy_mean: 0.2,
      requests: 1000,
    })
  })

  it('is absent if nothing was measured', () => {
    expect(judge(records(), plan()).report).not.toHaveProperty('pool')
  })
})
