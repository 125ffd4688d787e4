/**
 * Appends records, one transaction per batch. Fields that are sorted or counted have a column; the JSON body holds the
 * rest.
 */
import { deflateRawSync } from 'node:zlib'
import type { Attempt } from '@shared/run/records/attempt'
import type { LoadInterval, QuorumAck } from '@shared/run/records/event'
import type { OperationRecord } from '@shared/run/records/operation'
import type { Round } from '@shared/run/records/round'
import type { TraceRecord } from '@shared/run/records/trace'
import type Database from 'better-sqlite3'
import { toJson } from './json'
import { packedBatches } from './link-records'
import { INSERT_OPERATION, rowOf } from './operations'
import { type Appended, batchTables, timedTables } from './records'

export function recordWriter(database: Database.Database): {
  [K in keyof Appended]: (id: number, records: Readonly<Appended[K]>) => void
} {
  /** IMMEDIATE takes the write lock at the start of the transaction. SQLite applies the busy timeout only there. */
  const batch = <T>(sql: string, valuesOf: (id: number, record: T) => unknown) => {
    const insert = database.prepare(sql)
    const all = database.transaction((id: number, records: readonly T[]) => {
      for (const record of records) insert.run(valuesOf(id, record))
    })
    return (id: number, records: readonly T[]): void => {
      if (records.length > 0) all.immediate(id, records)
    }
  }
  const timed = (kind: keyof typeof timedTables) => {
    const { table, column } = timedTables[kind]
    return batch(
      `INSERT INTO ${table} (run_id, at_ns, ${column}, body) VALUES (?, ?, ?, ?)`,
      (id, record: { atNs: number }) => {
        const { atNs, [column]: value, ...body } = record as typeof record & Record<string, unknown>
        return [id, Math.round(atNs), value, toJson(body)]
      },
    )
  }
  const batched = (kind: keyof typeof batchTables) => {
    const rows = batch(`INSERT INTO ${batchTables[kind]} (run_id, body) VALUES (?, ?)`, (id, body: Buffer) => [
      id,
      body,
    ])
    return (id: number, records: readonly { atNs: number }[]): void => rows(id, packedBatches(records))
  }

  const addAttempts = batch('INSERT INTO attempt (run_id, body) VALUES (?, ?)', (id, record: Attempt | Round) => [
    id,
    deflateRawSync(toJson(record), { level: 1 }),
  ])
  return {
    events: timed('events'),
    acks: batch(
      'INSERT INTO quorum_ack (run_id, node, term, sent_ns, at_ns) VALUES (?, ?, ?, ?, ?)',
      (id, { node, term, sentNs, atNs }: QuorumAck) => [id, node, term, Math.round(sentNs), Math.round(atNs)],
    ),
    nodeSamples: timed('nodeSamples'),
    labSamples: timed('labSamples'),
    probes: timed('probes'),
    readings: timed('readings'),
    intervals: batch(
      'INSERT INTO load_interval (run_id, second, intended, ok, fail, unknown, response_histogram, send_lag_histogram) VALUES (?, ?, ?, ?, ?, ?, ?, ?)',
      (id, { second, intended, ok, fail, unknown, ...histograms }: LoadInterval) => [
        id,
        second,
        intended,
        ok,
        fail,
        unknown,
        Buffer.from(histograms.responseHistogram, 'base64'),
        Buffer.from(histograms.sendLagHistogram, 'base64'),
      ],
    ),
    operations: batch(INSERT_OPERATION, (id, record: OperationRecord) => ({ run_id: id, ...rowOf(record) })),
    calls: batched('calls'),
    traffic: batched('traffic'),
    logs: batched('logs'),
    attempts: addAttempts,
    rounds: addAttempts,
    traces: batch('INSERT INTO trace (run_id, body) VALUES (?, ?)', (id, record: TraceRecord) => [
      id,
      JSON.stringify(record),
    ]),
  }
}
