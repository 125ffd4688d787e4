/**
 * When `recovery: until recovered` ends. Made-up runs are replayed as the generator would report them, and judged
 * twice: cut where the engine ends them, and at full length.
 */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Plan } from '@shared/plan/plan'
import type { RunEvent } from '@shared/run/records/event'
import type { OperationRecord } from '@shared/run/records/operation'
import { judge } from '../../../src-main/judge/judge'
import { type RecoveringNode, RecoveryWatch, type SystemState } from '../../../src-main/run/until-recovered'
import type { GroupReading } from '../../../src-main/load/protocol'
import { atNs, fault, load, records, REFUSED, role, timedOut } from '../judge/run'
import { validPlan } from '../plan/valid-plan'

const [FAULT_MS, HEALED_MS, LIMIT_MS] = [3_000, 6_000, 26_000]

const planWith = (more = '', hold = '5s'): Plan =>
  validPlan(`faultline: 1
title: Open
load: { rate: 100/s, arrivals: constant, mix: { put: 100 }, keys: 10 }
phases: { warmup: 1s, baseline: 2s, faults: 3s, recovery: until recovered or 20s, hold: ${hold} }
timeline: [{ id: crash, at: 0s, fault: crash, target: leader }]
expect: [{ metric: recovery, is: "<= 2s" }]
${more}`)
const PLAN = planWith()

type Span = readonly [fromMs: number, toMs: number]
const isIn = (ms: number, ...spans: Span[]): boolean => spans.some(([fromMs, toMs]) => ms >= fromMs && ms < toMs)
const failingIn = (...spans: Span[]) => load((_, ms) => (isIn(ms, ...spans) ? REFUSED : {}), LIMIT_MS)
const FAILOVER: Span = [FAULT_MS, 3_300]

/** n2 leads, and all nodes report that they are up to date. */
function healthy(nowMs: number): SystemState {
  const nodes = ['n1', 'n2', 'n3'].map((id): RecoveringNode => ({
    id,
    role: id === 'n2' ? 'leader' : 'follower',
    leader: 'n2',
    term: 2,
    hasVote: true,
    isRunning: true,
    starts: 1,
    log: { atMs: nowMs, commit: nowMs, applied: nowMs },
  }))
  return { nowMs, lastFaultMs: nowMs < HEALED_MS ? null : FAULT_MS, nodes, isAlerting: false, isGuarded: false }
}

interface Replay {
  plan?: Plan
  /** how the system differs from a healthy one */
  system?: (nowMs: number) => Partial<SystemState> | false
  n1?: (nowMs: number) => Partial<RecoveringNode> | false
  /** how much later than its reading a settled request arrives */
  lateMs?: number
}

/** Returns when the phase ends, or what it still waits for at its limit. */
function endOf(operations: OperationRecord[], { plan = PLAN, system, n1, lateMs = 0 }: Replay = {}): number | string {
  const watch = new RecoveryWatch(plan)
  let awaited = ''
  for (let nowMs = 200; nowMs < LIMIT_MS; nowMs += 200) {
    const due = operations.filter(({ intended_ns }) => intended_ns <= nowMs * 1e6)
    const flying = due.filter(({ settled_ns }) => settled_ns > nowMs * 1e6)
    watch.add({
      atNs: nowMs * 1e6,
      operations: due.filter(({ settled_ns }) => isIn(settled_ns / 1e6 + lateMs - 1e-3, [nowMs - 200, nowMs])),
      oldestMs: flying[0] ? nowMs - flying[0].intended_ns / 1e6 : null,
      groups: [{ intended: due.length, inFlight: flying.length } as GroupReading],
    })
    const state = { ...healthy(nowMs), ...system?.(nowMs) }
    const nodes = state.nodes.map((node) => (node.id === 'n1' ? { ...node, ...n1?.(nowMs) } : node))
    const found = watch.awaited({ ...state, nodes })
    if (found === null) return nowMs
    awaited = String(found)
  }
  return awaited
}

