/**
 * The rule of evidence. Runs, `judge`, repeats, gates and baselines all follow it.
 *
 * A good answer needs enough usable runs. A run is usable if it was valid and complete, and if every fault was seen to
 * act inside the recorded time, on a service that worked before.
 *
 * A bad answer needs less. A missed limit counts in every run that nothing disturbed, even if the run ended early. A
 * lost write or a history that is not linearizable counts in every run, because no disturbance can cause it.
 */
import { type Metric, metrics } from '../plan/expectations/metrics'
import type { Tally } from '../vocabulary/studies'
import type { ExpectationResult, FaultResult, Report, RunEnd, Verdict } from './report'

/** How a run went, apart from its values. */
export interface RunEvidence extends Pick<Report, 'end' | 'valid' | 'bad_baseline'> {
  faults: readonly Pick<FaultResult, 'not_shown'>[]
}

export type Checked = Pick<ExpectationResult, 'metric' | 'held'>

/** What the list of runs knows about a run. `valid` and `verdict` are null until it is judged. */
export interface RunStatus {
  end: RunEnd | 'RUNNING'
  valid: boolean | null
  verdict: Verdict | null
  /** see `hasViolation` */
  hasViolation: boolean
}

/** Whether a run can support a good answer. */
export const isUsable = (run: RunEvidence): boolean => run.valid && wentAsPlanned(run)

const wentAsPlanned = ({ end, faults, bad_baseline }: Omit<RunEvidence, 'valid'>): boolean =>
  end === 'COMPLETED' && bad_baseline !== true && faults.every(({ not_shown }) => not_shown === undefined)

/** Whether something else on the computer disturbed a run, or the run failed. Its times and ratios then say nothing. */
export const isDisturbed = ({ end, valid }: Pick<RunStatus, 'end' | 'valid'>): boolean =>
  end === 'ERRORED' || valid !== true

/** Whether one miss of this expectation proves a defect, as a lost write does. */
export const isProof = ({ metric }: Pick<Checked, 'metric'>): boolean => metrics[metric as Metric]?.isProof === true

/** Whether a run missed an expectation for which one miss proves a defect. */
export const hasViolation = (expectations: readonly Checked[]): boolean =>
  expectations.some((one) => one.held === false && isProof(one))

/**
 * Returns the verdict in the report of a run. The report states validity beside it, and an invalid run is shown as
 * INVALID whatever its verdict is. `countedVerdict` combines the two.
 */
export function verdictOfRun(run: Omit<RunEvidence, 'valid'>, expectations: readonly Checked[]): Verdict {
  if (expectations.some(({ held }) => held === false)) return 'NOT_HELD'
  const isMet = expectations.length > 0 && expectations.every(({ held }) => held === true)
  return isMet && wentAsPlanned(run) ? 'HELD' : 'INCONCLUSIVE'
}

/** Returns the verdict with which a run counts among several. */
export function countedVerdict(run: RunStatus): Verdict {
  if (run.hasViolation) return 'NOT_HELD'
  return isDisturbed(run) ? 'INCONCLUSIVE' : (run.verdict ?? 'INCONCLUSIVE')
}

/** Returns whether a run shows that an expectation is met (true) or missed (false); null = it shows neither. */
export function countedAnswer(run: RunEvidence, expectation: Checked): boolean | null {
  if (expectation.held === false) return isProof(expectation) || !isDisturbed(run) ? false : null
  return isUsable(run) ? expectation.held : null
}

type Counts = Pick<Tally, 'held' | 'not_held' | 'planned'>

/** Returns the verdict of a repeat. One run that did not hold refutes it, and it holds if every planned run did. */
export function verdictOfAll({ held, not_held, planned }: Counts): Verdict {
  if (not_held > 0) return 'NOT_HELD'
  return held === planned ? 'HELD' : 'INCONCLUSIVE'
}

/** Returns the verdict of most planned runs. A gate uses it, because single runs miss a limit by chance. */
export function verdictOfMost({ held, not_held, planned }: Counts): Verdict {
  if (isMost(not_held, planned)) return 'NOT_HELD'
  return isMost(held, planned) ? 'HELD' : 'INCONCLUSIVE'
}

/** Whether these runs are enough for a gate or a baseline. Planned runs that are missing count against them. */
export const isMost = (runs: number, planned: number): boolean => 2 * runs > planned
