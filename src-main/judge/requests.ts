/** Client requests: when they were due, how long they took, and whether they were good. */
import { P99_REQUESTS_MIN } from '@shared/plan/expectations/latency-window'
import type { Plan, Slo } from '@shared/plan/plan'
import { LATE } from '@shared/run/figures/impact'
import { type LatencyMs, latencyOf } from '@shared/run/figures/latency'
import { type Percentile, percentiles, type ResponseMs, type Times } from '@shared/run/figures/response'
import { type OperationRecord, unsentError } from '@shared/run/records/operation'
import { ascending, finite, quantile } from '@shared/stats/quantiles'
import type { Interval } from './intervals'

/** One client operation, with times in ms since load start. */
export interface Request extends Pick<
  OperationRecord,
  'client' | 'op' | 'outcome' | 'checked' | 'node' | 'attempts' | 'degraded' | 'status' | 'error'
> {
  /**
   * Only if it was never sent, because a login had failed: the name under which it was due. Its user has met the login,
   * so `op` is that of the login.
   */
  dueAs?: string | undefined
  isRead: boolean
  /** intended start */
  dueMs: number
  sentMs: number
  /** answer, or the deadline of a request that timed out */
  settledMs: number
  /** from the intended start to the actual one */
  sendLagMs: number
  /** see `latencyOf` */
  latencyMs: number
  /** how long the client waited, whatever the outcome; null = its end was not recorded */
  responseMs: number | null
}

/**
 * Returns a function that reads the plan's operations as requests.
 *
 * A long run has millions of them, so each one takes little memory: its times are in a typed array, and one object
 * holds what it has in common with others.
 *
 * @param isImported the operations come from a history file, which doesn't say when a client gave up
 */
export function requestReader(
  plan: Pick<Plan, 'loads' | 'workload'>,
  isImported = false,
): (operation: OperationRecord) => Request {
  const latencyMs = latencyOf(plan)
  const reads = new Set(plan.workload.requests.flatMap(({ name, isRead }) => (isRead ? [name] : [])))
  const logins = plan.workload.requests.flatMap(({ name, isSetup }) => (isSetup ? name : []))
  const kinds = new Map<string, Kind>()
  let block = new Float64Array(0)
  let at = 0
  return (operation) => {
    const { client, op, outcome, checked, node, attempts, degraded, status, error } = operation
    const { intended_ns, start_ns, settled_ns } = operation
    const isTimed = !isImported || operation.end_ns !== null || !operation.censored
    const name = `${client} ${op} ${outcome} ${checked} ${node} ${attempts} ${isTimed} ${status} ${error}`
    let kind = degraded === undefined ? kinds.get(name) : undefined
    if (kind === undefined) {
      // A history file doesn't have the number of attempts.
      const mayBeUnsent = status === undefined && (attempts === 0 || isImported)
      const login = mayBeUnsent ? logins.find((one) => error?.startsWith(unsentError(one, ''))) : undefined
      const names = { op: login ?? op, dueAs: login && op, isRead: reads.has(login ?? op) }
      kind = { client, ...names, outcome, checked, node, attempts, degraded, status, error, isTimed }
      if (degraded === undefined) kinds.set(name, kind)
    }
    if (at === block.length) [block, at] = [new Float64Array(BLOCK_REQUESTS * TIMES), 0]
    const request = new RecordedRequest(kind, block, at)
    block[at++] = intended_ns
    block[at++] = start_ns
    block[at++] = settled_ns
    block[at++] = latencyMs(operation)
    return request
  }
}

type Kind = Omit<Request, `${string}Ms`> & {
  isTimed: boolean
}

/** intended_ns, start_ns, settled_ns and latencyMs */
const TIMES = 4
const BLOCK_REQUESTS = 1_024

class RecordedRequest implements Request {
  constructor(
    private readonly kind: Kind,
    private readonly times: Float64Array,
    private readonly at: number,
  ) {}

