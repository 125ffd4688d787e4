/** Measures each metric of `src-shared/plan/expectations/metrics.ts` in a run with a load. */
import { byCheck, type CheckName } from '@shared/plan/expectations/data-checks'
import { isOfLifeCycle, type LifeCycleMetric } from '@shared/plan/expectations/life-cycle'
import { metrics } from '@shared/plan/expectations/metrics'
import type { Expectation, Metric } from '@shared/plan/plan'
import type { Percentile } from '@shared/run/figures/response'
import { isWrongAnswer } from '@shared/run/figures/wrong-answer'
import type { ExpectationResult, FaultResult } from '@shared/run/report'
import { largest } from '@shared/stats/quantiles'
import { requestAvailability, sliceAvailability, unavailability, userUptimeIn } from '../availability'
import type { FaultFinding } from '../faults'
import { attemptsPerOperation, effortOf } from '../goodput'
import { clip, type Interval, lengthMs, totalAndLongest } from '../intervals'
import { countElections, hasLeaders } from '../leadership'
import { perRequest } from '../links/links'
import { abandonedCalls, earlyRetries } from '../links/needless'
import { countIn, type SeenLink, unseenIn } from '../links/seen'
import { isFailed, isOk, isSent, latency, percentileOf, type Request, requestsIn, responsesMs } from '../requests'
import { measureLifeCycle } from '../services/life-cycle'
import { isAboutFindings, type FindingMetric } from './findings'
import { exactly, NO_VALUE, type MetricObservation } from './observation'
import { catchUpOf, observeRecovery, slowestOf } from './recovery-times'
import { type Findings, faultFindingsOfEntry, type Records, type Scope, scopeOf } from './scope'

/** @param withUnsent as in `scopeOf` */
export function observe(expectation: Expectation, findings: Findings, withUnsent = false): MetricObservation {
  const { metric } = expectation
  if (isAboutFindings(metric)) return NO_VALUE
  if (isOfLifeCycle(metric)) return ofLifeCycle(metric, expectation, findings)
  // A link that has carried nothing has no value: the caller may have reached the service in another way.
  const seen = findings.links.find((one) => one.link === expectation.link && hasCarried(one, metric))
  const measure: Record<Exclude<Metric, FindingMetric | LifeCycleMetric>, (scope: Scope) => MetricObservation> = {
    availability: (scope) => exactly(requestAvailability(scope.requests, findings.good)),
    'availability.slices': ({ requests, intervals }) =>
      exactly(sliceAvailability(requests, findings.good, intervals, findings.plan.slos[0]?.objective ?? null)),
    'availability.uptime': ({ requests, intervals }) =>
      exactly(userUptimeIn(intervals, requests, findings.good, findings.plan)),
    'latency.p50': latencyOf('p50'),
    'latency.p90': latencyOf('p90'),
    'latency.p95': latencyOf('p95'),
    'latency.p99': latencyOf('p99'),
    'latency.p999': latencyOf('p999'),
    'latency.max': latencyOf('max'),
    'response.p50': responseOf('p50'),
    'response.p90': responseOf('p90'),
    'response.p95': responseOf('p95'),
    'response.p99': responseOf('p99'),
    'response.p999': responseOf('p999'),
    'response.max': responseOf('max'),
    recovery: () => observeRecovery(expectation, findings, (fault) => fault.result.effective_ms),
    'recovery.from_heal': () => observeRecovery(expectation, findings, (fault) => fault.result.undone_ms),
    caught_up: () => slowestOf(expectation, findings, ({ result }) => catchUpOf(result, findings.run)),
    'unavailability.longest': ({ intervals, requests }) =>
      exactly(
        largest(
          intervals.map(
            (interval) => unavailability(requestsIn(requests, interval), findings.good, interval)?.longest ?? null,
          ),
        ),
      ),
    'leaderless.longest': ({ intervals }) =>
      exactly(totalAndLongest(intervals.flatMap((interval) => clip(findings.leaderless, interval))).longest),
    'leaderless.total': ({ intervals }) =>
      exactly(totalAndLongest(intervals.flatMap((interval) => clip(findings.leaderless, interval))).total),
    elections: ({ intervals }) =>
      exactly(
        hasLeaders(findings.run.events)
          ? sum(intervals.map((interval) => countElections(findings.run.events, interval)))
          : null,
      ),
    goodput: ({ intervals, requests }) =>
      exactly(effortOf(requests, findings.good, sum(intervals.map(lengthMs))).good_per_s),
    attempts: ({ requests }) => exactly(attemptsPerOperation(requests)),
    calls: (scope) => perRequestOn(seen, scope, (link, interval) => countIn(link.callsMs, interval)),
    connections: (scope) => perRequestOn(seen, scope, connectionsIn),
    early_retries: ({ intervals }) => exactly(seen ? earlyRetries(seen.link, intervals, findings) : null),
    abandoned_calls: ({ intervals }) => exactly(seen ? abandonedCalls(seen.link, intervals, findings) : null),
    wrong_answers: ({ requests }) => exactly(requests.length === 0 ? null : requests.filter(isWrongAnswer).length),
    failures: ({ requests }) => exactly(requests.length === 0 ? null : requests.filter((one) => !isOk(one)).length),
    ...byCheck((name) => () => resultOfCheck(name, findings)),
    check: () => exactly(findings.checks.checks?.find(({ name }) => name === expectation.check)?.verdict ?? null),
    slo: () => metOrMissed(findings.slos.find(({ name }) => name === expectation.slo)?.met ?? null),
  }
  const needsNoScope = !metrics[expectation.metric].narrowedBy.includes('phase')
  const hasWeakerFault =
    expectation.fault !== null &&
    faultFindingsOfEntry(expectation.fault, findings).some(({ result }) => result.size?.isWeaker)
  if (hasWeakerFault) return NO_VALUE
  const scope = scopeOf(expectation, findings, withUnsent)
  return scope === null && !needsNoScope ? NO_VALUE : measure[metric](scope ?? { intervals: [], requests: [] })
}

