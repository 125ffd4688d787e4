/**
 * The metrics of a plan. `src-main/analysis/judge/expectations.ts` measures those of expectations,
 * `src-main/engine/run/conditions.ts` those of a run in progress.
 */
import type { Text } from '../languages/text'

export type MetricUnit = 'ratio' | 'duration' | 'count' | 'rate' | 'word'

interface MetricMeaning {
  unit: MetricUnit
  help: Text
  /** keys of an expectation that select a part of the run or load */
  narrowedBy: readonly ('fault' | 'phase' | 'op' | 'group')[]
  /** A longer time with good requests improves it, even if the fault's effect is the same. */
  isDiluted?: true
  /** One run that misses it proves a fault: chance can't cause it. */
  isProof?: true
  /** every value, where the unit is a word */
  words?: readonly string[]
}

const percentile = (help: Text): MetricMeaning => ({
  unit: 'duration',
  help,
  narrowedBy: ['fault', 'phase', 'op', 'group'],
  isDiluted: true,
})

const all = {
  availability: {
    unit: 'ratio',
    help: 'ratio of good requests to all',
    narrowedBy: ['fault', 'phase', 'op', 'group'],
    isDiluted: true,
  },
  'availability.slices': {
    unit: 'ratio',
    help: 'ratio of seconds in which enough requests were good for the objective',
    narrowedBy: ['fault', 'phase', 'op', 'group'],
    isDiluted: true,
  },
  'availability.uptime': {
    unit: 'ratio',
    help: 'ratio of time in which the last request of a user was good',
    narrowedBy: ['fault', 'phase', 'op', 'group'],
    isDiluted: true,
  },
  'latency.p50': percentile('median response time; a failed request counts as timed out'),
  'latency.p90': percentile('90th percentile; a failed request counts as timed out'),
  'latency.p95': percentile('95th percentile; a failed request counts as timed out'),
  'latency.p99': percentile('99th percentile; a failed request counts as timed out'),
  'latency.p999': percentile('99.9th percentile; a failed request counts as timed out; needs 1,000 requests'),
  'latency.max': {
    unit: 'duration',
    help: 'longest response time; a failed request counts as timed out',
    narrowedBy: ['fault', 'phase', 'op', 'group'],
  },
  'response.p50': percentile('median time that clients waited, whatever the outcome'),
  'response.p90': percentile('90th percentile of the time that clients waited, whatever the outcome'),
  'response.p95': percentile('95th percentile of the time that clients waited, whatever the outcome'),
  'response.p99': percentile('99th percentile of the time that clients waited, whatever the outcome'),
  'response.p999': percentile('99.9th percentile of the time that clients waited; needs 1,000 requests'),
  'response.max': {
    unit: 'duration',
    help: 'longest time that a client waited, whatever the outcome',
    narrowedBy: ['fault', 'phase', 'op', 'group'],
  },
  recovery: {
    unit: 'duration',
    help: 'time from the effect of a fault until requests succeed again for good',
    narrowedBy: ['fault'],
  },
  'recovery.from_heal': {
    unit: 'duration',
    help: 'time from the end of a fault until requests succeed again for good',
    narrowedBy: ['fault'],
  },
  caught_up: {
    unit: 'duration',
    help: 'time from the return of a node until it has applied everything that was committed by then',
    narrowedBy: ['fault'],
  },
  'unavailability.longest': {
    unit: 'duration',
    help: 'longest time without a good request',
    narrowedBy: ['fault', 'phase', 'op', 'group'],
  },
  'leaderless.longest': {
    unit: 'duration',
    help: 'longest time without a leader acknowledged by a quorum',
    narrowedBy: ['fault', 'phase'],
  },
  'leaderless.total': {
    unit: 'duration',
    help: 'total time without a leader acknowledged by a quorum',
    narrowedBy: ['fault', 'phase'],
  },
  elections: {
    unit: 'count',
    help: 'terms in which a node campaigned, including split votes',
    narrowedBy: ['fault', 'phase'],
  },
  goodput: {
    unit: 'rate',
    help: 'good requests per second',
    narrowedBy: ['fault', 'phase', 'op', 'group'],
    isDiluted: true,
  },
  attempts: {
    unit: 'count',
    help: 'requests sent to nodes per operation, including retries',
    narrowedBy: ['fault', 'phase', 'op', 'group'],
    isDiluted: true,
  },
  lost_writes: { unit: 'count', help: 'acknowledged writes that were lost', narrowedBy: [], isProof: true },
  linearizable: {
    unit: 'word',
    help: 'whether the history is linearizable: ok, violated or unknown',
    narrowedBy: [],
    isProof: true,
    words: ['ok', 'violated', 'unknown'],
  },
  slo: { unit: 'word', help: 'whether an objective was met or missed', narrowedBy: [], words: ['met', 'missed'] },
} satisfies Record<string, MetricMeaning>
export type Metric = keyof typeof all

/** The metrics of expectations. `judge/expectations.ts` measures them. */
export const metrics: Record<Metric, MetricMeaning> = all
export const metricNames = Object.keys(metrics) as Metric[]

/**
 * Metrics that are available during a run, for guards and a fault's `when`. Rates and ratios cover the last second,
 * latencies the time that `LATENCY_WINDOW` defines. All others are current values.
 */
export const liveMetrics = {
  availability: { unit: 'ratio', help: 'good requests of the last second, by the first objective' },
  'latency.p50': { unit: 'duration', help: 'median response time of the last second or 100 requests' },
  'latency.p99': { unit: 'duration', help: '99th percentile of the last second or 100 requests' },
  'response.p50': { unit: 'duration', help: 'as latency.p50, but a failed request counts with the time that it took' },
  'response.p99': { unit: 'duration', help: 'as latency.p99, but a failed request counts with the time that it took' },
  rate: { unit: 'rate', help: 'requests answered in the last second' },
  in_flight: { unit: 'count', help: 'requests without an answer yet' },
  overdue: { unit: 'count', help: 'requests without an answer for more than a second' },
  queue: { unit: 'count', help: 'requests waiting in the node with the longest queue' },
  pool_queue: { unit: 'count', help: 'requests waiting for a connection of a client pool' },
  commit_lag: { unit: 'count', help: 'entries that the slowest node lags behind the commit index' },
  fsync: { unit: 'duration', help: 'longest fsync of any node' },
  loop_lag: { unit: 'duration', help: 'longest event loop delay of any node' },
  leaderless: { unit: 'duration', help: 'time since a quorum last acknowledged a leader' },
  elections: { unit: 'count', help: 'leaders elected since load start' },
  nodes_down: { unit: 'count', help: 'nodes whose process is not running' },
} satisfies Record<string, { unit: Exclude<MetricUnit, 'word'>; help: Text }>
export type LiveMetric = keyof typeof liveMetrics

export const liveMetricNames = Object.keys(liveMetrics) as LiveMetric[]

/** Events that a fault can wait for. */
export const startEvents = {
  'leader elected': 'a node became leader after the phase began',
  'leader lost': 'no node claims to be the leader, after the cluster had one in this phase',
} as const
