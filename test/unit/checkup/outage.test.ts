/** When a missed limit on the share of good requests is shown as an outage. */
import { expect, it } from 'vitest'
import type { ExpectationResult, Report } from '@shared/run/report'
import { showsOutage } from '../../../src-main/checkup/findings'

const SCOPES: Partial<ExpectationResult>[] = [
  { metric: 'availability', op: 'order', fault: 'f', during: 'fault' },
  { metric: 'availability.slices', op: 'order', fault: 'f', during: 'fault' },
  { metric: 'availability', op: 'order', phase: 'faults' },
]

it.each([
  [1, 1, false],
  [2, 2, false],
  [3, 3, true],
  [97, 100, true],
  [50, 100, false],
])('%i bad requests of %i are an outage: %s', (bad, total, isOutage) => {
  const availability = 1 - bad / total
  const others = { name: 'browse', total: 500, good: 400, availability: 0.8 }
  const report = {
    faults: [{ id: 'f' }],
    expectations: [],
    impact: [{ fault: 'f', requests: [others, { name: 'order', total, good: total - bad, availability }] }],
    by_request: [{ name: 'order', requests: { total }, availability: { requests: availability } }],
  } as unknown as Report
  const shown = SCOPES.map((scope) => showsOutage({ ...scope, observed: availability } as ExpectationResult, report))
  expect(shown).toEqual(SCOPES.map(() => isOutage))
})
