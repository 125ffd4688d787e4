/**
 * One run, from start to report: preflight → warm-up → baseline → faults → recovery → cleanup → verdict → files.
 * Whatever goes wrong, all faults are undone, all processes end, and the recorded part can be read.
 */
import { join } from 'node:path'
import { BIN_MS, type LiveFrame } from '@shared/run/live'
import { listDeployable } from '@shared/plan/deployable'
import { FaultlineError, errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import { longestSettlingMs } from '@shared/plan/load/loads'
import { parsePlan } from '@shared/plan/parse'
import type { Plan, PlanPhase } from '@shared/plan/plan'
import type { ManualFault } from '@shared/plan/templates/playground'
import { estimateRunsMs, phaseTimes } from '@shared/plan/time/phases'
import { reasonOf } from '@shared/result/outcome'
import { tallyFlags } from '@shared/result/timeouts/headline'
import type { FlagTally } from '@shared/run/run-summary'
import type { DrillEntry } from '@shared/run/drills/drill'
import type { Calibration } from '@shared/run/records/event'
import type { LogRecord } from '@shared/run/records/logs'
import type { Report, ReportModel } from '@shared/run/report'
import { VERSION } from '@shared/version'
import { JudgeThread } from '../judge/judge-in-worker'
import { type MeasuringLock, reserveMeasuring } from '../lab/janitor/measuring'
import { newRunId } from '../store/runs'
import type { Store } from '../store/store'
import type { Disks } from '../cluster/disks'
import { cutsPower, expectPowerCuts } from '../faults/power-cut'
import { sha256Of } from '../files/text-files'
import { RunClock } from '../lab/processes/clock'
import { logError } from '../lab/processes/error-log'
import type { DataFolder } from '../lab/processes/paths'
import { locateToxiproxy } from '../lab/processes/toxiproxy'
import { locateSystem } from '../systems'
import { writePrometheus } from './telemetry/prometheus'
import { attemptsStep } from './attempts'
import { Experiment, type ExperimentContext, type MonitoringObserver } from './experiment'
import { type RunFiles, writeRunFiles } from './files'
import { Halt } from './halt'
import { hostWith } from './host'
import { Journal, type JournalListener } from './journal'
import type { LiveSource } from './live'
import { LoadWindow } from './live-load'
import { type ControlledRun, ManualFaults } from './manual-faults'
import { Recorder } from './recorder'
import { roundsStep } from './rounds'
import { type CleanupItem, faultChecks, faultItems, performSteps, type Step, UNDO_WITHIN_MS, undoSteps } from './steps'
import { Testbed } from './testbed'

const say = message.lab

/** why runs are invalid that measured side by side */
export const CONCURRENT = say.run.concurrent

export interface RunRequest extends ControlledRun, JournalListener {
  seed: number
  store: Store
  data: DataFolder
  /** folder for the run's files; default: `runs/<id>` in the data folder */
  dir?: string
  allowConcurrent?: boolean
  /** the reservation of this computer, if the caller already has one */
  measuring?: MeasuringLock
  observer?: MonitoringObserver
  /** the system of the run before, which `canRun` this plan. The run owns it from `execute` on; absent = a fresh one */
  testbed?: Testbed | undefined
  /** the system keeps running if the run leaves it intact. The caller then has to close the result's testbed */
  keepsSystem?: boolean
  /** what another run has measured on such a system */
  calibration?: Calibration | undefined
  /** a thread that outlives the run */
  judge?: JudgeThread
}

export interface RunResult extends RunFiles {
  model: ReportModel
  /** the system, if it keeps running */
  testbed?: Testbed
}

export class Run {
  readonly id: string
  private readonly dir: string
  /** the clock of its system */
  private readonly clock: RunClock
  /** when the run began on that clock, and on the wall clock */
  private readonly originNs: number
  private readonly startedWallMs: number
  private readonly halt = new Halt()
  private readonly source: LiveSource
  private readonly journal: Journal
  private ended: LiveFrame['ended'] = null
  private begun: { measuring: MeasuringLock; testbed: Testbed } | null = null
  private experiment: Experiment | null = null
  private readonly manual: ManualFaults
  /** the lines of each node, from the cleanup until they are stored */
  private readonly logs: LogRecord[][] = []

  constructor(private readonly request: RunRequest) {
    this.clock = request.testbed?.clock ?? new RunClock()
    this.originNs = request.testbed?.clock.nowNs() ?? 0
    this.startedWallMs = request.testbed ? Date.now() : this.clock.startedWallMs
    this.id = newRunId(this.startedWallMs, Math.random)
    this.dir = request.dir ?? join(request.data.runs, this.id)
    this.source = {
      run: this.id,
      plan: request.plan,
      system: '',
      isLed: true,
      phases: phaseTimes(request.plan),
      phase: 'preflight',
      step: say.steps.preflight,
      nodes: [],
      faults: [],
      load: new LoadWindow(request.plan),
      alerts: [],
      loadStartNs: null,
      isDrill: request.isDrill ?? false,
    }
    this.manual = new ManualFaults(request, this.source)
    this.journal = new Journal(this.clock, this.source, request)
  }

  /**
   * Reserves this computer for measuring and creates the run in the database.
   *
   * @throws FaultlineError when the run can't begin, for example because Toxiproxy is missing or another run is
   *   measuring.
   *   Nothing is stored then.
   */
  async begin(): Promise<void> {
    const { plan, data, testbed: kept, allowConcurrent = false } = this.request
    const toxiproxy = await locateToxiproxy()
    const system = kept?.system ?? (await locateSystem(plan.cluster, plan.loads))
    await expectPowerCuts(plan, [data.labs, ...(system.otherFolders ?? [])])
    this.source.system = system.name
    const description = system.described?.description
    if (description) {
      this.manual.systems = () => ({ description })
      this.source.deployable = listDeployable(plan, description)
    }
    const measuring =
      this.request.measuring ?? reserveMeasuring({ allowConcurrent, alternative: say.run.allowConcurrent })
    measuring.announce(this.request.isOpenEnded ? null : estimateRunsMs(plan))
    let testbed = kept
    try {
      testbed ??= await Testbed.create({ plan, system, data, clock: this.clock, isPlayground: this.isPlayground })
      this.createRecord(toxiproxy.version, testbed)
      this.begun = { measuring, testbed }
    } catch (error) {
      if (!kept) await testbed?.lab.close()
      measuring.release()
      throw error
    }
  }

  /**
   * Performs the run, undoes all its steps, judges the records and writes the run's files. `begin` must have succeeded.
   * Also returns a result for a run that was canceled or failed.
   *
   * @throws FaultlineError when the files can't be written; the run is in the database nevertheless, and its system
   *   has ended
   */
  async execute(): Promise<RunResult> {
    if (!this.begun) throw new Error(`run ${this.id} was not begun`)
    const { measuring, testbed } = this.begun
    const { dir, halt, journal } = this
    const { plan, store } = this.request
    const frames = setInterval(() => journal.frame(this.ended), BIN_MS)
    let { judge } = this.request
    let isRunning = true
    try {
      judge ??= new JudgeThread() // it loads while the cluster starts, and then sleeps
      const notWritten = (error: unknown): void => this.fail(say.run.notWritten(errorText(error)))
      const recorder = new Recorder(store, this.id, notWritten, this.originNs)
      journal.recordTo(recorder)
      journal.phase('preflight')
      const { experiment, steps } = this.enter(testbed, recorder)
      await performSteps(
        steps,
        () => halt.reason !== null,
        (step) => journal.step(step),
      ).catch((error: unknown) => this.fail(errorText(error)))
      const { items, isKept } = await this.cleanUp(steps, testbed)
      isRunning = isKept
      const model = await this.judge(judge, measuring, recorder, experiment, items)
      const files = writeRunFiles(model, store, plan, dir, testbed.system.described?.text)
      return { model, ...files, ...(isKept && { testbed }) }
    } catch (error) {
      if (isRunning) await testbed.close()
      throw error
    } finally {
      clearInterval(frames)
      if (!this.request.judge) judge?.end()
      measuring.release()
    }
  }

  /** Takes the system over, and returns all steps of the run. */
  private enter(testbed: Testbed, recorder: Recorder): { experiment: Experiment; steps: Step[] } {
    const { id, clock, halt, journal, source, isPlayground } = this
    const { plan, seed, data, observer } = this.request
    const context: ExperimentContext = {
      ...{ plan, seed, clock, halt, journal, recorder, source, testbed, isPlayground, observer },
      lab: testbed.lab,
      isWarm: this.request.testbed !== undefined,
      fail: (what) => this.fail(what),
    }
    const experiment = (this.experiment = new Experiment(context))
    const logsDir = join(data.runs, id, 'logs')
    testbed.enter({ id, plan, listener: experiment.listener(), logsDir, logs: (lines) => this.logs.push(lines) })
    const opening = (meanwhile: Step[]): Step[] =>
      testbed.opening(() => halt.reason !== null, meanwhile, has(plan, 'leader'))
    const steps = has(plan, 'load')
      ? this.loadSteps(experiment, opening)
      : [...opening([]), (has(plan, 'timeouts') ? roundsStep : attemptsStep)(context, experiment)]
    return { experiment, steps }
  }

  private loadSteps(experiment: Experiment, opening: (meanwhile: Step[]) => Step[]): Step[] {
    const { cluster } = experiment
    const { plan, isOpenEnded, calibration } = this.request
    return [
      ...opening([{ do: () => experiment.launchGenerator() }, { do: () => writePrometheus(this.dir, plan, cluster) }]),
      ...(cutsPower(plan) || isOpenEnded
        ? [{ do: () => this.prepareDisks(cluster.disks), undo: () => [{ act: () => cluster.disks.release() }] }]
        : []),
      { shows: say.steps.startGenerator, do: () => experiment.prepareGenerator() },
      { ...(!calibration && { shows: say.steps.calibrate }), do: () => experiment.calibrate(calibration) },
      {
        do: () => experiment.startLoad(),
        undo: () => [
          { act: () => experiment.readAgain() },
          { act: () => experiment.breakOff() },
          ...faultChecks(cluster),
        ],
      },
      { do: () => experiment.performPhases() },
      { shows: say.steps.awaitResponses, do: () => experiment.finishLoad() },
      { do: () => experiment.readBack() },
    ]
  }

  /** Undoes the run's own steps. Then it ends the system, unless that is to be kept and nothing of the run is left in it. */
  private async cleanUp(steps: Step[], testbed: Testbed): Promise<{ items: CleanupItem[]; isKept: boolean }> {
    const { clock, halt, journal, source } = this
    const { plan, keepsSystem = false } = this.request
    journal.phase('cleanup')
    journal.step(say.steps.cleanUp)
    const undo = (some: Step[], earlier: CleanupItem[]): Promise<CleanupItem[]> =>
      undoSteps(
        some,
        (item) => journal.event({ atNs: clock.nowNs(), kind: 'cleanup', ...item }),
        UNDO_WITHIN_MS + longestSettlingMs(plan),
        earlier,
      )
    const own = await undo(steps, [])
    const areFaultsGone =
      own.every(({ ok }) => ok) && source.faults.every(({ active }) => !active.drawn || active.isUndone)
    const isKept = keepsSystem && halt.reason === null && areFaultsGone && testbed.isIntact
    const rest = isKept ? [{ undo: () => faultItems(source.faults, false) }] : testbed.closing(source.faults)
    const items = await undo(rest, own)
    testbed.leave()
    return { items, isKept }
  }

  private get isPlayground(): boolean {
    return Boolean(this.request.isOpenEnded) && !this.request.isDrill
  }

  /** A run that a person controls goes on without power cuts if they can't be simulated. */
  private async prepareDisks(disks: Disks): Promise<void> {
    await disks.prepare(this.begun!.testbed.system.otherFolders ?? [])
    if (disks.refusal && cutsPower(this.request.plan)) throw new FaultlineError('missing', disks.refusal)
  }

  /**
   * Ends the run early: faults are undone, and the recorded part is judged. Has no effect during cleanup, when the plan
   * is complete.
   */
  stop(by: string): void {
    if (this.source.phase === 'cleanup') return
    this.halt.now(
      this.request.isOpenEnded && by === 'person' ? { end: 'COMPLETED', by: null } : { end: 'CANCELED', by },
    )
  }

  /**
   * Injects a fault now, through the same steps as a planned one. The plan of the run then contains it. In the first
   * seconds of a playground it waits for the faults phase, since a fault ends with its phase.
   *
   * @param prefix of its id
   * @param from the phase for which it waits; absent = the first that can have faults
   * @returns its id
   * @throws FaultlineError when it doesn't fit the cluster or the faults that are active
   */
  inject(fault: ManualFault, prefix = '', from?: PlanPhase): Promise<string> {
    return this.manual.inject(this.experiment, fault, prefix, from)
  }

  /** Ends a warm-up that waits for the players of a drill. */
  cutWarmUp(): void {
    this.experiment?.cutWarmUp()
  }

  /** The plan with the warm-up that the run had; null = that is not over. */
  get timedPlan(): Plan | null {
    return this.experiment?.isTimed ? this.source.plan : null
  }

  /** A drill's checks of the data are failing now, although the requests may look good. */
  get isHarmingData(): boolean {
    return this.experiment?.isHarmingData ?? false
  }

  /** Returns the faults of the plan, and those that were injected by hand. */
  get faults(): LiveSource['faults'] {
    return this.source.faults
  }

  /** Adds an entry to the record of a drill. */
  record(entry: DrillEntry): void {
    this.journal.event({ atNs: this.clock.nowNs(), kind: 'drill', entry })
  }

  /**
   * Returns the port of a node's HTTP API, and the file of its log.
   * @throws FaultlineError when there is no such node, or not yet
   */
  nodeAccess(id: string): { http: number; logFile: string } {
    const node = this.source.nodes.find((one) => one.id === id)
    if (!node) throw new FaultlineError('not-found', say.run.noNode(id))
    return { http: node.http, logFile: this.begun!.testbed.lab.logFile(id) }
  }

  /** Asks a node for its status in the system's own way; null = by HTTP. */
  statusOf(id: string): { command: string; answer: Promise<Text> } | null {
    return this.experiment?.cluster.system.commands?.status(id) ?? null
  }

  /** Ends an injected fault before its phase ends. */
  endFault(id: string): Promise<void> {
    return this.manual.end(id, this.experiment?.nowMs ?? 0)
  }

  /** Stores the plan that a run with faults injected by hand has followed, and returns it. */
  private followedPlan(): Plan {
    const { plan, store } = this.request
    const text = this.manual.followedText(this.experiment?.nowMs ?? 0)
    if (text === null) return plan
    const parsed = parsePlan(text, this.manual.systems)
    if (!parsed.plan) return plan
    store.revisePlan(this.id, text, sha256Of(text))
    return parsed.plan
  }

  /** Creates the run's database entry. After a crash, the next start finds it and the lab folder. */
  private createRecord(toxiproxyVersion: string, { lab, system }: Testbed): void {
    const { plan, planText, seed, store } = this.request
    store.createRun({
      run: this.id,
      title: plan.title,
      planText,
      planSha256: sha256Of(planText),
      seed,
      startedWallMs: this.startedWallMs,
      host: hostWith(toxiproxyVersion, system.name),
      version: VERSION,
      lab: lab.dir,
    })
  }

  /** Completes the records, and stores the verdict on them. */
  private async judge(
    thread: JudgeThread,
    measuring: MeasuringLock,
    recorder: Recorder,
    { notSent, tracing }: Experiment,
    items: CleanupItem[],
  ): Promise<ReportModel> {
    const { store, data } = this.request
    const { loadStartNs } = this.source
    const leftOut = tracing?.finish() ?? 0
    if (leftOut > 0) this.journal.note('warning', say.run.tracesLeftOut(leftOut))
    recorder.add('logs', this.logs.splice(0).flat())
    try {
      recorder.close()
      const plan = this.followedPlan()
      store.closeRun(this.id, {
        end: this.halt.reason?.end ?? 'COMPLETED',
        stoppedBy: this.halt.reason?.by ?? null,
        invalid: measuring.wasAlone() ? [] : [CONCURRENT],
        notSent,
        loadStartNs: loadStartNs === null ? null : loadStartNs - this.originNs,
        endedNs: this.clock.nowNs() - this.originNs,
      })
      this.journal.step(say.steps.judge)
      const model = await thread.judge({ database: data.database, run: this.id }, plan)
      store.saveModel(this.id, model)
      this.announceEnd(model.report, reasonOf(model.report), items, tallyFlags(model.report))
      return model
    } catch (error) {
      // The run has ended, even though it could not be recorded.
      this.announceEnd(
        { end: 'ERRORED', stopped_by: null, verdict: 'INCONCLUSIVE', valid: false },
        say.run.notRecorded(errorText(error)),
        items,
      )
      throw error
    }
  }

  private announceEnd(
    { end, stopped_by, verdict, valid }: Pick<Report, 'end' | 'stopped_by' | 'verdict' | 'valid'>,
    reason: Text,
    items: CleanupItem[],
    timeouts: FlagTally | null = null,
  ): void {
    this.ended = {
      end,
      stopped_by,
      verdict,
      valid,
      reason,
      ...(timeouts && { timeouts }),
      cleanup: { done: items.filter((item) => item.ok).length, of: items.length },
    }
    this.journal.frame(this.ended)
  }

  /** Ends the run as ERRORED: the engine can't continue. The recorded part is kept. */
  private fail(what: Text): void {
    if (!this.halt.reason) {
      this.journal.note('error', what)
      logError('engine', what, this.request.data.root)
    }
    this.halt.now({ end: 'ERRORED', by: what })
  }
}
