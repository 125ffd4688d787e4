/**
 * Stores studies: what their measurements have in common, which runs belong to them, and their results. The runs
 * themselves are stored like all others.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { type Checked, hasViolation } from '@shared/run/evidence'
import type { RunEnd, Verdict } from '@shared/run/report'
import type { RunLabels } from '@shared/run/run-summary'
import type { CountableRun } from '@shared/run/studies/repeat'
import type { StudyRecord } from '@shared/run/studies/study'
import type { StudyKind } from '@shared/vocabulary/studies'
import type Database from 'better-sqlite3'
import { fromJson, toJson } from './json'
import { systemNameOf } from './run-list'

const { doing } = message.database

export type NewStudy = Pick<StudyRecord, 'study' | 'kind' | 'title' | 'planText' | 'conditions' | 'seeds'> & {
  startedWallMs: number
}

/** A study without its runs and its result, which take long to read. */
export type StudyOutline = Pick<
  StudyRecord,
  'study' | 'kind' | 'title' | 'started' | 'seconds' | 'end' | 'note' | 'tags'
> & { system: string }

type OutlineRow = Omit<StudyOutline, 'started' | 'tags' | 'system'> &
  Pick<Row, 'startedWallMs' | 'tags'> & { system: string | null }

interface Row extends Pick<StudyRecord, 'study' | 'kind' | 'title' | 'planText' | 'seconds' | 'end' | 'note'> {
  id: number
  startedWallMs: number
  /** JSON */
  conditions: string
  seeds: string
  tags: string
  result: string | null
}

interface AttemptRow extends Omit<CountableRun, 'end' | 'valid' | 'hasViolation'> {
  variant: string
  verdict: Verdict | null
  end: RunEnd | null
  valid: number | null
  /** JSON; only of a run that did not hold */
  expectations: string | null
}

const STUDIES = `SELECT id, study, kind, title, plan_text AS planText, conditions, seeds,
  started_wall_ms AS startedWallMs, seconds, end, result, note, tags FROM study`
const OUTLINES = `SELECT study, kind, title, started_wall_ms AS startedWallMs, seconds, end, note, tags,
  conditions ->> '$.system' AS system FROM study`
const ATTEMPTS = `SELECT variant, run, seed, end, stopped_by AS stoppedBy, verdict, valid,
  CASE WHEN verdict = 'NOT_HELD' AND json_valid(model) THEN model -> '$.report.expectations' END AS expectations
  FROM study_run JOIN run ON run.id = run_id WHERE study_id = ? ORDER BY run.id`

/** @param attempt explains errors of the database file */
export function studyStore(database: Database.Database, attempt: <T>(activity: Message, step: () => T) => T) {
  const find = database.prepare<[string], Row>(`${STUDIES} WHERE study = ?`)
  const ofKinds = database.prepare<[string], Row>(
    `${STUDIES} WHERE kind IN (SELECT value FROM json_each(?)) ORDER BY started_wall_ms DESC, id DESC`,
  )
  const attemptsOf = database.prepare<[number], AttemptRow>(ATTEMPTS)
  const change = (activity: Message, sql: string, values: Record<string, string | number | null>): void =>
    attempt(activity, () => void database.prepare(sql).run(values))
  const update = (activity: Message, study: string, values: Record<string, string | number | null>): void => {
    const columns = Object.keys(values).map((column) => `${column} = @${column}`)
    change(activity, `UPDATE study SET ${columns.join(', ')} WHERE study = @study`, { ...values, study })
  }
  const deleteAll = database.transaction((study: string) => {
    database
      .prepare(
        'DELETE FROM run WHERE id IN (SELECT run_id FROM study_run JOIN study ON study.id = study_id WHERE study = ?)',
      )
      .run(study)
    database.prepare('DELETE FROM study WHERE study = ?').run(study)
  })

  return {
    create: ({ conditions, seeds, startedWallMs, ...header }: NewStudy): void =>
      change(
        doing.creatingStudy,
        `INSERT INTO study (study, kind, title, plan_text, conditions, seeds, started_wall_ms)
          VALUES (@study, @kind, @title, @planText, @conditions, @seeds, @startedWallMs)`,
        {
          ...header,
          conditions: JSON.stringify(conditions),
          seeds: JSON.stringify(seeds),
          startedWallMs: Math.round(startedWallMs),
        },
      ),
    /** Adds a run that was just created. */
    addRun: (study: string, run: string, variant = ''): void =>
      change(
        doing.storingRun,
        `INSERT INTO study_run (study_id, run_id, variant)
          SELECT study.id, run.id, @variant FROM study, run WHERE study = @study AND run = @run`,
        { study, run, variant },
      ),
    setSeconds: (study: string, seconds: number): void => update(doing.savingStudy, study, { seconds }),
    /** Opens a study again. It can get another number of rounds. */
    reopen: (study: string, seeds: readonly number[]): void =>
      update(doing.savingStudy, study, { end: null, seeds: JSON.stringify(seeds) }),
    close: (study: string, end: RunEnd, seconds: number, result: object | null): void =>
      update(doing.savingStudy, study, { end, seconds, result: result && toJson(result) }),
    saveLabels: (study: string, { note, tags }: RunLabels): void =>
      update(doing.savingNote, study, { note, tags: JSON.stringify(tags) }),
    /** Returns the studies of these kinds, newest first. */
    list: (...kinds: StudyKind[]): StudyRecord[] =>
      attempt(doing.readingStudies, () =>
        ofKinds.all(JSON.stringify(kinds)).map((row) => recordOf(row, attemptsOf.all(row.id))),
      ),
    outlines: (): StudyOutline[] =>
      attempt(doing.readingStudies, () => database.prepare<[], OutlineRow>(OUTLINES).all().map(outlineOf)),
    /** Returns null if there is no such study. */
    load: (study: string): StudyRecord | null =>
      attempt(doing.readingStudies, () => {
        const row = find.get(study)
        return row ? recordOf(row, attemptsOf.all(row.id)) : null
      }),
    /** Deletes a study with its runs or trials. */
    delete: (study: string): void => attempt(doing.deletingStudy, () => deleteAll.immediate(study)),
  }
}

const outlineOf = ({ startedWallMs, tags, system, ...row }: OutlineRow): StudyOutline => ({
  ...row,
  started: new Date(startedWallMs).toISOString(),
  tags: JSON.parse(tags) as string[],
  system: systemNameOf(system),
})

function recordOf(
  { id: _, conditions, seeds, startedWallMs, tags, result, ...row }: Row,
  attempts: readonly AttemptRow[],
): StudyRecord {
  return {
    ...row,
    started: new Date(startedWallMs).toISOString(),
    conditions: JSON.parse(conditions) as StudyRecord['conditions'],
    seeds: JSON.parse(seeds) as number[],
    tags: JSON.parse(tags) as string[],
    result: result === null ? null : fromJson(result),
    // A run without an end is in progress, or its engine was killed. The second kind gets a verdict later.
    attempts: attempts.map(({ end, valid, expectations, ...one }) => ({
      ...one,
      end: end ?? (one.verdict === null ? 'RUNNING' : 'ERRORED'),
      valid: valid === null ? null : valid === 1,
      hasViolation: hasViolation(JSON.parse(expectations ?? '[]') as Checked[]),
    })),
  }
}
