/**
 * Measures how the processes of services stop, start and survive under a fault. The lab's way to choose among replicas
 * knows nothing of their health, so a request counts here only if no load balancer could have saved it.
 */
import type { LifeCycleMetric } from '@shared/plan/expectations/life-cycle'
import type { Plan } from '@shared/plan/plan'
import { serviceOf } from '@shared/plan/topology/services'
import { endsOf } from '@shared/vocabulary/links'
import { type FaultResult, ranElsewhere } from '@shared/run/report'
import { meantStatus } from '@shared/protocols/rpc/errors'
import { gapsBetween, type Interval, roundToUs } from '../intervals'
import { isOk, type Request } from '../requests'
import type { TimedCall, TimedEvent, TimedRun } from '../timed-run'
import { endsIn, type NodeEnd, timesAway } from './exits'
import { RegularLinks, type Resumed } from './resumption'

export interface MeasuredTime {
  /** null = the records don't tell, or only `atLeast` does */
  value: number | null
  atLeast: number | null
  /** the nodes or links that a value other than 0 comes from */
  places: string[]
}

interface Records {
  plan: Plan
  run: TimedRun
  /** of the whole run */
  faults: readonly FaultResult[]
}

/** @param own the faults that the expectation names */
export function measureLifeCycle(metric: LifeCycleMetric, own: readonly FaultResult[], records: Records): MeasuredTime {
  const begun = own.filter(({ effective_ms }) => effective_ms !== null)
  if (begun.length === 0 || ranElsewhere(records.run.header)) return UNKNOWN
  const fromMs = Math.min(...begun.map(({ requested_ms }) => requested_ms!))
  const toMs = Math.max(...begun.map(({ undone_ms }) => undone_ms ?? Infinity))
  const nextMs = records.faults.map(({ requested_ms: ms }) => (ms !== null && ms >= toMs ? ms : Infinity))
  const untilMs = Math.min(records.run.horizonMs, ...nextMs)
  const events = records.run.events.filter(({ atMs }) => atMs >= fromMs && atMs <= untilMs)
  return MEASURES[metric]({ ...records, own: begun, events, undoneMs: toMs, untilMs })
}

/** The time from a fault until the next one that begins after it has ended. */
interface Episode extends Records {
  own: readonly FaultResult[]
  events: readonly TimedEvent[]
  undoneMs: number
  untilMs: number
}

const UNKNOWN: MeasuredTime = { value: null, atLeast: null, places: [] }

const MEASURES: Record<LifeCycleMetric, (episode: Episode) => MeasuredTime> = {
  exits: (episode) => countOf(ownExits(episode).map(({ node }) => [node, 1])),
  'exits.final': (episode) => countOf(ownExits(episode).map((exit) => [exit.node, isFinal(exit, episode) ? 1 : 0])),
  'shutdown.killed': ({ own, run }) =>
    countOf(
      run.events
        .flatMap((event) => (event.kind === 'fault' && own.some(({ id }) => id === event.id) ? event.kills : []) ?? [])
        .map(({ node, reason }) => [node, reason === 'grace' ? 1 : 0]),
    ),
  'shutdown.dropped': (episode) =>
    wasFailing(episode) ? UNKNOWN : countOf(stopsOf(episode).map((stop) => [stop.node, droppedAt(stop, episode)])),
  'startup.errors': (episode) =>
    wasFailing(episode)
      ? UNKNOWN
      : countOf(ofTargets('node-ready', episode).map((ready) => [ready.node, errorsAfter(ready, episode)])),
  'startup.time': startTime,
  'workers.resumed': (episode) => resumption('workers.resumed', episode),
  'feeds.resumed': (episode) => resumption('feeds.resumed', episode),
}

function countOf(counts: readonly [place: string, count: number][]): MeasuredTime {
  const places = new Set(counts.flatMap(([place, count]) => (count > 0 ? place : [])))
  return { value: counts.reduce((sum, [, count]) => sum + count, 0), atLeast: null, places: [...places] }
}

