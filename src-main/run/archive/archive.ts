/** The recorded runs, for the command line and the window. Opening the archive first cleans up after killed engines. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { asMessage, message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { findFault } from '@shared/plan/faults/index'
import { parsePlan } from '@shared/plan/parse'
import { summaryOf } from '@shared/result/outcome'
import { judgementBeside } from '@shared/result/sections/afterwards'
import { type RepeatModel, type RepeatTrack, trackOf } from '@shared/result/studies/repeat'
import { repeatOf } from '@shared/result/studies/repeat-summary'
import { type Found, toldApart } from '@shared/result/telling-apart'
import { megabytes } from '@shared/result/words/numbers'
import type { Postmortem } from '@shared/run/drills/postmortem'
import type { ProcessLogs } from '@shared/run/records/logs'
import { type Report, type ReportModel, withoutNegativeTime } from '@shared/run/report'
import type { RunLabels, RunSummary } from '@shared/run/run-summary'
import { withRepeats } from '@shared/run/studies/repeat-entries'
import type { StudyHeader } from '@shared/run/studies/study'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { verdictsIn } from '@shared/run/figures/data-checks'
import { withKnownTimes, withRecordedTimes } from '../../judge/earlier-times'
import { judgeInWorker, rulesOfToday } from '../../judge/judge-in-worker'
import { logsOfWholeRun } from '../../judge/logs'
import { isHeld } from '../../lab/janitor/lock'
import { acquireMeasuring } from '../../lab/janitor/measuring'
import { sweepAll, type Swept } from '../../lab/janitor/sweep'
import { COPY_DAYS, type Update } from '../../store/copies'
import { openStore, type Store } from '../../store/store'
import { type DataFolder, dataFolder } from '../../lab/processes/paths'
import { spaceOf } from './space'

/** A smaller database is copied within a second or so. */
const ANNOUNCED_BYTES_MIN = 200e6
/** files in the folder of a run that contain what was recorded, not the result */
const RECORD_FILES = ['history.jsonl', 'traces.jsonl', 'logs.jsonl', 'logs.txt', 'logs']

export class Archive {
  /** settles when no run is being judged again */
  private judging: Promise<unknown> = Promise.resolve()
  private readonly differences: Found = new Map()

  private constructor(
    readonly store: Store,
    readonly data: DataFolder,
    /** what killed engines had left behind */
    readonly swept: Swept,
    private readonly judge: typeof judgeInWorker,
    private readonly rules: () => string,
  ) {}

  /** @param rules identifies the version of `judge` */
  static async open(data = dataFolder(), judge = judgeInWorker, rules = () => rulesOfToday()): Promise<Archive> {
    const swept = await sweepAll(data.root)
    return new Archive(
      openStore(data.database, { onSlowCopy: announceCopy, onUpdate: reportUpdate }),
      data,
      swept,
      judge,
      rules,
    )
  }

  /** Opens the archive without cleaning up, for a process beside the engine. */
  static openOnly(data: DataFolder): Archive {
    return new Archive(openStore(data.database), data, { undone: [], failed: [], held: false }, judgeInWorker, () =>
      rulesOfToday(),
    )
  }

  /**
   * Returns all runs, newest first, with what tells those with the same title apart.
   * @param needsDetail leaves out the runs that are named in another way, because comparing plans takes time
   */
  list(needsDetail = (_run: RunSummary): boolean => true): RunSummary[] {
    const runs = this.store.listRuns(isLive)
    const told = toldApart(runs.filter(needsDetail), (run) => this.planText(run), this.differences)
    const byId = new Map(told.map((run) => [run.run, run]))
    return runs.map((run) => byId.get(run.run) ?? run)
  }

  /** The same, with one entry for each repeat. */
  entries(needsDetail?: (run: RunSummary) => boolean): RunSummary[] {
    return withRepeats(this.list(needsDetail), this.store.studies.list('repeat'), (id) => this.isMeasured(id))
  }

  /** Whether an engine is working on this study. */
  isMeasured(study: string): boolean {
    return isHeld(this.folderOf(study))
  }

