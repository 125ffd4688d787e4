/** A workload names the requests of the load, and the checks of their effects. */
import type { PlanCheck } from './plan-check'
import type { Intended } from './intended'

export interface Workload {
  /** the capability that it gives a plan, which decides the checks and metrics that apply */
  kind: 'register' | 'named-requests'
  requests: WorkloadRequest[]
  /** those of the description; absent = it has none */
  checks?: PlanCheck[]
}

export interface WorkloadRequest {
  name: string
  isRead: boolean
  /** the service that it goes to; null = the cluster */
  to: string | null
  /** such as a login: it is not in the usual mix, and is sent when another request needs it */
  isSetup?: true | undefined
  /** it changes something, and is safe to repeat */
  isIdempotent?: true | undefined
  /** its share of the usual mix; absent = 1 */
  weight?: number | undefined
  /** findings of call by call that are no bugs */
  intended?: Intended[] | undefined
}

/** Reads and writes of keys. */
export const REGISTER: Workload = {
  kind: 'register',
  requests: ['put', 'get', 'delete', 'cas', 'append'].map((name) => ({ name, isRead: name === 'get', to: null })),
}

/** Returns the workload of a description's named requests, or the register if it has none. */
export const workloadOf = (named: readonly WorkloadRequest[], checks?: PlanCheck[]): Workload =>
  named.length === 0 ? REGISTER : { kind: 'named-requests', requests: [...named], ...(checks && { checks }) }

/**
 * Returns the names of the requests that `op` of an expectation selects. A request that is called `read` or `write`
 * takes precedence over the kind.
 */
export function requestsMeantBy(op: string, { requests }: Workload): string[] {
  if (requests.some(({ name }) => name === op)) return [op]
  return requests.filter(({ isRead }) => op === (isRead ? 'read' : 'write')).map(({ name }) => name)
}

/** The client groups of a plan. */
export type Mixes = readonly { mix: Record<string, number> }[]

interface Loaded {
  workload: Workload
  loads: Mixes
}

const isInMix = (name: string, loads: Mixes): boolean => loads.some(({ mix }) => (mix[name] ?? 0) > 0)

/**
 * Returns the requests that can be sent, for their own sake or for a value that they keep. One with the weight 0 can't,
 * unless a mix names it.
 */
export const sendable = <R extends Pick<WorkloadRequest, 'name' | 'weight'>>(
  requests: readonly R[],
  loads: Mixes = [],
): R[] => requests.filter(({ name, weight }) => weight !== 0 || isInMix(name, loads))

/** Returns the requests that any client group sends for their own sake. */
export const requestsSent = ({ workload, loads }: Loaded): WorkloadRequest[] =>
  workload.requests.filter(({ name }) => isInMix(name, loads))
