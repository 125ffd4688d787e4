/** The parts of a run that its steps start and end on its testbed: the load, and the phases with their faults. */
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { capabilitiesOf, has } from '@shared/plan/capabilities'
import { liveMetrics } from '@shared/plan/expectations/metrics'
import { longestSettlingMs } from '@shared/plan/load/loads'
import type { FaultSpec, Plan, PlanPhase } from '@shared/plan/plan'
import { faultTimes, longestDurationMs, phaseTimes, planDurationMs } from '@shared/plan/time/phases'
import { unfold } from '@shared/plan/time/unfold'
import { warmedUp } from '@shared/plan/time/until-steady'
import { entryNodes } from '@shared/plan/topology/services'
import type { Calibration, NodeSample, ProbeReading } from '@shared/run/records/event'
import type { OperationRecord } from '@shared/run/records/operation'
import { HELD_BACK } from '../load/api'
import { keepsCredentials } from '../load/named/credentials'
import type { WorkloadConfig } from '../load/protocol'
import { ReadBack, type ReadBackContext } from '../checks/read-back'
import type { Cluster } from '../cluster/cluster'
import type { LinkUse } from '../cluster/link-use'
import type { ClusterListener } from '../cluster/listener'
import { ActiveFault, endTogether } from '../faults/active-fault'
import { CallPerformer } from '../faults/calls'
import { ClientLoad } from '../faults/client-load'
import type { Lab } from '../lab/lab'
import type { RunClock } from '../lab/processes/clock'
import { TraceCollector } from './telemetry/collector'
import { calibrate } from './calibrate'
import { firstToFire, Leaders, type RunConditions, runConditions } from './conditions'
import { type GeneratorProcess, generatorConfig } from './generator'
import type { Halt } from './halt'
import type { Journal } from './journal'
import type { LiveSource } from './live'
import { Alerts } from './live-alerts'
import { ProcessMonitor } from './process-monitor'
import type { Recorder } from './recorder'
import { DIRECT_ENV } from './reuse'
import type { Testbed } from './testbed'
import { performFault, type TimelineFault, type TimelineContext } from './timeline'
import { RecoveryWatch, untilRecovered } from './until-recovered'
import { OpenWarmUp } from './warm-up'

const say = message.lab

/** limits the size of the database; a trace takes about 5 KB */
const TRACES_MAX = 10_000
const LINKS_CHECKED_BEFORE_MS = 400
/** The first requests have had time to reach a stand-in, and few can have reached the real host. */
const STAND_INS_CHECKED_AT_MS = 2_000
const TIMELINE_EVERY_MS = 20
/** The timer of a fault that lasts until the end of the run can fire this much earlier. */
const END_TOLERANCE_MS = 50

/** Follows what monitoring would collect, while it is recorded. */
export interface MonitoringObserver {
  sample(sample: NodeSample): void
  probe(reading: ProbeReading): void
  operations(operations: readonly OperationRecord[]): void
}

export interface ExperimentContext {
  plan: Plan
  seed: number
  lab: Lab
  clock: RunClock
  halt: Halt
  journal: Journal
  recorder: Recorder
  /** state of the experiment, updated as it proceeds; the live view reads it */
  source: LiveSource
  /** ends the run as ERRORED, because the engine can't continue */
  fail: (what: Text) => void
  testbed: Testbed
  /** the run continues an earlier one, which has seen the system steady and has checked its links */
  isWarm: boolean
  /** a person chooses the faults while it runs */
  isPlayground: boolean
  observer?: MonitoringObserver | undefined
}

export class Experiment {
  readonly cluster: Cluster
  private generator: GeneratorProcess | null = null
  private toRead: ReadBack | null = null
  notSent = 0
  /** null = the plan has no `traces` section */
  readonly tracing: TraceCollector | null
  readonly linkUse: LinkUse
  private readonly leaders = new Leaders()
  private readonly clientLoad: ClientLoad
  private timerLagsMs: number[] = []
  /** requests for which no copy of the client program was free */
  private heldBack = 0
  private monitor: ProcessMonitor | null = null
  private loadFinished: Promise<void> | null = null
  /** null = load hasn't started */
  private timeline: TimelineContext | null = null
  /** null = the warm-up has a fixed length */
  private readonly warmUp: OpenWarmUp | null
  /** These two begin when the times of the phases are known. null also if the phase `recovery` has a fixed length */
  private recovery: RecoveryWatch | null = null
  private alerts: Alerts | null = null
  private settledRequests = 0

