/**
 * One node: log, Raft core, peer links, state machine and HTTP server. `start` runs them in the order in which they
 * depend on each other. The HTTP routes use it as a `NodeApi`.
 */
import { randomBytes } from 'node:crypto'
import type { Message } from '@shared/languages/text'
import { LostLog } from '../core/invariant'
import type { CoreEvent, NodeId } from '../core/types'
import type { TransferAnswer } from './answers'
import { assemble, type NodeParts } from './assemble'
import type { Clocks } from './clocks'
import type { Failpoints } from './failpoints'
import type { NodeHost } from './host'
import type { NodeApi } from './http/route'
import { HttpServer } from './http/server'
import type { NodeLog } from './log'
import { type Gauges, Metrics } from './metrics'
import { NODE_EXIT, type NodeConfig } from './protocol'
import { describe, type Reports } from './reports'
import { say } from './say'
import { CorruptSnapshot } from './snapshots/part-files'
import { readStartState, type StartState } from './start-state'
import { CorruptLog } from './storage/recovery'
import { Traces } from './traces'

/** A sync that takes longer is logged as a warning. */
const SLOW_SYNC_MS = 1_000

const HAND_OVER_MS_MAX = 500
const HAND_OVER_POLL_MS = 10

const WARNINGS: ReadonlySet<CoreEvent['kind']> = new Set(['quorumLost', 'truncated', 'diskStalled', 'suspected'])

export type Fail = (code: number, message: string) => void

export class Node implements NodeApi {
  readonly metrics: Metrics
  readonly traces: Traces | null
  readonly boot = randomBytes(8).toString('hex')
  private readonly http = new HttpServer(this)
  parts: NodeParts | null = null
  phase: 'starting' | 'serving' | 'stopping' = 'starting'
  private readonly transfers = new Transfers()

  /** @param fail reports the error and ends the process; only the first call has an effect */
  constructor(
    readonly config: NodeConfig,
    private readonly failpoints: Failpoints,
    private readonly reports: Reports,
    private readonly log: NodeLog,
    private readonly clocks: Clocks,
    private readonly host: NodeHost,
    private readonly fail: Fail,
  ) {
    this.metrics = new Metrics(() => this.gauges(), config.limitsMs)
    this.traces = config.traces
      ? new Traces(clocks.truth.nowNs, (report) => reports.send({ type: 'traces', ...report }))
      : null
  }

  /** Starts the HTTP server first, so that /healthz can report that the log is being replayed. */
  async start(): Promise<void> {
    const { config } = this
    if (!(await this.tryListen(this.http.listen(config.httpPort), `HTTP port ${config.httpPort}`))) return
    await this.waitForSlowStart()
    const startState = await this.openStorage()
    if (startState === null) return
    const parts = this.assemble(startState)
    if (!(await this.tryListen(parts.transport.start(config.peerPort), `peer port ${config.peerPort}`))) return
    if (this.phase === 'stopping') return parts.transport.close() // the stop request came while the log was replayed
    this.traces?.watch(parts.raft)
    this.parts = parts
    this.phase = 'serving'
    parts.driver.start()
    parts.sampler.start()
    if (startState.tornBytes > 0) this.note('warning', say.tornTail(startState.tornBytes))
    if (startState.bitFlipNote !== null) this.note('info', startState.bitFlipNote)
    this.log.line('info', 'ready', { boot: this.boot, pid: process.pid, http: config.httpPort, peer: config.peerPort })
    this.reports.send({
      type: 'ready',
      atNs: this.clocks.truth.nowNs(),
      boot: this.boot,
      pid: process.pid,
      tornBytes: startState.tornBytes,
    })
  }

  /** Waits as long as the `slow-start` failpoints demand. */
  private waitForSlowStart(): Promise<void> {
    return this.failpoints.wait(() => {
      const ends = this.failpoints.of('slow-start').map(({ delayMs, sinceMs }) => sinceMs + delayMs)
      return this.phase === 'stopping' ? 0 : Math.max(0, ...ends) - this.host.clock.nowMs()
    })
  }

  /** Hands over the leadership, answers all waiting requests, lets the answers go out, and closes the log. */
  async stop(): Promise<void> {
    await this.handOver()
    if (this.phase === 'stopping') return
    this.phase = 'stopping'
    this.parts?.driver.stop()
    this.transfers.stop()
    this.parts?.sampler.stop()
    this.traces?.stop()
    await this.http.close()
    this.parts?.transport.close()
    await this.parts?.streams.stop()
    await this.parts?.snapshotter.stop()
    await this.parts?.wal.close()
  }

  /**
   * Lets another voter lead, so that clients need not wait for an election timeout. Stops waiting when that voter is
   * gone, too.
   */
  private async handOver(): Promise<void> {
    const to = this.parts?.driver.handOver() ?? null
    if (to === null) return
    const isGone = (): boolean => !this.parts?.transport.state().some(({ peer, connected }) => peer === to && connected)
    const watch = setInterval(() => isGone() && this.transfers.stop(), HAND_OVER_POLL_MS)
    await this.transfers.wait(to, HAND_OVER_MS_MAX)
    clearInterval(watch)
  }

