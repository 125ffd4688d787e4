/**
 * A synthetic run of services whose results can be calculated by hand. web calls payments over HTTP for each order, and
 * its cache for each search. Of 50 requests a second, every fifth is an order. Phases and times are those of `run.ts`,
 * and the fault `f` is in force from 17 s to 25 s.
 */
import { workloadOf } from '@shared/workload/workload'
import type { Plan, TimelineEntry } from '@shared/plan/plan'
import type { LinkCall, LinkTraffic } from '@shared/run/records/calls'
import type { CheckReading } from '@shared/run/records/check-reading'
import type { NodeSample, RunEvent } from '@shared/run/records/event'
import type { LogRecord } from '@shared/run/records/logs'
import type { OperationRecord } from '@shared/run/records/operation'
import type { ReportModel } from '@shared/run/report'
import type { PlanService } from '@shared/services/service'
import { judge } from '../../../src-main/judge/judge'
import { completeCall } from '../../../src-main/store/earlier-calls'
import { atNs, fault, plan, records, TOTAL_MS } from './run'

export const [FROM_MS, TO_MS] = [17_000, 25_000]
export const isInFault = (ms: number): boolean => ms >= FROM_MS && ms < TO_MS

/** A call, which begins `afterMs` after its request. */
export type Call = Partial<LinkCall> & { afterMs?: number }

/** What becomes of a request. By default it succeeds after 4 ms, and an order makes one call. */
export interface Course {
  tookMs?: number
  failure?: Partial<Pick<OperationRecord, 'status' | 'error' | 'attempts'>>
  calls?: Call[]
  /** for a search: the cache gets its bytes, but doesn't answer */
  isCacheSilent?: boolean
}

export interface Shop {
  course?(op: string, ms: number): Course | undefined
  /** every n-th request is an order */
  orderEvery?: number
  fault?: { kind?: string; link?: string; node?: string; values?: Record<string, unknown>; requestedMs?: number } | null
  /** further entries of the timeline, as they differ from `f`. Their stages are among `events` */
  moreFaults?: Partial<TimelineEntry>[]
  moreCalls?: LinkCall[]
  moreTraffic?: LinkTraffic[]
  events?: RunEvent[]
  logs?: LogRecord[]
  readings?: CheckReading[]
  nodeSamples?: NodeSample[]
  services?: PlanService[]
  plan?: Partial<Plan>
}

export const service = (name: string, calls: string[] = [], speaks: PlanService['speaks'] = 'http'): PlanService => ({
  ...{ name, nodes: [name], speaks, calls },
  ...{ control: 'signals', hasPeers: false, isLed: false },
})

const SERVICES = [service('web', ['payments', 'cache']), service('payments'), service('cache', [], 'tcp')]

export function judgeShop(shop: Shop = {}): ReportModel {
  const { services = SERVICES, orderEvery = 5 } = shop
  const { kind = 'latency', link = 'web->payments', node, values = {}, requestedMs = FROM_MS } = shop.fault ?? {}
  const usual = plan()
  const entry: TimelineEntry = {
    ...{ id: 'f', entry: 'f', when: null, repeat: null, phase: 'faults', atMs: 2_000, forMs: TO_MS - FROM_MS },
    ...{ fault: kind, values, target: { text: node ?? link, kind: 'node', node: node ?? 'web' } },
  }
  const ofShop = plan({
    cluster: {
      ...usual.cluster,
      system: 'described',
      services,
      nodes: services.map(({ name }) => ({ ...usual.cluster.nodes[0]!, id: name })),
    },
    workload: workloadOf([
      { name: 'order', isRead: false, to: 'web' },
      { name: 'search', isRead: true, to: 'web' },
    ]),
    loads: [{ ...usual.loads[0]!, ratePerS: 50, mix: { order: 1, search: orderEvery - 1 } }],
    timeline: shop.fault === null ? [] : [entry, ...(shop.moreFaults ?? []).map((own) => ({ ...entry, ...own }))],
    ...shop.plan,
  })
  const calls = node ? [] : [{ method: 'POST', path: `/proxies/${link.replace('->', '-')}/toxics`, body: null }]
  const stages = { requested: requestedMs, acknowledged: FROM_MS, observed: FROM_MS + 100, undone: TO_MS }
  const events = [
    ...services.map(({ name }, i): RunEvent => ({ kind: 'node-started', atNs: 1e6, node: name, pid: 100 + i })),
    ...(shop.fault === null ? [] : fault('f', stages, [node ?? link], kind).map((event) => ({ ...event, calls }))),
    ...(shop.events ?? []),
  ].sort((a, b) => a.atNs - b.atNs) as RunEvent[]
  return judge(
    {
      ...records({ acks: [], nodeSamples: shop.nodeSamples ?? [], ...traffic(shop) }),
      events,
      logs: shop.logs,
      readings: shop.readings,
    },
    ofShop,
  )
}

