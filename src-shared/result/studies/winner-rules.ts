/** The rules for a winner and its price. The JSON of a comparison, its first page and two repeats all use them. */
import { type Metric, metrics } from '../../plan/expectations/metrics'
import { isMoreBetter, RESOLUTION, RUNS_MIN } from '../../plan/variants/run-comparison'
import { isMost, isProof } from '../../run/evidence'
import type { ComparedConfiguration, MeasuredVariant, RankedPair, Spread } from '../../run/studies/run-comparison'
import { pairedDifferenceOf, type Samples, samplesOf } from '../../stats/pairs'

const ALPHA = 0.05

interface Counts extends Pick<MeasuredVariant, 'trials' | 'held' | 'not_held'> {
  hasExpectations: boolean
  /** a run proved a defect, such as a lost write */
  hasViolation: boolean
}

/** Whether most runs held and none proved a defect. Without expectations, a run counts unless a guard stopped it. */
export const isFitBy = ({ trials, held, not_held: notHeld, hasExpectations, hasViolation }: Counts): boolean =>
  isMost(hasExpectations ? held : trials - notHeld, trials) && !hasViolation

/** Applies `isFitBy` to a summary of runs. */
export const isFit = (runs: Pick<MeasuredVariant, 'trials' | 'held' | 'not_held' | 'expectations'>): boolean =>
  isFitBy({
    ...runs,
    hasExpectations: runs.expectations.length > 0,
    hasViolation: runs.expectations.some((one) => one.missed > 0 && isProof(one)),
  })

/** Whether the first configuration of the ranking has beaten every other one. */
export const hasBeatenAll = (pairs: readonly RankedPair[]): boolean =>
  pairs.every(({ answer }) => answer === 'different')

/** A load in a list is addressed by its index or its name. */
const SETTING = /^(cluster\.(?!network\b)|load(\[[^\]]+\]|\.[^.]+)?\.client\b)/
const DESCRIPTION = /^(title|hypothesis|seed)$/

/** Whether a plan value belongs to the system or to its clients. Other values change the test. */
export const isSetting = (path: string): boolean => SETTING.test(path)

/** Returns the paths of the values that give the configurations different tests, such as `load.rate`. */
export function variedTestPaths(configurations: readonly Pick<MeasuredVariant, 'settings'>[]): string[] {
  const paths = new Set(configurations.flatMap(({ settings }) => Object.keys(settings)))
  const varies = (path: string): boolean =>
    new Set(configurations.map(({ settings }) => JSON.stringify(settings[path]))).size > 1
  return [...paths].filter((path) => !isSetting(path) && !DESCRIPTION.test(path) && varies(path))
}

/** Whether a difference in a metric, in its unit, is a change for the worse that exceeds its resolution. */
export const isWorse = (metric: string, difference: number): boolean =>
  (isMoreBetter(metric) ? -difference : difference) > RESOLUTION[metrics[metric as Metric].unit]

/**
 * Returns the first fit rival with a better second figure than the leader: in every run against every run, or beyond
 * chance in every round.
 *
 * @param ranking the best one first
 */
export function cheaperRivalOf(ranking: readonly ComparedConfiguration[]): ComparedConfiguration | undefined {
  const own = ranking[0]?.against
  if (!own) return undefined
  const isCost = (difference: number): boolean => isWorse(own.metric, difference)
  return ranking.slice(1).find((rival) => {
    if (!rival.against || !isFit(rival)) return false
    const samples = samplesIn(own, rival.against)
    const { a, b, differences } = samples
    if (Math.min(a.length, b.length) < RUNS_MIN - 1) return false
    if (a.every((value) => b.every((other) => isCost(value - other)))) return true
    return differences.length > 0 && differences.every(isCost) && pairedDifferenceOf(samples).p < ALPHA
  })
}

/** Pairs two figures by seed. Results of earlier versions have no seeds, and so no pairs. */
function samplesIn(a: Spread, b: Spread): Samples {
  const bySeed = ({ values, seeds }: Spread): Map<number, number> =>
    new Map(values.map((value, i) => [seeds?.[i] ?? i, value ?? Infinity]))
  const samples = samplesOf(bySeed(a), bySeed(b))
  return a.seeds && b.seeds ? samples : { ...samples, differences: [] }
}
