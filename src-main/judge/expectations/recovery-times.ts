/** Measures how long service needs to recover from a fault, and how long its nodes need to catch up. */
import type { Expectation } from '@shared/plan/plan'
import type { FaultResult } from '@shared/run/report'
import { largest } from '@shared/stats/quantiles'
import type { FaultFinding } from '../faults'
import { roundToUs } from '../intervals'
import type { TimedRun } from '../timed-run'
import { exactly, NO_VALUE, type MetricObservation } from './observation'
import { type Findings, faultFindingsOfEntry } from './scope'

export function observeRecovery(
  expectation: Expectation,
  findings: Findings,
  since: (fault: FaultFinding) => number | null,
): MetricObservation {
  return slowestOf(expectation, findings, (finding) => recoveryOfOne(finding, since(finding)))
}

/** Returns the longest time of all faults, or of one entry's faults. It has no value if one of them has none. */
export function slowestOf(
  { fault }: Expectation,
  findings: Findings,
  timeOf: (fault: FaultFinding) => MetricObservation | null,
): MetricObservation {
  const faults = fault === null ? findings.faults : faultFindingsOfEntry(fault, findings)
  return longestOf(faults.map(timeOf).filter((time) => time !== null))
}

/** Returns the longest time. It is only a lower bound if one of them has no value. */
function longestOf(times: readonly MetricObservation[]): MetricObservation {
  const longestMs = largest(times.map(({ value, atLeast }) => (typeof value === 'number' ? value : atLeast)))
  return times.every(({ value }) => value !== null) ? exactly(longestMs) : { value: null, atLeast: longestMs }
}

function recoveryOfOne({ result, restoredNotBeforeMs }: FaultFinding, sinceMs: number | null): MetricObservation {
  if (result.effective_ms === null) return NO_VALUE
  if (result.onset_ms === null) return result.censored_at_ms === null ? exactly(0) : NO_VALUE
  if (sinceMs === null) return NO_VALUE
  // Negative if service was back before the fault was undone. Only `meetsExpectation` uses the sign.
  const lasted = (untilMs: number): number => Math.round((untilMs - sinceMs) * 1e3) / 1e3
  if (result.restored_ms !== null) return exactly(lasted(result.restored_ms))
  return { value: null, atLeast: restoredNotBeforeMs === null ? null : lasted(restoredNotBeforeMs) }
}

/**
 * Determines how long nodes need to catch up after a fault, from the log indexes that they report.
 *
 * A node returns when its process starts again, or when the fault is undone if the process never ended. It has caught
 * up when it reports that it has applied the highest commit index that any node had reported before that return. The
 * interval between reports, `observe.every`, limits the precision.
 *
 * @returns the time of the slowest node that a fault affected; null = the fault affects no node, as a change of the
 *   load
 */
export function catchUpOf(fault: FaultResult, run: TimedRun): MetricObservation | null {
  const known = new Set(run.events.flatMap((event) => (event.kind === 'node-started' ? event.node : [])))
  const nodes = new Set(fault.targets.flatMap((target) => target.split('->')).filter((node) => known.has(node)))
  if (nodes.size === 0) return fault.effective_ms === null ? NO_VALUE : null
  const each = [...nodes].map((node) => catchUpOfNode(node, fault, run))
  return each.includes(NO_VALUE) ? NO_VALUE : longestOf(each)
}

function catchUpOfNode(
  node: string,
  fault: FaultResult,
  { events, nodeSamples, horizonMs }: TimedRun,
): MetricObservation {
  const returnedMs = returnOf(node, fault, events)
  if (returnedMs === null || returnedMs >= horizonMs) return NO_VALUE
  let committed = 0
  for (const { atMs, commit = 0 } of nodeSamples) if (atMs <= returnedMs) committed = Math.max(committed, commit)
  if (committed === 0) return NO_VALUE // the system doesn't report its indexes
  const awayAgainMs =
    events.find((event) => event.kind === 'node-exited' && event.node === node && event.atMs > returnedMs)?.atMs ??
    Infinity
  const endMs = Math.min(horizonMs, awayAgainMs)
  const caughtUp = nodeSamples.find(
    (sample) =>
      sample.node === node && sample.atMs > returnedMs && sample.atMs <= endMs && (sample.applied ?? 0) >= committed,
  )
  return caughtUp
    ? exactly(roundToUs(caughtUp.atMs - returnedMs))
    : { value: null, atLeast: roundToUs(endMs - returnedMs) }
}

/**
 * Returns when a node was back for good, in ms since load start; null = it stayed down, or the fault was never undone.
 */
function returnOf(
  node: string,
  { requested_ms: fromMs, undone_ms: undoneMs }: FaultResult,
  events: TimedRun['events'],
): number | null {
  if (fromMs === null) return null
  const last = events.findLast((event) => {
    const isOwn = (event.kind === 'node-started' || event.kind === 'node-exited') && event.node === node
    return isOwn && event.atMs >= fromMs && event.atMs <= (undoneMs ?? Infinity)
  })
  if (last?.kind === 'node-exited') return null
  return last?.atMs ?? undoneMs
}
