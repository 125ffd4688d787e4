/**
 * Live figures of the load. Operations count when they settle, in bins of 200 ms. Requests in flight that can no longer
 * be good already lower the availability, long before they are known to have failed.
 */
import type { LiveFrame } from '@shared/api/live'
import type { Plan } from '@shared/plan/plan'
import { LATENCY_WINDOW, P99_REQUESTS_MIN } from '@shared/run/latency'
import type { OperationRecord } from '@shared/run/operation'
import { ascending, quantile } from '@shared/stats/quantiles'
import { type Good, goodOf, requestReader } from '../../analysis/judge/requests'

export const BIN_MS = 200
const SECOND_BINS = 1_000 / BIN_MS
const WINDOW_BINS_MAX = LATENCY_WINDOW.mostMs / BIN_MS
/** A request counts as overdue after this time. */
const OVERDUE_MS = 1_000

interface Bin {
  ok: number
  fail: number
  unknown: number
  /** requests that were good for the first objective */
  good: number
  latenciesMs: number[]
}

/** Latencies over the window that `LATENCY_WINDOW` defines. null = too few requests */
interface Latencies {
  p50: number | null
  p99: number | null
  max: number | null
  /** length of the window */
  overMs: number
}

/** Requests without a response at one moment. */
export interface Backlog {
  inFlight: number
  /** of those, requests that have waited for more than a second */
  overdue: number
  /** of those, requests that have waited for too long to be good */
  late: number
  /** age of the oldest request in flight; null = there is none */
  oldestMs: number | null
  /** requests that wait for a connection from the pool */
  waiting: number
}

/** The last second, except for latencies. */
export interface LoadNow extends Backlog, Latencies {
  ok: number
  fail: number
  unknown: number
  /** settled requests */
  n: number
  /** ratio of requests that were good for the first objective; null = there were none */
  availability: number | null
}

export class LoadWindow {
  readonly total = { ok: 0, fail: 0, unknown: 0 }
  /** end of the last bin with a good request, on the clock of `turn`; null = none yet */
  servedMs: number | null = null
  private readonly isGood: Good
  private readonly read: ReturnType<typeof requestReader>
  private current = emptyBin()
  private currentMs = 0
  /** oldest first */
  private readonly bins: Bin[] = []
  private latencies: Latencies = { p50: null, p99: null, max: null, overMs: LATENCY_WINDOW.leastMs }
  private backlog: Backlog = { inFlight: 0, overdue: 0, late: 0, oldestMs: null, waiting: 0 }

  constructor(plan: Plan) {
    this.isGood = goodOf(plan)
    this.read = requestReader(plan)
  }

  add(operations: readonly OperationRecord[], backlog: Backlog): void {
    this.backlog = backlog
    for (const operation of operations) {
      this.current[operation.outcome]++
      this.total[operation.outcome]++
      const request = this.read(operation)
      if (this.isGood(request)) this.current.good++
      this.current.latenciesMs.push(request.latencyMs)
    }
  }

  /** Closes the current bin and returns it for the charts. */
  turn(nowMs: number): LiveFrame['bins'][number] {
    const { ok, fail, unknown, good } = this.current
    const { inFlight, overdue } = this.backlog
    if (good > 0) this.servedMs = nowMs
    this.bins.push(this.current)
    while (
      this.bins.length > SECOND_BINS &&
      (this.bins.length > WINDOW_BINS_MAX || requestsIn(this.bins.slice(1)) >= P99_REQUESTS_MIN)
    )
      this.bins.shift()
    this.latencies = this.latenciesNow()
    const atMs = this.currentMs
    this.current = emptyBin()
    this.currentMs = nowMs
    const { p50, p99, max } = this.latencies
    return { atMs, ok, good, fail, unknown, inFlight, overdue, p50, p99, max }
  }

  now(): LoadNow {
    const sum = { ok: 0, fail: 0, unknown: 0 }
    let good = 0
    for (const bin of this.bins.slice(-SECOND_BINS)) {
      sum.ok += bin.ok
      sum.fail += bin.fail
      sum.unknown += bin.unknown
      good += bin.good
    }
    const n = sum.ok + sum.fail + sum.unknown
    // If no request ends, the service is stuck. Then those that have waited for a second count too.
    const valid = n + (n === 0 ? Math.max(this.backlog.late, this.backlog.overdue) : this.backlog.late)
    return { ...sum, n, ...this.backlog, ...this.latencies, availability: valid === 0 ? null : good / valid }
  }

  /**
   * Overdue requests count with the time that they have waited at least. Otherwise a stuck service would look as fast
   * as before.
   */
  private latenciesNow(): Latencies {
    const { overdue, oldestMs } = this.backlog
    const waiting = Array.from({ length: overdue }, (_, i) =>
      i === 0 ? Math.max(OVERDUE_MS, oldestMs ?? 0) : OVERDUE_MS,
    )
    const sorted = ascending([...this.bins.flatMap(({ latenciesMs }) => latenciesMs), ...waiting])
    const overMs = Math.max(SECOND_BINS, this.bins.length) * BIN_MS
    return {
      p50: quantile(sorted, 0.5),
      p99: sorted.length < P99_REQUESTS_MIN ? null : quantile(sorted, 0.99),
      max: sorted.at(-1) ?? null,
      overMs,
    }
  }
}

const emptyBin = (): Bin => ({ ok: 0, fail: 0, unknown: 0, good: 0, latenciesMs: [] })
const requestsIn = (bins: readonly Bin[]): number => bins.reduce((sum, { latenciesMs }) => sum + latenciesMs.length, 0)
