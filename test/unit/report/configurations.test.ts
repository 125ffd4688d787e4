/** The document of a comparison: its answer, and the charts as data. */
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { plotSvg } from '@shared/result/charts/plot-svg'
import { blocksOf } from '@shared/result/document'
import { describeConfigurations } from '@shared/result/studies/configurations'
import { differenceOf } from '@shared/stats/ranks'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { comparisonOf } from '../../../src-main/studies/compare/analysis/compare'
import { renderDocument } from '../../../src-main/report/formats'
import { electionTimes } from '../../../src-main/raft/sim/election'
import { compared, comparedTimes, header } from './compared'

describe('a comparison', () => {
  const plan = parsePlan(
    'faultline: 1\ntitle: T\ncompare: { vary: { cluster.raft.heartbeat: [20ms, 30ms] } }\n',
    noDescriptions,
  ).comparison!

  it('recommends the fastest configuration, with settings for other systems', () => {
    const { recommendation, pairs } = compared([
      [100, 200],
      [300, 500],
      [700, 900],
    ]).comparison
    expect(recommendation.name).toBe('100–200 ms')
    expect(recommendation.sentence).toMatch(
      /^100–200 ms recovers 2\d\d ms faster than 200–400 ms \(95 %: 2\d\d ms to 2\d\d ms\)\. It is also faster than 300–600 ms\.$/,
    )
    expect(recommendation.settings.find(({ system }) => system === 'etcd')?.text).toBe(
      '--heartbeat-interval=20 --election-timeout=100',
    )
    expect(pairs.every(({ answer, p_adjusted }) => answer === 'different' && p_adjusted < 0.01)).toBe(true)
  })

  it('prefers the calmer of two equivalent configurations, and rejects a fast one that holds needless elections', () => {
    const { recommendation, pairs } = compared(
      [
        [10, 20],
        [300, 310],
        [301, 311],
      ],
      { elections: [30, 2, 0] },
    ).comparison
    expect(pairs.map(({ answer }) => answer)).toEqual(['different', 'different', 'equivalent'])
    expect(recommendation).toMatchObject({ name: '300–600 ms' })
    expect(recommendation.sentence).toContain('100–200 ms is not recommended')
  })

  it('names no winner while the answer is unclear, but the number of trials that are missing', () => {
    const times = [120, 140, 160, 180, 200, 220, 240, 260]
    const { recommendation, pairs } = comparedTimes([times, times.map((ms) => ms + 50)]).comparison // p = 0.08
    expect(recommendation).toMatchObject({ name: null, settings: [] })
    expect(recommendation.sentence).toContain(`${pairs[0]!.trials_needed! - 8} more trials`)
  })

  it('says that three trials can’t decide, and what they have shown', () => {
    const { recommendation } = comparedTimes([
      [1_500, 1_510, 1_520],
      [5_500, 5_510, 5_520],
    ]).comparison
    expect(recommendation).toMatchObject({
      name: null,
      sentence:
        '3 trials of each configuration can’t prove a difference: at least 4 are needed. The medians so far are 1.51 s (100–200 ms) and 5.51 s (200–400 ms).',
    })
  })

  it('promises no decision by more trials if no effect is visible', () => {
    const { recommendation, pairs } = compared(
      [
        [100, 300],
        [101, 301],
      ],
      { trials: 8, seed: 3 },
    ).comparison
    expect(pairs).toMatchObject([{ answer: 'unclear', trials_needed: null }])
    expect(recommendation.sentence).toMatch(/no difference is visible, and if there is one, it is at most \d+ ms/)
  })

  it('says that equal configurations can’t differ, also if they are written in another way', () => {
    const equal = parsePlan(
      'faultline: 1\ntitle: T\ncompare: { vary: { cluster.raft.electionTimeout: [[1s, 2s], [1000ms, 2000ms]] } }\n',
      noDescriptions,
    ).comparison!
    const { recommendation, configurations } = comparisonOf(header, equal, {
      trials: compared([
        [100, 200],
        [300, 500],
      ]).records,
      calm: [],
    })
    expect(configurations.map(({ same_as: same }) => same)).toEqual([null, '1000–2000 ms'])
    expect(recommendation).toMatchObject({ name: null, settings: [] })
    expect(recommendation.sentence).toMatch(/has the same settings as 1000–2000 ms/)
    expect(recommendation.sentence).not.toMatch(/more trial|faster/)
  })

  it('recommends no election timeout below ten round trips, and names the condition', () => {
    const { recommendation } = compared(
      [
        [100, 200],
        [300, 500],
        [700, 900],
      ],
      { cluster: 'cluster: { network: { latency: 10ms } }' },
    ).comparison
    expect(recommendation.name).toBe('200–400 ms')
    expect(recommendation.sentence).toContain(
      '100–200 ms is not recommended: an election timeout has to last at least ten round trips, which is 200 ms here.',
    )
  })

  it('recommends nothing if every configuration replaces healthy leaders', () => {
    const { recommendation } = compared(
      [
        [100, 200],
        [300, 500],
      ],
      { elections: [60, 30] },
    ).comparison
    expect(recommendation).toMatchObject({ name: null, settings: [] })
    expect(recommendation.sentence).toMatch(
      /^None of these configurations is recommended\. 100–200 ms recovers .* faster/,
    )
    expect(recommendation.sentence).toMatch(/Try 500–1000 ms next\. If your processes never stall for 400 ms/)
  })

  it('is provisional until the needless elections of all configurations are counted, and says what is missing', () => {
    for (const [elections, missing] of [
      [[], 'needless elections have not been counted'],
      [[0], 'needless elections of 200–400 ms have not been counted'],
    ] as const) {
      const { comparison, records } = compared(
        [
          [100, 200],
          [300, 500],
        ],
        { elections: [...elections] },
      )
      expect(comparison.recommendation).toMatchObject({ name: null, provisional: true, settings: [] })
      expect(comparison.recommendation.sentence).toContain(missing)
      expect(blocksOf(describeConfigurations(comparison, records))[0]).toMatchObject({ headline: 'PROVISIONAL' })
    }
  })

  it('doesn’t repeat the recommendation of an earlier version, which counted them without stalls', () => {
    const { comparison, records } = compared([
      [100, 200],
      [300, 500],
    ])
    const { provisional: _, ...recommendation } = comparison.recommendation
    const blocks = blocksOf(describeConfigurations({ ...comparison, recommendation }, records))
    expect(blocks.slice(0, 2)).toMatchObject([
      { headline: 'PROVISIONAL' },
      { look: 'warning', text: expect.stringContaining('Compare again') },
    ])
    expect(blocks.filter(({ kind }) => kind === 'code')).toEqual([])
  })

  it('names its conditions beside the verdict and the settings', () => {
    const { comparison, records } = compared(
      [
        [300, 500],
        [700, 900],
      ],
      { cluster: 'cluster: { network: { latency: 5ms } }' },
    )
    const [verdict, ...others] = blocksOf(describeConfigurations({ ...comparison, fsync_p99_ms: 1.8 }, records))
    expect(verdict).toMatchObject({
      headline: '100–200 ms is better',
      end: '60 trials in 60 s, round trips of 10 ms between nodes, fsyncs of 1.8 ms (p99)',
    })
    expect(others).toContainEqual(
      expect.objectContaining({
        text: expect.stringMatching(
          /^For 100–200 ms, measured with 30 trials of each configuration, round trips of 10 ms.* your round trips exceed 10 ms/,
        ),
      }),
    )
  })

  it('ranks trials without a result last', () => {
    const { comparison, records } = compared([
      [100, 200],
      [300, 500],
    ])
    const lost = records.map((trial) =>
      trial.configuration === 0 ? { ...trial, leaderlessMs: null, firstCommitMs: null } : trial,
    )
    const { configurations, recommendation } = comparisonOf(header, plan, {
      trials: lost,
      calm: [0, 1].map((configuration) => ({ configuration, elections: 0, seconds: 60 })),
    })
    expect(configurations[0]).toMatchObject({ censored: 30, first_commit_ms: { median: null, max: null } })
    expect(recommendation.name).toBe('heartbeat 30ms')
    expect(recommendation.sentence).toContain('heartbeat 20ms is not recommended: most crashes left no leader')
    expect(comparison.valid).toBe(true)
  })

  it('recommends nothing if it is invalid', () => {
    const { records } = compared([
      [100, 200],
      [300, 500],
    ])
    const { recommendation } = comparisonOf({ ...header, invalid: ['Toxiproxy hung.'] }, plan, {
      trials: records,
      calm: [],
    })
    expect(recommendation).toEqual({
      name: null,
      provisional: false,
      sentence: 'The measurement was disturbed, so no configuration is recommended.',
      settings: [],
    })
  })
})

