/**
 * A running system with all that belongs to it and not to a run: the lab, the clock, the cluster and the process of the
 * load generator. Runs use it one after the other. Most testbeds have a single run; `reuse.ts` says when one gets more.
 */
import { isSpare } from '@shared/plan/topology/services'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import { sentenceOf } from '@shared/result/words/events'
import type { RunEvent } from '@shared/run/records/event'
import type { LogRecord } from '@shared/run/records/logs'
import type { WorkloadConfig } from '../load/protocol'
import { Cluster } from '../cluster/cluster'
import { LinkUse } from '../cluster/link-use'
import type { ClusterListener } from '../cluster/listener'
import { Lab } from '../lab/lab'
import type { RunClock } from '../lab/processes/clock'
import { logRecordsOf } from '../lab/processes/log-records'
import type { DataFolder } from '../lab/processes/paths'
import type { LocatedSystem } from '../systems'
import { followingLoad, GeneratorProcess, type GeneratorListener } from './generator'
import { clusterSettingsOf, isSameSystem, repeatsNothing } from './reuse'
import { type CleanupItem, clusterStep, labStep, type Step, type Undo, undoSteps } from './steps'
import { SystemFacts } from './system-facts'

const say = message.lab

export interface TestbedRequest {
  plan: Plan
  system: LocatedSystem
  data: DataFolder
  clock: RunClock
  /** a person chooses the faults while it runs */
  isPlayground: boolean
}

/** The run that uses a testbed. It receives all that the system reports until it leaves. */
export interface TestbedUser {
  id: string
  plan: Plan
  listener: ClusterListener
  /** where the output of the processes is kept */
  logsDir: string
  /** receives the lines of each node when the run leaves, or when the lab closes */
  logs(lines: LogRecord[]): void
}

export class Testbed {
  readonly system: LocatedSystem
  readonly clock: RunClock
  readonly lab: Lab
  readonly cluster: Cluster
  readonly linkUse = new LinkUse()
  private readonly facts = new SystemFacts()
  /** the runs so far, oldest first */
  private readonly runs: Pick<TestbedUser, 'id' | 'plan'>[] = []
  private user: TestbedUser | null = null
  private generator: GeneratorProcess | null = null
  private isDamaged = false
  /** the first thing that has gone wrong between two runs, which neither of them has recorded */
  unrecordedDamage: Text | null = null

  /** Creates the lab, and starts nothing yet. @throws FaultlineError if this system can't be run; nothing is left then */
  static async create(request: TestbedRequest): Promise<Testbed> {
    let testbed: Testbed | undefined
    const lab = new Lab(request.data, {
      timedLogs: request.plan.cluster.nodes.map(({ id }) => id),
      onJanitorRestart: () => testbed?.cluster.note('warning', say.run.janitorRestarted),
    })
    try {
      return (testbed = new Testbed(lab, request))
    } catch (error) {
      await lab.close()
      throw error
    }
  }

  private constructor(lab: Lab, { plan, system, clock, isPlayground }: TestbedRequest) {
    this.system = system
    this.clock = clock
    this.lab = lab
    const settings = { ...clusterSettingsOf(plan, isPlayground), system: system.create }
    this.cluster = new Cluster(lab, clock, settings, {
      event: (event) => this.pass(event),
      ack: (ack) => {
        this.facts.lastAck = ack
        this.user?.listener.ack?.(ack)
      },
      sample: (sample) => this.user?.listener.sample?.(sample),
      probe: (reading) => this.user?.listener.probe?.(reading),
      traces: (node, report) => this.user?.listener.traces?.(node, report),
      stall: (process, ms) => this.user?.listener.stall?.(process, ms),
      linkRecords: (calls, traffic) => {
        this.linkUse.add(calls, traffic)
        this.user?.listener.linkRecords?.(calls, traffic)
      },
      broken: (what) => this.broken(what),
    })
  }

  /** the id of the run before the current one; null = the current one is the first */
  get earlierRun(): string | null {
    return this.runs.at(-2)?.id ?? null
  }

