/** Orders weaknesses by the harm that they do, and tells those that a team would fix from those that it expects. */
import { findingRank, type Harm, HARMS, isSevere, type WeaknessKind } from '../vocabulary/checkup'
import type { Checkup } from './checkup'
import type { Weakness } from './weaknesses'

/** Earlier versions didn't mark these as expected. */
const ALWAYS_EXPECTED: readonly WeaknessKind[] = ['hard-dependency', 'single-point']

/** Whether it is no discovery. A severe symptom always is one. */
export const isExpected = ({ is_expected, kind, finding }: Weakness): boolean =>
  (is_expected ?? ALWAYS_EXPECTED.includes(kind)) && (finding === null || !isSevere(finding))

/** A process is gone, even if a restart policy brings it back in time. */
const CRASHES: readonly WeaknessKind[] = ['died', 'no-start', 'no-restart']

/** If their symptom is only `degraded`, these waste work or time, or have no known cause. */
const WASTEFUL: readonly WeaknessKind[] = [
  'retry-storm',
  'retry-after-ignored',
  'reconnect-storm',
  'stampede',
  'inner-timeout',
  'ignores-stop',
  'degraded',
]

export function harmOf(weakness: Weakness): Harm {
  const [{ kind }, finding] = [weakness, shownFinding(weakness)]
  if (finding === 'lost-writes' || finding === 'done-twice' || finding === 'half-done') return 'data'
  if (finding === 'no-recovery' || CRASHES.includes(kind)) return 'recovery'
  return finding === null || (finding === 'degraded' && WASTEFUL.includes(kind)) ? 'other' : 'failures'
}

/** A weakness, or a finding of a row. */
type Rated = Pick<Weakness, 'finding' | 'is_outage'>

/** Returns the symptom that people read. Ids and `accepted` go by `finding`, which names the promise that was broken. */
export const shownFinding = <One extends Rated>({ finding, is_outage }: One): One['finding'] | 'outage' =>
  finding === 'degraded' && is_outage ? 'outage' : finding

/** Returns the colour of a weakness in lists, in headlines and on maps. An outage is red, although it fails no check-up. */
export const weaknessTone = (weakness: Rated): 'bad' | 'weak' =>
  findingRank(shownFinding(weakness)) <= findingRank('outage') ? 'bad' : 'weak'

const DOUBTS = [undefined, 'risk', 'by-repeat'] as const

const ranksOf = (one: Weakness): number[] => [
  Number(isExpected(one)),
  Number(one.accepted !== undefined),
  Number(!one.confirmed),
  HARMS.indexOf(harmOf(one)),
  DOUBTS.indexOf(one.doubt),
  findingRank(shownFinding(one)),
]

/** Sorts the worst first. Those that are not confirmed follow the others, then the accepted, and then the expected ones. */
export function byHarm(a: Weakness, b: Weakness): number {
  const others = ranksOf(b)
  const differences = ranksOf(a).map((rank, at) => rank - others[at]!)
  return differences.find((difference) => difference !== 0) ?? 0
}

type Result = Pick<Checkup, 'weaknesses'>

/** Returns all weaknesses in the order of their numbers. The expected ones come last, and the page doesn't number them. */
export const weaknessesOf = ({ weaknesses = [] }: Result): Weakness[] => weaknesses.toSorted(byHarm)

/** Returns the weaknesses that a check-up lists. It numbers them from 1. */
export const listedIn = (result: Result): Weakness[] => weaknessesOf(result).filter((one) => !isExpected(one))

/** Whether a row has findings, and expected weaknesses explain them all. */
export function showsOnlyExpected(row: { id: string }, weaknesses: readonly Weakness[] = []): boolean {
  const own = weaknesses.filter(({ shown_by }) => shown_by.some((one) => one.row === row.id && one.finding !== null))
  return own.length > 0 && own.every(isExpected)
}