/** @param times `ms` is a lower bound if `isOpen` */
function longestOf(times: readonly { place: string; ms: number; isOpen: boolean }[]): MeasuredTime {
  const longestMs = Math.max(0, ...times.map(({ ms }) => ms))
  const places = times.filter(({ ms, isOpen }) => isOpen || (ms > 0 && ms === longestMs)).map(({ place }) => place)
  const isOpen = times.some((one) => one.isOpen)
  return { value: isOpen ? null : roundToUs(longestMs), atLeast: isOpen ? roundToUs(longestMs) : null, places }
}

type EventOf<K> = TimedEvent & { kind: K }

const ofTargets = <K extends 'node-started' | 'node-ready' | 'node-exited'>(kind: K, { own, events }: Episode) =>
  events.filter(
    (event): event is EventOf<K> =>
      event.kind === kind && own.some(({ targets }) => targets.includes((event as EventOf<'node-ready'>).node)),
  )

/** Returns the ends that no fault has caused, and that no restart policy follows. A port that opens again had a supervisor. */
function ownExits({ events, run }: Episode): NodeEnd[] {
  const opensAgain = ({ node, atMs }: NodeEnd): boolean =>
    run.events.some((event) => event.kind === 'port-opened' && event.node === node && event.atMs > atMs)
  return endsIn(run)
    .filter((end) => events.includes(end))
    .filter((end) => (end.kind === 'port-closed' ? !opensAgain(end) : !end.expected && !end.restarts))
}

const isFinal = ({ node, atMs }: NodeEnd, { events }: Episode): boolean =>
  !events.some((event) => event.kind === 'node-started' && event.node === node && event.atMs > atMs)

/** A graceful stop, from SIGTERM to the exit. */
type Stop = Interval & { node: string }

const stopsOf = (episode: Episode): Stop[] =>
  ofTargets('node-exited', episode).flatMap(({ node, atMs, stoppingMs }) =>
    stoppingMs === undefined ? [] : { node, fromMs: atMs - stoppingMs, toMs: atMs },
  )

const JUST_BEFORE_MS = 500
const FAILING_SHARE = 0.1

/** Whether requests failed just before the fault, so that later failures may have another cause. */
function wasFailing({ own, run }: Episode): boolean {
  const toMs = own[0]!.requested_ms!
  const ended = run.requests.filter(({ settledMs }) => settledMs < toMs && settledMs >= toMs - JUST_BEFORE_MS)
  return ended.filter((request) => !isOk(request)).length > Math.max(1, FAILING_SHARE * ended.length)
}

/** What was sent later than this before SIGTERM may not have reached the process yet. */
const ON_ITS_WAY_MS = 20

/** A process that drains may turn later requests away, also with a 503. A 500 shows that it took one on, and failed. */
function droppedAt({ node, fromMs, toMs }: Stop, episode: Episode): number {
  const isOpen = (sentMs: number, endMs: number): boolean => sentMs <= fromMs - ON_ITS_WAY_MS && endMs >= fromMs
  const isLater = (sentMs: number): boolean => sentMs >= fromMs && sentMs < toMs
  const open = noticedOf(node, episode, {
    request: (request) => isOpen(request.sentMs, request.settledMs) && (meantStatus(request) || 500) >= 500,
    call: (call) => isOpen(call.atMs, call.atMs + call.tookMs) && (call.ending === 'cut' || isServerError(call)),
    caller: ({ sentMs, settledMs }) => isOpen(sentMs, settledMs),
  })
  const later = noticedOf(node, episode, {
    request: (request) => request.node === node && isLater(request.sentMs) && meantStatus(request) === 500,
    call: (call) => isLater(call.atMs) && meantStatus(call) === 500,
    caller: ({ sentMs }) => isLater(sentMs),
  })
  return open + later
}

