/** `compare` with `by`: which runs it asks for, and what it concludes from drawn results. */
import { describe, expect, it } from 'vitest'
import type { Plan } from '@shared/plan/plan'
import type { FigureComparison } from '@shared/plan/variants/run-comparison'
import { blocksOf } from '@shared/result/document'
import { describeComparison } from '@shared/result/studies/comparison'
import { seededRandom } from '@shared/stats/random'
import { figureDesign } from '../../../src-main/studies/compare/analysis/figures'
import { htmlOf } from '../../../src-main/report/html'
import { comparisonIn, type Drawn, performed, PLAN } from './drawn-study'
import { model } from './model'

const timeoutOf = (plan: Plan): number => plan.loads[0]!.client.readTimeoutMs
const by = (values: string, more = 'by: availability', plan = PLAN): FigureComparison =>
  comparisonIn(`${plan}compare: { vary: { load.client.readTimeout: [${values}] }, ${more} }`)
const compared = (comparison: FigureComparison, draw: Parameters<typeof performed>[2], options = {}) =>
  performed(figureDesign(comparison), comparison, draw, options)
const available = (availability: number, p99 = 10): Drawn => ({ values: { availability, 'response.p99': p99 } })

describe('equal configurations have no winner in at least 19 of 20 comparisons, although losers are stopped early', () => {
  const DRAWS = 400
  /** Availabilities from a uniform number. The expectation is 90 %. */
  const shapes: Record<string, (random: number) => number> = {
    even: (u) => 0.92 + 0.08 * u,
    skewed: (u) => 1 - 0.001 * Math.min(999, 1 / (1 - u) ** 2),
    tied: (u) => (u < 0.5 ? 1 : 0.95),
    'meeting the expectation by chance': (u) => (u < 0.5 ? 0.99 : 0.5),
    'in two clusters around the limit': (u) => (u < 0.6 ? 0.95 : 0.8) + 0.01 * u,
  }
  const sizes: [string, number][] = [
    ['1s, 2s', 4],
    ['1s, 2s', 6],
    ['1s, 2s', 10],
    ['500ms, 1s, 1500ms', 6],
  ]
  it.each(Object.keys(shapes))('%s values', { timeout: 120_000 }, (shape) => {
    for (const [values, trials] of sizes) {
      const comparison = by(values, `by: availability, trials: ${trials}`)
      const random = seededRandom(1, `${shape}/${values}/${trials}`)
      const winners = Array.from({ length: DRAWS }, () =>
        compared(comparison, () => available(shapes[shape]!(random()))),
      )
        .map(({ result }) => result.recommendation.name)
        .filter((name) => name !== null)
      expect(winners.length / DRAWS, `${values}, ${trials} runs`).toBeLessThanOrEqual(0.05)
    }
  })
})