function traffic({ course, orderEvery = 5, moreCalls = [], moreTraffic = [] }: Shop) {
  const [operations, calls, readings]: [OperationRecord[], LinkCall[], LinkTraffic[]] = [
    [],
    [...moreCalls],
    [...moreTraffic],
  ]
  for (let i = 0; i * 20 < TOTAL_MS; i++) {
    const [ms, op] = [i * 20, i % orderEvery === 0 ? 'order' : 'search']
    const { tookMs = 4, failure, calls: own = op === 'order' ? [{}] : [], isCacheSilent } = course?.(op, ms) ?? {}
    const [startNs, endNs] = [ms * 1e6, (ms + tookMs) * 1e6]
    operations.push({
      ...{ client: 'c1', op, outcome: failure ? 'fail' : 'ok', ...(failure ?? { status: 200 }) },
      ...{ intended_ns: startNs, start_ns: startNs, end_ns: endNs, settled_ns: endNs },
      ...{ censored: false, checked: true, node: 'web', attempts: failure?.attempts ?? 1 },
    })
    for (const { afterMs = 1, ...call } of own) calls.push(callAt(ms + afterMs, call))
    if (op === 'search')
      readings.push({
        link: 'web->cache',
        atNs: atNs(ms),
        connections: 0,
        sentBytes: 30,
        receivedBytes: isCacheSilent ? 0 : 80,
      })
  }
  for (const { link, atNs: at, status } of calls)
    readings.push({ link, atNs: at, connections: 0, sentBytes: 100, receivedBytes: status ? 100 : 0 })
  return { operations, calls, traffic: readings.sort((a, b) => a.atNs - b.atNs) }
}

export function callAt(ms: number, call: Partial<LinkCall> = {}): LinkCall {
  const { ending = 'answered' } = call
  return completeCall({
    ...{ link: 'web->payments', atNs: atNs(ms), tookMs: 2, ending, request: 'POST /charges' },
    ...(ending === 'answered' && { status: 200 }),
    ...call,
  })
}

/** An order that tries payments several times. A call succeeds if it begins after the fault. */
export function retrying(ms: number, times: number, timeoutMs = 1_000, pauseMs = 0): Course {
  const calls: Call[] = []
  for (let afterMs = 1; calls.length < times; afterMs += timeoutMs + pauseMs) {
    if (!isInFault(ms + afterMs)) return { tookMs: afterMs + 3, calls: [...calls, { afterMs }] }
    calls.push({ afterMs, tookMs: timeoutMs, ending: 'given-up' })
  }
  return { tookMs: calls.at(-1)!.afterMs! + timeoutMs + 1, failure: { status: 500, error: '500' }, calls }
}

/** Returns the course of a shop in which only orders during the fault are unusual. */
export const ofOrders =
  (course: (ms: number) => Course | undefined): Shop['course'] =>
  (op, ms) =>
    op === 'order' && isInFault(ms) ? course(ms) : undefined

export const REFUSED: Course = { failure: { status: 503, error: '503' }, calls: [] }
