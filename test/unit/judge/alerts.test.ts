import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Slo } from '@shared/plan/plan'
import type { RunEvent } from '@shared/run/records/event'
import type { OperationRecord } from '@shared/run/records/operation'
import { judgeAlerts } from '../../../src-main/judge/alerts'
import { judge } from '../../../src-main/judge/judge'
import { timedRun } from '../../../src-main/judge/timed-run'
import { Alerts } from '../../../src-main/run/live-alerts'
import { REFUSED, TOTAL_MS, atNs, crash, fault, load, plan, records, timedOut } from './run'

const slo = (objective: number, more: Partial<Slo> = {}): Slo => ({
  name: 'a',
  objective,
  good: { outcome: 'ok', withinMs: 500, check: 'value' },
  alerts: null,
  ...more,
})

/** 100 requests per second, answered after 2 ms. Alerts are evaluated from 5 s on, after warm-up. */
function alerts(objective: number, change: Parameters<typeof load>[0], more: Partial<Slo> = {}) {
  return judge(records({ operations: load(change) }), plan({ slos: [slo(objective, more)] })).report.alerts
}
const refusedFor =
  (lengthMs: number, fromMs = 20_000) =>
  (_: unknown, ms: number) =>
    ms >= fromMs && ms < fromMs + lengthMs ? REFUSED : {}

describe('a burn-rate alert', () => {
  // 14.4 × 0.1 % of the 500 requests in 5 s is 7.2
  it('fires at the eighth bad request of 500 at 99.9 %, and ends once the short window is clean', () => {
    expect(alerts(0.999, refusedFor(70))).toEqual([])
    expect(alerts(0.999, refusedFor(80))).toEqual([
      { slo: 'a', rule: '14.4x over 5s', severity: 'page', fired_ms: 20_100, resolved_ms: 20_500 },
    ])
  })

  it('fires at 99 % for an outage of more than 720 ms, but not for a failover of 250 ms', () => {
    expect(alerts(0.99, refusedFor(250))).toEqual([])
    expect(alerts(0.99, refusedFor(720))).toEqual([])
    expect(alerts(0.99, refusedFor(730))).toMatchObject([{ fired_ms: 20_800 }])
  })

  it('waits until its window is full', () => {
    expect(alerts(0.999, refusedFor(2_000, 8_000))).toMatchObject([{ fired_ms: 10_000 }])
    expect(alerts(0.999, refusedFor(1_000, 8_000))).toEqual([])
  })

  it('ignores the warm-up', () => {
    expect(alerts(0.999, refusedFor(5_000, 0))).toEqual([])
  })

  it('keeps firing while no request settles', () => {
    const change = (_: unknown, ms: number) =>
      ms < 20_000 ? {} : ms < 20_100 ? REFUSED : ms < 22_000 ? timedOut(ms) : {}
    const found = alerts(0.999, (operation, ms) => (ms >= 22_000 && ms < 24_000 ? null : change(operation, ms)))
    expect(found).toMatchObject([{ fired_ms: 20_100 }])
    expect(found![0]!.resolved_ms).toBeGreaterThan(26_000)
  })

  it('of the plan or of an objective replaces the default ones', () => {
    const own = [{ burn: 1, longMs: 1_000, shortMs: 500, severity: 'ticket' as const }]
    expect(alerts(0.99, refusedFor(100), { alerts: own })).toEqual([
      { slo: 'a', rule: '1x over 1s', severity: 'ticket', fired_ms: 20_100, resolved_ms: 20_600 },
    ])
    expect(alerts(0.99, refusedFor(5_000), { alerts: [] })).toEqual([])
  })

  it('with an objective of 100 % fires at the first bad request', () => {
    expect(alerts(1, refusedFor(10))).toMatchObject([{ fired_ms: 20_100 }])
  })
})

describe('during a run and from its records', () => {
  it('the same alerts fire at the same times, however the requests are batched', () => {
    const outages = fc.array(
      fc.record({ fromMs: fc.integer({ min: 0, max: 49_000 }), lengthMs: fc.integer({ min: 10, max: 3_000 }) }),
      { maxLength: 4 },
    )
    fc.assert(
      fc.property(
        outages,
        fc.integer({ min: 50, max: 240 }),
        fc.integer({ min: 0, max: 240 }),
        (times, everyMs, lateMs) => {
          const isOut = (ms: number): boolean =>
            times.some(({ fromMs, lengthMs }) => ms >= fromMs && ms < fromMs + lengthMs)
          const operations = load((_, ms) => (isOut(ms) ? REFUSED : {}))
          const own = plan({ slos: [slo(0.999)] })
          const told: RunEvent[] = []
          const live = new Alerts(own, TOTAL_MS, (event) => told.push(event))
          for (const { atMs, batch } of batches(operations, everyMs, lateMs))
            live.add({ operations: batch, atNs: atMs * 1e6 }, atNs(0))
          const { alerts: judged } = judgeAlerts(own, timedRun(records({ operations }), own))
          const moments = judged.flatMap(({ rule, fired_ms, resolved_ms }) => [
            `${rule} fired ${fired_ms}`,
            ...(resolved_ms === null ? [] : [`${rule} resolved ${resolved_ms}`]),
          ])
          expect(
            told
              .map((event) =>
                event.kind === 'alert' ? `${event.rule} ${event.state} ${(event.atNs - atNs(0)) / 1e6}` : '',
              )
              .toSorted(),
          ).toEqual(moments.toSorted())
          expect(live.recent.filter(({ resolvedMs }) => resolvedMs === null)).toHaveLength(
            judged.filter(({ resolved_ms }) => resolved_ms === null).length,
          )
        },
      ),
      { numRuns: 15 },
    )
  })
})

/** Each batch holds what settled up to `lateMs` before it, in that order. */
function* batches(operations: OperationRecord[], everyMs: number, lateMs: number) {
  let told = 0
  for (let atMs = everyMs; atMs <= TOTAL_MS + 1_000; atMs += everyMs) {
    const from = told
    while (told < operations.length && operations[told]!.settled_ns < (atMs - lateMs) * 1e6) told++
    yield { atMs, batch: operations.slice(from, told) }
  }
}

describe('of each fault', () => {
  const twice = {
    events: [
      ...fault('crash-1', { requested: 17_000, acknowledged: 17_010, observed: 17_020, undone: 20_000 }),
      ...fault('crash-2', { requested: 27_000, acknowledged: 27_010, observed: 27_020, undone: 30_000 }),
    ],
    operations: load(refusedFor(500, 17_020)),
  }
  const faultsOf = (slos: Slo[]) =>
    judge(records(twice), plan({ slos, timeline: [crash('crash-1', 2_000), crash('crash-2', 12_000)] })).report.faults

  it('the report says whether a page fired, and when', () => {
    expect(faultsOf([slo(0.999)]).map(({ alert_ms }) => alert_ms)).toEqual([17_100, null])
  })

  it('a fault without alert rules has no such value, and a ticket doesn’t count as a page', () => {
    expect(faultsOf([]).map((one) => 'alert_ms' in one)).toEqual([false, false])
    expect(
      faultsOf([slo(0.999, { alerts: [{ burn: 1, longMs: 1_000, shortMs: 500, severity: 'ticket' }] })])[0]!.alert_ms,
    ).toBeNull()
  })
})
