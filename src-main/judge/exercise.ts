/**
 * A fault that no request has met is not exercised, and the system has not survived it.
 *
 * A request has met a fault if traffic has met it (`../faults/exercise.ts` records that), and if this traffic comes
 * from requests. Health checks don't, and neither does the work of a worker, unless requests show its fault, or a
 * check has read the work of that worker. A fault is also exercised if it has harmed a process, or if a process has
 * started while a link was broken that it uses for its start. A feed counts like the calls of its subscriber.
 */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import { faultOf } from '@shared/plan/faults'
import type { Plan } from '@shared/plan/plan'
import { serviceOf } from '@shared/plan/topology/services'
import type { DeclaredResult } from '@shared/run/figures/declared-checks'
import { isIn } from '@shared/run/figures/fault-spans'
import { endsOf } from '@shared/vocabulary/links'
import { type FaultResult, ranElsewhere } from '@shared/run/report'
import { ascending, median } from '@shared/stats/quantiles'
import { withExerciseElsewhere } from './exercise-elsewhere'
import { harmfulFaults } from './expectations/expectations'
import { type FaultFinding, inForce } from './faults'
import type { Interval } from './intervals'
import { countIn, LONG_MS, type SeenLink, unseenIn } from './links/seen'
import { firstStarts } from './services/starts'
import { othersInForce, wasSlower } from './slowdown'
import type { TimedEvent, TimedRun } from './timed-run'

const say = message.exercise

/** Returns the faults, with the reason at each one that was not exercised. */
export function withExercise(
  faults: readonly FaultFinding[],
  plan: Plan,
  run: TimedRun,
  links: readonly SeenLink[],
  checks: readonly DeclaredResult[] = [],
): FaultFinding[] {
  if (!has(plan, 'services')) return [...faults]
  if (ranElsewhere(run.header)) return withExerciseElsewhere(faults, plan, run)
  const reach = reachOf(plan, run, links, checks)
  const harmful = harmfulFaults({ plan, run, faults }).flatMap(({ result }) => inForce(result, run.horizonMs) ?? [])
  return faults.map((finding) => {
    const force = inForce(finding.result, run.horizonMs)
    const hasHarmed = force !== null && harmful.some(({ fromMs, toMs }) => force.fromMs < toMs && fromMs < force.toMs)
    if (hasHarmed || (force !== null && hasMetStart(finding.result, force, { plan, run, links }))) return finding
    const why = whyNotExercised(finding, { plan, run, faults, links, reach })
    return why === null ? finding : { ...finding, result: { ...finding.result, not_shown: why, unexercised: true } }
  })
}

/** Returns the links that carried nothing in the measured time, or only calls that no request had caused. */
export const unusedLinks = (links: readonly SeenLink[], { measured }: TimedRun): string[] =>
  links.filter((link) => !isUsedIn(link, measured)).map(({ link }) => link)

/** The services and the links that requests lead to. */
interface Reach {
  services: Set<string>
  links: Set<SeenLink>
}

interface Records {
  plan: Plan
  run: TimedRun
  faults: readonly FaultFinding[]
  links: readonly SeenLink[]
  reach: Reach
}

function whyNotExercised(finding: FaultFinding, records: Records): Text | null {
  const { spec, result } = finding
  const { plan, run, faults } = records
  const { takesOut, isRemedy, revives } = faultOf(spec.fault)
  const wasFailing = result.onset_ms !== null || result.good_before !== undefined
  const recorded = run.events.flatMap((event) =>
    event.kind === 'fault' && event.id === spec.id ? (event.unexercised ?? []) : [],
  )[0]
  // Calls to something that is out of service leave no record, so the users' failures are the better evidence.
  const isUnseen =
    isRemedy || revives ? wasFailing : takesOut(spec.values) !== 'nothing' && isOnlyCause(result, records)
  if (recorded !== undefined) return isUnseen ? null : recorded
  const force = inForce(result, run.horizonMs)
  if (force === null) return null
  const isOnWorker = result.targets.flatMap(endsOf).some((node) => serviceOf(plan.cluster, node)?.isWorker)
  // Faults that are close in time share an onset, and failures under another fault say nothing of a worker.
  if (isOnWorker && !isRemedy && !revives ? isOnlyCause(result, records) : wasFailing) return null
  // No link leads to a worker, but a request that waits for its job shows a delay on the worker's links. Under other
  // faults, slower requests prove nothing: a worker that starts takes processor time from all services.
  if (isOnWorker && typeof spec.values['latency'] === 'number' && wasSlower(finding, faults, run)) return null
  const reasons = result.targets.map((target) => whyUnreached(target, force, records))
  return reasons.includes(null) ? null : (reasons[0] ?? null)
}

