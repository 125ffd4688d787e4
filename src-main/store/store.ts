/**
 * The database of all runs. Only engines open it. Several can do so at the same time, each writing its own runs.
 *
 * When an append returns, its records are in the file. So a killed run loses only records that were not yet appended.
 */
import type { Postmortem } from '@shared/run/drills/postmortem'
import type { JudgedAgain, ReportModel } from '@shared/run/report'
import type { RunLabels, RunSummary } from '@shared/run/run-summary'
import type Database from 'better-sqlite3'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { explained } from './failure'
import { writeHistoryFile } from './history'
import { toJson } from './json'
import { openDatabase, type OpenOptions } from './open'
import { loadPostmortem, savePostmortem } from './postmortems'
import { recordReader } from './reading'
import type { Appended, RunClosing, RunHeader } from './records'
import {
  deleteRecords,
  freeSpace,
  type IsLive,
  listRuns,
  runsWithoutFigures,
  saveFigures,
  saveLabels,
} from './run-list'
import {
  closingRowOf,
  toRunHeader,
  headerRowOf,
  type HeaderRow,
  INSERT_HEADER,
  SELECT_HEADERS,
  UPDATE_CLOSING,
} from './runs'
import { studyStore } from './studies'
import { trialStore } from './trials'
import { recordWriter } from './writing'

const { doing } = message.database

export type Store = ReturnType<typeof openStore>

/**
 * All calls are synchronous. Every method throws `StoreFailure` when the file can't be used, and an ordinary error when
 * the run doesn't exist.
 */
