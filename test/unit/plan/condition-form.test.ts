// Conditions that are chosen in the planner's forms are valid, and a written condition is shown and stored unchanged.
import { expect, it } from 'vitest'
import { exampleCondition, conditionParts, subjects, conditionText } from '@shared/plan/editing/condition-form'
import { conditionMetric, parseLiveCondition, parseStart } from '@shared/plan/expectations/condition'
import type { Metric } from '@shared/plan/plan'
import { parseCondition } from '@shared/yaml/condition'

it.each(subjects.expect)('an expectation about %s begins with a valid condition', (metric) => {
  expect(
    parseCondition(conditionText(exampleCondition(metric, 'expect'), 'expect'), conditionMetric(metric as Metric)),
  ).toMatchObject({
    ok: true,
  })
})

it('a guard and a condition of a fault begin valid, whatever they are about', () => {
  for (const metric of subjects.guard)
    expect(parseLiveCondition(conditionText(exampleCondition(metric, 'guard'), 'guard')), metric).toMatchObject({
      ok: true,
    })
  for (const subject of subjects.when)
    expect(parseStart(conditionText(exampleCondition(subject, 'when'), 'when')), subject).toMatchObject({ ok: true })
})

it.each([
  ['>= 95%', 'availability', 'expect'],
  ['ok', 'linearizable', 'expect'],
  ['!= violated', 'linearizable', 'expect'],
  ['< -500ms', 'recovery.from_heal', 'expect'],
  ['availability < 20% for 20s', null, 'guard'],
  ['queue > 500', null, 'when'],
  ['leader elected', null, 'when'],
  ['leader lost for 2s', null, 'when'],
] as const)('%s is the same after it was shown in parts', (text, metric, subject) => {
  expect(conditionText(conditionParts(text, metric), subject)).toBe(text)
})
