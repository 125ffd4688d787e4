/**
 * Finds the calls that a service should not have made: retries before `Retry-After`, and calls for which nobody waits.
 *
 * The lab adds no header to trace requests. But it knows when the service had a *job*, which is a request of a user or an
 * HTTP call of another service, and how many calls of one route a job makes in the baseline. Only calls that no job can
 * account for are counted, so both figures are lower bounds.
 */
import type { Plan } from '@shared/plan/plan'
import { endsOf } from '@shared/vocabulary/links'
import { traitsOf } from '@shared/protocols/protocols'
import { ascending } from '@shared/stats/quantiles'
import type { FaultFinding } from '../faults'
import { type Interval, lengthMs } from '../intervals'
import type { TimedCall, TimedRun } from '../timed-run'
import { hasLeft } from './timeouts'

interface Records {
  plan: Plan
  run: TimedRun
  faults: readonly FaultFinding[]
}

interface Job extends Interval {
  /** who stopped waiting for its answer; null = nobody */
  leftBy: 'user' | 'service' | null
}

/** The calls of one route or statement, in the order in which they began. */
interface Route {
  calls: TimedCall[]
  /** the most that one job makes in the baseline */
  perJob: number
}

/** The processes that record a job and its calls note them a little apart. */
const SKEW_MS = 2
/** A timer can fire a little early. */
const WAITED_SHARE_MIN = 0.9
/** A service that cancels its calls with their job needs a moment for that. */
const CANCEL_MS = 100
/** With fewer of its calls inside jobs, a route is also used by work in the background. */
const IN_JOBS_SHARE_MIN = 0.9
/** Open calls are counted after this many of the jobs that were given up, evenly spread. */
const MOMENTS_MAX = 100
const ROUTES_MAX = 20
const PER_JOB_MAX = 32

/** Returns how many calls in these times came before the `Retry-After` of an earlier one; null = the records can't tell. */
export function earlyRetries(link: string, times: readonly Interval[], records: Records): number | null {
  const { jobs, routes } = trafficOf(link, records)
  if (jobs.length === 0) return null
  // The service may still work on a job whose sender has left.
  const lasting = jobs.map((job) => (job.leftBy === null ? job : { ...job, toMs: records.run.horizonMs }))
  let early = 0
  for (const { spec } of records.faults) {
    const afterMs = spec.values['retryAfter']
    if (typeof afterMs !== 'number' || afterMs === 0) continue
    for (const { calls, perJob } of routes) {
      const refused = calls.filter(({ fault, atMs }) => fault === spec.id && isIn(times, atMs))
      const attemptsOf = (job: Job): number => 1 + Math.floor(lengthMs(job) / (WAITED_SHARE_MIN * afterMs))
      const { surplus, isInJobs } = assign(refused, lasting, (job) => perJob * attemptsOf(job))
      if (isInJobs) early += surplus
    }
  }
  return early
}

/**
 * Returns the most calls that were open at once, in these times, although the services that wanted them had given up;
 * null = the records can't tell.
 */
export function abandonedCalls(link: string, times: readonly Interval[], records: Records): number | null {
  const { jobs, routes } = trafficOf(link, records)
  if (jobs.length === 0) return null
  const leftMs = ascending(
    jobs.flatMap(({ leftBy, toMs }) => (leftBy === 'service' && isIn(times, toMs + CANCEL_MS) ? toMs : [])),
  )
  const step = Math.ceil(leftMs.length / MOMENTS_MAX)
  let most = 0
  for (let left = leftMs.length; left > 0; left -= step) {
    const ms = leftMs[left - 1]! + CANCEL_MS + SKEW_MS
    const recent = jobs.filter(({ fromMs, toMs }) => fromMs - SKEW_MS <= ms && ms <= toMs + CANCEL_MS)
    for (const { calls, perJob } of routes) {
      const open = calls.filter(({ atMs, tookMs }) => atMs < ms && ms <= atMs + tookMs)
      most = Math.max(most, Math.min(left, withoutJob(open, recent, perJob)))
    }
  }
  return most
}