export function ofLifeCycle(metric: LifeCycleMetric, { fault }: Expectation, records: Records): MetricObservation {
  const resultsOf = (some: readonly FaultFinding[]): FaultResult[] => some.map(({ result }) => result)
  const own = resultsOf(fault === null ? records.faults : faultFindingsOfEntry(fault, records))
  const { places, value, atLeast } = measureLifeCycle(metric, own, { ...records, faults: resultsOf(records.faults) })
  const coverage = { ...(places.length > 0 && { places }), ...(atLeast !== null && { at_least: atLeast }) }
  return { value, atLeast, coverage }
}

/** A count of 0 says nothing about a run without requests. */
function resultOfCheck(name: CheckName, { checks, run }: Findings): MetricObservation {
  const result = checks[name] ?? null
  if (typeof result === 'number') return run.requests.length === 0 ? NO_VALUE : exactly(result)
  return exactly(result && result.verdict)
}

const hasCarried = ({ callsMs, background, traffic }: SeenLink, metric: Metric): boolean =>
  (metric === 'connections' ? traffic.length : callsMs.length + background.callsMs.length) > 0

const connectionsIn = ({ traffic }: SeenLink, { fromMs, toMs }: Interval): number =>
  sum(traffic.map(({ atMs, connections }) => (atMs >= fromMs && atMs < toMs ? connections : 0)))

function perRequestOn(
  link: SeenLink | undefined,
  { intervals, requests }: Scope,
  count: (link: SeenLink, interval: Interval) => number,
): MetricObservation {
  if (link === undefined) return NO_VALUE
  const value = perRequest(sum(intervals.map((interval) => count(link, interval))), requests.filter(isSent).length)
  if (value === null || unseenIn(link, intervals) === undefined) return exactly(value)
  return { value: null, atLeast: value, coverage: { at_least: value } }
}

function latencyOf(percentile: Percentile): (scope: Scope) => MetricObservation {
  return ({ requests }) => {
    const { [percentile]: value = null, unanswered, failed } = latency(requests)
    const isOnFailure = value !== null && !requests.some((request) => isOk(request) && request.latencyMs === value)
    return {
      ...exactly(value),
      coverage: { unanswered, failed, ...failuresIn(requests), ...(isOnFailure && { on_failure: true }) },
    }
  }
}

/** A request whose end was not recorded may have taken any time, so the percentile then lies between two bounds. */
function responseOf(percentile: Percentile): (scope: Scope) => MetricObservation {
  return ({ requests }) => ({
    value: percentileOf(responsesMs(requests), percentile),
    atLeast: percentileOf(responsesMs(requests, 0), percentile),
    coverage: failuresIn(requests),
  })
}

function failuresIn(requests: readonly Request[]): Pick<ExpectationResult, 'failed_share'> {
  const failed = requests.filter(isFailed).length
  return failed === 0 ? {} : { failed_share: failed / requests.length }
}

const metOrMissed = (isMet: boolean | null): MetricObservation =>
  exactly(isMet === null ? null : isMet ? 'met' : 'missed')

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0)
