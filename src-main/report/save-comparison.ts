/** Writes the files of a comparison: `comparison.json`, `trials.csv` for other statistics programs, and the report. */
import { describeComparison } from '@shared/result/studies/comparison'
import { describeRepeat, type RepeatModel } from '@shared/result/studies/repeat'
import type { ComparisonOutcome, ElectionTrial } from '@shared/run/studies/comparison'
import type { MeasuredVariant } from '@shared/run/studies/run-comparison'
import { writeFiles } from '../files/write'
import { htmlOf } from './html'

export const COMPARISON_FILES = ['comparison.json', 'trials.csv', 'control.csv', 'report.html'] as const
export const REPEAT_FILES = ['repeat.json', 'report.html'] as const

/**
 * Returns the paths. The trials of the control are in `control.csv`.
 * @throws FaultlineError when a file can't be written
 */
export function saveComparison(outcome: ComparisonOutcome, dir: string): string[] {
  const { result, trials } = outcome
  const names = result.configurations.map(({ name }) => name)
  const control = trials.filter(({ configuration }) => configuration === names.length)
  const compared = trials.filter((trial) => !control.includes(trial))
  const files = {
    'comparison.json': `${JSON.stringify(result, null, 2)}\n`,
    ...('by' in result || 'find' in result || 'link' in result
      ? { 'trials.csv': runsCsv(result.configurations) }
      : {
          'trials.csv': trialsCsv(compared, names),
          'control.csv': trialsCsv(control, [...names, `${names[0]} (control)`]),
        }),
    'report.html': htmlOf(describeComparison(outcome)),
  }
  return writeFiles(dir, 'result', files, { removesOthers: true })
}

/** A row for each run that counts. `value` is the figure of `by`, availability, or the share of lost answers; it is empty unless the run is usable. */
function runsCsv(configurations: readonly MeasuredVariant[]): string {
  const rows = configurations.flatMap(({ name, runs }) =>
    runs
      .filter(({ counts }) => counts)
      .map(({ order, run, seed, verdict, valid, value }, i) =>
        [quoted(name), i + 1, order, run, seed, verdict, valid, value ?? ''].join(','),
      ),
  )
  return `${['configuration,trial,order,run,seed,verdict,valid,value', ...rows].join('\n')}\n`
}

/** Times are in ms and empty if a trial took longer than the limit. */
export function trialsCsv(trials: readonly ElectionTrial[], names: readonly string[]): string {
  const rows = trials.map(({ configuration, block, order, leaderlessMs, firstCommitMs }) =>
    [
      quoted(names[configuration]!),
      block,
      order,
      leaderlessMs ?? '',
      firstCommitMs ?? '',
      leaderlessMs === null || firstCommitMs === null,
    ].join(','),
  )
  return `${['configuration,trial,order,leaderless_ms,first_commit_ms,censored', ...rows].join('\n')}\n`
}

const quoted = (text: string): string => (/[",\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text)

/**
 * Writes the files of a repeat: `repeat.json` and the report. The files of each run are in its own folder.
 * @returns the paths.
 * @throws FaultlineError when a file can't be written
 */
export function saveRepeat(model: RepeatModel, dir: string): string[] {
  const files: Record<(typeof REPEAT_FILES)[number], string> = {
    'repeat.json': `${JSON.stringify(model.result, null, 2)}\n`,
    'report.html': htmlOf(describeRepeat(model)),
  }
  return writeFiles(dir, 'result', files, { removesOthers: true })
}
