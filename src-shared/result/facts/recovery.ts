/** Whether and when service came back after each fault. */
import { findFault } from '../../plan/faults'
import type { FaultResult, Report } from '../../run/report'

/** How service recovered from a fault. `ms` counts from the fault's effect, or from `sinceMs`. */
export type Recovery =
  /** the fault never took effect, or too little was observed to show an impact */
  | { kind: 'not measured' }
  /** no outage began. Single requests may have failed all the same */
  | { kind: 'no impact' }
  /**
   * `atLeastMs`: service was back by then, but not for long enough until the observation ended; null = requests failed
   * until its end
   */
  | { kind: 'not restored'; observedMs: number | null; atLeastMs: number | null }
  | { kind: 'restored'; ms: number }

export function recoveryOf(
  { effective_ms, onset_ms, restored_ms, censored_at_ms, restored_not_before_ms: earliestMs, unexercised }: FaultResult,
  sinceMs = effective_ms,
): Recovery {
  if (effective_ms === null || sinceMs === null) return { kind: 'not measured' }
  if (onset_ms === null) return { kind: censored_at_ms == null && !unexercised ? 'no impact' : 'not measured' }
  if (restored_ms !== null) return { kind: 'restored', ms: Math.max(0, restored_ms - sinceMs) }
  if (censored_at_ms == null) return { kind: 'not restored', observedMs: null, atLeastMs: null }
  const isBack = earliestMs !== undefined && earliestMs < censored_at_ms
  return {
    kind: 'not restored',
    observedMs: Math.max(0, censored_at_ms - sinceMs),
    atLeastMs: isBack ? Math.max(0, earliestMs - sinceMs) : null,
  }
}

/** Whether requests failed until the observation ended. False for results of earlier versions, which don't tell. */
export const failedToTheEnd = ({
  restored_ms,
  restored_not_before_ms: earliestMs,
  censored_at_ms,
}: FaultResult): boolean =>
  restored_ms === null && earliestMs !== undefined && earliestMs >= (censored_at_ms ?? Infinity)

/**
 * Rounds a recovery time up to its precision: the power of ten in ms that is closest below the interval between
 * requests. Nothing is known about the time between two requests.
 */
export function atPrecision(ms: number, { goodput }: Pick<Report, 'goodput'>): number {
  const perS = goodput?.asked_per_s ?? 0
  const stepMs = perS > 0 ? Math.max(1, 10 ** Math.floor(Math.log10(1_000 / perS) + 1e-9)) : 1
  return Math.ceil(Number((ms / stepMs).toFixed(6))) * stepMs
}

/**
 * Returns when a recovery begins in the headline: with the fault's effect, or with the end of a load fault. A system
 * can't recover while it has too much load.
 */
function startOf({ fault, effective_ms, undone_ms }: FaultResult): number | null {
  const isLoad = findFault(fault)?.family === 'traffic'
  return isLoad ? (undone_ms ?? effective_ms) : effective_ms
}

/** Returns the longest recovery as lists and headlines show it. */
export const headlineRecovery = (report: Pick<Report, 'faults' | 'goodput'>): ReturnType<typeof longestRecovery> =>
  longestRecovery(report, startOf)

/**
 * Returns the fault with the longest recovery, confirmed or not; null = the plan has no faults. Times have the
 * precision of the run.
 */
export function longestRecovery(
  report: Pick<Report, 'faults' | 'goodput'>,
  since = (fault: FaultResult) => fault.effective_ms,
): (Recovery & { id: string }) | null {
  const all = report.faults.map((fault) => ({
    id: fault.id,
    ...withPrecision(recoveryOf(fault, since(fault)), report),
  }))
  const lengthOf = (one: Recovery): number =>
    one.kind === 'restored'
      ? one.ms
      : one.kind === 'not restored'
        ? (one.atLeastMs ?? Infinity)
        : one.kind === 'no impact'
          ? -1
          : -2
  return all.toSorted((a, b) => (lengthOf(a) === lengthOf(b) ? 0 : lengthOf(b) - lengthOf(a)))[0] ?? null
}

function withPrecision(recovery: Recovery, report: Pick<Report, 'goodput'>): Recovery {
  if (recovery.kind === 'restored') return { ...recovery, ms: atPrecision(recovery.ms, report) }
  return recovery.kind === 'not restored' && recovery.atLeastMs !== null
    ? { ...recovery, atLeastMs: atPrecision(recovery.atLeastMs, report) }
    : recovery
}

/** Whether the headline counts the recovery of a fault from its end. */
export function isFromEnd(id: string, { faults }: Report): boolean {
  const fault = faults.find((one) => one.id === id)!
  return startOf(fault) !== fault.effective_ms
}
