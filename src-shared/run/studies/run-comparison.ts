/** The public results of `compare` with `by` and with `find`, as in `comparison.json`. */
import type { Text } from '../../languages/text'
import type { WithBlindSpots } from '../blind-spots'
import type { PlannedFault } from '../../plan/faults/planned'
import type { MissingSituation } from '../../plan/variants/timeout-costs'
import type { Situation } from '../../vocabulary/studies'
import type { Report } from '../report'
import type { RepeatedExpectation } from './repeat'
import type { StudyAnswer, StudyHeader } from './study'

/** A figure over the usable runs of a configuration, in its unit: ms, ratio 0…1, count or per second. */
export type Spread = Omit<RepeatedExpectation, 'expected' | 'held' | 'missed' | 'of' | 'worst'>

export interface ComparedRun extends Pick<Report, 'run' | 'end' | 'verdict' | 'valid'> {
  seed: number
  /** position among all runs of the comparison, from 1 */
  order: number
  /** false: it was disturbed and ran again, or a person stopped it */
  counts: boolean
  /** of the first figure; null = the run is not usable, or has no value */
  value: number | null
  reason: Text
}

/** The runs of one variant of a plan. */
export interface MeasuredVariant {
  name: string
  /** the values that differ from the plan, by path, as written */
  settings: Record<string, unknown>
  /** runs that count */
  trials: number
  /** of these, those that were valid and complete, and in which every fault was seen to act */
  usable: number
  held: number
  /** with those that a guard stopped */
  not_held: number
  /** as in a repeat */
  expectations: RepeatedExpectation[]
  /** in the order in which they ran */
  runs: ComparedRun[]
}

/** The middle run at each moment. Element i is about the time from i × `step_ms` on; null = no requests. */
export interface MedianSeries {
  step_ms: number
  availability: (number | null)[]
  /** the longest time that a request waited, whatever its outcome */
  slowest_ms: (number | null)[]
  /** in ms since load start, as planned */
  faults: { id: string; from_ms: number; to_ms: number }[]
}

export interface ComparedConfiguration extends MeasuredVariant {
  /** the figure of `by`, and that of `against`; null = no run was usable */
  figure: Spread | null
  against: Spread | null
  /** it had clearly lost, so it got fewer runs */
  stopped_early: boolean
  /** an earlier configuration with the same values, however they are written; null = there is none */
  same_as: string | null
  series: MedianSeries | null
}

/** Compares the first configuration of the ranking with another one. */
export interface RankedPair {
  a: string
  b: string
  /** a − b in the figure of `by`, with its 95 % interval; null = unknown or unlimited */
  difference: number | null
  low: number | null
  high: number | null
  /** of the runs in pairs and of all runs (`stats/pairs.ts`), adjusted for the choice of the first */
  p_adjusted: number
  /** probability that a run of `a` ranks below one of `b`; one with the same seed, if the pairs gave `p_adjusted` */
  effect: number
  answer: StudyAnswer
}

export interface FigureResult extends StudyHeader, WithBlindSpots {
  valid: boolean
  /** of the configuration that ranks first; absent in comparisons of earlier versions */
  faults?: PlannedFault[]
  warnings: Text[]
  /** the metric that decides, and the one that shows its price; each configuration has them with their scope */
  by: string
  against: string
  /** smaller differences don't matter; in the unit of `by` */
  difference: number
  configurations: ComparedConfiguration[]
  pairs: RankedPair[]
  /** what the plan lacks for a recommendation of a timeout */
  missing: MissingSituation[]
  /** situations whose faults neither slowed nor failed a request, which prevents such a recommendation too */
  unfelt: { situation: Situation; faults: string[] }[]
  recommendation: {
    /** null = none will do, there is no clear winner, or the plan can't show it */
    name: string | null
    /** true: runs are missing */
    provisional: boolean
    sentence: Text
    /** what was measured; the answer holds for nothing else */
    conditions: Text
    /** only if none will do: values that might, by path; null = the results point nowhere */
    try_next: Record<string, string> | null
  }
}

export interface TriedValue extends MeasuredVariant {
  /** in ms, bytes, per second or as a ratio */
  value: number
  /** holds, breaks: in every run with a verdict. unknown: no run has one */
  outcome: 'holds' | 'breaks' | 'mixed' | 'unknown'
  /** while the fault was in force, if the value is one of a fault; null = no run was usable */
  availability: Spread | null
  response_p50: Spread | null
  response_p99: Spread | null
}

export interface BreakingPoint extends StudyHeader, WithBlindSpots {
  valid: boolean
  find: string
  /** as written */
  between: [string, string]
  /** holds, breaks: at every value that was tried. open: runs are missing, or have no verdict */
  answer: 'found' | 'not monotonic' | 'holds' | 'breaks' | 'open'
  /**
   * As in a plan: the last value at which all runs held, and the next one at which all broke, each confirmed by repeats;
   * null = there is none. The first is the larger one if small values do the harm, as with a bandwidth.
   */
  holds_up_to: string | null
  breaks_from: string | null
  sentence: Text
  conditions: Text
  /** in ascending order */
  configurations: TriedValue[]
}