it('recommends a configuration that is better beyond chance, with its price and its conditions', () => {
  const { result } = compared(by('500ms, 3s'), (plan, round) =>
    timeoutOf(plan) === 500 ? available(0.93 + round / 1_000, 500) : available(0.99 + round / 1_000, 2_000),
  )
  expect(result).toMatchObject({ valid: true, by: 'availability', against: 'response.p99', missing: [] })
  expect(result.recommendation).toMatchObject({ name: 'readTimeout 3s', provisional: false })
  expect(`${result.recommendation.sentence}`).toContain('The price: its response.p99 is 2 s, against 500 ms')
  expect(`${result.recommendation.conditions}`).toMatch(
    /3 nodes.*latency on all for 2 s \(latency 100ms.*pause on leader/,
  )
  expect(result.pairs).toMatchObject([{ a: 'readTimeout 3s', answer: 'different' }])
  expect(result.configurations[1]!.expectations).toMatchObject([{ held: 6, of: 6, low: 0.99, high: 0.995 }])
})

describe('seeds that differ more than the configurations', () => {
  const HARD = [0.91, 0.95, 0.905, 0.93, 0.94, 0.92]
  const LEAD = [0.029, 0.047, 0.031, 0.038, 0.042, 0.033]
  const draw = (plan: Plan, round: number): Drawn => {
    const isAhead = timeoutOf(plan) === 1_000
    return available(HARD[round]! + (isAhead ? LEAD[round]! : 0), 100 * (round + 1) + (isAhead ? 20 : 0))
  }

  it.each(['500ms, 1s', '500ms, 1s, 1500ms'])('do not hide the one of %s that wins every round', (values) => {
    const { recommendation, pairs } = compared(by(values), draw).result
    expect(recommendation.name).toBe('readTimeout 1s')
    expect(`${recommendation.sentence}`).toMatch(/ahead of readTimeout 500ms in 6 of 6 rounds\. The price/)
    expect(pairs[0]).toMatchObject({ answer: 'different', low: expect.closeTo(0.029), high: expect.closeTo(0.047) })
  })

  it('do not hide it if it lacks the round with the easiest seed', () => {
    const { recommendation } = compared(by('500ms, 1s'), (plan, round) => ({
      ...draw(plan, round),
      valid: round !== 1 || timeoutOf(plan) === 500,
    })).result
    expect(recommendation.name).toBe('readTimeout 1s')
    expect(`${recommendation.sentence}`).toContain('in 5 of 5 rounds')
  })

  it('do not hide that two are equivalent', () => {
    const { pairs } = compared(by('500ms, 1500ms'), draw).result
    expect(pairs).toMatchObject([{ answer: 'equivalent' }])
  })
})

it('interleaves the configurations, and gives one that has clearly lost only three runs', () => {
  const { result, runs } = compared(by('100ms, 1s, 1500ms'), (plan) => available(timeoutOf(plan) === 100 ? 0.5 : 0.99))
  expect(runs.map(({ report }) => report.plan.seed)).toEqual([1, 1, 1, 2, 2, 2, 3, 3, 3, 4, 4, 5, 5, 6, 6])
  expect(result.configurations.map((one) => one.stopped_early)).toEqual([true, false, false])
  expect(result.recommendation.name).toBeNull()
  expect(`${result.recommendation.sentence}`).toMatch(/1500ms are equivalent.* readTimeout 100ms did not meet/)
})

it('gives a configuration runs again when its lead is gone', () => {
  const { result } = compared(by('500ms, 1s'), (plan, round) =>
    available(timeoutOf(plan) === 500 ? 0.95 : round < 3 ? 0.99 : 0.94),
  )
  expect(result.configurations.map(({ trials }) => trials)).toEqual([6, 6])
  expect(result.recommendation.name).toBeNull()
})

it('does not reward failing fast, nor a difference that is too small to matter', () => {
  const fast = compared(by('50ms, 1s', 'by: response.p99'), (plan) =>
    timeoutOf(plan) === 50 ? available(0.4, 50) : available(0.99, 900),
  )
  expect(fast.result.recommendation.name).toBe('readTimeout 1s')
  const close = compared(by('500ms, 1s', 'by: availability, difference: 1%'), (plan) =>
    available(timeoutOf(plan) === 500 ? 0.99 : 0.995),
  )
  expect(close.result).toMatchObject({ recommendation: { name: null }, pairs: [{ answer: 'equivalent' }] })
})

it('repeats a disturbed run once, and takes no figure from an invalid one', () => {
  let drawn = 0
  const once = compared(by('500ms, 1s'), () => (drawn++ === 0 ? { ...available(0.1), valid: false } : available(0.99)))
  expect(once.runs).toHaveLength(13)
  expect(once.result.configurations.flatMap(({ figure }) => figure!.values)).toEqual(Array(12).fill(0.99))

  const { result } = compared(by('500ms, 1s'), (plan) => ({ ...available(0.99), valid: timeoutOf(plan) === 500 }))
  expect(result).toMatchObject({ valid: false, recommendation: { name: null } })
  expect(result.configurations[1]).toMatchObject({ usable: 0, figure: null, series: null })
  expect(`${result.invalid[0]}`).toContain('readTimeout 1s has a result in only 0 of 6 runs')
})

it('recommends nothing before its last run, however clear it looks', () => {
  const { result } = compared(by('500ms, 1s'), (plan) => available(timeoutOf(plan) / 1_000), { stopAfter: 8 })
  expect(result.recommendation).toMatchObject({ name: null, provisional: true })
})

it('recommends no timeout if nothing in the plan is merely slow', () => {
  const plan = PLAN.replace(/ {2}- \{ id: slow.*\n/, '')
  const { result } = compared(by('100ms, 1s', 'by: response.p99', plan), (one) => available(0.99, timeoutOf(one)))
  expect(result).toMatchObject({ missing: [{ situation: 'slow' }], recommendation: { name: null } })
  expect(`${result.recommendation.sentence}`).toMatch(
    /^readTimeout 100ms held .* no situation in which something is merely slow/,
  )
})

it('recommends no timeout if no request met what was dead', () => {
  const { bins, faults } = model.timeline
  const steady = (value: number): number[] => bins.startMs.map(() => value)
  const timeline = (frozenMs: number) => ({
    ...model.timeline,
    faults: [
      { ...faults[0]!, id: 'slow', planned: [10_000, 12_000] },
      { ...faults[0]!, id: 'frozen', planned: [20_000, 22_000] },
    ],
    bins: {
      ...bins,
      availability: steady(1),
      failedMax: undefined,
      max: bins.startMs.map((ms) => ({ 10: 200, 20: frozenMs })[Math.floor(ms / 1_000)] ?? 5),
    },
  })
  const resultWith = (frozenMs: number) =>
    compared(by('500ms, 1s'), (plan) => available(0.9 + timeoutOf(plan) / 10_000), { timeline: timeline(frozenMs) })
      .result
  expect(resultWith(500)).toMatchObject({ unfelt: [], recommendation: { name: 'readTimeout 1s' } })
  expect(blocksOf(describeComparison({ result: resultWith(9), trials: [] }))[0]).toMatchObject({
    headline: 'readTimeout 1s is better',
    sentence: expect.stringMatching(
      /Not tested: a dependency that never answers, because the freeze of the leader had no visible/,
    ),
  })
  expect(resultWith(9)).toMatchObject({
    unfelt: [{ situation: 'dead', faults: ['frozen'] }],
    recommendation: { name: null },
  })
})

it.each<[string, (ms: number) => Drawn, string | undefined]>([
  ['beyond the best one', (ms) => available(ms / 4_000), '4s'],
  [
    'between one that fails too much and one that waits too long',
    (ms) => available(ms > 200 ? 0.99 : 0.5, ms),
    '630ms',
  ],
  ['nothing if the value makes no difference', () => available(0.5), undefined],
])('if none will do, it advises %s', (_, draw, next) => {
  const plan = PLAN.replace('}]', '}, { metric: response.p99, is: "<= 1s" }]')
  const { recommendation } = compared(by('200ms, 2s', undefined, plan), (one) => draw(timeoutOf(one))).result
  expect(`${recommendation.sentence}`).toContain('No configuration meets the expectations')
  expect(recommendation.try_next?.['load.client.readTimeout']).toBe(next)
})

it('shows a table with intervals, a heatmap for two values, the trade-off and the time series', () => {
  const comparison = comparisonIn<FigureComparison>(
    `${PLAN}compare: { vary: { load.client.readTimeout: [500ms, 1s], load.client.retry.times: [0, 2] }, by: availability }`,
  )
  const draw = (plan: Plan, round: number) => available(0.95 + round / 1_000, timeoutOf(plan))
  const document = describeComparison({ ...compared(comparison, draw, { timeline: model.timeline }), trials: [] })
  const plots = blocksOf(document).flatMap((block) => (block.kind === 'plot' ? block.plot.id : []))
  expect(plots).toEqual(['scorecard', 'grid', 'trade-off', 'availability', 'slowest_ms'])
  const html = htmlOf(document)
  expect(html).toContain('readTimeout 1s · retry.times 2')
  expect(html).toContain('(95.00 to 95.50')
  expect(html).not.toMatch(/NaN|Infinity|undefined/)
})

it('warns once of what its runs could not judge', () => {
  const blind_spots: Drawn['blind_spots'] = [{ kind: 'unchecked-writes', names: ['put'], sentence: 'Unread.' }]
  const { result } = compared(by('500ms, 3s'), () => ({ ...available(1), blind_spots }))
  expect(result.blind_spots).toEqual(blind_spots)
  expect(htmlOf(describeComparison({ result, trials: [] }))).toContain('Not everything was judged. Unread.')
})
