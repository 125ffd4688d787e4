/**
 * Adds response times to the result of an earlier version. That had only latencies, in which a failed request counts at
 * its client's time limit. Its verdict and its reported figures stay as they are.
 */
import type { Plan } from '@shared/plan/plan'
import type { LatencyMs } from '@shared/run/figures/latency'
import { failedShareOf, type ResponseMs } from '@shared/run/figures/response'
import type { OperationRecord } from '@shared/run/records/operation'
import {
  type ExpectationResult,
  hadLoad,
  type LoadReport,
  ranElsewhere,
  type Report,
  type ReportModel,
} from '@shared/run/report'
import type { Timeline } from '@shared/run/timeline'
import { chartBins } from './chart-bins'
import { requestsOfGroup } from './groups'
import { goodOf, type Request, requestReader, requestsIn, response } from './requests'

/** Computes the times from the run's operations, for the intervals of its result. */
export function withRecordedTimes(model: ReportModel, plan: Plan, operations: Iterable<OperationRecord>): ReportModel {
  const { report, timeline } = model
  if (!hadLoad(report)) return model
  const all = Array.from(operations, requestReader(plan, ranElsewhere(report)))
  const measured = requestsIn(all, { fromMs: plan.phases.warmupMs, toMs: timeline.toMs })
  const timed = <Part>(part: Part, requests: readonly Request[]) => ({ ...part, response_ms: response(requests) })
  return {
    ...model,
    report: {
      ...timed(report, measured),
      expectations: withFailuresMarked(report, plan),
      groups: report.groups.map((group) => timed(group, requestsOfGroup(group.name, measured, plan))),
      ...(report.goodput && {
        goodput: {
          ...report.goodput,
          stretches: report.goodput.stretches.map((part) =>
            timed(part, requestsIn(all, { fromMs: part.from_ms, toMs: part.to_ms })),
          ),
        },
      }),
    },
    timeline: { ...timeline, ...chartBins(all, goodOf(plan), timeline) },
  }
}

/**
 * Without the records, keeps the latencies of the parts in which no request failed, since these are response times.
 * @param plan null = this version does not accept it
 */
export function withKnownTimes(model: ReportModel, plan: Plan | null): ReportModel {
  const { report, timeline } = model
  if (!hadLoad(report)) return model
  const timed = <Part extends { latency_ms?: LatencyMs }>(part: Part, requests?: Report['requests']): Part => {
    const { latency_ms: latency } = part
    const hasNoFailure = requests ? requests.ok === requests.total : latency?.unanswered === 0
    return latency && hasNoFailure ? { ...part, response_ms: allOk(latency, requests?.total) } : part
  }
  return {
    ...model,
    report: {
      ...timed(report, report.requests),
      expectations: withFailuresMarked(report, plan),
      groups: report.groups.map((group) => timed(group, group.requests)),
      ...(report.goodput && {
        goodput: { ...report.goodput, stretches: report.goodput.stretches.map((part) => timed(part)) },
      }),
    },
    timeline: { ...timeline, bins: withoutMixedTimes(timeline) },
  }
}

function allOk(
  { p50, p90, p95 = null, p99, p999, max, requests: covered = 0 }: LatencyMs,
  requests = covered,
): ResponseMs {
  const times = { p50, p90, p95, p99, p999, max, requests }
  return { all: times, ok: times, failed: response([]).failed }
}

/** Leaves a gap wherever the window of a bin has a failed request. */
function withoutMixedTimes({ bins, availabilityWindowMs }: Timeline): Timeline['bins'] {
  const windowBins = Math.round(availabilityWindowMs / bins.widthMs)
  const failed = bins.fail.map((count, bin) => count + bins.unknown[bin]!)
  const isMixed = (bin: number): boolean => failed.slice(Math.max(0, bin - windowBins + 1), bin + 1).some(Boolean)
  const known = (values: (number | null)[]) => values.map((ms, bin) => (isMixed(bin) ? null : ms))
  return { ...bins, p50: known(bins.p50), p99: known(bins.p99), max: known(bins.max) }
}

/** A latency fell on a failed request if there were any, and it reaches the time limit at which they counted. */
function withFailuresMarked({ expectations, requests }: LoadReport, plan: Plan | null): ExpectationResult[] {
  const limitMs = plan ? Math.min(...plan.loads.map(({ client }) => client.readTimeoutMs)) : 0
  return expectations.map((one) => {
    const { observed, unanswered = 0, fault, phase, op, group } = one
    if (unanswered === 0 || typeof observed !== 'number') return one
    const isOfAll = [fault, phase, op, group].every((part) => part === undefined)
    return {
      ...one,
      ...(isOfAll && { failed_share: failedShareOf(requests)! }),
      ...(observed >= limitMs && { on_failure: true }),
    }
  })
}
