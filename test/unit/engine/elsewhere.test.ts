/** An experiment elsewhere starts late, and its phases move with it. */
import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { phaseTimes } from '@shared/plan/phases'
import { noDescriptions } from '@shared/system/in-plan'
import { asItRan } from '../../../src-main/engine/elsewhere/judge'

const planText = `faultline: 1
title: Cut off
cluster: { nodes: 3 }
load: { rate: 50/s }
phases: { warmup: 1s, baseline: 3s, faults: 4s, recovery: 7s }
timeline:
  - { id: cut-1, at: 500ms, for: 1s, fault: partition, mode: drop, target: leader }
  - { id: cut-2, at: 2s, for: 1s, fault: partition, mode: drop, target: leader }
expect: [{ metric: linearizable, is: "ok" }]
`
const plan = parsePlan(planText, noDescriptions).plan!
const began = (id: string, atMs: number) => ({
  id,
  requestedMs: 1_000_000 + atMs,
  effectiveMs: 1_000_100 + atMs,
  endedMs: null as number | null,
  evidence: { kind: 'applied' as const, text: '' },
})
const ran = (...faults: ReturnType<typeof began>[]) =>
  asItRan({ plan, planText, seed: 1, operations: [], startedWallMs: 1_000_000, faults })

it('the baseline is longer by the delay of the fault that was least late', () => {
  const { plan: moved, planText: text } = ran(began('cut-1', 6_600), began('cut-2', 8_500))
  expect(phaseTimes(moved).map(({ fromMs }) => fromMs)).toEqual([0, 1_000, 6_100, 10_100])
  expect(text).toContain('baseline: 5100ms')
})

it('is as planned if no fault was late, or none began', () => {
  expect(ran(began('cut-1', 4_500), began('cut-2', 6_700)).planText).toBe(planText)
  expect(ran().planText).toBe(planText)
})

it('the phase of the faults lasts until the last one has ended', () => {
  const { plan: moved, planText: text } = ran(began('cut-1', 4_500), { ...began('cut-2', 9_000), endedMs: 1_010_000 })
  expect(phaseTimes(moved).map(({ fromMs }) => fromMs)).toEqual([0, 1_000, 4_000, 10_000])
  expect(parsePlan(text, noDescriptions).plan!.phases).toEqual(moved.phases)
})

it('the baseline ends before a fault that came early', () => {
  expect(ran(began('cut-1', 3_200)).plan.phases.baselineMs).toBe(2_200)
})
