/**
 * Stores comparisons of configurations. Each trial is in the file when `addTrial` returns, so a comparison that was cut
 * off can continue.
 */
import type { Message, Text } from '@shared/languages/text'
import type { Calm, Comparison, Trial } from '@shared/run/comparison'
import type { RunEnd } from '@shared/run/report'
import type Database from 'better-sqlite3'
import { message } from '@shared/languages/message'
import { fromJson, toColumn, toJson } from './json'

const { doing } = message.database

export interface ComparisonHeader {
  comparison: string
  title: string
  planText: string
  seed: number
  /** planned trials of each configuration */
  trials: number
  startedWallMs: number
}

export interface StoredComparison extends ComparisonHeader {
  /** time spent on measuring so far */
  seconds: number
  /** null = it was cut off, or is in progress */
  end: RunEnd | null
  result: Comparison | null
}

interface Row extends Omit<StoredComparison, 'result'> {
  id: number
  /** JSON */
  result: string | null
}

const COLUMNS =
  'id, comparison, title, plan_text AS planText, seed, trials, started_wall_ms AS startedWallMs, seconds, end, result'

/** @param attempt explains errors of the database file */
export function comparisonStore(database: Database.Database, attempt: <T>(activity: Message, step: () => T) => T) {
  const find = database.prepare<[string], Row>(`SELECT ${COLUMNS} FROM comparison WHERE comparison = ?`)
  const all = database.prepare<[], Row>(`SELECT ${COLUMNS} FROM comparison ORDER BY started_wall_ms DESC, id DESC`)
  const insert = database.prepare(
    'INSERT INTO comparison (comparison, title, plan_text, seed, trials, started_wall_ms) VALUES (@comparison, @title, @planText, @seed, @trials, @startedWallMs)',
  )
  const insertTrial = database.prepare(
    'INSERT INTO trial (comparison_id, configuration, block, leaderless_ms, first_commit_ms) VALUES (@id, @configuration, @block, @leaderlessMs, @firstCommitMs)',
  )
  const insertCalm = database.prepare(
    'INSERT OR REPLACE INTO calm (comparison_id, configuration, elections, seconds) VALUES (@id, @configuration, @elections, @seconds)',
  )
  const setSeconds = database.prepare('UPDATE comparison SET seconds = ? WHERE id = ?')
  const trialsOf = database.prepare<[number], Omit<Trial, 'order'> & { disturbed: string | null }>(
    'SELECT configuration, block, leaderless_ms AS leaderlessMs, first_commit_ms AS firstCommitMs, disturbed FROM trial WHERE comparison_id = ? ORDER BY id',
  )
  const calmOf = database.prepare<[number], Calm>(
    'SELECT configuration, elections, seconds FROM calm WHERE comparison_id = ? ORDER BY configuration',
  )
  const idOf = (comparison: string): number => {
    const row = find.get(comparison)
    if (!row) throw new Error(`there is no comparison ${comparison}`)
    return row.id
  }
  const storedOf = ({ id: _, result, ...row }: Row): StoredComparison => ({
    ...row,
    result: result === null ? null : fromJson<Comparison>(result),
  })

  return {
    create: (header: ComparisonHeader): void => attempt(doing.creatingComparison, () => void insert.run(header)),
    addTrial: (comparison: string, trial: Omit<Trial, 'order'>, seconds: number): void =>
      attempt(doing.storingTrial, () => {
        const id = idOf(comparison)
        insertTrial.run({ id, ...trial })
        setSeconds.run(seconds, id)
      }),
    /** Marks the trials of a block, which then has to be repeated. */
    markDisturbed: (comparison: string, block: number, why: Text): void =>
      attempt(
        doing.markingBlock,
        () =>
          void database
            .prepare('UPDATE trial SET disturbed = ? WHERE comparison_id = ? AND block = ? AND disturbed IS NULL')
            .run(toColumn(why), idOf(comparison), block),
      ),
    addCalm: (comparison: string, calm: Calm): void =>
      attempt(doing.storingElections, () => void insertCalm.run({ id: idOf(comparison), ...calm })),
    /** Opens a comparison again for more trials. */
    reopen: (comparison: string, trials: number): void =>
      attempt(
        doing.continuingComparison,
        () =>
          void database
            .prepare('UPDATE comparison SET end = NULL, trials = ? WHERE id = ?')
            .run(trials, idOf(comparison)),
      ),
    close: (comparison: string, end: RunEnd, seconds: number, result: Comparison): void =>
      attempt(
        doing.closingComparison,
        () =>
          void database
            .prepare('UPDATE comparison SET end = ?, seconds = ?, result = ? WHERE id = ?')
            .run(end, seconds, toJson(result), idOf(comparison)),
      ),
    /** Returns null if there is no such comparison. */
    load: (
      comparison: string,
    ): (StoredComparison & { records: { trials: Trial[]; disturbed: number; calm: Calm[] } }) | null =>
      attempt(doing.readingComparison, () => {
        const row = find.get(comparison)
        if (!row) return null
        const found = trialsOf.all(row.id).map((trial, i) => ({ ...trial, order: i + 1 }))
        const trials = found.filter(({ disturbed }) => disturbed === null).map(({ disturbed: _, ...trial }) => trial)
        return {
          ...storedOf(row),
          records: { trials, disturbed: found.length - trials.length, calm: calmOf.all(row.id) },
        }
      }),
    /** newest first */
    list: (): StoredComparison[] => attempt(doing.listingComparisons, () => all.all().map(storedOf)),
  }
}
