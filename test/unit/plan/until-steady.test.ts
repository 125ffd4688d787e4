/** `warmup: until steady` and `rate: up to` in plans. */
import { expect, it } from 'vitest'
import { expand } from '@shared/plan/expand'
import { parsePlan } from '@shared/plan/parse'
import { drillPlan } from '@shared/plan/templates/drill'
import { longestDurationMs, planDurationMs } from '@shared/plan/time/phases'
import { withFixedRates } from '@shared/plan/time/until-steady'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { validPlan } from './valid-plan'

const textOf = (warmup: string, more = '') =>
  `faultline: 1\ntitle: a\nphases: { warmup: ${warmup}, baseline: 2s, faults: 3s, recovery: 7s }\n${more}`

const problemsOf = (text: string) =>
  parsePlan(text, noDescriptions)
    .problems.filter(({ severity }) => severity === 'error')
    .map(({ path, message, suggestion }) => ({ path, message: String(message), suggestion }))

it.each([
  ['until steady', 60_000],
  ['until-steady', 60_000],
  ['until steady or 2m', 120_000],
])('reads "%s" with its limit', (written, steadyWithinMs) => {
  expect(validPlan(textOf(written)).phases).toMatchObject({ warmupMs: 1_000, steadyWithinMs })
})

it.each([
  ['until stedy', 'until steady'],
  ['until warm or 20s', 'until steady or 20s'],
  ['until recovered', 'until steady'],
  ['until steady or 20', 'until steady or 20s'],
  ['until steady or 0s', 'until steady or 1s'],
  ['until steady, at most 20s', null],
])('answers "%s" with "%s"', (written, suggestion) => {
  expect(problemsOf(textOf(written))).toMatchObject([{ path: 'phases.warmup', suggestion }])
})

it('refuses a fault in such a warm-up', () => {
  const timeline = 'timeline: [{ id: a, phase: warmup, at: 0s, fault: crash, target: leader }]'
  expect(problemsOf(textOf('until steady', timeline))).toMatchObject([{ path: 'timeline[0].phase' }])
})

it('has the times of a system that is steady at once, and says how much later they can be', () => {
  const plan = validPlan(textOf('until steady', 'timeline: [{ id: a, at: 0s, fault: crash, target: leader }]'))
  expect([planDurationMs(plan), longestDurationMs(plan)]).toEqual([13_000, 72_000])
  expect(expand(plan, 1)).toMatchObject({ warm_up_delay_ms_max: 59_000, schedule: [{ at_ms: 3_000 }] })
  expect(expand(validPlan(textOf('1s')), 1)).not.toHaveProperty('warm_up_delay_ms_max')
  expect(drillPlan(textOf('until steady'), noDescriptions, 1)!.plan.phases).not.toHaveProperty('steadyWithinMs')
})

it('only a rate after "up to" may be lowered, and not in runs that are compared', () => {
  const planWith = (rate: string) => textOf('until steady', `load: { rate: ${rate} }`)
  const [open, fixed] = [validPlan(planWith('up to 40/s')), validPlan(planWith('40/s'))]
  expect(open.loads).toEqual([{ ...fixed.loads[0], mayBeLowered: true }])
  expect(withFixedRates(open).loads).toEqual(fixed.loads)
  expect(problemsOf(planWith('up to 40'))).toMatchObject([{ path: 'load.rate', suggestion: 'up to 40/s' }])
})
