// Which time an expectation is about, as the planner's form shows and changes it.
import { expect, it } from 'vitest'
import { USUAL_CAPABILITIES } from '@shared/plan/capabilities'
import { exampleCondition, subjectsWith, conditionText } from '@shared/plan/editing/condition-form'
import { applyEdits, type EditResult, valueAt } from '@shared/yaml/edit'
import { scopeAt, scopesOf, setMetric, setScope } from '@shared/plan/editing/scope'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'

const plan = (expectation: string): string => `faultline: 1
title: T
slos: [{ name: a, objective: 99% }]
timeline:
  - { id: slow-1, at: 2s, for: 5s, fault: latency, latency: 100ms, target: leader }
  - { id: crash-1, at: 9s, for: 5s, fault: crash, target: leader }
expect:
  - ${expectation}
`
const errorsOf = (text: string): string[] =>
  parsePlan(text, noDescriptions)
    .problems.filter(({ severity }) => severity === 'error')
    .map(({ message }) => message)

it('every time that the form offers is valid, and is shown as it was chosen', () => {
  for (const metric of subjectsWith(USUAL_CAPABILITIES, 'expect').filter((name) => name !== 'slo')) {
    const text = plan(
      `{ metric: ${metric}, is: ${JSON.stringify(conditionText(exampleCondition(metric, 'expect'), 'expect'))} }`,
    )
    for (const scope of scopesOf(metric, ['slow-1', 'crash-1'])) {
      const limited = applyEdits(text, setScope('expect[0]', scope))
      expect(errorsOf(limited), `${metric} ${JSON.stringify(scope)}`).toEqual([])
      expect(scopeAt(limited, 'expect[0]')).toEqual(scope)
    }
  }
})

it.each([
  ['recovery belongs to the fault that it is about', '{ metric: availability, is: ">= 99%" }', 'recovery', 'crash-1'],
  ['another metric stays with its fault', '{ metric: recovery, is: "<= 2s", fault: slow-1 }', 'latency.p99', 'slow-1'],
  [
    'a metric of the whole run has no fault',
    '{ metric: availability, is: ">= 99%", fault: slow-1, during: fault, op: write }',
    'linearizable',
    null,
  ],
])('%s', (_, before, metric, fault) => {
  const text = applyEdits(plan(before), [
    ...setMetric(plan(before), 'expect[0]', metric, 'crash-1'),
    (now) => setIs(now, metric),
  ])
  expect(valueAt(text, 'expect[0].fault')).toBe(fault)
  expect(errorsOf(text)).toEqual([])
})

const setIs = (text: string, metric: string): EditResult => {
  const from = text.indexOf('is: ') + 4
  return {
    edit: {
      from,
      to: text.indexOf('"', from + 1) + 1,
      insert: JSON.stringify(conditionText(exampleCondition(metric, 'expect'), 'expect')),
    },
  }
}
