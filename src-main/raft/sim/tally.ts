/** The combined result of many simulations. It does not depend on the order in which they end. */
import { COVERAGE_EVENTS, type CoverageEvent } from './coverage'
import type { SimulationFailure } from './failure'
import { HashSum } from './history-hash'
import type { SimulationResult } from './simulation'

export type SeedFailure = SimulationFailure & { seed: number }

/** Plain values, so that threads can exchange it. */
export interface SeedTally {
  seeds: number
  failed: SeedFailure[]
  elections: number
  steps: number
  virtualMs: number
  /** Number of seeds that covered each event. */
  coverage: Partial<Record<CoverageEvent, number>>
  /** The two words of a `HashSum`. */
  hash: [number, number]
}

export function emptyTally(): SeedTally {
  return { seeds: 0, failed: [], elections: 0, steps: 0, virtualMs: 0, coverage: {}, hash: [0, 0] }
}

export function addResult(tally: SeedTally, { seed, failure, digest, covered, ...counts }: SimulationResult): void {
  const hash = new HashSum()
  hash.add(seed, digest)
  const failed = failure === null ? [] : [{ seed, ...failure }]
  addTally(tally, {
    ...counts,
    seeds: 1,
    failed,
    coverage: Object.fromEntries(covered.map((event) => [event, 1])),
    hash: hash.words,
  })
}

export function addTally(tally: SeedTally, other: SeedTally): void {
  const hash = new HashSum(tally.hash)
  hash.join(other.hash)
  tally.hash = hash.words
  tally.seeds += other.seeds
  tally.failed.push(...other.failed)
  tally.failed.sort((a, b) => a.seed - b.seed)
  tally.elections += other.elections
  tally.steps += other.steps
  tally.virtualMs += other.virtualMs
  for (const event of COVERAGE_EVENTS) {
    const more = other.coverage[event]
    if (more !== undefined) tally.coverage[event] = (tally.coverage[event] ?? 0) + more
  }
}

/** Runs with fewer seeds have no coverage goals, because they may miss rare events by chance. */
export const SEEDS_MIN = 1000

const IN_EVERY_SEED: readonly CoverageEvent[] = [
  '60 s of virtual time',
  '200 client operations',
  'crash that lost unsynced data',
  'two network faults',
  'leader elected',
  'write acknowledged',
  'read served',
]
const IN_HALF_OF_THE_SEEDS: readonly CoverageEvent[] = ['snapshot installed or membership change finished']
/** An undecided history is not something to aim for. */
const NO_GOAL: readonly CoverageEvent[] = ['history undecided']

/** An event that occurred in `covered` seeds, and should have in `least`. */
export interface MissedGoal {
  event: CoverageEvent
  covered: number
  least: number
}

/**
 * Returns the coverage goals that a run missed. A simulator whose faults no longer have an effect would find
 * nothing and prove nothing. So every event must occur in at least one seed.
 */
export function missedCoverageGoals({ seeds, coverage }: Pick<SeedTally, 'seeds' | 'coverage'>): MissedGoal[] {
  if (seeds < SEEDS_MIN) return []
  const missed: MissedGoal[] = []
  for (const event of COVERAGE_EVENTS) {
    const covered = coverage[event] ?? 0
    const least = IN_EVERY_SEED.includes(event)
      ? seeds
      : IN_HALF_OF_THE_SEEDS.includes(event)
        ? Math.ceil(seeds / 2)
        : NO_GOAL.includes(event)
          ? 0
          : 1
    if (covered < least) missed.push({ event, covered, least })
  }
  return missed
}
