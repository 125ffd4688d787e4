import { describe, expect, it } from 'vitest'
import type { FaultResult, Report } from '@shared/run/report'
import {
  isAsWanted,
  betweenMarkers,
  mergedTable,
  recoveryTable,
  type ScenarioRun,
  withMarked,
} from '../../../src-main/studies/scenarios/table'
import { exitOfScenarios } from '../../../src-main/cli/verbs/scenarios'

const scenario = { id: '07-deaf', number: 7, title: 'Deaf', tells: { bad: 'off', good: 'on', metrics: ['elections'] } }

function ran(
  configuration: 'bad' | 'good',
  verdict: Report['verdict'],
  of: Partial<typeof scenario> = {},
): ScenarioRun {
  const expectations = [
    { metric: 'elections', expected: '== 0', observed: 3, held: false },
    { metric: 'linearizable', expected: 'ok', observed: 'ok', held: true },
  ]
  const report = { end: 'COMPLETED', verdict, valid: true, invalid: [], faults: [], expectations } as unknown as Report
  return { scenario: { ...scenario, ...of }, configuration, report }
}

describe('verdicts of scenarios', () => {
  it('a bad configuration is as wanted when its hypothesis did not hold, a good one when it did', () => {
    expect(isAsWanted(ran('bad', 'NOT_HELD'))).toBe(true)
    expect(isAsWanted(ran('bad', 'HELD'))).toBe(false)
    expect(isAsWanted(ran('good', 'HELD'))).toBe(true)
    expect(isAsWanted(ran('good', 'INCONCLUSIVE'))).toBe(false)
    expect(
      isAsWanted({ ...ran('bad', 'NOT_HELD'), report: { ...ran('bad', 'NOT_HELD').report, end: 'CANCELED' } }),
    ).toBe(false)
  })

  it('an invalid run is no proof that a configuration behaves otherwise', () => {
    const unexpected = ran('good', 'NOT_HELD')
    const invalid = { ...unexpected, report: { ...unexpected.report, valid: false } }
    expect([[ran('good', 'HELD')], [ran('good', 'HELD'), invalid], [unexpected, invalid]].map(exitOfScenarios)).toEqual(
      [0, 98, 99],
    )
  })

  it('a row holds the figures that tell, and names every unexpected verdict; new results replace older ones, and other rows stay in order', () => {
    const first = mergedTable('', [ran('good', 'HELD'), ran('bad', 'HELD'), ran('bad', 'NOT_HELD', { id: '12-a' })])
    expect(first.split('\n').slice(2)).toEqual([
      '| 07-deaf | elections | 3 (HELD, expected NOT HELD) | 3 |',
      '| 12-a | elections | 3 | – |',
    ])
    expect(
      mergedTable(first, [ran('bad', 'NOT_HELD')])
        .split('\n')
        .slice(2),
    ).toEqual(['| 07-deaf | elections | 3 | 3 |', '| 12-a | elections | 3 | – |'])
  })

  it('several runs of a configuration give the lowest and the highest value, and name a verdict that differs', () => {
    const withElections = (observed: number | null, verdict: Report['verdict'] = 'NOT_HELD') => {
      const run = ran('bad', verdict)
      run.report.expectations[0].observed = observed
      return run
    }
    const cellOf = (...runs: ScenarioRun[]) => mergedTable('', runs).split('\n')[2].split(' | ')[2]
    expect(cellOf(withElections(9), withElections(12), withElections(2))).toBe('2 to 12 (3 runs)')
    expect(cellOf(withElections(3), withElections(3))).toBe('3 (2 runs)')
    expect(cellOf(withElections(3), withElections(0, 'HELD'))).toBe('0 to 3 (2 runs) (HELD, expected NOT HELD)')
    expect(cellOf(withElections(3), withElections(null))).toBe('not measured or 3 (2 runs)')
  })

  it('a page changes between its markers only', () => {
    const page = 'above\n<!-- begin t -->\nold\n<!-- end t -->\nbelow\n'
    expect(betweenMarkers(page, 't')).toBe('old')
    expect(withMarked(page, 't', 'new')).toBe('above\n<!-- begin t -->\nnew\n<!-- end t -->\nbelow\n')
    expect(() => withMarked('nothing', 't', 'new')).toThrow('<!-- begin t -->')
  })
})

describe('recovery per fault type', () => {
  const fault = (
    id: string,
    kind: string,
    effective_ms: number | null,
    onset_ms: number | null,
    restored_ms: number | null,
  ): FaultResult =>
    ({ id, fault: kind, targets: ['n1'], effective_ms, onset_ms, restored_ms, censored_at_ms: null }) as FaultResult
  const rowsOf = (...faults: FaultResult[]) =>
    recoveryTable({ faults } as unknown as Report)
      .split('\n')
      .slice(2)

  it('takes mean, median and maximum over what recovered, and counts what did not and who was called', () => {
    const rows = rowsOf(
      { ...fault('a.1', 'crash', 1000, 1100, 1400), alert_ms: 1300 },
      fault('b', 'latency', 5000, null, null),
      { ...fault('a.2', 'crash', 9000, 9100, 10_000), alert_ms: 9800 },
      { ...fault('a.3', 'crash', 20_000, 20_100, null), alert_ms: null },
      fault('a.4', 'crash', null, null, null),
    )
    expect(rows).toEqual([
      '| crash (a) | n1 | 3 | 700 ms | 700 ms | 1 s | 1 | 2/3 | 550 ms |',
      '| latency | n1 | 1 | 0 ms | 0 ms | 0 ms | 0 | – | – |',
    ])
  })

  it('entries of one kind that say each time themselves share a row, those that repeat have one each', () => {
    const rows = rowsOf(
      fault('a', 'crash', 1, 1, 2),
      fault('b', 'crash', 3, 3, 4),
      fault('c.1', 'crash', 5, 5, 6),
      fault('d.1', 'crash', 7, 7, 8),
    )
    expect(rows.map((row) => row.split(' | ').slice(0, 3).join())).toEqual([
      '| crash,n1,2',
      '| crash (c),n1,1',
      '| crash (d),n1,1',
    ])
  })
})
