/**
 * The interface between the client and the system under test: how an operation becomes a request, and what an answer
 * means.
 */
import type { ExchangeResult, Exchange } from './attempt'
import type { AnyRequest, ClientRequest, Verdict } from './outcome'

export interface ServiceApi<Request extends AnyRequest = ClientRequest> {
  /** @param isLocal ask for the node's own value, however old */
  exchangeOf(request: Request, isLocal: boolean, signal?: AbortSignal): Exchange
  /** @param request for patterns that name its key or value */
  verdictOf(op: Request['op'], attempt: ExchangeResult, request?: Request): Verdict
  /**
   * - null: the node has dealt with the request.
   * - `leader`: another node leads, and the client should ask that one.
   * - `elsewhere`: this node can't serve now. The attempt ends, and the next operation tries another node.
   */
  redirectOf(attempt: ExchangeResult): null | 'elsewhere' | { leader: string; term: number }
  /** Whether every node serves every request. Clients then spread over the nodes, instead of looking for the leader. */
  isServedByAll: boolean
  /** whether a write that is sent again with the same client id and number takes effect only once */
  hasSessions: boolean
  /** Returns the api for one node, if requests or answers differ between nodes. */
  of?(node: string): ServiceApi<Request> | undefined
  /**
   * For replicas that are used in turns: returns the indexes of their nodes, in the order in which this attempt tries
   * them. It goes on to the next one only if the connection is refused.
   */
  replicasFor?(request: Request): readonly number[]
}

/**
 * Errors of requests that waited too long for a free connection, or for a client program. They say nothing about the
 * node.
 */
export const HELD_BACK = { pool: 'no connection in the pool', program: 'all copies are busy' } as const

/** Whether a described system's node failed to answer, so that the client should ask another one. */
export const hasNodeFailed = (last: ExchangeResult): boolean =>
  last.kind === 'lost' && last.error !== HELD_BACK.pool && last.error !== HELD_BACK.program

/** The outcome of a request that was sent and not answered: a write may have taken effect. */
export const unansweredOutcome = (op: ClientRequest['op']): Verdict['outcome'] => (op === 'get' ? 'fail' : 'unknown')

export function lostVerdict(
  op: ClientRequest['op'],
  { isSent, isTimedOut, error }: Extract<ExchangeResult, { kind: 'lost' }>,
): Verdict {
  return { outcome: isSent ? unansweredOutcome(op) : 'fail', isTimedOut, error }
}
