/** Starts and controls the process of the load generator. */
import type { ChildProcess } from 'node:child_process'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { type Message, unpacked } from '@shared/languages/text'
import { clientPrefix, longestSettlingMs } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import { longestDurationMs } from '@shared/plan/time/phases'
import type { LongWait } from '@shared/run/figures/impact'
import type { ComparedAnswers } from '@shared/run/records/answers'
import type { RunEvent } from '@shared/run/records/event'
import type { LoadChange } from '@shared/plan/load/load-change'
import { timeLimitOf } from '@shared/run/figures/slo'
import { newRunValue } from '../load/named/requests'
import { WORKLOAD_CONFIG_ENV, type WorkloadConfig, type WorkloadReport } from '../load/protocol'
import type { Lab } from '../lab/lab'
import type { RunClock } from '../lab/processes/clock'
import { logTail } from '../lab/processes/logs'
import { exited, firstMessage, hasExited, order, tell } from '../lab/processes/processes'

const say = message.lab.generator

const NAME = 'generator'
const READY_WITHIN_MS = 30_000
/** The load starts after this time, so that the generator can prepare. A warm-up serves the same purpose. */
const [LEAD_MS, LEAD_MS_MIN] = [250, 100]
/** A process that has sent a load before needs only the time for the order to arrive. */
const LATER_LEAD_MS = 10
/** added to the client's own deadline, for batching and delivery to the engine */
const SETTLE_MARGIN_MS = 2_000

type ReadyReport = Extract<WorkloadReport, { type: 'ready' }>
export type Batch = Extract<WorkloadReport, { type: 'batch' }>
export type LoadReportInterval = Extract<WorkloadReport, { type: 'interval' }>['interval']

export interface GeneratorListener {
  batch(batch: Batch): void
  interval(interval: LoadReportInterval): void
  /** @param endNs since the start of the load */
  longWait?(wait: LongWait, endNs: number): void
  /** @param firstNs since the start of the load */
  answers?(compared: ComparedAnswers, firstNs: number): void
  /** the generator ended unexpectedly or reported that it can't continue */
  broken(what: Message): void
}

/**
 * Returns the configuration for the load of a plan.
 * @param nodesOf returns where a client group reaches each node
 */
export function generatorConfig(
  plan: Plan,
  seed: number,
  { originNs }: RunClock,
  nodesOf: (group: string) => WorkloadConfig['groups'][number]['nodes'],
  described?: WorkloadConfig['described'],
): WorkloadConfig {
  const { cluster, loads, slos } = plan
  return {
    system: cluster.system,
    // The checks are read with the same `${run}`.
    ...(described && { described: described.kind === 'named' ? { ...described, run: newRunValue() } : described }),
    reads: cluster.raft.reads,
    seed,
    groups: loads.map((load) => ({ load, clientPrefix: clientPrefix(load.name, plan), nodes: nodesOf(load.name) })),
    originNs,
    goodWithinMs: timeLimitOf({ slos }) ?? null,
    durationMs: longestDurationMs(plan),
  }
}

/** Returns what sets the keys and client ids of a later load apart. @param turn 2 for the second load on a system */
export const loadSuffix = (turn: number): string => `r${turn}`

/**
 * Returns the configuration of a later load on the same system. Its register has keys of its own, so that its history
 * begins with none of them written. Its clients have new ids, because nodes remember the last write of each. Named
 * requests keep their keys, which may name a seed's rows. The generator gives them the next counters, UUIDs and rows.
 */
export function followingLoad(config: WorkloadConfig, turn: number): WorkloadConfig {
  const mark = loadSuffix(turn)
  const groups = config.groups.map(({ load, clientPrefix: prefix, nodes }) => ({
    load: config.described?.kind === 'named' ? load : { ...load, keyPrefix: mark + load.keyPrefix },
    clientPrefix: prefix + mark,
    nodes,
  }))
  return { ...config, groups }
}

export class GeneratorProcess {
  private readonly child: ChildProcess
  /** null = the generator waits until it is told to prepare */
  private ready: Promise<ReadyReport | null> | null
  /** why it can't become ready any more */
  private exit: Message | null = null
  /** requests that could not be sent in time; null = the load is not over */
  private notSent: number | null = null
  private stopping = false
  private isFirstLoad = true

