/** Comparisons of invented trials, for tests of their statistics and reports. */
import { parsePlan } from '@shared/plan/parse'
import type { Comparison, ElectionTrial } from '@shared/run/studies/comparison'
import { seededRandom } from '@shared/stats/random'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { comparisonOf } from '../../../src-main/studies/compare/analysis/compare'

export const header: Parameters<typeof comparisonOf>[0] = {
  comparison: 'c1',
  title: 'Timeouts',
  started: '2026-12-17T21:00:00.000Z',
  end: 'COMPLETED',
  invalid: [],
  warnings: [],
  seconds: 60,
  seed: 1,
  system: 'faultline',
  limit_ms: 10_000,
}

export interface Compared {
  comparison: Comparison
  records: ElectionTrial[]
}

/**
 * Compares times to a new leader, in ms, of configurations with longer and longer timeouts. The control repeats the
 * first one.
 *
 * @param elections needless elections of each configuration in a minute; fewer numbers = not all were counted
 * @param cluster a line of the plan
 */
export function comparedTimes(
  samples: readonly (readonly number[])[],
  { elections = samples.map(() => 0), difference = '20ms', cluster = '' } = {},
): Compared {
  const timeouts = samples.map((_, i) => `[${100 * (i + 1)}ms, ${200 * (i + 1)}ms]`)
  const plan = parsePlan(
    `faultline: 1\ntitle: T\n${cluster}\ncompare: { vary: { cluster.raft.electionTimeout: [${timeouts.join(', ')}] }, difference: ${difference} }\n`,
    noDescriptions,
  ).comparison!
  const records = [...samples, samples[0]!].flatMap((times, configuration) =>
    times.map((ms, i): ElectionTrial => ({
      configuration,
      block: i + 1,
      order: 0,
      leaderlessMs: ms,
      firstCommitMs: ms + 2,
    })),
  )
  const calm = elections.map((count, configuration) => ({ configuration, elections: count, seconds: 60 }))
  return { comparison: comparisonOf(header, plan, { trials: records, calm }), records }
}

/** Compares times that are uniform in a range for each configuration. */
export function compared(
  ranges: readonly [number, number][],
  {
    trials = 30,
    seed = 1,
    ...others
  }: { trials?: number; seed?: number; elections?: number[]; difference?: string; cluster?: string } = {},
): Compared {
  const random = seededRandom(seed, 'trials')
  return comparedTimes(
    ranges.map(([low, high]) => Array.from({ length: trials }, () => low + random() * (high - low))),
    others,
  )
}
