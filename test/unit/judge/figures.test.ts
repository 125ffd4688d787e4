import { describe, expect, it } from 'vitest'
import type { Slo } from '@shared/plan/plan'
import { expectationLabel } from '@shared/result/outcome'
import type { OperationRecord } from '@shared/run/records/operation'
import { judge } from '../../../src-main/judge/judge'
import { crash, expectation, fault, load, plan, records, REFUSED, timedOut } from './run'

/** The measured time is 5,000 to 50,000 ms, with 100 requests per second: 4,500 requests. */
const report = (parts: Parameters<typeof records>[0], more: Parameters<typeof plan>[0] = {}) =>
  judge(records(parts), plan(more)).report
const SLO: Slo = {
  name: 'availability',
  objective: 0.99,
  good: { outcome: 'ok', withinMs: 500, check: 'value' },
  alerts: null,
}
const slow = (operation: OperationRecord, ms: number) => ({
  settled_ns: operation.intended_ns + ms * 1e6,
  end_ns: operation.intended_ns + ms * 1e6,
})

describe('requests and availability', () => {
  it('warm-up doesn’t count', () => {
    const { requests, availability } = report({ operations: load((_, ms) => (ms < 5_000 ? REFUSED : {})) })
    expect(requests).toEqual({ total: 4_500, ok: 4_500, fail: 0, unknown: 0 })
    expect(availability).toEqual({ requests: 1, slices: 1, uptime: 1 })
  })

  it('outcomes are counted by due time: 45 refused, 90 unknown of 4,500', () => {
    const operations = load((_, ms) =>
      ms >= 20_000 && ms < 20_450 ? REFUSED : ms >= 30_000 && ms < 30_900 ? timedOut(ms) : {},
    )
    const { requests, availability } = report({ operations })
    expect(requests).toEqual({ total: 4_500, ok: 4_365, fail: 45, unknown: 90 })
    expect(availability.requests).toBe(4_365 / 4_500)
    expect(availability.slices).toBe(43 / 45)
  })

  it('an SLO can require more than ok: an answer in time, and the correct value', () => {
    const operations = load((operation, ms) => {
      if (ms >= 20_000 && ms < 20_100) return slow(operation, 501)
      if (ms >= 21_000 && ms < 21_100) return slow(operation, 500)
      return ms >= 22_000 && ms < 22_100 ? { checked: false } : {}
    })
    // 10 too late, 10 just in time, 10 with a wrong value
    expect(report({ operations }, { slos: [SLO] }).availability.requests).toBe(4_480 / 4_500)
    expect(report({ operations }).availability.requests).toBe(1)
  })

  it('a second is good when its share of good requests reaches the objective', () => {
    // one bad of 100 is 99 %, two are not
    const operations = load((_, ms) => (ms === 20_000 || ms === 30_000 || ms === 30_010 ? REFUSED : {}))
    expect(report({ operations }, { slos: [SLO] }).availability.slices).toBe(44 / 45)
  })

  it('an expectation can cover one phase, reads or writes', () => {
    const operations = load((_, ms) => ({
      ...(ms >= 20_000 && ms < 21_000 && REFUSED),
      ...(ms % 20 === 10 && { op: 'get' as const, result: null }),
    }))
    const expect_ = [
      expectation('availability', '>= 95%', 0.95, { phase: 'faults' }),
      expectation('availability', '>= 100%', 1, { phase: 'recovery' }),
      expectation('availability', '>= 95%', 0.95, { op: 'read' }),
    ]
    const results = report({ operations }, { expect: expect_ }).expectations
    expect(results.map(({ observed, held }) => [observed, held])).toEqual([
      [1_900 / 2_000, true],
      [1, true],
      [2_200 / 2_250, true],
    ])
  })
})

