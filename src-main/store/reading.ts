/** Reads the records of a run, each kind in order of time. */
import { inflateRawSync } from 'node:zlib'
import type Database from 'better-sqlite3'
import { unpacked } from '@shared/languages/text'
import type { Attempt } from '@shared/run/records/attempt'
import type { LinkCall, LinkTraffic } from '@shared/run/records/calls'
import type { CheckReading } from '@shared/run/records/check-reading'
import type { LabSample, LoadInterval, NodeSample, ProbeReading, QuorumAck, RunEvent } from '@shared/run/records/event'
import { sortByStart } from '@shared/run/records/history'
import type { LogRecord } from '@shared/run/records/logs'
import { groupedByKey, isOfRegister, type OperationsByKey, type RegisterRecord } from '@shared/run/records/operation'
import type { Round } from '@shared/run/records/round'
import type { TraceRecord } from '@shared/run/records/trace'
import type { JudgedAgain, ReportModel } from '@shared/run/report'
import { jsonOf } from '@shared/text'
import { completeAttempt, completeCall } from './earlier-calls'
import { fromJson } from './json'
import { unpackedBatch } from './link-records'
import {
  operationOf,
  operationReader,
  type OperationRow,
  SELECT_OPERATIONS,
  SELECT_OPERATIONS_BY_ID,
} from './operations'
import { batchTables, type LongRecords, type RunRecords, type RunTraces, timedTables } from './records'
import { closingOf, toRunHeader, type HeaderRow, SELECT_CLOSING, SELECT_HEADERS } from './runs'

type IntervalRow = Omit<LoadInterval, 'responseHistogram' | 'sendLagHistogram'> & { response: Buffer; sendLag: Buffer }

export function recordReader(database: Database.Database) {
  const select = <Row>(sql: string) => database.prepare<[number], Row>(sql)
  const headerRow = select<HeaderRow>(`${SELECT_HEADERS} WHERE id = ?`)
  const closingRow = select<Parameters<typeof closingOf>[0]>(SELECT_CLOSING)
  const model = select<{ model: string | null }>('SELECT model FROM run WHERE id = ?')
  const judgedAgain = select<{ rules: string; result: string | null }>(
    'SELECT rules, result FROM judged_again WHERE run_id = ?',
  )
  const deletedMs = select<{ ms: number | null }>('SELECT records_deleted_ms AS ms FROM run_entry WHERE run_id = ?')
  const anyEvent = select<unknown>('SELECT 1 FROM event WHERE run_id = ? LIMIT 1')
  const acks = select<QuorumAck>(
    'SELECT node, term, sent_ns AS sentNs, at_ns AS atNs FROM quorum_ack WHERE run_id = ? ORDER BY at_ns, id',
  )
  /** The bodies need no validation: only this store writes to the database, from the same types. */
  const timed = <T>(kind: keyof typeof timedTables): ((id: number) => T[]) => {
    const { table, column } = timedTables[kind]
    const rows = select<{ body: string }>(
      `SELECT at_ns AS atNs, ${column}, body FROM ${table} WHERE run_id = ? ORDER BY at_ns, id`,
    )
    return (id) =>
      Array.from(rows.iterate(id), ({ body, ...columns }) => ({ ...columns, ...fromJson<object>(body) }) as T)
  }
  const [events, nodeSamples, labSamples, probes] = [
    timed<RunEvent>('events'),
    timed<NodeSample>('nodeSamples'),
    timed<LabSample>('labSamples'),
    timed<ProbeReading>('probes'),
  ]
  const readings = timed<CheckReading>('readings')
  const batched = <T extends { atNs: number }>(
    kind: keyof typeof batchTables,
    complete = (record: T): T => record,
  ): ((id: number) => Iterable<T>) => {
    const rows = select<{ body: Buffer }>(`SELECT body FROM ${batchTables[kind]} WHERE run_id = ? ORDER BY id`)
    return (id) => ({
      *[Symbol.iterator]() {
        for (const { body } of rows.iterate(id)) yield* unpackedBatch<T>(body).map(complete)
      },
    })
  }
  const [calls, traffic] = [batched<LinkCall>('calls', completeCall), batched<LinkTraffic>('traffic')]
  const logs = batched<LogRecord>('logs')
  const intervals = select<IntervalRow>(
    `SELECT second, intended, ok, fail, unknown, response_histogram AS response, send_lag_histogram AS sendLag
     FROM load_interval WHERE run_id = ? ORDER BY second, id`,
  )
  const operations = select<OperationRow>(SELECT_OPERATIONS)
  const traces = select<{ body: string }>('SELECT body FROM trace WHERE run_id = ? ORDER BY id')

  const attemptRows = select<{ body: Buffer }>('SELECT body FROM attempt WHERE run_id = ? ORDER BY id')
  /** A run has either attempts or rounds. */
  const attempts = (id: number): Pick<RunRecords, 'attempts' | 'rounds'> => {
    const all = Array.from(attemptRows.iterate(id), ({ body }) =>
      fromJson<Attempt | Round>(inflateRawSync(body).toString()),
    )
    const [rounds, others] = [all.filter((one) => one.kind === 'round'), all.filter((one) => one.kind !== 'round')]
    return rounds.length > 0 ? { rounds } : others.length > 0 ? { attempts: others.map(completeAttempt) } : {}
  }

  const header = (id: number): Pick<RunRecords, 'header' | 'closing'> => {
    const row = headerRow.get(id)
    if (!row) throw new Error(`run ${id} is no longer in the database`)
    return { header: toRunHeader(row), closing: closingOf(closingRow.get(id)!) }
  }

  const shortRecords = (id: number): Omit<RunRecords, 'operations' | 'calls'> => ({
    ...header(id),
    events: events(id),
    acks: acks.all(id),
    nodeSamples: nodeSamples(id),
    labSamples: labSamples(id),
    probes: probes(id),
    readings: readings(id),
    traffic: [...traffic(id)],
    intervals: intervals.all(id).map(intervalOf),
    ...attempts(id),
  })

  /**
   * Reads all tables in one transaction, so that the records of a running run are consistent. Reads operations row by
   * row, because a list of all rows would take as much memory again.
   */
  const records = database.transaction((id: number): RunRecords => ({
    ...shortRecords(id),
    calls: [...calls(id)],
    operations: Array.from(operations.iterate(id), operationReader()),
  }))

  return {
    header,
    /** Every run has events, from its first moment on. */
    hasRecords: (id: number): boolean => anyEvent.get(id) !== undefined,
    recordsDeleted(id: number): string | null {
      const ms = deletedMs.get(id)?.ms ?? null
      return ms === null ? null : new Date(ms).toISOString()
    },
    judgedAgain(id: number): { rules: string; result: JudgedAgain | null } | null {
      const row = judgedAgain.get(id)
      return row ? { rules: row.rules, result: fromJson<JudgedAgain | null>(row.result ?? 'null') } : null
    },
    records: (id: number): RunRecords => records(id),
    longRecords: (id: number): LongRecords => ({
      ...shortRecords(id),
      calls: calls(id),
      logs: logs(id),
      operations: {
        *[Symbol.iterator]() {
          for (const row of operations.iterate(id)) yield operationOf(row)
        },
        byKey: () => operationsByKey(database, id),
      },
    }),
    logs,
    traces: (id: number): RunTraces => ({
      header: toRunHeader(headerRow.get(id)!),
      events: events(id),
      traces: traces.all(id).map(({ body }) => JSON.parse(body) as TraceRecord),
    }),
    /** Returns null if there is no result or if it is damaged. The run can then be judged again from its records. */
    model(id: number): ReportModel | null {
      const text = model.get(id)?.model
      return text ? unpacked(jsonOf(text) as ReportModel | null) : null
    },
  }
}

