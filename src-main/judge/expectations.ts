/** Compares the plan's expectations with the measured values. `evidence.ts` derives the verdict from the results. */
import { isMet } from '@shared/plan/expectations/condition'
import { byCheck, type CheckName, type CheckResults } from '@shared/plan/expectations/data-checks'
import { isOfLifeCycle, type LifeCycleMetric } from '@shared/plan/expectations/life-cycle'
import { metrics } from '@shared/plan/expectations/metrics'
import { requestsMeantBy } from '@shared/workload/workload'
import type { Expectation, Metric, Plan } from '@shared/plan/plan'
import type { Effects, FindingKind } from '@shared/call-by-call/effects'
import type { Percentile } from '@shared/run/figures/response'
import type { SloResult } from '@shared/run/figures/slo'
import { isWrongAnswer } from '@shared/run/figures/wrong-answer'
import { type ExpectationResult, type FaultResult, withoutNegativeTime } from '@shared/run/report'
import { largest } from '@shared/stats/quantiles'
import { requestAvailability, sliceAvailability, unavailability, userUptimeIn } from './availability'
import { type FaultFinding, inForce } from './faults'
import { attemptsPerOperation, effortOf } from './goodput'
import { requestsOf } from './groups'
import { type Hit, requestsCountedIn } from './in-flight'
import { clip, type Interval, lengthMs, merged, roundToUs, totalAndLongest } from './intervals'
import { countElections, hasLeaders } from './leadership'
import { perRequest } from './links/links'
import { abandonedCalls, earlyRetries } from './links/needless'
import { countIn, type SeenLink, unseenIn } from './links/seen'
import {
  type Good,
  isFailed,
  isOk,
  isSent,
  latency,
  percentileOf,
  type Request,
  requestsIn,
  responsesMs,
} from './requests'
import { measureLifeCycle } from './services/life-cycle'
import type { TimedRun } from './timed-run'

/** The judge's results on which expectations are evaluated. */
export interface Findings {
  plan: Plan
  run: TimedRun
  good: Good
  slos: SloResult[]
  faults: FaultFinding[]
  /** time without an effective leader, within the measured time */
  leaderless: Interval[]
  checks: CheckResults
  links: readonly SeenLink[]
  hits: readonly Hit[]
}

export function judgeExpectations(expectations: readonly Expectation[], findings: Findings): ExpectationResult[] {
  return expectations.map((expectation) => {
    const { observation, held, unsent } = judged(expectation, findings)
    const { metric, slo, check = null, fault, during, phase, op, group, link } = expectation
    return withoutNegativeTime({
      metric,
      ...Object.fromEntries(
        Object.entries({ slo, check, fault, during, phase, op, group, link }).filter(([, value]) => value !== null),
      ),
      expected: expectation.is,
      observed: observation.value,
      ...(held === true && isAboutUnexercised(expectation, findings) ? { held: null, unexercised: true } : { held }),
      ...observation.coverage,
      ...(unsent && { with_unsent: unsent }),
    })
  })
}

interface Judged {
  observation: Observation
  held: boolean | null
  unsent?: ExpectationResult['with_unsent']
}

/** The time in which requests were not sent would count against them in these metrics, so they count as good. */
const BY_TIME: readonly Metric[] = ['unavailability.longest', 'availability.uptime', 'goodput']

/**
 * A request that a failed login has kept from being sent says nothing about its route. So it can't miss a limit by `op`.
 * But such a limit is met only if it also is with these requests as failures.
 */
function judged(expectation: Expectation, findings: Findings): Judged {
  const verdictOf = (observation: Observation): Judged => ({ observation, held: isHeld(observation, expectation) })
  const ofUsers = expectation.op === null ? [] : (scopeOf(expectation, findings, true)?.requests ?? [])
  const unsent = ofUsers.filter((request) => !isSent(request) && request.op !== expectation.op)
  if (unsent.length === 0) return verdictOf(observe(expectation, findings))
  const excused = new Set(unsent)
  const lenient = { ...findings, good: (request: Request) => excused.has(request) || findings.good(request) }
  const isByTime = BY_TIME.includes(expectation.metric) && unsent.length < ofUsers.length
  const own = verdictOf(isByTime ? observe(expectation, lenient, true) : observe(expectation, findings))
  const worst = verdictOf(observe(expectation, findings, true))
  const isKnown = own.held === false || (own.held === true && worst.held === true)
  const held = worst.held === true && isAboutUnexercised(expectation, findings) ? null : worst.held
  return {
    ...(isKnown ? own : verdictOf(NO_VALUE)),
    unsent: { requests: unsent.length, login: unsent[0]!.op, observed: worst.observation.value, held },
  }
}

