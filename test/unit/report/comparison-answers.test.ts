/** The first page of every kind of comparison: the winner if the runs show one, its caveat, and what to do. */
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import type { FigureComparison } from '@shared/plan/variants/run-comparison'
import { cellText, type Document, plain } from '@shared/result/document'
import { describeComparison } from '@shared/result/studies/comparison'
import { describeConfigurations } from '@shared/result/studies/configurations'
import { describeRepeatComparison } from '@shared/result/studies/repeat-comparison'
import { describeSideBySide } from '@shared/result/studies/side-by-side'
import { seededRandom } from '@shared/stats/random'
import { noDescriptions } from '@shared/system/in-plan'
import { figureDesign } from '../../../src-main/analysis/comparison/figures'
import { csvOf } from '../../../src-main/report/csv'
import { compared, comparedTimes } from './compared'
import { comparisonIn, type Drawn, performed, PLAN } from './drawn-study'
import { model } from './model'
import { repeated, runOf } from './repeated'

function firstPageOf({ parts }: Document) {
  const blocks = parts[0]!.sections.flatMap((section) => section.blocks)
  const { headline, sentence } = blocks.find((block) => block.kind === 'verdict')!
  const paragraphs = blocks.flatMap((block) =>
    block.kind === 'text' && [undefined, 'advice'].includes(block.look) ? [block.text].flat() : [],
  )
  const table = blocks.find((block) => block.kind === 'table')
  return {
    kinds: blocks.map(({ kind }) => kind),
    headline,
    sentence,
    story: plain(paragraphs.slice(0, -2)),
    next: plain(paragraphs.at(-1)!).trim(),
    pasted: blocks.find((block) => block.kind === 'code')?.text,
    table: table && [
      table.columns.map(({ name }) => name),
      ...table.rows.map((row) => row.map((cell) => plain(cellText(cell)))),
    ],
  }
}

