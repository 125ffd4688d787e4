/** Two runs compared: what differs in their plans, what changed with it, and what else could explain it. */
import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { planDifferences, shortNames } from '@shared/plan/variants/difference'
import { chartsIn } from '@shared/result/charts/shared-timeline'
import { blocksOf } from '@shared/result/document'
import { compareRuns, describeSideBySide } from '@shared/result/studies/side-by-side'
import type { Report, ReportModel } from '@shared/run/report'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { legend } from '../../../src-main/report/timeline-svg'
import { model } from './model'

const PLAN = `faultline: 1
title: Elections
cluster: { nodes: 3, raft: { heartbeat: 16ms, electionTimeout: [50ms, 100ms] } }
load: { rate: 100/s }
phases: { warmup: 1s, baseline: 2s, faults: 4s, recovery: 12s }
timeline:
  - { id: crash-1, at: 1s, for: 1s, fault: crash, target: leader }
variants:
  slow: { "cluster.raft.electionTimeout": [150ms, 300ms] }
  far: { "timeline[0].for": 2s, load.rate: 200/s }
`
const variant = (name: string): string =>
  parsePlan(PLAN, noDescriptions).variants.find((one) => one.name === name)!.text

const run = (planText: string, report: Partial<Report> = {}): ReportModel => ({
  ...model,
  planText,
  report: { ...model.report, ...report },
})

it('finds the values that a variant sets, with their paths', () => {
  expect(planDifferences([PLAN, variant('slow')], noDescriptions)).toEqual([
    { path: 'cluster.raft.electionTimeout', values: ['[50ms, 100ms]', '[150ms, 300ms]'], initial: '[150ms, 300ms]' },
  ])
  expect(planDifferences([PLAN, variant('far')], noDescriptions)).toEqual([
    { path: 'load.rate', values: ['100/s', '200/s'], initial: '200/s' },
    { path: 'timeline[0].for', values: ['1s', '2s'], initial: null },
  ])
})

it('names a value even if the other plan lacks its whole section', () => {
  const bare = PLAN.replace(/, raft: \{[^}]*\}/, '')
  expect(parsePlan(bare, noDescriptions).plan).not.toBeNull()
  expect(planDifferences([bare, PLAN], noDescriptions)).toEqual([
    { path: 'cluster.raft.heartbeat', values: [null, '16ms'], initial: '50ms' },
    { path: 'cluster.raft.electionTimeout', values: [null, '[50ms, 100ms]'], initial: '[150ms, 300ms]' },
  ])
})

it('ignores defaults that only one plan spells out, and other ways to write a value', () => {
  const spelledOut = PLAN.replace('nodes: 3, raft: {', 'nodes: 3, raft: { preVote: true, ').replace(
    'warmup: 1s',
    'warmup: 1000ms',
  )
  expect(parsePlan(spelledOut, noDescriptions).plan).not.toBeNull()
  expect(planDifferences([PLAN, spelledOut], noDescriptions)).toEqual([])
  expect(planDifferences([PLAN, spelledOut.replace('preVote: true', 'preVote: false')], noDescriptions)).toMatchObject([
    { path: 'cluster.raft.preVote', values: [null, 'false'], initial: 'true' },
  ])
})

it('names a value so that it says what it is', () => {
  const plan = `${PLAN}expect: [{ metric: recovery, is: "<= 2s" }, { metric: availability, is: ">= 9%" }]\n`
  const names = {
    'cluster.raft.preVote': 'preVote',
    'load.client.retry.times': 'retry.times',
    'phases.faults': 'phases.faults',
    'timeline[0].for': 'crash-1.for',
    'expect[0].is': 'expect.recovery',
  }
  expect(shortNames(Object.keys(names), [plan, plan])).toEqual(Object.values(names))
  expect(shortNames(['expect[0].is'], [plan, plan.replace('metric: recovery', 'metric: elections')])).toEqual([
    'expect[0].is',
  ])
})

it('begins with what differs and what changed most', () => {
  const a = run(PLAN, { elections: 103, availability: { requests: 0.519, slices: 0.5 } })
  const b = run(variant('slow'), { elections: 0, availability: { requests: 1, slices: 1 } })
  expect(describeSideBySide([a, b], noDescriptions).title).toBe(
    'Only electionTimeout differs: 103 → 0 elections, availability 51.90 % → 100 %',
  )
  expect(compareRuns([a, a], noDescriptions).summary).toBe('Same plan and seed: no clear change of the key metrics')
})