  constructor(private readonly context: ExperimentContext) {
    const { plan, clock, journal, recorder, source, testbed, isWarm } = context
    this.cluster = testbed.cluster
    this.cluster.isRunOver = () => this.isOver
    this.linkUse = testbed.linkUse
    this.clientLoad = new ClientLoad(plan.loads)
    this.warmUp = plan.phases.steadyWithinMs === undefined ? null : new OpenWarmUp(plan, isWarm, source.isDrill)
    if (!this.warmUp) this.follow(plan)
    this.tracing =
      plan.traces &&
      new TraceCollector({
        rule: plan.traces,
        longestMs: longestSettlingMs(plan),
        most: TRACES_MAX,
        onTrace: (trace) => recorder.add('traces', [trace]),
      }).start(clock)
    if (this.cluster.settings.direct) journal.note('warning', say.cluster.direct(DIRECT_ENV))
    source.nodes = this.cluster.nodes // before they start, so that the live view shows them starting
    source.isLed = has(plan, 'leader')
  }

  /** Returns what records the reports of the cluster. */
  listener(): ClusterListener {
    const { fail, journal, lab, observer, recorder, source } = this.context
    return {
      event: (event) => {
        this.leaders.addEvent(event)
        if (event.kind === 'role') this.announceLeader()
        journal.event(event)
      },
      ack: (ack) => {
        this.leaders.addAck(ack)
        recorder.add('acks', [ack])
      },
      sample: (sample) => {
        recorder.add('nodeSamples', [sample])
        observer?.sample(sample)
      },
      probe: (reading) => {
        recorder.add('probes', [reading])
        observer?.probe(reading)
      },
      traces: (node, report) => this.tracing?.addReport(node, report),
      stall: (process, ms) => this.monitor?.stalled(process, ms),
      linkRecords: (calls, traffic) => {
        source.load.services.addLinks(calls, traffic)
        recorder.addCalls(calls, lab.credentials, this.keepsCredentials)
        recorder.add('traffic', traffic)
      },
      broken: fail,
    }
  }

  /** whether requests get credentials from answers */
  private get keepsCredentials(): boolean {
    const described = this.cluster.isUp ? this.cluster.system.clients.described : undefined
    return described?.kind === 'named' && keepsCredentials(described.requests)
  }

  /** Gives the generator its load. A new process loads its code while the nodes start, and then waits for `prepareGenerator`. */
  launchGenerator(): void {
    const { cluster } = this
    const { plan, seed, testbed, clock, recorder, source, fail } = this.context
    const { described, node: clientNode } = cluster.system.clients
    const usable = cluster.nodes.filter(({ id }) => id === (clientNode ?? id) && entryNodes(plan).includes(id))
    const wanted: WorkloadConfig = {
      ...generatorConfig(
        plan,
        seed,
        clock,
        (group) => usable.map(({ id, hasVote }) => ({ id, hasVote, port: cluster.clientPort(group, id) })),
        described,
      ),
      isEarly: true,
      ...(this.tracing && { traces: this.tracing.runHalf }),
    }
    const { generator, config } = testbed.loadWith(wanted, {
      batch: (batch) => {
        const { operations, inFlight, overdue, late, oldestMs, groups, loopLagMsMax, cpuMs, rssBytes } = batch
        this.toRead!.add(operations)
        this.clientLoad.record(batch, source.loadStartNs!)
        source.load.add(operations, {
          inFlight,
          overdue,
          late,
          oldestMs,
          waiting: groups.reduce((sum, group) => sum + group.waiting, 0),
        })
        recorder.add('operations', operations)
        this.context.observer?.operations(operations)
        this.heldBack += operations.filter(({ error }) => error === HELD_BACK.program).length
        this.settledRequests += operations.length
        this.warmUp?.add(batch)
        this.alerts?.add(batch, source.loadStartNs!)
        this.recovery?.add(batch)
        this.tracing?.addOperations(operations, source.loadStartNs!)
        recorder.add('labSamples', [{ atNs: clock.nowNs(), process: 'generator', cpuMs, rssBytes, loopLagMsMax }])
      },
      interval: (interval) => recorder.add('intervals', [interval]),
      longWait: (wait, endNs) =>
        this.context.journal.event({ atNs: source.loadStartNs! + endNs, kind: 'long-wait', ...wait }),
      answers: (compared, firstNs) =>
        this.context.journal.event({ atNs: source.loadStartNs! + firstNs, kind: 'answers', ...compared }),
      broken: fail,
    })
    this.generator = generator
    this.toRead = new ReadBack(capabilitiesOf(plan), config)
  }

