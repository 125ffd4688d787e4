/** The list of runs: search, filters and order. */
import { expect, it } from 'vitest'
import { detailOf, everyRun, figuresOf, filterRuns, outcomeOf, runText, sortRuns } from '@shared/result/runs'
import { toldApart } from '@shared/result/telling-apart'
import type { RunSummary } from '@shared/run/run-summary'
import { model } from './model'

const figures = figuresOf(model)
const run = (id: string, rest: Partial<RunSummary> = {}): RunSummary => ({
  ...{
    run: id,
    title: 'Leader crash',
    started: `2026-01-0${id}T00:00:00.000Z`,
    end: 'COMPLETED',
    verdict: 'HELD',
    valid: true,
    invalid: [],
    sha256: '',
  },
  ...{ note: '', tags: [], duration_ms: 60_000, figures },
  ...rest,
})
const all = [
  run('1', { note: 'Before the upgrade', tags: ['nightly'] }),
  run('2', {
    title: 'Partition',
    valid: false,
    figures: { ...figures, recovery: 'not restored', recovery_ms: null, faults: ['partition'] },
  }),
  run('3', { verdict: 'NOT_HELD', figures: { ...figures, recovery: 'no impact', recovery_ms: null } }),
  run('4', { verdict: null, valid: null, figures: null }),
]
const ids = (runs: readonly RunSummary[]): string => runs.map((one) => one.run).join('')

it('finds runs by all words of the search, in title, run id, note, tags and faults', () => {
  const found = (search: string): string => ids(filterRuns(all, { ...everyRun, search }))
  expect([
    found('CRASH upgrade'),
    found('night'),
    found('pause'),
    found('partition'),
    found('upgrade partition'),
    found(' '),
  ]).toEqual(['1', '1', '13', '2', '', '1234'])
})

it.each(["doesn't", 'doesn’t', 'doesn`t', 'doesn＇t', '"cart"', '“cart”', '「cart」', "'cart'"])(
  'a search for %s ignores the kind of apostrophe and of quotes',
  (search) => {
    const runs = [run('1', { title: '“cart” doesn’t answer' }), run('2', { note: '"cart" doesn\'t answer' }), all[3]!]
    expect(ids(filterRuns(runs, { ...everyRun, search }))).toBe('12')
  },
)

it('filters by verdict, tag and plan; an invalid run has no other verdict', () => {
  const found = (filter: Partial<typeof everyRun>): string => ids(filterRuns(all, { ...everyRun, ...filter }))
  expect([
    found({ verdict: 'HELD' }),
    found({ verdict: 'INVALID' }),
    found({ tag: 'nightly' }),
    found({ tag: 'night' }),
    found({ plan: 'Partition' }),
  ]).toEqual(['1', '2', '1', '', '2'])
})

it('sorts by a column, with missing values last in both directions', () => {
  expect(ids(sortRuns(all, { column: 'recovery', isDescending: true }))).toBe('2134')
  expect(ids(sortRuns(all, { column: 'recovery', isDescending: false }))).toBe('3124')
  expect(ids(sortRuns(all, { column: 'started', isDescending: true }))).toBe('4321')
  expect(all.map((one) => runText('recovery', one))).toEqual(['310 ms', 'not restored', 'no outage', '–'])
})

it('says what a run came to, also if it has no verdict that says something', () => {
  const drill = { ...figures, drill: { drill: '01-carts', points: 93, declared_ms: 12_000 } }
  const runs = [
    run('1', { verdict: 'NOT_HELD', end: 'CANCELED', stopped_by: 'person' }),
    run('2', { verdict: 'INCONCLUSIVE', title: 'Playground', end: 'CANCELED', stopped_by: 'person' }),
    run('3', { verdict: 'INCONCLUSIVE', end: 'CANCELED', stopped_by: 'person', figures: drill }),
    run('4', { verdict: 'NOT_HELD', end: 'CANCELED', stopped_by: 'availability < 20% for 20s' }),
  ]
  expect(runs.map((one) => runText('verdict', one))).toEqual(['CANCELED', 'PLAYGROUND', '93 points', 'NOT HELD'])
  expect(runs.map(detailOf)).toEqual(['had not held until then', 'crash, latency, pause', '', ''])
  expect(ids(filterRuns(runs, { ...everyRun, verdict: 'DRILL' }))).toBe('3')
  expect(outcomeOf(runs[2]!)).toMatchObject({ tone: 'good' })
})

it('tells runs of the same plan apart by the values and the seed in which they differ', () => {
  const plan = (more = ''): string => `faultline: 1\ntitle: T\ncluster: { nodes: 3${more} }\n`
  const texts: Record<string, string> = {
    a: plan(),
    b: `${plan(', raft: { preVote: false }')}slos: [{ name: writes, objective: 99%, good: { outcome: ok, within: 100ms } }]\n`,
  } // too long for a list
  const runs = [
    run('1', { sha256: 'b', seed: 7 }),
    run('2', { sha256: 'a', seed: 7 }),
    run('3', { sha256: 'a', seed: 9 }),
    run('4', { title: 'Other', sha256: 'a' }),
  ]
  const told = toldApart(runs, (id) => texts[runs.find((one) => one.run === id)!.sha256]!, new Map())
  expect(told.map(detailOf)).toEqual(['seed 7, preVote false', 'seed 7, preVote true', 'seed 9, preVote true', ''])
  const secret = run('5', { sha256: 'b', seed: 3, end: 'RUNNING' })
  expect(toldApart([secret, runs[1]!], (id) => texts[id === '5' ? 'b' : 'a']!, new Map()).map(detailOf)).toEqual([
    '',
    '',
  ]) // it may be a drill
})

it('says which expectation differs between runs, and leaves out a value that has only a position', () => {
  const plan = (metric: string, limit: string): string =>
    `faultline: 1\ntitle: T\nexpect: [{ metric: ${metric}, is: "<= ${limit}" }]\n`
  const details = (...texts: string[]): string[] =>
    toldApart([run('0', { sha256: 'a' }), run('1', { sha256: 'b' })], (id) => texts[Number(id)]!, new Map()).map(
      detailOf,
    )
  expect(details(plan('attempts', '2.3'), plan('attempts', '3'))).toEqual([
    'expect.attempts <= 2.3',
    'expect.attempts <= 3',
  ])
  expect(details(plan('attempts', '2.3'), plan('elections', '3'))).toEqual(['', ''])
})

it('a search that deletes does not match the system of a run', () => {
  const runs = [{ ...run('1'), system: 'warehouse' }]
  expect(ids(filterRuns(runs, { ...everyRun, search: 'warehouse' }))).toBe('1')
  expect(ids(filterRuns(runs, { ...everyRun, search: 'warehouse', isNarrow: true }))).toBe('')
})