  constructor(
    lab: Lab,
    config: WorkloadConfig,
    private listener: GeneratorListener,
  ) {
    this.child = lab.launch('workload', NAME, { [WORKLOAD_CONFIG_ENV]: config })
    this.child.on('message', (received) => {
      const report = received as WorkloadReport
      switch (report.type) {
        case 'ready':
        case 'changed':
          return // awaited below
        case 'batch':
          return this.listener.batch(report)
        case 'interval':
          return this.listener.interval(report.interval)
        case 'long-wait':
          return this.listener.longWait?.(report.wait, report.endNs)
        case 'answers':
          return this.listener.answers?.(report.compared, report.firstNs)
        case 'done':
          this.notSent = report.notSent
          return
        case 'credential':
          return lab.hide(report.value, report.placeholder)
        case 'fatal':
          return this.listener.broken(say.failed(unpacked(report.message)))
      }
    })
    this.child.on('exit', (code, signal) => {
      this.exit = message.grammar.labelled(
        message.lab.process.exited(message.lab.names.generator, code, signal),
        logTail(lab.logFile(NAME)),
      )
      if (!this.stopping) this.listener.broken(this.exit)
    })
    this.ready = config.isEarly ? null : this.nextReady()
  }

  /** Gives the process another load, after `finish`. `untilReady` and `start` follow as for the first one. */
  next(config: WorkloadConfig, listener: GeneratorListener): void {
    this.listener = listener
    this.notSent = null
    this.stopping = false
    this.isFirstLoad = false
    this.ready = this.nextReady()
    tell(this.child, { type: 'next', config })
  }

  private async nextReady(): Promise<ReadyReport | null> {
    if (hasExited(this.child)) return null
    return firstMessage<ReadyReport>(this.child, ({ type }) => type === 'ready', READY_WITHIN_MS)
  }

  /** Whether the load has ended and all requests are settled, or the process has ended. */
  get isOver(): boolean {
    return this.notSent !== null || hasExited(this.child)
  }

  get hasExited(): boolean {
    return hasExited(this.child)
  }

  get pid(): number {
    return this.child.pid!
  }

  /** Resolves when the generator can start, with the delays of its timer in ms. @throws FaultlineError `missing` */
  async untilReady(): Promise<{ timerLagsMs: number[] }> {
    if (this.ready === null) tell(this.child, { type: 'prepare' })
    const report = await (this.ready ?? this.nextReady())
    if (report) return report
    if (this.exit !== null) throw new FaultlineError('missing', this.exit)
    throw new FaultlineError('missing', say.tooBusy(READY_WITHIN_MS), say.closePrograms)
  }

  /** Starts the load in a moment. @returns when that is, in ns since the origin */
  start(clock: RunClock, warmupMs = 0): number {
    const leadMs = this.isFirstLoad ? Math.max(LEAD_MS_MIN, LEAD_MS - warmupMs) : LATER_LEAD_MS
    const atNs = Math.round(clock.nowNs() + leadMs * 1e6)
    tell(this.child, { type: 'start', atNs })
    return atNs
  }

  /** Names the current leader, for clients that follow it. */
  follow(leader: string): void {
    tell(this.child, { type: 'leader', node: leader })
  }

  /** Passes on that a fault begins or ends. A fault with nothing to undo has no stage `undo-requested`. */
  notice(event: RunEvent): void {
    if (event.kind === 'fault' && ['requested', 'undo-requested', 'undone'].includes(event.stage))
      tell(this.child, { type: 'fault', id: event.id, isInForce: event.stage === 'requested' })
  }

  /**
   * Changes the load of a client group.
   *
   * @param change null = end the change with this id
   * @throws FaultlineError `instrument` when the generator does not carry it out
   */
  change(group: string, id: string, change: LoadChange | null): Promise<void> {
    if (change === null && this.isOver) return Promise.resolve()
    return order(this.child, { type: 'change', group, id, change }, say.change(group))
  }

  /**
   * Ends the load and waits for the requests in flight.
   * @returns how many could not be sent in time; null when the generator did not finish in time
   */
  async finish(plan: Plan): Promise<number | null> {
    this.stopping = true
    tell(this.child, { type: 'stop' })
    if (!this.isOver)
      await firstMessage<WorkloadReport>(
        this.child,
        ({ type }) => type === 'done',
        longestSettlingMs(plan) + SETTLE_MARGIN_MS,
      )
    return this.notSent
  }

  /** Kills the process. @returns whether it has ended */
  async end(): Promise<boolean> {
    this.stopping = true
    if (!hasExited(this.child)) this.child.kill('SIGKILL')
    return exited(this.child, 2_000)
  }
}