it('tells failing fast from hanging, which have the same latency', () => {
  const times = model.report.response_ms!
  const [hanging, fast] = [3_001, 2.6].map((p50) =>
    run(PLAN, { response_ms: { ...times, failed: { ...times.failed, p50 } } }),
  )
  const { rows } = blocksOf(describeSideBySide([hanging!, fast!], noDescriptions)).find(
    (block) => block.kind === 'table',
  )!
  expect(rows).toContainEqual(['Median of failures', '3.00 s', '2.6 ms', '−3.00 s'])
  expect(rows).toContainEqual(['Failed requests', '0.69 %', '0.69 %', 'none'])
  const { summary, metrics } = compareRuns([hanging!, fast!], noDescriptions)
  expect(summary).toContain('median of failures 3.00 s → 2.6 ms')
  expect(metrics).toContainEqual(expect.objectContaining({ metric: 'latency_p99_ms', a: 31.8, b: 31.8 }))
})

it('warns about other reasons for a difference', () => {
  const { plan, host } = model.report
  const b = run(variant('far'), {
    plan: { ...plan, seed: 7 },
    host: { ...host, cores: 64, raft: 'faultline 0.9' },
    valid: false,
    invalid: ['It stalled.'],
  })
  expect(compareRuns([run(PLAN), b], noDescriptions).warnings).toEqual([
    expect.stringMatching(/^B is invalid/),
    expect.stringMatching(/^The load differs: load.rate/),
    expect.stringMatching(/^Different CPU: .* and .*64 cores/),
    expect.stringMatching(/^Different version: .* and faultline 0.9/),
    expect.stringMatching(/^Different seed: 42 and 7/),
  ])
})

it('draws both runs on one axis that covers the longer one', () => {
  const longer = { ...model, timeline: { ...model.timeline, toMs: 90_000 } }
  const block = blocksOf(describeSideBySide([model, longer], noDescriptions)).find(({ kind }) => kind === 'timeline')
  if (block?.kind !== 'timeline') throw new Error('no timeline')
  expect([block.chart.timeline.fromMs, block.chart.timeline.toMs]).toEqual([0, 90_000])
  expect(new Set(block.chart.lanes.map(({ id }) => id)).size).toBe(block.chart.lanes.length)
  expect(legend(block.chart).map(({ text }) => text.replaceAll(/<[^>]*>/g, ''))).toEqual(['A', 'B'])
  for (const chart of chartsIn(block.chart, { fromMs: 10_000, toMs: 20_000 }))
    expect(chart.series.map(({ name, points }) => [name, points.length > 50])).toEqual([
      ['A', true],
      ['B', true],
    ])
})

it('names the default where a plan has no value, and the difference of each metric', () => {
  const bare = PLAN.replace(/, raft: \{[^}]*\}/, '')
  const tables = blocksOf(
    describeSideBySide([run(bare, { elections: 1 }), run(PLAN, { elections: 4 })], noDescriptions),
  ).filter((block) => block.kind === 'table')
  expect(tables[0]!.rows).toContainEqual(['Elections', '1', '4', '+3'])
  expect(tables[1]!.rows).toContainEqual([{ kind: 'code', text: 'cluster.raft.heartbeat' }, '50ms (default)', '16ms'])
})

it('compares up to six runs on one axis', () => {
  const runs = [PLAN, variant('slow'), variant('far')].map((text, i) => run(text, { elections: 3 * i, run: `r${i}` }))
  const { summary, differences } = compareRuns(runs, noDescriptions)
  expect(summary).toBe('Only electionTimeout, rate and crash-1.for differ: 0 to 6 elections')
  expect(differences[1]).toEqual({
    path: 'load.rate',
    a: '100/s',
    b: '100/s',
    values: ['100/s', '100/s', '200/s'],
    default: '200/s',
  })
  const blocks = blocksOf(describeSideBySide(runs, noDescriptions))
  expect(blocks.find((block) => block.kind === 'table')!.rows).toContainEqual(['Elections', '0', '3', '6', '6'])
  const { chart } = blocks.find((block) => block.kind === 'timeline')!
  expect(chart.charts.map(({ series }) => series.map(({ name }) => name).join(''))).toEqual([
    'ABC',
    'ABC',
    'ABC',
    'ABC',
  ])
  expect(chart.lanes.filter(({ group }) => group === 'phases')).toHaveLength(1)
})