  /** Stops after a failure: nothing more is sent or answered. */
  halt(): void {
    this.parts?.driver.halt()
    this.parts?.transport.close()
  }

  nowNs(): number {
    return this.clocks.truth.nowNs()
  }

  async transfer(to: string): Promise<TransferAnswer> {
    const startedMs = this.clocks.truth.nowMs()
    if (this.parts === null) throw new Error('the node is starting; the HTTP server should have refused the request')
    const begun = this.parts.driver.transfer(to)
    if (!begun.ok) return begun
    const reason = await this.transfers.wait(to, this.config.raft.requestTimeoutMs)
    return reason === 'done' ? { ok: true, durationMs: this.clocks.truth.nowMs() - startedMs } : { ok: false, reason }
  }

  private async tryListen(listening: Promise<unknown>, what: string): Promise<boolean> {
    try {
      await listening
      return true
    } catch (error) {
      this.fail(NODE_EXIT.portTaken, `node ${this.config.id} can't listen on ${what}: ${(error as Error).message}`)
      return false
    }
  }

  private async openStorage(): Promise<StartState | null> {
    try {
      return await readStartState(this.config, this.failpoints, this.host)
    } catch (error) {
      const code =
        error instanceof CorruptLog || error instanceof CorruptSnapshot ? NODE_EXIT.corruptLog : NODE_EXIT.disk
      this.fail(code, `node ${this.config.id} can't open its log in ${this.config.dir}: ${(error as Error).message}`)
      return null
    }
  }

  private assemble(startState: StartState): NodeParts {
    const { config } = this
    return assemble(
      config,
      this.failpoints,
      this.boot,
      this.clocks,
      startState,
      {
        onEvent: (event) => this.report(event),
        onSample: (sample) => this.reports.send({ type: 'sample', sample }),
        onSync: (durationMs) => {
          this.metrics.observeSync(durationMs)
          this.traces?.synced(durationMs)
          if (durationMs >= SLOW_SYNC_MS) this.log.line('warning', 'slow-sync', { ms: Math.round(durationMs) })
        },
        onSnapshot: (index, what) => {
          this.log.line('info', 'snapshot', { index, what })
          this.reports.send({
            type: 'event',
            event: { atNs: this.clocks.truth.nowNs(), node: config.id, kind: 'snapshot', index, what },
          })
        },
        onNote: (level, text) => this.note(level, text),
        onDiskFailure: (error) => this.fail(NODE_EXIT.disk, `node ${config.id} stops: ${error.message}`),
        onBug: (error) => {
          if (error instanceof LostLog) this.fail(NODE_EXIT.corruptLog, `node ${config.id} stops: ${error.message}`)
          else this.fail(NODE_EXIT.bug, `node ${config.id} stops: ${describe(error)}`)
        },
      },
      this.host,
    )
  }

  private report(event: CoreEvent): void {
    if (event.kind === 'campaign' && !event.pre) this.metrics.elections.inc()
    this.transfers.onEvent(event)
    if (event.kind !== 'quorumAck') {
      const { kind, ...fields } = event
      this.log.line(WARNINGS.has(kind) ? 'warning' : 'info', kind, fields)
    }
    this.reports.core(event, this.config.id, this.clocks)
  }

  private note(level: 'info' | 'warning', text: Message): void {
    this.log.line(level, 'note', { text })
    const atNs = this.clocks.truth.nowNs()
    this.reports.send({ type: 'event', event: { atNs, kind: 'note', level, text: say.from(this.config.id, text) } })
  }

  private gauges(): Gauges {
    const status = this.parts?.driver.status()
    const { driver, transport, wal } = this.parts ?? {}
    return {
      term: status?.term ?? 0,
      isLeader: status?.role === 'leader',
      commit: status?.commit ?? 0,
      queues: { writes: driver?.writes.size ?? 0, reads: driver?.reads.size ?? 0, wal: wal?.waiting() ?? 0 },
      links: transport?.state() ?? [],
    }
  }
}

/** How a leadership transfer ended. */
export type TransferEnd = 'done' | 'given-up' | 'unknown'

/** Lets callers wait for the end of a leadership transfer, which the core reports as an event. */
export class Transfers {
  private waiting: { to: NodeId; settle: (end: TransferEnd) => void }[] = []

  /** @param limitMs after this time the result is `unknown` */
  wait(to: NodeId, limitMs: number): Promise<TransferEnd> {
    return new Promise((resolve) => {
      const entry = {
        to,
        settle: (end: TransferEnd): void => {
          clearTimeout(timer)
          this.waiting = this.waiting.filter((other) => other !== entry)
          resolve(end)
        },
      }
      const timer = setTimeout(() => entry.settle('unknown'), limitMs)
      this.waiting.push(entry)
    })
  }

  onEvent(event: CoreEvent): void {
    if (event.kind !== 'transfer' || event.stage === 'begun') return
    for (const { to, settle } of [...this.waiting]) if (to === event.to) settle(event.stage)
  }

  stop(): void {
    for (const { settle } of [...this.waiting]) settle('unknown')
  }
}
