/** What a check-up says about its own runs: the time budget, and findings on a system that had been used before. */
import { listed, plural } from './grammar'
import { duration } from './numbers'

const quoted = (names: string[]): string => listed(names.map((name) => `“${name}”`))

export const checkupAgenda = {
  leftOut: (budgetMs: number) => `Left out: the time budget of ${duration(budgetMs)} did not allow it.`,
  cutShort: (budgetMs: number, leftOut: number) =>
    leftOut === 0
      ? `The time budget of ${duration(budgetMs)} left out further runs.`
      : `The time budget of ${duration(budgetMs)} left out ${plural(leftOut, 'fault')}, so nothing is known about ${leftOut === 1 ? 'it' : 'them'}.`,
  pointless: 'Skipped: the earlier results suggest that this experiment would tell nothing new.',
  atLength: (name: string, ms: number) => `${name}, for ${duration(ms)}`,
  after: (name: string, earlier: string[]) => `${name}, after ${quoted(earlier)}`,
  later: (earlier: string[]) => `Some time after ${quoted(earlier)}`,
  needsEarlier: (earlier: string[]) =>
    `This happened only after ${quoted(earlier)} on the same system, and not with this fault alone.`,
  needsLoad: (ms: number) =>
    `This happened after ${duration(ms)} more of load, but not on a system that had just started.`,
  known: 'Another experiment has confirmed this weakness, so this one got no further run.',
  onlyWarm: 'This was seen only on a system that earlier experiments had used, so this fault may not be the cause.',
}
