/**
 * A repeat: the same plan run several times with one seed after another. Each seed is a trial. Its runs are ordinary
 * runs, and this file decides which of them count.
 */
import type { ExpectationResult, Report, RunEnd, RunFigures, RunLabels, Tally, Verdict } from './report'

export const REPEATS_MAX = 100

/** What decides whether a run counts. */
export interface Attempt {
  run: string
  seed: number
  end: RunEnd | 'RUNNING'
  stoppedBy: string | null
  /** these are null until the run is judged */
  verdict: Verdict | null
  valid: boolean | null
}

export interface RepeatRecord extends RunLabels {
  repeat: string
  title: string
  planText: string
  /** what else its runs have in common, such as versions */
  conditions: Record<string, string | number>
  /** one for each planned run */
  seeds: number[]
  /** ISO 8601 */
  started: string
  /** null = it is in progress, or was cut off */
  end: RunEnd | null
  /** in the order in which they ran */
  attempts: Attempt[]
}

export const attemptOf = ({ run, plan, end, stopped_by, verdict, valid }: Report): Attempt => ({
  run,
  seed: plan.seed,
  end,
  stoppedBy: stopped_by,
  verdict,
  valid,
})

/** A disturbed run is repeated once. */
const ATTEMPTS_MAX = 2

/**
 * A run says nothing if something else on the computer disturbed it, or if it failed. A verdict never makes a run start
 * again.
 */
export const isDisturbed = ({ end, valid, verdict }: Omit<Attempt, 'run' | 'seed' | 'stoppedBy'>): boolean =>
  end === 'ERRORED' || valid !== true || verdict === null

/**
 * Returns the run that counts for a seed: the first undisturbed one, or the second disturbed one. Null = the seed has
 * to run (again).
 */
export function countedOf(seed: number, attempts: readonly Attempt[]): Attempt | null {
  const ended = attempts.filter(
    (one) => one.seed === seed && one.end !== 'RUNNING' && !(one.end === 'CANCELED' && one.stoppedBy === 'person'),
  )
  return ended.find((one) => !isDisturbed(one)) ?? ended[ATTEMPTS_MAX - 1] ?? null
}

export function tallyOf(counted: readonly Pick<Attempt, 'end' | 'valid' | 'verdict'>[], planned: number): Tally {
  const count = (verdict: Verdict): number =>
    counted.filter((one) => !isDisturbed(one) && one.verdict === verdict).length
  return { held: count('HELD'), not_held: count('NOT_HELD'), of: counted.length, planned }
}

/** One run that did not hold refutes the hypothesis. It holds only if every planned run did. */
export function verdictOf({ held, not_held, planned }: Tally): Verdict {
  if (not_held > 0) return 'NOT_HELD'
  return held === planned ? 'HELD' : 'INCONCLUSIVE'
}

/** A run in the result of a repeat. */
export interface RepeatedRun extends Pick<Report, 'run' | 'end' | 'stopped_by' | 'verdict' | 'valid'> {
  seed: number
  /** false: it was disturbed and ran again, or a person stopped it */
  counts: boolean
  /** the outcome in one sentence */
  summary: string
  figures: RunFigures
  /** a value for each expectation, as in `report.json` */
  observed: ExpectationResult['observed'][]
}

/**
 * An expectation over all runs that count and are valid. Values are as in `report.json`; null = there is none, or most
 * runs ended before it was reached.
 */
export interface RepeatedExpectation extends Pick<
  ExpectationResult,
  'metric' | 'fault' | 'during' | 'phase' | 'op' | 'group' | 'slo' | 'expected'
> {
  held: number
  missed: number
  of: number
  median: number | null
  /** 95 % interval of the median; null with fewer than six values */
  low: number | null
  high: number | null
  worst: number | string | null
  /** runs that ended before the value was reached, such as a recovery; they rank last */
  censored: number
  /** of each run, in ascending order; null = not reached. Words are left out */
  values: (number | null)[]
  /** only for a latency that fell on a failed request in some run */
  failures?: FailedPercentile
}

/** Where the latencies of several runs stop being measured times. */
export interface FailedPercentile {
  /** A higher value comes from a run in which the percentile fell on a failed request. */
  above_ms: number
  /** lowest and highest ratio of failed requests in those runs, 0…1 */
  least_share: number
  most_share: number
}

/** What `run PLAN --repeat N --json` prints. */
export interface Repeat extends Tally {
  repeat: string
  title: string
  /** the outcome in one sentence */
  summary: string
  started: string
  end: RunEnd
  verdict: Verdict
  /** false: every run was disturbed */
  valid: boolean
  plan: Report['plan']
  /** 95 % interval of the share of runs that hold, 0…1; null without a run that held or did not */
  share: { low: number; high: number } | null
  /** those that did not hold first, those that don't count last */
  runs: RepeatedRun[]
  expectations: RepeatedExpectation[]
}
