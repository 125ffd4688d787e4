/** Goodput, client attempts, degraded reads, and advice on the connection pool. */
import type { LatencyMs } from './latency'
import type { ResponseMs } from './response'

export interface Effort {
  /** requests per second that were due in that time, and how many of them were good */
  asked_per_s: number
  good_per_s: number
  /** requests sent to nodes per operation, including the first; null = there were no operations */
  attempts_per_operation: number | null
}

/** The figures for one interval of the run, in ms since load start. */
export interface EffortInterval extends Effort {
  part: 'before' | 'during' | 'after'
  /** null = the baseline, before all faults */
  fault: string | null
  from_ms: number
  to_ms: number
  /** absent in reports of earlier versions */
  latency_ms?: LatencyMs
  response_ms?: ResponseMs
}

export interface Goodput extends Effort {
  attempts: number
  stretches: EffortInterval[]
}

/** Reads that were answered by any node because no leader responded. They don't count as available. */
export interface DegradedReads {
  reads: number
  /** ratio to all requests */
  share: number
  /** age of the data, for reads whose node could tell it */
  staleness_ms: { p50: number | null; max: number | null }
}

/**
 * The recommended number of connections: cores × (1 + wait/service), measured in the baseline. With fewer, cores are
 * idle while requests wait. With more, requests only queue for the cores.
 */
export interface PoolAdvice {
  connections: number
  cores: number
  /** average CPU time of a request on the nodes, and the rest of its time */
  service_ms: number
  wait_ms: number
  /** average number of busy connections */
  busy_mean: number
  requests: number
}
