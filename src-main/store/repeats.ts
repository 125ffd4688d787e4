/**
 * Stores repeats: which runs belong together, and what they have in common. The runs themselves are stored like all
 * others.
 */
import { type Checked, hasViolation } from '@shared/run/evidence'
import type { Attempt, RepeatRecord } from '@shared/run/repeat'
import type { RunEnd, RunLabels, Verdict } from '@shared/run/report'
import type Database from 'better-sqlite3'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'

const { doing } = message.database

export type RepeatHeader = Omit<RepeatRecord, 'started' | 'end' | 'note' | 'tags' | 'attempts'> & {
  startedWallMs: number
}

interface Row extends Pick<RepeatRecord, 'repeat' | 'title' | 'planText' | 'end' | 'note'> {
  id: number
  startedWallMs: number
  /** JSON */
  conditions: string
  seeds: string
  tags: string
}

interface AttemptRow extends Omit<Attempt, 'end' | 'valid' | 'hasViolation'> {
  repeatId: number
  verdict: Verdict | null
  end: RunEnd | null
  valid: number | null
  /** JSON; only of a run that did not hold */
  expectations: string | null
}

const REPEATS =
  'SELECT id, repeat, title, plan_text AS planText, conditions, seeds, started_wall_ms AS startedWallMs, end, note, tags FROM repeat'
const ATTEMPTS = `SELECT repeat_id AS repeatId, run, seed, end, stopped_by AS stoppedBy, verdict, valid,
  CASE WHEN verdict = 'NOT_HELD' AND json_valid(model) THEN model -> '$.report.expectations' END AS expectations
  FROM repeat_run JOIN run ON run.id = run_id`

/** @param attempt explains errors of the database file */
export function repeatStore(database: Database.Database, attempt: <T>(activity: Message, step: () => T) => T) {
  const find = database.prepare<[string], Row>(`${REPEATS} WHERE repeat = ?`)
  const all = database.prepare<[], Row>(`${REPEATS} ORDER BY started_wall_ms DESC, id DESC`)
  const attemptsOf = database.prepare<[number], AttemptRow>(`${ATTEMPTS} WHERE repeat_id = ? ORDER BY run.id`)
  const allAttempts = database.prepare<[], AttemptRow>(`${ATTEMPTS} ORDER BY run.id`)
  const change =
    (activity: Message, sql: string) =>
    (values: Record<string, string | number | null>): void =>
      attempt(activity, () => void database.prepare(sql).run(values))
  const deleteAll = database.transaction((repeat: string) => {
    database
      .prepare(
        'DELETE FROM run WHERE id IN (SELECT run_id FROM repeat_run JOIN repeat ON repeat.id = repeat_id WHERE repeat = ?)',
      )
      .run(repeat)
    database.prepare('DELETE FROM repeat WHERE repeat = ?').run(repeat)
  })

  return {
    create: ({ conditions, seeds, startedWallMs, ...header }: RepeatHeader): void =>
      change(
        doing.creatingRepeat,
        'INSERT INTO repeat (repeat, title, plan_text, conditions, seeds, started_wall_ms) VALUES (@repeat, @title, @planText, @conditions, @seeds, @startedWallMs)',
      )({
        ...header,
        conditions: JSON.stringify(conditions),
        seeds: JSON.stringify(seeds),
        startedWallMs: Math.round(startedWallMs),
      }),
    /** Adds a run that was just created. */
    addRun: (repeat: string, run: string): void =>
      change(
        doing.storingRun,
        'INSERT INTO repeat_run (repeat_id, run_id) SELECT repeat.id, run.id FROM repeat, run WHERE repeat = @repeat AND run = @run',
      )({ repeat, run }),
    /** @param end null = it continues */
    setEnd: (repeat: string, end: RunEnd | null): void =>
      change(doing.closingRepeat, 'UPDATE repeat SET end = @end WHERE repeat = @repeat')({ repeat, end }),
    /** Plans other runs than when it was created. */
    setSeeds: (repeat: string, seeds: readonly number[]): void =>
      change(
        doing.extendingRepeat,
        'UPDATE repeat SET seeds = @seeds WHERE repeat = @repeat',
      )({ repeat, seeds: JSON.stringify(seeds) }),
    saveLabels: (repeat: string, { note, tags }: RunLabels): void =>
      change(
        doing.savingNote,
        'UPDATE repeat SET note = @note, tags = @tags WHERE repeat = @repeat',
      )({ repeat, note, tags: JSON.stringify(tags) }),
    /** newest first */
    list: (): RepeatRecord[] =>
      attempt(doing.listingRepeats, () => {
        const attempts = allAttempts.all()
        return all.all().map((row) =>
          recordOf(
            row,
            attempts.filter(({ repeatId }) => repeatId === row.id),
          ),
        )
      }),
    /** Returns null if there is no such repeat. */
    load: (repeat: string): RepeatRecord | null =>
      attempt(doing.readingRepeat, () => {
        const row = find.get(repeat)
        return row ? recordOf(row, attemptsOf.all(row.id)) : null
      }),
    /** Deletes a repeat with its runs. */
    delete: (repeat: string): void => attempt(doing.deletingRepeat, () => deleteAll.immediate(repeat)),
  }
}

function recordOf(
  { id: _, conditions, seeds, startedWallMs, tags, ...row }: Row,
  attempts: readonly AttemptRow[],
): RepeatRecord {
  return {
    ...row,
    started: new Date(startedWallMs).toISOString(),
    conditions: JSON.parse(conditions) as RepeatRecord['conditions'],
    seeds: JSON.parse(seeds) as number[],
    tags: JSON.parse(tags) as string[],
    // A run without an end is in progress, or its engine was killed. The second kind gets a verdict later.
    attempts: attempts.map(({ repeatId: _id, end, valid, expectations, ...one }) => ({
      ...one,
      end: end ?? (one.verdict === null ? 'RUNNING' : 'ERRORED'),
      valid: valid === null ? null : valid === 1,
      hasViolation: hasViolation(JSON.parse(expectations ?? '[]') as Checked[]),
    })),
  }
}