  /** Whether all processes run, and no fault or failure has left a trace in the lab. */
  get isIntact(): boolean {
    const { nodes, relay, settings, system } = this.cluster
    const isAsStarted = ({ id, state }: (typeof nodes)[number]): boolean =>
      state === (isSpare(settings, id) ? 'down' : 'running') &&
      (state === 'down' || !system.deployments?.isOutdated(id))
    const hasGenerator = this.generator?.hasExited === false
    return !this.isDamaged && hasGenerator && !relay.hasSilentConnections && nodes.every(isAsStarted)
  }

  /** Whether a run of this plan can follow the runs so far. */
  canRun(plan: Plan): boolean {
    const plans = this.runs.map((run) => run.plan)
    return (
      this.isIntact &&
      isSameSystem(plans[0]!, plan) &&
      repeatsNothing(plans, plan, this.cluster.system.clients.described)
    )
  }

  /** Gives the system to a run. One that continues an earlier run first learns the state in which it finds the system. */
  enter(user: TestbedUser): void {
    const { id, plan, listener, logsDir } = user
    this.runs.push({ id, plan })
    this.user = user
    this.lab.keepLogs({ dir: logsDir, readTimed: (node, file) => user.logs(logRecordsOf(node, file, this.clock)) })
    if (this.earlierRun === null) return
    for (const event of this.facts.events()) listener.event(event)
    if (this.facts.lastAck) listener.ack?.(this.facts.lastAck)
    listener.event({ atNs: this.clock.nowNs(), kind: 'continued', run: this.earlierRun })
  }

  /** Ends the current run's use of the system, which keeps running. */
  leave(): void {
    this.lab.handOverLogs()
    this.user = null
  }

  /**
   * Returns the steps that make the system ready for the current run. `closing` undoes them.
   *
   * @param meanwhile what the run does as soon as the ports are known, while the nodes start
   */
  opening(isHalted: () => boolean, meanwhile: readonly Step[], awaitsLeader: boolean): Step[] {
    const { cluster } = this
    if (this.earlierRun !== null) return [{ do: () => cluster.resume() }, ...meanwhile]
    return [
      { shows: say.steps.startNodes(cluster.settings.nodes.length), do: () => cluster.start(isHalted) },
      ...meanwhile,
      { shows: awaitsLeader ? say.steps.awaitLeader : say.steps.awaitNodes, do: () => cluster.ready(isHalted) },
    ]
  }

  /** Returns the steps whose undo ends all processes and removes the lab. @param faults those of the current run */
  closing(faults?: Parameters<typeof labStep>[1]): Step[] {
    return [labStep(this.lab, faults), clusterStep(this.cluster), { undo: () => this.endGenerator() }]
  }

  /** Ends a system that no run uses. */
  close(): Promise<CleanupItem[]> {
    return undoSteps(this.closing())
  }

  /** Gives the current run's load to the generator, whose process starts with the first one. */
  loadWith(
    wanted: WorkloadConfig,
    listener: GeneratorListener,
  ): { generator: GeneratorProcess; /** as the generator has got it */ config: WorkloadConfig } {
    const config = this.generator ? followingLoad(wanted, this.runs.length) : wanted
    this.generator?.next(config, listener)
    this.generator ??= new GeneratorProcess(this.lab, config, listener)
    return { generator: this.generator, config }
  }

  private endGenerator(): Undo[] {
    const generator = this.generator
    if (!generator) return []
    const act = async () => ((await generator.end()) ? null : say.cleanup.running([`pid ${generator.pid}`]))
    return [{ what: say.cleanup.generator, act }]
  }

  private pass(event: RunEvent): void {
    this.facts.add(event)
    if (this.user) this.user.listener.event(event)
    else if (event.kind === 'instrument' || event.kind === 'node-exited') this.broken(sentenceOf(event)!.text)
  }

  private broken(what: Text): void {
    this.isDamaged = true
    if (this.user) this.user.listener.broken(what)
    else this.unrecordedDamage ??= what
  }
}
