/**
 * A study whose measurements are ordinary runs, each stored like any other. Its design says which run comes next, and
 * whether it may use the system of the run before. A disturbed run is repeated once.
 */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { asMessage, message } from '@shared/languages/message'
import type { Plan } from '@shared/plan/plan'
import { expectedRunMs, runsMs } from '@shared/plan/time/phases'
import { withFixedRates } from '@shared/plan/time/until-steady'
import { summaryOf } from '@shared/result/outcome'
import { hasViolation, isDisturbed } from '@shared/run/evidence'
import {
  type Agenda,
  type Design,
  roundsOf,
  type Slot,
  type StudyHeader,
  type StudyRun,
} from '@shared/run/studies/study'
import { acquireMeasuring, type MeasuringLock } from '../lab/janitor/measuring'
import type { JournalListener } from '../run/journal'
import { isFalseStart } from '../run/reuse'
import { Run } from '../run/run'
import { isFinding } from '../applications/third-parties/findings'
import { SharedByRuns } from './shared-by-runs'
import { Study, type StudyRequest } from './study'

export interface RunListener extends JournalListener {
  /** called when a run begins */
  onRun?: (run: Run) => void
  onResult?: (run: StudyRun) => void
}

export type RunStudyRequest<Result> = StudyRequest<Result> & RunListener

/** time between two attempts to reserve the computer */
const WAIT_MS = 1_000

export class RunStudy<Result extends object> extends Study<Result> {
  private readonly soFar: { seeds: number[]; runs: StudyRun[] }
  /** from its beginning until it is judged */
  private current: { run: Run; plan: Plan } | null = null
  private readonly shared: SharedByRuns
  /** the findings that have been passed on */
  private readonly findings = new Set<string>()

  constructor(
    private readonly design: Design<Result>,
    protected override readonly request: RunStudyRequest<Result>,
  ) {
    super(design.kind, design.plans, request)
    this.soFar = { seeds: request.seeds, runs: [] }
    this.shared = new SharedByRuns(design.keepsSystems === true, (what) => this.note(what))
  }

  protected override load(): void {
    const { store } = this.request
    for (const { run, variant } of store.studies.load(this.id)!.attempts) {
      const model = store.loadModel(run) // a run whose engine was killed has none
      if (model && !isFalseStart(model.report))
        this.soFar.runs.push({ variant, report: model.report, timeline: model.timeline })
    }
  }

  /** Begins the first run, so that the caller of `begin` learns what prevents it. */
  protected override async prepare(): Promise<void> {
    const { next } = this.agenda()
    if (next) this.current = await this.beginRun(next)
  }

  protected override agenda(): Agenda {
    return this.design.agenda(this.soFar)
  }

  protected override combine(header: StudyHeader): Result {
    return this.design.combine(this.soFar, header)
  }

  protected override leftMs(left: number, { count, ms }: { count: number; ms: number }): number {
    const { plans } = this.design
    if (count > 0) return (left * ms) / count
    return runsMs(plans.reduce((sum, plan) => sum + expectedRunMs(plan), 0) / plans.length, left)
  }

  protected override async perform(slot: Slot): Promise<void> {
    this.current ??= await this.beginRun(slot)
    if (!this.current) return
    const { run, plan } = this.current
    const result = await run.execute().finally(() => (this.current = null))
    await this.shared.giveBack(plan, result)
    const { report, timeline } = result.model
    await this.expectSamePrograms().catch((error: unknown) => {
      this.discard(report.run)
      throw error
    })
    if (isFalseStart(report)) {
      this.discard(report.run)
      return this.note(message.studies.falseStart)
    }
    this.soFar.runs.push({ variant: slot.variant, report, timeline })
    this.request.onResult?.(this.soFar.runs.at(-1)!)
    const counted = roundsOf(slot.variant, this.soFar)[slot.round]?.report
    if (this.design.endsOnFailure && counted?.end === 'ERRORED' && !hasViolation(counted.expectations))
      this.fail(message.studies.failedTwice(summaryOf(counted)))
  }

  protected override abort(by: string): void {
    this.current?.run.stop(by)
  }

  /** A run that was begun just before the study was stopped has to end too. */
  protected override async cleanUp(): Promise<void> {
    try {
      if (!this.current) return
      this.current.run.stop(this.stoppedBy ?? 'person')
      await this.perform(this.agenda().next!)
    } finally {
      await this.shared.close()
    }
  }

  private discard(run: string): void {
    this.request.store.deleteRun(run)
    rmSync(join(this.request.data.runs, run), { recursive: true, force: true })
  }

  /** Returns null if the study was stopped while it waited for the computer. */
  private async beginRun({ variant, round, isWarm = false }: Slot): Promise<{ run: Run; plan: Plan } | null> {
    const { store, data, seeds, onRun, onStep, onFrame, onAttempt, onFaults, weaknessesIn } = this.request
    const seed = seeds[round]!
    const isAgain = this.soFar.runs.some(
      ({ variant: own, report }) =>
        own === variant && report.plan.seed === seed && report.end !== 'CANCELED' && isDisturbed(report),
    )
    if (isAgain) this.note(message.repeats.again(seed))
    const measuring = await this.measuringOfNext()
    if (!measuring) return null
    await this.expectSamePrograms()
    const { plan: written, text: planText } = this.design.variant(variant, this.soFar)
    // Only a check-up looks for a rate. The runs of other studies are compared, so they all need the same.
    const plan = this.kind === 'checkup' ? written : withFixedRates(written)
    const shared = await this.shared.takeFor(plan, isWarm)
    const run = new Run({
      plan,
      planText,
      seed,
      store,
      data,
      measuring,
      ...shared,
      onEvent: this.onEvent,
      onStep,
      onFrame,
      onAttempt,
      onFaults,
      weaknessesIn,
    })
    try {
      await run.begin()
      store.studies.addRun(this.id, run.id, variant)
      if (this.kind !== 'repeat') store.saveLabels(run.id, { note: '', tags: [this.id] }) // a repeat is one entry in the list
    } catch (error) {
      await shared.testbed?.close()
      await this.shared.close()
      throw error
    }
    onRun?.(run)
    if (this.stoppedBy !== null) run.stop(this.stoppedBy)
    return { run, plan }
  }

  /** A study shows no log of its runs, so a finding about the description becomes its own note, once. */
  private readonly onEvent: JournalListener['onEvent'] = (atMs, event) => {
    this.request.onEvent?.(atMs, event)
    if (event.kind !== 'note' || !isFinding(event.text) || this.findings.has(String(event.text))) return
    this.findings.add(String(event.text))
    this.note(asMessage(event.text))
  }

  /**
   * Returns the reservation for the next run. The computer stays reserved between two runs. If another run was allowed
   * beside the last one, this waits until it ends.
   *
   * @returns null if the study was stopped meanwhile
   */
  private async measuringOfNext(): Promise<MeasuringLock | null> {
    if (this.measuring?.wasAlone() === false && !this.request.allowConcurrent) {
      await this.shared.endSystem() // it would disturb the other run
      this.measuring.release()
      this.measuring = acquireMeasuring()
      if (!this.measuring) this.note(message.studies.waiting)
      while (!this.measuring && this.stoppedBy === null) {
        await delay(WAIT_MS)
        this.measuring = acquireMeasuring()
      }
    }
    // The study announces its own end.
    return this.measuring && { wasAlone: this.measuring.wasAlone, announce: () => undefined, release: () => undefined }
  }
}
