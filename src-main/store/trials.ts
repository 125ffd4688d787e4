/** Stores the trials of a study. Each is in the file when `add` returns, so a study that was cut off can continue. */
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { Calm, ElectionTrial } from '@shared/run/studies/comparison'
import type Database from 'better-sqlite3'
import { toColumn } from './json'

const { doing } = message.database

const ID = '(SELECT id FROM study WHERE study = @study)'

/** @param attempt explains errors of the database file */
export function trialStore(database: Database.Database, attempt: <T>(activity: Message, step: () => T) => T) {
  const change = (activity: Message, sql: string, values: object): void =>
    attempt(activity, () => void database.prepare(sql).run(values))
  const trialsOf = database.prepare<{ study: string }, Omit<ElectionTrial, 'order'> & { disturbed: string | null }>(
    `SELECT configuration, block, leaderless_ms AS leaderlessMs, first_commit_ms AS firstCommitMs, disturbed
      FROM study_trial WHERE study_id = ${ID} ORDER BY id`,
  )
  const calmOf = database.prepare<{ study: string }, Calm>(
    `SELECT configuration, elections, seconds FROM study_calm WHERE study_id = ${ID} ORDER BY configuration`,
  )

  return {
    add: (study: string, trial: Omit<ElectionTrial, 'order'>): void =>
      change(
        doing.storingTrial,
        `INSERT INTO study_trial (study_id, configuration, block, leaderless_ms, first_commit_ms)
          VALUES (${ID}, @configuration, @block, @leaderlessMs, @firstCommitMs)`,
        { ...trial, study },
      ),
    /** Marks the trials of a block, which then has to be repeated. */
    markDisturbed: (study: string, block: number, why: Text): void =>
      change(
        doing.markingBlock,
        `UPDATE study_trial SET disturbed = @why WHERE study_id = ${ID} AND block = @block AND disturbed IS NULL`,
        { study, block, why: toColumn(why) },
      ),
    addCalm: (study: string, calm: Calm): void =>
      change(
        doing.storingElections,
        `INSERT OR REPLACE INTO study_calm (study_id, configuration, elections, seconds)
          VALUES (${ID}, @configuration, @elections, @seconds)`,
        { ...calm, study },
      ),
    /** Returns the trials that count, and how many were disturbed. */
    load: (study: string): { trials: ElectionTrial[]; disturbed: number; calm: Calm[] } =>
      attempt(doing.readingStudies, () => {
        const found = trialsOf.all({ study }).map((trial, i) => ({ ...trial, order: i + 1 }))
        const trials = found.filter(({ disturbed }) => disturbed === null).map(({ disturbed: _, ...trial }) => trial)
        return { trials, disturbed: found.length - trials.length, calm: calmOf.all({ study }) }
      }),
  }
}
