/** The list of runs with what people wrote about them and their key figures, and the deletion of records. */
import type { ReportModel, RunEnd } from '@shared/run/report'
import type { FlagTally, RunFigures, RunLabels, RunSummary } from '@shared/run/run-summary'
import { figuresOf } from '@shared/result/runs'
import type Database from 'better-sqlite3'
import { fromColumn, fromJson, toJson } from './json'
import type { RunHeader } from './records'

/** Returns whether the engine that owns a run is still running. */
export type IsLive = (owner: Pick<RunHeader, 'run' | 'lab'>) => boolean

/** Lists and figures are stored as JSON. Columns with other names than in the summary are not part of it. */
interface ListRow
  extends
    Pick<RunSummary, 'run' | 'title' | 'verdict' | 'sha256' | 'seed' | 'note' | 'duration_ms'>,
    Pick<RunFigures, 'availability' | 'p99_ms' | 'recovery_ms'> {
  lab: string
  started_wall_ms: number
  stopped_by: string | null
  end: RunEnd | null
  valid: number | null
  tags: string
  reasons: string
  /** null = the figures are missing */
  recovery: RunFigures['recovery'] | null
  faults: string
  drill: string
  response: string
  timeouts: string | null
  records_deleted_ms: number | null
  system: string | null
  part_of: string | null
  variant: string | null
}

/** What `tallyFlags` returns. It has no column, so it is read from the results of the plans that can have it. */
const FLAG_TALLY = `
CASE WHEN availability IS NULL AND valid AND end = 'COMPLETED' AND instr(plan_text, 'timeouts') AND json_valid(model)
  AND json_type(model, '$.report.timeouts.inconclusive') = 'null'
THEN json_object('flags', json_array_length(model, '$.report.timeouts.flags'),
  'is_complete', json(iif(json_type(model, '$.report.blind_spots') IS NULL, 'true', 'false'))) END`

const LIST = `
SELECT run, lab, title, started_wall_ms, end, stopped_by, CAST(round(ended_ns / 1e6) AS INTEGER) AS duration_ms, verdict, valid, plan_sha256 AS sha256, seed,
  ifnull(note, '') AS note, ifnull(tags, '[]') AS tags, ifnull(reasons, '[]') AS reasons,
  availability, p99_ms, recovery, recovery_ms, ifnull(faults, '[]') AS faults, ifnull(drill, 'null') AS drill,
  ifnull(response, 'null') AS response, ${FLAG_TALLY} AS timeouts, records_deleted_ms,
  host ->> '$.system' AS system, (SELECT study FROM study WHERE id = study_id) AS part_of, variant
FROM run LEFT JOIN run_entry ON run_entry.run_id = run.id LEFT JOIN study_run ON study_run.run_id = run.id
ORDER BY started_wall_ms DESC, run.id DESC`

/** Returns all runs, newest first. */
export function listRuns(database: Database.Database, isLive: IsLive): RunSummary[] {
  return database
    .prepare<[], ListRow>(LIST)
    .all()
    .map((row) => summaryOf(row, row.end === null && isLive({ run: row.run, lab: row.lab })))
}

function summaryOf(
  {
    lab: _,
    started_wall_ms,
    end,
    stopped_by,
    valid,
    tags,
    reasons,
    availability,
    p99_ms,
    recovery,
    recovery_ms,
    faults,
    drill,
    response,
    timeouts,
    records_deleted_ms,
    system,
    part_of,
    variant,
    ...same
  }: ListRow,
  isLive: boolean,
): RunSummary {
  return {
    ...same,
    started: new Date(started_wall_ms).toISOString(),
    end: end ?? (isLive ? 'RUNNING' : 'ERRORED'),
    stopped_by: stopped_by && fromColumn(stopped_by),
    valid: valid === null ? null : valid === 1,
    invalid: fromJson(reasons),
    tags: JSON.parse(tags) as string[],
    figures:
      recovery === null
        ? null
        : {
            availability,
            p99_ms,
            response: JSON.parse(response) as RunFigures['response'],
            recovery,
            recovery_ms,
            faults: JSON.parse(faults) as string[],
            drill: fromJson(drill),
            ...(timeouts !== null && { timeouts: JSON.parse(timeouts) as FlagTally }),
          },
    ...(records_deleted_ms !== null && { records_deleted: new Date(records_deleted_ms).toISOString() }),
    system: systemNameOf(system),
    ...(part_of !== null && { part_of }),
    ...(variant && { variant }),
  }
}

