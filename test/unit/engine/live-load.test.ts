// The live figures of the load, which guards, `when`, the Live screen and drills share.
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { sentenceOf } from '@shared/result/words/events'
import type { OperationRecord } from '@shared/run/records/operation'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { BIN_MS } from '@shared/run/live'
import { type Backlog, LoadWindow } from '../../../src-main/run/live-load'

const planWith = (slos: string) =>
  parsePlan(
    `faultline: 1\ntitle: T\nload: { rate: 60/s, client: { readTimeout: 2s } }\nslos: ${slos}\n`,
    noDescriptions,
  ).plan!
const SERVED = '[{ name: served, objective: 99%, good: { outcome: ok, within: 500ms } }]'
const none: Backlog = { inFlight: 0, overdue: 0, late: 0, oldestMs: null, waiting: 0 }
const settled = (ms: number, outcome: OperationRecord['outcome'] = 'ok') =>
  ({ client: 'c1', outcome, censored: false, checked: true, intended_ns: 0, settled_ns: ms * 1e6 }) as OperationRecord

class Load {
  readonly window: LoadWindow
  private nowMs = 0

  constructor(slos: string) {
    this.window = new LoadWindow(planWith(slos))
  }

  /** Settles the same requests in each bin of this time. */
  run(forMs: number, operations: readonly OperationRecord[], backlog = none) {
    for (let ms = 0; ms < forMs; ms += BIN_MS) {
      this.window.add(operations, backlog)
      this.window.turn((this.nowMs += BIN_MS))
    }
    return this.window.now()
  }
}

const times = (count: number, operation: OperationRecord) => Array.from({ length: count }, () => operation)

describe('latencies', () => {
  it('cover the last second at a high rate, and the last 100 requests at a lower one', () => {
    expect(new Load('[]').run(5_000, times(40, settled(5)))).toMatchObject({ p99: 5, overMs: 1_000 })
    expect(new Load('[]').run(5_000, times(12, settled(5)))).toMatchObject({ p99: 5, overMs: 1_800 })
    expect(new Load('[]').run(20_000, times(2, settled(5)))).toMatchObject({ p99: 5, overMs: 10_000 })
    expect(new Load('[]').run(20_000, times(1, settled(5)))).toMatchObject({ p99: null, max: 5, overMs: 10_000 })
  })

  it('rise with the first slow requests, and fall when those have left the window', () => {
    const load = new Load('[]')
    load.run(5_000, times(12, settled(5)))
    expect(load.run(200, times(12, settled(800))).p99).toBe(800)
    expect(load.run(1_800, times(12, settled(5))).p99).toBe(5)
  })

  it('count a request without an answer at the time limit of its client', () => {
    expect(new Load('[]').run(1_000, [...times(30, settled(5)), settled(1, 'fail')])).toMatchObject({
      p50: 5,
      p99: 2_000,
      max: 2_000,
    })
  })

  it('say how many requests failed where they fall on one, so that a guard names no invented time', () => {
    const load = new Load('[]')
    const { p50, p99 } = load.run(1_000, [...times(30, settled(5)), ...times(10, settled(1, 'fail'))])
    expect([p50!, p99!].map((ms) => load.window.failuresBehind(ms))).toEqual([null, 0.25])
    const guard = { kind: 'guard', when: 'latency.p99 > 1s', observed: p99!, unit: 'duration' } as const
    expect(sentenceOf({ ...guard, failedShare: 0.25 })!.text).toContain('25 % of the requests failed')
  })

  it('of a service that is stuck include what requests have waited so far', () => {
    const load = new Load('[]')
    load.run(5_000, times(12, settled(5)))
    expect(load.run(1_400, [], { ...none, inFlight: 84, overdue: 24, oldestMs: 1_400 })).toMatchObject({
      p99: 1_000,
      max: 1_400,
    })
  })
})

describe('response times', () => {
  it('count a failed request with the time that it took', () => {
    const now = new Load('[]').run(1_000, [...times(30, settled(5)), settled(1, 'fail')])
    expect(now).toMatchObject({ response: { p50: 5, p99: 5, max: 5 }, failedP50: 1, isP99AtLeast: false })
  })

  it('have successes, failures and overdue requests apart in the charts', () => {
    const load = new Load('[]')
    load.run(1_000, [...times(30, settled(5)), settled(1, 'fail'), settled(1, 'fail'), settled(700, 'unknown')])
    expect(load.window.turn(1_200)).toMatchObject({ p99: 5, max: 5, failedP50: 1, failedMax: 700, waitingMs: null })
    expect(load.run(1_400, [], { ...none, inFlight: 84, overdue: 24, oldestMs: 1_400 }).isP99AtLeast).toBe(true)
    expect(load.window.turn(2_800)).toMatchObject({ p50: null, max: null, failedP50: null, waitingMs: 1_400 })
  })
})

describe('the availability', () => {
  it('counts good requests as the first objective defines them', () => {
    expect(new Load(SERVED).run(1_000, [settled(499), settled(501)]).availability).toBe(0.5)
    expect(new Load('[]').run(1_000, [settled(499), settled(501)]).availability).toBe(1)
  })

  it('includes requests in flight as soon as they are late for the objective', () => {
    expect(
      new Load(SERVED).run(1_000, [settled(5)], { ...none, inFlight: 9, late: 5, oldestMs: 700 }).availability,
    ).toBe(0.5)
  })

  it('without an objective is not reduced by slow requests, except if none ends', () => {
    const waiting = { ...none, inFlight: 9, overdue: 5, oldestMs: 1_200 }
    expect(new Load('[]').run(1_000, [settled(1_200)], waiting).availability).toBe(1)
    expect(new Load('[]').run(1_000, [], waiting).availability).toBe(0)
  })
})
