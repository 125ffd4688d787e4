/** The table of configurations on the Compare screen, and the plan that it becomes. */
import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { heatmapPlot } from '@shared/result/charts/plot'
import { noDescriptions } from '@shared/descriptions/in-plan'
import {
  addColumn,
  addRow,
  combinations,
  comparisonPlan,
  HEARTBEAT,
  removeColumn,
  ROWS_MAX,
  setComparisonValue,
  type Setup,
  TIMEOUT,
  typedTimes,
} from '../../../src-renderer/stores/comparisonSetup'
import { planValues } from '../../../src-renderer/stores/planValues'

const table = (): Setup => ({
  paths: [TIMEOUT],
  rows: [['[50ms, 100ms]'], ['[150ms, 300ms]']],
  system: 'faultline',
  nodes: 5,
  latencyMs: 0,
  trials: 10,
  differenceMs: 20,
})

function configurationsOf(setup: Setup) {
  const { comparison, problems } = parsePlan(comparisonPlan(setup, 'Title'), noDescriptions)
  expect(problems).toEqual([])
  return comparison!.configurations
}

it('gives each row its own values', () => {
  const setup = table()
  addRow(setup)
  addColumn(setup, HEARTBEAT)
  setComparisonValue(setup, 2, 1, '100ms')
  expect(configurationsOf(setup).map(({ name }) => name)).toEqual([
    '50–100 ms · heartbeat 25ms',
    '150–300 ms · heartbeat 50ms',
    '300–600 ms · heartbeat 100ms',
  ])
})

it('adds only configurations that the table lacks', () => {
  const setup = table()
  while (setup.rows.length < ROWS_MAX) addRow(setup)
  expect(new Set(setup.rows.flat()).size).toBe(ROWS_MAX)
})

it('shortens the heartbeat interval with the election timeout, so that the plan stays valid', () => {
  const setup = table()
  addColumn(setup, HEARTBEAT)
  setComparisonValue(setup, 1, 0, '[40ms, 300ms]')
  expect(setup.rows[1]).toEqual(['[40ms, 300ms]', '20ms'])
  removeColumn(setup, 0)
  setComparisonValue(setup, 0, 0, '200ms')
  expect(configurationsOf(setup)[0]!.plan.cluster.raft.heartbeatMs).toBe(75) // half of the default timeout
})

it('completes two varied values to a grid, which has a heatmap', () => {
  const setup = table()
  addColumn(setup, 'cluster.raft.preVote')
  expect(combinations(setup)).toEqual(setup.rows)
  setComparisonValue(setup, 1, 1, 'false')
  const heatmap = () =>
    heatmapPlot(configurationsOf(setup).map(({ name, settings }) => ({ name, settings, trials: 1, medianMs: 1 })))
  expect(heatmap()).toBeNull()
  setup.rows = combinations(setup)
  expect(heatmap()?.marks).toHaveLength(4)
  removeColumn(setup, 1)
  expect(setup.rows).toEqual(table().rows)
})

it('leaves out combinations with too long a heartbeat interval', () => {
  const setup = table()
  addColumn(setup, HEARTBEAT)
  setup.rows = combinations(setup)
  expect(setup.rows.map((row) => row.join(' '))).toEqual([
    '[50ms, 100ms] 25ms',
    '[150ms, 300ms] 25ms',
    '[150ms, 300ms] 50ms',
  ])
  expect(configurationsOf(setup)).toHaveLength(3)
})

it('accepts any path of a plan, and ignores a column until it has one', () => {
  const setup = table()
  addColumn(setup, '')
  expect(configurationsOf(setup)).toHaveLength(2)
  setup.paths[1] = 'cluster.network'
  setComparisonValue(setup, 1, 1, '{ latency: 5ms, jitter: 2ms }')
  expect(configurationsOf(setup).map(({ plan }) => plan.cluster.network.jitterMs)).toEqual([0, 2])
})

it('reads times as people type them', () => {
  expect(['150-300', '150–300 ms', '1.5 to 3s', '[500ms, 1s]', '40'].map(typedTimes)).toEqual([
    [150, 300],
    [150, 300],
    [1_500, 3_000],
    [500, 1_000],
    [40],
  ])
  expect(['', 'soon', '1-'].map(typedTimes)).toEqual([null, null, null])
})

it('passes on the stall of the form', () => {
  expect(parsePlan(comparisonPlan({ ...table(), stallMs: 100 }, 'Title'), noDescriptions).comparison).toMatchObject({
    stallMs: 100,
  })
})

it('every value of a plan is offered by a name, and only if its system has it', () => {
  const client =
    '{ retry: { times: 1 }, breaker: {}, bulkhead: { size: 5 }, rateLimit: { rate: 9/s }, hedge: { after: 1s } }'
  const valuesOf = (cluster: string) =>
    planValues(`faultline: 1
title: Named
cluster: ${cluster}
load: [{ name: web, client: ${client} }]
slos: [{ name: fast, objective: 99%, good: { within: 1s } }]
timeline: [{ id: down, at: 1s, for: 2s, fault: crash, target: any }]
`)
  const namesOf = (cluster: string) => valuesOf(cluster).map(({ name }) => name)
  for (const timers of ['backoff', 'adaptive'])
    expect(namesOf(`{ raft: { timers: { ${timers}: {} } } }`).filter((name) => name.includes('.'))).toEqual([])
  expect(namesOf('{}')).toEqual(expect.arrayContaining(['Request timeout', 'web: Retries', 'down: Duration']))
  expect(namesOf('{ system: etcd }')).toContain('Election timeout')
  expect(namesOf('{ system: etcd }')).not.toContain('Request timeout')
  expect(valuesOf('{ system: http-service }').filter(({ path }) => path.startsWith('cluster.raft'))).toEqual([])
})
