/** Repeats with known values, for the tests of what is made from them. */
import { type RepeatModel, trackOf } from '@shared/result/studies/repeat'
import { repeatOf } from '@shared/result/studies/repeat-summary'
import type { ExpectationResult, Report, ReportModel } from '@shared/run/report'
import { changed, model } from './model'

/** A run whose service recovered after `recoveryMs`; null = not until its end. */
export function runOf(seed: number, recoveryMs: number | null, more: Partial<Report> = {}): ReportModel {
  const held = recoveryMs !== null && recoveryMs <= 2_000
  return changed(({ report }) => {
    const recovery: ExpectationResult = {
      metric: 'recovery',
      fault: 'crash-1',
      expected: '<= 2s',
      observed: recoveryMs,
      held,
    }
    const availability: ExpectationResult = {
      metric: 'availability',
      expected: '>= 95%',
      observed: 1 - seed / 1_000,
      held: true,
    }
    const linearizable: ExpectationResult = { metric: 'linearizable', expected: 'ok', observed: 'ok', held: true }
    Object.assign(report, {
      run: `run-${seed}`,
      plan: { ...report.plan, seed },
      expectations: [recovery, availability, linearizable],
      verdict: held ? 'HELD' : 'NOT_HELD',
      ...more,
    })
    delete report.goodput // otherwise recoveries are rounded to the precision of its rate
  })
}

export function repeated(runs: readonly ReportModel[], planned = runs.length): RepeatModel {
  const seeds = Array.from({ length: planned }, (_, i) => i + 1)
  const header = {
    repeat: 'repeat-1',
    title: 'Leader crash',
    started: '2026-12-24T01:00:00.000Z',
    end: 'COMPLETED' as const,
    seeds,
  }
  return {
    result: repeatOf(
      header,
      runs.map(({ report }) => report),
    ),
    planText: model.planText,
    tracks: runs.map(trackOf),
  }
}
