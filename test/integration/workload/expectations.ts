/** Checks that hold for any load, whatever its servers do. */
import { decodeFromCompressedBase64 } from 'hdr-histogram-js'
import { expect } from 'vitest'
import { formatOperation } from '@shared/run/records/history'
import type { OperationRecord } from '@shared/run/records/operation'
import { parseHistory } from '../../unit/load/parse-history'
import type { Collected, Totals } from './generatorProcess'

/** Every request has exactly one record, and every record is a valid line of the public history. */
export function expectNothingLost({ operations, intervals }: Collected, { intended, notSent }: Totals): void {
  expect(operations.length + notSent).toBe(intended)
  const sum = (pick: 'intended' | 'ok' | 'fail' | 'unknown') =>
    intervals.reduce((total, interval) => total + interval[pick], 0)
  expect(sum('intended')).toBe(intended)
  for (const outcome of ['ok', 'fail', 'unknown'] as const) {
    expect(sum(outcome)).toBe(operations.filter((op) => op.outcome === outcome).length)
  }
  expect(intervals.map(({ second }) => second).sort((a, b) => a - b)).toEqual(intervals.map((_, i) => i))
  expect(countIn(intervals.map(({ sendLagHistogram }) => sendLagHistogram))).toBe(operations.length)
  expect(parseHistory(operations.map(formatOperation).join('\n'))).toMatchObject({
    operations: { length: operations.length },
  })
  for (const op of operations) {
    expect(op.start_ns).toBeGreaterThanOrEqual(op.intended_ns)
    expect(op.settled_ns).toBeGreaterThanOrEqual(op.start_ns)
  }
}

/** After a write with an unknown outcome, its client id starts no further operation. */
export function expectRetired(operations: OperationRecord[]): void {
  const lastStart = new Map<string, number>()
  for (const { client, start_ns } of operations) lastStart.set(client, Math.max(start_ns, lastStart.get(client) ?? 0))
  const unknown = operations.filter(({ outcome }) => outcome === 'unknown')
  expect(unknown.length).toBeGreaterThan(0)
  for (const { client, start_ns } of unknown) expect(lastStart.get(client)).toBe(start_ns)
}

/** Returns the total number of values in the histograms. */
export function countIn(histograms: string[]): number {
  return histograms.reduce((total, histogram) => total + decodeFromCompressedBase64(histogram, 32).totalCount, 0)
}
