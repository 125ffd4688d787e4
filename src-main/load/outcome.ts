/** A client's request and its result. The outcome is ok, fail (certainly without effect) or unknown. */
import type { DegradedRead, Operation, OperationKind } from '@shared/run/records/operation'

/** What the client and its policies need to know of a request, whatever the workload. */
export interface AnyRequest {
  op: string
  /** by default, only a get is a read */
  isRead?: boolean
  /** whether it may be repeated while its outcome is unknown, even without sessions */
  isIdempotent?: boolean
}

export const isRead = (request: AnyRequest): boolean => request.isRead ?? request.op === 'get'

/** A request of the register. */
export interface ClientRequest extends AnyRequest {
  op: OperationKind
  key: string
  /** for put, cas and append; otherwise null */
  value: string | null
  /** for cas; otherwise null */
  expect: string | null
  /** the client's id and the number of its next write, which together make writes exactly-once */
  client: string
  seq: number
  /** trace id, 32 hex digits; absent if tracing is off */
  trace?: string | undefined
}

export type Verdict = Pick<Operation, 'outcome' | 'result' | 'swapped' | 'index' | 'prior'> & {
  /** a time limit of the client or of the node ended the request */
  isTimedOut: boolean
  /** for a local read: the maximum age of the value; null if the node does not know it */
  stalenessMs?: number | null
  error?: string
  /** the request itself was wrong, so another attempt would get the same answer */
  isRequestError?: boolean
}

/** The result of a request, after all attempts. Times are ns on the client's clock. */
export interface Settled extends Verdict {
  /** passed to the network, or to a policy that made it wait */
  begunNs: number
  /** first byte sent */
  startNs: number
  /** the answer was complete, the connection was lost, or the deadline passed */
  settledNs: number
  /** the node that gave the last answer */
  node: string | null
  /** the HTTP status of the last attempt; absent without an answer */
  status?: number | undefined
  /** number of exchanges with a node; 0 if a policy of the client refused the request */
  attempts: number
  /** for a failed read: the local value of a node, however old */
  degraded?: DegradedRead
}
