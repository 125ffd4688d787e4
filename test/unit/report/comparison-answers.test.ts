/** The first page of every kind of comparison: the winner if the runs show one, its caveat, and what to do. */
import { describe, expect, it } from 'vitest'
import { totalRatePerS } from '@shared/plan/load/loads'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import type { FigureComparison } from '@shared/plan/variants/run-comparison'
import { cellText, type Document, plain } from '@shared/result/document'
import { describeComparison } from '@shared/result/studies/comparison'
import { describeConfigurations } from '@shared/result/studies/configurations'
import { describeRepeatComparison } from '@shared/result/studies/repeat-comparison'
import { describeSideBySide } from '@shared/result/studies/side-by-side'
import type { Report } from '@shared/run/report'
import { seededRandom } from '@shared/stats/random'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { figureDesign } from '../../../src-main/studies/compare/analysis/figures'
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
    picture: blocks.find((block) => block.kind === 'plot')?.plot,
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

  it('open with a clear winner, its caveat, what was broken, what users noticed, and the setting', () => {
    const page = pageOf('300ms, 3s')
    expect(page).toMatchObject({
      kinds: ['verdict', 'plot', 'text', 'text', 'code', 'table', 'text'],
      headline: 'readTimeout 300ms is better',
      sentence: 'It held in 6 of 6 runs, and readTimeout 3s in 0 of 3.',
      next: 'Use readTimeout 300ms. In a plan, write:',
      pasted: 'load:\n  client:\n    readTimeout: 300ms',
    })
    expect(page.story).toMatch(
      /^Each run included the delay on every node \(2 s, .*\) and the freeze of the leader \(2 s\)\./,
    )
    expect(page.story).toContain('Not tested: other faults, loads and values.')
    expect(page.story).toContain(
      'The longest response time after the freeze of the leader began was 300 ms with readTimeout 300ms, and 3 s with',
    )
    const pasted = parsePlan(`faultline: 1\ntitle: T\n${page.pasted}\n`, noDescriptions).plan!
    expect(timeoutOf(pasted)).toBe(300)
  })

  it('have a picture in which only the winner meets everything, although a loser is ahead in each figure', () => {
    const draw = (plan: Plan): Drawn => ({
      values: {
        availability: timeoutOf(plan) < 100 ? 0.02 : timeoutOf(plan) < 1_000 ? 0.95 : 0.99,
        'response.max': timeoutOf(plan),
      },
    })
    const { headline, picture } = pageOf('50ms, 300ms, 2s', { draw })
    expect(headline).toBe('readTimeout 300ms is best')
    const rows = picture!.y.ticks.map(({ at, label }) => [
      label,
      ...picture!.marks
        .flatMap((mark) => (mark.kind === 'label' && Math.abs(mark.at[1] - at) < 0.1 ? mark.text : []))
        .toSorted(),
    ])
    expect(rows).toEqual([
      ['readTimeout 50ms', '✓ 50 ms', '✕ 2.00 %'],
      ['✓ readTimeout 300ms', '✓ 300 ms', '✓ 95.00 %'],
      ['readTimeout 2s', '✓ 99.00 %', '✕ 2 s'],
    ])
  })

  it('have a picture with the figure and its price, and without marks, if nothing is expected', () => {
    const { picture } = pageOf('300ms, 3s', { plan: PLAN.replace(/expect:.*\n/, '') })
    expect(picture!.headings!.map(({ text }) => text)).toEqual([
      'Longest response time (less is better)',
      'Share of good answers (more is better)',
    ])
    expect(picture!.summary).not.toMatch(/[✓✕]/)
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
        'Longest response time after the freeze of the leader began (expected at most 1 s)',
      ],
      ['readTimeout 300ms', '6 of 6', '300 ms', '✓ 300 ms'],
      ['readTimeout 3s', '0 of 3', '3 s', '✕ 3 s'],
    ])
    expect(csvOf(document)).toContain(
      '\r\nResults\r\nConfiguration,Held,response.max,availability >= 90%,response.max of frozen <= 1s\r\n',
    )
  })

  function variedIn(vary: string, isFirst: (plan: Plan) => boolean) {
    const comparison = comparisonIn<FigureComparison>(`${PLAN}compare: { vary: ${vary}, by: response.max }`)
    const draw = (plan: Plan): Drawn => ({ values: { availability: 0.95, 'response.max': isFirst(plan) ? 10 : 200 } })
    const { result } = performed(figureDesign(comparison), comparison, draw)
    return { ...result.recommendation, page: firstPageOf(describeComparison({ result, trials: [] })) }
  }

  it.each<[string, string, (plan: Plan) => boolean]>([
    ['timeline.slow.latency', '10ms, 200ms', (plan) => plan.timeline[0]!.values['latency'] === 10],
    ['load.rate', '50/s, 500/s', (plan) => totalRatePerS(plan) === 50],
    ['cluster.network.latency', '1ms, 20ms', (plan) => plan.cluster.network.latencyMs === 1],
    ['expect[0].is', '">= 90%", ">= 99%"', (plan) => plan.expect[0]!.is === '>= 90%'],
  ])('recommend nothing if they differ in %s', (path, values, isEasier) => {
    const { name, sentence, page } = variedIn(`{ "${path}": [${values}] }`, isEasier)
    expect(name).toBeNull()
    expect(`${sentence}`).toContain(`the tests differ in ${path}.`)
    expect(page).toMatchObject({
      headline: 'The tests differ',
      sentence: expect.stringContaining(`differ in ${path}, so`),
      next: expect.stringMatching(/^To choose a setting/),
      pasted: undefined,
    })
  })

  it('have a winner if all of them change the load in the same way', () => {
    const vary = '[{ load.rate: 50/s, cluster.nodes: 3 }, { load.rate: 50/s, cluster.nodes: 5 }]'
    const { name, page } = variedIn(vary, (plan) => plan.cluster.nodes.length === 3)
    expect(page.headline).toBe(`${name} is better`)
  })

  it('cite a price on the page and in JSON alike, also if only the pairs show it', () => {
    const draw = (plan: Plan, round = 0): Drawn => ({
      values: {
        availability: (timeoutOf(plan) === 300 ? 0.92 : 0.925) + round / 100,
        'response.max': timeoutOf(plan) / 100 + 100 * round,
      },
    })
    const result = resultOf('300ms, 900ms', { draw })
    const sentence = (): string => firstPageOf(describeComparison({ result, trials: [] })).sentence
    expect(`${result.recommendation.sentence}`).toContain('The price')
    expect(sentence()).toContain('The price')
    for (const { against } of result.configurations) delete against!.seeds // as earlier versions stored it
    expect(sentence()).not.toContain('The price')
  })

  it('cite no price against a configuration that lost writes', () => {
    const result = resultOf('300ms, 900ms', {
      draw: (plan) => ({ values: { ...waiting(plan).values, availability: timeoutOf(plan) === 300 ? 0.95 : 0.99 } }),
    })
    const sentence = (): string => firstPageOf(describeComparison({ result, trials: [] })).sentence
    expect(sentence()).toContain('The price')
    const { expectations } = result.configurations[1]!
    expectations.push({ ...expectations[0]!, metric: 'linearizable', expected: 'ok', missed: 1 })
    expect(sentence()).not.toContain('The price')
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
      kinds: ['verdict', 'plot', 'text', 'text', 'code', 'table', 'text'],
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
    expect(page.picture!.summary).toMatch(/✕ 30\S* \(not recommended\) \(100–200 ms\)/)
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
      kinds: ['verdict', 'plot', 'text', 'text'],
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

  /** Returns a repeat whose runs have these P99 response times. */
  function respondingIn(timeout: string, timesMs: number[], more: (run: number) => Partial<Report> = () => ({})) {
    const repeat = repeated(timesMs.map((_, i) => runOf(i + 1, 100, more(i))))
    for (const { seed, figures } of repeat.result.runs)
      figures.response = { ...figures.response!, p99_ms: timesMs[seed - 1]! }
    return { ...repeat, planText: withTimeout(timeout) }
  }
  const eight = (ms: number): number[] => Array<number>(8).fill(ms)
  const NOT_SHOWN: Partial<Report> = {
    verdict: 'INCONCLUSIVE',
    faults: model.report.faults.map((fault) => ({ ...fault, not_shown: 'it did not act' })),
  }
  const NOT_HELD: Partial<Report> = { verdict: 'NOT_HELD' }
  const noWinner = (reason: string) => ({ headline: 'No clear winner', sentence: expect.stringContaining(reason) })

  it('a repeat wins by a figure only if most of its planned runs are usable', () => {
    const slow = respondingIn('3s', eight(500), () => NOT_HELD)
    expect(pageOf(slow, respondingIn('1s', eight(10))).headline).toMatch(/^B .* is better/)
    expect(
      pageOf(
        slow,
        respondingIn('1s', eight(10), () => NOT_SHOWN),
      ),
    ).toMatchObject(noWinner('usable'))
    const stopped = respondingIn('1s', eight(10))
    stopped.result.planned = 16
    expect(pageOf(slow, stopped)).toMatchObject(noWinner('8 of 16'))
  })

  it('a repeat does not win by the figures of runs whose fault never acted', () => {
    const timesMs = [...eight(10), 495, 505, 495, 505, 495, 505, 495, 505, 495]
    const lucky = respondingIn('1s', timesMs, (run) => (run < 8 ? NOT_SHOWN : {}))
    const rival = respondingIn(
      '3s',
      timesMs.map(() => 500),
      (run) => (run < 8 ? NOT_HELD : {}),
    )
    expect(pageOf(rival, lucky)).toMatchObject(noWinner('usable to show a winner: 9 of 17'))
  })

  it('a repeat that never held, or that proved a defect, does not win', () => {
    const slow = respondingIn('3s', eight(500), () => NOT_HELD)
    const { expectations } = runOf(1, 100).report
    const broken = {
      ...NOT_HELD,
      expectations: expectations.map((one) => ({ ...one, held: one.metric !== 'linearizable' })),
    }
    for (const more of [() => NOT_HELD, (run: number) => (run === 0 ? broken : {})])
      expect(pageOf(slow, respondingIn('1s', eight(10), more))).toMatchObject(noWinner('proved a defect'))
  })

  it('two repeats have no winner if they differ by less than the resolution', () => {
    expect(pageOf(respondingIn('3s', eight(10.3)), respondingIn('1s', eight(10.1)))).toMatchObject(
      noWinner('too small to matter'),
    )
  })

  it('the pairs decide which repeat leads, even if the medians point the other way', () => {
    const timesMs = Array.from({ length: 15 }, (_, i) => 100 * (i + 1))
    const faster = timesMs.map((ms, i) => (i === 7 ? ms + 5 : ms - 20))
    expect(pageOf(respondingIn('3s', timesMs), respondingIn('1s', faster))).toMatchObject({
      headline: 'B (readTimeout 1s) is better',
      story: expect.stringMatching(/Between runs with the same seed, .* was better with B\./),
    })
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
      story: expect.stringContaining('the freeze of the leader'),
      next: expect.stringContaining('--repeat 6'),
    })
  })
})
