/** Bounds what the lab's own delays can have done to a drill. They make requests fail, but make no bad one good. */
import type { Plan } from '@shared/plan/plan'
import type { Fidelity } from '@shared/run/figures/fidelity'
import { timeLimitOf } from '@shared/run/figures/slo'
import { stallsOf } from '../fidelity'
import type { Request } from '../requests'
import type { TimedRun } from '../timed-run'

/** A stall is reported with the next sample of its process, at most this much later. */
const SAMPLE_MS = 1_000

/**
 * Returns a test for the requests that the lab may have made bad: those that it sent late, those that could still be
 * good when a stall began, and those that met its backlog, which is taken to last as long as the stall.
 */
export function disturbedBy(run: TimedRun, plan: Plan, { gates }: Fidelity): (request: Request) => boolean {
  const lag = gates.find(({ gate, passed }) => gate === 'send_lag' && !passed)
  const withinMs = timeLimitOf(plan) ?? Infinity
  const stalls = stallsOf(run)
  return ({ dueMs, settledMs, sendLagMs }) =>
    sendLagMs > (lag?.limit ?? Infinity) ||
    stalls.some(({ atMs, ms }) => dueMs <= atMs + ms && Math.min(settledMs, dueMs + withinMs) >= atMs - SAMPLE_MS - ms)
}