describe('equal configurations', () => {
  /** Crashes in virtual time. Their order doesn't matter here. */
  const simulated = (seed: number): number[] =>
    Array.from(
      electionTimes({ nodes: 5, timeoutMs: [150, 300], broadcastMs: 15, logs: 'equal', trials: 30, seed }).sortedMs,
    )
  /** Each has seven configurations with the same settings, so 21 pairs. */
  const replays = Array.from({ length: 20 }, (_, replay) =>
    Array.from({ length: 7 }, (_one, i) => simulated(1 + 7 * replay + i)),
  )

  it('differ in at most 3 of 20 pairs without a correction', () => {
    expect(replays.filter(([a, b]) => differenceOf(a!, b!).p < 0.05).length).toBeLessThanOrEqual(3)
  })

  it('differ in no pair after Holm’s correction, in at least 19 of 20 comparisons', () => {
    const clean = replays.filter((samples) =>
      comparedTimes(samples).comparison.pairs.every(({ p_adjusted }) => p_adjusted >= 0.05),
    )
    expect(clean.length).toBeGreaterThanOrEqual(19)
  })

  it('with the very same trials do not differ at all', () => {
    const times = simulated(1)
    const { pairs, control } = comparedTimes([times, times]).comparison
    for (const pair of [...pairs, control]) expect(pair).toMatchObject({ difference_ms: 0, p_adjusted: 1, effect: 0.5 })
  })
})