describe('configurations of a plan', () => {
  const timeoutOf = (plan: Plan): number => plan.loads[0]!.client.readTimeoutMs
  const LIMITED = PLAN.replace('}]', '}, { metric: response.max, fault: frozen, is: "<= 1s" }]')
  const waiting = (plan: Plan): Drawn => ({
    values: { availability: timeoutOf(plan) < 1_000 ? 0.95 : 0.99, 'response.max': timeoutOf(plan) },
  })

  function resultOf(values: string, { more = '', plan = LIMITED, draw = waiting, stopAfter = 1_000 } = {}) {
    const comparison = comparisonIn<FigureComparison>(
      `${plan}compare: { vary: { load.client.readTimeout: [${values}] }, by: response.max${more} }`,
    )
    return performed(figureDesign(comparison), comparison, draw, { stopAfter }).result
  }
  const documentOf = (...given: Parameters<typeof resultOf>) =>
    describeComparison({ result: resultOf(...given), trials: [] })
  const pageOf = (...given: Parameters<typeof resultOf>) => firstPageOf(documentOf(...given))

  it('open with a clear winner, its price, what was broken, what users noticed, and the setting', () => {
    const page = pageOf('300ms, 3s')
    expect(page).toMatchObject({
      kinds: ['verdict', 'text', 'plot', 'text', 'code', 'table', 'text'],
      headline: 'readTimeout 300ms is better',
      sentence:
        'It held in 6 of 6 runs, and readTimeout 3s in 0 of 3. The price: the share of good answers was 95.00 %, against 99.00 % with readTimeout 3s.',
      next: 'Use readTimeout 300ms. In a plan, write:',
      pasted: 'load:\n  client:\n    readTimeout: 300ms',
    })
    expect(page.story).toMatch(/^In each run, every node was slow for 2 s \(.*\) and the leader was frozen for 2 s\./)
    expect(page.story).toContain(
      'The longest response time after the leader was frozen was 300 ms with readTimeout 300ms, and 3 s with',
    )
    const pasted = parsePlan(`faultline: 1\ntitle: T\n${page.pasted}\n`, noDescriptions).plan!
    expect(timeoutOf(pasted)).toBe(300)
  })

  it('name the winner also if a situation was not tested, while scripts get no recommendation', () => {
    const plan = PLAN.replace(/ {2}- \{ id: frozen.*\n/, '').replace('}]', '}, { metric: response.max, is: "<= 1s" }]')
    expect(resultOf('300ms, 3s', { plan }).recommendation.name).toBeNull()
    expect(pageOf('300ms, 3s', { plan })).toMatchObject({
      headline: 'readTimeout 300ms is better',
      sentence: 'It held in 6 of 6 runs, and readTimeout 3s in 0 of 3. Not tested: a dependency that never answers.',
      next: expect.stringMatching(/--add-missing.* If readTimeout 300ms still wins, use it/),
    })
  })

  it('have no winner if they are the same, even if their runs differ', () => {
    let drawn = 0
    const draw = (): Drawn => ({ values: { availability: 0.99, 'response.max': 100 + 50 * drawn++ } })
    expect(pageOf('1s, 1000ms', { draw })).toMatchObject({
      headline: 'No difference that matters',
      sentence: expect.stringContaining('has the same settings as'),
      pasted: undefined,
    })
  })

  it('have no winner with too few runs, before the last run, or if none held', () => {
    expect(pageOf('300ms, 3s', { more: ', trials: 2' })).toMatchObject({
      headline: 'No clear winner',
      sentence: '2 runs of each can’t show a winner: that takes at least 4.',
      next: expect.stringContaining('--trials 6'),
      pasted: undefined,
    })
    expect(pageOf('300ms, 3s', { stopAfter: 8 })).toMatchObject({ headline: 'PROVISIONAL', pasted: undefined })
    expect(pageOf('2s, 3s')).toMatchObject({
      headline: 'None is good enough',
      sentence: expect.stringContaining(
        'readTimeout 2s comes closest, but did not meet the expectation for the longest response time',
      ),
      next: 'Compare again with readTimeout 1s.',
    })
  })

  it('have a winner on the page exactly if they have one in JSON, as long as the plan lacks nothing', () => {
    const random = seededRandom(1, 'winners')
    const winners = Array.from({ length: 150 }, (_, lead) => {
      const draw = (plan: Plan): Drawn => ({
        values: { availability: 0.99, 'response.max': 700 + 400 * random() + (timeoutOf(plan) === 500 ? 0 : 3 * lead) },
      })
      const result = resultOf(lead % 2 === 0 ? '500ms, 1s' : '500ms, 1s, 1500ms', { draw })
      const { headline } = firstPageOf(describeComparison({ result, trials: [] }))
      expect(/^(.*) is (better|best)$/.exec(headline)?.[1] ?? null).toBe(result.recommendation.name)
      return result.recommendation.name
    })
    expect(winners).toEqual(expect.arrayContaining([null, 'readTimeout 500ms']))
  })

  it('show the figure that decides and those that differ, and keep all columns in CSV', () => {
    const document = documentOf('300ms, 3s', {
      draw: (plan) => ({ values: { ...waiting(plan).values, availability: 1 } }),
    })
    expect(firstPageOf(document).table).toEqual([
      [
        'Configuration',
        'Held',
        'Longest response time',
        'Longest response time after the leader was frozen (expected at most 1 s)',
      ],
      ['readTimeout 300ms', '6 of 6', '300 ms', '✓ 300 ms'],
      ['readTimeout 3s', '0 of 3', '3 s', '✕ 3 s'],
    ])
    expect(csvOf(document)).toContain(
      '\r\nResults\r\nConfiguration,Held,response.max,availability >= 90%,response.max of frozen <= 1s\r\n',
    )
  })

  it('give no setting to paste if they differ in their faults', () => {
    const comparison = comparisonIn<FigureComparison>(
      `${PLAN}compare: { vary: { timeline.slow.latency: [10ms, 200ms] }, by: response.max }`,
    )
    const draw = (plan: Plan): Drawn => ({
      values: { availability: 1, 'response.max': Number(plan.timeline[0]!.values['latency']) },
    })
    const { result } = performed(figureDesign(comparison), comparison, draw)
    expect(firstPageOf(describeComparison({ result, trials: [] }))).toMatchObject({
      next: 'To choose a setting, compare configurations that have the same faults.',
      pasted: undefined,
    })
  })
})

describe('election timeouts', () => {
  const pageOf = ({ comparison, records }: ReturnType<typeof compared>) =>
    firstPageOf(describeConfigurations(comparison, records))
  const [FAST, SLOW]: [[number, number], [number, number]] = [
    [100, 110],
    [300, 310],
  ]

  it('open with the winner, its caveat and its setting', () => {
    const page = pageOf(compared([FAST, SLOW]))
    expect(page).toMatchObject({
      kinds: ['verdict', 'text', 'plot', 'text', 'code', 'table', 'text'],
      headline: '100–200 ms is better',
      sentence: expect.stringMatching(
        /^After a crash .* in 1\d\d ms, against 3\d\d ms with 200–400 ms\. Not tested: a cluster under load/,
      ),
      pasted: expect.stringMatching(/^cluster:\n {2}raft:\n {4}electionTimeout: \[100ms, 200ms\]/),
    })
    expect(page.table![0]).toEqual(['Configuration', 'First write'])
  })

  it('say why a faster one lost', () => {
    const page = pageOf(compared([FAST, SLOW], { elections: [30, 0] }))
    expect(page).toMatchObject({
      headline: '200–400 ms is better',
      story: expect.stringContaining('100–200 ms is not recommended'),
    })
    expect(page.table![0]).toContain('Needless elections per minute')
  })

  it('call none better that is only as fast, and name none after too few trials', () => {
    expect(pageOf(compared([FAST, FAST]))).toMatchObject({
      headline: expect.stringMatching(/ is recommended$/),
      sentence: expect.stringContaining('is just as fast'),
    })
    expect(
      pageOf(
        comparedTimes([
          [100, 101],
          [500, 501],
        ]),
      ),
    ).toMatchObject({ headline: 'No clear winner', pasted: undefined })
    expect(pageOf(compared([FAST, SLOW], { elections: [60, 30] }))).toMatchObject({
      headline: 'None is good enough',
      next: expect.stringMatching(/^Try 500–1000 ms next/),
    })
  })
})

describe('stored results', () => {
  const withTimeout = (timeout: string): string => `${PLAN}load: { client: { readTimeout: ${timeout} } }\n`
  const repeatOf = (planText: string, recoveryMs: number, runs = 6) => ({
    ...repeated(Array.from({ length: runs }, (_, i) => runOf(i + 1, recoveryMs))),
    planText,
  })
  const pageOf = (...both: Parameters<typeof describeRepeatComparison>) =>
    firstPageOf(describeRepeatComparison(...both))

  it('two repeats open with the one that held more often beyond chance', () => {
    expect(pageOf(repeatOf(withTimeout('3s'), 2_500), repeatOf(withTimeout('300ms'), 100))).toMatchObject({
      kinds: ['verdict', 'text', 'plot', 'text'],
      headline: 'B (readTimeout 300ms) is better',
      sentence: expect.stringMatching(
        /^B \(readTimeout 300ms\) held in 6 of 6 runs, and A \(readTimeout 3s\) in 0 of 6\. Not tested/,
      ),
      next: expect.stringContaining('--set load.client.readTimeout=300ms'),
    })
  })

  it('two repeats have no winner if they are alike, too short, or had different faults', () => {
    const milder = PLAN.replace('latency: 100ms', 'latency: 10ms')
    for (const [a, b, reason] of [
      [repeatOf(PLAN, 100), repeatOf(PLAN, 100), 'No difference is larger than chance'],
      [repeatOf(withTimeout('3s'), 2_500, 2), repeatOf(withTimeout('300ms'), 100, 2), 'No difference can be proven'],
      [repeatOf(PLAN, 2_500), repeatOf(milder, 100), 'the easier test'],
    ] as const)
      expect(pageOf(a, b)).toMatchObject({ headline: 'No clear winner', sentence: expect.stringContaining(reason) })
  })

  it('single runs say how each ended, and name no winner', () => {
    const runs = [
      { ...runOf(1, 2_500), planText: withTimeout('3s') },
      { ...model, planText: withTimeout('300ms'), report: runOf(1, 100).report },
    ]
    expect(firstPageOf(describeSideBySide(runs, noDescriptions))).toMatchObject({
      headline: 'One run each',
      sentence: expect.stringMatching(
        /^A \(readTimeout 3s\): NOT HELD; B \(readTimeout 300ms\): HELD\. One run each is no statistical proof/,
      ),
      story: expect.stringContaining('the leader was frozen'),
      next: expect.stringContaining('--repeat 6'),
    })
  })
})
