/** Finds conditions of guards and of a fault's `when` that can't come true in the plan's run, or that always are. */
import type { Text } from '../languages/text'
import { LATENCY_WINDOW, P99_REQUESTS_MIN } from '../run/latency'
import { peakRatePerS } from './capacity'
import { isMet, type LiveCondition } from './condition'
import { liveMetrics } from './metrics'
import { longestSettlingMs } from './loads'
import { phaseTimes, planDurationMs } from './phases'
import type { LiveMetric, Plan } from './plan'
import type { EntryPaths, Source } from './source'
import { formatDuration, formatPercentage, formatRate } from './units'

export function checkLiveConditions(plan: Plan, entryPaths: EntryPaths, source: Source): void {
  if (['phases', 'load', 'cluster', 'guards', 'timeline'].some((path) => source.isBroken(path))) return
  plan.guards.forEach((guard, index) => {
    const wrong = whyTooLong(guard.forMs, planDurationMs(plan), 'the run') ?? problemOf(guard, plan)
    if (wrong !== null) source.warn(`guards[${index}].when`, `this guard ${wrong}`)
  })
  for (const { id, when, phase } of plan.timeline) {
    if (when === null) continue
    const { fromMs, toMs } = phaseTimes(plan).find((times) => times.phase === phase)!
    const wrong =
      whyTooLong(when.forMs, when.withinMs ?? toMs - fromMs, 'the wait for it') ??
      (when.kind === 'metric' ? problemOf(when, plan) : null)
    if (wrong !== null) source.warn(`${entryPaths.get(id)!}.when`, `this condition ${wrong}`)
  }
}

const whyTooLong = (forMs: number, withinMs: number, period: string): string | null =>
  forMs < withinMs ? null : `can't trigger, because ${period} lasts only ${formatDuration(withinMs)}`

/** Requests arrive at random, so their number in the window is sometimes a quarter below its mean. */
const MARGIN = 1.25

function problemOf(condition: LiveCondition, plan: Plan): string | null {
  const { metric } = condition
  if (metric.endsWith('.p99') && (peakRatePerS(plan) * LATENCY_WINDOW.mostMs) / 1_000 < MARGIN * P99_REQUESTS_MIN) {
    return `will hardly ever trigger: ${metric} needs ${P99_REQUESTS_MIN} requests within ${formatDuration(LATENCY_WINDOW.mostMs)}, and the load has ${formatRate(peakRatePerS(plan))}`
  }
  const { most, why } = highestOf(metric, plan)
  const isAlways = isMet(condition, 0, most)
  if (isAlways === null) return null
  if (isAlways) return `triggers at once: ${metric} is always ${condition.relation} ${textOf(metric, condition.value)}`
  const isBelow = condition.value <= 0 && condition.relation !== '>'
  const limit =
    most === 0
      ? `always ${textOf(metric, 0)}`
      : isBelow
        ? `never below ${textOf(metric, 0)}`
        : `never above ${textOf(metric, most)}`
  return `can't trigger: ${metric} is ${limit}${why === undefined || isBelow ? '' : `, because ${why}`}`
}

/**
 * Returns the highest value that a metric can have in this run, and the reason if it isn't obvious. The lowest one is
 * always 0.
 */
function highestOf(metric: LiveMetric, plan: Plan): { most: number; why?: Text } {
  const { cluster, loads, timeline, monkey } = plan
  const longestMs = longestSettlingMs(plan)
  switch (metric) {
    case 'availability':
      return { most: 1 }
    case 'latency.p50':
    case 'latency.p99':
    case 'response.p50':
    case 'response.p99':
      return { most: longestMs, why: 'clients give up then' }
    case 'overdue':
      return longestMs > 1_000
        ? { most: Infinity }
        : { most: 0, why: `clients give up after ${formatDuration(longestMs)}` }
    case 'pool_queue': {
      const hasPool =
        loads.some(({ client }) => client.pool !== null) ||
        [...timeline, ...(monkey?.faults ?? [])].some(({ fault }) => fault === 'pool')
      return hasPool ? { most: Infinity } : { most: 0, why: 'no client group has a pool' }
    }
    case 'loop_lag':
      // etcd only reports whether its heartbeats were late.
      return cluster.system === 'etcd'
        ? { most: 2 * cluster.raft.heartbeatMs, why: 'etcd only reports that heartbeats were late' }
        : { most: Infinity }
    case 'leaderless':
      return { most: planDurationMs(plan), why: 'the run ends then' }
    case 'nodes_down':
      return { most: cluster.nodes.length }
    default:
      return { most: Infinity }
  }
}

function textOf(metric: LiveMetric, value: number): string {
  const { unit } = liveMetrics[metric]
  return unit === 'duration'
    ? formatDuration(value)
    : unit === 'ratio'
      ? formatPercentage(value)
      : unit === 'rate'
        ? formatRate(value)
        : String(value)
}
