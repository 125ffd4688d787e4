/** A client operation, as recorded in `history.jsonl`. */

/** The requests of the register. */
export type OperationKind = 'get' | 'put' | 'delete' | 'cas' | 'append'

/**
 * ok: it succeeded. fail: it certainly had no effect. unknown: it may have taken effect, or may still do so at any
 * time, so it has no end (`end_ns` null).
 */
export type Outcome = 'ok' | 'fail' | 'unknown'

/** A request of any workload. Only those of the register have a key, and the fields about values. */
export interface AnyOperation {
  client: string
  key?: string
  /** the name of the request */
  op: string
  /** value written (put, append, cas) */
  value?: string
  /** cas only: the expected value; null = key absent */
  expect?: string | null
  outcome: Outcome
  /** ok get only: the value that was read; null = key absent */
  result?: string | null
  /** ok cas only */
  swapped?: boolean
  /** log index in the response */
  index?: number
  /** ok writes: the value before; null = key was absent */
  prior?: string | null
  /** when it should have started; integers, nanoseconds since load start */
  intended_ns?: number
  start_ns: number
  end_ns: number | null
  /** until when the client waited, if that is known */
  settled_ns?: number
  /**
   * failed get only: possibly stale data from any node, because no leader responded. The linearizability check ignores
   * it
   */
  degraded?: DegradedRead
  /** the HTTP status of the last answer; the register's operations have it only if they were not ok */
  status?: number
  /** why it was not ok: the HTTP status, the code of the connection error, or the check that the answer failed */
  error?: string
}

/** Returns the `error` of a request that was never sent, because the login that it waited for had failed. */
export const unsentError = (login: string, error: string): string => `${login} failed: ${error}`

/** An operation of the register. */
export interface Operation extends AnyOperation {
  key: string
  op: OperationKind
}

export const isOfRegister = <O extends AnyOperation>(operation: O): operation is O & Operation =>
  operation.key !== undefined

export interface DegradedRead {
  /** null = key absent there */
  value: string | null
  /** last log index that the node had applied */
  index: number
  /** maximum age of the data; null = unknown */
  staleness_ms: number | null
}

/** The client that reads every key back after the load. */
export const READ_BACK = 'read-back'

/** An operation with internal data of the load generator, which is in the store but not in `history.jsonl`. */
export interface OperationRecord extends AnyOperation {
  intended_ns: number
  /** end of the latency, since load start: the response, or the deadline if it timed out */
  settled_ns: number
  /** it timed out, so its true latency is longer */
  censored: boolean
  /** the value that was read has a correct checksum and belongs to the key; absent values pass */
  checked: boolean
  /** node of the last response, and number of attempts */
  node: string | null
  attempts: number
  /** trace id, 32 hex digits, if the request is traced; not stored with the operations */
  trace?: string
  /** what a named request has sent and kept, if a check needs it. It may have credentials, and is never stored */
  remembered?: RememberedValues
}

/** By placeholder. A value that is not a string or a plain number is there as its JSON. */
export type RememberedValues = Record<string, string | number | boolean | { text: string }>

/** What the checks of a description need to know of a request. */
export type SettledRequest = Pick<
  OperationRecord,
  'op' | 'outcome' | 'start_ns' | 'settled_ns' | 'status' | 'remembered'
>

export type RegisterRecord = OperationRecord & Operation

/**
 * The operations of each key, in order of their start. A map in memory fits, and so does a store that reads them each
 * time.
 */
export type OperationsByKey<O extends Operation> = Pick<ReadonlyMap<string, readonly O[]>, 'get'> &
  Iterable<readonly [string, readonly O[]]>

export const groupedByKey = <O extends Operation>(operations: Iterable<O>): Map<string, O[]> =>
  Map.groupBy(operations, ({ key }) => key)