/** Whether a process started during a fault on a link that its service had used in its first start. */
function hasMetStart(
  { targets }: FaultResult,
  force: Interval,
  seen: Pick<Records, 'plan' | 'run' | 'links'>,
): boolean {
  const { plan, run, links } = seen
  return targets.map(endsOf).some(([from, to]) => {
    const isStart = (event: TimedEvent): boolean => event.kind === 'node-started' && event.node === from
    if (!to || !run.events.some((event) => isStart(event) && isIn(force, event.atMs))) return false
    const link = [from, to].map((node) => serviceOf(plan.cluster, node)?.name).join('->')
    return firstStarts(plan, run, links).some((start) => start.links.includes(link))
  })
}

/** Whether requests began to fail after a fault, while no other one was in force. */
function isOnlyCause(own: FaultResult, { faults, run }: Records): boolean {
  const { onset_ms: onsetMs } = own
  const others = othersInForce(own, faults, run)
  return onsetMs !== null && !others.some(({ fromMs, toMs }) => onsetMs >= fromMs - LONG_MS && onsetMs <= toMs)
}

/** @param target a node, or a link between two. Any other target, such as a client path, is always reached */
function whyUnreached(target: string, force: Interval, records: Records): Text | null {
  const { plan, links, reach } = records
  const ends = target.split('->').map((node) => serviceOf(plan.cluster, node)?.name)
  const [first, second = first] = ends
  if (first === undefined) return null
  if (first === second) return reach.services.has(first) ? null : whyNoRequest(first, records)
  const between = links.filter(({ link }) => endsOf(link).every((end) => ends.includes(end)))
  if (between.length === 0 || between.some((link) => reach.links.has(link) && mayHaveCalls(link, force))) return null
  const { link, caller } = between[0]!
  return reach.services.has(caller.name) ? say.onlyBackground(link) : whyNoRequest(caller.name, records)
}

/** Says of a worker whether it has sent anything, if only to poll. That doesn't show that it has finished its jobs. */
function whyNoRequest(name: string, { plan, run, links }: Records): Text {
  if (!plan.cluster.services.some((service) => service.name === name && service.isWorker)) return say.noRequestTo(name)
  const used = links.filter((link) => link.caller.name === name && sendingMs(link, run.measured).length > 0)
  return used.length > 0
    ? say.workUnchecked(
        name,
        used.map(({ link }) => link),
      )
    : say.noRequestTo(name)
}

/** Whether a request may have caused a call during a fault, or one that was still open when it began. */
function mayHaveCalls(link: SeenLink, { fromMs, toMs }: Interval): boolean {
  if (!link.traits.sendsOnlyCalls || isStream(link) || unseenIn(link, [{ fromMs, toMs }]) !== undefined) return true
  const wasOpen = link.unusual.some(({ atMs, tookMs }) => atMs < fromMs && atMs + tookMs >= fromMs)
  return wasOpen || countIn(link.callsMs, { fromMs: fromMs - LONG_MS, toMs }) > 0
}

function reachOf(plan: Plan, run: TimedRun, seen: readonly SeenLink[], checks: readonly DeclaredResult[]): Reach {
  const { workload } = plan
  const dueMs = [...Map.groupBy(run.requests, ({ op }) => op)].map(
    ([name, own]) => [name, ascending(own.map((request) => request.dueMs))] as const,
  )
  const sent = dueMs.map(([name]) => name)
  const entries = workload.requests.flatMap(({ name, to }) => (to !== null && sent.includes(name) ? to : []))
  const load = { fromMs: 0, toMs: run.horizonMs }
  const mixed = dueMs.filter(([name]) => !workload.requests.find((one) => one.name === name)?.isSetup)
  const used = seen.filter(
    (link) => isUsedIn(link, load) && (link.traits.sendsOnlyCalls || link.isFeed || !isHeartbeat(link, mixed, load)),
  )
  const workers = checks.flatMap((result) => workersShownBy(result, plan, used))
  return reachFrom([...entries, ...workers], used)
}