  /** Returns the folder with the files of a run or a repeat. */
  private folderOf(id: string): string {
    return join(this.data.runs, id)
  }

  /**
   * Completes the list, newest first: with the key figures of runs that an earlier version judged, and the verdicts of
   * runs whose engine was killed. Other work of this process continues meanwhile.
   *
   * @param mayContinue called before each run; false ends the work
   * @param signal also ends it during a run
   */
  async completeList(mayContinue: () => boolean, signal?: AbortSignal): Promise<void> {
    for (const run of this.store.runsWithoutFigures()) {
      if (!mayContinue()) return
      if (this.store.hasRun(run)) this.store.addFigures(run, this.reported(run))
      await nextTurn()
    }
    for (const { run } of this.store.listRuns(isLive).filter(({ verdict }) => verdict === null)) {
      if (!mayContinue()) return
      if (!this.store.hasRun(run) || isLive(this.store.loadHeader(run).header)) continue
      try {
        await this.firstResult(run, signal)
      } catch (error) {
        if (signal?.aborted) return
        if (!(error instanceof FaultlineError)) throw error // opening the run says what is wrong
      }
    }
  }

  /** Replaces the note and the tags of a run or a repeat. @throws FaultlineError when there is none with this id */
  label(id: string, { note, tags }: RunLabels): RunLabels {
    const labels = { note, tags: [...new Set(tags)] }
    if (this.store.studies.load(id)) this.store.studies.saveLabels(id, labels)
    else {
      this.requireRun(id)
      this.store.saveLabels(id, labels)
    }
    return labels
  }

  /** Returns what people wrote about a drill. @throws FaultlineError when there is no such run */
  postmortem(run: string): Postmortem {
    this.requireRun(run)
    return this.store.loadPostmortem(run)
  }

  /** @throws FaultlineError when there is no such run */
  writePostmortem(run: string, written: Postmortem): void {
    this.requireRun(run)
    this.store.savePostmortem(run, written)
  }

  /**
   * Deletes runs and studies with their records and their files in the data folder, and gives the space back to the disk.
   *
   * @param ids a study is deleted only by its own id, and with all its runs. A run of a repeat can only lose its
   *   records, because the others alone would give another result. Other studies have stored their results
   * @param keepResults deletes only what was recorded: verdict and report stay, and the run can still be opened,
   *   exported and compared
   * @returns how many bytes the data folder is smaller
   * @throws FaultlineError when there is no such run, if a repeat needs one, or while a run is measuring
   */
  async delete(ids: readonly string[], { keepResults = false } = {}): Promise<number> {
    const { runs, studies } = this.toDelete(ids, keepResults)
    if (keepResults) for (const run of runs) await this.model(run) // a run that was never judged gets its verdict first
    const measuring = acquireMeasuring()
    if (!measuring) throw new FaultlineError('busy', message.archive.runs.busy, message.archive.runs.waitAndRetry)
    try {
      const before = spaceOf(this.data).usedBytes
      for (const run of runs) {
        const folder = this.folderOf(run)
        if (keepResults) {
          this.store.deleteRecords(run, Date.now())
          for (const file of RECORD_FILES) rmSync(join(folder, file), { recursive: true, force: true })
        } else {
          this.store.deleteRun(run)
          rmSync(folder, { recursive: true, force: true })
        }
        await nextTurn()
      }
      for (const study of keepResults ? [] : studies) {
        this.store.studies.delete(study)
        rmSync(this.folderOf(study), { recursive: true, force: true })
      }
      this.store.freeSpace()
      return Math.max(0, before - spaceOf(this.data).usedBytes)
    } finally {
      measuring.release()
    }
  }

