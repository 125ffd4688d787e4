/**
 * The open loop of one client group. It passes each request to the client at its intended start, whatever happened to
 * earlier requests. A request that can't be passed on is counted as not sent: it is too late, or the queues are full.
 */
import { longestOperationMs, withRetries } from '@shared/plan/load/client'
import { highestRatePerS, type LoadChange } from '@shared/plan/load/load-change'
import type { OperationRecord } from '@shared/run/records/operation'
import type { Client } from './client'
import type { LoadIntervals } from './intervals'
import type { Outbox } from './outbox'
import type { AnyRequest, Settled } from './outcome'
import type { GroupConfig, GroupReading } from './protocol'
import { RequestSchedule, type ScheduledRequest } from './schedule'
import { SessionPool } from './sessions'
import type { WorkloadDriver } from './workload'

/** Requests that are later than this are not sent. Otherwise an overload would also distort the time after it. */
const LATE_NS_MAX = 500e6
/**
 * Requests sent in one turn of the event loop. Answers are read between turns, even if the rate is too high for the
 * machine.
 */
const SENT_PER_TURN = 8
/** Total characters of all unsettled values. */
const PENDING_CHARS_MAX = 256 * 2 ** 20

export interface Totals {
  intended: number
  notSent: number
}

/**
 * @returns the maximum number of requests in flight: twice the rate times the longest time a client waits, including
 *   retries
 */
export function inFlightMax({ ratePerS, client }: Pick<GroupConfig['load'], 'ratePerS' | 'client'>): number {
  const patienceMs = client.retry ? longestOperationMs(client, 0) : client.readTimeoutMs
  return Math.max(1000, Math.ceil((2 * ratePerS * patienceMs) / 1000))
}

export class Generator {
  readonly totals: Totals = { intended: 0, notSent: 0 }
  private readonly counts = { toFirstKey: 0, values: 0, valueBytes: 0 }
  private readonly schedule: RequestSchedule
  private isStopped = false
  /** requests that have not settled: those in `due` and those in flight */
  private readonly pending = new Set<ScheduledRequest>()
  private pendingChars = 0
  /** due, but not yet passed to the client; oldest first */
  private readonly due: ScheduledRequest[] = []
  private readonly sessions: SessionPool
  private inFlightMax: number
  /** highest rate so far; the limit of requests in flight must not decrease while there are any */
  private maxRatePerS: number

  /** @param now ns since the start of the load */
  constructor(
    seed: number,
    durationMs: number,
    private readonly group: GroupConfig,
    private readonly workload: WorkloadDriver,
    private readonly client: Client<AnyRequest>,
    private readonly intervals: LoadIntervals,
    private readonly outbox: Outbox,
    private readonly now: () => number,
    private readonly nextTrace: () => string | undefined = () => undefined,
  ) {
    this.schedule = new RequestSchedule(seed, group.load, durationMs, workload.kinds)
    this.sessions = new SessionPool(group.clientPrefix)
    this.maxRatePerS = group.load.ratePerS
    this.inFlightMax = inFlightMax(group.load)
  }

  /** @returns when the next request is due; null if there are no more */
  nextNs(): number | null {
    return this.isStopped ? null : this.schedule.nextNs()
  }

  /** @returns when `sendDue` must be called next: a past time while requests wait, null if there are no more */
  nextSendNs(): number | null {
    return this.due[0]?.intendedNs ?? this.nextNs()
  }

  /** @returns the first time after `ns` at which a request will probably be due; Infinity if there is none */
  dueAfter(ns: number): number {
    const nextNs = this.nextNs() ?? Infinity
    return nextNs > ns ? nextNs : (this.schedule.followingNs() ?? Infinity)
  }

  /** Sends the oldest due requests, as many as fit into one turn of the event loop. */
  sendDue(): void {
    const nowNs = this.now()
    this.queueDue(nowNs)
    for (let sent = 0; sent < SENT_PER_TURN && this.due.length > 0;) {
      const request = this.due.shift()!
      if (nowNs - request.intendedNs > LATE_NS_MAX) {
        this.forget(request)
        this.intervals.dropped(request.intendedNs)
        this.totals.notSent++
      } else {
        void this.send(request)
        sent++
      }
    }
  }

  /** Changes the load from now on. Requests that are already due are sent unchanged. */
  change(id: string, change: LoadChange | null): void {
    if (this.isStopped) return // no further requests follow
    const nowNs = this.now() // read once: a request due between two readings would belong to neither rate
    this.queueDue(nowNs)
    this.schedule.change(id, change, nowNs)
    const { load } = this.group
    this.maxRatePerS = Math.max(this.maxRatePerS, highestRatePerS(load.ratePerS, change))
    const client = withRetries(load.client, this.retries())
    this.inFlightMax = Math.max(this.inFlightMax, inFlightMax({ ratePerS: this.maxRatePerS, client }))
    this.client.limit(this.pool())
    this.client.retry(this.schedule.activeChange('retries')?.times ?? null)
    this.client.pace.limit = this.schedule.activeChange('pace')
  }

