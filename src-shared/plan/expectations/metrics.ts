/**
 * The metrics of a plan. `src-main/judge/expectations/metrics.ts` measures those of expectations,
 * `src-main/run/conditions.ts` those of a run in progress.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { Capability } from '../capabilities'
import { byCheck, type CheckName, checks } from './data-checks'
import { lifeCycleMetrics } from './life-cycle'
import { CHECK_VERDICTS } from '../../workload/plan-check'
import type { MetricUnit } from '../../yaml/condition'

interface MetricMeaning {
  unit: MetricUnit
  help: Message
  /** keys of an expectation that select a part of the run or load */
  narrowedBy: readonly ('fault' | 'phase' | 'op' | 'group' | 'link')[]
  needs?: readonly Capability[]
  /** It counts good requests, which the first objective defines. */
  isAboutGood?: true
  /** A longer time with good requests improves it, even if the fault's effect is the same. */
  isDiluted?: true
  /** One run that misses it proves a fault: chance can't cause it. */
  isProof?: true
  /** every value, where the unit is a word */
  words?: readonly string[]
}

const percentile = (help: Message): MetricMeaning => ({
  unit: 'duration',
  help,
  narrowedBy: ['fault', 'phase', 'op', 'group'],
  isDiluted: true,
})

function metricOfCheck(name: CheckName): MetricMeaning {
  const { needs, finds } = checks[name]
  const meaning = { help: message.dataChecks[name].help, needs, narrowedBy: [], isProof: true } as const
  return finds === 'count' ? { unit: 'count', ...meaning } : { unit: 'word', ...meaning, words: CHECK_VERDICTS }
}

const ofFindings = (help: Message): MetricMeaning => ({
  unit: 'count',
  help,
  needs: ['call-by-call'],
  narrowedBy: [],
  isProof: true,
})

const all = {
  availability: {
    unit: 'ratio',
    help: message.metricHelp.judged.availability,
    isAboutGood: true,
    narrowedBy: ['fault', 'phase', 'op', 'group'],
    isDiluted: true,
  },
  'availability.slices': {
    unit: 'ratio',
    help: message.metricHelp.judged.slices,
    narrowedBy: ['fault', 'phase', 'op', 'group'],
    isDiluted: true,
  },
  'availability.uptime': {
    unit: 'ratio',
    help: message.metricHelp.judged.userTime,
    narrowedBy: ['fault', 'phase', 'op', 'group'],
    isDiluted: true,
  },
  'latency.p50': percentile(message.metricHelp.judged.latencyP50),
  'latency.p90': percentile(message.metricHelp.judged.latencyP90),
  'latency.p95': percentile(message.metricHelp.judged.latencyP95),
  'latency.p99': percentile(message.metricHelp.judged.latencyP99),
  'latency.p999': percentile(message.metricHelp.judged.latencyP999),
  'latency.max': {
    unit: 'duration',
    help: message.metricHelp.judged.latencyMax,
    narrowedBy: ['fault', 'phase', 'op', 'group'],
  },
  'response.p50': percentile(message.metricHelp.judged.responseP50),
  'response.p90': percentile(message.metricHelp.judged.responseP90),
  'response.p95': percentile(message.metricHelp.judged.responseP95),
  'response.p99': percentile(message.metricHelp.judged.responseP99),
  'response.p999': percentile(message.metricHelp.judged.responseP999),
  'response.max': {
    unit: 'duration',
    help: message.metricHelp.judged.responseMax,
    narrowedBy: ['fault', 'phase', 'op', 'group'],
  },
  recovery: {
    unit: 'duration',
    help: message.metricHelp.judged.recovery,
    narrowedBy: ['fault'],
  },
  'recovery.from_heal': {
    unit: 'duration',
    help: message.metricHelp.judged.recoveryAfterEnd,
    narrowedBy: ['fault'],
  },
  caught_up: {
    unit: 'duration',
    help: message.metricHelp.judged.caughtUp,
    needs: ['node-reports'],
    narrowedBy: ['fault'],
  },
  'unavailability.longest': {
    unit: 'duration',
    help: message.metricHelp.judged.unavailability,
    isAboutGood: true,
    narrowedBy: ['fault', 'phase', 'op', 'group'],
  },
  'leaderless.longest': {
    unit: 'duration',
    help: message.metricHelp.judged.leaderlessLongest,
    needs: ['raft'],
    narrowedBy: ['fault', 'phase'],
  },
  'leaderless.total': {
    unit: 'duration',
    help: message.metricHelp.judged.leaderlessTotal,
    needs: ['raft'],
    narrowedBy: ['fault', 'phase'],
  },
  elections: {
    unit: 'count',
    help: message.metricHelp.judged.elections,
    needs: ['leader'],
    narrowedBy: ['fault', 'phase'],
  },
  goodput: {
    unit: 'rate',
    help: message.metricHelp.judged.goodput,
    isAboutGood: true,
    narrowedBy: ['fault', 'phase', 'op', 'group'],
    isDiluted: true,
  },
  attempts: {
    unit: 'factor',
    help: message.metricHelp.judged.amplification,
    narrowedBy: ['fault', 'phase', 'op', 'group'],
    isDiluted: true,
  },
  calls: {
    unit: 'factor',
    help: message.metricHelp.judged.calls,
    needs: ['counted-links'],
    narrowedBy: ['fault', 'phase', 'op', 'link'],
    isDiluted: true,
  },
  connections: {
    unit: 'factor',
    help: message.metricHelp.judged.connections,
    needs: ['counted-links'],
    narrowedBy: ['fault', 'phase', 'op', 'link'],
    isDiluted: true,
  },
  early_retries: {
    unit: 'count',
    help: message.metricHelp.judged.earlyRetries,
    needs: ['counted-links'],
    narrowedBy: ['fault', 'phase', 'link'],
  },
  abandoned_calls: {
    unit: 'count',
    help: message.metricHelp.judged.abandonedCalls,
    needs: ['counted-links'],
    narrowedBy: ['fault', 'phase', 'link'],
  },
  wrong_answers: {
    unit: 'count',
    help: message.metricHelp.judged.wrongAnswers,
    needs: ['named-requests'],
    narrowedBy: ['fault', 'phase', 'op', 'group'],
  },
  failures: { unit: 'count', help: message.lifeCycle.metrics.failures, narrowedBy: ['fault', 'phase', 'op', 'group'] },
  ...lifeCycleMetrics,
  ...byCheck(metricOfCheck),
  'effects.findings': ofFindings(message.footprints.metrics.findings),
  'effects.lost': ofFindings(message.footprints.metrics.lost),
  'effects.half_done': ofFindings(message.footprints.metrics.halfDone),
  'effects.done_twice': ofFindings(message.footprints.metrics.doneTwice),
  'effects.wrong_answers': ofFindings(message.footprints.metrics.wrongAnswers),
  'effects.questions': ofFindings(message.openQuestions.metric),
  'timeouts.flags': { unit: 'count', help: message.timeouts.help.metric, needs: ['timeouts'], narrowedBy: [] },
  check: {
    unit: 'word',
    help: message.declaredChecks.help.metric,
    needs: ['named-requests'],
    narrowedBy: [],
    isProof: true,
    words: CHECK_VERDICTS,
  },
  slo: { unit: 'word', help: message.metricHelp.judged.slo, narrowedBy: [], words: ['met', 'missed'] },
} satisfies Record<string, MetricMeaning>
export type Metric = keyof typeof all