/** Judges the run as it is recorded if it ends at this time. The generator stops a moment after the engine decides. */
function reportOf(operations: OperationRecord[], endMs: number | null, plan = PLAN) {
  const stoppedMs = endMs === null ? LIMIT_MS : endMs + 15
  const events: RunEvent[] = [
    role(-500, 'n1', 'leader', 1, 'n1'),
    ...fault('crash', { requested: FAULT_MS, acknowledged: FAULT_MS, observed: FAULT_MS + 10, undone: HEALED_MS }),
    ...(endMs === null ? [] : [{ kind: 'recovered', atNs: atNs(endMs), steadyMs: 5_000 } as const]),
    { kind: 'load-end', atNs: atNs(stoppedMs + 100) },
  ]
  const sent = operations.filter(({ intended_ns }) => intended_ns < stoppedMs * 1e6)
  return judge(records({ events, operations: sent }), plan).report
}

describe('the phase ends', () => {
  it('one hold after a failover, and the judge knows where', () => {
    const operations = failingIn(FAILOVER)
    expect(endOf(operations)).toBe(8_600)
    expect(reportOf(operations, 8_600)).toMatchObject({
      end: 'COMPLETED',
      verdict: 'HELD',
      ended_early: { recovery_ms: 2_600, limit_ms: 20_000 },
      requests: { total: 760, fail: 30 },
      unavailability_ms: { longest: 310 },
    })
    expect(reportOf(operations, null)).not.toHaveProperty('ended_early')
  })

  it('one hold after a fault without impact began', () => {
    expect(endOf(failingIn())).toBe(8_200)
  })

  it('one hold after an outage that lasts as long as the fault', () => {
    expect(endOf(failingIn([FAULT_MS, HEALED_MS]))).toBe(11_200)
  })

  it('one hold after a second outage, which the returning node causes', () => {
    expect(endOf(failingIn(FAILOVER, [6_800, 7_000]))).toBe(12_200)
  })

  it('only after requests in flight have timed out, and a hold has followed', () => {
    expect(endOf(load((_, ms) => (isIn(ms, [8_000, 8_100]) ? timedOut(ms) : {}), LIMIT_MS))).toBe(13_400)
  })

  it('only when the requests that a reading announces have arrived', () => {
    const operations = failingIn(FAILOVER, [8_400, 8_600])
    expect(endOf(operations, { lateMs: 600 })).toBeGreaterThan(13_600)
  })

  it('sooner with a shorter hold, but not before the returned node was watched', () => {
    const plan = planWith('', '1s')
    expect(endOf(failingIn(FAILOVER), { plan, n1: (ms) => ms < 6_600 && { isRunning: false } })).toBe(7_600)
    expect(reportOf(failingIn(FAILOVER), 7_600, plan)).toMatchObject({ verdict: 'HELD', hold_ms: 1_000 })
  })

  it.each<[string, Replay]>([
    ['a node starts slowly', { n1: (ms) => ms < 12_000 && { isRunning: false } }],
    ['a node catches up', { n1: (ms) => ms < 12_000 && { log: { atMs: ms, commit: 1, applied: 1 } } }],
    ['an old leader is demoted', { n1: (ms) => ms < 12_000 && { role: 'leader' } }],
    ['a node finds the leader', { n1: (ms) => ms < 12_000 && { leader: null } }],
    ['a node ends and starts again', { n1: (ms) => ({ starts: Math.min(ms, 12_000) }) }],
    ['a later fault ends', { system: (ms) => ms < 12_000 && { lastFaultMs: null } }],
  ])('a second after %s', (_name, replay) => {
    expect(endOf(failingIn(FAILOVER), replay)).toBe(13_000)
  })
})

it('waits for a rare named request that fails while the load as a whole looks normal', () => {
  const requests = ['view', 'order'].map((name) => ({ name, isRead: name === 'view', to: null }))
  const plan: Plan = { ...PLAN, workload: { kind: 'named-requests', requests } }
  const ordersFailingUntil = (untilMs: number) =>
    load(
      (_, ms) => (ms % 500 !== 0 ? { op: 'view' } : { op: 'order', ...(isIn(ms, [FAULT_MS, untilMs]) && REFUSED) }),
      LIMIT_MS,
    )
  const operations = ordersFailingUntil(9_800)
  expect(endOf(operations, { plan })).toBe(15_000)
  expect([15_000, null].map((endMs) => reportOf(operations, endMs, plan).faults[0]!.restored_ms)).toEqual([
    10_002, 10_002,
  ])
  expect(endOf(ordersFailingUntil(LIMIT_MS), { plan })).toContain('the recovery lasts')
})

