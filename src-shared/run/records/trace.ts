/** Traces of single requests from the client through leader and followers. Times are in ns since the run's origin. */
import type { OperationKind, OperationRecord } from './operation'

/**
 * A step of the log entries `first`…`last` of one term on one node.
 * - leader: `proposed` to the Raft core, `sent` to a follower, `stored` by it (as the leader learned), `committed` by a
 *   quorum
 * - follower: `arrived`
 * - both: `durable`
 *
 * There is no step for applying an entry, because the response is sent at that time.
 */
export interface LogMoment {
  what: 'proposed' | 'sent' | 'stored' | 'arrived' | 'durable' | 'committed'
  atNs: number
  first: number
  last: number
  term: number
  /** the follower, for sent and stored */
  peer?: string
  /** for durable: time to write and sync the batch with these entries */
  diskMs?: number
}

/** A request on the node that answered it. */
export interface NodeRequest {
  /** 32 hex digits */
  trace: string
  /** the sender's span, 16 hex digits */
  parent: string
  op: OperationKind
  receivedNs: number
  answeredNs: number
  /** result or kind of failure, as in `WriteAnswer` and `ReadAnswer` */
  answer: string
  /** explanation by the node, if any */
  reason?: string
  /** its position in the log; absent if it was never proposed */
  index?: number
  term?: number
}

export type TraceReason = 'sampled' | 'error' | 'slow'

/** The complete trace of a request: client, nodes that answered, and steps of its log entry on all nodes. */
export interface TraceRecord {
  trace: string
  /** why it was kept; `sampled`: by the sample rate, or because an external client requested it */
  kept: TraceReason
  /** null = the request came from an external client */
  client:
    | (Pick<OperationRecord, 'op' | 'key' | 'outcome' | 'attempts' | 'error'> & {
        intendedNs: number
        startNs: number
        settledNs: number
      })
    | null
  requests: (NodeRequest & { node: string })[]
  moments: (LogMoment & { node: string })[]
}

/** The header that carries the trace id from the client to the nodes (W3C Trace Context, level 1). */
export const TRACEPARENT = 'traceparent'

const SAMPLED = 1
const FORM = /^([\da-f]{2})-([\da-f]{32})-([\da-f]{16})-([\da-f]{2})(-.*)?$/

export interface TraceParent {
  /** 32 hex digits */
  trace: string
  /** the sender's span, 16 hex digits */
  parent: string
}

/** Returns the span id of a request in our own client, which is the second half of its trace id. */
export const clientSpanOf = (trace: string): string => trace.slice(16)

/** Returns the header for a request that is traced. */
export const traceparentOf = (trace: string): string => `00-${trace}-${clientSpanOf(trace)}-01`

/**
 * Parses the header. Returns null if it is missing, malformed (§3.2.2 requires to ignore it then), or if the sender
 * doesn't trace the request.
 */
export function sampledParent(header: string | undefined): TraceParent | null {
  const [, version, trace = '', parent = '', flags = '', more] = FORM.exec(header ?? '') ?? []
  if (version === undefined || version === 'ff' || (version === '00' && more !== undefined)) return null
  if (/^0+$/.test(trace) || /^0+$/.test(parent) || (parseInt(flags, 16) & SAMPLED) === 0) return null
  return { trace, parent }
}
