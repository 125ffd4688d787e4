/** Where the result of a declared check appears: in a check-up, a report, the player, and runs side by side. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { filmOf } from '@shared/film/film'
import { violationsIn } from '@shared/film/view'
import { workloadOf } from '@shared/workload/workload'
import { inBrief, timelineChart } from '@shared/result/charts/timeline'
import { describeRun } from '@shared/result/describe'
import { reasonsOf } from '@shared/result/studies/gate'
import { compareRuns } from '@shared/result/studies/side-by-side'
import type { DeclaredResult } from '@shared/run/figures/declared-checks'
import { gatePlan } from '@shared/run/studies/gate'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { markdownOf } from '../../../src-main/report/markdown'
import { newFolder } from '../../folder'
import { checkedUp } from '../checkup/drawn'
import { judgeShop } from '../judge/shop'
import { model } from '../report/model'
import { repeated, runOf } from '../report/repeated'

const resultOf = (name: string, more: Partial<DeclaredResult> = {}): DeclaredResult => ({
  ...{ name, kind: 'effect', verdict: 'ok', summary: `About ${name}.`, of: 9, violations: 0, unread: 0, excused: 0 },
  ...{ around: [], examples: [], ...more },
})

describe('a check-up', () => {
  const file = join(newFolder(), 'ours.yaml')
  writeFileSync(
    file,
    `system: 1
name: Ours
services: { web: { run: node web.mjs, env: { BANK: "\${bank}" } }, bank: { run: node bank.mjs } }
requests: { order: { http: POST /orders, keep: id }, view: "GET /orders/\${id}" }
checks:
  mailed: { each: order, then: "GET /mails/\${id}" }
  whole: { finally: GET /audit }
  once: { each: order, atMostOnce: { link: web->bank, call: POST /charges } }
`,
  )

  it.each([
    ['mailed', 'violated', 'found', 'lost-writes'],
    ['once', 'violated', 'found', 'done-twice'],
    ['whole', 'violated', 'found', 'half-done'],
    ['order-stays', 'violated', 'found', 'lost-writes'],
    ['mailed', 'unknown', 'unknown', null],
    ['order-stays', 'unknown', 'survived', null],
  ] as const)('calls an experiment in which %s is %s: %s, %s', async (name, verdict, state, finding) => {
    const usual = [
      resultOf('mailed'),
      resultOf('whole', { kind: 'finally' }),
      resultOf('once', { kind: 'one-call' }),
      resultOf('order-stays', { implied: true }),
    ]
    const draw = (id: string) => {
      const checks = usual.map((one) => (one.name === name && id !== 'no-fault' ? { ...one, verdict } : one))
      return { values: Object.fromEntries(checks.map((one) => [`check ${one.name}`, one.verdict])), more: { checks } }
    }
    const { row, result } = await checkedUp(file, draw, { only: ['web-dies'] })
    expect(row('web-dies')).toMatchObject({ state, finding })
    expect(String(row('web-dies').sentence)).toContain(`About ${name}.`)
    expect(result.answer === 'failed').toBe(verdict === 'violated')
  })
})

describe('a violation', () => {
  const STAYS = { name: 'stays', kind: 'effect', each: 'order', withinMs: 0 } as const
  const example = { request: 'id=17', at_ms: 2_500, faults: ['crash-1'], when: 'before' as const, found: '404' }
  const withCheck = (check: DeclaredResult) => ({ ...model, report: { ...model.report, checks: [check] } })
  const violated = withCheck(resultOf('mailed', { verdict: 'violated', violations: 1, examples: [example] }))

  it('is in the report with its request, its time and the nearest fault', () => {
    expect(markdownOf(describeRun(violated))).toMatch(/id=17.*2\.50.s.*before crash-1.*404/)
  })

  it('is in the player at its time', () => {
    const at = (fromMs: number) => violationsIn(filmOf(violated), { fromMs, toMs: fromMs + 1_000 })
    expect([at(1_000), at(2_000)]).toMatchObject([[], [{ check: 'mailed', examples: [{ atMs: 2_500 }] }]])
  })

  it('is on the time axis of the player, in a lane of its check', () => {
    const { timeline } = judgeShop({
      plan: { workload: workloadOf([{ name: 'order', isRead: false, to: 'web' }], [STAYS]) },
      readings: [16_900, 18_000, 19_000].map((ms) => ({
        ...{ name: 'stays', found: 'fails', why: '404', atNs: 99e9, waitedMs: 0 },
        request: { label: `id=${ms}`, outcome: 'ok', startNs: ms * 1e6, settledNs: ms * 1e6 },
      })),
    })
    expect(inBrief(timelineChart(timeline)!).lanes.find(({ title }) => title === 'stays')!.spans).toMatchObject([
      { fromMs: 16_900, toMs: 16_900, label: '1 violation' },
      { fromMs: 18_000, toMs: 19_000, label: '2 violations' },
    ])
  })

  it('is a difference between two runs', () => {
    const { summary } = compareRuns([withCheck(resultOf('mailed')), violated], noDescriptions)
    expect(String(summary)).toContain('check mailed ok → violated')
  })
})

it('a gate fails for one violation in three runs, and tells two checks apart', () => {
  const runs = [true, false, true].map((held, index) => {
    const expectations = [
      { metric: 'check', check: 'mailed', expected: 'ok', observed: held ? 'ok' : 'violated', held },
      { metric: 'check', check: 'once', expected: 'ok', observed: 'ok', held: true },
    ]
    return runOf(index + 1, 0, { verdict: held ? 'HELD' : 'NOT_HELD', expectations })
  })
  const gated = gatePlan('plan.yaml', repeated(runs).result, null)
  expect([gated.answer, ...reasonsOf(gated).map(({ text }) => text)]).toEqual([
    'failed',
    'check mailed was violated in 1 of 3 runs (expected ok).',
  ])
})