function intervalOf({ response, sendLag, ...counts }: IntervalRow): LoadInterval {
  return { ...counts, responseHistogram: response.toString('base64'), sendLagHistogram: sendLag.toString('base64') }
}

/** A portion has about this many bytes in memory, or all operations of one key if they take more. */
const PORTION_BYTES = 16 * 1024 * 1024
/** Memory of an operation without its values. */
const OPERATION_BYTES = 500

interface KeyRows {
  ids: number[]
  bytes: number
}

/**
 * Reads the operations of a run key by key, in portions, because a long run has more than fit into memory. Keys come in
 * the order of their first operations. Only the ids of all operations stay in memory.
 */
function operationsByKey(database: Database.Database, run: number): OperationsByKey<RegisterRecord> {
  const keys = new Map<string, KeyRows>()
  const places = database.prepare<[number], { id: number; key: string; bytes: number }>(
    `SELECT id, key, ifnull(octet_length(value), 0) + ifnull(octet_length(result), 0) + ifnull(octet_length(prior), 0) AS bytes
     FROM operation WHERE run_id = ? AND key <> '' ORDER BY start_ns, id`,
  )
  for (const { id, key, bytes } of places.iterate(run)) {
    const own = keys.get(key) ?? { ids: [], bytes: 0 }
    keys.set(key, own)
    own.ids.push(id)
    own.bytes += OPERATION_BYTES + bytes
  }

  const rows = database.prepare<[string], OperationRow>(SELECT_OPERATIONS_BY_ID)
  const read = (some: readonly string[]): Map<string, RegisterRecord[]> => {
    // In the order of the table, each page of the file is read only once.
    const wanted = some.flatMap((key) => keys.get(key)?.ids ?? []).sort((a, b) => a - b)
    const found = groupedByKey(Array.from(rows.iterate(JSON.stringify(wanted)), operationReader()).filter(isOfRegister))
    for (const operations of found.values()) sortByStart(operations)
    return found
  }

  return {
    get: (key) => read([key]).get(key),
    *[Symbol.iterator]() {
      for (const portion of portionsOf(keys)) {
        const found = read(portion)
        for (const key of portion) yield [key, found.get(key)!]
      }
    },
  }
}

function portionsOf(keys: ReadonlyMap<string, KeyRows>): string[][] {
  const portions: string[][] = []
  let left = 0
  for (const [key, { bytes }] of keys) {
    if (bytes > left) {
      portions.push([])
      left = PORTION_BYTES
    }
    portions.at(-1)!.push(key)
    left -= bytes
  }
  return portions
}
