/** What the Compare screen shows before anything is measured. */
import { afterAll, expect, it } from 'vitest'
import { contract } from '@shared/api/contract'
import type { Comparison } from '@shared/run/studies/comparison'
import { median } from '@shared/stats/quantiles'
import { Comparisons } from '../../../src-main/studies/compare/comparisons'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { openStore } from '../../../src-main/store/store'
import { newFolder } from '../../folder'

const dir = newFolder()
const data = dataFolder({ FAULTLINE_DATA: dir })
const store = openStore(data.database)
const comparisons = new Comparisons(store, data, () => undefined)
afterAll(() => {
  store.close()
})

const plan = (compare: string): string => `faultline: 1\ntitle: Timeouts\ncompare: ${compare}\n`

function create(study: string, planText: string, trials: number): void {
  const seeds = Array.from({ length: trials }, (_, i) => i)
  store.studies.create({ study, kind: 'trials', title: 'T', planText, conditions: {}, seeds, startedWallMs: 1 })
}

it('forecasts every configuration and the time to measure them', () => {
  const text = plan('{ vary: { cluster.raft.electionTimeout: [[500ms, 1s], [50ms, 100ms]] }, trials: 30 }')
  const forecast = contract['comparison:forecast'].response.parse(comparisons.forecast(text))
  expect(forecast.configurations.map(({ name }) => name)).toEqual(['500–1000 ms', '50–100 ms'])
  const [slow, fast] = forecast.configurations.map(({ timesMs }) => median(timesMs)!)
  expect(slow! / fast!).toBeGreaterThan(5)
  const quick = comparisons.forecast(text.replace('trials: 30', 'trials: 6')).durationMs!
  expect(forecast.durationMs! - quick).toBeGreaterThan(24 * slow!) // 24 more trials
})

it('estimates the time from how long earlier comparisons of the same system took here', () => {
  const text = plan('{ vary: { cluster.raft.electionTimeout: [[500ms, 1s], [50ms, 100ms]] }, trials: 10 }')
  const estimate = (cluster = ''): number => comparisons.forecast(`${text}${cluster}`).durationMs!
  const [own, etcd] = [estimate(), estimate('cluster: { system: etcd }')]
  create('slow', text, 10)
  store.studies.close('slow', 'COMPLETED', (2 * own) / 1_000, { valid: true } as Comparison)
  expect(estimate() / own).toBeCloseTo(2, 5)
  expect(estimate('cluster: { system: etcd }')).toBe(etcd)
})

it('explains why a plan has no forecast', () => {
  expect(() => comparisons.forecast(plan('{ trials: 3 }'))).toThrow(
    'These settings have an error: there is nothing to compare',
  )
  expect(() => comparisons.forecast('faultline: 1\ntitle: T\n')).toThrow('nothing to compare')
  expect(() => comparisons.result('c1')).toThrow('There is no comparison "c1"')
})

it('estimates a described system only after it was measured here, from the time that its trials took', () => {
  const text = (trials: number): string =>
    `${plan(`{ vary: { cluster.settings.timeout: [500ms, 1s] }, trials: ${trials} }`)}cluster: { system: ${inRoot('resources', 'systems', 'http-service.yaml')} }\n`
  const { configurations, durationMs, warnings } = comparisons.forecast(text(4))
  expect(configurations).toMatchObject([{ name: 'timeout 500ms', timesMs: [] }, { name: 'timeout 1s' }])
  expect(durationMs).toBeNull()
  expect(warnings).toEqual(['With 4 trials of each, only a difference that shows in nearly every trial can be proven.'])
  create('service', text(4), 4)
  store.studies.close('service', 'COMPLETED', 120, { valid: true } as Comparison)
  expect(comparisons.forecast(text(8)).durationMs).toBe(240_000)
})
