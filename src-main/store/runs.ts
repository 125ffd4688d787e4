/** The columns of a run that hold its header and its end. */
import type { Host } from '@shared/run/report'
import { fromColumn, fromJson, toColumn, toJson } from './json'
import type { RunClosing, RunHeader } from './records'

/** `host` is JSON, as `invalid` below. */
export type HeaderRow = Omit<RunHeader, 'host'> & { host: string }

type ClosingRow = { [K in keyof RunClosing]: (K extends 'invalid' | 'stoppedBy' ? string : RunClosing[K]) | null }

const HEADER =
  'run, title, plan_text AS planText, plan_sha256 AS planSha256, seed, started_wall_ms AS startedWallMs, host, version, lab'

/** A `WHERE` can follow. */
export const SELECT_HEADERS = `SELECT ${HEADER} FROM run`

export const SELECT_CLOSING =
  'SELECT end, stopped_by AS stoppedBy, invalid, not_sent AS notSent, load_start_ns AS loadStartNs, ended_ns AS endedNs FROM run WHERE id = ?'

export const INSERT_HEADER = `INSERT INTO run (${HEADER.replace(/ AS \w+/g, '')}) VALUES (@run, @title, @planText, @planSha256, @seed, @startedWallMs, @host, @version, @lab)`

export const UPDATE_CLOSING =
  'UPDATE run SET end = @end, stopped_by = @stoppedBy, invalid = @invalid, not_sent = @notSent, load_start_ns = @loadStartNs, ended_ns = @endedNs WHERE id = @id'

export const headerRowOf = (header: RunHeader): HeaderRow => ({
  ...header,
  startedWallMs: Math.round(header.startedWallMs),
  host: JSON.stringify(header.host),
})

export const toRunHeader = (row: HeaderRow): RunHeader => ({ ...row, host: JSON.parse(row.host) as Host })

export function closingRowOf({ loadStartNs, endedNs, invalid, stoppedBy, ...closing }: RunClosing): ClosingRow {
  return {
    ...closing,
    stoppedBy: stoppedBy && toColumn(stoppedBy),
    invalid: toJson(invalid),
    loadStartNs: loadStartNs === null ? null : Math.round(loadStartNs),
    endedNs: Math.round(endedNs),
  }
}

/** Returns null for a run that was never closed. */
export function closingOf({ end, stoppedBy, invalid, notSent, endedNs, ...row }: ClosingRow): RunClosing | null {
  return end === null
    ? null
    : {
        ...row,
        end,
        stoppedBy: stoppedBy && fromColumn(stoppedBy),
        invalid: fromJson(invalid ?? '[]'),
        notSent: notSent ?? 0,
        endedNs: endedNs ?? 0,
      }
}

/** without letters and digits that look alike */
const ALPHABET = 'abcdefghjkmnpqrstuvwxyz23456789'

/**
 * Returns a readable run id. Its text order is the order of time: it is in UTC, so daylight saving time doesn't affect
 * it.
 *
 * @param random uniform in [0, 1)
 */
export function newRunId(wallMs: number, random: () => number): string {
  const [date = '', time = ''] = new Date(wallMs).toISOString().split('T')
  const tail = Array.from({ length: 4 }, () => ALPHABET.charAt(Math.floor(random() * ALPHABET.length))).join('')
  return `${date.replaceAll('-', '')}-${time.slice(0, 8).replaceAll(':', '')}-${tail}`
}
