/** `compare` with `by` and `find`, the two costs of a timeout, and the edits that options and the window make. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { splitValues, withComparison, withSituations } from '@shared/plan/editing/compare-edit'
import { parsePlan } from '@shared/plan/parse'
import type { FigureComparison, Search } from '@shared/plan/variants/run-comparison'
import { setValues } from '@shared/plan/variants/set'
import { missingSituations } from '@shared/plan/variants/timeout-costs'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { planValues } from '../../../src-renderer/stores/planValues'
import { askedPlan, formOf } from '../../../src-renderer/stores/questionForm'
import { comparisonIn, PLAN } from '../report/drawn-study'

const shipped = (name: string): string =>
  readFileSync(new URL(`../../../resources/comparisons/${name}.yaml`, import.meta.url), 'utf8')

it('varies any value, also of a fault by its id, and gives each configuration a plan of its own', () => {
  const { configurations, trials } = comparisonIn<FigureComparison>(`${PLAN}compare:
  vary: { timeline.slow.latency: [50ms, 200ms], load.client.retry.times: [0, 2] }
  by: { metric: response.p90, fault: slow, during: fault, op: write }`)
  expect([trials, configurations.length]).toEqual([6, 4])
  expect(configurations[0]!.plan.loads[0]!.client.retry).toBeUndefined()
  const { name, plan, text } = configurations[3]!
  expect(name).toBe('slow.latency 200ms · retry.times 2')
  expect(plan.timeline[0]!.values['latency']).toBe(200)
  expect(plan.measures).toMatchObject([
    { metric: 'response.p90', fault: 'slow', op: 'write' },
    { metric: 'availability' },
  ])
  expect(parsePlan(text, noDescriptions).plan).toEqual({ ...plan, measures: undefined })
  expect(setValues(PLAN, ['timeline.frozen.for=1s'], noDescriptions)).toEqual({
    text: PLAN.replace('4s, for: 2s', '4s, for: 1s'),
  })
})

it.each([
  ['{ vary: { load.rate: [5/s, 9/s] }, by: availabilty }', '"availabilty"'],
  ['{ vary: { load.rate: [5/s, 9/s] }, by: linearizable }', 'is not a number'],
  ['{ vary: { load.rate: [5/s, 9/s] }, by: { metric: recovery, fault: frozn } }', 'frozn'],
  ['{ vary: { load.rate: [5/s, 9/s] }, by: availability, difference: 20ms }', '"20ms"'],
  ['{ vary: { load.rate: [5/s, 9] }, by: availability }', 'has no unit'],
  ['{ vary: { seed: [1, 2] }, by: availability }', 'seed has no effect'],
  ['{ vary: { timeline.slo.for: [1s, 2s] }, by: availability }', 'timeline has no entry "slo", only slow and frozen'],
  ['{ by: availability }', 'nothing to compare'],
  ['{ find: load.rate }', 'needs two values'],
  ['{ find: load.rat, between: [5/s, 9/s] }', 'unknown key "rat"'],
  ['{ find: load.rate, between: [5/s, 300/min] }', 'the same value'],
  ['{ find: cluster.raft.preVote, between: [true, false] }', 'needs two numbers'],
  ['{ find: load.rate, between: [5/s, 9/s], by: availability }', 'by has no effect together with find'],
  ['{ vary: { cluster.nodes: [3, 5] }, between: [1, 2] }', 'between needs find'],
])('explains in its line what is wrong with %s', (compare, why) => {
  const { plan, problems } = parsePlan(`${PLAN}compare: ${compare}\n`, noDescriptions)
  expect(plan).toBeNull()
  expect(problems.map(({ line, message }) => `${line}: ${message}`)).toEqual([expect.stringMatching(`^9: .*${why}`)])
})

const timeouts = (timeline: string, vary = 'load.client.readTimeout: [200ms, 1s]', by = 'availability'): string =>
  `faultline: 1\ntitle: T\ntimeline: [${timeline}]\ncompare: { vary: { ${vary} }, by: ${by} }\n`
const [CRASH, PAUSE] = ['crash', 'pause'].map(
  (fault) => `{ id: a, at: 1s, for: 3s, fault: ${fault}, target: leader }`,
) as [string, string]
const SLOW = '{ id: b, at: 10s, for: 3s, fault: latency, latency: 100ms, target: leader }'
const ELECTIONS = 'cluster.raft.electionTimeout: [[150ms, 300ms], [500ms, 1s]]'

it.each<[string, string, string[]]>([
  ['a frozen and a slow node', timeouts(`${PAUSE}, ${SLOW}`), []],
  ['no fault', timeouts(''), ['dead', 'slow']],
  ['only a frozen node', timeouts(PAUSE), ['slow']],
  ['a crash, which no client waits for', timeouts(`${CRASH}, ${SLOW}`), ['dead']],
  ['a crash, which followers wait for', timeouts(`${CRASH}, ${SLOW}`, ELECTIONS), []],
  [
    'a crash and a short stall',
    timeouts(`${CRASH}, { id: b, at: 10s, for: 400ms, fault: pause, target: leader }`, ELECTIONS),
    [],
  ],
  [
    'a slow node that nothing judges',
    timeouts(`${PAUSE}, ${SLOW}`, undefined, '{ metric: recovery, fault: a }'),
    ['slow'],
  ],
  ['a timeout inside a map', timeouts(SLOW, 'load.client: [{ readTimeout: 200ms }, { readTimeout: 1s }]'), ['dead']],
  ['no timeout', timeouts(CRASH, 'load.client.retry.times: [0, 2]'), []],
])('knows what a comparison with %s lacks, warns of it, and can add it', (_, text, missing) => {
  const lacking = (plan: string) => missingSituations(comparisonIn<FigureComparison>(plan).configurations)
  expect(lacking(text).map(({ situation }) => situation)).toEqual(missing)
  expect(parsePlan(text, noDescriptions).problems.filter(({ path }) => path === 'compare.by')).toHaveLength(
    missing.length,
  )
  const completed = withSituations(text, noDescriptions)
  expect([lacking(completed.text), completed.added.length]).toEqual([[], missing.length])
})

it('compares a setting of a service by the calls on a link, and adds what is missing where the faults are', () => {
  const text = `faultline: 1
title: Shop
cluster: { system: shop }
timeline: [{ id: frozen, at: 1s, for: 3s, fault: pause, target: payments }]
compare: { vary: { cluster.settings.payTimeout: [200ms, 1s] }, by: { metric: calls, link: orders->payments } }
`
  const systems = systemsFrom('.')
  expect(parsePlan(text, systems).problems).toMatchObject([{ severity: 'warning', path: 'compare.by' }])
  const completed = withSituations(text, systems)
  expect(completed.added).toEqual([expect.stringContaining('fault: latency, latency: 150ms, target: payments')])
  const { comparison, problems } = parsePlan(completed.text, systems)
  expect(problems).toEqual([])
  expect(comparison!.configurations[1]!.plan).toMatchObject({
    cluster: { described: { settings: { payTimeout: '1s' } } },
    measures: [{ metric: 'calls', link: 'orders->payments' }, { metric: 'availability' }],
  })
})

it('replaces the question of any plan, and what belonged to the old one', () => {
  const search = withComparison(shipped('read-timeout'), { find: 'load.rate', between: splitValues('50/s,500/s') })
  expect(comparisonIn<Search>(search)).toMatchObject({ path: 'load.rate', between: [50, 500], trials: 3 })
  const figures = withComparison(shipped('timeouts'), { by: '{ metric: attempts, op: write }' })
  expect(comparisonIn(figures)).toMatchObject({ kind: 'figures', trials: 6, configurations: { length: 3 } })
  const vary = [['cluster.raft.electionTimeout', splitValues('[200ms,400ms], [500ms,1s]')]] as const
  expect(comparisonIn(withComparison(search, { vary, by: 'elections' })).configurations).toHaveLength(2)
  expect(splitValues('[1s, 2s]')).toEqual(['1s', '2s'])
})

it('the form of the window understands numbers without units, and keeps what a plan asks itself', () => {
  const asked = (text: string, change = {}) =>
    comparisonIn(askedPlan(text, { ...formOf(text), ...change }, planValues(text))!)
  const { configurations } = asked(PLAN, { varied: [{ path: 'timeline.slow.latency', values: '20, 1s' }] })
  expect(configurations.map(({ name }) => name)).toEqual(['slow.latency 20ms', 'slow.latency 1s'])
  for (const text of ['read-timeout', 'etcd-delay'].map(shipped)) {
    expect(parsePlan(text, noDescriptions).problems).toEqual([])
    const plans = ({ configurations: all }: FigureComparison | Search) => all.map(({ plan }) => plan)
    expect(plans(asked(text))).toEqual(plans(comparisonIn(text)))
  }
})
