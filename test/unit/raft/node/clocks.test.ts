/** Clock faults change the time that a node reads from its clocks. */
import fc from 'fast-check'
import { beforeEach, describe, expect, it } from 'vitest'
import { AdjustableClock, type Clock, type Clocks, clocksOf } from '../../../../src-main/raft/node/clocks'
import { Failpoints } from '../../../../src-main/raft/node/failpoints'

/** On a busy machine, this much time may pass between two readings of the wall clock. */
const BUSY_MS = 2_000

let nowNs: number
const truth: Clock = { nowNs: () => nowNs, nowMs: () => nowNs / 1e6, realMs: (ms) => ms }
const pass = (ms: number): void => void (nowNs += ms * 1e6)

beforeEach(() => {
  nowNs = 5e9
})

describe('a clock whose rate changes', () => {
  it('never jumps when the rate changes, and converts its own past times to true time', () => {
    const change = fc.record({
      afterMs: fc.integer({ min: 0, max: 5_000 }),
      rate: fc.double({ min: 0.1, max: 10, noNaN: true }),
    })
    fc.assert(
      fc.property(fc.array(change, { maxLength: 8 }), (changes) => {
        nowNs = 0
        const clock = new AdjustableClock(truth)
        const said: { trueNs: number; ownMs: number }[] = []
        for (const { afterMs, rate } of changes) {
          pass(afterMs)
          const before = clock.nowNs()
          clock.setRate(rate)
          expect(clock.nowNs()).toBe(before)
          pass(1)
          said.push({ trueNs: nowNs, ownMs: clock.nowMs() })
          expect(Math.abs(clock.nowNs() - before - 1e6 * rate)).toBeLessThanOrEqual(2)
        }
        for (const { trueNs, ownMs } of said) expect(Math.abs(clock.trueNs(ownMs) - trueNs)).toBeLessThan(100)
      }),
    )
  })
})

describe('the clocks of a node', () => {
  let failpoints: Failpoints
  let clocks: Clocks
  beforeEach(() => {
    failpoints = new Failpoints()
    clocks = clocksOf(truth, failpoints)
  })

  it('show the true time without a fault', () => {
    expect([clocks.monotonic.nowNs(), clocks.timers.nowNs()]).toEqual([nowNs, nowNs])
    expect(Math.abs(clocks.wallMs() - Date.now())).toBeLessThan(BUSY_MS)
  })

  it('all drift; after the fault the wall clock is correct again, and the others continue without a jump', () => {
    failpoints.set('f', { kind: 'clock-drift', ppm: -500_000 })
    pass(10_000)
    expect(clocks.monotonic.nowNs()).toBe(10e9)
    expect(clocks.timers.nowNs()).toBe(10e9)
    expect(Math.abs(clocks.wallMs() - Date.now() + 5_000)).toBeLessThan(BUSY_MS)
    failpoints.set('f', null)
    pass(1_000)
    expect(clocks.monotonic.nowNs()).toBe(11e9)
    expect(Math.abs(clocks.wallMs() - Date.now())).toBeLessThan(BUSY_MS)
  })

  it('a step changes only the wall clock', () => {
    failpoints.set('f', { kind: 'clock-step', stepMs: 3_600_000 })
    expect(Math.abs(clocks.wallMs() - Date.now() - 3_600_000)).toBeLessThan(BUSY_MS)
    expect([clocks.monotonic.nowNs(), clocks.timers.nowNs()]).toEqual([nowNs, nowNs])
  })

  it('a timer rate changes only the timers, and adds to a drift', () => {
    failpoints.set('f', { kind: 'timer-rate', factor: 2 })
    failpoints.set('g', { kind: 'clock-drift', ppm: 100_000 })
    expect(clocks.timers.rate).toBeCloseTo(2.2)
    expect(clocks.timers.realMs(220)).toBeCloseTo(100)
    expect(clocks.monotonic.rate).toBeCloseTo(1.1)
  })
})
