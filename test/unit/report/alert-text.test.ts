/** What an on-call engineer reads of an alert. */
import { expect, it } from 'vitest'
import { ruleName, ruleNamed } from '@shared/plan/expectations/alert-rules'
import { alertText } from '@shared/result/words/alert-text'
import { sentenceOf } from '@shared/result/words/events'

it('says how many requests went wrong, in place of a burn rate', () => {
  expect(alertText({ rule: '14.4x over 5s', objective: 0.99 })).toBe(
    'more than 14.4 % of the requests in 5 s failed or took too long',
  )
  expect(alertText({ rule: '14.4x over 5s', objective: 1 })).toBe('a request failed or took too long')
  const alert = {
    kind: 'alert',
    slo: 'writes',
    rule: '6x over 30s',
    severity: 'page',
    objective: 0.999,
    burn: 9,
    burnShort: 9,
  } as const
  expect(sentenceOf({ ...alert, state: 'fired' })!.text).toBe(
    'Page for writes: more than 0.6 % of the requests in 30 s failed or took too long.',
  )
  expect(sentenceOf({ ...alert, state: 'resolved' })!.text).toBe('Page for writes resolved (over 30 s).')
})

it('reads what records of earlier versions have: the name of the rule', () => {
  const rule = { burn: 14.4, longMs: 1_500 }
  expect(ruleNamed(ruleName(rule))).toEqual(rule)
  expect(alertText({ rule: ruleName(rule) })).toBe('the error budget was used 14.4 times too fast over 1.50 s')
})
