/**
 * The interface of a workload: what a client group asks, how that is sent, what an answer means, and what is recorded.
 * `register.ts` and `named/load.ts` implement it.
 */
import type { OperationRecord } from '@shared/run/records/operation'
import type { ServiceApi } from './api'
import type { AnyRequest, Settled } from './outcome'
import type { RequestKinds, ScheduledRequest } from './schedule'
import type { ClientSession, SessionFate } from './sessions'

export interface WorkloadDriver<Request extends AnyRequest = AnyRequest> {
  /** the requests from which the schedule draws */
  readonly kinds: RequestKinds
  /** turns a request into an exchange, and its answer into a verdict */
  readonly api: ServiceApi<Request>
  /**
   * Returns what a request has to wait for before it can begin; null = nothing. Ask again after the wait, unless that
   * resolves to an error, with which the request fails.
   */
  awaited?(op: string): Promise<string | null> | null
  /** Returns what to ask for a request that is due. It may depend on earlier answers. */
  begin(due: ScheduledRequest, session: ClientSession, trace?: string): Request
  /**
   * Learns from the result of a request, and adds the workload's own fields to its record.
   * @returns what has become of the client's session
   */
  end(request: Request, settled: Settled, record: OperationRecord): SessionFate
}
