/** The possible answers to a client's request. Only the HTTP server turns them into status codes. */
import type { TransferResult } from '../core/types'
import type { Applied } from './state/machine'

export type Refused =
  | { kind: 'not-leader'; leader: string | null; term: number }
  /** nothing was appended: too many requests are waiting */
  | { kind: 'overloaded' }
  /** nothing was appended: the node is starting or stopping, or no quorum answered in time */
  | { kind: 'unavailable'; reason: string }

export type WriteAnswer =
  | Exclude<Applied, { kind: 'nothing' }>
  | Refused
  /** the entry was appended but is not known to be committed: it may still take effect */
  | { kind: 'unknown'; reason: string }

/**
 * How a leader proves that a read is current: by a new round of messages, or by the lease that earlier rounds gave it.
 */
export type ReadConsistency = 'linearizable' | 'lease'

export type ReadAnswer =
  | { kind: 'read'; value: Uint8Array | null; index: number; stalenessMs?: number | null }
  | Refused

export type TransferAnswer =
  | { ok: true; durationMs: number }
  | Extract<TransferResult, { ok: false }>
  /** given-up: the other node did not take over; unknown: it was told to, and may still do so */
  | { ok: false; reason: 'given-up' | 'unknown' }
