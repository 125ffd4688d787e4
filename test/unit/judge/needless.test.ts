/** Retries before `Retry-After`, calls for which nobody waits, and new connections, in runs with known answers. */
import { describe, expect, it } from 'vitest'
import type { Expectation } from '@shared/plan/plan'
import { atNs } from './run'
import { type Call, callAt, type Course, FROM_MS, isInFault, judgeShop, ofOrders, service, type Shop } from './shop'

function observed(metric: Expectation['metric'], link: string, shop: Shop) {
  const scope = { fault: 'f', during: 'fault', phase: null, op: null, group: null, slo: null } as const
  const expectation = { metric, link, ...scope, is: '== 0', relation: '==', value: 0 } as Expectation
  return judgeShop({ ...shop, plan: { expect: [expectation] } }).report.expectations[0]!.observed
}

/** 80 orders are due during the fault. */
const ORDERS = 80

describe('early_retries', () => {
  const fault = { kind: 'http-error', values: { status: 429, retryAfter: 1_000 } }
  const refused = (afterMs: number, more: Call = {}): Call => ({
    ...{ afterMs, ending: 'injected', status: 429, fault: 'f', tookMs: 0.2 },
    ...more,
  })
  const failing = (...calls: Call[]): Course => ({
    tookMs: calls.at(-1)!.afterMs! + 2,
    failure: { status: 503, error: '503' },
    calls,
  })
  const earlyIn = (shop: Shop) => observed('early_retries', 'web->payments', { fault, orderEvery: 5, ...shop })

  it('is 0 for a caller that passes the error on, and for one that waits', () => {
    expect(earlyIn({ course: ofOrders(() => failing(refused(5))) })).toBe(0)
    expect(earlyIn({ course: ofOrders(() => failing(refused(5), refused(1_005), refused(2_005))) })).toBe(0)
  })

  it('counts each retry that comes at once', () => {
    expect(earlyIn({ course: ofOrders(() => failing(refused(7), refused(9), refused(11))) })).toBe(2 * ORDERS)
  })

  it('finds retries after a short pause, although orders overlap and their paths differ', () => {
    const of = (ms: number) => [10, 210, 410].map((afterMs) => refused(afterMs, { request: `POST /charges/${ms}` }))
    expect(earlyIn({ course: ofOrders((ms) => failing(...of(ms))) })).toBeGreaterThan(1.8 * ORDERS)
  })

  it('allows as many calls as a request makes in the baseline', () => {
    const course: Shop['course'] = (op, ms) =>
      op !== 'order'
        ? undefined
        : isInFault(ms)
          ? failing(refused(7), refused(9), refused(11))
          : { tookMs: 13, calls: [7, 9, 11].map((afterMs) => ({ afterMs })) }
    expect(earlyIn({ course })).toBe(0)
  })

  it('does not blame a caller that waits for longer than its user does', () => {
    const left = { tookMs: 500, failure: { error: 'timeout' }, calls: [refused(5), refused(1_005), refused(2_005)] }
    expect(earlyIn({ course: ofOrders(() => left) })).toBe(0)
  })
})

describe('abandoned_calls', () => {
  const services = [service('web', ['orders']), service('orders', ['payments']), service('payments')]
  /** web gives up after `outerMs`. orders makes its attempts one after another. */
  const abandonedIn = (outerMs: number, attemptsMs: number[]) => {
    const course: Shop['course'] = (op, ms) => {
      if (op !== 'order') return undefined
      if (!isInFault(ms)) return { calls: [{ link: 'web->orders' }, { link: 'orders->payments', tookMs: 1 }] }
      const innerMs = attemptsMs.reduce((sum, one) => sum + one, 0)
      const tookMs = Math.min(outerMs, innerMs + 1)
      const outer: Call = { link: 'web->orders', tookMs, ...(outerMs <= innerMs && { ending: 'given-up' }) }
      const inner = attemptsMs.map((one, at): Call => ({
        link: 'orders->payments',
        afterMs: 1 + at * attemptsMs[0]!,
        tookMs: one,
        ending: 'given-up',
      }))
      return { tookMs: tookMs + 2, failure: { status: 504, error: '504' }, calls: [outer, ...inner] }
    }
    return observed('abandoned_calls', 'orders->payments', { services, course, fault: { link: 'orders->payments' } })
  }

  it('counts the calls that outlast the outer timeout, also if only their retries do', () => {
    // Ten orders a second, each for 1.4 s beyond the outer timeout and the time to cancel.
    expect(abandonedIn(500, [2_000])).toBeCloseTo(14, -0.5)
    expect(abandonedIn(1_500, [1_000, 1_000, 1_000])).toBeCloseTo(14, -0.5)
  })

  it('counts the few calls that a bulkhead admits, although many short jobs come and go', () => {
    const course: Shop['course'] = (op, ms) => {
      if (op === 'order' && !isInFault(ms))
        return { calls: [{ link: 'web->orders' }, { link: 'orders->payments', tookMs: 1 }] }
      if (op !== 'order' || ms >= FROM_MS + 600) return { calls: [{ link: 'web->orders' }] }
      const calls: Call[] = [
        { link: 'web->orders', tookMs: 600, ending: 'given-up' },
        { link: 'orders->payments', tookMs: 1_400, ending: 'given-up' },
      ]
      return { tookMs: 602, failure: { status: 504, error: '504' }, calls }
    }
    const link = 'orders->payments'
    expect(observed('abandoned_calls', link, { services, course, fault: { link } })).toBe(6)
  })

  it('is 0 if the inner timeout is the shorter one, or if the call is canceled with its job', () => {
    expect(abandonedIn(2_000, [500, 500])).toBe(0)
    expect(abandonedIn(1_500, [1_000, 520])).toBe(0)
  })

  it('has no value for a service that gets no requests', () => {
    const moreCalls = [callAt(FROM_MS + 5, { link: 'orders->payments' })]
    expect(observed('abandoned_calls', 'orders->payments', { services, moreCalls })).toBeNull()
  })
})

it('divides the new connections of a link by the requests', () => {
  const reading = { link: 'web->payments', atNs: atNs(FROM_MS + 500), sentBytes: 0, receivedBytes: 0 }
  expect(observed('connections', 'web->payments', { moreTraffic: [{ ...reading, connections: 1_000 }] })).toBe(2.5)
})