/** The metrics of expectations. `judge/expectations/metrics.ts` measures them. */
export const metrics: Record<Metric, MetricMeaning> = all
export const metricNames = Object.keys(metrics) as Metric[]

/** Returns the capabilities that a metric needs. Unless it is about single requests, it is measured on a load. */
export function needsOfMetric(metric: Metric): readonly Capability[] {
  const { needs = [] } = metrics[metric]
  return needs.includes('call-by-call') || needs.includes('timeouts') ? needs : ['load', ...needs]
}

interface LiveMeaning extends Pick<MetricMeaning, 'help' | 'needs'> {
  unit: Exclude<MetricUnit, 'word' | 'factor'>
}

/**
 * Metrics that are available during a run, for guards and a fault's `when`. Rates and ratios cover the last second,
 * latencies the time that `LATENCY_WINDOW` defines. All others are current values.
 */
const live = {
  availability: { unit: 'ratio', help: message.metricHelp.live.availability },
  'latency.p50': { unit: 'duration', help: message.metricHelp.live.latencyP50 },
  'latency.p99': { unit: 'duration', help: message.metricHelp.live.latencyP99 },
  'response.p50': { unit: 'duration', help: message.metricHelp.live.responseP50 },
  'response.p99': { unit: 'duration', help: message.metricHelp.live.responseP99 },
  rate: { unit: 'rate', help: message.metricHelp.live.throughput },
  in_flight: { unit: 'count', help: message.metricHelp.live.inFlight },
  overdue: { unit: 'count', help: message.metricHelp.live.overdue },
  queue: { unit: 'count', help: message.metricHelp.live.queue, needs: ['node-reports'] },
  pool_queue: { unit: 'count', help: message.metricHelp.live.poolQueue },
  commit_lag: { unit: 'count', help: message.metricHelp.live.lag, needs: ['node-reports'] },
  fsync: { unit: 'duration', help: message.metricHelp.live.fsync, needs: ['node-reports'] },
  loop_lag: { unit: 'duration', help: message.metricHelp.live.loopLag, needs: ['node-reports'] },
  leaderless: { unit: 'duration', help: message.metricHelp.live.leaderless, needs: ['raft'] },
  elections: { unit: 'count', help: message.metricHelp.live.elections, needs: ['leader'] },
  nodes_down: { unit: 'count', help: message.metricHelp.live.nodesDown },
} satisfies Record<string, LiveMeaning>
export type LiveMetric = keyof typeof live

export const liveMetrics: Record<LiveMetric, LiveMeaning> = live
export const liveMetricNames = Object.keys(liveMetrics) as LiveMetric[]

/** Events that a fault can wait for. */
export const startEvents = {
  'leader elected': message.metricHelp.events.leaderElected,
  'leader lost': message.metricHelp.events.leaderLost,
} as const
export const startEventNeeds: readonly Capability[] = ['raft']
