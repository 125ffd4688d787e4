/**
 * Reads the metrics of each node for a trainee. Its input is what monitoring would collect: health checks, the nodes'
 * own reports, and the answers that clients and services get. It knows nothing of the faults.
 */
import { calleeOf } from '@shared/call-by-call/settings'
import type { LiveFrame } from '@shared/run/live'
import type { NodeReading } from '@shared/run/drills/node-readings'
import { innerOf, type NodeSample, type ProbeReading } from '@shared/run/records/event'
import type { OperationRecord } from '@shared/run/records/operation'
import { largest, toThousandth } from '@shared/stats/quantiles'
import type { NodeMetric } from '@shared/vocabulary/drills'
import type { MonitoringObserver } from '../run/experiment'

const EVERY_MS = 1_000

/** null = not measured */
type Values = { [M in NodeMetric]?: number | null }
type Seen = Pick<LiveFrame, 'nowMs' | 'capabilities' | 'nodes' | 'services' | 'calls'>

export class Dashboard implements MonitoringObserver {
  private readMs: number | null = null
  private readonly probes = new Map<string, ProbeReading>()
  /** by node: its reports since the last reading, and the one before them */
  private readonly reports = new Map<string, NodeSample[]>()
  private readonly earlier = new Map<string, NodeSample>()
  /** the requests that ended since the last reading */
  private ended: Pick<OperationRecord, 'node' | 'outcome'>[] = []

  sample(sample: NodeSample): void {
    this.reports.set(sample.node, [...(this.reports.get(sample.node) ?? []), sample])
  }

  probe(reading: ProbeReading): void {
    if (reading.way === 'straight') this.probes.set(reading.node, reading)
  }

  operations(operations: readonly Pick<OperationRecord, 'node' | 'outcome'>[]): void {
    for (const { node, outcome } of operations) this.ended.push({ node, outcome })
  }

  /** Returns null until the next reading is due. The first call only begins the first interval. */
  read(seen: Seen): NodeReading | null {
    if (this.readMs !== null && seen.nowMs - this.readMs < EVERY_MS) return null
    const reading = this.readMs === null ? null : this.readingOf(seen, (seen.nowMs - this.readMs) / 1_000)
    for (const [node, reports] of this.reports) this.earlier.set(node, reports.at(-1)!)
    this.reports.clear()
    this.ended = []
    this.readMs = seen.nowMs
    return reading
  }

  private readingOf(seen: Seen, overS: number): NodeReading {
    const values: NodeReading['values'] = {}
    const add = (node: string, own: Values): void => {
      for (const [metric, value] of Object.entries(own) as [NodeMetric, number | null][])
        if (value !== null) (values[metric] ??= {})[node] = toThousandth(value)
    }
    for (const { id, lag } of seen.nodes) {
      add(id, { health: this.probes.get(id)?.answeredMs ?? null })
      if (seen.services.length === 0) add(id, this.requestsOf(id, overS))
      const reports = this.reports.get(id)
      if (!reports) continue
      const earlier = this.earlier.get(id)
      const before = earlier?.boot === reports.at(-1)!.boot ? earlier : null // counters begin anew with each process
      add(id, { ...processOf(reports.at(-1)!, before), ...insideOf(reports, before), lag })
      if (seen.capabilities.includes('event-loop'))
        add(id, { 'loop-lag': largest(reports.map((report) => innerOf(report)?.loopLagMsMax ?? null)) })
    }
    for (const { name, nodes } of seen.services) for (const node of nodes) add(node, callsTo(name, node, seen.calls))
    const silent = [...this.probes.values()].filter(({ answeredMs }) => answeredMs === null).map(({ node }) => node)
    return { atMs: seen.nowMs, values, silent }
  }

  private requestsOf(node: string, overS: number): Values {
    const own = this.ended.filter((request) => request.node === node)
    return { requests: own.length / overS, failed: own.filter(({ outcome }) => outcome !== 'ok').length / overS }
  }
}

/** A report without memory is of a process that the operating system tells nothing about. */
function processOf({ atNs, cpuMs, rssBytes }: NodeSample, before: NodeSample | null): Values {
  if (rssBytes === 0) return {}
  const overMs = before ? (atNs - before.atNs) / 1e6 : 0
  return { memory: rssBytes, cpu: before && overMs > 0 ? Math.max(0, cpuMs - before.cpuMs) / overMs : null }
}

/** Returns what a node reports of its disk, its peers and its queue. An fsync that is still running counts too. */
function insideOf(reports: readonly NodeSample[], earlier: NodeSample | null): Values {
  const [now, before] = [innerOf(reports.at(-1)), innerOf(earlier)]
  if (!now) return {}
  const meanMs =
    before && now.fsyncs > before.fsyncs ? (now.fsyncMsSum - before.fsyncMsSum) / (now.fsyncs - before.fsyncs) : null
  const roundTripsMs = now.links.flatMap(({ connected, rttMs }) => (connected && rttMs !== null ? [rttMs] : []))
  return {
    fsync: largest([meanMs, now.fsyncPendingMs || null]),
    'fastest-peer': roundTripsMs.length === 0 ? null : Math.min(...roundTripsMs),
    'slowest-peer': largest(roundTripsMs),
    'lost-peers': now.links.length === 0 ? null : now.links.filter(({ connected }) => !connected).length,
    pending: now.pending,
  }
}

/** With several callers, the time is the median of the slowest link. */
function callsTo(service: string, node: string, calls: LiveFrame['calls']): Values {
  const links = calls
    .filter(({ link }) => calleeOf(link) === service)
    .map((all) => ({ ...all, ...all.replicas?.[node] }))
  if (links.length === 0) return {}
  const isUncounted = links.some(({ perS, bytesPerS }) => perS === null && bytesPerS > 0)
  return {
    calls: isUncounted ? null : links.reduce((sum, { perS }) => sum + (perS ?? 0), 0),
    'failed-calls': links.reduce((sum, { failedPerS, givenUpPerS }) => sum + failedPerS + givenUpPerS, 0),
    'call-time': largest(links.map(({ medianMs }) => medianMs)),
  }
}