/**
 * Returns the workers whose work a check has read. Without `by`, that is the worker whose calls lead to where the check
 * reads. If several do, a check that is ok says nothing about any one of them.
 */
function workersShownBy({ name, verdict }: DeclaredResult, { workload }: Plan, used: readonly SeenLink[]): string[] {
  const later = workload.checks?.find((one) => one.name === name)?.later
  if (!later || verdict === 'unknown') return []
  const workers = [...new Set(used.flatMap(({ caller }) => (caller.isWorker ? caller.name : [])))]
  if (later.by !== undefined) return workers.filter((worker) => worker === later.by)
  const read = later.readIn === undefined ? null : reachFrom([later.readIn], used).services
  const possible = workers.filter((worker) =>
    [...reachFrom([worker], used).services].some((one) => read?.has(one) ?? true),
  )
  return possible.length === 1 ? possible : []
}

export function reachFrom(first: readonly string[], used: readonly SeenLink[]): Reach {
  const [services, links] = [new Set(first), new Set<SeenLink>()]
  // A set is iterated in the order of insertion, including what is added on the way.
  for (const service of services)
    for (const link of used.filter(({ caller }) => caller.name === service)) {
      links.add(link)
      services.add(endsOf(link.link)[1])
    }
  return { services, links }
}

/** Whether a link carries data beside its calls: a feed, or a protocol that a connection has changed to, such as WebSocket. */
const isStream = ({ isFeed, unread }: SeenLink): boolean => isFeed || unread !== null

/** On an HTTP link, data alone may be health checks. It counts only on a stream, or while an earlier upload is open. */
function isUsedIn(link: SeenLink, interval: Interval): boolean {
  if (link.isFeed || (link.traits.sendsOnlyCalls && countIn(link.callsMs, interval) > 0)) return true
  const { fromMs } = interval
  const hasUpload = link.unusual.some(
    ({ atMs, tookMs, isChanging }) => isChanging && atMs < fromMs && atMs + tookMs > fromMs,
  )
  return (!link.traits.sendsOnlyCalls || isStream(link) || hasUpload) && sendingMs(link, interval).length > 0
}

/** Returns the times of the readings that show data from the caller. */
const sendingMs = ({ traffic }: SeenLink, { fromMs, toMs }: Interval): number[] =>
  traffic.flatMap(({ atMs, sentBytes }) => (sentBytes > 0 && atMs >= fromMs && atMs < toMs ? atMs : []))

/** The tap reads its counters every 200 ms, so regular pauses differ by this much. */
const READING_MS = 250
const PAUSES_MIN = 3
/** In the pause between two pings, each kind of request is sent at least this often. */
const REQUESTS_PER_PAUSE_MIN = 4

/**
 * Whether a link in another protocol than HTTP only carries what a pool sends to keep its connections: data at regular
 * intervals, and far more rarely than any request.
 *
 * @param requests when the requests of each name were due, ascending
 */
function isHeartbeat(link: SeenLink, requests: readonly (readonly [string, Float64Array])[], load: Interval): boolean {
  const timesMs = sendingMs(link, load)
  const pauses = timesMs.slice(1).map((toMs, at) => ({ fromMs: timesMs[at]!, toMs }))
  const lengthsMs = pauses.map(({ fromMs, toMs }) => toMs - fromMs)
  const usualMs = median(lengthsMs)
  if (usualMs === null || pauses.length < PAUSES_MIN || usualMs < 2 * READING_MS) return false
  const isRare = ([, dueMs]: readonly [string, Float64Array]): boolean =>
    median(pauses.map((pause) => countIn(dueMs, pause)))! >= REQUESTS_PER_PAUSE_MIN
  // A fault delays a ping or makes the pool connect again, which changes a few of the pauses.
  const regular = lengthsMs.filter((ms) => Math.abs(ms - usualMs) <= READING_MS)
  return 2 * regular.length > lengthsMs.length && requests.every(isRare)
}
