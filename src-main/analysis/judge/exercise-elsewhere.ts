/**
 * Whether requests have met a fault on services that ran elsewhere, where no tap has seen their calls.
 *
 * The journal shows that a fault was injected, but not that a call passed it: a caller may bypass the proxy, or keep a
 * connection that the fault misses. What remains are the calls in the plan, and what the clients saw.
 */
import { message } from '@shared/languages/message'
import { inOrder } from '@shared/plan/expand'
import { faultOf } from '@shared/plan/faults'
import { linksToCalled } from '@shared/plan/faults/single-calls'
import type { FaultSpec, Plan } from '@shared/plan/plan'
import type { DrawnTarget } from '@shared/plan/schedule'
import { dials, reachedFrom, serviceOf } from '@shared/plan/topology/services'
import type { FaultResult } from '@shared/run/report'
import { binomialTail } from '@shared/stats/binomial'
import { ascending, quantile } from '@shared/stats/quantiles'
import { type FaultFinding, inForce } from './faults'
import { gapsBetween, type Interval } from './intervals'
import { FALSE_OUTAGES_MAX } from './recovery'
import { type Request, requestsIn } from './requests'
import type { TimedRun } from './timed-run'

const say = message.exercise

/** Without a fault, this share of the requests is slower than the usual time. */
const SLOW_SHARE = 0.1

/** Returns the faults, with the reason at each one that no request is shown to have met. */
export function withExerciseElsewhere(faults: readonly FaultFinding[], plan: Plan, run: TimedRun): FaultFinding[] {
  const reachable = reachableServices(plan, run)
  const draws = new Map(inOrder(plan, run.header.seed).map(({ spec, drawn }) => [spec.id, drawn]))
  const doubtAbout = (finding: FaultFinding): Pick<FaultResult, 'not_shown' | 'unexercised'> => {
    const { spec, result } = finding
    if (result.not_shown !== undefined || wasFelt(finding, faults, run)) return {}
    const drawn = draws.get(spec.id)!
    const needed = servicesThatMeet(spec, drawn, plan)
    if (needed.length > 0 && needed.every((name) => name !== undefined && !reachable.has(name)))
      return { not_shown: say.noRequestTo(needed[0]!), unexercised: true }
    const isStated = run.events.some((event) => event.kind === 'fault' && event.id === spec.id && event.isStated)
    return !isStated && canMissCalls(spec, drawn, plan) ? { not_shown: say.notFelt } : {}
  }
  return faults.map((finding) => ({ ...finding, result: { ...finding.result, ...doubtAbout(finding) } }))
}

/** Returns the services that the plan's calls lead to from the requests that were sent. */
function reachableServices({ cluster, workload }: Plan, { requests }: TimedRun): Set<string> {
  const sent = new Set(requests.map(({ op }) => op))
  const asked = workload.requests.filter(({ name }) => sent.has(name))
  const entries = cluster.services.filter(({ name }) => asked.some(({ to }) => to === name))
  return new Set(Array.from(reachedFrom(cluster, entries), ({ name }) => name))
}

/**
 * Returns the services in which a request can meet a fault: the callers on its links, or else those of its nodes.
 * `undefined` stands for a node that only a run could assign to a service, such as `same#1`.
 */
function servicesThatMeet(spec: FaultSpec, drawn: DrawnTarget, { cluster }: Plan): (string | undefined)[] {
  const links = faultOf(spec.fault).hook ? linksToCalled(drawn) : drawn.links
  const callers = links.flatMap(({ from, to }) => [
    ...(dials(cluster, from, to) ? [from] : []),
    ...(dials(cluster, to, from) && !faultOf(spec.fault).hook ? [to] : []),
  ])
  return (callers.length > 0 ? callers : drawn.nodes).map((node) => serviceOf(cluster, node)?.name)
}

/** Whether a fault acts on links between services. A partition counts once it is applied, as it does in a cluster. */
const canMissCalls = ({ fault }: FaultSpec, { links }: DrawnTarget, { cluster }: Plan): boolean =>
  fault !== 'partition' && links.some(({ from, to }) => serviceOf(cluster, from) !== serviceOf(cluster, to))

/** Whether requests began to fail, or were slower, while this fault alone was in force. */
export function wasFelt({ spec, result }: FaultFinding, faults: readonly FaultFinding[], run: TimedRun): boolean {
  const force = inForce(result, run.horizonMs)
  if (force === null) return false
  const others = faults.flatMap((other) =>
    other.result === result ? [] : (inForce(other.result, run.horizonMs) ?? []),
  )
  const alone = gapsBetween(others, force)
  // An onset is attributed to a fault until the next one begins, even if this one has ended.
  const { onset_ms: onsetMs } = result
  if (onsetMs !== null && alone.some(({ fromMs, toMs }) => onsetMs >= fromMs && onsetMs < toMs)) return true
  // For a fault on calls, an engine adds a proxy that also slows the calls that it misses.
  if (faultOf(spec.fault).hook) return false
  const calm = gapsBetween([force, ...others], run.measured)
  return [...Map.groupBy(run.requests, ({ op }) => op).values()].some((own) =>
    isSlower(timesIn(own, alone), timesIn(own, calm), spec),
  )
}

const timesIn = (requests: readonly Request[], intervals: readonly Interval[]): Float64Array =>
  ascending(
    intervals.flatMap((interval) => requestsIn(requests, interval).flatMap(({ responseMs }) => responseMs ?? [])),
  )

/**
 * Whether more requests were clearly slow than chance explains: by half of the fault's delay, or twice as slow as usual
 * if it has none. A slow request that is still good causes no onset.
 */
function isSlower(duringMs: Float64Array, calmMs: Float64Array, { values: { latency } }: FaultSpec): boolean {
  const usualMs = quantile(calmMs, 1 - SLOW_SHARE)
  if (usualMs === null) return false
  const limitMs = usualMs + (typeof latency === 'number' ? latency / 2 : usualMs)
  const slow = duringMs.filter((ms) => ms > limitMs).length
  // Few calm requests say little about the usual time.
  const chance = Math.max(SLOW_SHARE, 1 / (calmMs.length + 1))
  return slow > 0 && binomialTail(slow, duringMs.length, chance) <= FALSE_OUTAGES_MAX
}
