/** Latencies, which limits are checked against: a failed request counts as slow. People see `response.ts` instead. */
import { clientPrefix } from '../../plan/load/loads'
import type { Plan } from '../../plan/plan'
import type { OperationRecord } from '../records/operation'

/** Latencies of all requests (see `latencyOf`). null = too few requests for the percentile. */
export interface LatencyMs {
  p50: number | null
  p90: number | null
  /** absent in reports of earlier versions */
  p95?: number | null
  p99: number | null
  p999: number | null
  max: number | null
  /** requests that are covered */
  requests?: number
  /**
   * of these, requests that failed, with or without an answer. They count at their client's time limit. Absent in
   * reports of earlier versions
   */
  unanswered?: number
  /** requests that are not covered: none; earlier versions left out those that failed before their deadline */
  failed?: number
}

/**
 * Returns a function for the latency of an operation in ms, from its intended start. A request without a successful
 * answer counts at least until its client's time limit, even if it was refused or failed earlier. An outage therefore
 * never looks faster than normal service.
 */
export function latencyOf(
  plan: Pick<Plan, 'loads'>,
): (operation: Pick<OperationRecord, 'client' | 'outcome' | 'intended_ns' | 'settled_ns'>) => number {
  const limitsMs = new Map(plan.loads.map(({ name, client }) => [clientPrefix(name, plan), client.readTimeoutMs]))
  return ({ client, outcome, intended_ns, settled_ns }) => {
    const tookMs = (settled_ns - intended_ns) / 1e6
    if (outcome === 'ok') return tookMs
    return Math.max(tookMs, limitsMs.get(client.slice(0, client.lastIndexOf('/') + 1)) ?? 0)
  }
}
