/** Finds conditions of guards and of a fault's `when` that can't come true in the plan's run, or that always are. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { isMet } from '../../yaml/condition'
import { has } from '../capabilities'
import type { LiveCondition } from '../expectations/condition'
import { liveMetrics } from '../expectations/metrics'
import { longestSettlingMs } from '../load/loads'
import type { LiveMetric, Plan } from '../plan'
import type { EntryPaths, Source } from '../../yaml/source'
import { formatDuration, formatPercentage, formatRate } from '../../yaml/units'
import { LATENCY_WINDOW, P99_REQUESTS_MIN } from '../expectations/latency-window'
import { phaseTimes, planDurationMs } from '../time/phases'
import { peakRatePerS } from './capacity'

const { conditions } = message.planChecks

export function checkLiveConditions(plan: Plan, entryPaths: EntryPaths, source: Source): void {
  if (['phases', 'load', 'cluster', 'guards', 'timeline'].some((path) => source.isBroken(path))) return
  plan.guards.forEach((guard, index) => {
    const runMs = planDurationMs(plan)
    const wrong = guard.forMs < runMs ? problemOf(guard, plan) : conditions.runTooShort(formatDuration(runMs))
    if (wrong !== null) source.warn(`guards[${index}].when`, conditions.ofGuard(wrong))
  })
  for (const { id, when, phase } of plan.timeline) {
    if (when === null) continue
    const { fromMs, toMs } = phaseTimes(plan).find((times) => times.phase === phase)!
    const waitMs = when.withinMs ?? toMs - fromMs
    const ofMetric = when.kind === 'metric' ? problemOf(when, plan) : null
    const wrong = when.forMs < waitMs ? ofMetric : conditions.waitTooShort(formatDuration(waitMs))
    if (wrong !== null) source.warn(`${entryPaths.get(id)!}.when`, conditions.ofFault(wrong))
  }
}

/** Requests arrive at random, so their number in the window is sometimes a quarter below its mean. */
const MARGIN = 1.25

function problemOf(condition: LiveCondition, plan: Plan): Message | null {
  const { metric } = condition
  const ratePerS = peakRatePerS(plan)
  if (metric.endsWith('.p99') && (ratePerS * LATENCY_WINDOW.mostMs) / 1_000 < MARGIN * P99_REQUESTS_MIN)
    return conditions.tooFewRequests(
      metric,
      P99_REQUESTS_MIN,
      formatDuration(LATENCY_WINDOW.mostMs),
      formatRate(ratePerS),
    )
  const { most, why = null } = highestOf(metric, plan)
  const isAlways = isMet(condition, 0, most)
  if (isAlways === null) return null
  if (isAlways) return conditions.alwaysMet(metric, condition.relation, formatLimit(metric, condition.value))
  const isBelow = condition.value <= 0 && condition.relation !== '>'
  const bound = most === 0 ? 'always' : isBelow ? 'never below' : 'never above'
  return conditions.neverMet(metric, bound, formatLimit(metric, isBelow ? 0 : most), isBelow ? null : why)
}

/**
 * Returns the highest value that a metric can have in this run, and the reason if it isn't obvious. The lowest one is
 * always 0.
 */
function highestOf(metric: LiveMetric, plan: Plan): { most: number; why?: Message } {
  const { cluster, loads, timeline, monkey } = plan
  const longestMs = longestSettlingMs(plan)
  switch (metric) {
    case 'availability':
      return { most: 1 }
    case 'latency.p50':
    case 'latency.p99':
    case 'response.p50':
    case 'response.p99':
      return { most: longestMs, why: conditions.clientsGiveUp }
    case 'overdue':
      return longestMs > 1_000
        ? { most: Infinity }
        : { most: 0, why: conditions.clientsGiveUpAfter(formatDuration(longestMs)) }
    case 'pool_queue': {
      const hasPool =
        loads.some(({ client }) => client.pool !== null) ||
        [...timeline, ...(monkey?.faults ?? [])].some(({ fault }) => fault === 'pool')
      return hasPool ? { most: Infinity } : { most: 0, why: conditions.noPool }
    }
    case 'loop_lag':
      // Such nodes only report whether their heartbeats were late.
      return has(plan, 'node-reports') && !has(plan, 'event-loop')
        ? { most: 2 * cluster.raft.heartbeatMs, why: conditions.etcdLateHeartbeats }
        : { most: Infinity }
    case 'leaderless':
      return { most: planDurationMs(plan), why: conditions.runEnds }
    case 'nodes_down':
      return { most: cluster.nodes.length }
    default:
      return { most: Infinity }
  }
}

function formatLimit(metric: LiveMetric, value: number): string {
  const { unit } = liveMetrics[metric]
  return unit === 'duration'
    ? formatDuration(value)
    : unit === 'ratio'
      ? formatPercentage(value)
      : unit === 'rate'
        ? formatRate(value)
        : String(value)
}
