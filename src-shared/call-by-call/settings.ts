/** The section `callByCall` of a plan: the requests whose calls are broken in turn, or one set of faults to repeat. */

/**
 * - `lost-call`: the call never arrives.
 * - `lost-answer`: the call arrives and acts, but its answer never reaches the caller.
 * - `kill-caller`: the call arrives and acts, and the caller is killed before it can use the answer.
 * - `restart-callee`: the service that got the call is killed and started again, as soon as the user has a good answer.
 *   The call can be the request itself, on the `userLink`.
 */
export const CALL_FAULTS = ['lost-call', 'lost-answer', 'kill-caller', 'restart-callee'] as const
export type CallFaultKind = (typeof CALL_FAULTS)[number]

/** What the caller notices of a lost call or answer. With `silence`, it waits for its own timeout. */
export const LOSSES = ['reset', 'silence'] as const
export type Loss = (typeof LOSSES)[number]

/** Names calls by their content, because caches, pools and background work shift their positions. */
export interface CallName {
  /** such as `orders->payments` */
  link: string
  /** without values, such as `POST /charges` or `COMMIT` */
  call: string
}

export interface FaultOnCall extends CallName {
  /** which of the calls with this name is hit, counted from 1 since the request was sent */
  nth: number
  fault: CallFaultKind
  /** absent = a reset */
  as?: Loss
}

export interface CallByCall {
  /** names of the requests, at least one */
  requests: string[]
  /** null = the search chooses them. Otherwise only these are tried, together, and `requests` has one name */
  faults: FaultOnCall[] | null
  /** whether the first of `faults` is tried on the other calls of its caller, if its own call is no longer made */
  orSimilar: boolean
  /** for the faults that the search chooses */
  as: Loss
  /** how long the user waits for an answer */
  timeoutMs: number
  /** how long the engine waits for work that is done later, before an effect counts as lost */
  settleMs: number
  /** No attempt begins after this time, or after this many attempts. */
  budget: { timeMs: number; attempts: number }
}

/** Returns the service at which a link begins. */
export const callerOf = (link: string): string => link.split('->')[0]!

/** Returns the service at which a link ends. */
export const calleeOf = (link: string): string => link.split('->')[1]!

/** Returns the link on which a service gets the user's request. */
export const userLink = (service: string): string => `user->${service}`

/** Returns the service that a fault kills; null = it kills none. */
export const victimOf = ({ fault, link }: Pick<FaultOnCall, 'fault' | 'link'>): string | null =>
  fault === 'kill-caller' ? callerOf(link) : fault === 'restart-callee' ? calleeOf(link) : null

/** Whether the lab has started a service itself, and so may kill it. */
export const canKill = (
  { services }: { services: readonly { name: string; control: string }[] },
  service: string,
): boolean => services.some(({ name, control }) => name === service && control === 'signals')
