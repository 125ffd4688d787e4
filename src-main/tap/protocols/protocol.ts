/**
 * What the tap has to know about a protocol whose answers come in the order of its requests: where a call begins and
 * ends, what it is, and what an error looks like.
 * A protocol only reads. `../call-filter.ts` records the calls, and applies faults.
 */
import type { CallError } from '@shared/plan/faults/call-hook'
import type { Fingerprint, MessageFacts } from '@shared/run/records/calls'
import type { CallKind, ProtocolName, ProtocolTraits } from '@shared/protocols/protocols'
import type { TransactionStep } from '@shared/run/records/transactions'

/** @typeParam R may carry what the protocol has to remember about a request */
export interface Protocol<R extends Request = Request> {
  name: ProtocolName
  traits: ProtocolTraits
  /** who sends the first bytes of a connection */
  opener: 'caller' | 'service'
  /** The caller sends more than calls, but none of its other data is a wait that it could give up. */
  waitsOnlyInCalls?: boolean
  /**
   * Returns whether a connection of this protocol can begin with these bytes of the opener; null = they are too few to
   * tell. A few hundred bytes have to be enough.
   */
  recognizes(start: Buffer): boolean | null
  /** Begins to follow one connection. */
  open(listener: CallListener<R>): Conversation<R>
  /** the start of an answer that announces about a megabyte, which may consist of blanks; absent = none can trickle */
  endlessAnswer?: Buffer
}

export interface Conversation<R extends Request = Request> {
  requests: MessageReader
  answers: MessageReader
  /**
   * Returns how a request fails with an error; null = the protocol has no such error for this request. It changes no
   * state, so the tap may also call it only to ask.
   */
  failure(request: R, error: CallError): ErrorReply | null
  /**
   * What the service gets in place of a request that is lost, if earlier ones still wait. It makes the service send the
   * answers that it has buffered, and is not answered itself.
   */
  flush?: Buffer
  /** Reports a request that is only waiting for the rest of its name, because that will not come. */
  announce?(): void
  /** Whether the next request may have `rewrite`, so that the tap has to hold its head back. */
  mayRewrite?(): boolean
  /** Whether a driver only watches the server on this connection. It is then not one of a pool, and never idle. */
  isMonitoring?(): boolean
}

/** Of a message that a fault takes, the tap keeps about this much. A reply of this length may lack its end. */
export const KEPT_BYTES_MAX = 65_536

/** An error that leaves the caller and the service in the state which the real error would leave. */
export interface ErrorReply {
  /**
   * Returns what the service gets in place of the request, such as a statement that aborts the transaction. The tap calls
   * it once, within `requestBegan`. The reader then reports the service's reply as the answer to the request.
   * Absent = the service gets nothing.
   */
  substitute?(): Buffer
  /**
   * Returns what the caller gets.
   *
   * @param reply the service's reply to the substitute, up to `KEPT_BYTES_MAX`; empty without one
   * @param isLast the connection is closed after it
   */
  answer(reply: Buffer, isLast: boolean): Buffer
  /** is recorded as the call's `error`, such as `40P01`; absent for HTTP, whose errors have a status */
  code?: string
  /** a real service closes the connection after this error */
  isLast?: boolean
}

/** Finds the messages in one direction of a connection, however their bytes are split. */
export interface MessageReader {
  /**
   * - `idle`: between two messages.
   * - `head`: the listener has not been told of the message yet, so the tap may hold its bytes back. Keep this bounded.
   * - `body`: the rest of the message. An answer may consist of many packets, such as rows; it is one message here.
   * - `tunnel`: both sides have agreed on another protocol.
   * - `encrypted`: they have agreed on TLS.
   * - `broken`: the bytes are not of this protocol.
   */
  readonly state: 'idle' | 'head' | 'body' | 'tunnel' | 'encrypted' | 'broken'
  /** Reads up to the end of the current message. Returns the position after it, or else the end of the bytes. */
  read(bytes: Buffer, from: number): number
  /** The sender has closed the connection, which may end a message. */
  close(): void
}

/**
 * A protocol reports requests and their answers here. It reads all other messages without a word, and they pass: a
 * greeting, the preparation of a statement, a goodbye, a notification. Many requests may wait at once.
 * An answer belongs to the oldest of them.
 */
export interface CallListener<R extends Request = Request> {
  requestBegan(request: R, place?: Pick<RequestPosition, 'transaction'>): void
  requestEnded(): void
  answerBegan(answer: Answer): void
  /** @param outcome what only the end of the answer shows, such as an error after the first rows */
  answerEnded(outcome?: Outcome): void
  /** The service has passed over the awaited request without an answer, because an earlier one of its pipeline failed. */
  skipped(): void
  /** Returns the request that the next answer belongs to. */
  awaited(): R | undefined
  /** Returns the salt for fingerprints; null = none are taken now. */
  salt(): string | null
}

/** Where a request stands among the others. */
export interface RequestPosition {
  /** such as a channel of AMQP */
  stream?: number
  /** the same for all calls of one transaction, and for no others on the link. `Transactions` makes such numbers */
  transaction?: number | undefined
}

export interface Request {
  /** is recorded, so it holds no values: `POST /charges`, `DELETE FROM jobs WHERE id = ?` */
  name: string
  kind: CallKind
  transactionStep?: TransactionStep | undefined
  /** it asks the service to change something: `POST`, `UPDATE`, `COMMIT`, `LPUSH` */
  isChanging: boolean
  /** No answer is due, so the call ends as `sent` with `requestEnded`. Only a fault that loses requests can hit it. */
  isOneWay?: boolean
  /** the service has begun it. Only in a `TwoWayProtocol` */
  isPushed?: boolean
  /** a hash of its idempotency key */
  keyHash?: string
  /** how long the caller says that it will wait */
  deadlineMs?: number
  /** is set as soon as the call turns out to be a stream of messages */
  isStreaming?: boolean
  /** is set when the request is complete */
  message?: MessageFacts
  /** is set when the request is complete */
  fingerprint?: Fingerprint
  /** It opens a session, and is named `LOGIN`. It is recorded only if it fails, and is hit only by faults on logins. */
  isLogin?: boolean
  /** A driver's monitor may have sent this login. So it is recorded only with an error, and never listed as waiting. */
  mayBeOfMonitor?: boolean
  /** the caller wants the connection closed after the answer */
  isLast?: boolean
  /** what the caller waits for before it sends the rest of the request */
  goAhead?: Buffer
  /**
   * Returns what the service gets in place of the first bytes of the request, which include its head. It adds what the
   * service has missed because a fault took an earlier request, such as the types of a prepared statement.
   */
  rewrite?(this: void, start: Buffer): Buffer
}

export const LOGIN: Request = { name: 'LOGIN', kind: 'housekeeping', isChanging: false, isLogin: true }

export interface Outcome {
  /** the code of a statement's error, such as `40P01`, `1213` or `READONLY`, or an error of GraphQL or JSON-RPC; never its text, which may hold values */
  error?: string
  /** it has found or changed nothing: no rows, or a nil */
  isEmpty?: boolean
  /** only if the request has one */
  fingerprint?: Fingerprint
}

/** What the head of an answer shows. */
export interface Answer extends Outcome {
  /** only in a protocol that `hasStatuses` */
  status?: number
  /** the service closes the connection after it */
  isLast?: boolean
}
