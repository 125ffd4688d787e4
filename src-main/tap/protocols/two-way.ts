/**
 * What the tap has to know about a protocol in which both sides begin calls, as a broker and its client do. An answer
 * names its calls, so it may come in any order and answer many at once. `../two-way-filter.ts` records the calls, and
 * applies faults.
 */
import type { CallError } from '@shared/plan/faults/call-hook'
import type { MessageReader, Outcome, Protocol, Request, RequestPosition } from './protocol'

export interface TwoWayProtocol<R extends Request = Request> extends Pick<
  Protocol,
  'name' | 'traits' | 'opener' | 'recognizes' | 'waitsOnlyInCalls'
> {
  /**
   * Begins to follow one connection.
   *
   * @param service is the same for all connections to one replica, on whatever link
   */
  openTwoWay(listener: TwoWayListener<R>, service: object): Dialogue<R>
}

export type AnyProtocol = Protocol | TwoWayProtocol

export const isTwoWay = (protocol: AnyProtocol): protocol is TwoWayProtocol => 'openTwoWay' in protocol

export interface Dialogue<R extends Request = Request> {
  fromCaller: MessageReader
  fromService: MessageReader
  /** whether the caller could get a message of the tap now, because none of the service is under way */
  readonly canInsert: boolean
  /** A fault has made the two sides count their calls differently, so the service's answers need `replace`. */
  readonly isRenumbering: boolean
  /** Returns how a call fails with an error; null = it has no such error. It changes no state. */
  failure(request: R, error: CallError): Failure | null
  /** Returns the answer to one pushed call. @param isRequeued it asks the service to push the message again */
  acknowledgement(request: R, isRequeued: boolean): Buffer
  /** Frees what it remembers, because the rest of the connection is not read. */
  forget(): void
  /** Frees what the service drops with the connection. It may be called more than once. */
  closed(): void
}

export type Failure = Refusal | Shutdown | Block

/** The service doesn't get the request, and the connection goes on. */
export interface Refusal {
  kind: 'refusal'
  code: string
  /** Is called once, within `began`. Returns the caller's answer; null = none is due. */
  take(): Buffer | null
}

/** The service doesn't get the request. The caller gets a notice, and the connection is closed. */
export interface Shutdown {
  kind: 'shutdown'
  code: string
  notice: Buffer
}

/** The service reads nothing from this request on, until the fault ends. Each buffer may be empty. */
export interface Block {
  kind: 'block'
  /** what the caller gets at the beginning, and at the end */
  notice: Buffer
  release: Buffer
  /** what the service gets meanwhile, so that it doesn't take the caller for dead */
  keepAlive: Buffer
}

/** Each report is about the message that is being read. All but `ended` have to come within its head. */
export interface TwoWayListener<R extends Request = Request> {
  began(request: R, place?: RequestPosition): void
  /** The message is a further part of this request. */
  continued(request: R): void
  ended(request: R): void
  /** The message answers these calls, which are in the order of their requests. */
  answered(answers: readonly (readonly [R, Outcome])[]): void
  /** These calls will get no answer, because the caller has given them up, or the service has cut them. */
  dropped(requests: Iterable<R>, ending: 'given-up' | 'cut'): void
  /** The service reports an error that belongs to no waiting call. It is recorded as a call that no fault can hit. */
  complained(name: string, error: string, stream?: number): void
  /** The receiver gets these bytes in place of the message. Only while `isRenumbering`. */
  replace(bytes: Buffer): void
  /** Returns the salt for the hashes of messages. */
  salt(): string
}
