/**
 * What faults on single calls have in common. Toxiproxy knows only bytes, so the tap in front of it makes these faults.
 * It offers each call to their hooks, and does what a hook returns.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import {
  type BrokerError,
  type DatabaseError,
  type ProtocolName,
  type ProtocolTraits,
  protocolsWith,
  type Speaks,
  traitsOf,
} from '../../protocols/protocols'
import type { GrpcCode } from '../../protocols/grpc'
import type { FaultValues } from '../plan'
import { type Fields, integer, optional, percentage } from '../../yaml/field'
import { routeParameter } from '../../protocols/route'
import { statementParameter } from '../../protocols/statement'

/** @typeParam V the values of the fault's parameters, by name */
export interface CallHook<V = FaultValues> {
  /**
   * When the tap offers a call.
   * - `request`: before the request is passed on. If the fault hits, the service never gets the call.
   * - `answer`: before the answer is passed on. If the fault hits, the service has done its work in vain.
   * - `body`: the same, but the caller gets the head of the answer first. Of an answer without a body it gets half.
   */
  before: 'request' | 'answer' | 'body'
  /** Returns what the caller gets in place of the service's answer; null = the fault leaves this call alone. */
  act(values: V, call: OfferedCall): CallAction | null
  /** Returns whether it can do this in a protocol; absent = in all that the tap reads. */
  worksIn?(protocol: ProtocolTraits, values: V): boolean
  /** Returns the evidence that the fault acts on a link: it has hit `hit` of the `matched` calls. */
  evidence(link: string, hit: number, matched: number, values: V, protocol?: ProtocolName): Message
  /** the name of its measured size, which is the share of calls that it has hit */
  sizeName: Message
}

export interface OfferedCall {
  /** such as `POST /charges` */
  name: string
  /** of the service's answer; null before the request */
  status: number | null
  /** the answer acknowledges a message that was pushed for the first time */
  isFirstAck?: boolean
}

export type CallAction =
  /** an error that the tap makes up */
  | ({ kind: 'error' } & CallError)
  /** the connection is reset, or only the call's stream if it can end alone */
  | { kind: 'reset' }
  /** the connection is closed */
  | { kind: 'close' }
  /** nothing arrives on the connection any more, until the caller gives up */
  | { kind: 'silence' }
  /** a made-up answer arrives byte by byte, and never ends */
  | { kind: 'trickle' }
  /** the service gets the call, and the caller gets its answer no sooner than this long after the request */
  | { kind: 'delay'; ms: number }
  /** in place of the acknowledgement of a pushed call, the service is asked to push its message again */
  | { kind: 'redelivery' }

export type CallError = HttpError | { database: DatabaseError } | { broker: BrokerError }

export interface HttpError {
  status: number
  /** only a gRPC call can get this error; absent = such a call gets the code that the status stands for */
  code?: GrpcCode
  /** after how long the caller may try again; absent = the answer doesn't say */
  retryAfterMs?: number | null
}

const say = message.links.calls
const COUNT_MAX = 1_000_000

/** The parameters that choose the calls which a fault hits. The tap applies them, so a hook doesn't have to. */
export const selectors = {
  share: percentage({ help: say.share, initial: 1, min: 0.001, max: 1 }),
  route: optional(routeParameter),
  statement: optional(statementParameter),
  first: optional(integer({ help: say.first, min: 1, max: COUNT_MAX })),
  nth: optional(integer({ help: say.nth, min: 1, max: COUNT_MAX })),
}

/** The values of `selectors`. `first` and `nth` count the requests that fit, on all replicas of a link together. */
export interface Selection {
  share: number
  route: string | null
  statement: string | null
  first: number | null
  nth: number | null
}

/** Returns the values of `selectors`. A fault without these parameters hits every call. */
export const selectionOf = ({ share = 1, route = null, statement = null, first = null, nth = null }: FaultValues) =>
  ({ share, route, statement, first, nth }) as Selection

/** Returns the protocols whose calls a fault with these values can hit. */
export function protocolsOf(hook: CallHook, values: FaultValues): readonly ProtocolName[] {
  const namedBy = namingOf(values)
  return protocolsWith(
    (traits) => (namedBy ?? traits.namedBy) === traits.namedBy && (hook.worksIn?.(traits, values) ?? true),
  )
}

/** Returns the parameter by which a fault names its calls; null = it names none. */
export function namingOf(values: FaultValues): ProtocolTraits['namedBy'] {
  const { route, statement } = selectionOf(values)
  return route !== null ? 'route' : statement !== null ? 'statement' : null
}

/** Returns the default of each parameter of a fault on calls. None of them is required. */
export const defaultsOf = ({ parameters }: { parameters: Fields }): FaultValues =>
  Object.fromEntries(Object.entries(parameters).map(([name, { initial }]) => [name, initial])) as FaultValues

/**
 * Whether the calls to a service can be of one of these protocols. Only a run shows which database `tcp` stands for, and
 * whether an application gets gRPC, plain HTTP, or both.
 */
export function maySpeak(speaks: Speaks, protocols: readonly ProtocolName[]): boolean {
  const { callsApplication } = traitsOf(speaks)
  if (speaks !== 'tcp' && !callsApplication) return protocols.includes(speaks)
  return protocols.some((protocol) => traitsOf(protocol).callsApplication === callsApplication)
}

/** Tells the tap to use the hook of a fault. */
export interface HookSetting {
  /** its kind, as the key `fault` of a plan names it, such as `http-error` */
  fault: string
  values: FaultValues
  seed: number
  /** only calls of exactly this name, as `callName` returns it */
  call?: string
  /** the words that `callName` takes for ids */
  words?: readonly string[]
  /** `first` and `nth` count the answers that are not empty, also those of calls that began before the fault */
  isPoll?: boolean
  /** which calls after the `nth` are hit too: all, or one each time that the caller has given up; absent = none */
  repeats?: 'always' | 'after-give-up'
}

/** The body of a `TAP` call. Without `silence` or a `hook`, it ends the fault on single calls that has this id. */
export type TapBody = { id: string } & ({ hook?: HookSetting | null } | { silence: boolean })
