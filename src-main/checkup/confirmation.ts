/** Decides whether an experiment needs another run, and why. */
import { isDisturbed } from '@shared/run/evidence'
import type { StudyRun } from '@shared/run/studies/study'
import type { FindingKind } from '@shared/vocabulary/checkup'
import {
  CONFIRMATIONS,
  type Count,
  countsOf,
  isClean,
  isConfirmed,
  isRepeated,
  isUnexercised,
  missedFor,
} from './findings'
import { judgedFault } from './judged'

/** A finding gets three runs to show twice. */
export const CHANCES = 3
/** The most runs of one plan that count. One of them may have told nothing. */
export const ROUNDS = CHANCES + 1

/**
 * Why a plan has to run.
 *
 * - `first`: no run has told anything about it yet.
 * - `confirmation`: its first telling run had a finding.
 * - `follow-up`: its runs disagree about a finding.
 * - `last-try`: two runs told nothing, and bad luck may be the reason.
 */
export type Need = 'first' | 'confirmation' | 'follow-up' | 'last-try'

/**
 * Returns why the runs of an experiment are not enough; null = they are.
 *
 * @param hasRemedy whether a remedy waits for this finding to be seen twice, even if once is a proof
 */
export function needOf(
  runs: readonly StudyRun[],
  hasRemedy: (finding: FindingKind) => boolean = () => false,
): Need | null {
  if (runs.length >= ROUNDS) return null
  const counts = countsOf(runs)
  if (counts.length === 0) return needWithoutFinding(runs)
  const isSettled = (count: Count): boolean =>
    hasRemedy(count.finding) || hasStartErrors(count) ? isRepeated(count) : isConfirmed(count)
  const open = counts.filter((count) => !isSettled(count) && count.of < CHANCES)
  if (open.some(({ of }) => of < CONFIRMATIONS)) return 'confirmation'
  // Beside a confirmed finding, service that is degraded only now and then is not worth a run.
  return open.some(({ finding }) => finding !== 'degraded' || !counts.some(isConfirmed)) ? 'follow-up' : null
}

/** A bad stop is on record, but a bad start in the same deployment is another weakness, which chance can cause. */
const hasStartErrors = ({ seen, finding }: Count): boolean =>
  seen.some((run) => missedFor(run, finding).some(({ metric }) => metric === 'startup.errors'))

function needWithoutFinding(runs: readonly StudyRun[]): Need | null {
  if (runs.some((run) => isClean(run) || isUnexercised(run))) return null
  // Without a fault, a system that was bad for a whole warm-up would only use up another one.
  if (runs.some(({ report }) => report.valid && report.warm_up?.end === 'bad' && report.faults.length === 0))
    return null
  if (runs.length < CONFIRMATIONS) return 'first'
  return runs.length < CHANCES && runs.some(wasUnlucky) ? 'last-try' : null
}

/** Whether a run told nothing for a reason that lies before its fault, or outside the system. */
const wasUnlucky = ({ report }: StudyRun): boolean =>
  isDisturbed(report) ||
  report.bad_baseline === true ||
  judgedFault(report)?.flushed === true ||
  judgedFault(report)?.good_before !== undefined