/** The kind of findings that each metric counts; null = all. */
const COUNTED = {
  'effects.findings': null,
  'effects.lost': 'lost',
  'effects.half_done': 'half-done',
  'effects.done_twice': 'done-twice',
  'effects.wrong_answers': 'wrong-answer',
} as const satisfies Partial<Record<Metric, FindingKind | null>>
type FindingMetric = keyof typeof COUNTED

const isAboutFindings = (metric: Metric): metric is FindingMetric => metric in COUNTED

/** The same for a run that goes call by call, which has no load. */
export const judgeEffectExpectations = (expectations: readonly Expectation[], effects: Effects): ExpectationResult[] =>
  expectations.map((expectation) => {
    const { metric, is: expected } = expectation
    const observation = isAboutFindings(metric) ? countOfFindings(effects, COUNTED[metric]) : NO_VALUE
    const held = isHeld(observation, expectation)
    return { metric, expected, observed: observation.value, held, ...observation.coverage }
  })

/** Whether no request has met any of the faults that an expectation covers. */
function isAboutUnexercised({ fault, phase }: Expectation, findings: Findings): boolean {
  const faults = fault === null ? findings.faults : findingsOf(fault, findings)
  const isBefore = phase === 'warmup' || phase === 'baseline'
  return !isBefore && faults.length > 0 && faults.every(({ result }) => result.unexercised)
}

/**
 * A lower bound is enough to show that an upper limit is exceeded or that a lower limit is met. A recovery before the
 * fault's end counts as 0, unless the condition asks for an earlier one, as `< 0s` and `<= -500ms` do.
 */
function isHeld({ value, atLeast }: Observation, expectation: Expectation): boolean | null {
  if (value === 'unknown') return null // the verdict of a check is shown, but decides nothing
  const { relation, value: limit } = expectation
  const isSigned = Number(limit) < 0 || (limit === 0 && relation === '<')
  const counted = (one: number | string) => (typeof one === 'number' && !isSigned ? Math.max(0, one) : one)
  if (value !== null) return isMet(expectation, counted(atLeast ?? value), counted(value))
  return atLeast === null ? null : isMet(expectation, counted(atLeast), Infinity)
}

/** The measured value of one metric. */
interface Observation {
  /** null = no value */
  value: number | string | null
  /** a lower bound if there is no value, as for a censored recovery, or if the value is an upper one; null = none */
  atLeast: number | null
  /** only for a latency, a response time, calls or the life cycle */
  coverage?: Pick<ExpectationResult, 'unanswered' | 'failed' | 'failed_share' | 'on_failure' | 'at_least' | 'places'>
}

const NO_VALUE: Observation = { value: null, atLeast: null }