  get client() {
    return this.kind.client
  }
  get op() {
    return this.kind.op
  }
  get dueAs() {
    return this.kind.dueAs
  }
  get outcome() {
    return this.kind.outcome
  }
  get checked() {
    return this.kind.checked
  }
  get node() {
    return this.kind.node
  }
  get attempts() {
    return this.kind.attempts
  }
  get degraded() {
    return this.kind.degraded
  }
  get status() {
    return this.kind.status
  }
  get error() {
    return this.kind.error
  }
  get isRead() {
    return this.kind.isRead
  }
  get dueMs() {
    return this.times[this.at]! / 1e6
  }
  get sentMs() {
    return this.times[this.at + 1]! / 1e6
  }
  get settledMs() {
    return this.times[this.at + 2]! / 1e6
  }
  get sendLagMs() {
    return (this.times[this.at + 1]! - this.times[this.at]!) / 1e6
  }
  get latencyMs() {
    return this.times[this.at + 3]!
  }
  get responseMs() {
    return this.kind.isTimed ? (this.times[this.at + 2]! - this.times[this.at]!) / 1e6 : null
  }
}

/** Returns the requests that were due in the interval; `names` keeps only those with these names. */
export function requestsIn(
  requests: readonly Request[],
  { fromMs, toMs }: Interval,
  names: readonly string[] | null = null,
): Request[] {
  return requests.filter(
    (request) => request.dueMs >= fromMs && request.dueMs < toMs && (names === null || names.includes(request.op)),
  )
}

export type Good = (request: Request) => boolean

/** Returns the first objective's definition of a good request. Without objectives, a successful request is good. */
export function goodOf(plan: Pick<Plan, 'slos'>): Good {
  return plan.slos[0] === undefined ? ({ outcome }) => outcome === 'ok' : goodBySlo(plan.slos[0])
}

export function goodBySlo({ good }: Slo): Good {
  return ({ outcome, latencyMs, checked }) =>
    outcome === 'ok' && (good.withinMs === null || latencyMs <= good.withinMs) && (good.check === null || checked)
}

/** A percentile of fewer requests depends on chance. */
const REQUESTS_MIN: Partial<Record<Percentile, number>> = { p99: P99_REQUESTS_MIN, p999: 1_000 }

/** Returns null if there are too few values, or the value at that rank is infinite. @param sorted ascending */
export function percentileOf(sorted: Float64Array, name: Percentile): number | null {
  return sorted.length < (REQUESTS_MIN[name] ?? 1) ? null : finite(quantile(sorted, percentiles[name]))
}

function percentilesOf(sorted: Float64Array): Times {
  const names = Object.keys(percentiles) as Percentile[]
  const values = Object.fromEntries(names.map((name) => [name, percentileOf(sorted, name)]))
  return { ...(values as Record<Percentile, number | null>), requests: sorted.length }
}

/** Returns why a bad request was bad. */
export const errorOf = ({ outcome, error, status }: Request): string =>
  outcome === 'ok' ? LATE : String(error ?? status ?? outcome)

export const isSent = ({ dueAs }: Pick<Request, 'dueAs'>): boolean => dueAs === undefined
export const isOk = ({ outcome }: Pick<Request, 'outcome'>): boolean => outcome === 'ok'
export const isFailed = (request: Pick<Request, 'outcome'>): boolean => !isOk(request)

export function latency(requests: readonly Request[]): LatencyMs {
  return { ...percentilesOf(latenciesMs(requests)), failed: 0, unanswered: requests.filter(isFailed).length }
}

/** Returns the latencies in ascending order. */
export function latenciesMs(requests: readonly Request[]): Float64Array {
  return ascending(requests.map(({ latencyMs }) => latencyMs))
}

export function response(requests: readonly Request[]): ResponseMs {
  return { all: timesOf(requests), ok: timesOf(requests.filter(isOk)), failed: timesOf(requests.filter(isFailed)) }
}

function timesOf(requests: readonly Request[]): Times {
  const untimed = requests.filter(({ responseMs }) => responseMs === null).length
  return { ...percentilesOf(responsesMs(requests)), ...(untimed > 0 && { untimed }) }
}

/** Returns the response times in ascending order. @param untimedMs stands for those that were not recorded */
export function responsesMs(requests: readonly Request[], untimedMs = Infinity): Float64Array {
  return ascending(requests.map(({ responseMs }) => responseMs ?? untimedMs))
}