export function openStore(path: string, options: OpenOptions = {}) {
  const database = openDatabase(path, options)
  const ids = new Map<string, number>()
  const idOf = (run: string): number => {
    const id = ids.get(run) ?? findId(database, run)
    if (id === null) throw new Error(`${path} contains no run ${run}`)
    ids.set(run, id)
    return id
  }
  const attempt = <T>(activity: Message, step: () => T): T => explained(path, activity, step)
  const write = recordWriter(database)
  const read = recordReader(database)

  return {
    studies: studyStore(database, attempt),
    trials: trialStore(database, attempt),
    createRun: (header: RunHeader): void =>
      attempt(doing.creatingRun, () => void database.prepare(INSERT_HEADER).run(headerRowOf(header))),
    /** Stores a batch in one transaction. */
    append: <K extends keyof Appended>(run: string, kind: K, records: Readonly<Appended[K]>): void =>
      attempt(doing.storingRecords, () => write[kind](idOf(run), records)),
    /** Replaces the plan by the one that the run has followed, with faults that were injected by hand. */
    revisePlan: (run: string, text: string, sha256: string): void =>
      attempt(
        doing.savingPlan,
        () =>
          void database
            .prepare('UPDATE run SET plan_text = ?, plan_sha256 = ? WHERE id = ?')
            .run(text, sha256, idOf(run)),
      ),
    closeRun: (run: string, closing: RunClosing): void =>
      attempt(
        doing.closingRun,
        () => void database.prepare(UPDATE_CLOSING).run({ id: idOf(run), ...closingRowOf(closing) }),
      ),
    /** Saves the judge's result, which is then the reported one. */
    saveModel: (run: string, model: ReportModel): void =>
      attempt(doing.savingResult, () => intoOneFile(database, () => saveModel(database, idOf(run), model))),
    /** Keeps what later rules make of the same records beside the reported result. @param result null = the same */
    saveJudgedAgain: (run: string, rules: string, result: JudgedAgain | null): void =>
      attempt(
        doing.savingResult,
        () =>
          void database
            .prepare('INSERT OR REPLACE INTO judged_again (run_id, rules, result) VALUES (?, ?, ?)')
            .run(idOf(run), rules, result && toJson(result)),
      ),
    loadJudgedAgain: (run: string) => attempt(doing.readingResult, () => read.judgedAgain(idOf(run))),
    hasRun: (run: string): boolean => attempt(doing.findingRun, () => findId(database, run) !== null),
    loadHeader: (run: string) => attempt(doing.readingRun, () => read.header(idOf(run))),
    /** Returns when the records were deleted, in ISO 8601, or null. */
    recordsDeleted: (run: string) => attempt(doing.readingRun, () => read.recordsDeleted(idOf(run))),
    hasRecords: (run: string) => attempt(doing.readingRun, () => read.hasRecords(idOf(run))),
    loadRecords: (run: string) => attempt(doing.readingRun, () => read.records(idOf(run))),
    /**
     * Returns the records of a run that has ended. Its operations stay in the store, which has to stay open while they
     * are read.
     */
    openRecords: (run: string) => attempt(doing.readingRun, () => read.longRecords(idOf(run))),
    loadTraces: (run: string) => attempt(doing.readingTraces, () => read.traces(idOf(run))),
    loadLogs: (run: string) => attempt(doing.readingRun, () => [...read.logs(idOf(run))]),
    loadModel: (run: string) => attempt(doing.readingResult, () => read.model(idOf(run))),
    /** Returns all runs, newest first. A run that was never closed is RUNNING while its engine runs, else ERRORED. */
    listRuns: (isLive: IsLive): RunSummary[] => attempt(doing.listingRuns, () => listRuns(database, isLive)),
    /** Returns the runs that an earlier version judged without storing their key figures, newest first. */
    runsWithoutFigures: (): string[] => attempt(doing.listingRuns, () => runsWithoutFigures(database)),
    addFigures: (run: string, model = read.model(idOf(run))): void =>
      attempt(doing.savingFigures, () => saveFigures(database, idOf(run), model)),
    saveLabels: (run: string, labels: RunLabels): void =>
      attempt(doing.savingNote, () => saveLabels(database, idOf(run), labels)),
    loadPostmortem: (run: string): Postmortem => attempt(doing.readingRun, () => loadPostmortem(database, idOf(run))),
    savePostmortem: (run: string, written: Postmortem): void =>
      attempt(doing.savingPostmortem, () => savePostmortem(database, idOf(run), written)),
    /** Deletes the records of a run and keeps its result. */
    deleteRecords: (run: string, nowMs: number): void =>
      attempt(doing.deletingRecords, () => deleteRecords(database, idOf(run), nowMs)),
    /** Deletes a run with all its records. `freeSpace` then makes the file smaller. */
    deleteRun: (run: string): void => {
      attempt(doing.deletingRun, () => database.prepare('DELETE FROM run WHERE id = ?').run(idOf(run)))
      ids.delete(run)
    },
    freeSpace: (): void => attempt(doing.freeingSpace, () => freeSpace(database)),
    /** Returns the runs that were never closed, oldest first. */
    unclosedRuns: (): RunHeader[] =>
      attempt(doing.listingRuns, () =>
        database
          .prepare<[], HeaderRow>(`${SELECT_HEADERS} WHERE end IS NULL ORDER BY started_wall_ms, id`)
          .all()
          .map(toRunHeader),
      ),
    /** Writes `history.jsonl` in order of start_ns, without loading it into memory. */
    writeHistory: (run: string, target: string): void =>
      attempt(doing.readingHistory, () => writeHistoryFile(database, idOf(run), target)),
    close: () => database.close(),
  }
}

/**
 * Writes, and moves all changes from the WAL into the database file, so that a copy of that file alone is complete.
 *
 * SQLite does this after a commit if the WAL holds at least `wal_autocheckpoint` pages. If another connection prevents
 * it, the commit still succeeds.
 */
function intoOneFile(database: Database.Database, write: () => void): void {
  const defaultPages = database.pragma('wal_autocheckpoint', { simple: true }) as number
  database.pragma('wal_autocheckpoint = 1')
  try {
    write()
  } finally {
    database.pragma(`wal_autocheckpoint = ${defaultPages}`)
  }
}

function findId(database: Database.Database, run: string): number | null {
  const row = database.prepare<[string], { id: number }>('SELECT id FROM run WHERE run = ?').get(run)
  return row?.id ?? null
}

function saveModel(database: Database.Database, id: number, model: ReportModel): void {
  const save = database.transaction(() => {
    database
      .prepare('UPDATE run SET model = ?, verdict = ?, valid = ? WHERE id = ?')
      .run(toJson(model), model.report.verdict, Number(model.report.valid), id)
    saveFigures(database, id, model)
  })
  save.immediate()
}
