/**
 * Performs a study: reserves the computer, measures one slot after the other as the agenda asks, reports its progress,
 * and stores the result. Every measurement is stored at once, so a study that was stopped or killed continues where it
 * was. A subclass says what a measurement is: an ordinary run (`run-study.ts`), or a trial on a warm cluster.
 */
import { join } from 'node:path'
import { FaultlineError, errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import type { RunEnd } from '@shared/run/report'
import type { Agenda, Slot, StudyHeader, StudyProgress, StudyRecord } from '@shared/run/studies/study'
import type { StudyKind } from '@shared/vocabulary/studies'
import { acquireLock, isHeld, type Lock } from '../lab/janitor/lock'
import { type MeasuringLock, reserveMeasuring } from '../lab/janitor/measuring'
import { newRunId } from '../store/runs'
import type { Store } from '../store/store'
import { logError } from '../lab/processes/error-log'
import type { DataFolder } from '../lab/processes/paths'
import { type LocatedSystem, locateSystem } from '../systems'
import { type Conditions, conditionsOf, type DescriptionCheck, differencesOf, foreseeConditions } from './conditions'
import type { Programs } from './programs'

const say = message.studies

export interface StudyListener<Result> {
  /** called before the first measurement, after each one, and when the study has ended */
  onProgress?: (progress: StudyProgress, result: Result) => void
  /** what a person should know, such as which study is continued */
  onNote?: (text: Message) => void
}

export interface StudyRequest<Result> extends StudyListener<Result> {
  title: string
  planText: string
  /** one for each round */
  seeds: number[]
  store: Store
  data: DataFolder
  allowConcurrent?: boolean
  /** starts again instead of continuing the same study that was stopped */
  isNew?: boolean
  /** the study to continue; `begin` refuses if its conditions have changed */
  continued?: string
  /** whether this request has more to do for the latest study with its title, although that one is complete */
  addsTo?: (completed: StudyRecord) => boolean
  /** a study that has just ended and gets more rounds: `seeds` begin with its own */
  extended?: string
}

export abstract class Study<Result extends object> {
  /** one for each of the plans */
  protected readonly systems: LocatedSystem[] = []
  protected measuring: MeasuringLock | null = null
  protected stoppedBy: string | null = null
  /** Its number of rounds may change when it continues, because no decision depends on that number. */
  protected readonly isExtensible: boolean = false
  private stored: Pick<StudyRecord, 'study' | 'started' | 'seconds' | 'conditions'> | null = null
  private watched: Programs[] = []
  private readonly beginning = new AbortController()
  private lock: Lock | null = null
  private failure: Text | null = null
  private step: StudyProgress['step'] = 'starting'
  private lastNote: Text = ''
  private beganMs = 0
  /** the measurements of this process, and the time that they took */
  private readonly paced = { count: 0, ms: 0 }
  private latest: { done: number; of: number; endMs: number | null; result: Result } | null = null

  constructor(
    readonly kind: StudyKind,
    private readonly plans: readonly Plan[],
    protected readonly request: StudyRequest<Result>,
  ) {}

  protected abstract agenda(): Agenda
  /** Measures and stores one slot. If that was disturbed, the agenda asks for it again. */
  protected abstract perform(slot: Slot): Promise<void>
  /** Ends the current measurement early. */
  protected abstract abort(by: string): void
  /** Estimates the time for the rest in ms; null = unknown. @param paced the measurements of this process so far */
  protected abstract leftMs(left: number, paced: { count: number; ms: number }): number | null
  protected abstract combine(header: StudyHeader): Result
  /** Reads what was measured before. */
  protected load(): void {}
  /** The last part of `begin`. */
  protected async prepare(): Promise<void> {}
  protected async cleanUp(): Promise<void> {}

  get id(): string {
    if (this.stored === null) throw new Error('the study was not begun')
    return this.stored.study
  }

  /** as of the last measurement, because computing it during a run would disturb that run */
  get result(): Result {
    return this.latest!.result
  }

  get progress(): StudyProgress {
    const { done, of, endMs } = this.latest!
    const isTimed = endMs !== null && (this.step === 'starting' || this.step === 'measuring')
    const leftMs = isTimed ? Math.max(0, endMs - performance.now()) : null
    return {
      study: this.id,
      kind: this.kind,
      step: this.step,
      done,
      of,
      leftMs,
      atWallMs: Date.now(),
      note: this.lastNote,
    }
  }

  /**
   * Reserves this computer, and finds a study to continue or creates one.
   * @throws FaultlineError when it can't begin, or `canceled` if it was stopped before anything was stored
   */
  async begin(): Promise<void> {
    const { title, planText, seeds, store, data, allowConcurrent = false, extended } = this.request
    const { signal } = this.beginning
    for (const { cluster, loads } of this.plans) {
      signal.throwIfAborted()
      this.systems.push(await locateSystem(cluster, loads))
    }
    const { conditions, watched, isSameDescription } = await conditionsOf(this.plans, this.systems, signal)
    signal.throwIfAborted()
    this.watched = watched
    this.measuring = reserveMeasuring({ allowConcurrent })
    let created: string | null = null
    try {
      const startedWallMs = Date.now()
      const earlier = extended ?? this.continued({ planText, seeds, conditions }, isSameDescription)
      const study = earlier ?? newRunId(startedWallMs, Math.random)
      this.lock = acquireLock(join(data.runs, study))
      if (earlier) store.studies.reopen(study, seeds)
      else
        store.studies.create({
          study: (created = study),
          kind: this.kind,
          title,
          planText,
          conditions,
          seeds,
          startedWallMs,
        })
      this.stored = store.studies.load(study)!
      this.beganMs = performance.now()
      this.load()
      const { done, of } = this.update()
      if (earlier && extended === undefined) this.note(say.continued(this.kind, study, done, of))
      await this.prepare()
    } catch (error) {
      if (created !== null) store.studies.delete(created)
      this.release()
      throw error
    }
  }

  /**
   * Checks what `begin` checks of the study to continue, but builds, starts and stores nothing.
   * @throws FaultlineError that says why it can't be continued
   */
  async expectContinuable(): Promise<void> {
    const { planText, seeds, store, continued } = this.request
    const stored = store.studies.load(continued!)!.conditions
    this.continued({ planText, seeds, conditions: stored }) // these reasons need no reading of programs
    const { conditions, isSameDescription } = await foreseeConditions(this.plans)
    this.continued({ planText, seeds, conditions: { ...stored, ...conditions } }, isSameDescription)
  }

  /** Measures, cleans up and returns the result, also after `stop` or a failure. `begin` must have succeeded. */
  async execute(): Promise<Result> {
    try {
      await this.attempt(() => {
        this.report()
        return this.measure()
      })
      this.report('cleanup')
      await this.attempt(() => this.cleanUp())
      await this.attempt(() => this.update(this.runEnd))
      if (this.runEnd === 'ERRORED') this.addFailure(this.failure!)
      this.request.store.studies.close(this.id, this.runEnd, this.seconds(), this.result)
    } catch (error) {
      this.fail(errorText(error))
      this.addFailure(this.failure!)
      throw error
    } finally {
      this.release()
      this.report('ended')
    }
    return this.result
  }

  /** Ends the current measurement early, and starts no other. What was measured is kept. */
  stop(by: string): void {
    if (this.stoppedBy !== null || this.step === 'cleanup' || this.step === 'ended') return
    this.stoppedBy = by
    this.beginning.abort(new FaultlineError('canceled', say.stoppedAtStart(this.kind)))
    this.report('stopping')
    this.abort(by)
  }

  protected async measure(): Promise<void> {
    this.report('measuring')
    for (let { next } = this.agenda(); next && !this.isOver; { next } = this.agenda()) {
      const fromMs = performance.now()
      await this.perform(next)
      this.paced.count++
      this.paced.ms += performance.now() - fromMs
      this.request.store.studies.setSeconds(this.id, this.seconds())
      this.update()
      this.report()
    }
  }

  protected get isOver(): boolean {
    return this.stoppedBy !== null || this.failure !== null
  }

  /** Ends the study as ERRORED after the current measurement. */
  protected fail(why: Text): void {
    this.failure ??= why
  }

  /** @throws FaultlineError if a program was edited since the study began. A measurement since then must not be kept. */
  protected async expectSamePrograms(): Promise<void> {
    for (const programs of this.watched) {
      const file = await programs.changed()
      if (file !== null) throw new FaultlineError('inconclusive', say.programChanged(this.kind, file), say.afterChange)
    }
  }

  protected note(text: Message): void {
    this.lastNote = text
    this.request.onNote?.(text)
  }

  protected report(step = this.step): void {
    if (this.stoppedBy === null || !['starting', 'measuring', 'calm'].includes(step)) this.step = step
    if (!this.latest) return
    const { endMs } = this.latest
    const isEnding = this.step === 'stopping' || this.step === 'cleanup'
    this.measuring?.announce(isEnding ? 0 : endMs === null ? null : endMs - performance.now())
    this.request.onProgress?.(this.progress, this.result)
  }

  /** An exception ends the study with its reason, unless stopping the study has caused it. */
  private async attempt(step: () => unknown): Promise<void> {
    try {
      await step()
    } catch (error) {
      if (this.stoppedBy === null || this.step === 'cleanup') logError('engine', error)
      const remedy = error instanceof FaultlineError ? error.remedy : null
      const why = remedy ? message.grammar.sentences([errorText(error), remedy]) : errorText(error)
      this.fail(error instanceof FaultlineError ? why : say.failed(this.kind, why))
    }
  }

  private get runEnd(): RunEnd {
    return this.stoppedBy !== null ? 'CANCELED' : this.failure === null ? 'COMPLETED' : 'ERRORED'
  }

  /** Gives every kind of result the reason of a failure, also if it is the last one that could be computed. */
  private addFailure(failure: Text): void {
    const { result } = this
    const { invalid = [] } = result as Partial<StudyHeader>
    this.latest!.result = {
      ...result,
      end: this.runEnd,
      ...('valid' in result && { valid: false }),
      invalid: [...new Set([failure, ...invalid])],
    }
    this.lastNote = failure
  }

  /** Computes the progress and the result so far, which is that of a study stopped now. */
  private update(end: RunEnd = 'CANCELED'): { done: number; of: number } {
    const { study, started, conditions } = this.stored!
    const { done, left, leftMs = this.leftMs(left, this.paced) } = this.agenda()
    const result = this.combine({
      comparison: study,
      title: this.request.title,
      started,
      end,
      invalid: end === 'ERRORED' ? [this.failure!] : [],
      seconds: this.seconds(),
      seed: this.request.seeds[0]!,
      system: String(conditions['system'] ?? this.systems[0]!.name),
    })
    this.latest = {
      done: Math.max(done, this.latest?.done ?? 0), // a repeated block doesn't take the progress back
      of: done + left,
      endMs: leftMs === null ? null : performance.now() + leftMs,
      result,
    }
    return this.latest
  }

  private seconds(): number {
    return Math.round(this.stored!.seconds * 10 + (performance.now() - this.beganMs) / 100) / 10
  }

  private release(): void {
    this.measuring?.release()
    this.lock?.release()
  }

  /** Returns the id of the study that this one continues. If a similar one can't be continued, it says why. */
  private continued(wanted: Conditions, isSameDescription?: DescriptionCheck): string | null {
    const { store, data, title, isNew, continued, addsTo } = this.request
    if (isNew) return null
    const differences = (one: StudyRecord): Text[] =>
      differencesOf(one, this.isExtensible ? { ...wanted, seeds: one.seeds } : wanted, isSameDescription)
    const stopped = store.studies
      .list(this.kind)
      .filter((one) => (continued === undefined ? one.title === title : one.study === continued))
      .filter((one, index) => one.end !== 'COMPLETED' || (index === 0 && addsTo?.(one)))
      .filter(({ study }) => !isHeld(join(data.runs, study)))
    const same = stopped.find((one) => differences(one).length === 0)
    if (same) return same.study
    if (continued !== undefined)
      throw new FaultlineError(
        'usage',
        say.cannotContinue(continued, stopped.flatMap(differences)),
        say.startAgain(this.kind),
      )
    if (stopped[0]) this.note(say.begunAnew(this.kind, stopped[0].study, differences(stopped[0])))
    return null
  }
}
