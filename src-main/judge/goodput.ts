/**
 * Goodput (good requests per second) and its cost in attempts, for the whole run and before, during and after each
 * fault.
 */
import type { DegradedReads, Effort, EffortInterval, Goodput } from '@shared/run/figures/goodput'
import type { FaultResult } from '@shared/run/report'
import { ascending, quantile } from '@shared/stats/quantiles'
import { inForce } from './faults'
import { type Interval, lengthMs, roundToUs } from './intervals'
import { type Good, latency, type Request, requestsIn, response } from './requests'
import type { TimedRun } from './timed-run'

export function goodput(run: TimedRun, good: Good, faults: readonly FaultResult[]): Goodput {
  const stretches = partsOf(faults, run)
    .filter((interval) => lengthMs(interval) > 0)
    .map(({ part, fault, ...interval }): EffortInterval => {
      const requests = requestsIn(run.requests, interval)
      const span = { from_ms: roundToUs(interval.fromMs), to_ms: roundToUs(interval.toMs) }
      const times = { latency_ms: latency(requests), response_ms: response(requests) }
      return { part, fault, ...span, ...effortOf(requests, good, lengthMs(interval)), ...times }
    })
  const requests = requestsIn(run.requests, run.measured)
  return { ...effortOf(requests, good, lengthMs(run.measured)), attempts: attemptsOf(requests), stretches }
}

export function effortOf(requests: readonly Request[], good: Good, durationMs: number): Effort {
  const perS = (count: number): number => (durationMs === 0 ? 0 : roundToThousandths((count / durationMs) * 1e3))
  return {
    asked_per_s: perS(requests.length),
    good_per_s: perS(requests.filter(good).length),
    attempts_per_operation: attemptsPerOperation(requests),
  }
}

export function attemptsPerOperation(requests: readonly Request[]): number | null {
  return requests.length === 0 ? null : roundToThousandths(attemptsOf(requests) / requests.length)
}

/** Counts the reads that a node answered from its own, possibly stale state; empty without such reads. */
export function degradedReads(requests: readonly Request[]): { degraded?: DegradedReads } {
  const reads = requests.flatMap(({ degraded }) => degraded ?? [])
  if (reads.length === 0) return {}
  const ages = ascending(reads.flatMap(({ staleness_ms: age }) => age ?? []))
  return {
    degraded: {
      reads: reads.length,
      share: reads.length / requests.length,
      staleness_ms: { p50: quantile(ages, 0.5), max: ages.at(-1) ?? null },
    },
  }
}

/** "After" a fault lasts until the next fault takes effect, or until the horizon. */
function partsOf(
  faults: readonly FaultResult[],
  { horizonMs, phases }: TimedRun,
): (Pick<EffortInterval, 'part' | 'fault'> & Interval)[] {
  return [
    { part: 'before', fault: null, ...phases.baseline },
    ...faults.flatMap((result) => {
      const during = inForce(result, horizonMs)
      if (during === null) return []
      const next = faults.flatMap(({ effective_ms: at }) => (at !== null && at > during.toMs ? at : []))
      return [
        { part: 'during' as const, fault: result.id, ...during },
        { part: 'after' as const, fault: result.id, fromMs: during.toMs, toMs: Math.min(horizonMs, ...next) },
      ]
    }),
  ]
}

const attemptsOf = (requests: readonly Request[]): number => requests.reduce((sum, { attempts }) => sum + attempts, 0)
const roundToThousandths = (value: number): number => Math.round(value * 1e3) / 1e3
