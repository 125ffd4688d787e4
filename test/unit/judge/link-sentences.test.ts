// What is said about a link while something else happens elsewhere in the system, or for a part of the time.
import { expect, it } from 'vitest'
import { workloadOf } from '@shared/workload/workload'
import { unseen } from '@shared/result/sections/links'
import { atNs } from './run'
import { FROM_MS, isInFault, judgeShop, ofOrders, REFUSED, retrying, service } from './shop'

it('users who leave hide a timeout only if their requests can reach the caller', () => {
  const timeoutIf = (searchCalls: string[], orderTo = 'web') =>
    judgeShop({
      services: [service('web', ['payments']), service('payments'), service('front', searchCalls)],
      plan: {
        workload: workloadOf([
          { name: 'order', isRead: false, to: orderTo },
          { name: 'search', isRead: true, to: 'front' },
        ]),
      },
      course(op, ms) {
        if (op === 'order') return isInFault(ms) ? retrying(ms, 1, 400) : undefined
        return isInFault(ms + 1_000) ? { tookMs: 1_000, failure: { error: 'timeout' } } : undefined
      },
    }).report.links![0]!.periods[1]!.timeout?.ms
  expect(timeoutIf([])).toBe(400)
  expect(timeoutIf(['web'])).toBeUndefined()
  expect(timeoutIf([], 'front')).toBeUndefined()
})

it('attempts to connect are said to be refused only for the part of a fault in which they were', () => {
  const saidIfExitAt = (ms: number): string => {
    const exit = { node: 'payments', pid: 101, code: 1, signal: null, expected: false }
    const { report } = judgeShop({
      course: ofOrders((dueMs) => (dueMs >= ms ? REFUSED : undefined)),
      events: [{ kind: 'node-exited', atNs: atNs(ms), ...exit }],
    })
    return unseen(report.links!, report.faults).join()
  }
  expect(saidIfExitAt(FROM_MS + 50)).toMatch(/^During the fault, any attempt to connect would be refused/)
  expect(saidIfExitAt(FROM_MS + 4_000)).toMatch(/^During a part of the fault, any attempt/)
})
