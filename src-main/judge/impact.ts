/** Results of each named request: over the whole run, and while each fault was in force. */
import { requestsSent } from '@shared/workload/workload'
import type { Plan } from '@shared/plan/plan'
import type { ErrorCount, ImpactRow, Period, RequestImpact } from '@shared/run/figures/impact'
import type { FaultResult, RequestResult } from '@shared/run/report'
import { inForce } from './faults'
import { serviceFigures } from './groups'
import { type Hit, requestsCountedIn } from './in-flight'
import { gapsBetween, type Interval, lengthMs, overlap, roundToUs } from './intervals'
import { realEndsOf } from './long-waits'
import { errorOf, type Good, percentileOf, type Request, requestsIn, responsesMs } from './requests'
import type { TimedRun } from './timed-run'

const ERRORS_MAX = 5

/** Returns the names of the requests in the mix, and of others that were sent because these needed them. */
export function namesSent(plan: Plan, { requests, measured }: TimedRun): string[] {
  const sent = new Set(requestsSent(plan).map(({ name }) => name))
  for (const { op } of requestsIn(requests, measured)) sent.add(op)
  return plan.workload.requests.map(({ name }) => name).filter((name) => sent.has(name))
}

export function judgeRequests(plan: Plan, run: TimedRun, good: Good): RequestResult[] {
  const { requests, measured } = run
  const all = requestsIn(requests, measured)
  return namesSent(plan, run).map((name) => {
    const own = all.filter(({ op }) => op === name)
    const errors = errorsOf(own, good).slice(0, ERRORS_MAX)
    return { name, ...serviceFigures(own, good, measured, plan), errors, ...unsentOf(name, all) }
  })
}

export type TimedPeriod = Interval & Pick<Period, 'fault'>

/** Returns the baseline, and the time of each fault whose effect was seen. */
export function periodsOf(faults: readonly FaultResult[], { phases, horizonMs }: TimedRun): TimedPeriod[] {
  const forces = faults.flatMap((result) => {
    const force = inForce(result, horizonMs)
    return force === null ? [] : [{ fault: result.id, ...force }]
  })
  const [calm] = gapsBetween(forces, phases.baseline).toSorted((a, b) => lengthMs(b) - lengthMs(a))
  return [...(calm ? [{ fault: null, ...calm }] : []), ...forces]
}

export const periodOf = ({ fault, fromMs, toMs }: TimedPeriod): Period => ({
  fault,
  from_ms: roundToUs(fromMs),
  to_ms: roundToUs(toMs),
})

/** A fault that ends as the next one begins overlaps it for a moment. That is not worth a word. */
const OVERLAP_SHARE_MIN = 0.05

export function judgeImpact(
  plan: Plan,
  run: TimedRun,
  good: Good,
  hits: readonly Hit[],
  periods: readonly TimedPeriod[],
): ImpactRow[] {
  const names = namesSent(plan, run)
  return periods.map((period) => {
    const counted = requestsCountedIn(run.requests, period, good, hits)
    const others = periods
      .filter((other) => other !== period && lengthMs(overlap(other, period)) > OVERLAP_SHARE_MIN * lengthMs(period))
      .flatMap(({ fault }) => fault ?? [])
    return {
      ...periodOf(period),
      ...(others.length > 0 && { with: others }),
      requests: names.map((name) => {
        const ends = realEndsOf(run.events, period.fault, name)
        return { ...impactOn(name, counted, good), ...(ends.length > 0 && { real_ends: ends }) }
      }),
    }
  })
}

/** @param all the requests of a period, of any name */
export function impactOn(name: string, all: readonly Request[], good: Good): RequestImpact {
  const requests = all.filter(({ op }) => op === name)
  const [total, goodCount] = [requests.length, requests.filter(good).length]
  const times = responsesMs(requests)
  const [error] = errorsOf(requests, good)
  return {
    name,
    total,
    good: goodCount,
    availability: total === 0 ? null : goodCount / total,
    response_ms: { p50: percentileOf(times, 'p50'), p99: percentileOf(times, 'p99'), max: percentileOf(times, 'max') },
    ...(error && { error }),
    ...unsentOf(name, all),
  }
}

function unsentOf(name: string, all: readonly Request[]): Pick<RequestImpact, 'unsent'> {
  const unsent = all.filter(({ dueAs }) => dueAs === name).length
  return unsent === 0 ? {} : { unsent }
}

/** Returns why requests were bad, with the commonest reason first. */
function errorsOf(requests: readonly Request[], good: Good): ErrorCount[] {
  const counts = new Map<string, ErrorCount>()
  for (const request of requests) {
    if (good(request)) continue
    const [{ status }, error] = [request, errorOf(request)]
    const count = counts.get(error) ?? { error, ...(status !== undefined && { status }), requests: 0 }
    count.requests++
    counts.set(error, count)
  }
  return [...counts.values()].sort((a, b) => b.requests - a.requests)
}