  async prepareGenerator(): Promise<void> {
    this.timerLagsMs = (await this.generator!.untilReady()).timerLagsMs
    this.announceLeader()
  }

  /** Tells the clients which node leads, if some of them follow the leader. */
  private announceLeader(): void {
    const leader = this.cluster.leader()
    if (leader && this.context.plan.loads.some(({ client }) => client.followLeader)) this.generator?.follow(leader.id)
  }

  /** @param known what another run has measured on such a system */
  async calibrate(known?: Calibration): Promise<void> {
    const { clock, journal, lab, plan } = this.context
    const calibration = known ?? (await calibrate(this.cluster, plan, lab.nodesDir, this.timerLagsMs))
    journal.event({ atNs: clock.nowNs(), kind: 'calibration', calibration })
  }

  async startLoad(): Promise<void> {
    const { cluster } = this
    const { clock, halt, journal, lab, recorder, source } = this.context
    this.monitor = new ProcessMonitor(clock, () => ({ ...cluster.forwarders(), janitor: lab.janitorPid }), {
      sample: (sample) => recorder.add('labSamples', [sample]),
      suspended: (skewMs) => journal.note('error', say.run.suspended(skewMs)),
    })
    const loadStartNs = this.generator!.start(clock, this.context.plan.phases.warmupMs)
    source.loadStartNs = loadStartNs
    if (source.isDrill) this.toRead!.watch(this.readingContext())
    await this.until(0)
    if (!halt.reason) journal.event({ atNs: loadStartNs, kind: 'load-start' })
  }

  /**
   * Performs phases and faults. Returns at once when the run is halted, even if a fault is just being applied or
   * undone; `breakOff` then ends all.
   */
  async performPhases(): Promise<void> {
    const { clock, halt, journal, source } = this.context
    const conditions = runConditions({ clock, halt, source, leaders: this.leaders, cluster: this.cluster })
    let isOver = false
    const guards = this.watchGuards({ ...conditions, isHalted: () => isOver || conditions.isHalted() })
    const standIns = this.checkStandIns()
    journal.phase('warmup')
    journal.step('')
    if (this.warmUp && !(await this.untilSteady(this.warmUp, conditions))) {
      isOver = true
      return guards
    }
    const [walked, timeline] = [this.walkPhases(), this.performTimeline(conditions)]
    const end = this.recovery
      ? untilRecovered(this.recovery, { cluster: this.cluster, source, conditions, journal })
      : this.until(planDurationMs(source.plan))
    const phases = Promise.all([walked, end]).then(() => (isOver = true))
    void phases.then(() => this.shortenGrace())
    await Promise.race([halt.halted, Promise.all([phases, standIns, this.checkLinks(), timeline, guards])])
  }

  /** @returns whether the run goes on. Faults would show nothing in a system that is bad without them */
  private async untilSteady(open: OpenWarmUp, conditions: RunConditions): Promise<boolean> {
    const { clock, halt, isPlayground, isWarm, journal, plan, source } = this.context
    const warmUp = await open.perform({ conditions, source, journal, load: this.generator! })
    this.follow(warmedUp(plan, warmUp))
    journal.eventNow({ atNs: clock.nowNs(), kind: 'warmed-up', warmUp })
    return !halt.reason && (isWarm ? warmUp.end === 'steady' : warmUp.end !== 'bad' || isPlayground)
  }

