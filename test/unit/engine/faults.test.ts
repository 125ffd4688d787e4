/**
 * The two halves of a fault, its definition and its observer, are tied together by type: `npm run typecheck` is the
 * test.
 */
import { describe, expect, it } from 'vitest'
import { faultKinds } from '@shared/plan/faults'
import type { clockFaults } from '@shared/plan/faults/clock'
import { observerOf } from '../../../src-main/faults'
import type { FaultObserver, ObserversOf } from '../../../src-main/faults/fault'

const observer: FaultObserver<unknown> = { withinMs: () => 1, isThere: () => null, isGone: () => null }
const complete: ObserversOf<typeof clockFaults> = {
  'clock-step': observer,
  'clock-drift': observer,
  'timer-rate': observer,
}

describe('the observers of a record of faults', () => {
  it('do not compile if one is missing, misnamed or reads a parameter that its fault does not have', () => {
    // @ts-expect-error timer-rate is missing
    const missing: ObserversOf<typeof clockFaults> = { 'clock-step': observer, 'clock-drift': observer }
    // @ts-expect-error there is no fault clock-jump
    const misnamed: ObserversOf<typeof clockFaults> = { ...complete, 'clock-jump': observer }
    // @ts-expect-error the parameter of clock-step is `step`
    const misread: ObserversOf<typeof clockFaults>['clock-step'] = { ...observer, withinMs: ({ ppm }) => ppm }
    expect([missing, misnamed, misread]).toHaveLength(3)
  })

  it('are found by the name of the fault', () => {
    for (const { kind } of faultKinds) expect(observerOf(kind).isThere, kind).toBeTypeOf('function')
  })
})