  private toDelete(ids: readonly string[], keepResults: boolean): { runs: string[]; studies: string[] } {
    const named = new Set(ids)
    const outlines = this.store.studies.outlines()
    const partsOf = Map.groupBy(this.store.listRuns(isLive), ({ part_of }) => part_of)
    const runs = new Set(ids)
    const studies: string[] = []
    for (const { study, kind } of outlines) {
      const parts = (partsOf.get(study) ?? []).map(({ run }) => run)
      const chosen = parts.filter((run) => named.has(run))
      if (named.has(study)) {
        studies.push(study)
        runs.delete(study)
        for (const run of parts) runs.add(run)
      } else if (kind === 'repeat' && chosen.length > 0 && !keepResults) {
        const { needed, deleteWhole } = message.studies.list
        throw new FaultlineError('usage', needed(chosen[0]!, kind, study), deleteWhole(kind, study, parts.length))
      }
    }
    for (const run of runs) this.requireRun(run)
    return { runs: [...runs], studies }
  }

  /** @throws FaultlineError when there is no such run */
  planText(run: string): string {
    this.requireRun(run)
    return this.store.loadHeader(run).header.planText
  }

  /**
   * Returns the plan of a run, and the drill that it was; null = it was none.
   * @throws FaultlineError when there is no such run
   */
  planOf(run: string): { text: string; drill: string | null } {
    return { text: this.planText(run), drill: this.store.loadModel(run)?.drill?.drill ?? null }
  }

  private requireRun(run: string): void {
    if (this.store.hasRun(run)) return
    throw new FaultlineError(
      'not-found',
      message.archive.runs.unknown(run, this.data.database),
      message.archive.runs.listRuns,
    )
  }

  /**
   * Returns the result of a run as it was reported, and what `judgeAgain` found to differ. A run without a stored
   * result, because its engine was killed, is judged now.
   *
   * @throws FaultlineError when there is no such run, or it is still in progress
   */
  async model(run: string): Promise<ReportModel> {
    this.requireRun(run)
    const stored = this.reported(run)
    if (!stored) return this.firstResult(run)
    const [again, deleted] = [this.store.loadJudgedAgain(run)?.result, this.store.recordsDeleted(run)]
    const { report, ...rest } = stored
    return {
      ...rest,
      report: {
        ...report,
        ...(again && { judged_again: again }),
        ...(deleted !== null && { records_deleted: deleted }),
      },
    }
  }

  /**
   * Returns the log lines of a whole run; null = its records have none.
   * @throws FaultlineError as `model` does
   */
  async logs(run: string): Promise<ProcessLogs | null> {
    const model = await this.model(run)
    const [records, { closing }] = [this.store.loadLogs(run), this.store.loadHeader(run)]
    return records.length === 0 ? null : logsOfWholeRun(records, closing?.loadStartNs ?? null, model)
  }

  /**
   * Returns the stored result, or null. That of an earlier version gets its response times, which are stored with it
   * if they come from the records.
   */
  private reported(run: string): ReportModel | null {
    const stored = this.store.loadModel(run)
    if (!stored) return null
    const model = completed(stored)
    if (model.report.response_ms !== undefined) return model
    const { plan } = parsePlan(this.planText(run), noDescriptions)
    if (!plan || !this.store.hasRecords(run)) return withKnownTimes(model, plan)
    const timed = withRecordedTimes(model, plan, this.store.openRecords(run).operations)
    this.store.saveModel(run, timed)
    return timed
  }

  /**
   * Returns the result of a repeat, computed from its runs.
   * @throws FaultlineError while its first run is in progress
   */
  async repeat(id: string): Promise<RepeatModel | null> {
    const record = this.store.studies.load(id)
    if (record?.kind !== 'repeat') return null
    const [reports, tracks]: [Report[], RepeatTrack[]] = [[], []]
    for (const { run, end } of record.attempts) {
      if (end === 'RUNNING' && isLive(this.store.loadHeader(run).header)) continue
      const model = await this.model(run)
      reports.push(model.report)
      tracks.push(trackOf(model))
    }
    const failure = record.end === 'ERRORED' ? (record.result as Partial<StudyHeader> | null)?.invalid?.[0] : undefined
    if (reports.length === 0 && failure) throw new FaultlineError('inconclusive', asMessage(failure))
    if (reports.length === 0)
      throw new FaultlineError('not-found', message.archive.runs.firstInProgress(id), message.archive.runs.wait)
    return { result: repeatOf({ ...record, repeat: id, failure }, reports), planText: record.planText, tracks }
  }

