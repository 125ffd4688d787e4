/** Live figures of each named request, and of each link between services. Both count what has ended. */
import { calleeOf } from '@shared/call-by-call/settings'
import { type LiveFrame, RECENT_MS } from '@shared/run/live'
import { has } from '@shared/plan/capabilities'
import { requestsSent, type WorkloadRequest } from '@shared/workload/workload'
import type { Plan } from '@shared/plan/plan'
import { linkNames } from '@shared/plan/topology/services'
import { LATE } from '@shared/run/figures/impact'
import { isAwaited, isErrorAnswer } from '@shared/run/records/call-outcomes'
import type { LinkCall, LinkTraffic } from '@shared/run/records/calls'
import { median } from '@shared/stats/quantiles'
import { isOk, type Request } from '../judge/requests'
import { RegularLinks } from '../judge/services/resumption'

interface Bin {
  fromMs: number
  /** `error` is null for a good one */
  requests: { name: string; tookMs: number; error: string | null }[]
  calls: LinkCall[]
  traffic: LinkTraffic[]
}

export class ServiceWindow {
  /** with times in ms since the run's origin */
  readonly workers: RegularLinks
  readonly feeds: RegularLinks
  private readonly named: readonly WorkloadRequest[]
  private readonly links: readonly string[]
  private readonly services: Plan['cluster']['services']
  /** links on which an HTTP call was seen. Others may carry TLS or another protocol */
  private readonly readable = new Set<string>()
  private current = binFrom(0)
  /** oldest first */
  private readonly bins: Bin[] = []

  constructor(plan: Plan) {
    this.named = has(plan, 'named-requests') ? requestsSent(plan) : []
    this.links = linkNames(plan.cluster)
    this.services = plan.cluster.services
    this.workers = new RegularLinks(plan, 'workers.resumed')
    this.feeds = new RegularLinks(plan, 'feeds.resumed')
  }

  addRequest(request: Request, isGood: boolean): void {
    if (this.named.length === 0) return
    const error = isGood ? null : isOk(request) ? LATE : (request.error ?? request.outcome)
    this.current.requests.push({ name: request.op, tookMs: request.responseMs!, error })
  }

  /** Leaves out what happened before the load began. */
  addLinks(calls: readonly LinkCall[], traffic: readonly LinkTraffic[]): void {
    for (const { link, request } of calls) if (request !== undefined) this.readable.add(link)
    for (const links of [this.workers, this.feeds]) {
      for (const reading of traffic) links.add(reading, reading.atNs / 1e6)
      for (const call of calls) links.addCall(call, call.atNs / 1e6)
    }
    if (this.bins.length === 0) return
    for (const call of calls) if (call.ending !== 'open') this.current.calls.push(call)
    this.current.traffic.push(...traffic)
  }

  /** Closes the current bin. @param nowMs since load start */
  turn(nowMs: number): void {
    this.bins.push(this.current)
    this.current = binFrom(nowMs)
    while (this.bins.length > 1 && nowMs - this.bins[1]!.fromMs >= RECENT_MS) this.bins.shift()
  }

  now(): Pick<LiveFrame, 'requests' | 'calls'> {
    const { bins } = this
    const spanMs = this.current.fromMs - (bins[0]?.fromMs ?? 0)
    const perS = (count: number): number => (spanMs > 0 ? (1_000 * count) / spanMs : 0)
    const requests = this.named.map(({ name, to }) => {
      const ended = bins.flatMap((bin) => bin.requests.filter((one) => one.name === name))
      const errors = ended.flatMap(({ error }) => error ?? [])
      return {
        ...{ name, to, perS: perS(ended.length), error: commonest(errors) },
        availability: ended.length === 0 ? null : 1 - errors.length / ended.length,
        medianMs: median(ended.map(({ tookMs }) => tookMs)),
      }
    })
    const calls = this.links.map((link) => {
      const ended = bins.flatMap((bin) => bin.calls.filter((one) => one.link === link))
      const traffic = bins.flatMap((bin) => bin.traffic.filter((one) => one.link === link))
      const isRead = this.readable.has(link)
      const figures = (some: readonly LinkCall[]) => {
        const awaited = some.filter(isAwaited)
        return {
          perS: isRead ? perS(some.length) : null,
          failedPerS: perS(some.filter((call) => call.ending === 'cut' || isErrorAnswer(call)).length),
          givenUpPerS: perS(awaited.filter(({ ending }) => ending === 'given-up').length),
          medianMs: isRead ? median(awaited.map(({ tookMs }) => tookMs)) : null,
        }
      }
      const nodes = this.services.find(({ name }) => calleeOf(link) === name)?.nodes ?? []
      const toNode = (node: string) => [node, figures(ended.filter(({ replica }) => replica === node))] as const
      return {
        link,
        ...figures(ended),
        ...(nodes.length > 1 && { replicas: Object.fromEntries(nodes.map(toNode)) }),
        bytesPerS: perS(traffic.reduce((sum, { sentBytes, receivedBytes }) => sum + sentBytes + receivedBytes, 0)),
      }
    })
    return { requests, calls }
  }
}

const binFrom = (fromMs: number): Bin => ({ fromMs, requests: [], calls: [], traffic: [] })

const commonest = (values: readonly string[]): string | null =>
  [...Map.groupBy(values, (value) => value)].toSorted((a, b) => b[1].length - a[1].length)[0]?.[0] ?? null
