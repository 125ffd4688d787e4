/** Writes the files of a comparison: `comparison.json`, `trials.csv` for other statistics programs, and the report. */
import { join } from 'node:path'
import { describeConfigurations } from '@shared/result/configurations'
import { describeRepeat, type RepeatModel } from '@shared/result/repeat'
import type { Comparison, Trial } from '@shared/run/comparison'
import { htmlOf } from './html'
import { removePrevious } from './previous'
import { writeWhole } from './save'

/**
 * Returns the paths. The trials of the control are in `control.csv`.
 * @throws FaultlineError when a file can't be written
 */
export function saveComparison(comparison: Comparison, trials: readonly Trial[], dir: string): string[] {
  removePrevious(dir)
  const names = comparison.configurations.map(({ name }) => name)
  const control = trials.filter(({ configuration }) => configuration === names.length)
  return [
    writeWhole(join(dir, 'comparison.json'), `${JSON.stringify(comparison, null, 2)}\n`),
    writeWhole(
      join(dir, 'trials.csv'),
      trialsCsv(
        trials.filter((trial) => !control.includes(trial)),
        names,
      ),
    ),
    writeWhole(join(dir, 'control.csv'), trialsCsv(control, [...names, `${names[0]} (control)`])),
    writeWhole(join(dir, 'report.html'), htmlOf(describeConfigurations(comparison, trials))),
  ]
}

/** Times are in ms and empty if a trial took longer than the limit. */
export function trialsCsv(trials: readonly Trial[], names: readonly string[]): string {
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
  removePrevious(dir)
  return [
    writeWhole(join(dir, 'repeat.json'), `${JSON.stringify(model.result, null, 2)}\n`),
    writeWhole(join(dir, 'report.html'), htmlOf(describeRepeat(model))),
  ]
}