const AFTER_READY_MS = 3_000

/** Calls don't name their replica, so the times are left out in which another one stops or starts. */
function errorsAfter({ node, atMs }: EventOf<'node-ready'>, episode: Episode): number {
  const { plan, run, untilMs } = episode
  const starts = ofTargets('node-started', episode).map((start) => ({
    fromMs: start.atMs,
    toMs: timesAway(start.node, run).find(({ toMs }) => toMs > start.atMs)?.toMs ?? Infinity,
  }))
  const others = serviceOf(plan.cluster, node)!.nodes.filter((one) => one !== node)
  const nextMs = ofTargets('node-ready', episode).find((one) => others.includes(one.node) && one.atMs > atMs)?.atMs
  const whole = { fromMs: atMs, toMs: Math.min(untilMs, atMs + AFTER_READY_MS, nextMs ?? Infinity) }
  const times = gapsBetween([...stopsOf(episode), ...starts], whole)
  const isWithin = (sentMs: number, endMs: number): boolean =>
    times.some(({ fromMs, toMs }) => sentMs >= fromMs && endMs < toMs)
  return noticedOf(node, episode, {
    request: (one) => one.node === node && one.sentMs >= atMs && one.sentMs < whole.toMs && meantStatus(one) >= 500,
    call: (call) => isWithin(call.atMs, call.atMs + call.tookMs) && isServerError(call),
    caller: ({ sentMs, settledMs }) => settledMs >= whole.fromMs && sentMs < whole.toMs,
  })
}

const isServerError = (call: TimedCall): boolean => call.ending === 'answered' && meantStatus(call) >= 500

interface Failures {
  /** selects among the failed requests that users sent to the service itself */
  request(request: Request): boolean
  /** selects among the calls of other services to it */
  call(call: TimedCall): boolean
  /** selects the failed requests to other services that those calls may belong to */
  caller(request: Request): boolean
}

/** Returns how many failures of a service reached users. One that its caller has made up for doesn't count. */
function noticedOf(node: string, { plan, run }: Records, selects: Failures): number {
  const { name } = serviceOf(plan.cluster, node)!
  const own = new Set(plan.workload.requests.flatMap((request) => (request.to === name ? request.name : [])))
  const failed = run.requests.filter((request) => !isOk(request))
  let calls = 0
  for (const call of run.calls) if (endsOf(call.link)[1] === name && selects.call(call)) calls++
  const direct = failed.filter((request) => own.has(request.op) && selects.request(request))
  const indirect = failed.filter((request) => !own.has(request.op) && selects.caller(request))
  return direct.length + Math.min(calls, indirect.length)
}

/** A process that exits and is started again counts from its first start. */
function startTime(episode: Episode): MeasuredTime {
  const starts = [...Map.groupBy(ofTargets('node-started', episode), ({ node }) => node)]
  if (starts.length === 0) return UNKNOWN
  return longestOf(
    starts.map(([node, [first]]) => {
      const ready = ofTargets('node-ready', episode).find((one) => one.node === node && one.atMs >= first!.atMs)
      return { place: node, ms: (ready?.atMs ?? episode.untilMs) - first!.atMs, isOpen: ready === undefined }
    }),
  )
}

function resumption(metric: Resumed, { plan, run, faults, undoneMs, untilMs }: Episode): MeasuredTime {
  if (undoneMs > untilMs) return UNKNOWN
  const links = new RegularLinks(plan, metric)
  for (const reading of run.traffic) links.add(reading, reading.atMs)
  for (const call of run.calls) links.addCall(call, call.atMs)
  const firstMs = Math.min(...faults.map(({ planned_ms }) => planned_ms ?? Infinity))
  return longestOf(
    links
      .resumed(firstMs, undoneMs)
      .map(({ link, atMs }) => ({ place: link, ms: (atMs ?? untilMs) - undoneMs, isOpen: atMs === null })),
  )
}