  private async firstResult(run: string, signal?: AbortSignal): Promise<ReportModel> {
    const { header, closing } = this.store.loadHeader(run)
    if (!closing && isLive(header))
      throw new FaultlineError('not-found', message.archive.runs.inProgress(run), message.archive.runs.wait)
    const { plan, problems } = parsePlan(header.planText, noDescriptions)
    if (!plan) {
      const what = message.archive.runs.planRefused(run, problems[0]!.line, problems[0]!.message)
      throw new FaultlineError('missing', what, message.archive.runs.openWith(header.version))
    }
    const model = await this.judge({ database: this.data.database, run }, plan, { signal })
    // The time of a check depends on this computer, not on the recorded run.
    for (const [, result] of verdictsIn(model.report)) delete result.seconds
    const reported = this.reported(run) // another process may have judged the run meanwhile
    if (reported) return reported
    this.store.saveModel(run, model)
    return model
  }

  /**
   * Judges the records of an old run by today's rules, once after each update. `model` then returns what differs,
   * beside the reported result.
   *
   * @param withinMs ends the judge after this time; the run is then as before
   * @returns false if the run has to be judged again later
   */
  judgeAgain(run: string, withinMs?: number): Promise<boolean> {
    const judged = this.judging.then(() => this.judgeOldRun(run, withinMs)) // one at a time: each needs memory for all records of its run
    this.judging = judged.catch(() => undefined)
    return judged
  }

  private async judgeOldRun(run: string, withinMs?: number): Promise<boolean> {
    const stored = this.store.hasRun(run) ? this.reported(run) : null
    if (!stored || !this.store.hasRecords(run)) return true
    const rules = this.rules()
    if (stored.rules === rules || this.store.loadJudgedAgain(run)?.rules === rules) return true
    const { plan } = parsePlan(this.store.loadHeader(run).header.planText, noDescriptions)
    if (!plan) return true // the reported result is all that this version can show
    const signal = withinMs === undefined ? undefined : AbortSignal.timeout(withinMs)
    try {
      const { report } = await this.judge({ database: this.data.database, run }, plan, { signal })
      if (this.store.hasRun(run)) this.store.saveJudgedAgain(run, rules, judgementBeside(stored.report, report))
      return true
    } catch (error) {
      if (signal?.aborted) return false
      throw error
    }
  }

  close(): void {
    this.store.close()
  }

  /** Closes it at the end of a block that declares it with `using`. */
  [Symbol.dispose](): void {
    this.close()
  }
}

function announceCopy(bytes: number): void {
  if (bytes >= ANNOUNCED_BYTES_MIN) process.stderr.write(`${texts.database.copying(megabytes(bytes))}\n`)
}

/** Says on stderr, which is the engine's log in the window, where the copy of the database is. */
function reportUpdate(update: Update): void {
  const copy =
    update.copy === null
      ? texts.database.noCopy(translated(update.why))
      : texts.database.copyKept(update.copy, COPY_DAYS)
  process.stderr.write(`${texts.database.updated(copy)}\n`)
}

/** Whether the engine of a run is still running: it holds the lock of its lab folder. */
function isLive({ lab }: { lab: string }): boolean {
  return isHeld(lab)
}

/** Adds the parts that the first versions did not store, and corrects the negative recoveries of earlier ones. */
export function completed({ report, timeline, faults = [], ...rest }: ReportModel): ReportModel {
  const { groups = [], summary = summaryOf(report), fidelity } = report
  return {
    ...rest,
    faults,
    report: {
      ...report,
      summary,
      expectations: report.expectations.map(withoutNegativeTime),
      ...(report.measures && { measures: report.measures.map(withoutNegativeTime) }),
      started: report.started ?? rest.startedAt,
      ...(fidelity && { groups, fidelity: { ...fidelity, gates: fidelity.gates ?? [] } }),
    },
    timeline: {
      ...timeline,
      faults: timeline.faults.map((fault) => ({
        ...fault,
        family: fault.family ?? findFault(fault.fault)?.family ?? 'process',
      })),
    },
  }
}
