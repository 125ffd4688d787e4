/**
 * A repeat: the same plan run several times with one seed after another. Each seed is a trial. Its runs are ordinary
 * runs, and this file decides which of them count.
 */
import type { Text } from '../../languages/text'
import type { Tally } from '../../vocabulary/studies'
import type { WithBlindSpots } from '../blind-spots'
import { countedVerdict, hasViolation, isDisturbed, type RunStatus } from '../evidence'
import type { ExpectationResult, FaultResult, Report, RunEnd, Verdict } from '../report'
import type { RunFigures } from '../run-summary'

/** What decides whether a run counts. */
export interface CountableRun extends RunStatus {
  run: string
  seed: number
  stoppedBy: Text | null
}

export const attemptOf = ({ run, plan, end, stopped_by, verdict, valid, expectations }: Report): CountableRun => ({
  run,
  seed: plan.seed,
  end,
  stoppedBy: stopped_by,
  verdict,
  valid,
  hasViolation: hasViolation(expectations),
})

/** Returns the condition of the guard that stopped a run; null = none did, for example because the window closed. */
export const guardOf = (stoppedBy: Text | null): string | null => /^guard: (.*)/s.exec(String(stoppedBy))?.[1] ?? null

/** A disturbed run is repeated once. */
const ATTEMPTS_MAX = 2

/**
 * Returns the run that counts for a seed: one with a violation such as a lost write, else the first undisturbed one,
 * else the second disturbed one. Null = the seed has to run (again). A verdict never makes a run start again.
 */
export function countedOf(seed: number, attempts: readonly CountableRun[]): CountableRun | null {
  const own = attempts.filter((one) => one.seed === seed && one.end !== 'RUNNING')
  const ended = own.filter((one) => one.end !== 'CANCELED' || guardOf(one.stoppedBy) !== null)
  return (
    own.find((one) => one.hasViolation) ?? ended.find((one) => !isDisturbed(one)) ?? ended[ATTEMPTS_MAX - 1] ?? null
  )
}

export function tallyOf(counted: readonly RunStatus[], planned: number): Tally {
  const count = (verdict: Verdict): number => counted.filter((one) => countedVerdict(one) === verdict).length
  return { held: count('HELD'), not_held: count('NOT_HELD'), of: counted.length, planned }
}

/** A run in the result of a repeat. */
export interface RepeatedRun extends Pick<Report, 'run' | 'end' | 'stopped_by' | 'verdict' | 'valid'> {
  seed: number
  /** false: it was disturbed and ran again, or a person stopped it */
  counts: boolean
  /** it was valid and complete, and every fault was seen to act */
  usable: boolean
  /** the outcome in one sentence */
  summary: Text
  /** the same without its verdict */
  reason: Text
  figures: RunFigures
  /** a value for each expectation, as in `report.json` */
  observed: ExpectationResult['observed'][]
}

/**
 * An expectation over all runs that count. It is met only in usable runs (`evidence.ts`). Values are as in
 * `report.json`; null = there is none, or most runs ended before it was reached.
 */
export interface RepeatedExpectation extends Pick<
  ExpectationResult,
  'metric' | 'fault' | 'during' | 'phase' | 'op' | 'group' | 'slo' | 'check' | 'link' | 'expected'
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
  /** of each usable run, in ascending order; null = not reached. Words are left out */
  values: (number | null)[]
  /** the seed of each of these values; absent in baselines and comparisons of earlier versions */
  seeds?: number[]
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
export interface Repeat extends Tally, WithBlindSpots {
  repeat: string
  title: string
  /** the outcome in one sentence */
  summary: Text
  started: string
  end: RunEnd
  verdict: Verdict
  /** false: every run was disturbed */
  valid: boolean
  /** runs that count and are usable */
  usable: number
  /** why it ended as ERRORED, or else the outcome of the first run that counts and is not usable; null = there is none */
  problem: Text | null
  plan: Report['plan']
  /** 95 % interval of the share of runs that hold, 0…1; null without a run that held or did not */
  share: { low: number; high: number } | null
  /** those that did not hold first, those that don't count last */
  runs: RepeatedRun[]
  /** `targets` is empty unless all runs had the same */
  faults: Pick<FaultResult, 'id' | 'fault' | 'targets'>[]
  expectations: RepeatedExpectation[]
}
