/** How each form of a result shows the questions of call by call. */
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { findingPlan } from '@shared/plan/templates/finding-plan'
import type { EffectDifference } from '@shared/call-by-call/effects'
import type { Table } from '@shared/result/document'
import { differences } from '@shared/result/sections/call-by-call'
import { shownHeadline } from '@shared/result/outcome'
import { exitOf, terminalSummary } from '../../../src-main/cli/summary'
import { judgeEffectExpectations } from '../../../src-main/judge/expectations/findings'
import { textFormats } from '../../../src-main/report/formats'
import { QUESTION, withQuestion } from '../../questions'
import { judgeRecord } from '../../records/judged'

const recorded = judgeRecord('call-by-call/ticket-shop')
const model = withQuestion(recorded.model, '/shop/system.yaml')
const { report } = model
const ASKED = 'Does it matter if orders.revision is raised twice?'
const COMMAND = `faultline answer ${report.run} ${QUESTION}`

describe('a run with a question and no finding', () => {
  it('passes, but is not green, and its first line counts the question', () => {
    const [first] = terminalSummary(model).trim().split('\n')
    expect(first).toMatch(/^HELD.*1 question about order needs your answer\. Apart from that, no finding/)
    expect([exitOf(report), shownHeadline(report).tone]).toEqual([0, 'weak'])
  })

  it('prints each command on a line of its own, however narrow the terminal is', () => {
    const planPaths = { [QUESTION]: `'my  long folder/${QUESTION}.yaml'` }
    const lines = terminalSummary({ ...model, planPaths }, 30).split('\n')
    expect(lines).toContain(`${COMMAND} --intended "it does no harm"`)
    expect(lines).toContain(`${COMMAND} --bug "it must not happen"`)
    expect(lines).toContain(`faultline run ${planPaths[QUESTION]}`)
  })

  it.each(['html', 'md'] as const)('has the question, its calls and the command in %s', (format) => {
    for (const text of [ASKED, 'Calls under the fault', COMMAND]) expect(textFormats[format](model)).toContain(text)
  })

  it('has a skipped case in JUnit, and none that passes its request', () => {
    const junit = textFormats.junit(model)
    expect(junit).toMatch(new RegExp(`name="${QUESTION}"[^>]*>\\s*<skipped message="Question: ${ASKED}`))
    expect(junit).not.toMatch(/<failure|name="order, call by call"/)
  })
})

it('shows questions after the findings', () => {
  const effects = { ...recorded.report.effects!, questions: report.effects!.questions! }
  const text = terminalSummary({ ...model, report: { ...recorded.report, effects } })
  expect(text.indexOf(ASKED)).toBeGreaterThan(text.lastIndexOf('Usual remedy:'))
})

it('shows the values of a number below its count, and does not round them', () => {
  const effect = { kind: 'increments' as const, at: 'db', name: 'accounts', column: 'balance', count: 2, expected: 1 }
  const valuesOf = (values: EffectDifference['values']) =>
    (differences({ ...report.effects!.questions![0]!, differences: [{ ...effect, values }] }) as Table).rows
  expect(valuesOf({ from: 100, to: 39.5, usual: 69.75 })).toEqual([
    ['Changes of accounts.balance (db)', 1, 2],
    ['… its value, which was 100', '69.75', '39.5'],
  ])
  expect([valuesOf({ from: 1, to: 3 })[1]![1], valuesOf(undefined).length]).toEqual([null, 1])
})

it('offers no command for a system that ships', () => {
  const text = terminalSummary(withQuestion(recorded.model, 'ticket-shop'))
  expect(text).toContain('run a copy of its description')
  expect(text).not.toContain(COMMAND)
})

it('gives a question a plan that fails while it is open', () => {
  const text = findingPlan(model.planText, report.effects!.questions![0]!)
  const expected = JSON.stringify(parse(text).expect)
  const { plan } = parsePlan(model.planText.replace(/^expect:[^]*/m, `expect: ${expected}`), noDescriptions)
  const judged = (questions: object) =>
    judgeEffectExpectations(plan!.expect, { ...report.effects!, ...questions }).map(({ held }) => held)
  expect([judged({}), judged({ questions: [] }), judged({ questions: undefined })]).toEqual([
    [true, false],
    [true, true],
    [true, true],
  ])
})
