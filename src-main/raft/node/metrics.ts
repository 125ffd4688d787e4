/**
 * The node's Prometheus metrics, in a registry of their own. Labels of frequent metrics are bound once, not per
 * request.
 */
import { Counter, Gauge, Histogram, Registry } from 'prom-client'
import type { Outcome } from '@shared/run/records/operation'

export type Op = 'get' | 'put' | 'delete' | 'cas' | 'append'

const OPS: readonly Op[] = ['get', 'put', 'delete', 'cas', 'append']
const OUTCOMES: readonly Outcome[] = ['ok', 'fail', 'unknown']
/** 0.5 ms × 2ⁿ, the last at 16.384 s */
const BUCKETS_S = Array.from({ length: 16 }, (_, n) => 0.0005 * 2 ** n)

/** Values that are read when Prometheus scrapes the node. */
export interface Gauges {
  term: number
  isLeader: boolean
  commit: number
  queues: Record<string, number>
  links: { peer: string; rttMs: number | null }[]
}

export class Metrics {
  readonly registry = new Registry()
  readonly elections: Counter
  /** Requests answered with the name of the leader. The client then asks the leader, so they are not failures. */
  readonly redirects: Counter
  private readonly fsync: Histogram
  private readonly requests = new Map<string, { observe(seconds: number): void }>()

  /**
   * @param limitsMs latency limits of the plan's objectives; each becomes a bucket boundary, so that requests are
   *   counted exactly
   */
  constructor(look: () => Gauges, limitsMs: readonly number[] = []) {
    const registers = [this.registry]
    const requests = new Histogram({
      name: 'http_request_duration_seconds',
      help: 'Time from a key-value request to its answer',
      labelNames: ['op', 'outcome'],
      buckets: [...new Set([...BUCKETS_S, ...limitsMs.map((ms) => ms / 1000)])].sort((a, b) => a - b),
      registers,
    })
    for (const op of OPS) for (const outcome of OUTCOMES) this.requests.set(op + outcome, requests.labels(op, outcome))
    this.elections = new Counter({ name: 'raft_elections_total', help: 'Elections this node has started', registers })
    this.redirects = new Counter({
      name: 'http_requests_redirected_total',
      help: 'Requests answered with the name of the leader',
      registers,
    })
    this.fsync = new Histogram({
      name: 'wal_fsync_duration_seconds',
      help: 'Time to write and sync one batch of the log',
      buckets: BUCKETS_S,
      registers,
    })
    const gauge = (name: string, help: string, labelNames: string[], update: (gauge: Gauge, values: Gauges) => void) =>
      new Gauge({
        name,
        help,
        labelNames,
        registers,
        collect() {
          update(this, look())
        },
      })
    gauge('raft_term', 'Current term', [], (gauge, { term }) => gauge.set(term))
    gauge('raft_is_leader', '1 while this node is the leader', [], (gauge, { isLeader }) => gauge.set(isLeader ? 1 : 0))
    gauge('raft_commit_index', 'Highest log index known to be committed', [], (gauge, { commit }) => gauge.set(commit))
    gauge(
      'queue_size',
      'Waiting writes (for their commit), reads (for a quorum) and log entries (for the disk)',
      ['queue'],
      (gauge, { queues }) => {
        for (const [queue, size] of Object.entries(queues)) gauge.set({ queue }, size)
      },
    )
    gauge('link_rtt_seconds', 'Smoothed round-trip time to a peer', ['peer'], (gauge, { links }) => {
      for (const { peer, rttMs } of links) if (rttMs !== null) gauge.set({ peer }, rttMs / 1000)
    })
    const cpu = new Counter({
      name: 'process_cpu_seconds_total',
      help: 'User and system CPU time of this process',
      registers: [],
      collect() {
        const { user, system } = process.cpuUsage()
        this.reset()
        this.inc((user + system) / 1e6)
      },
    })
    this.registry.registerMetric(cpu)
  }

  observeRequest(op: Op, outcome: Outcome, durationMs: number): void {
    this.requests.get(op + outcome)?.observe(durationMs / 1000)
  }

  observeSync(durationMs: number): void {
    this.fsync.observe(durationMs / 1000)
  }
}
