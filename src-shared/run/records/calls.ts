/**
 * What services send each other, as the lab sees it at the caller's end of each link. A link is named by its services,
 * such as `web->payments`, and covers all their replicas. Times are ns since the run's origin.
 */

import type { CallKind, ProtocolName } from '../../protocols/protocols'
import type { UnreadName, UnreadReason } from '../../protocols/unread'
import type { MessageRisk } from '../../vocabulary/call-by-call'
import type { TransactionStep } from './transactions'

/**
 * - `answered`: the answer came from the called service.
 * - `injected`: a fault made up the answer. Under `http-error`, the called service got nothing.
 * - `given-up`: the caller closed the connection or canceled the stream before the answer was complete. `tookMs` says when.
 * - `cut`: the other side closed the connection before that.
 * - `open`: the call was still waiting when the run ended.
 * - `sent`: no answer is due, as for a message that is published without confirms. Nothing says that it has arrived.
 */
export type CallEnding = 'answered' | 'injected' | 'given-up' | 'cut' | 'open' | 'sent'

/** What every protocol says about a call. */
export interface CallFacts {
  protocol: ProtocolName
  /** Calls of a link with the same number have shared a connection. */
  connection: number
  /** its id on that connection; absent = answers come in the order of their requests */
  stream?: number
  kind: CallKind
  /** Calls of a link with the same number are in one transaction, as are its `BEGIN` and its end; absent = in none. */
  transaction?: number
  transactionStep?: TransactionStep
  /**
   * The called service has begun it, as a broker does when it delivers a message. The caller of the link answers, so
   * `tookMs` is the time until it has acknowledged the message.
   */
  isPushed?: true
  /** how long the caller has said that it will wait, as `grpc-timeout` does */
  deadlineMs?: number
  /** A side has sent several messages, or has kept its stream open. So its duration says nothing about the service. */
  isStreaming?: true
  /** the message that it publishes or delivers */
  message?: MessageFacts
}

export interface MessageFacts {
  /** Within a run, a publish and its deliveries have the same hash. So do messages with the same content. */
  hash: string
  /** the broker says that it may have delivered it before */
  isRedelivered?: true
  /** of a publish: no fault can make the broker refuse it */
  isUnrefusable?: true
  /** absent = none was seen */
  risks?: MessageRisk[]
}

/**
 * A call of one service to another, in any protocol. Where the tap can't tell where a request ends, it records only the
 * waits that the caller has given up, and while timeouts are measured, each exchange of data. These have no `request`,
 * and of the `CallFacts` only their `connection`.
 */
export interface LinkCall extends CallAnswer, Partial<CallFacts> {
  link: string
  /** the node that it went to; absent = it has the name of the called service, or an earlier version has recorded it */
  replica?: string
  /** when its first byte arrived from the caller */
  atNs: number
  tookMs: number
  ending: CallEnding
  /**
   * The method and the path without its query, such as `POST /charges`, or a statement without its values. An operation
   * of GraphQL or JSON-RPC follows the path: `POST /graphql Gene`.
   */
  request?: string
  /** It asks for a change, as `POST`, `UPDATE` and `COMMIT` do. A `SELECT` that calls a function doesn't count. */
  isChanging?: true
  /** a hash of its idempotency key, so that equal keys can be told from different ones */
  keyHash?: string
  /** only of a changing HTTP call or a gRPC call, in the attempts of a run that goes call by call */
  fingerprints?: Fingerprints
  /** a login that has failed. Other logins are not recorded, and none counts as a call of a request */
  isLogin?: true
  /** a statement that was given up behind an earlier one of its connection. Only that one shows the caller's timeout */
  isBehind?: true
  /** the id of the fault on single calls that has hit it */
  fault?: string
  /** such a fault has kept it from the called service, or has lost an earlier call of its connection */
  isWithheld?: true
  /** what the called service has answered, if such a fault has kept all or a part of that from the caller */
  lostAnswer?: CallAnswer
}

/** What an answer says. In a `LinkCall`, it is the answer that the caller got. A statement that succeeded may have none of these. */
export interface CallAnswer {
  /** only in a protocol that `hasStatuses`. gRPC: the HTTP status that its code stands for */
  status?: number
  /** the code of an error, such as `40P01`, `SKIPPED` or `UNAVAILABLE`. HTTP: an error of GraphQL or JSON-RPC. If the service has cut a call of HTTP/2: `GOAWAY`, or the code of its `RST_STREAM` */
  error?: string
  /** the statement has found or changed nothing: no rows, or a nil */
  isEmpty?: true
}

/**
 * A salted hash of each value of a message, by field: `path:2`, `query:key`, `header:location` or
 * `body:items[0].sku`. `body` is a body without fields, and `rest` is all that is too much to list. Within a run, equal
 * values have equal hashes.
 */
export type Fingerprint = Record<string, string>

export interface Fingerprints {
  request: Fingerprint
  /** of the called service's own answer, also if that was lost; absent = it was not seen to its end */
  answer?: Fingerprint
}

/** The `error` of a statement that the server has passed over, because an earlier one of its pipeline failed. */
export const SKIPPED = 'SKIPPED'

/** The traffic on a link since its previous reading, whatever the protocol. */
export interface LinkTraffic {
  link: string
  atNs: number
  /** connections that the caller has opened */
  connections: number
  /** from the caller, and back to it */
  sentBytes: number
  receivedBytes: number
  /** present if the tap could not read some of the caller's data */
  unread?: UnreadReason
  /** present if it has recognized that data */
  unreadProtocol?: UnreadName
}

export type Side = 'caller' | 'server'

/** A connection of a link on which no call waits. */
export interface IdleConnection {
  link: string
  /** when it was closed, or was seen to be open */
  atNs: number
  /** since its last data */
  idleMs: number
  /** absent = it is still open */
  closedBy?: Side
}

export type { UnreadReason }

/** A longer `request` is shortened before it is stored. */
export const CALL_NAME_CHARS_MAX = 200
