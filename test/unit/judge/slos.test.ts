import { describe, expect, it } from 'vitest'
import type { Slo } from '@shared/plan/plan'
import { anatomyOf, detectionOf } from '@shared/result/sections/faults'
import { judge } from '../../../src-main/judge/judge'
import { reached } from '../../../src-main/judge/slos'
import { REFUSED, crash, expectation, fault, load, plan, records, role } from './run'

const slo = (name: string, objective: number, withinMs: number | null, check: 'value' | null = null): Slo => ({
  name,
  objective,
  good: { outcome: 'ok', withinMs, check },
  alerts: null,
})

describe('objectives', () => {
  // measured: 4 500 requests; 45 refused from 20 s on, 90 slow ones from 30 s on, 9 wrong values from 40 s on
  const operations = load((operation, ms) => {
    if (ms >= 20_000 && ms < 20_450) return REFUSED
    if (ms >= 30_000 && ms < 30_900) return { settled_ns: operation.intended_ns + 100e6 }
    return ms >= 40_000 && ms < 40_090 ? { checked: false } : {}
  })
  const { report } = judge(
    records({ operations }),
    plan({
      slos: [slo('answered', 0.99, null), slo('quick', 0.95, 50), slo('right', 0.99, null, 'value')],
      expect: [
        expectation('slo', '== met', 'met', { slo: 'answered' }),
        expectation('slo', '== met', 'met', { slo: 'right' }),
      ],
    }),
  )

  it('each use their own definition of good', () => {
    expect(report.slos).toEqual([
      {
        name: 'answered',
        objective: 0.99,
        valid: 4_500,
        good: 4_455,
        achieved: 0.99,
        budget_used: 1,
        met: true,
        worst_window: { from_ms: 19_500, length_ms: 1_000, achieved: 0.55 },
      },
      {
        name: 'quick',
        objective: 0.95,
        valid: 4_500,
        good: 4_365,
        achieved: 0.97,
        budget_used: 0.6,
        met: true,
        worst_window: { from_ms: 29_900, length_ms: 1_000, achieved: 0.1 },
      },
      {
        name: 'right',
        objective: 0.99,
        valid: 4_500,
        good: 4_446,
        achieved: 0.988,
        budget_used: 1.2,
        met: false,
        worst_window: { from_ms: 19_500, length_ms: 1_000, achieved: 0.55 },
      },
    ])
  })

  it('affect the verdict only if the plan expects them', () => {
    expect(report.expectations).toEqual([
      { metric: 'slo', slo: 'answered', expected: '== met', observed: 'met', held: true },
      { metric: 'slo', slo: 'right', expected: '== met', observed: 'missed', held: false },
    ])
    expect(report.verdict).toBe('NOT_HELD')
  })

  it('of 100 % have no budget, and without requests there is no result', () => {
    expect(reached({ name: 'a', objective: 1 }, 100, 99)).toMatchObject({ budget_used: null, met: false })
    expect(reached({ name: 'a', objective: 0.99 }, 0, 0)).toMatchObject({
      achieved: null,
      budget_used: null,
      met: null,
    })
  })
})

describe('the anatomy of a fault', () => {
  const isDown = (ms: number): boolean => ms >= 17_020 && ms < 17_500
  const { report } = judge(
    records({
      events: [
        role(-500, 'n1', 'leader', 1, 'n1'),
        ...fault('crash-1', { requested: 17_000, acknowledged: 17_010, observed: 17_020, undone: 22_000 }),
        { kind: 'suspected', atNs: (17_210 + 1_000) * 1e6, node: 'n2', term: 1, leader: 'n1', silentMs: 200 },
        { kind: 'campaign', atNs: (17_211 + 1_000) * 1e6, node: 'n2', term: 2, pre: true },
        role(17_250, 'n2', 'leader', 2, 'n2'),
      ],
      operations: load((operation, ms) =>
        isDown(ms) ? REFUSED : ms < 17_500 ? {} : { node: 'n2', settled_ns: operation.intended_ns + 5e6 },
      ),
    }),
    plan({ slos: [slo('a', 0.999, 500)], timeline: [crash('crash-1', 2_000)] }),
  )
  const [found] = report.faults

  it('lasts from the request until the service is restored, counted from the injection; no step before the heal counts from that', () => {
    expect(
      anatomyOf(found!).map(({ name, at_ms, from_injection_ms, from_heal_ms }) => [
        name,
        at_ms,
        from_injection_ms,
        from_heal_ms,
      ]),
    ).toEqual([
      ['requested', 17_000, -10, null],
      ['effective', 17_010, 0, null],
      ['suspected', 17_210, 200, null],
      ['campaign', 17_211, 201, null],
      ['elected', 17_250, 240, null],
      ['committed', 17_505, 495, null],
      ['restored', 17_505, 495, null],
    ])
  })

  it('contains when each component detected it', () => {
    expect(detectionOf(found!)).toEqual({ client: 10, cluster: 201, alert: 90 })
  })

  it('of a run that ended too early contains until when the service was not restored', () => {
    expect(anatomyOf({ ...found!, restored_ms: null, censored_at_ms: 18_000 }).at(-1)).toMatchObject({
      at_ms: null,
      not_by_ms: 18_000,
    })
  })
})

describe('requests that begin to fail', () => {
  const onsets = (change: Parameters<typeof load>[0]) =>
    judge(records({ operations: load(change) }), plan()).report.onsets_ms

  it('are listed with or without a fault', () => {
    expect(onsets(() => ({}))).toEqual([])
    // two requests in a row are no outage, three are
    expect(onsets((_, ms) => (ms >= 20_000 && ms < 20_020 ? REFUSED : {}))).toEqual([])
    expect(onsets((_, ms) => ((ms >= 20_000 && ms < 21_000) || (ms >= 30_000 && ms < 30_030) ? REFUSED : {}))).toEqual([
      20_000, 30_000,
    ])
  })

  it('are listed once if they fail again in the next bin', () => {
    expect(onsets((_, ms) => ((ms >= 20_000 && ms < 20_050) || (ms >= 20_250 && ms < 20_300) ? REFUSED : {}))).toEqual([
      20_000,
    ])
    expect(onsets((_, ms) => ((ms >= 20_000 && ms < 20_050) || (ms >= 20_450 && ms < 20_500) ? REFUSED : {}))).toEqual([
      20_000, 20_450,
    ])
  })
})

describe('two leaders', () => {
  const claims = (term: number) =>
    judge(
      records({
        events: [
          role(-500, 'n1', 'leader', 1, 'n1'),
          role(20_000, 'n2', 'leader', term, 'n2'),
          role(21_500, 'n1', 'follower', term, 'n2'),
        ],
      }),
      plan(),
    ).report

  it('in different terms are a stale leader and a current one', () => {
    expect(claims(2)).toMatchObject({
      stale_leader_ms: { total: 1_500, longest: 1_500 },
      split_brain_ms: { total: 0, longest: 0 },
    })
  })

  it('in the same term are a split brain', () => {
    expect(claims(1)).toMatchObject({
      stale_leader_ms: { total: 0, longest: 0 },
      split_brain_ms: { total: 1_500, longest: 1_500 },
    })
  })
})
