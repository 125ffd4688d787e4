/** The section `callByCall` of a plan: the requests whose calls are broken in turn, or one set of faults to repeat. */

export interface CallFault {
  /** what the tap keeps from its receiver, or answers with an error; null = it leaves the call alone */
  takes: 'request' | 'answer' | null
  /** the end of the link that is killed. The caller is killed at once, and the callee when the user has a good answer */
  kills?: 'caller' | 'callee'
  /** the broker refuses the message */
  refuses?: true
}

/** On a delivery, the request is the message, the answer is its acknowledgement, and the caller is the consumer. */
const FAULTS = {
  'lost-call': { takes: 'request' },
  'lost-answer': { takes: 'answer' },
  'refused-publish': { takes: 'request', refuses: true },
  'kill-before': { takes: 'request', kills: 'caller' },
  'kill-caller': { takes: 'answer', kills: 'caller' },
  /** Its call can be the user's request itself, on the `userLink`. */
  'restart-callee': { takes: null, kills: 'callee' },
  'lost-delivery': { takes: 'request' },
  'lost-ack': { takes: 'answer' },
  'kill-before-ack': { takes: 'answer', kills: 'caller' },
  /** The delivery is held back, so the broker still has the message. */
  'restart-broker': { takes: 'request', kills: 'callee' },
} as const satisfies Record<string, CallFault>

export type CallFaultKind = keyof typeof FAULTS
export const CALL_FAULTS = Object.keys(FAULTS) as [CallFaultKind, ...CallFaultKind[]]

export const callFault = (kind: CallFaultKind): CallFault => FAULTS[kind]

/** Whether a fault loses a call or an answer, so that `as` says what the caller notices. */
export const isLoss = (kind: CallFaultKind): boolean => !callFault(kind).kills && !callFault(kind).refuses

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
  /** each of these is tried alone, after `faults` */
  also?: FaultOnCall[]
  /** whether the first of `faults` is tried on the other calls of its caller, if its own call is no longer made */
  orSimilar: boolean
  /** for the faults that the search chooses */
  as: Loss
  /** the links on which the answer to each write is also lost in silence */
  late: string[]
  /** how long the user waits for an answer */
  timeoutMs: number
  /** how long the engine waits for work that is done later, before an effect counts as lost */
  settleMs: number
  /** the same after a fault, if a service polls a store and so may make up for it. A shorter time than `settleMs` has no effect */
  repairMs: number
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
export function victimOf({ fault, link }: Pick<FaultOnCall, 'fault' | 'link'>): string | null {
  const { kills } = callFault(fault)
  return kills === undefined ? null : kills === 'caller' ? callerOf(link) : calleeOf(link)
}

/** Returns the service that a fault restarts once the user has a good answer; null = it restarts none. */
export const restartedBy = ({ fault, link }: Pick<FaultOnCall, 'fault' | 'link'>): string | null =>
  callFault(fault).kills === 'callee' ? calleeOf(link) : null

/** Whether the lab has started a service itself, and so may kill it. */
export const canKill = (
  { services }: { services: readonly { name: string; control: string }[] },
  service: string,
): boolean => services.some(({ name, control }) => name === service && control === 'signals')
