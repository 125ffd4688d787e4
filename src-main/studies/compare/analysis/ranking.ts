/**
 * Ranks configurations by their runs. A run that missed an expectation ranks below all others, and otherwise the figure
 * decides. So one test covers both ways to be better, and a configuration can't win by holding once more by chance.
 *
 * The first one wins if it beats every other one. That needs no correction for their number, because all tests have to
 * succeed (Berger's intersection–union principle). It is decided once, after the last run.
 */
import { type PairedDifference, pairedDifferenceOf } from '@shared/stats/pairs'
import { ascending } from '@shared/stats/quantiles'
import { leastP, meanRanks, minus } from '@shared/stats/ranks'

export interface Score {
  /** the seed of the run's round */
  seed: number
  isMissed: boolean
  /** the figure, with the sign that makes less better; Infinity = not reached, or unknown in a run that missed */
  cost: number
}

export interface Entrant {
  name: string
  scores: readonly Score[]
  /** true if the configuration met the expectations in most runs, and no run proved a defect */
  isFit: boolean
  /** rounds without a run */
  lacking: number
}

/** A configuration is only dropped if its runs so far can prove its loss at this level. */
const BEHIND_ALPHA = 0.03
/** Fewer runs say too little about their spread. */
const BEHIND_RUNS_MIN = 3

/**
 * Returns those with a score, the best one first: the fit ones before others, then by the number of rivals that won
 * most of their common rounds, then by their mean rank among all runs. That rank alone would favor a configuration
 * which lacks a round with a hard seed.
 */
export function ranked<E extends Entrant>(entrants: readonly E[]): E[] {
  const scored = entrants.filter(({ scores }) => scores.length > 0)
  const ranks = ranksOf(scored.map(({ scores }) => scores))
  const isBehind = (one: E, rival: E): boolean => gapsOf(one, rival).reduce((sum, gap) => sum + Math.sign(gap), 0) > 0
  return scored
    .map((one, i) => ({
      one,
      losses: scored.filter((rival) => isBehind(one, rival)).length,
      mean: ranks[i]!.reduce((sum, rank) => sum + rank) / one.scores.length,
    }))
    .toSorted((a, b) => Number(b.one.isFit) - Number(a.one.isFit) || a.losses - b.losses || a.mean - b.mean)
    .map(({ one }) => one)
}

/** Tests whether the runs of one tend to rank above those of the other. `effect` below ½ means that `a` is better. */
export function duel(a: Entrant, b: Entrant): Pick<PairedDifference, 'p' | 'effect'> {
  const [x, y] = ranksOf([a.scores, b.scores]) as [number[], number[]]
  return pairedDifferenceOf({ a: x, b: y, differences: gapsOf(a, b) })
}

/** Returns how far `a` is behind `b` in each round that both have: infinitely if only `a` missed an expectation. */
export const gapsOf = (a: Entrant, b: Entrant): number[] =>
  a.scores.flatMap((own) => {
    const other = b.scores.find(({ seed }) => seed === own.seed)
    if (!other) return []
    return own.isMissed === other.isMissed ? minus(own.cost, other.cost) : own.isMissed ? Infinity : -Infinity
  })

/**
 * Whether more runs of a configuration would be wasted: all of its runs missed and none of the leader's did, or all are
 * farther behind than the runs of either differ among themselves. It gets runs again as soon as this is no longer true.
 *
 * @param margin a smaller difference of the figure doesn't matter
 */
export function isClearlyBehind(one: Entrant, leader: Entrant, margin: number): boolean {
  const [own, best] = [one.scores, leader.scores]
  if (one === leader || Math.min(own.length, best.length) < BEHIND_RUNS_MIN) return false
  if (leastP(own.length, best.length + leader.lacking) >= BEHIND_ALPHA || best.some(({ isMissed }) => isMissed))
    return false
  if (own.every(({ isMissed }) => isMissed)) return true
  const [behind, ahead] = [own, best].map((scores) => ascending(scores.map(({ cost }) => cost))) as [
    Float64Array,
    Float64Array,
  ]
  const spread = (costs: Float64Array): number => (costs.at(-1) === costs[0] ? 0 : costs.at(-1)! - costs[0]!)
  return behind[0]! - ahead.at(-1)! > margin + Math.max(spread(behind), spread(ahead))
}

const order = (a: Score, b: Score): number => Number(a.isMissed) - Number(b.isMissed) || minus(a.cost, b.cost)

/** Returns the rank of each score among all of them. */
function ranksOf(samples: readonly (readonly Score[])[]): number[][] {
  const ranks = meanRanks(samples.flat(), order)
  return samples.map((scores) => ranks.splice(0, scores.length))
}
