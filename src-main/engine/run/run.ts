/**
 * One run, from start to report: preflight → warm-up → baseline → faults → recovery → cleanup → verdict → files.
 * Whatever goes wrong, all faults are undone, all processes end, and the recorded part can be read.
 */
import { join } from 'node:path'
import type { LiveFrame } from '@shared/api/live'
import { FaultlineError, errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import { faultKinds } from '@shared/plan/faults'
import { longestSettlingMs } from '@shared/plan/load/loads'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { byRole, endedAt, type ManualFault, withFault } from '@shared/plan/templates/playground'
import { phaseTimes } from '@shared/plan/time/phases'
import { reasonOf } from '@shared/result/outcome'
import type { DrillEntry } from '@shared/run/drills/drill'
import type { LogRecord } from '@shared/run/records/logs'
import type { Report, ReportModel } from '@shared/run/report'
import { noDescriptions } from '@shared/system/in-plan'
import { VERSION } from '@shared/version'
import { JudgeThread } from '../../analysis/judge/judge-in-worker'
import { type Measuring, reserveMeasuring } from '../../janitor/measuring'
import { newRunId } from '../../store/runs'
import type { Store } from '../../store/store'
import type { Disks } from '../cluster/disks'
import { cutsPower, expectPowerCuts } from '../faults/power-cut'
import { Lab } from '../lab'
import { sha256Of } from '../plans'
import { RunClock } from '../processes/clock'
import { logError } from '../processes/error-log'
import { logRecordsOf } from '../processes/log-records'
import type { DataFolder } from '../processes/paths'
import { locateToxiproxy } from '../processes/toxiproxy'
import { locateSystem, type LocatedSystem } from '../systems'
import { writePrometheus } from '../telemetry/prometheus'
import { attemptsStep } from './attempts'
import { Experiment, type ExperimentContext, type Observer } from './experiment'
import { type RunFiles, writeRunFiles } from './files'
import { Halt } from './halt'
import { hostWith } from './host'
import { Journal, type JournalListener } from './journal'
import type { LiveSource } from './live'
import { BIN_MS, LoadWindow } from './live-load'
import { Recorder } from './recorder'
import {
  type CleanupItem,
  clusterStep,
  faultChecks,
  labStep,
  performSteps,
  type Step,
  UNDO_WITHIN_MS,
  undoSteps,
} from './steps'
import type { PlannedFault } from './timeline'

const say = message.lab

/** why runs are invalid that measured side by side */
export const CONCURRENT = say.run.concurrent

export interface RunRequest extends JournalListener {
  plan: Plan
  planText: string
  seed: number
  store: Store
  data: DataFolder
  /** folder for the run's files; default: `runs/<id>` in the data folder */
  dir?: string
  allowConcurrent?: boolean
  /** the reservation of this computer, if the caller already has one */
  measuring?: Measuring
  /** a person ends the run; it then counts as complete */
  isOpenEnded?: boolean
  /** the live view and the log show only what an operator could observe */
  isDrill?: boolean
  observer?: Observer
}

export interface RunResult extends RunFiles {
  model: ReportModel
}

export class Run {
  readonly id: string
  private readonly dir: string
  private readonly clock = new RunClock()
  private readonly halt = new Halt()
  private readonly source: LiveSource
  private readonly journal: Journal
  private ended: LiveFrame['ended'] = null
  private begun: { measuring: Measuring; lab: Lab; system: LocatedSystem } | null = null
  /** finds the description as it was when the run began */
  private systems = noDescriptions
  private experiment: Experiment | null = null
  /** faults that a person injected, by id */
  private readonly manual = new Map<string, { fault: ManualFault; planned: PlannedFault }>()
  /** the lines of each node, from the end of the lab until they are stored */
  private readonly logs: LogRecord[][] = []

  constructor(private readonly request: RunRequest) {
    this.id = newRunId(this.clock.startedWallMs, Math.random)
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
    const toxiproxy = await locateToxiproxy()
    const system = await locateSystem(this.request.plan.cluster, this.request.plan.loads)
    await expectPowerCuts(this.request.plan, [this.request.data.labs, ...(system.otherFolders ?? [])])
    this.source.system = system.name
    const description = system.described?.description
    if (description) this.systems = () => ({ description })
    const measuring =
      this.request.measuring ??
      reserveMeasuring({
        allowConcurrent: this.request.allowConcurrent ?? false,
        alternative: say.run.allowConcurrent,
      })
    try {
      this.begun = { measuring, lab: await this.createLab(toxiproxy.version, system.name), system }
    } catch (error) {
      measuring.release()
      throw error
    }
  }

  /**
   * Performs the run, undoes all its steps, judges the records and writes the run's files. `begin` must have succeeded.
   * Also returns a result for a run that was canceled or failed.
   *
   * @throws FaultlineError when the files can't be written; the run is in the database nevertheless
   */
  async execute(): Promise<RunResult> {
    if (!this.begun) throw new Error(`run ${this.id} was not begun`)
    const { measuring, lab, system } = this.begun
    const { clock, dir, halt, journal, source } = this
    const { plan, seed, store } = this.request
    const fail = (what: Text): void => this.fail(what)
    const isHalted = (): boolean => halt.reason !== null
    const frames = setInterval(() => journal.frame(this.ended), BIN_MS)
    const judge = new JudgeThread() // it loads while the cluster starts, and then sleeps until the run has ended
    let model: ReportModel
    try {
      const recorder = new Recorder(store, this.id, (error) => fail(say.run.notWritten(errorText(error))))
      journal.recordTo(recorder)
      const context: ExperimentContext = {
        plan,
        seed,
        lab,
        clock,
        halt,
        journal,
        recorder,
        source,
        fail,
        system: system.create,
        isPlayground: Boolean(this.request.isOpenEnded) && !this.request.isDrill,
        observer: this.request.observer,
      }
      const experiment = new Experiment(context)
      this.experiment = experiment
      const { cluster } = experiment
      const ready: Step = {
        shows: has(plan, 'leader') ? say.steps.awaitLeader : say.steps.awaitNodes,
        do: () => cluster.ready(isHalted),
      }
      const steps: Step[] = [
        labStep(lab, source.faults),
        { shows: say.steps.startNodes(plan.cluster.nodes.length), ...clusterStep(cluster, isHalted) },
        ...(has(plan, 'load') ? this.loadSteps(experiment, ready) : [ready, attemptsStep(context, experiment)]),
      ]
      journal.phase('preflight')
      await performSteps(steps, isHalted, (step) => journal.step(step)).catch((error: unknown) =>
        fail(errorText(error)),
      )
      journal.phase('cleanup')
      journal.step(say.steps.cleanUp)
      const items = await undoSteps(
        steps,
        (item) => journal.event({ atNs: clock.nowNs(), kind: 'cleanup', ...item }),
        UNDO_WITHIN_MS + longestSettlingMs(plan),
      )
      model = await this.judge(judge, measuring, recorder, experiment, items)
    } finally {
      clearInterval(frames)
      judge.end()
      measuring.release()
      await lab.close() // still open only if the cluster could not even be created
    }
    return { model, ...writeRunFiles(model, store, plan, dir, system.described?.text) }
  }

  /** @param ready waits for the nodes, while the generator loads its code */
  private loadSteps(experiment: Experiment, ready: Step): Step[] {
    const { cluster } = experiment
    const { plan, isOpenEnded } = this.request
    return [
      { do: () => experiment.launchGenerator(), undo: () => experiment.endGenerator() },
      { do: () => writePrometheus(this.dir, plan, cluster) },
      ready,
      ...(cutsPower(plan) || isOpenEnded ? [{ do: () => this.prepareDisks(cluster.disks) }] : []),
      { shows: say.steps.startGenerator, do: () => experiment.prepareGenerator() },
      { shows: say.steps.calibrate, do: () => experiment.calibrate() },
      {
        do: () => experiment.startLoad(),
        undo: () => [{ act: () => experiment.breakOff() }, ...faultChecks(cluster)],
      },
      { do: () => experiment.performPhases() },
      { shows: say.steps.awaitResponses, do: () => experiment.finishLoad() },
      { do: () => experiment.readBack() },
    ]
  }

  /** A run that a person controls goes on without power cuts if they can't be simulated. */
  private async prepareDisks(disks: Disks): Promise<void> {
    await disks.prepare(this.begun!.system.otherFolders ?? [])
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
   * @returns its id
   * @throws FaultlineError when it doesn't fit the cluster or the faults that are active
   */
  async inject(fault: ManualFault, prefix = ''): Promise<string> {
    const { plan, isOpenEnded, isDrill } = this.request
    const firstAllowed = plan.phases.steadyWithinMs === undefined ? 'warmup' : 'baseline'
    const earliest = isOpenEnded && !isDrill ? 'faults' : firstAllowed
    const earliestMs = phaseTimes(plan).find(({ phase }) => phase === earliest)!.fromMs
    const hasLoad =
      has(plan, 'load') && this.experiment && this.experiment.nowMs >= 0 && (await this.experiment.untilPhase(earliest))
    if (!hasLoad) throw new FaultlineError('busy', say.fault.needsLoad)
    const nowMs = this.inPlan(this.experiment!.nowMs)
    let number = 1
    while (this.source.faults.some(({ active }) => active.spec.id === `${prefix}${fault.fault}-${number}`)) number++
    const id = `${prefix}${fault.fault}-${number}`
    this.expectRunning(fault)
    const { refusal } = this.experiment!.cluster.disks
    if (fault.fault === 'power-cut' && refusal) throw new FaultlineError('missing', refusal)
    const added = withFault(this.planText(nowMs), fault, id, Math.max(earliestMs, nowMs), this.openEnd, this.systems) // a timer can end a moment early
    if ('refused' in added)
      throw new FaultlineError('usage', message.grammar.labelled(`${fault.fault} ${fault.target}`, added.refused))
    this.manual.set(id, { fault, planned: this.experiment!.inject(added.entry)! })
    return id
  }

  /**
   * The end of a fault that was injected by hand, as in a plan: with its phase, or with the run in a drill, whose
   * trainee knows no phases.
   */
  private get openEnd(): 'end' | null {
    return this.request.isDrill ? 'end' : null
  }

  /**
   * Of a stopped node, only links can have faults, and an operator can start or remove it. Other calls would fail,
   * which ends the run.
   */
  private expectRunning({ fault, target, values }: ManualFault): void {
    const family = faultKinds.find(({ kind }) => kind === fault)?.family
    if (family === undefined || family === 'network' || family === 'operator' || fault === 'restart') return
    const stopped = this.source.nodes.find(
      ({ id, state }) => state === 'down' && (id === target || id === values['to']),
    )
    if (stopped) throw new FaultlineError('usage', say.fault.nodeDown(stopped.id), say.fault.endItsFault)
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
    return { http: node.http, logFile: this.begun!.lab.logFile(id) }
  }

  /** Asks a node for its status in the system's own way; null = by HTTP. */
  statusOf(id: string): { command: string; answer: Promise<Text> } | null {
    return this.experiment?.cluster.system.commands?.status(id) ?? null
  }

  /** Ends an injected fault before its phase ends. */
  async endFault(id: string): Promise<void> {
    const found = this.manual.get(id)
    if (!found) throw new FaultlineError('not-found', say.fault.notManual(id))
    found.planned.toMs = Math.min(found.planned.toMs, this.experiment!.nowMs)
    await found.planned.active.end()
  }

  /**
   * Returns why a fault that was injected by hand could not be applied; null = it could, or it has not been tried yet.
   */
  refusalOf(id: string): Text | null {
    return this.manual.get(id)?.planned.active.failure ?? null
  }

  /** Converts a time since load start to the times of the plan's text, in which the system is steady at once. */
  private inPlan(ms: number): number {
    return ms - (this.source.plan.phases.warmupMs - this.request.plan.phases.warmupMs)
  }

  /**
   * Returns the plan's text with all faults that were injected by hand, at their actual times.
   *
   * @param isForRepeating the targets are roles where possible, instead of the nodes that were hit
   */
  private planText(nowMs: number, isForRepeating = false): string {
    return [...this.manual].reduce(
      (
        text,
        [
          id,
          {
            fault,
            planned: { fromMs, toMs, roles },
          },
        ],
      ) => {
        const add = (one: ManualFault): string | null => {
          const added = withFault(
            text,
            one,
            id,
            this.inPlan(fromMs),
            this.inPlan(toMs) <= nowMs ? toMs - fromMs : this.openEnd,
            this.systems,
          )
          return 'refused' in added ? null : added.text
        }
        return (isForRepeating && roles ? add(byRole(fault, roles)) : null) ?? add(fault) ?? text
      },
      this.request.planText,
    )
  }

  /** Stores the plan that a run with faults injected by hand has followed, and returns it. */
  private followedPlan(): Plan {
    const { plan, isOpenEnded, isDrill, store } = this.request
    if (this.manual.size === 0 && !isOpenEnded) return plan
    const endMs = Math.max(0, this.inPlan(this.experiment?.nowMs ?? 0))
    const followed = this.planText(endMs, !isDrill) // a trainee's actions are not repeated
    const text = isOpenEnded ? endedAt(followed, endMs, this.systems) : followed
    const parsed = parsePlan(text, this.systems)
    if (!parsed.plan) return plan
    store.revisePlan(this.id, text, sha256Of(text))
    return parsed.plan
  }

  /** Creates the lab folder and the run's database entry. After a crash, the next start finds both. */
  private async createLab(toxiproxyVersion: string, system: string): Promise<Lab> {
    const { plan, planText, seed, store, data } = this.request
    const lab = new Lab(data, {
      logsDir: join(data.runs, this.id, 'logs'),
      timedLogs: {
        names: plan.cluster.nodes.map(({ id }) => id),
        read: (node, file) => this.logs.push(logRecordsOf(node, file, this.clock)),
      },
      onJanitorRestart: () => this.journal.note('warning', say.run.janitorRestarted),
    })
    try {
      store.createRun({
        run: this.id,
        title: plan.title,
        planText,
        planSha256: sha256Of(planText),
        seed,
        startedWallMs: this.clock.startedWallMs,
        host: hostWith(toxiproxyVersion, system),
        version: VERSION,
        lab: lab.dir,
      })
      return lab
    } catch (error) {
      await lab.close()
      throw error
    }
  }

  /** Completes the records, and stores the verdict on them. */
  private async judge(
    thread: JudgeThread,
    measuring: Measuring,
    recorder: Recorder,
    { notSent, tracing }: Experiment,
    items: CleanupItem[],
  ): Promise<ReportModel> {
    const { store, data } = this.request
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
        loadStartNs: this.source.loadStartNs,
        endedNs: this.clock.nowNs(),
      })
      this.journal.step(say.steps.judge)
      const model = await thread.judge({ database: data.database, run: this.id }, plan)
      store.saveModel(this.id, model)
      this.announceEnd(model.report, reasonOf(model.report), items)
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
  ): void {
    this.ended = {
      end,
      stopped_by,
      verdict,
      valid,
      reason,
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
