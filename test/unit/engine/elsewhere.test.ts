/** An experiment elsewhere starts late, and its phases move with it. Its history can contradict its journal. */
import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { phaseTimes } from '@shared/plan/time/phases'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { witnessed } from '../../../src-main/export/elsewhere/history'
import { asItRan } from '../../../src-main/export/elsewhere/judge'
import { planOnServices } from '../../exports/services'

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

it.each<[string, string[], string]>([
  ['web', [], 'scheduled'],
  ['web', ['home'], 'applied'],
  ['api', ['home'], 'scheduled'],
  ['web1', [], 'applied'],
  ['cache', [], 'applied'],
  ['pay', [], 'applied'],
])('after a crash of %s, with failures of %j, the fault counts as %s', (target, failing, kind) => {
  const operations = Array.from({ length: 360 }, (_, index) => {
    const [ms, op] = [index * 50, index % 2 === 0 ? 'home' : 'search']
    const outcome = failing.includes(op) && ms >= 5_000 && ms < 8_000 ? 'fail' : 'ok'
    return { client: 'a', op, outcome, start_ns: ms * 1e6, end_ns: (ms + 4) * 1e6 } as const
  })
  const faults = [{ ...began('f1', 5_000), endedMs: 1_008_000 }]
  const services = planOnServices(`crash, target: ${target}`)
  const [{ evidence }] = witnessed({ plan: services, planText, seed: 1, operations, startedWallMs: 1_000_000, faults })
  expect(evidence.kind).toBe(kind)
  if (kind === 'scheduled') expect(String(evidence.text)).toContain(`it stops every replica of ${target}`)
})
