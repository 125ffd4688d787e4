/**
 * Live figures of the load. Operations count when they settle, in bins of 200 ms. Requests in flight that can no longer
 * be good already lower the availability, long before they are known to have failed.
 */
import { LATENCY_WINDOW, P99_REQUESTS_MIN } from '@shared/plan/expectations/latency-window'
import { BIN_MS, type LiveFrame, type LiveTimes } from '@shared/run/live'
import type { Plan } from '@shared/plan/plan'
import type { OperationRecord } from '@shared/run/records/operation'
import { ascending } from '@shared/stats/quantiles'
import { type Good, goodOf, isOk, percentileOf, requestReader } from '../judge/requests'
import { ServiceWindow } from './live-services'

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
  /** response times of the requests that were ok, and of the others */
  okMs: number[]
  failedMs: number[]
  /** the latencies of the others, in which they count as timed out */
  failedLatenciesMs: number[]
}

/** Times over the window that `LATENCY_WINDOW` defines. */
interface Latencies extends LiveTimes {
  /** The same with the time that failed requests really took. Screens show these, and not the latencies. */
  response: LiveTimes
  /** overdue requests are among the slowest, so the true P99 is higher */
  isP99AtLeast: boolean
  /** length of the window */
  overMs: number
}

/** Requests without a response at one moment. */
export interface Backlog {
  inFlight: number
  /** the requests in flight that have waited for more than a second */
  overdue: number
  /** the requests in flight that have waited for too long to be good */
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
  /** median response time of those that failed */
  failedP50: number | null
  /** settled requests */
  n: number
  /** ratio of requests that were good for the first objective; null = there were none */
  availability: number | null
}

export class LoadWindow {
  readonly total = { ok: 0, fail: 0, unknown: 0 }
  /** end of the last bin with a good request, on the clock of `turn`; null = none yet */
  servedMs: number | null = null
  readonly services: ServiceWindow
  private readonly isGood: Good
  private readonly read: ReturnType<typeof requestReader>
  private current = emptyBin()
  private currentMs = 0
  /** oldest first */
  private readonly bins: Bin[] = []
  private latencies: Latencies = {
    ...timesOf([]),
    response: timesOf([]),
    isP99AtLeast: false,
    overMs: LATENCY_WINDOW.leastMs,
  }
  private backlog: Backlog = { inFlight: 0, overdue: 0, late: 0, oldestMs: null, waiting: 0 }

  constructor(plan: Plan) {
    this.services = new ServiceWindow(plan)
    this.isGood = goodOf(plan)
    this.read = requestReader(plan)
  }

  add(operations: readonly OperationRecord[], backlog: Backlog): void {
    this.backlog = backlog
    for (const operation of operations) {
      this.current[operation.outcome]++
      this.total[operation.outcome]++
      const request = this.read(operation)
      const isGood = this.isGood(request)
      if (isGood) this.current.good++
      this.services.addRequest(request, isGood)
      this.current[isOk(request) ? 'okMs' : 'failedMs'].push(request.responseMs!)
      if (!isOk(request)) this.current.failedLatenciesMs.push(request.latencyMs)
    }
  }

  /** Closes the current bin and returns it for the charts. */
  turn(nowMs: number): LiveFrame['bins'][number] {
    const { ok, fail, unknown, good } = this.current
    const { inFlight, overdue, oldestMs } = this.backlog
    if (good > 0) this.servedMs = nowMs
    this.services.turn(nowMs)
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
    const hasOk = this.bins.slice(-SECOND_BINS).some((bin) => bin.ok > 0)
    const okTimes = timesOf(hasOk ? this.bins.flatMap(({ okMs }) => okMs) : [])
    const { p50: failedP50, max: failedMax } = this.failedTimes()
    const waitingMs = overdue > 0 ? oldestMs : null
    return { atMs, ok, good, fail, unknown, inFlight, overdue, ...okTimes, failedP50, failedMax, waitingMs }
  }

  /** Returns the ratio of failures in the window, if this latency is that of a failed request; otherwise null. */
  failuresBehind(latencyMs: number): number | null {
    const isOfFailure = this.bins.some(({ failedLatenciesMs }) => failedLatenciesMs.includes(latencyMs))
    return isOfFailure ? this.bins.flatMap(({ failedMs }) => failedMs).length / requestsIn(this.bins) : null
  }

  private failedTimes(): LiveTimes {
    return timesOf(this.bins.slice(-SECOND_BINS).flatMap(({ failedMs }) => failedMs))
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
    const availability = valid === 0 ? null : good / valid
    return { ...sum, n, ...this.backlog, ...this.latencies, failedP50: this.failedTimes().p50, availability }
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
    const response = timesOf([...this.bins.flatMap(({ okMs, failedMs }) => [...okMs, ...failedMs]), ...waiting])
    return {
      ...timesOf([...this.bins.flatMap(({ okMs, failedLatenciesMs }) => [...okMs, ...failedLatenciesMs]), ...waiting]),
      response,
      isP99AtLeast: overdue > 0 && (response.p99 ?? 0) >= OVERDUE_MS,
      overMs: Math.max(SECOND_BINS, this.bins.length) * BIN_MS,
    }
  }
}

function timesOf(valuesMs: readonly number[]): LiveTimes {
  const sorted = ascending(valuesMs)
  return { p50: percentileOf(sorted, 'p50'), p99: percentileOf(sorted, 'p99'), max: percentileOf(sorted, 'max') }
}

const emptyBin = (): Bin => ({ ok: 0, fail: 0, unknown: 0, good: 0, okMs: [], failedMs: [], failedLatenciesMs: [] })
const requestsIn = (bins: readonly Bin[]): number =>
  bins.reduce((sum, { okMs, failedMs }) => sum + okMs.length + failedMs.length, 0)