/**
 * Returns the name of a system without its version and its replaced programs, so that its runs stay together.
 * @param recorded as in `host.system`; null in older runs, which had Faultline's own nodes
 */
export const systemNameOf = (recorded: string | null): string =>
  recorded?.replace(/(?<=\b(?:faultline|etcd)) v?\d+\.\S+/g, '').replace(/ \(.*\)$/, '') ?? 'faultline'

const SAVE_FIGURES = `
INSERT INTO run_entry (run_id, reasons, availability, p99_ms, recovery, recovery_ms, faults, drill, response)
VALUES (@id, @reasons, @availability, @p99_ms, @recovery, @recovery_ms, @faults, @drill, @response)
ON CONFLICT (run_id) DO UPDATE SET reasons = @reasons, availability = @availability, p99_ms = @p99_ms, recovery = @recovery, recovery_ms = @recovery_ms, faults = @faults, drill = @drill, response = @response`

/** @param model null = the stored result is damaged */
export function saveFigures(database: Database.Database, id: number, model: ReportModel | null): void {
  const none: RunFigures = {
    availability: null,
    p99_ms: null,
    response: null,
    recovery: 'not measured',
    recovery_ms: null,
    faults: [],
    drill: null,
  }
  const { faults, drill, response, ...figures } = model === null ? none : figuresOf(model)
  database.prepare(SAVE_FIGURES).run({
    id,
    ...figures,
    faults: JSON.stringify(faults),
    drill: toJson(drill),
    response: JSON.stringify(response),
    reasons: toJson(model?.report.invalid ?? []),
  })
}

/** Returns the judged runs whose key figures are missing because an earlier version judged them, newest first. */
export function runsWithoutFigures(database: Database.Database): string[] {
  const sql =
    'SELECT run FROM run LEFT JOIN run_entry ON run_id = run.id WHERE verdict IS NOT NULL AND response IS NULL ORDER BY started_wall_ms DESC'
  return database.prepare<[], string>(sql).pluck().all()
}

export function saveLabels(database: Database.Database, id: number, { note, tags }: RunLabels): void {
  const sql =
    'INSERT INTO run_entry (run_id, note, tags) VALUES (@id, @note, @tags) ON CONFLICT (run_id) DO UPDATE SET note = @note, tags = @tags'
  database.prepare(sql).run({ id, note, tags: JSON.stringify(tags) })
}

const RECORDS = [
  'event',
  'quorum_ack',
  'node_sample',
  'lab_sample',
  'probe_reading',
  'check_reading',
  'load_interval',
  'operation',
  'trace',
  'link_calls',
  'link_traffic',
  'log_lines',
  'attempt',
]

/** Deletes everything that was recorded, and keeps the plan and the result. */
export function deleteRecords(database: Database.Database, id: number, nowMs: number): void {
  const all = database.transaction(() => {
    for (const table of RECORDS) database.prepare(`DELETE FROM ${table} WHERE run_id = ?`).run(id)
    database
      .prepare(
        'INSERT INTO run_entry (run_id, records_deleted_ms) VALUES (@id, @nowMs) ON CONFLICT (run_id) DO UPDATE SET records_deleted_ms = @nowMs',
      )
      .run({ id, nowMs })
  })
  all.immediate()
}

const INCREMENTAL = 2

/**
 * Returns the space of deleted records to the file system. A database of an earlier version can't do this in steps: it
 * is rewritten once, which can take minutes.
 */
export function freeSpace(database: Database.Database): void {
  const isIncremental = database.pragma('auto_vacuum', { simple: true }) === INCREMENTAL
  if (!isIncremental) database.pragma(`auto_vacuum = ${INCREMENTAL}`)
  database.exec(isIncremental ? 'PRAGMA incremental_vacuum' : 'VACUUM')
  database.pragma('wal_checkpoint(TRUNCATE)')
}
