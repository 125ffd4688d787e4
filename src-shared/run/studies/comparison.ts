/** The public result of comparing configurations, as in `comparison.json`, and the trials that it is computed from. */
import type { Text } from '../../languages/text'
import type { StudyKind } from '../../vocabulary/studies'
import type { BreakingPoint, FigureResult } from './run-comparison'
import type { StudyAnswer, StudyHeader, StudyProgress } from './study'
import type { ValuesResult } from './value-comparison'

/**
 * One crash of the leader of an idle, healthy cluster. Times are in ms since the crash; null = not within the limit.
 */
export interface ElectionTrial {
  /** index of the configuration; the control has the index after the last one */
  configuration: number
  /** block of the trial, from 1: each block has one trial of every configuration */
  block: number
  /** position among all trials of the comparison, from 1 */
  order: number
  /** until a new leader was elected, by its own clock */
  leaderlessMs: number | null
  /** until a client's first write to the new leader was committed */
  firstCommitMs: number | null
}

/** Elections of a healthy cluster under `NOISE`. */
export interface Calm {
  configuration: number
  elections: number
  seconds: number
}

/** Times in ms. null = beyond the time limit; `low` and `high` are also null with fewer than six trials. */
export interface TrialTimes {
  median: number | null
  /** 95 % confidence interval of the median */
  low: number | null
  high: number | null
  p90: number | null
  max: number | null
}

export interface ConfigurationResult {
  name: string
  settings: Record<string, unknown>
  /**
   * shortest and longest; absent for described systems. It is absent in comparisons of earlier versions, like the next
   * two
   */
  election_timeout_ms?: [number, number]
  /** average round trip between the voters that are farthest apart, by the configured delays */
  round_trip_ms?: number
  /** an earlier configuration with the same settings, however they are written; null = there is none */
  same_as?: string | null
  trials: number
  /** trials without a new leader or without a committed write within the limit */
  censored: number
  leaderless_ms: TrialTimes
  first_commit_ms: TrialTimes
  /** null = not measured */
  needless_elections_per_min: number | null
}

/** Compares the times to the first committed write. */
export interface PairResult {
  a: string
  b: string
  /** a − b: negative = `a` recovers faster; with its 95 % interval. null = beyond the time limit */
  difference_ms: number | null
  low: number | null
  high: number | null
  /** Mann–Whitney test, adjusted for the number of pairs (Holm) */
  p_adjusted: number
  /** probability that a trial of `a` takes longer than one of `b` */
  effect: number
  answer: StudyAnswer
  /**
   * trials of each configuration that would probably give an answer; null unless a difference shows that is not certain
   * yet
   */
  trials_needed: number | null
}

/** Settings to paste into the configuration of another system. */
export interface SettingsToPaste {
  system: Text
  /** the first version for which they are right; absent in comparisons of earlier versions */
  since?: string
  /** exactly as it has to stand in the file, also if it has several lines */
  text: string
  /** where it belongs, and what it can't express */
  limits: Text
}

export interface Comparison extends StudyHeader {
  valid: boolean
  /** reasons to doubt small differences */
  warnings: Text[]
  /** smaller differences don't matter, as in the plan */
  difference_ms: number
  /** how long processes stalled while needless elections were counted; absent in comparisons of earlier versions */
  stall_ms?: number
  /** a trial ends after this time */
  limit_ms: number
  /** of the disk on which the nodes write; null = not measured; absent in comparisons of earlier versions */
  fsync_p99_ms?: number | null
  configurations: ConfigurationResult[]
  pairs: PairResult[]
  /**
   * the first configuration against a second cluster with the same settings: any difference is an error of the
   * measurement
   */
  control: PairResult | null
  recommendation: {
    /** null = no clear winner, or not known yet */
    name: string | null
    /** true: needless elections have not been counted, so a fast configuration may replace healthy leaders */
    provisional?: boolean
    sentence: Text
    settings: SettingsToPaste[]
  }
}

/** Those of `by`, `find` and a `link` have a field of that name. */
export type ComparisonResult = Comparison | FigureResult | BreakingPoint | ValuesResult

/** All that the document of a comparison needs. */
export interface ComparisonOutcome {
  result: ComparisonResult
  /** those that count; none if it consists of runs */
  trials: readonly ElectionTrial[]
}

/** The state of a comparison in progress, with its result so far. */
export type ComparisonProgress = StudyProgress & { kind: Exclude<StudyKind, 'checkup'> } & ComparisonOutcome