describe('latency', () => {
  it('counts from the due time', () => {
    const late = load((operation) => ({ start_ns: operation.intended_ns + 30e6, ...slow(operation, 32) }))
    expect(report({ operations: late }).latency_ms).toEqual({
      p50: 32,
      p90: 32,
      p95: 32,
      p99: 32,
      p999: 32,
      max: 32,
      requests: 4_500,
      unanswered: 0,
      failed: 0,
    })
  })

  it('a request without an answer counts at the client’s time limit of 3 s, however it failed, or longer if it took longer', () => {
    const operations = load((operation, ms) => {
      if (ms >= 20_000 && ms < 20_030) return timedOut(ms)
      if (ms >= 21_000 && ms < 21_200) return { ...REFUSED, op: 'get', error: '504', ...slow(operation, 2_000) }
      return ms >= 22_000 && ms < 22_300 ? { ...REFUSED, ...slow(operation, 1) } : {}
    })
    // 4,500 requests: 50 refused or answered with 504, and 3 timed out after 4 s. Ranks: p99 = 4,455th → 3 s; p999 =
    // 4,496th
    expect(report({ operations }).latency_ms).toEqual({
      p50: 2,
      p90: 2,
      p95: 2,
      p99: 3_000,
      p999: 3_000,
      max: 4_000,
      requests: 4_500,
      unanswered: 53,
      failed: 0,
    })
  })

  it('of an outage is never below that of normal service, in no phase, fault or group', () => {
    const [web, batch] = [
      { ...plan().loads[0]!, name: 'web' },
      { ...plan().loads[0]!, name: 'batch', client: { connectTimeoutMs: 1_000, readTimeoutMs: 500, pool: null } },
    ]
    // writes of a crashed leader fail at once: 3 % of the requests in the phase `faults`
    const operations = load((operation, ms) => ({
      client: ms % 20 === 0 ? 'web/c1' : 'batch/c1',
      ...(ms >= 20_000 && ms < 20_600 && { ...REFUSED, ...slow(operation, 1) }),
    }))
    const events = fault('crash-1', { requested: 20_000, acknowledged: 20_000, observed: 20_000, undone: 21_000 })
    const scopes = [{}, { phase: 'faults' as const }, { fault: 'crash-1' }, { group: 'web' }, { group: 'batch' }]
    const more = {
      loads: [web, batch],
      timeline: [crash('crash-1', 5_000, 1_000)],
      expect: scopes.map((scope) => expectation('latency.p99', '<= 20ms', 20, scope)),
    }
    const { expectations, groups, goodput } = report({ operations, events }, more)
    expect(expectations.map(({ observed, held, unanswered }) => [observed, held, unanswered])).toEqual([
      [500, false, 60],
      [3_000, false, 60],
      [500, false, 60],
      [3_000, false, 30],
      [500, false, 30],
    ])
    expect(groups.map(({ latency_ms }) => latency_ms.p99)).toEqual([3_000, 500])
    expect(goodput!.stretches.map(({ part, latency_ms }) => [part, latency_ms!.p50])).toEqual([
      ['before', 2],
      ['during', 500],
      ['after', 2],
    ])
  })

  it('has no p99 with fewer than 100 requests, and no p999 with fewer than 1,000', () => {
    const first = (count: number) => load((_, ms) => (ms >= 5_000 && ms < 5_000 + count * 10 ? {} : null))
    expect(report({ operations: first(99) }).latency_ms).toMatchObject({ p90: 2, p99: null, p999: null, max: 2 })
    expect(report({ operations: first(100) }).latency_ms).toMatchObject({ p99: 2, p999: null })
    expect(report({ operations: first(1_000) }).latency_ms).toMatchObject({ p999: 2 })
  })
})

describe('an expectation about a fault', () => {
  // in force from 20 s to 22 s, and every request fails meanwhile
  const operations = load((_, ms) => (ms >= 20_000 && ms < 22_000 ? REFUSED : {}))
  const events = fault('cut', { requested: 20_000, acknowledged: 20_000, observed: 20_100, undone: 22_000 })
  const observed = (scopes: Parameters<typeof expectation>[3][], more: Parameters<typeof plan>[0] = {}) =>
    report(
      { operations, events },
      {
        timeline: [crash('cut', 5_000, 2_000)],
        expect: scopes.map((scope) => expectation('availability', '>= 50%', 0.5, scope)),
        ...more,
      },
    ).expectations

  it('covers the time after it too, unless the plan says during: fault', () => {
    const [absent, after, only] = observed([
      { fault: 'cut' },
      { fault: 'cut', during: 'fault-and-after' },
      { fault: 'cut', during: 'fault' },
    ])
    expect([absent!.observed, after!.observed]).toEqual([28 / 30, 28 / 30])
    expect(only).toMatchObject({ observed: 0, held: false, during: 'fault' })
    expect(expectationLabel(only!)).toBe('availability during cut')
  })

  it('covers its whole time even if the next fault begins meanwhile, each repetition, and one client group', () => {
    const next = fault('next', { requested: 21_000, acknowledged: 21_000, observed: 21_000, undone: 30_000 })
    const both = report(
      { operations, events: [...events, ...next] },
      {
        timeline: [crash('cut', 5_000, 2_000), crash('next', 6_000, 9_000)],
        expect: ['cut', 'next'].map((id) =>
          expectation('goodput', '>= 1/s', 1, { fault: id, during: 'fault', group: 'client' }),
        ),
      },
    )
    expect(both.expectations.map((one) => one.observed)).toEqual([0, 88.889])

    const again = { ...crash('cut', 5_000, 2_000), repeat: { count: 2, everyMs: 5_000, spreadMs: 0 } }
    const times = [20_000, 25_000].flatMap((ms, i) =>
      fault(`cut.${i + 1}`, { requested: ms, acknowledged: ms, observed: ms, undone: ms + 2_000 }),
    )
    const repeated = report(
      { operations, events: times },
      { timeline: [again], expect: [expectation('availability', '>= 50%', 0.5, { fault: 'cut', during: 'fault' })] },
    )
    expect(repeated.expectations[0]!.observed).toBe(0.5)
  })
})

it('the longest unavailability runs from one good request to the next, or to the edge', () => {
  const longest = [expectation('unavailability.longest', '<= 2s', 2_000)]
  const between = load((_, ms) => (ms >= 20_000 && ms < 21_000 ? REFUSED : {}))
  // good at 19 990 and at 21 000
  expect(report({ operations: between }, { expect: longest }).expectations[0]).toMatchObject({
    observed: 1_010,
    held: true,
  })
  const dead = load((_, ms) => (ms >= 5_000 ? REFUSED : {}))
  expect(report({ operations: dead }, { expect: longest }).expectations[0]).toMatchObject({
    observed: 45_000,
    held: false,
  })
})
