/** What the lab saw on each link between services, and when it could not see everything. */
import type { Plan } from '@shared/plan/plan'
import { linksOfCalls } from '@shared/result/facts/fault-links'
import type { LinkPeriod } from '@shared/run/figures/impact'
import { isAwaited, isErrorAnswer, serviceAnswerOf } from '@shared/run/records/call-outcomes'
import { SKIPPED, type UnreadReason } from '@shared/run/records/calls'
import { type ProtocolName, type ProtocolTraits, traitsOf } from '@shared/protocols/protocols'
import { type FaultRecord, ranElsewhere } from '@shared/run/report'
import type { PlanService } from '@shared/services/service'
import { ascending } from '@shared/stats/quantiles'
import { firstIndex } from '@shared/stats/search'
import { type FaultFinding, inForce } from '../faults'
import { countedAt, type Hit } from '../in-flight'
import { clip, type Interval, lengthMs, merged } from '../intervals'
import type { NodeSpan } from '../leadership'
import type { TimedCall, TimedRun, TimedTraffic } from '../timed-run'
import { backgroundTest, clocksOf, LEARNING_MS, presenceOf } from './background'
import { Pushes, PUSHES_MIN } from './feeds'

export interface SeenLink {
  link: string
  caller: PlanService
  /** of its calls; null = only connections, bytes and waits that were given up are seen */
  protocol: ProtocolName | null
  /** of that protocol */
  traits: ProtocolTraits
  /** why some or all of the caller's data could not be read */
  unread: UnreadReason | null
  /** when each call for a user began; ascending */
  callsMs: Float64Array
  /** the same for those of them that the called service has begun */
  pushedMs: Float64Array
  /** the same for each statement, by its name; empty for routes */
  statementsMs: Map<string, Float64Array>
  /** the same for the calls that may ask for a change, and for those of them that the called service has carried out */
  changesMs: Float64Array
  deliveredMs: Float64Array
  /** when each call that failed counts (see `countedAt`); ascending */
  failedMs: Float64Array
  /** the same for the statements and logins that got an error, by its code */
  errorsMs: Map<string, Float64Array>
  /** the calls that the caller makes on its own clock, such as health checks. No other field but `traffic` has them */
  background: { routes: string[]; callsMs: Float64Array }
  /** calls on which the caller has waited, and that got no complete answer, or took `LONG_MS` or more. Of statements that were given up together, the first */
  unusual: (TimedCall & { countedMs: number })[]
  traffic: TimedTraffic[]
  /** the called service sent data by itself while no fault was in force, as on a subscription */
  isFeed: boolean
  /** it leads to a broker, and no call for a user was a publish that a fault can refuse */
  isUnrefusable: boolean
  /** times in which attempts to connect never reached the lab */
  blind: (Interval & { why: NonNullable<LinkPeriod['unseen']> })[]
}

export const LONG_MS = 1_000

export interface Surroundings {
  faults: readonly FaultFinding[]
  records: readonly FaultRecord[]
  spans: readonly NodeSpan[]
  hits: readonly Hit[]
}