  /** Names the current leader, for clients that follow it. */
  follow(leader: string): void {
    this.client.follow(leader)
  }

  /** Stops producing requests. Those already due are still sent. */
  stop(): void {
    this.queueDue(this.now())
    this.isStopped = true
  }

  /** Whether all requests have settled. */
  isDone(): boolean {
    return this.nextNs() === null && this.pending.size === 0
  }

  close(): void {
    this.client.close()
  }

  reading(): GroupReading {
    const { intended } = this.totals
    const { client, counts } = this
    return {
      name: this.group.load.name,
      inFlight: this.pending.size,
      pool: this.pool(),
      retries: this.retries(),
      ...client.connections(),
      intended,
      ...counts,
      ...client.pace.moved,
    }
  }

  /** @returns the number of requests in flight that were intended earlier than this long ago */
  waitingFor(ms: number): number {
    const limitNs = this.now() - ms * 1e6
    let waiting = 0
    for (const { intendedNs } of this.pending) if (intendedNs < limitNs) waiting++
    return waiting
  }

  /** @returns the intended start of the oldest request in flight; null if there is none */
  oldestNs(): number | null {
    return this.pending.values().next().value?.intendedNs ?? null
  }

  /** Moves all due requests from the schedule to the queue, if there is room. */
  private queueDue(nowNs: number): void {
    for (let atNs = this.nextNs(); atNs !== null && atNs <= nowNs; atNs = this.nextNs()) {
      const request = this.schedule.take(atNs)
      this.count(request)
      this.intervals.intended(atNs)
      const hasRoom =
        this.pending.size < this.inFlightMax && this.pendingChars < PENDING_CHARS_MAX && !this.outbox.isFull()
      if (hasRoom && nowNs - atNs <= LATE_NS_MAX) {
        this.due.push(request)
        this.pending.add(request)
        this.pendingChars += request.value?.length ?? 0
        this.intervals.accepted(atNs)
      } else this.totals.notSent++
    }
  }

  private forget(request: ScheduledRequest): void {
    this.pending.delete(request)
    this.pendingChars -= request.value?.length ?? 0
  }

  private count({ key, value }: ScheduledRequest): void {
    this.totals.intended++
    if (key === this.schedule.firstKey) this.counts.toFirstKey++
    if (value === null) return
    this.counts.values++
    this.counts.valueBytes += value.length // ASCII
  }

  private pool(): number | null {
    return this.schedule.activeChange('pool')?.size ?? this.group.load.client.pool
  }

  private retries(): number {
    return this.schedule.activeChange('retries')?.times ?? this.group.load.client.retry?.times ?? 0
  }

  private async send(request: ScheduledRequest): Promise<void> {
    const { intendedNs } = request
    const trace = this.nextTrace()
    // A wait for a login is caused by the service, so it is no delay of the generator.
    let waitsSinceNs: number | undefined
    for (let wait; (wait = this.workload.awaited?.(request.op));) {
      waitsSinceNs ??= this.now()
      const error = await wait
      if (error !== null) return this.fail(request, error, waitsSinceNs)
    }
    const session = this.sessions.take()
    const asked = this.workload.begin(request, session, trace)
    const settled = await this.client.execute(asked)
    const record = recordOf(asked.op, intendedNs, session.id, settled)
    if (trace !== undefined) record.trace = trace
    this.sessions.giveBack(session, this.workload.end(asked, settled, record))
    this.settle(request, record, waitsSinceNs ?? settled.begunNs)
  }

  /** Records a request that was never sent, because the one that it waited for has failed. */
  private fail(request: ScheduledRequest, error: string, begunNs: number): void {
    const session = this.sessions.take()
    const times = { begunNs, startNs: begunNs, settledNs: this.now() }
    const settled: Settled = { outcome: 'fail', isTimedOut: false, error, node: null, attempts: 0, ...times }
    this.sessions.giveBack(session, 'kept')
    this.settle(request, recordOf(request.op, request.intendedNs, session.id, settled), begunNs)
  }

  private settle(request: ScheduledRequest, record: OperationRecord, begunNs: number): void {
    const { outcome, censored: isTimedOut, intended_ns: intendedNs, settled_ns: settledNs } = record
    this.forget(request)
    const responseNs = outcome === 'ok' || isTimedOut ? settledNs - intendedNs : null
    this.intervals.settled(intendedNs, outcome, begunNs - intendedNs, responseNs)
    this.outbox.add(record)
  }
}

/** Returns what is recorded of a request in every workload. */
function recordOf(op: string, intendedNs: number, client: string, settled: Settled): OperationRecord {
  const { outcome, startNs, settledNs, isTimedOut, node, attempts, error } = settled
  const record: OperationRecord = {
    client,
    op,
    outcome,
    intended_ns: intendedNs,
    start_ns: startNs,
    end_ns: outcome === 'unknown' ? null : settledNs,
    settled_ns: settledNs,
    censored: isTimedOut,
    checked: true,
    node,
    attempts,
  }
  if (error !== undefined) record.error = error
  return record
}
