/** Applies the checks of the data to the history of a run. */
import { capabilitiesOf } from '@shared/plan/capabilities'
import { type CheckName, checksFor } from '@shared/plan/expectations/data-checks'
import { longestDeadlineMs } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import type { CheckResults, Violation } from '@shared/run/figures/data-checks'
import type { TimedRun } from '../timed-run'
import type { Checker, History } from './checker'
import { judgeDeclared } from './declared'
import { linearizable } from './linearizable'
import { lostWrites } from './lost-writes'

const checkers: { [Name in CheckName]: Checker<NonNullable<CheckResults[Name]>> } = {
  lost_writes: lostWrites,
  linearizable,
}

/** @returns the fields of the report, and the first violation that a check can show */
export function judgeChecks(
  plan: Plan,
  run: TimedRun,
  limit: History['limit'],
  faults: History['faults'] = [],
): { results: CheckResults; violation: Violation | undefined } {
  const history: History = { plan, run, faults, completeUntilNs: completeUntil(run, plan), limit }
  const folds = checksFor(capabilitiesOf(plan)).map((name) => ({ name, fold: checkers[name](history) }))
  if (folds.some(({ fold }) => fold.add))
    for (const [key, operations] of run.operations) for (const { fold } of folds) fold.add?.(key, operations)
  const findings = folds.map(({ name, fold }) => ({ name, ...fold.finish() }))
  const checks = plan.workload.checks?.map((check) => judgeDeclared(check, history))
  return {
    results: {
      ...Object.fromEntries(findings.flatMap(({ name, result }) => (result === null ? [] : [[name, result]]))),
      ...(checks && { checks }),
    },
    violation: findings.find(({ violation }) => violation)?.violation,
  }
}

/**
 * The generator sends a batch to the store about every 200 ms. A second before the last record, every batch has
 * arrived.
 */
const BATCH_SLACK_NS = 1e9

/**
 * Returns the time up to which no operation is missing, in ns since load start.
 *
 * A run that ended as planned or was stopped waited for every operation in flight, so nothing is missing. Otherwise,
 * operations that began a full deadline before the last recorded one had settled by then.
 */
function completeUntil({ closing, requests }: TimedRun, plan: Plan): number {
  if (closing !== null && closing.end !== 'ERRORED') return Infinity
  const lastSettledMs = requests.reduce((last, { settledMs }) => Math.max(last, settledMs), 0)
  return Math.round(lastSettledMs * 1e6) - longestDeadlineMs(plan) * 1e6 - BATCH_SLACK_NS
}