  /** Sets the plan that the run follows, with the final length of its warm-up and its final rates. */
  private follow(plan: Plan): void {
    const { journal, source } = this.context
    this.alerts = new Alerts(plan, planDurationMs(plan), (event) => journal.event(event), source.isDrill)
    this.recovery = plan.phases.untilRecovered ? new RecoveryWatch(plan, this.settledRequests) : null
    this.clientLoad.configure(plan.loads)
    Object.assign(source, { plan, phases: phaseTimes(plan), alerts: this.alerts.recent })
  }

  /** Whether the times of the phases are known, which they are not during a warm-up of unknown length. */
  get isTimed(): boolean {
    return this.timeline !== null
  }

  /** Whether a check that is read during the load is failing now. */
  get isHarmingData(): boolean {
    return this.toRead?.watched?.isFailing ?? false
  }

  /** Ends a warm-up of unknown length. */
  cutWarmUp(): void {
    this.warmUp?.cut()
  }

  /**
   * Resolves when a person's fault can begin, in this phase or later. That ends the wait for a steady system.
   *
   * @returns false if the run has ended first
   */
  async untilPhase(earliest: PlanPhase): Promise<boolean> {
    const { halt, source } = this.context
    this.cutWarmUp()
    while (!this.timeline && !halt.reason && !this.loadFinished) await halt.orAfter(TIMELINE_EVERY_MS)
    await this.until(source.phases.find(({ phase }) => phase === earliest)!.fromMs)
    return this.timeline !== null && !halt.reason
  }

  /** Ends the load once, even if the run is stopped while this waits for the last responses. */
  finishLoad(): Promise<void> {
    this.loadFinished ??= this.endLoad()
    return this.loadFinished
  }

  /** Reads what the checks ask for, and records it. */
  async readBack(): Promise<void> {
    const { toRead } = this
    const { journal, plan, recorder } = this.context
    if (!toRead?.isNeeded) return
    journal.step(has(plan, 'register') ? say.steps.readBack : message.declaredChecks.reading)
    const { operations, readings } = await toRead.read(this.readingContext())
    recorder.add('operations', operations)
    recorder.add('readings', readings)
  }

  private readingContext(): ReadBackContext {
    const { cluster } = this
    const { fail, halt, lab } = this.context
    return {
      nodes: cluster.nodes.map(({ id, http }) => ({ id, port: http })),
      leader: cluster.leader()?.id ?? null,
      data: cluster.system.data,
      now: () => this.sinceLoadMs() * 1e6,
      isHalted: () => halt.reason !== null,
      onBroken: fail,
      onCredential: lab.hide,
    }
  }

  /** Reads the checks again that were read during the load, unless the run was cut off. Faults are still in force. */
  async readAgain(): Promise<void> {
    const watched = this.toRead?.watched
    if (!watched || (this.context.halt.reason?.end ?? 'COMPLETED') !== 'COMPLETED') return
    this.monitor?.stop()
    await this.finishLoad()
    await watched.readAgain()
  }

  /** Undoes all faults and ends the load, at the same time: requests in flight settle sooner without faults. */
  async breakOff(): Promise<void> {
    const { recorder, source } = this.context
    this.monitor?.stop()
    const undone = endTogether(source.faults.map(({ active }) => active))
    if (source.loadStartNs !== null)
      await this.finishLoad().finally(async () =>
        recorder.add('readings', (await this.toRead?.watched?.finish(undone)) ?? []),
      )
    await undone
  }

  /** A process that is still shutting down is killed only after the load's last answers, which it must not cut off. */
  private async shortenGrace(): Promise<void> {
    const { gracePeriods } = this.cluster
    if (gracePeriods.isAnyRunning) await this.finishLoad().catch(() => undefined) // the step that ends the load gets the error
    gracePeriods.shorten()
  }

  private async performTimeline(conditions: RunConditions): Promise<void> {
    const { cluster } = this
    const { seed, clock, halt, source, fail } = this.context
    const { plan } = source
    const wallAt = (ms: number): number => clock.startedWallMs + source.loadStartNs! / 1e6 + ms
    const timeline = {
      plan,
      seed,
      cluster,
      faults: source.faults,
      halt,
      fail,
      until: (ms: number) => this.until(ms),
      conditions,
      wallAt,
    }
    this.timeline = timeline
    const faults = unfold(plan, seed).map((spec) => this.add(spec))
    await Promise.all(faults.map((planned) => performFault(planned, timeline)))
  }

