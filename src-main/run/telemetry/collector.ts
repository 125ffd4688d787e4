/**
 * Joins what the client and the nodes report about the same request into one trace. Whether a request is kept is known
 * only when it has settled, so all reports are held until then. They are held one second longer, because the slowest
 * followers report after the client has its response.
 */
import { randomBytes } from 'node:crypto'
import type { Plan } from '@shared/plan/plan'
import type { OperationRecord } from '@shared/run/records/operation'
import type { LogMoment, NodeRequest, TraceReason, TraceRecord } from '@shared/run/records/trace'
import type { TraceReport } from '../../raft/node/traces'
import type { RunClock } from '../../lab/processes/clock'

/** time to wait for late reports after a request has settled */
const LATE_NS = 1e9
const COLLECT_EVERY_MS = 500
/** limit for held reports; each node sends ten a second */
const REPORTS_MAX = 5_000

export interface CollectorOptions {
  rule: NonNullable<Plan['traces']>
  /** longest time that a request can take */
  longestMs: number
  /** limit for the number of traces */
  most: number
  onTrace: (trace: TraceRecord) => void
  runHalf?: string
}

interface NodeReport {
  node: string
  moments: LogMoment[]
  fromNs: number
  toNs: number
}

interface Due {
  trace: string
  kept: TraceReason
  client: TraceRecord['client']
  atNs: number
}

export class TraceCollector {
  /**
   * first half of the trace ids of the load, unique for the run. The rule applies to these; requests of other clients
   * were sampled by their sender
   */
  readonly runHalf: string
  /** requests that were dropped because of a limit, here or on a node */
  leftOut = 0
  private kept = 0
  private due: Due[] = []
  /** by trace id, in order of the first response */
  private readonly requests = new Map<string, (NodeRequest & { node: string })[]>()
  private reports: NodeReport[] = []

  private timer: NodeJS.Timeout | undefined

  constructor(private readonly options: CollectorOptions) {
    this.runHalf = options.runHalf ?? randomBytes(8).toString('hex')
  }

  /** Collects at regular intervals from now on. */
  start(clock: RunClock): this {
    this.timer = setInterval(() => this.collect(clock.nowNs()), COLLECT_EVERY_MS)
    return this
  }

  /** Adds a node's report on its requests and on its log. */
  addReport(node: string, { requests, moments, leftOut }: TraceReport): void {
    this.leftOut += leftOut
    for (const request of requests) {
      const known = this.requests.get(request.trace)
      if (known) known.push({ ...request, node })
      else this.requests.set(request.trace, [{ ...request, node }])
      if (!known && !this.isOfLoad(request.trace))
        this.due.push({ trace: request.trace, kept: 'sampled', client: null, atNs: request.answeredNs + LATE_NS })
    }
    const [first, last] = [moments[0], moments.at(-1)]
    if (!first || !last) return
    this.reports.push({ node, moments, fromNs: first.atNs, toNs: last.atNs })
    if (this.reports.length > REPORTS_MAX) this.reports.shift()
  }

  /** Adds settled operations of the load. Their times count from load start. */
  addOperations(operations: readonly OperationRecord[], loadStartNs: number): void {
    for (const operation of operations) {
      const { trace, op, key, outcome, attempts, error, intended_ns, start_ns, settled_ns } = operation
      if (trace === undefined) continue
      const kept = reasonToKeep({ ...operation, trace }, this.options.rule)
      if (kept === null) {
        this.requests.delete(trace)
        continue
      }
      const [intendedNs, startNs, settledNs] = [intended_ns, start_ns, settled_ns].map((ns) => ns + loadStartNs) as [
        number,
        number,
        number,
      ]
      const client = {
        op,
        key,
        outcome,
        attempts,
        ...(error !== undefined && { error }),
        intendedNs,
        startNs,
        settledNs,
      }
      this.due.push({ trace, kept, client, atNs: settledNs + LATE_NS })
    }
  }

  /** Passes on the traces that are complete by now, and drops reports that are no longer needed. */
  collect(nowNs: number): void {
    const due = this.due.filter(({ atNs }) => atNs <= nowNs)
    if (due.length > 0) this.due = this.due.filter(({ atNs }) => atNs > nowNs)
    for (const one of due) this.complete(one)
    const oldNs = nowNs - this.options.longestMs * 1e6 - 3 * LATE_NS
    for (const [trace, [first]] of this.requests) {
      if (first!.answeredNs >= oldNs) break
      this.requests.delete(trace)
    }
    const firstRecent = this.reports.findIndex(({ toNs }) => toNs >= oldNs)
    this.reports.splice(0, firstRecent < 0 ? this.reports.length : firstRecent)
  }

  /** Passes on all remaining traces. @returns how many were dropped because of a limit, here or on a node */
  finish(): number {
    clearInterval(this.timer)
    for (const one of this.due.splice(0)) this.complete(one)
    return this.leftOut
  }

  private isOfLoad(trace: string): boolean {
    return trace.startsWith(this.runHalf)
  }

  private complete({ trace, kept, client }: Due): void {
    const requests = this.requests.get(trace) ?? []
    this.requests.delete(trace)
    if (this.kept === this.options.most) {
      this.leftOut++
      return
    }
    this.kept++
    const moments = requests.flatMap((request) => this.momentsOf(request)).sort((a, b) => a.atNs - b.atNs)
    this.options.onTrace({ trace, kept, client, requests, moments })
  }

  /**
   * Returns what happened to the request's log entry: the first moment of each kind, because a follower may receive an
   * entry twice.
   */
  private momentsOf({ index, term, receivedNs, answeredNs }: NodeRequest): TraceRecord['moments'] {
    if (index === undefined || term === undefined) return []
    const found = new Map<string, TraceRecord['moments'][number]>()
    for (const { node, moments, fromNs, toNs } of this.reports) {
      if (toNs < receivedNs || fromNs > answeredNs + LATE_NS) continue
      for (const moment of moments) {
        if (moment.term !== term || index < moment.first || index > moment.last) continue
        const name = `${node}/${moment.what}/${moment.peer ?? ''}`
        if (!found.has(name)) found.set(name, { ...moment, node })
      }
    }
    return [...found.values()]
  }
}

/**
 * W3C Trace Context, level 2: the last 56 bits of a trace id are random. These are their upper 52 bits, which a double
 * holds exactly.
 */
const RANDOM_AT = [-14, -1] as const
const RANDOM_VALUES = 2 ** 52

/**
 * Traces all requests that failed or were slow, and a share of the others.
 * @returns the reason; null = the request is not traced
 */
function reasonToKeep(
  operation: OperationRecord & { trace: string },
  { sample, slowMs }: NonNullable<Plan['traces']>,
): TraceReason | null {
  if (operation.outcome !== 'ok') return 'error'
  if (operation.settled_ns - operation.intended_ns >= slowMs * 1e6) return 'slow'
  return isSampled(operation.trace, sample) ? 'sampled' : null
}

/**
 * Depends on the id only, so all processes with this rate sample the same requests (OpenTelemetry: consistent
 * probability sampling).
 */
function isSampled(trace: string, share: number): boolean {
  return parseInt(trace.slice(...RANDOM_AT), 16) / RANDOM_VALUES >= 1 - share
}