it('draws every chart within its frame and escapes names', () => {
  const { comparison, records } = compared(
    [
      [100, 200],
      [300, 500],
    ],
    { elections: [12, 0] },
  )
  comparison.configurations[0]!.name = '<b>'
  const plots = blocksOf(describeConfigurations(comparison, records)).flatMap((block) =>
    block.kind === 'plot' ? [block.plot] : [],
  )
  expect(plots.map(({ id }) => id)).toEqual(['scorecard', 'price', 'recovered', 'trials', 'slowest'])
  for (const plot of plots) {
    const places = plot.marks
      .flatMap((mark) => ('points' in mark ? mark.points : 'at' in mark ? [mark.at] : [mark.from, mark.to]))
      .flat()
    expect(
      places.every((value) => value >= 0 && value <= 1),
      plot.id,
    ).toBe(true)
    expect(plotSvg(plot)).not.toContain('<b>')
  }
})

it('is exported like the result of a run', async () => {
  const { comparison, records } = compared([
    [100, 200],
    [300, 500],
  ])
  const document = describeConfigurations(comparison, records)
  const never = (): Promise<Uint8Array> => Promise.reject(new Error('nothing is printed'))
  const [html, md, csv] = await Promise.all(
    (['html', 'md', 'csv'] as const).map((format) => renderDocument(document, format, never)),
  )
  for (const text of [html, md, csv])
    expect(text).toMatch(/100–200 ms is better[^]*writes worked again in 1\d\d ms, against/)
  for (const text of [html, md]) expect(text).toContain(comparison.recommendation.sentence)
  expect(String(html).match(/<svg /g)).toHaveLength(4)
  expect(md).toContain('--heartbeat-interval=20 --election-timeout=100')
  expect(csv).toContain('New leader (ms),First write (ms)')
})