function observe(expectation: Expectation, findings: Findings, withUnsent = false): Observation {
  const { metric } = expectation
  if (isAboutFindings(metric)) return NO_VALUE
  if (isOfLifeCycle(metric)) return ofLifeCycle(metric, expectation, findings)
  // A link that has carried nothing has no value: the caller may have reached the service in another way.
  const seen = findings.links.find((one) => one.link === expectation.link && hasCarried(one, metric))
  const measure: Record<Exclude<Metric, FindingMetric | LifeCycleMetric>, (scope: Scope) => Observation> = {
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
    recovery: () => recoveryOf(expectation, findings, (fault) => fault.result.effective_ms),
    'recovery.from_heal': () => recoveryOf(expectation, findings, (fault) => fault.result.undone_ms),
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
    expectation.fault !== null && findingsOf(expectation.fault, findings).some(({ result }) => result.size?.isWeaker)
  if (hasWeakerFault) return NO_VALUE
  const scope = scopeOf(expectation, findings, withUnsent)
  return scope === null && !needsNoScope ? NO_VALUE : measure[metric](scope ?? { intervals: [], requests: [] })
}

type Records = Pick<Findings, 'plan' | 'run'> & { faults: readonly FaultFinding[] }

function ofLifeCycle(metric: LifeCycleMetric, { fault }: Expectation, records: Records): Observation {
  const resultsOf = (some: readonly FaultFinding[]): FaultResult[] => some.map(({ result }) => result)
  const own = resultsOf(fault === null ? records.faults : findingsOf(fault, records))
  const { places, value, atLeast } = measureLifeCycle(metric, own, { ...records, faults: resultsOf(records.faults) })
  const coverage = { ...(places.length > 0 && { places }), ...(atLeast !== null && { at_least: atLeast }) }
  return { value, atLeast, coverage }
}

/** Returns the faults that have harmed a process or a worker, as a missed expectation of the life cycle shows. */
export const harmfulFaults = (records: Records): FaultFinding[] =>
  records.plan.expect.flatMap((one) =>
    one.fault !== null && isOfLifeCycle(one.metric) && isHeld(ofLifeCycle(one.metric, one, records), one) === false
      ? findingsOf(one.fault, records)
      : [],
  )

/** A count of 0 says nothing about a run without requests. */
function resultOfCheck(name: CheckName, { checks, run }: Findings): Observation {
  const result = checks[name] ?? null
  if (typeof result === 'number') return run.requests.length === 0 ? NO_VALUE : exactly(result)
  return exactly(result && result.verdict)
}

/** A run that is not conclusive may have missed findings, so it gives only a lower bound. */
function countOfFindings(effects: Effects, kind: FindingKind | null): Observation {
  const count = effects.findings.filter((one) => !kind || one.kind === kind || one.also_kinds?.includes(kind)).length
  if (effects.inconclusive === null) return exactly(count)
  return count === 0 ? NO_VALUE : { value: null, atLeast: count, coverage: { at_least: count } }
}

/** These metrics relate requests to the time in which they were due, so those in flight when a fault begins stay out. */
const BY_START: readonly Metric[] = [
  'availability.slices',
  'availability.uptime',
  'unavailability.longest',
  'calls',
  'connections',
]

/** The part of the run that an expectation is about. */
interface Scope {
  /** disjoint, in order */
  intervals: Interval[]
  requests: Request[]
}

/**
 * Returns the times of a plan entry's faults, or one phase, or the measured time.
 *
 * @param withUnsent whether `op` also covers the requests that were due under this name, but were never sent
 * @returns null when nothing was measured there
 */
function scopeOf(
  { metric, phase, fault, during, op, group }: Expectation,
  findings: Findings,
  withUnsent: boolean,
): Scope | null {
  const { measured, phases, requests: all } = findings.run
  const whole = phase === null ? measured : phases[phase]
  const intervals = (fault === null ? [whole] : timesOf(fault, during, findings)).filter(
    (interval) => lengthMs(interval) > 0,
  )
  if (intervals.length === 0) return null
  const names = op === null ? null : requestsMeantBy(op, findings.plan.workload)
  const isByStart = fault === null || BY_START.includes(metric)
  const requests = intervals
    .flatMap((interval) =>
      isByStart ? requestsIn(all, interval) : requestsCountedIn(all, interval, findings.good, findings.hits),
    )
    .filter((request) => names === null || names.includes(request.op) || (withUnsent && names.includes(request.dueAs!)))
  return { intervals, requests: group === null ? requests : requestsOf(group, requests, findings.plan) }
}

/** Faults close together share a window; it is returned once. */
function timesOf(fault: string, during: Expectation['during'], findings: Findings): Interval[] {
  return merged(
    findingsOf(fault, findings).flatMap(
      ({ window, result }) => (during === 'fault' ? inForce(result, findings.run.horizonMs) : window) ?? [],
    ),
  )
}

const hasCarried = ({ callsMs, background, traffic }: SeenLink, metric: Metric): boolean =>
  (metric === 'connections' ? traffic.length : callsMs.length + background.callsMs.length) > 0

const connectionsIn = ({ traffic }: SeenLink, { fromMs, toMs }: Interval): number =>
  sum(traffic.map(({ atMs, connections }) => (atMs >= fromMs && atMs < toMs ? connections : 0)))

function perRequestOn(
  link: SeenLink | undefined,
  { intervals, requests }: Scope,
  count: (link: SeenLink, interval: Interval) => number,
): Observation {
  if (link === undefined) return NO_VALUE
  const value = perRequest(sum(intervals.map((interval) => count(link, interval))), requests.filter(isSent).length)
  if (value === null || unseenIn(link, intervals) === undefined) return exactly(value)
  return { value: null, atLeast: value, coverage: { at_least: value } }
}

function latencyOf(percentile: Percentile): (scope: Scope) => Observation {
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
function responseOf(percentile: Percentile): (scope: Scope) => Observation {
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

function recoveryOf(
  expectation: Expectation,
  findings: Findings,
  since: (fault: FaultFinding) => number | null,
): Observation {
  return slowestOf(expectation, findings, (finding) => recoveryOfOne(finding, since(finding)))
}

/** Returns the longest time of all faults, or of one entry's faults. It has no value if one of them has none. */
function slowestOf(
  { fault }: Expectation,
  findings: Findings,
  timeOf: (fault: FaultFinding) => Observation | null,
): Observation {
  const faults = fault === null ? findings.faults : findingsOf(fault, findings)
  return longestOf(faults.map(timeOf).filter((time) => time !== null))
}

/** Returns the longest time. It is only a lower bound if one of them has no value. */
function longestOf(times: readonly Observation[]): Observation {
  const longestMs = largest(times.map(({ value, atLeast }) => (typeof value === 'number' ? value : atLeast)))
  return times.every(({ value }) => value !== null) ? exactly(longestMs) : { value: null, atLeast: longestMs }
}

function recoveryOfOne({ result, restoredNotBeforeMs }: FaultFinding, sinceMs: number | null): Observation {
  if (result.effective_ms === null) return NO_VALUE
  if (result.onset_ms === null) return result.censored_at_ms === null ? exactly(0) : NO_VALUE
  if (sinceMs === null) return NO_VALUE
  // Negative if service was back before the fault was undone. Only `isHeld` uses the sign.
  const lasted = (untilMs: number): number => Math.round((untilMs - sinceMs) * 1e3) / 1e3
  if (result.restored_ms !== null) return exactly(lasted(result.restored_ms))
  return { value: null, atLeast: restoredNotBeforeMs === null ? null : lasted(restoredNotBeforeMs) }
}

function findingsOf(entry: string, findings: Pick<Records, 'faults'>): FaultFinding[] {
  return findings.faults.filter((finding) => finding.spec.entry === entry)
}

const metOrMissed = (isMet: boolean | null): Observation => exactly(isMet === null ? null : isMet ? 'met' : 'missed')

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0)

function exactly(value: number | string | null): Observation {
  return { value, atLeast: null }
}

/**
 * Determines how long nodes need to catch up after a fault, from the log indexes that they report.
 *
 * A node returns when its process starts again, or when the fault is undone if the process never ended. It has caught
 * up when it reports that it has applied the highest commit index that any node had reported before that return. The
 * interval between reports, `observe.every`, limits the precision.
 *
 * @returns the time of the slowest node that a fault affected; null = the fault affects no node, as a change of the
 *   load
 */
function catchUpOf(fault: FaultResult, run: TimedRun): Observation | null {
  const known = new Set(run.events.flatMap((event) => (event.kind === 'node-started' ? event.node : [])))
  const nodes = new Set(fault.targets.flatMap((target) => target.split('->')).filter((node) => known.has(node)))
  if (nodes.size === 0) return fault.effective_ms === null ? NO_VALUE : null
  const each = [...nodes].map((node) => catchUpOfNode(node, fault, run))
  return each.includes(NO_VALUE) ? NO_VALUE : longestOf(each)
}

function catchUpOfNode(node: string, fault: FaultResult, { events, nodeSamples, horizonMs }: TimedRun): Observation {
  const returnedMs = returnOf(node, fault, events)
  if (returnedMs === null || returnedMs >= horizonMs) return NO_VALUE
  let committed = 0
  for (const { atMs, commit = 0 } of nodeSamples) if (atMs <= returnedMs) committed = Math.max(committed, commit)
  if (committed === 0) return NO_VALUE // the system doesn't report its indexes
  const awayAgainMs =
    events.find((event) => event.kind === 'node-exited' && event.node === node && event.atMs > returnedMs)?.atMs ??
    Infinity
  const endMs = Math.min(horizonMs, awayAgainMs)
  const caughtUp = nodeSamples.find(
    (sample) =>
      sample.node === node && sample.atMs > returnedMs && sample.atMs <= endMs && (sample.applied ?? 0) >= committed,
  )
  return caughtUp
    ? exactly(roundToUs(caughtUp.atMs - returnedMs))
    : { value: null, atLeast: roundToUs(endMs - returnedMs) }
}

/**
 * Returns when a node was back for good, in ms since load start; null = it stayed down, or the fault was never undone.
 */
function returnOf(
  node: string,
  { requested_ms: fromMs, undone_ms: undoneMs }: FaultResult,
  events: TimedRun['events'],
): number | null {
  if (fromMs === null) return null
  const last = events.findLast((event) => {
    const isOwn = (event.kind === 'node-started' || event.kind === 'node-exited') && event.node === node
    return isOwn && event.atMs >= fromMs && event.atMs <= (undoneMs ?? Infinity)
  })
  if (last?.kind === 'node-exited') return null
  return last?.atMs ?? undoneMs
}