  private add(spec: FaultSpec): TimelineFault {
    const { journal, source, fail } = this.context
    const { atMs, untilMs } = faultTimes(spec, source.plan)
    const calls = new CallPerformer(this.cluster, this.generator!)
    const active = new ActiveFault(
      spec,
      this.cluster,
      calls,
      this.clientLoad,
      (event) => {
        journal.eventNow(event)
        this.generator!.notice(event)
      },
      (why) => fail(message.grammar.labelled(`${spec.fault} ${spec.id}`, why)),
    )
    const planned = { active, fromMs: atMs, toMs: untilMs }
    source.faults.push(planned)
    return planned
  }

  /** Injects a fault that is not in the plan. It ends like a planned one. Returns null if load hasn't started yet. */
  inject(spec: FaultSpec): TimelineFault | null {
    if (!this.timeline) return null
    const planned = this.add(spec)
    performFault(planned, this.timeline).catch((error: unknown) => this.context.fail(errorText(error)))
    return planned
  }

  private get isOver(): boolean {
    const { halt, source } = this.context
    const isTimeUp = this.nowMs >= planDurationMs(source.plan) - END_TOLERANCE_MS
    return halt.reason !== null || this.loadFinished !== null || isTimeUp
  }

  /** ms since load start; negative before it */
  get nowMs(): number {
    return this.context.source.loadStartNs === null ? -1 : this.sinceLoadMs()
  }

  private async walkPhases(): Promise<void> {
    const { halt, journal, source } = this.context
    for (const { phase, fromMs } of source.phases.slice(1)) {
      await this.until(fromMs)
      if (halt.reason) return
      journal.phase(phase)
      journal.step('') // the phase is enough
    }
  }

  private async checkStandIns(): Promise<void> {
    if (this.context.isWarm || (!this.warmUp && this.linksCheckedAtMs <= STAND_INS_CHECKED_AT_MS)) return
    await this.until(STAND_INS_CHECKED_AT_MS)
    if (!this.context.halt.reason) await this.cluster.system.serviceLinks?.checkStandIns(this.linkUse)
  }

  private async checkLinks(): Promise<void> {
    if (this.context.isWarm) return
    await this.until(this.linksCheckedAtMs)
    if (!this.context.halt.reason) await this.cluster.system.serviceLinks?.check(this.linkUse)
  }

  /** A moment before the faults, so that the check doesn't delay the first one. */
  private get linksCheckedAtMs(): number {
    const { warmupMs, baselineMs } = this.context.source.plan.phases
    return warmupMs + baselineMs - LINKS_CHECKED_BEFORE_MS
  }

  private async watchGuards(conditions: RunConditions): Promise<void> {
    const { clock, halt, journal, plan } = this.context
    const fired = await firstToFire(plan.guards, longestDurationMs(plan), conditions)
    if (!fired) return
    const { when, metric } = fired.guard
    const failedShare = conditions.failuresBehind?.(metric, fired.observed) ?? null
    journal.event({
      atNs: clock.nowNs(),
      kind: 'guard',
      when,
      observed: fired.observed,
      unit: liveMetrics[metric].unit,
      ...(failedShare !== null && { failedShare }),
    })
    halt.now({ end: 'CANCELED', by: `guard: ${when}` })
  }

  private async endLoad(): Promise<void> {
    const { clock, fail, halt, journal, plan } = this.context
    this.clientLoad.isOver = true
    const notSent = await this.generator!.finish(plan)
    journal.event({ atNs: clock.nowNs(), kind: 'load-end' })
    await this.cluster.relay.finish().catch((error: unknown) => fail(errorText(error)))
    if (this.heldBack > 0) journal.note('warning', say.generator.noClientFree(this.heldBack))
    if (notSent !== null) this.notSent = notSent
    else if (!halt.reason) fail(say.generator.noResults)
  }

  private sinceLoadMs(): number {
    return (this.context.clock.nowNs() - this.context.source.loadStartNs!) / 1e6
  }

  private until(ms: number): Promise<void> {
    return this.context.halt.orAfter(ms - this.sinceLoadMs())
  }
}