/** Returns no links for a run elsewhere, of which only the users' requests are known. */
export function seenLinks({ cluster: { services } }: Plan, run: TimedRun, around: Surroundings): SeenLink[] {
  if (ranElsewhere(run.header)) return []
  const links = services.flatMap((caller) =>
    services
      .filter(({ name }) => caller.calls.includes(name))
      .map((called) => ({ link: `${caller.name}->${called.name}`, caller, called })),
  )
  if (links.length === 0) return []
  const presence = presenceOf(run, Math.min(...around.faults.map(({ result }) => result.requested_ms ?? Infinity)))
  const routes = earlyRoutes(run)
  const isSubscription = subscriptionTest(run)
  const found = new Map(
    links.map(({ link, caller }) => {
      const clocks = clocksOf(routes.get(link) ?? new Map(), caller.isWorker ? presence : { ...presence, jobs: [] })
      const times = { all: [] as number[], failed: [] as number[], background: [] as number[] }
      const others = {
        pushed: [] as number[],
        changes: [] as number[],
        delivered: [] as number[],
        unusual: [] as SeenLink['unusual'],
        errors: new Map<string, number[]>(),
        statements: new Map<string, number[]>(),
        protocols: new Map<ProtocolName, number>(),
        pushes: new Pushes(),
        hasRefusable: false,
      }
      return [link, { ...times, ...others, clocks, isBackground: backgroundTest(clocks, presence) }]
    }),
  )
  for (const reading of run.traffic) found.get(reading.link)?.pushes.add(reading, reading.atMs)
  for (const call of run.calls) {
    const own = found.get(call.link)
    if (own === undefined) continue
    const { atMs, tookMs, ending, request, error, protocol, kind } = call
    own.pushes.addCall(call, atMs)
    if (protocol) own.protocols.set(protocol, (own.protocols.get(protocol) ?? 0) + 1)
    if ((call.isChanging || kind === 'opaque') && !own.clocks.has(request!)) {
      own.changes.push(atMs)
      if (wasDelivered(call)) own.delivered.push(atMs)
    }
    if (own.isBackground(call)) {
      own.background.push(atMs)
      continue
    }
    const isNotice = call.isPushed && kind === 'housekeeping'
    if (request !== undefined && !call.isLogin && !isNotice) {
      own.all.push(atMs)
      if (call.isPushed) own.pushed.push(atMs)
      own.hasRefusable ||= atMs >= 0 && isRefusablePublish(call)
      if (traitsOf(protocol).namedBy === 'statement') addTo(own.statements, request, atMs)
    }
    const isFailure = request !== undefined && (ending === 'cut' || isErrorAnswer(call)) && !isNotice
    const isUnusual =
      isAwaited(call) &&
      !isSubscription(call) &&
      (ending === 'given-up' || ending === 'cut' || (tookMs >= LONG_MS && kind !== 'delivery'))
    const isError = error !== undefined && error !== SKIPPED
    if (!isFailure && !isUnusual && !isError) continue
    const countedMs = countedAt({ fromMs: atMs, toMs: atMs + tookMs }, isFailure || ending === 'given-up', around.hits)
    if (isFailure) own.failed.push(countedMs)
    if (isError) addTo(own.errors, error, countedMs)
    if (isUnusual && !call.isBehind) own.unusual.push({ ...call, countedMs })
  }
  // A fault delays answers, which then look like pushes.
  const forces = around.faults.flatMap(({ result }) => inForce(result, run.horizonMs) ?? [])
  const isCalm = (ms: number): boolean => forces.every(({ fromMs, toMs }) => ms < fromMs || ms > toMs + LONG_MS)
  // So does what a service loads for its start, and so do the last answers after the load.
  const isUnderLoad = (ms: number): boolean => ms >= 0 && ms <= run.horizonMs
  return links.map(({ link, caller, called }) => {
    const own = found.get(link)!
    const { all, failed, background, clocks, unusual, errors, statements, protocols, pushes } = own
    const traffic = run.traffic.filter((reading) => reading.link === link)
    const protocol = protocolOf(called, protocols, traffic)
    const counted = (timesMs: number[]): Float64Array => ascending(protocol ? timesMs : [])
    return {
      link,
      caller,
      protocol,
      traits: traitsOf(protocol),
      unread: traffic.find(({ unread }) => unread)?.unread ?? null,
      callsMs: counted(all),
      pushedMs: counted(own.pushed),
      statementsMs: new Map([...statements].map(([name, timesMs]) => [name, counted(timesMs)])),
      changesMs: counted(own.changes),
      deliveredMs: counted(own.delivered),
      failedMs: counted(failed),
      errorsMs: new Map([...errors].map(([code, timesMs]) => [code, counted(timesMs)])),
      background: { routes: protocol ? [...clocks.keys()].sort() : [], callsMs: counted(background) },
      unusual,
      traffic,
      isFeed: pushes.unasked(isCalm).filter(isUnderLoad).length >= PUSHES_MIN,
      isUnrefusable: traitsOf(protocol).transientError === 'nack' && !own.hasRefusable,
      blind: [
        ...timesDown(called, around.spans).map((interval) => ({ ...interval, why: 'refused' as const })),
        ...timesCut(caller, called, around, run.horizonMs),
      ],
    }
  })
}

/**
 * Returns a test for the streams on which nothing may ever come. Such a stream looks like any call, so its method counts
 * as a subscription if one of its calls had no deadline, began before the load, and stayed open during it.
 */
export function subscriptionTest({ calls }: TimedRun): (call: TimedCall) => boolean {
  const nameOf = ({ link, request }: TimedCall): string => `${link} ${request}`
  const names = new Set<string>()
  for (const call of calls) {
    if (call.atMs >= 0) break
    if (call.kind === 'opaque' && call.deadlineMs === undefined && call.atMs + call.tookMs >= LONG_MS)
      names.add(nameOf(call))
  }
  return (call) => call.kind === 'opaque' && call.fault === undefined && names.has(nameOf(call))
}

const isRefusablePublish = ({ kind, message, transaction }: TimedCall): boolean =>
  kind === 'write' && message !== undefined && !message.isUnrefusable && transaction === undefined