const isIn = (times: readonly Interval[], ms: number): boolean =>
  times.some(({ fromMs, toMs }) => ms >= fromMs && ms < toMs)

/** Returns how many of the calls none of the jobs can have made. A job can't have made a call that began before it. */
function withoutJob(calls: readonly TimedCall[], jobs: readonly Job[], perJob: number): number {
  let [begun, taken] = [0, 0]
  for (const { atMs } of calls) {
    while (begun < jobs.length && jobs[begun]!.fromMs <= atMs + SKEW_MS) begun++
    if (taken < perJob * begun) taken++
  }
  return calls.length - taken
}

/** Returns the jobs of a link's caller in their order, and the commonest routes that they call in the baseline. */
function trafficOf(link: string, { plan, run }: Records): { jobs: Job[]; routes: Route[] } {
  const [caller] = endsOf(link)
  const names = plan.workload.requests.flatMap(({ name, to }) => (to === caller ? name : []))
  const jobs = run.requests
    .filter(({ op }) => names.includes(op))
    .map((one): Job => ({ fromMs: one.sentMs, toMs: one.settledMs, leftBy: hasLeft(one) ? 'user' : null }))
  const own: TimedCall[] = []
  for (const call of run.calls) {
    if (call.request === undefined || call.isLogin || call.isPushed) continue
    if (call.link === link) own.push(call)
    else if (traitsOf(call.protocol).callsApplication && endsOf(call.link)[1] === caller)
      jobs.push({
        fromMs: call.atMs,
        toMs: call.atMs + call.tookMs,
        leftBy: call.ending === 'given-up' ? 'service' : null,
      })
  }
  jobs.sort((a, b) => a.fromMs - b.fromMs)
  own.sort((a, b) => a.atMs - b.atMs)
  const routes = [...Map.groupBy(own, routeOf).values()]
    .map((calls) => ({ calls, usual: calls.filter(({ atMs }) => isIn([run.phases.baseline], atMs)) }))
    .sort((a, b) => b.usual.length - a.usual.length)
    .slice(0, ROUTES_MAX)
    .flatMap(({ calls, usual }) => {
      for (let perJob = 1; perJob <= PER_JOB_MAX; perJob++) {
        const { surplus, isInJobs } = assign(usual, jobs, () => perJob)
        if (!isInJobs) break
        if (surplus === 0) return { calls, perJob }
      }
      return []
    })
  return { jobs, routes }
}

/** Returns a name that the calls for different things share: without segments that have digits, and without the last. */
const routeOf = ({ request, protocol }: TimedCall): string =>
  traitsOf(protocol).namedBy === 'statement'
    ? request!
    : request!.replace(/(?<=\/.*)\/[^/]*$/, '').replace(/\/[^/]*\d[^/]*/g, '/')

/**
 * Gives each call to a job that was open when it began. The job that ends first takes it, which leaves the fewest over.
 *
 * @returns how many found all those jobs full, and whether nearly all began during a job
 */
function assign(
  calls: readonly TimedCall[],
  jobs: readonly Job[],
  roomOf: (job: Job) => number,
): { surplus: number; isInJobs: boolean } {
  let open: { toMs: number; room: number }[] = []
  let [next, surplus, inJobs] = [0, 0, 0]
  for (const { atMs } of calls) {
    for (; next < jobs.length && jobs[next]!.fromMs <= atMs + SKEW_MS; next++)
      if (jobs[next]!.toMs + SKEW_MS >= atMs) open.push({ toMs: jobs[next]!.toMs, room: roomOf(jobs[next]!) })
    open = open.filter(({ toMs }) => toMs + SKEW_MS >= atMs).sort((a, b) => a.toMs - b.toMs)
    if (open.length === 0) continue
    inJobs++
    const free = open.find(({ room }) => room > 0)
    if (free) free.room--
    else surplus++
  }
  return { surplus, isInJobs: inJobs > 0 && inJobs >= IN_JOBS_SHARE_MIN * calls.length }
}
