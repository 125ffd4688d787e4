/** The kinds of declared checks. The type of requests is a parameter, because a workload of requests has checks too. */
import type { Condition } from '../../yaml/condition'

export type CheckWith<Request> = {
  name: string
  /** how long after the end of the load the system may still work on what the check looks for */
  withinMs: number
  /** present if the check is about work that is done later */
  later?: {
    /** the service that it asks; absent for a command */
    readIn?: string
    /** the worker that does this work, if the description names it */
    by?: string
  }
} & (
  | {
      /** every acknowledged request has its effect */
      kind: 'effect'
      each: string
      asks: Asked<Request> | Query
      /** present if nobody has written it: it follows from an id that one request keeps and another one reads */
      isImplied?: true
    }
  /** something holds in the end */
  | { kind: 'finally'; asks: Asked<Request> | Query | Command }
  /** no request has more than one row */
  | { kind: 'one-row'; each: string; asks: Query }
  /** no request causes more than one call. `call` is a route, or the beginning of a statement */
  | { kind: 'one-call'; each: string; link: string; call: string }
)

export interface Asked<Request> {
  kind: 'request'
  request: Request
}

/** Each is also the key under which a query is written. */
export const QUERY_LANGUAGES = ['sql', 'redis', 'mongodb'] as const

export interface Query {
  kind: 'query'
  language: (typeof QUERY_LANGUAGES)[number]
  /** the service that has the data */
  store: string
  text: string
  /** null = it has to find something, or to count more than 0 */
  is: ExpectedValue | null
}

export interface Command {
  kind: 'command'
  text: string
  /** about its output; null = its exit code is enough */
  is: ExpectedValue | null
}

/** A text may have placeholders. `nothing` is NULL, a nil, or no row. */
export type ExpectedValue = { kind: 'nothing' } | { kind: 'text'; text: string } | ({ kind: 'number' } & Condition)