describe('the phase goes to its limit', () => {
  const slow = (ms: number): Partial<OperationRecord> => ({ end_ns: (ms + 50) * 1e6, settled_ns: (ms + 50) * 1e6 })
  const often = Array.from({ length: 6 }, (_, i): Span => [FAULT_MS + 4_000 * i, 3_300 + 4_000 * i])

  it.each<[string, OperationRecord[], Replay, string]>([
    ['service stays out', failingIn([FAULT_MS, LIMIT_MS]), {}, 'requests to succeed'],
    ['service fails again within each hold', failingIn(...often), {}, 'the recovery lasts'],
    ['the baseline was bad', failingIn([0, FAULT_MS]), {}, 'requests to succeed'],
    ['responses stay slow', load((_, ms) => (ms < FAULT_MS ? {} : slow(ms)), LIMIT_MS), {}, 'as fast as'],
    ['a node stays down', failingIn(FAILOVER), { n1: () => ({ isRunning: false }) }, 'n1 to run'],
    ['an alert fires', failingIn(FAILOVER), { system: () => ({ isAlerting: true }) }, 'alerts'],
    ['a guard is about to stop the run', failingIn(FAILOVER), { system: () => ({ isGuarded: true }) }, 'guard'],
    [
      'the leader has yet to yield',
      failingIn(FAILOVER),
      { plan: planWith('cluster: { nodes: [{ id: n1 }, { id: n2, priority: 0 }, { id: n3 }] }') },
      'one leader',
    ],
  ])('if %s', (_name, operations, replay, awaited) => {
    expect(endOf(operations, replay)).toContain(awaited)
  })
})

it('the judge finds the same recovery and verdict in a run that ended early as in the whole run', () => {
  const outage = fc.record({
    fromMs: fc.integer({ min: FAULT_MS, max: 16_000 }),
    forMs: fc.oneof(fc.integer({ min: 5, max: 120 }), fc.integer({ min: 120, max: 4_000 })),
    hangs: fc.boolean(),
  })
  let early = 0
  fc.assert(
    fc.property(fc.integer({ min: 40, max: 4_000 }), fc.array(outage, { maxLength: 4 }), (firstMs, later) => {
      const all = [{ fromMs: FAULT_MS, forMs: firstMs, hangs: false }, ...later]
      const operations = load((_, ms) => {
        const hit = all.find(({ fromMs, forMs }) => isIn(ms, [fromMs, fromMs + forMs]))
        return !hit ? {} : hit.hangs ? timedOut(ms) : REFUSED
      }, LIMIT_MS)
      const endMs = endOf(operations)
      if (typeof endMs === 'string') return
      early++
      const [short, whole] = [endMs, null].map((ms) => {
        const { verdict, expectations, faults } = reportOf(operations, ms)
        return { verdict, expectations, restoredMs: faults[0]!.restored_ms }
      })
      expect(short).toEqual(whole)
      expect(short!.restoredMs).not.toBeNull()
    }),
    { numRuns: 60 },
  )
  expect(early).toBeGreaterThan(30)
})

describe('a process that stays down', () => {
  const expecting = (metric: string): Plan => ({
    ...PLAN,
    expect: [{ ...PLAN.expect[0]!, metric, fault: 'crash', relation: '==', value: 0 } as Plan['expect'][number]],
  })
  /** Returns when the phase is given up; undefined = never. */
  function givenUpAt(plan: Plan, down: Span): number | undefined {
    const watch = new RecoveryWatch(plan)
    return Array.from({ length: LIMIT_MS / 200 }, (_, step) => 200 * step).find((nowMs) => {
      const state = healthy(nowMs)
      const nodes = state.nodes.map((node) => ({ ...node, staysDown: node.id === 'n1' && isIn(nowMs, down) }))
      return watch.lost({ ...state, nodes }).length > 0
    })
  }

  it('ends the phase 2 s after the fault, if the plan expects that none does', () =>
    expect(givenUpAt(expecting('exits.final'), [FAULT_MS, LIMIT_MS])).toBe(HEALED_MS + 2_000))

  it('is waited for in any other plan', () => expect(givenUpAt(PLAN, [FAULT_MS, LIMIT_MS])).toBeUndefined())

  it('is not one that is started again', () =>
    expect(givenUpAt(expecting('exits.final'), [FAULT_MS, HEALED_MS + 1_000])).toBeUndefined())
})