/** Of a call without an answer, the lab knows only that it has passed it on. */
function wasDelivered(call: TimedCall): boolean {
  if (call.ending === 'sent') return !call.isWithheld
  const answer = serviceAnswerOf(call)
  return answer !== null && !call.isWithheld && !isErrorAnswer({ ...call, ...answer })
}

function addTo(timesMs: Map<string, number[]>, key: string, ms: number): void {
  if (!timesMs.get(key)?.push(ms)) timesMs.set(key, [ms])
}

/**
 * Returns the protocol whose calls stand for a link. Where the description names none, that needs all of its data to be
 * read: the calls to a broker's HTTP API say nothing about its messages. An application may get gRPC beside plain HTTP.
 * All these calls count, under the name of the commoner protocol.
 *
 * @param counts the recorded calls, by protocol
 */
function protocolOf(
  { speaks }: PlanService,
  counts: ReadonlyMap<ProtocolName, number>,
  traffic: readonly TimedTraffic[],
): ProtocolName | null {
  const seen = [...counts.keys()].sort((a, b) => counts.get(b)! - counts.get(a)!)
  const isApplication = seen.length > 0 && seen.every((protocol) => traitsOf(protocol).callsApplication)
  if (speaks === 'tcp')
    return (seen.length === 1 || isApplication) && !traffic.some(({ unread }) => unread) ? seen[0]! : null
  if (isApplication && traitsOf(speaks).callsApplication) return seen[0]!
  return seen.length > 0 || !traffic.some(({ sentBytes }) => sentBytes > 0) ? speaks : null
}

/** Returns when the calls of each route on each link began, in the first part of the run. */
function earlyRoutes({ calls }: TimedRun): Map<string, Map<string, number[]>> {
  const links = new Map<string, Map<string, number[]>>()
  for (const { link, request, atMs, isLogin } of calls) {
    if (atMs >= LEARNING_MS) break
    if (request === undefined || isLogin) continue
    const routes = links.get(link) ?? links.set(link, new Map()).get(link)!
    const timesMs = routes.get(request) ?? routes.set(request, []).get(request)!
    timesMs.push(atMs)
  }
  return links
}

/** Returns how many of the ascending times lie in the interval. */
export function countIn(timesMs: Float64Array, { fromMs, toMs }: Interval): number {
  const before = (ms: number): number => firstIndex(timesMs.length, (i) => timesMs[i]! >= ms)
  return Math.max(0, before(toMs) - before(fromMs))
}

/** A shorter share of a period is an overlap with its neighbour. */
const BLIND_SHARE_MIN = 0.02

/** Returns why attempts to connect were not seen during these times; undefined = all were. */
export const unseenIn = (link: SeenLink, intervals: readonly Interval[]): LinkPeriod['unseen'] =>
  (['hanging', 'refused'] as const).find((reason) => blindShare(link, reason, intervals) > BLIND_SHARE_MIN)

/** Returns the share of these times in which attempts to connect were not seen for this reason. */
export function blindShare({ blind }: SeenLink, reason: LinkPeriod['unseen'], intervals: readonly Interval[]): number {
  const totalMs = (some: readonly Interval[]): number => some.reduce((sum, one) => sum + lengthMs(one), 0)
  const own = merged(blind.filter(({ why }) => why === reason))
  return totalMs(intervals.flatMap((interval) => clip(own, interval))) / totalMs(intervals) || 0
}

/** Returns when no replica of a service ran. The link's address refuses connections then. */
function timesDown({ nodes, control }: PlanService, spans: readonly NodeSpan[]): Interval[] {
  if (control === 'none') return []
  return nodes
    .map((id): Interval[] => spans.filter(({ node, isDown }) => node === id && isDown))
    .reduce((common, own) => common.flatMap((interval) => clip(own, interval)))
}

/** Returns when a fault dropped or refused new connections between the two services. */
function timesCut(
  caller: PlanService,
  called: PlanService,
  { faults, records }: Surroundings,
  horizonMs: number,
): SeenLink['blind'] {
  const ids = [...caller.nodes, ...called.nodes]
  const pairs = caller.nodes.flatMap((from) => called.nodes.map((to) => `${from}->${to}`))
  return faults.flatMap(({ spec, result }, index) => {
    const { mode } = spec.values
    const force = inForce(result, horizonMs)
    const isHit = linksOfCalls(records[index]!, ids).some((link) => pairs.includes(link))
    if (force === null || !isHit || (mode !== 'drop' && mode !== 'refuse')) return []
    return [{ ...force, why: mode === 'drop' ? ('hanging' as const) : ('refused' as const) }]
  })
}
