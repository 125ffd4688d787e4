/**
 * Understands metrics as people know them from other tools. A name with the same meaning is corrected. For others, the
 * message names the nearest metric, and a person decides.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { Relation } from '../../yaml/condition'
import { metrics } from '../expectations/metrics'
import type { Metric } from '../plan'
import { formatPercentage, parsePercentage } from '../../yaml/units'

/** Names with exactly the meaning of a metric. */
const SAME: Record<string, Metric> = {
  uptime: 'availability.uptime',
  slices: 'availability.slices',
  mttr: 'recovery',
  max: 'latency.max',
  max_latency: 'latency.max',
  med: 'latency.p50',
  median: 'latency.p50',
  unavailability: 'unavailability.longest',
  leaderless: 'leaderless.longest',
  data_loss: 'lost_writes',
  lost_data: 'lost_writes',
  linearizability: 'linearizable',
  consistency: 'linearizable',
  objective: 'slo',
  sla: 'slo',
}

const PERCENTILES: Record<string, Metric> = {
  50: 'latency.p50',
  90: 'latency.p90',
  95: 'latency.p95',
  99: 'latency.p99',
  99.9: 'latency.p999',
  999: 'latency.p999',
}

const SUCCESS = message.planSections.nearest.availability
const GOODPUT = message.planSections.nearest.goodput
const MEDIAN = message.planSections.nearest.median
const PERCENTILE = message.planSections.nearest.percentile
const GAP = message.planSections.nearest.unavailability
const FAILOVER = message.planSections.nearest.failover
const ELECTIONS = message.planSections.nearest.elections
const CAUGHT_UP = message.planSections.nearest.caughtUp

/** Names without an equal metric → what to say about the nearest one. */
const NEAR: Record<string, Message> = {
  ...{ avg: MEDIAN, mean: MEDIAN, average: MEDIAN },
  ...{ latency: PERCENTILE, response_time: PERCENTILE, duration: PERCENTILE, http_req_duration: PERCENTILE },
  ...{
    throughput: GOODPUT,
    rps: GOODPUT,
    qps: GOODPUT,
    tps: GOODPUT,
    http_reqs: GOODPUT,
    requests_per_second: GOODPUT,
    request_rate: GOODPUT,
    iterations: GOODPUT,
  },
  ...{ downtime: GAP, outage: GAP, outage_time: GAP },
  ...{
    failover: FAILOVER,
    failover_time: FAILOVER,
    rto: FAILOVER,
    recovery_time: FAILOVER,
    time_to_recovery: FAILOVER,
  },
  ...{ leader_changes: ELECTIONS, leader_elections: ELECTIONS, leadership_changes: ELECTIONS },
  ...{ commit_lag: CAUGHT_UP, lag: CAUGHT_UP, replication_lag: CAUGHT_UP, catch_up: CAUGHT_UP },
  ...{ success_rate: SUCCESS, success: SUCCESS, checks: SUCCESS },
  rpo: message.planSections.nearest.lostWrites,
}

const ERRORS = new Set([
  'error_rate',
  'error_ratio',
  'errors',
  'errors_rate',
  'failures',
  'failure_rate',
  'failed_requests',
  'http_req_failed',
])

/** Prefixes that say no more than the metric: `latency.avg`, `http_req_duration.p95`. */
const PREFIX = /^(latency|response_time|http_req_duration|duration)_(?=.)/

export type MeantMetric = { kind: 'same'; metric: Metric } | { kind: 'near'; hint: Message } | { kind: 'errors' }

/** Returns what a name that is not a metric means, or null if it is not known. */
export function metricMeantBy(name: string): MeantMetric | null {
  const plain = name
    .trim()
    .toLowerCase()
    .replace(/[\s.-]+/g, '_')
    .replace(PREFIX, '')
  const percentile = /^p_?\(?(\d+(?:_\d+)?)\)?$/.exec(plain)?.[1]?.replace('_', '.')
  if (percentile !== undefined) {
    return Object.hasOwn(PERCENTILES, percentile)
      ? { kind: 'same', metric: PERCENTILES[percentile]! }
      : { kind: 'near', hint: message.planSections.nearest.percentiles }
  }
  if (ERRORS.has(plain)) return { kind: 'errors' }
  if (Object.hasOwn(SAME, plain)) return { kind: 'same', metric: SAME[plain]! }
  return Object.hasOwn(NEAR, plain) ? { kind: 'near', hint: NEAR[plain]! } : null
}

const MIRRORED: Record<Relation, Relation> = { '<': '>', '<=': '>=', '>': '<', '>=': '<=', '==': '==', '!=': '!=' }

/**
 * Translates a metric whose condition has to change too: a ratio of errors (`error_rate`, `< 1%` or k6's `rate<0.01`),
 * or a percentile that is part of the condition (`http_req_duration`, `p(95)<500`).
 *
 * @param isOkGood whether every successful request counts as good, so that availability and errors add up to 100 %
 * @returns null if no expectation has exactly this meaning
 */
export function translateMetric(
  name: string,
  condition: string,
  isOkGood: boolean,
): { metric: Metric; is: string } | null {
  if (Object.hasOwn(metrics, name)) return null // a metric keeps its own meaning, whatever other tools call so
  const [, of = '', relation, value = ''] =
    /^\s*(rate|p\([\d.]+\)|max|med)?\s*(<=|>=|==|!=|<|>)\s*(\S+)\s*$/.exec(condition) ?? []
  const meant = metricMeantBy(name)
  if (relation === undefined || meant === null) return null
  if (meant.kind === 'errors') {
    const ratio = /^(0?\.\d+|[01])$/.test(value) ? Number(value) : parsePercentage(value)
    const errors = typeof ratio === 'number' ? ratio : ratio.ok ? ratio.value : NaN
    if (!isOkGood || !['', 'rate'].includes(of) || !(errors >= 0 && errors <= 1)) return null
    return {
      metric: 'availability',
      is: `${MIRRORED[relation as Relation]} ${formatPercentage(Number((1 - errors).toPrecision(12)))}`,
    }
  }
  const percentile = of === '' || of === 'rate' ? null : metricMeantBy(of)
  if (meant.kind !== 'near' || meant.hint !== PERCENTILE || percentile?.kind !== 'same') return null
  return { metric: percentile.metric, is: `${relation} ${/^[\d.]+$/.test(value) ? `${value}ms` : value}` }
}
