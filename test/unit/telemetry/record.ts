/**
 * A write that leader n2 and follower n1 have on disk, and that follower n3 has not confirmed. Times are in µs since
 * the origin.
 */
import type { TraceRecord } from '@shared/run/records/trace'

export const TRACE = '0af7651916cd43dd8448eb211c80319c'

const us = (n: number): number => n * 1e3

export function writeRecord(more: Partial<TraceRecord> = {}): TraceRecord {
  const batch = { first: 7, last: 9, term: 3 }
  return {
    trace: TRACE,
    kept: 'sampled',
    client: {
      op: 'put',
      key: 'k1',
      outcome: 'ok',
      attempts: 1,
      intendedNs: us(100),
      startNs: us(110),
      settledNs: us(2_000),
    },
    requests: [
      {
        node: 'n2',
        trace: TRACE,
        parent: TRACE.slice(16),
        op: 'put',
        receivedNs: us(300),
        answeredNs: us(1_800),
        answer: 'done',
        index: 8,
        term: 3,
      },
    ],
    moments: [
      { node: 'n2', what: 'proposed', atNs: us(400), ...batch },
      { node: 'n2', what: 'sent', atNs: us(410), ...batch, peer: 'n1' },
      { node: 'n2', what: 'sent', atNs: us(420), ...batch, peer: 'n3' },
      { node: 'n1', what: 'arrived', atNs: us(600), ...batch },
      { node: 'n2', what: 'durable', atNs: us(1_100), ...batch, diskMs: 0.6 },
      { node: 'n1', what: 'durable', atNs: us(1_300), ...batch, diskMs: 0.5 },
      { node: 'n2', what: 'stored', atNs: us(1_500), ...batch, peer: 'n1' },
      { node: 'n2', what: 'committed', atNs: us(1_600), ...batch },
    ],
    ...more,
  }
}
